# The Chinese text of Quorum Lab. ../src/i18n.rs describes the subset of Fluent that can be used here.

# How numbers, times and lists are written.
number-group = ,
number-point = .
number-minus = −
unit-seconds = { $n } s
unit-milliseconds = { $n } ms
list-between = 、
list-last = 、
plain-number = { $n }
elapsed-ms = { MS($us) }
elapsed-s = { TIME($us) }

# The page: everywhere
brand = Quorum Lab
tab-title = { $title } · Quorum Lab
back-home = 全部课程
where-you-are = 当前位置
theme-to-light = 切换到浅色主题
theme-to-dark = 切换到深色主题
close = 关闭
language = 语言
dismiss = 知道了
engine-starting = 正在启动集群……
lesson = 课程
stage = 舞台
inspector = 状态面板
panes = 面板
by-hand = 手动操作

# Files that can't be loaded
fetch-failed = 无法加载 { $file }。请检查网络连接，然后刷新页面。
fetch-missing = 无法加载 { $file }（错误 { $status }），文件可能不存在。请刷新页面重试。
lesson-loading = 正在加载课程……
lesson-lost = 无法打开这一课
lesson-broken-at = lessons/{ $lesson }/{ $file } 第 { $line } 行：{ $why }
lesson-broken-json = lessons/{ $lesson }/lesson.json：{ $why }
index-broken = lessons/index.json：{ $why }
index-no-id = lessons/index.json 中的“{ $id }”不是有效的课程 ID。请使用课程文件夹的名称，其中只能有小写字母、数字和连字符。
lesson-in-english = 这一课还没有{ $language }版，暂以英文显示。
lesson-english-instead = 这一课的译文有错误，暂以英文显示。{ $why }
words-broken = { $file } 中有 { $n } 条译文出错，已改用英文显示。第一处在第 { $line } 行：{ $why }。
all-lessons = 全部课程
missing-title = 页面不存在
missing-words = 这个地址没有对应的页面或课程。链接可能不完整，也可能输入有误。

# The start page
hero-title = 动手搞破坏，学懂分布式系统
hero-lede = Raft、Paxos、Zab 等协议就在这个页面里真实运行。单步执行，丢弃消息，让服务器崩溃，看看它们扛得住什么。
hero-under = 无需注册，无需安装。
open-sandbox = 打开沙盒
start-lesson = 开始学习“{ $title }”
continue-lesson = 继续学习“{ $title }”
demo-words = 这是正在运行的 Raft 集群。没了领导者，它还撑得住吗？
demo-crash-more = { $all } 台服务器中有 { $up } 台在运行。再崩溃一台，集群还撑得住吗？
demo-no-majority = { $up ->
    [0] 服务器全都宕机了。重启一台吧！
   *[other] { $all } 台服务器中只有 { $up } 台在运行，选不出领导者。重启一台吧！
}
crash-leader = 让领导者崩溃
restart-node = 重启 { $node }
lessons = 课程
lessons-sub = 先预测会发生什么，再运行协议，看看猜得对不对。
map-sub = 共 { $lessons } 课，约 { $hours } 小时。图中标出了各课的先修关系。
map-start = 从这里开始
map-continue = 继续
map-next = 下一课
unit-sum = { $lessons } 课，约 { $minutes } 分钟
unit-done = 已完成 { $done }/{ $of }
lesson-after = 先修课程：{ $lessons }。
in-quotes = “{ $words }”
lessons-loading = 正在加载课程……
minutes = 约 { $n } 分钟
not-started = 未开始
lesson-finished = 已完成
continue-at = 从第 { $step } 步继续，共 { $of } 步
forget = 重置进度
forget-of = 重置进度：“{ $title }”
forgotten = 进度已重置。
undo = 撤销
undo-of = 撤销：恢复“{ $title }”的进度
sandbox-about = 自己搭建集群，想怎么破坏都行。即使回到之前的时刻做了改动，原来的运行也会保留，方便两相对比。
instructors = 教师专区
instructors-about = 你可以投影讲课、布置作业，并为学生提交的运行评分。还可以自己编写课程，无需安装任何软件。
instructors-guide = 阅读指南
foot = 本站完全在浏览器中运行。学习进度只保存在本设备上。
offline-partial = 打开过的课程可以离线使用。
offline-download = 下载其余课程
offline-downloading = 正在下载……
offline-failed = 下载失败。请检查网络连接后重试。
offline-complete = 所有课程都可以离线使用。
update-ready = 有新版本了。
update-reload = 刷新
read-ahead = 阅读其余步骤

# Sharing and files
share = 分享
share-title = 分享或打开运行
share-saving = 正在生成链接……
share-link = 本次运行的链接
share-link-words = 链接包含本次运行的全部事件，以及你正在查看的时刻。别人打开后会看到同样的事件，还能接着往下运行。
share-copy = 复制
copy-named = 复制：{ $what }
share-step = 本步骤起点的链接
share-file-needs-lesson = 本站没有这一课。链接里带有课程内容，运行记录里却没有，所以请一并发送课程文件（见“教学”）。
share-copied = 已复制。
share-by-hand = 浏览器阻止了复制。文本已选中，可以用键盘复制。
share-long = 这个链接有 { $n } 个字符。有些应用会截断超过 { $safe } 个字符的链接，发送下面的文件更稳妥。
share-file = 以文件分享
share-file-words = 运行记录是保存了整次运行的文件。链接太长时，可以改发这个文件。你也可以用命令行工具重放其中的运行。
share-download = 下载运行记录
open-title = 打开运行或课程
open-words = 选择一份运行记录，或同时选择某一课的 lesson.json 和 en.md。也可以把文件或课程文件夹拖到页面任意位置。
open-file = 选择文件…
drop-here = 把运行记录、课程或作业拖到这里
file-opened = 已打开 { $file }。
file-none = 没有找到运行记录或课程。请拖入运行记录（.json 文件），或含有 lesson.json 和 en.md 的文件夹。
file-refused = 无法打开 { $file }，当前运行保持不变。{ $why }
file-too-long = { $file } 超过 { $mb } MB，无法打开。请选择本页面生成的运行记录，或课程文件夹。
file-no-words = 缺少 { $file }。请同时选择 lesson.json 和 en.md，或拖入整个课程文件夹。
link-old-browser = 这个浏览器无法生成或打开分享链接。请使用新版 Firefox、Chrome、Edge 或 Safari，或改用文件分享。
link-none = 这次运行太长，链接放不下。请改为下载运行记录，任何人都能在本站打开这份记录。
shared-title = 分享的运行
shared-loading = 正在打开分享的运行……
shared-lost = 无法打开分享的运行
shared-sandbox = 改为打开沙盒
shared-lesson = 改为打开课程

# Manual mode
mode = 如何决定下一个事件
mode-auto = 自动
mode-auto-words = 事件按预定时间发生
mode-manual = 手动
mode-manual-words = 由你从所有可能的事件中挑选下一个
details = 详情
details-words = 显示各服务器的状态、全部事件，以及消息数和写盘次数
play-manual = 手动模式下时间静止。请选择一个事件，或切换到“自动”。
actions-title = 现在可能发生什么
actions-due = 预定事件，按时间先后排列
actions-count = { $n } 个操作
actions-hidden = 另有 { $n } 个不常用的操作未显示。
actions-unfold = 显示更多操作（{ $n }）
actions-fold = 收起部分操作
actions-none = 现在没有可能发生的事件。
actions-no-match = 没有匹配的操作。
action-early = 时钟故障：只要时钟正常，计时器就不会这么早到期
filter-actions = 筛选操作
network = 网络
settings = 设置

# The sandbox
sandbox = 沙盒
setup = 配置
sandbox-words = 这是你自己的集群，可以随意实验。点击节点、消息或链路，看看能做哪些操作。
protocol = 协议
servers = 服务器
clients = 客户端
network-calm = 可靠
network-lossy = 易丢消息
network-slow = 缓慢
latency = 延迟（ms）
jitter = 抖动（ms）
loss = 消息丢失率（%）
duplication = 消息重复率（%）
seed-draw = 随机选一个种子
form-servers = { $max ->
    [1] 请输入 1：这个协议只有一台服务器。
   *[other] 请选择 { $min } 到 { $max } 台服务器。
}
form-clients = 请选择 { $min } 到 { $max } 个客户端。
form-count = 请输入整数，例如 3。
form-span = 请输入 0 到 60,000 ms 之间的时间，例如 12.5。
form-setting = 请输入 { $min } 到 { $max } 之间的整数。
form-share = 请输入 0 到 100 之间的百分数，例如 2.5。
variant = 变体
variant-correct = 正确实现
variant-words = 除“正确实现”外，每个变体都有一处缺陷。你能触发这些缺陷吗？
run-cluster = 运行这个集群
cluster-replaced = 已替换上一次运行。
cluster-undo = 撤销：回到上一次运行
broke-here = “{ $property }”从这里起不再成立：{ $detail }。
try-this = 试一试

# The caption below the stage
caption-later = { MS($us) } 后

# Transport
transport = 播放控制
play = 播放
pause = 暂停
to-start = 跳到开头
one-back = 后退一个事件
one-forward = 前进一个事件
to-end = 跳到本分支末尾
clock-at-head = 事件 { $event }
clock-within = 事件 { $event }/{ $events }
clock-on-branch = { $place }，分支 { $branch }
speed = 速度
speed-times = { $times }×
speed-real = 实时
speed-real-times = { $times }× 实时
seed = 随机种子
seed-field = 随机种子
seed-title = 本次运行的随机种子
seed-words = 所有随机的延迟、丢失和超时都由随机种子决定。只要设置、随机种子和手动操作相同，运行过程就完全相同。
seed-run = 用这个种子运行
seed-again = 重新运行
seed-new = 随机换一个种子
seed-wrong = 请输入 0 到 18446744073709551615 之间的整数。

# Views and timeline
views = 视图
view-cluster = 集群
view-earlier = 在 { TIME($us) } 之前开始的内容未显示。
diagram-messages = 消息
diagram-messages-words = 隐藏不关心的消息。只涉及这些消息的事件也会一并隐藏。
diagram-hidden = 已隐藏 { $n } 种
diagram-compare = 对比
diagram-compare-none = 不对比
diagram-compare-branch = 分支 { $letter }
diagram-branch = 分支 { $letter }
diagram-difference = 第一处差异
diagram-zoom-in = 放大（也可按住 Ctrl 滚动鼠标滚轮）
diagram-zoom-out = 缩小（也可按住 Ctrl 滚动鼠标滚轮）
diagram-export = 导出
diagram-export-words = 把当前画面保存为图片。
diagram-svg = SVG
diagram-png = PNG
diagram-shiviz-words = 把整个分支保存为 ShiViz 日志。ShiViz 能把带向量时钟的日志画成图。
diagram-shiviz = ShiViz 日志
diagram-walk = 时空图：用方向键选择事件，按 Enter 跳转
diagram-walk-none = 未选择事件
diagram-event = 事件 { $n }，{ TIME($us) }：{ $words }
diagram-related = 在当前视图中，这个事件{ $causes ->
    [0] 不可能受之前任何事件的影响
   *[other] 可能受之前 { $causes } 个事件的影响
}；{ $effects ->
    [0] 不可能影响之后的任何事件。
   *[other] 可能影响之后的 { $effects } 个事件。
}
diagram-cut = 链路切断
diagram-folded = { MS($us) } 后
lane-of = { $node } 的时间线
lane-empty = 暂无内容。
bar-description = { $label }，从 { TIME($from) } 到 { TIME($to) }
bar-description-open = { $label }，从 { TIME($from) } 起
bar-tick = 线性化点 { $n }，位于 { TIME($us) }
bar-faulty = 不满足线性一致
point-description = { $label }，位于 { TIME($us) }
down-description = 从 { TIME($from) } 到 { TIME($to) } 宕机
down-description-open = 从 { TIME($from) } 起宕机
consistency-title = 更弱的一致性模型允许这些回复吗？
board-node = 节点
board-down = 宕机
ring-walk = 哈希环：用方向键沿环移动
ring-walk-none = 未选择任何内容
ring-hint = 每个节点各占一条轨道：弧线是它负责的区间，圆点是它存储的键。把鼠标移到弧线或圆点上即可查看详情，也可以用方向键选择。
ring-no-places = 这种方案不把节点放到环上，所以没有区间可显示。
ring-arc-description = { $owner } 负责从 { $from }（不含）到 { $to }（含）的区间，占整个环的 { $share }。
ring-arc-moves = 这个区间正在移交给 { $to }。
ring-key-description = { $key } 位于 { $at }，存储在 { $first } 上，副本在 { $copies } 上。
ring-key-alone = { $key } 位于 { $at }，只存储在 { $first } 上。
ring-key-lost = { $key } 位于 { $at }，但没有节点存储它。
ring-share = { $percent }.{ $tenths }%
ring-moved = 迁移了 { $n } 个键
ring-count = { $node }：{ $n } 个键
ring-owns = 份额
ring-points = 点数
ring-answers = 负责的键
ring-copies = 副本
ring-keys = 键：{ $n }
ring-key = 键
ring-place = 位置
ring-holders = 存储节点
ring-note = 备注
ring-arcs = 区间：{ $n }
ring-more = 环上还有 { $n } 个。
ring-from = 起点（不含）
ring-to = 终点（含）
ring-owner = 所有者
ring-moving-to = 移交给
chart-expected = 期望值
timeline = 时间线
timeline-value = { TIME($us) }，事件 { $event }
timeline-earlier = ‹ 结束于 { TIME($us) }
branches = 分支
trunk = 原始运行
left-alone = 没有手动改动
branch-without = 去掉“{ $act }”
trunk-words = 分支 { $letter }：{ $words }
branch-words = 分支 { $letter }：从 { TIME($us) } 的“{ $act }”开始
zoom = 缩放
zoom-in = 放大
zoom-out = 缩小
zoom-fit = 全部
zoom-fit-words = 显示整次运行

# Inspector
node-to-inspect = 要查看的节点
node-summary = { $node }：{ $caption }
acts-on = { $node } 的操作
act-crash = 崩溃
act-restart = 重启
act-wipe = 清空磁盘
act-pause = 暂停
act-resume = 恢复
act-isolate = 隔离
act-rejoin = 重新连接
act-fire = 触发计时器
act-fire-one = { $timer ->
    [election] 触发选举计时器
    [period] 触发周期计时器
    [ack] 触发确认计时器
    [give-up] 触发放弃计时器
    [lease] 触发租约计时器
    [renewal] 触发续约计时器
    [promise] 触发承诺计时器
    [handoff] 触发移交计时器
    [sync] 触发同步计时器
    [heartbeat] 触发心跳计时器
    [retry] 触发重试计时器
    [resend] 触发重发计时器
    [votes] 触发投票计时器
    [inquire] 触发询问计时器
    [valid] 触发有效期计时器
    [work] 触发工作计时器
    [use] 触发写入计时器
    [rejoin] 触发重新加入计时器
    [failover] 触发故障转移计时器
    [patience] 触发等待计时器
    [backoff] 触发退避计时器
    [decide] 触发决定计时器
   *[other] 触发 { $timer } 计时器
}
act-clock = 拨回时钟
act-request = 发送请求
act-heal = 恢复网络
request-of = { $node } 的请求
state-title = { $node } 的状态
this-step = 刚刚变化
since-start = 自开始以来
since-event = 自事件 { $event } 以来
changed-step = 因本事件而变化
changed-since = 有变化
in-memory = 内存（崩溃后丢失）
on-disk = 磁盘（崩溃后保留）
no-memory = 节点已宕机，内存中的内容已全部丢失。
faults-title = 故障
fix-all = 全部修复
fault-paused = { $node } 已暂停
fault-isolated = { $node } 已与其他所有节点隔离
fault-down = { $node } 已宕机
fault-cut = { $a } 和 { $b } 之间的链路已双向切断
fault-cut-one = 从 { $from } 到 { $to } 的链路已切断
clock-faults = { $n } 个计时器过早到期，超出了正常时钟的误差范围
properties-title = 性质
ask-why = 为什么？
ask-why-of = 为什么？“{ $label }”
ask-why-false = 为什么？违反了“{ $property }”。
ask-without-short = 有影响吗？
ask-without = 有影响吗？“{ $label }”
cause-role-effect = 选中的事件
cause-role-direct = 直接原因
cause-role-past = 更早的原因
asked-close = 关闭
why-title = 为什么？
why-direct = 直接原因
why-indirect = 间接原因（{ $n }）
why-follow = 逐个查看原因
why-back = 上一个
why-next = 下一个
why-hidden = 其中最早的 { $n } 个未列出。
why-older = 还有更早的原因未显示。
without-title = 有影响吗？
without-with = 保留时
without-without = 去掉后
without-first = 第一处差异
without-none = 无
without-nothing = 之后不再有事件
without-messages = 发送的消息
without-lost = 丢失的消息
without-answered = 得到回复的请求
without-nodes = 最终状态不同的节点：{ $nodes }。
without-passed = 去掉这个事件后无法执行的后续操作：{ $acts }。
without-passed-more = 另有 { $n } 个
without-until = 两次运行使用相同的随机数，所以差异都是这个事件造成的。对比截至 { TIME($us) }。
without-until-short = 后续事件太多，只对比到 { TIME($us) }。
without-visit = 查看去掉这个事件的运行（分支 { $letter }）
without-here = 你正在查看去掉这个事件的运行（分支 { $letter }）
at-the-cursor = 截至当前事件
mode-always = 始终
mode-eventually = 最终
mode-sometimes = 有时
property-holds = 成立
property-false = 不成立
property-open = 尚未成立
promised-under = 在当前设置下，如果实现没有缺陷，这条性质{ $promise }。
events-title = 事件
filter = 筛选
filter-events = 筛选事件
can-happen-next = 接下来可能发生的事件（共 { $all } 个，显示 { $shown } 个）
happen-now = 让它立即发生
now = 现在
no-events = 还没有发生任何事件。
no-match = 没有匹配的事件。
meters-title = 开销
meter-messages-words = 发送的消息数
meter-lost-words = 丢失的消息数
meter-writes-words = 强制写盘次数
meter-time-words = 模拟时间
comparison-no-call = 还没有请求得到回复。
comparison-view = 这个视图只显示 { $protocol }。
meter-messages = 发送
meter-lost = 丢失
meter-writes = { $n ->
   *[other] 写盘
}
meter-time = 时间
call-of = { $client }：{ $request }
call-sum = { $trips }，{ $messages } 条消息，{ $writes }
call-trips = { $half ->
    [0] { $n } 次往返
   *[other] { $n ->
        [0] 半次往返
       *[other] { $n }.5 次往返
    }
}
call-writes = { $n ->
    [0] 没有写盘
   *[other] { $n } 次写盘
}
call-bytes = 消息总字节数（按 JSON 计）
call-time = 从请求到回复的耗时

# Progress, stored on this device
progress-damaged = 无法读取你在这一课的学习进度，只能从头开始。原因：{ $why }。旧数据仍留在浏览器的存储中。
progress-not-kept = 浏览器不允许本页面存储数据，或存储空间已满。你可以继续学习，但关闭标签页后进度会丢失。
start-over = 从头开始
start-over-title = 从头开始学习“{ $title }”？
start-over-words = 这会删除这一课的进度、尚未提交的作业，以及当前运行和它的所有分支，且无法撤销。
keep-progress = 保留进度

# Around the lesson
step-of = 第 { $step }/{ $of } 步

# Dialogs
keys-title = 键盘快捷键
keys-run = 运行
keys-page = 页面
keys-stage = 舞台
keys-message = 消息卡片
keys-card = 打开节点或链路的卡片，可以看到对应的快捷键。
key-play = 播放或暂停
key-forward = 前进一个事件
key-back = 后退一个事件
key-ends = 跳到开头或末尾
key-speed = 减速或加速
key-tab = 移到下一个控件、节点或消息
key-inspect = 查看节点状态
key-manual = 切换手动和自动模式
key-details = 显示或隐藏详情（课程中）
key-filter = 筛选事件
key-why = 查看所选事件或当前事件的起因
key-without = 查看所选故障或当前故障有没有影响
key-keys = 显示本列表
key-escape = 关闭对话框或卡片
key-arrows = 移到另一个节点
key-enter = 打开节点、消息或链路的卡片
key-deliver = 立即送达
key-drop = 丢弃
key-duplicate = 重复
key-delay = 延迟
help-title = 界面说明
help-stage = 舞台
help-stage-words = 圆圈是节点，连线是链路，线上的图形是传输中的消息。✕ 表示消息丢失。点击节点、消息或链路，看看能做哪些操作。
help-time = 时间
help-time-words = 时间是模拟的，可以加速、停止或倒退。速度低于“实时”时，较长的等待会被缩短；每逢重要事件，播放还会稍作停顿，让你看清发生了什么。节点外的圆环表示下一个计时器还有多久到期。
help-fault = 故障
help-fault-words = 你可以让节点崩溃、切断链路或丢弃消息。节点崩溃后，内存中的内容丢失，磁盘上的数据还在；如果再清空磁盘，两者就都丢失了。
help-manual = 自动与手动
help-manual-words = 自动模式下，事件按预定时间发生。手动模式下，由你从所有可能的事件中挑选下一个，罕见的情况也能选。
help-branch = 分支
help-branch-words = 回到之前的时刻做些改动，运行就会分出新的分支。旧分支仍留在时间线上，点击即可返回。
help-inspect = 状态面板
help-inspect-words = 显示单个节点的状态，与代码看到的完全一致。当前事件造成的变化以黄色高亮。
help-property = 性质
help-why = 为什么？
help-why-words = 点击事件或不成立的性质旁边的“为什么？”，可以查看原因。点击故障旁边的“有影响吗？”，可以在新分支中去掉这个故障，重放整次运行。
help-property-words = 性质是协议做出的保证。页面会根据当前状态逐条检查，发现某条不成立，就会显示原因。


# Stage: nodes, messages, links
stage-cluster = 集群：{ $nodes }
stage-node = { $node } { $badge }，{ $caption }
stage-node-title = { $node }，{ $caption }
stage-clock-jump = 时钟 { $ms } ms
stage-paused = 已暂停，但时钟仍在走
stage-isolated = 已与其他所有节点隔离
stage-down = 已崩溃
stage-timer = { $timer ->
    [valid] 有效期剩 { MS($us) }
    [work] 还要工作 { MS($us) }
    [use] { MS($us) } 后写入
    [patience] { MS($us) } 后超时
    [backoff] 退避 { MS($us) }
    [period] { MS($us) } 后发 Ping
    [give-up] { MS($us) } 后放弃
    [lease] 租约剩 { MS($us) }
    [promise] 承诺剩 { MS($us) }
    [votes] { MS($us) } 后投票截止
    [election] { MS($us) } 后选举
    [heartbeat] { MS($us) } 后发心跳
    [retry] { MS($us) } 后重试
    [resend] { MS($us) } 后重发
    [inquire] { MS($us) } 后询问
    [rejoin] { MS($us) } 后重新加入
    [failover] { MS($us) } 后故障转移
    [decide] { MS($us) } 后确定领导者
    [ping] { MS($us) } 后发 Ping
   *[other] { $timer }：{ MS($us) } 后
}
stage-timer-for = 再等 { $node } { MS($us) }
stage-timer-key = { MS($us) } 后过期
stage-message = { $from } 发给 { $to } 的 { $name }，{ $fate }
stage-flying = 传输中
stage-reaches = { MS($us) } 后到达 { $node }
stage-will-be-lost = 将会丢失：{ $why }
stage-held = 等待中：{ $node } 已暂停
stage-delivered = 刚刚送达
stage-lost = { $name } 丢失
stage-lost-why = 已丢失：{ $why }
stage-link = { $a } 和 { $b } 之间的链路
stage-link-cut = { $a } 和 { $b } 之间的链路，已双向切断
stage-link-cut-from = 从 { $from } 到 { $to } 的链路已切断，反方向仍然畅通
stage-cut = { $a }–{ $b } 已切断
stage-cut-from = { $from } → { $to } 已切断
stage-side = { $all } 台中的 { $count } 台
stage-wall = 网络分区：重新连接 { $before } 与 { $after }
stage-majority = 多数派 = { $all } 台中的 { $needed } 台
stage-needed = 需要 { $all } 台中的 { $needed } 台
stage-legend = 消息类型
ballot-given = { $node } 已同意
ballot-coming = { $node } 的回复正在传输
ballot-open = { $node } 尚未回复
ballot-refused = { $node } 已拒绝
ballot-down = { $node } 已宕机

# Stage: what you can do
button-deliver = 立即送达
button-drop = 丢弃
button-duplicate = 重复
button-delay = 延迟 { $ms } ms
button-crash = 崩溃
button-wipe = 崩溃并清空磁盘
button-restart = 重启
button-pause = 暂停
button-resume = 恢复
button-isolate = 隔离
button-rejoin = 重新连接
button-cross = 移到另一边
button-fire = { $timer ->
    [election] 触发选举计时器
    [period] 触发周期计时器
    [ack] 触发确认计时器
    [give-up] 触发放弃计时器
    [lease] 触发租约计时器
    [renewal] 触发续约计时器
    [promise] 触发承诺计时器
    [handoff] 触发移交计时器
    [sync] 触发同步计时器
    [heartbeat] 触发心跳计时器
    [retry] 触发重试计时器
    [resend] 触发重发计时器
    [votes] 触发投票计时器
    [inquire] 触发询问计时器
    [valid] 触发有效期计时器
    [work] 触发工作计时器
    [use] 触发写入计时器
    [rejoin] 触发重新加入计时器
    [failover] 触发故障转移计时器
    [patience] 触发等待计时器
    [backoff] 触发退避计时器
    [decide] 触发决定计时器
   *[other] 触发 { $timer } 计时器
}
button-clock-back = 把时钟拨慢 { $ms } ms
button-cut = 双向切断
button-cut-from = 只切断 { $from } → { $to }
button-heal = 恢复网络
card-message = { $from } 发给 { $to } 的 { $name }
card-way = { $from } 发给 { $to }
card-link = { $a } 和 { $b }
card-delivered = 已在本事件中送达
card-close = 关闭
card-delay = 延迟的毫秒数
card-delay-do = 延迟
card-delay-unit = ms
card-request = 发送请求

# Lesson pane
task-step-of = 第 { $number } 步，共 { $all } 步
task-stuck = 再等下去也不会有新的事件了，轮到你操作。你也可以重做本步骤。
task-minutes = 约 { $minutes } 分钟
task-steps = 步骤
task-step = 第 { $number } 步
task-step-done = 第 { $number } 步，已完成
task-step-missed = 第 { $number } 步，已完成；首次作答有误
task-goal = 目标：
task-reached = 已达成
task-not-reached = 尚未达成
task-predict = 预测会发生什么
task-quiz = 自测
task-predicted = 你预测对了。
task-wrong-prediction = 实际情况并非如此。
task-right = 答对了。
task-wrong = 不太对。
task-outcome = 实际情况：
task-read-on = 继续阅读
caption-step-start = 本步骤从这里开始
details-back = 返回课程
task-more-text = 展开文字
task-less-text = 收起文字
task-acts = 按钮会执行：
task-hint = 提示：
task-hint-button = 提示
task-hint-new = 有一条新提示。
break-title = 要破坏的性质
break-holds = 尚未违反
break-false = 已违反
break-budget = 已用预算
budget-crashes = 崩溃
budget-wipes = 清空磁盘
budget-drops = 丢弃消息
budget-duplicates = 重复消息
budget-cuts = 切断链路
budget-pauses = 暂停
budget-clocks = 调整时钟
budget-deliveries = 提前送达消息
budget-delays = 延迟消息
budget-fires = 提前触发计时器
budget-requests = 请求
budget-used = { $used }/{ $of }
budget-over = 超出预算 { $n } 次
break-done = 你用 { $n } 次手动操作破坏了这条性质。
break-over-budget = 你破坏了这条性质，但超出了预算。
break-overspent = 你超出了预算。
break-go-back = 请后退（←）到尚未超出预算的时刻，换个办法试试。也可以重做本步骤。
break-best = 你目前的最好成绩：{ $n } 次手动操作。
break-par = 只需 { $n } 次手动操作。
break-at-par = 这是已知的最好成绩。
controls-some = 本步骤可用的操作：{ $verbs }。
controls-none = 本步骤不需要手动操作。请点击“播放”，或回答问题。
not-in-this-step = 本步骤中无法修复
note = 注释
note-close = 关闭这条注释
notes = 此刻的注释
note-here = 此刻
note-at-node = { $node } 处
note-at-link = { $a } 和 { $b } 之间
note-at-message = { $from } 发给 { $to } 的 { $name }
task-lock-in = 提交并运行
task-running = 正在运行……
task-continue = 继续
task-do = 运行
task-restart = 重做本步骤
task-next = 下一步
task-done-before = 你已经做过这一步，结论如下：
task-finish = 完成
task-before = 上一步
task-after = 下一步
task-inspect = 查看 { $node }
task-no-words = 这一步还没有文字。
task-finished = 你学完了“{ $title }”
task-score = { $all } 道题中，你第一次就答对了 { $right } 道。
task-what-next = 接下来
task-next-lesson = 下一课：“{ $title }”
task-sandbox = 搞垮你自己的集群
task-lessons = 全部课程

# Searching every order of events for a run that breaks a property.
search-open = 查找违例…
search-ask = 查找违例
search-words = 搜索程序会在下面限定的范围内，尝试消息、崩溃和超时的每一种先后顺序，找出违反性质的最短运行。搜索在后台进行，用的是与本页面相同的协议代码。
search-title = 搜索
search-close = 关闭结果
search-loading = 正在加载搜索程序……
search-running = 正在搜索……
search-paused = 搜索已暂停。
search-pause = 暂停
search-resume = 继续
search-cancel = 取消
search-number = { $n }
search-states = 状态数
search-seeds = 种子数
search-rate = 每秒
search-depth = 搜索深度
search-waiting = 待检查
search-complete = 已搜索全部 { $n } 个可达状态，没有发现违例。
search-stopped = 搜索 { $n } 个状态后停止（{ $limit }）。目前没有发现违例。
search-limit-depth = 深度达到上限
search-limit-states = 状态数达到上限
search-limit-walks = 随机游走已全部完成
search-limit-bytes = 内存达到上限
search-found = 找到了违反“{ $property }”的运行：{ $detail }。
search-shortest = 违反这条性质的最短运行包含 { $n } 个操作。
search-short = { $n ->
    [1] 只需一个操作就能违反这条性质。
   *[other] 用 { $n } 个操作就能违反这条性质，但也许还有更短的运行。
}
search-show = 查看这次运行
search-allowed = 搜索范围：{ $faults }。
search-nothing = 无故障
search-list = { $list }
search-some-crashes = { $n ->
    [255] 崩溃不限次数
   *[other] 崩溃 { $n } 次
}
search-some-wipes = { $n ->
    [255] 清空磁盘不限次数
   *[other] 清空磁盘 { $n } 次
}
search-some-drops = { $n ->
    [255] 消息丢失不限次数
   *[other] 消息丢失 { $n } 次
}
search-some-duplicates = { $n ->
    [255] 消息重复不限次数
   *[other] 消息重复 { $n } 次
}
search-some-cuts = { $n ->
    [255] 切断链路不限次数
   *[other] 单向切断链路 { $n } 次
}
search-some-pauses = { $n ->
    [255] 暂停不限次数
   *[other] 暂停 { $n } 次
}
search-some-fires = { $n ->
    [255] 超时不限次数
   *[other] 超时 { $n } 次
}
search-some-requests = 请求 { $n } 次
search-budget = 各类故障的次数上限
search-count-crashes = 崩溃
search-count-wipes = 清空磁盘
search-count-drops = 消息丢失
search-count-duplicates = 消息重复
search-count-cuts = 单向切断链路
search-count-pauses = 暂停
search-count-fires = 超时
search-within-steps = 节点也可能在处理事件的中途崩溃
search-requests-asked = 客户端请求，按顺序每行一个
search-property-asked = 性质
search-any-property = 任意一条安全性性质
search-from = 起点
search-from-declared = 为这个变体推荐的小集群
search-from-start = 当前集群，从头开始
search-from-here = 当前集群，从当前状态开始
search-states-max = 状态数上限
search-begin = 搜索
search-task = 搜索违例
search-asked = 客户端请求：{ $requests }。
search-no-worker = 无法加载搜索程序。请检查网络连接，然后刷新页面。
task-search = 搜索
score-search = 查找最短运行
score-shortest = 违反这条性质的最短运行包含 { $n } 个操作。
score-yours = 你的运行包含 { $n } 个操作。
score-equal = 你的运行也只有 { $n } 个操作，不可能更短了。

# The glossary
glossary = 术语表
glossary-about = 收录课程中的全部术语，另有少量补充，每条用一句话解释。
glossary-loading = 正在加载术语表……
glossary-lost = 无法加载术语表。
glossary-broken = lessons/glossary/{ $file }：{ $why }
glossary-search = 搜索术语表
glossary-count = { $n } 条术语
glossary-none = 没有与“{ $text }”匹配的术语。
glossary-lessons = 相关课程
glossary-source = 出处
glossary-open = 在术语表中查看

## Handing in

hand-in = 交作业
hand-in-ending = 提交你的作业
hand-in-about = 如果这一课是作业，请下载文件并发给教师。文件包含你的姓名、首次作答的答案、看过的提示和各次运行。本站不会替你发送。
hand-in-name = 你的姓名
hand-in-name-fixed = 你的任务是根据这个姓名分配的。要改姓名，就得从头学习这一课。
hand-in-download = 下载文件
hand-in-link = 也可以改发这个链接
hand-in-no-link = 作业太大，链接放不下，请发送文件。
hand-in-unsaved = 浏览器没能保存你的作业。离开页面前请先下载。
hand-in-right = 首次作答正确
hand-in-wrong = 首次作答有误
hand-in-solved = 已解出，附有你的运行
hand-in-done = 已完成
hand-in-open = 尚未完成
hand-in-solve-again = 没有有效的运行：请重做本步骤，再解一次
hand-in-uncounted = 这次运行是通过分享得到的，或者起点被改动过，因此不能作为作业提交。请重做本步骤，从起点开始解题。
name-about = 这一课的部分任务因人而异。请输入你在教师那里登记的姓名。交作业之前，姓名只保存在本设备上。
name-about-draft = 这一课按姓名给每个学生分配随机种子。输入姓名即可打开。
name-begin = 开始学习

## For instructors

teach = 教学
teach-in-class = 课堂使用
teach-lecture = 进入讲课视图
teach-handout = 打印讲义
teach-answer-key = 打印参考答案
teach-assign = 布置作业
teach-packed = 本站没有这一课，所以链接里带有课程内容（不含解法）。修改课程后，请发送新链接。
teach-public = 本站的参考答案人人都能打开。如果作业要计分，请使用自己编写的课程，或构建班级专用版（见指南）。
teach-link = 给学生的链接
teach-embed = 嵌入课程网站的 HTML
teach-for-students = 下载学生版
teach-with-solutions = 下载含解法的版本
teach-too-large = 这一课连同文字超过了 256 KB，放不进链接或单个文件。请拆分这一课，或把它添加到你自己的网站上。
teach-write = 自己编写课程
teach-no-worker = 检查程序加载失败或已停止。请检查网络连接后重试。
check-lesson = 检查这一课
check-draft = 你的草稿
check-all = 显示全部问题
check-title = 课程检查
check-running = 正在逐一运行各步骤……搜索可能需要一分钟。
check-result = { $n ->
    [0] 没有发现问题，所有步骤都正常。
   *[other] 发现 { $n } 个问题。请修改后把课程重新拖到本页面。
}
capture = 用这次运行生成步骤
capture-running = 正在生成步骤……
capture-about = 这个步骤会重现本次运行从开头到当前事件的过程。请把它加到协议和设置都相同的课程中。“do”步骤不计分。要改成计分任务，请把“do”改为“reach”，把“moves”改为“solution”，再用“until”写明目标。
capture-json = 把这段加到 lesson.json 的“steps”中
capture-markdown = 把这段加到 en.md 中
capture-download = 下载为新课程
file-too-many = 无法读取这些文件。请重试，每次最多 2,000 个文件、200 MB。
lesson-no-step = 链接指向步骤“{ $step }”，但这一课没有这个步骤。
lesson-bad-link = 链接不完整或被改动过。请让对方发来课程文件，再把文件拖到本页面。
lecture-next = 继续
lecture-next-step = 下一步
lecture-previous-step = 上一步
lecture-exit = 结束讲课
embed-exit = 在新标签页中打开
grades-title = 作业评分
grades-about = 把学生的文件或整个文件夹拖到本页面。本站会在你的浏览器中重放学生的运行，不会上传任何内容。
grades-confirm = { $file } 是课程文件。用它评分之前，请确认这是你自己的文件，而不是学生提交的。
grades-use-lesson = 按这一课评分
grades-class = 全班
grades-total = { $n }/{ $of }
grades-clear = 全部移除
grades-link = 链接
grades-running = 正在重放运行……
grades-unreadable = { $file }：{ $why }
grades-no-lesson = 这些作业属于课程“{ $lesson }”，但本站没有这一课。请把该课的文件夹或文件拖到这里。
grades-from-site = 已按本站的课程为 { $n } 个文件评分。
grades-from-file = 已按你打开的课程为 { $n } 个文件评分。
grades-evidence = 学生每解出一个步骤，经重放确认后得一分。自报的内容可以随意修改，所以不计分。
grades-no-points = 所有结果均为学生自报。只有带“start”的“reach”和“break”步骤才计分，而这一课没有这样的步骤。
grades-csv = 下载 CSV
grades-gradescope = Gradescope 格式
print = 打印
print-back = 返回课程
print-key-title = 参考答案：{ $title }
print-no-key = 这份课程是学生版，没有参考答案。
print-before = 第 { $number } 步开始时
print-after = 第 { $number } 步结束时
print-solution = 一种解法
print-right = ✓ 正确答案：
print-wait = 播放 { MS($us) }。
print-events = 前进 { $n } 个事件。
print-until = 播放到以下条件成立：

# The text of www/index.html, for loading and failures. Each message has to be one line without arguments.
broken-title = 页面出错了
broken-sorry = 抱歉，这是 Quorum Lab 自身的缺陷。你的课程进度不受影响。
broken-network = 无法下载 Quorum Lab 的部分内容，请检查网络连接。你的课程进度不受影响。
broken-run = 你可以把当前运行保存为文件，之后再通过“分享”按钮打开。
broken-save = 保存运行
broken-again = 重新开始
broken-home = 回到首页
boot-failed = Quorum Lab 加载失败。请检查网络连接，然后刷新页面。
boot-no-wasm = Quorum Lab 需要 WebAssembly，但这个浏览器不支持或已将其关闭。请使用新版 Firefox、Chrome、Edge 或 Safari。
boot-loading = 正在加载 Quorum Lab……
boot-reload = 刷新

# Code that learners write. The rest is at the end of this file.
code = 代码
task-restart-run = 重新运行
lesson-no-workshop = 无法加载编辑器。请检查网络连接，然后刷新页面。
review-title = 这次运行包含代码
review-about = 下面的代码是别人写的。它只会在隔离环境中运行，无法访问网络，也无法访问你的数据。
review-run = 运行这段代码

# The units of the curriculum in lessons/index.json: the name of each, and what its lessons explain.

unit-remote-calls = 远程调用：一个客户端，一台服务器
unit-remote-calls-about = 消息丢失、服务器崩溃时，客户端该如何应对。
unit-time = 时间：时钟与超时
unit-time-about = 没有共同的时钟，节点如何给事件排序，又如何发现崩溃。
unit-replication = 主备复制：多存几份数据
unit-replication-about = 主节点出故障时，备份节点如何接替，又可能出什么问题。
unit-consistency = 法定人数与一致性
unit-consistency-about = 没有领导者的存储系统如何工作，又能对读取做出什么保证。
unit-replicated-log = Raft：日志复制
unit-replicated-log-about = 如何让各服务器的日志在领导者崩溃时也能保持一致。
unit-one-value = Paxos：就一个值达成共识
unit-one-value-about = 同时有多个提案时，如何让服务器只选定一个值。
unit-primary-order = Zab：ZooKeeper 的复制之道
unit-primary-order-about = 如何让每台服务器按相同的顺序收到相同的变更。
unit-atomic-commitment = 两阶段提交：要么全做，要么全不做
unit-atomic-commitment-about = 如何让多台服务器要么一起修改，要么都不修改。
unit-locks = 分布式锁：Redis、Redlock 与隔离令牌
unit-locks-about = 如何防止两个客户端同时修改同一份数据。
unit-placing-data = 一致性哈希：数据放在哪里
unit-placing-data-about = 如何把键分散到各服务器，并在服务器加入或离开时只迁移少量的键。
unit-compared = Raft、Paxos 与 Zab 对比
unit-compared-about = 各协议的开销有多大，服务器崩溃时又会怎样。
unit-labs = 实验：自己动手写服务器
unit-labs-about = 如何用 JavaScript 实现协议，并经受住实验平台的种种破坏。

# The engine's Chinese text: what happened, what is guaranteed, what went wrong. Each protocol brings its own text.

problem-nothing-open = 还没有打开课程或集群，请先打开一个。
problem-no-search = 搜索要从本步骤的起点开始，但当前运行不包含那个时刻。请重做本步骤，再搜索。
problem-lesson = 这一课的文件有错误，无法打开。{ $why }。
problem-lesson-id = 无法打开这一课。lessons/{ $folder }/lesson.json 中的“id”是“{ $id }”，与文件夹名称不一致。请把“id”改为“{ $folder }”，或重命名文件夹。
problem-protocol = 没有名为“{ $id }”的协议。可用的协议：{ $known }。
problem-engine = 无法加载这个协议的引擎。请检查网络连接，然后刷新页面。
problem-scenario = 无法启动这个集群：{ $why }。
problem-seed = “{ $detail }”不是有效的随机种子。请输入 0 到 18446744073709551615 之间的整数。
problem-label = { $why }。
problem-refused = 现在不能这样做：{ $why }。
problem-start = lessons/{ $lesson }/lesson.json 中的“{ $place }”有错误，本步骤无法开始：{ $why }。如果你是课程作者，请修正后运行“quorum lesson check”。
problem-script = 课程无法从这里继续：{ $why }。请重做本步骤。
problem-not-left = 本步骤不能使用“{ $act ->
    [deliver] 立即送达
    [drop] 丢弃
    [duplicate] 重复
    [delay] 延迟
    [fire] 触发计时器
    [invoke] 发送请求
    [crash] 崩溃
    [wipe] 清空磁盘
    [restart] 重启
    [pause] 暂停
    [resume] 恢复
    [cut] 切断
    [heal] 恢复网络
    [isolate] 隔离
    [rejoin] 重新连接
    [clock] 调整时钟
   *[other] { $act }
}”。可用的操作：{ $left }。
problem-nothing-left = 本步骤不需要手动操作。请点击“播放”，或回答问题。
problem-no-event = 这个分支到事件 { $events } 就结束了，没有事件 { $event }。
problem-no-property = 这个协议没有名为“{ $detail }”的性质。
problem-never-false = “{ $property }”到目前为止一直成立，没有需要解释的违例。
problem-false-from-start = “{ $property }”从一开始就不成立，不是哪个事件造成的。
problem-without = 这里无法回答“有影响吗？”：{ $why }。
problem-branch = 没有分支 { $detail }。
problem-recording = 无法打开这份运行记录。{ $why }
problem-recording-protocol = 这份运行记录使用协议“{ $id }”，但这里没有该协议。请刷新页面，新版本也许支持该协议。
problem-recording-lesson = 这份运行记录来自课程“{ $lesson }”，而不是“{ $opened }”。请在“{ $lesson }”中打开这份记录。
problem-recording-no-lesson = 这份运行记录不是在课程中生成的，请在沙盒中打开。
problem-too-large = 这次运行太大，无法保存：运行记录将有 { $bytes } 字节，上限是 { $max }。请切换到较短的分支，或开始新的运行。
problem-too-long = 这次运行太长，无法保存：共有 { $acts } 次手动操作，上限是 { $max }。请切换到较短的分支，或开始新的运行。

problem-long-log = 这次运行太长，无法导出为 ShiViz 日志：共有 { $events } 个事件，上限是 { $max }。请切换到较短的分支，或开始新的运行。

problem-link = 无法打开这个链接。{ $why }

link-too-long = 链接太长：最后一个斜杠之后有 { $length } 个字符，上限是 { $max }。请让对方以文件形式发送这次运行。
link-empty = 链接里没有运行数据。请让对方重发链接。
link-version = 链接的格式是“{ $found }”，但当前版本的页面只能读取格式“{ $reads }”。请刷新页面，获取最新版本。如果仍然不行，请让对方重发链接。
link-character = 链接含有无效字符“{ $found }”，位于最后一个斜杠之后的第 { $at } 位。请让对方重发链接。
link-cut = 链接缺了结尾。有些应用会截断长链接，请让对方以文件形式发送这次运行。
link-damaged = 链接不完整或被改动过。请让对方重发链接，或以文件形式发送这次运行。
link-bomb = 链接中的运行太大，超过了 { $max } 字节。请让对方改发较短的运行。

recording-bytes = 运行记录太大：共 { $bytes } 字节，上限是 { $max }。请确认文件是由 Quorum Lab 保存的。
recording-json = 第 { $line } 行第 { $column } 列有错误：{ $why }。请让对方重发文件。
recording-format = 运行记录的格式是 { $format }，但当前版本的 Quorum Lab 只能读取格式 { $from } 到 { $to }。请刷新页面，获取最新版本。
recording-bound = 运行记录中有无效的值：“{ $place }”超过了上限 { $max }。请让对方重发文件。
recording-order = 运行记录中有无效的值：“{ $place }”引用的事件不存在或顺序不对。请让对方重发文件。
recording-label = “{ $place }”有错误：{ $why }。
recording-mark = “{ $place }”不是有效的校验和。如果仍要打开这份运行记录，请删除文件中的“marks”。
recording-protocol = 运行记录使用协议“{ $id }”，与当前集群的协议不同。请先打开“{ $id }”集群。
recording-scenario = 运行记录中的场景无效：{ $why }。

departure-same = 这次运行由 { $made } 版引擎记录，本页面使用的是 { $here } 版。重放结果仍与运行记录一致。
departure-made = 这次运行由 { $made } 版引擎记录，本页面使用的是 { $here } 版。{ $what }
departure = 重放到事件 { $departed } 时，结果与运行记录不再一致：{ $why }。{ $agreed ->
    [0] 差异可能更早就出现了。
    [1] 第一个事件相同。
   *[other] 前 { $agreed } 个事件相同。
}
departure-other-way = 有些事件不同
departure-nothing-due = 重放到此结束，但运行记录中还有事件
departure-moment = “{ $act }”（{ TIME($us) }）前后的事件顺序不同
departure-refused = 此时无法执行“{ $act }”（{ $why }）
departure-step = 这次运行记录于步骤“{ $step }”，但课程中已没有这个步骤。现在显示的是第一步。

label-none = “{ $label }”不是有效的操作。示例：“crash n1”、“drop n5>n3 Vote#18”、“cut n1|n2”、“cut n1>n2”、“isolate n3”、“fire n2 election”、“invoke c1 put x 1”、“delay n5>n3 Vote#18 50ms”
choice-servers = { $max ->
    [1] 这个协议只允许一台服务器
   *[other] 这个协议允许 { $min } 到 { $max } 台服务器
}
choice-clients = 这个协议允许 { $min } 到 { $max } 个客户端
search-protocol = 没有名为“{ $id }”的协议。可用的协议：{ $known }。
search-departs = 这次运行重放后结果不同，无法作为搜索的起点。请开始新的运行，再搜索。
search-start = 无法执行“{ $act }”（{ $why }），因此无法到达搜索的起点。请另选起点。
search-timed = 考虑时间的搜索不能从运行中途开始，请从头搜索。
search-property = 这个协议没有名为“{ $id }”的性质。可用的性质：{ $known }。
search-request = “{ $request }”不是有效的客户端请求。示例：“c1 { $sample }”。
search-requests = 一次搜索最多使用 { $max } 个客户端请求，请删掉一些。
search-broken = “{ $property }”在搜索的起点就已不成立。请选择更早的起点。
search-other-version = 你打开本页面后网站已更新，因此搜索无法启动。请刷新页面。
search-shown = 搜索找到了违例，但无法显示。这是 Quorum Lab 自身的缺陷。
choice-setting = 这个协议没有名为“{ $id }”的设置。可用的设置：{ $known }
choice-program = 只有“node”协议才能运行程序
choice-range = “{ $id }”必须是 { $min } 到 { $max } 之间的整数
choice-mutant = 这个协议没有名为“{ $id }”的变体。可用的变体：{ $known }
scenario-name = “{ $name }”不是这个集群中的节点或链路。示例：“n1”、“n1>n2”
scenario-clock = { $node } 的时钟太快或太慢：“fast-ppm”必须在 -900000 到 1000000 之间
scenario-latency = 延迟和抖动不能超过一小时
scenario-script-lines = 脚本最多包含 { $max } 个操作
scenario-script-span = 脚本中的操作都必须发生在第一个小时内

# Errors in a lesson's text: the line, then the reason.
prose-problem = 第 { $line } 行：{ $why }
prose-no-title = 课程没有标题。请在文件开头写“# 标题”
prose-second-title = 课程已有标题。“# ”只能用一次，各步骤请以“## step-id”开头
prose-bad-step = “{ $name }”不是有效的步骤 ID。请使用 lesson.json 中的步骤 ID，例如“## first-step”
prose-second-section = 已经有“## { $name }”一节。请合并两节，或给其中一节改名
prose-no-section-title = “## { $name }”一节没有标题。请在下面加上“### 标题”
prose-second-section-title = “## { $name }”一节已有标题。请把第二个“### ”标题改成粗体文字
prose-outside = “{ $name }”出现在第一个步骤之前。请把它移到某个“## step-id”标题下面
prose-unknown-part = “#### { $name }”不是有效的标题。请使用 Goal、Question、Button、Hint、Hint (id)、Note (id) 或 Then
prose-second-part = 这个步骤已有“#### { $name }”一节。请只保留一个
prose-empty-part = “#### { $name }”下面没有文字。请补上，或删除这个标题
prose-second-answer = 有两个答案或两条解释的 ID 都是“({ $name })”。请重命名或删除其中一个
prose-explanation-without-answer = “> ({ $name })”解释的答案不存在。请在上面加上“- ({ $name }) …”
prose-no-answers = 这个问题没有备选答案。请添加形如“- (answer-id) 文字”的行
prose-deep = 这里的列表、引用或强调嵌套太深，最多只能有 16 层
prose-link = 不允许链接到“{ $name }”。链接必须以 https:// 或 #/ 开头
prose-node = “[[{ $name }]]”不是节点。服务器请写成 [[n1]]，客户端请写成 [[c1]]
prose-unknown-node = 这个步骤中没有节点 { $node }。可用的节点：{ $known }
prose-unknown-kind = 没有名为“{ $name }”的消息。可用的消息：{ $known }
prose-not-translated = 英文版的这一节有“{ $name }”。请在译文中补上
prose-not-in-english = 英文版的这一节没有“{ $name }”。请从译文中删掉这项内容，或把它也加到 en.md 中
prose-missing-section = lesson.json 中的步骤“{ $name }”没有文字。请添加“## { $name }”一节
prose-unknown-section = lesson.json 中没有名为“{ $name }”的步骤。请给这一节改名，或在 lesson.json 中添加该步骤
prose-missing-question = 步骤“{ $name }”缺少问题。请添加“#### Question”一节
prose-missing-answer = 步骤“{ $step }”的答案“{ $name }”没有文字。请添加“- ({ $name }) …”
prose-unknown-answer = lesson.json 的步骤“{ $step }”中没有名为“{ $name }”的答案。请重命名或删除这个答案
prose-missing-aside = 步骤“{ $step }”缺少“#### { $part } ({ $name })”一节。请补上，或从 lesson.json 中删除“{ $name }”
prose-unknown-hint = lesson.json 的步骤“{ $step }”中没有名为“{ $name }”的提示。请重命名或删除这条提示
prose-unknown-note = lesson.json 的步骤“{ $step }”中没有名为“{ $name }”的注释。请重命名或删除这条注释

# Errors in lesson.json: the place, then the reason.
lesson-fault = { $place }：{ $problem }
json-words = { $why }
index-bytes = 文件有 { $bytes } 字节，上限是 { $max }。请精简文件内容
index-empty = 这个单元没有课程。请添加课程，或删除该单元
index-unknown = index.json 中没有列出“{ $id }”。请改正 ID，或把它从“requires”中删除
index-circle = 这些课程存在循环依赖（{ $way }）。请从某个“requires”列表中删除其中一课，打破循环
index-behind = 这一课依赖“{ $id }”，但后者在 index.json 中排得更靠后。请把“{ $id }”移到这一课之前
index-no-words = 这个单元缺少名称和简介。请在 crates/scene/locales/units.en.ftl 中添加“{ $id }”和“{ $id }-about”
json-bytes = 文件有 { $bytes } 字节，上限是 { $max }。请拆成两课
json-format = 文件的格式是 { $format }，但当前版本的 Quorum Lab 只能读取格式 { $reads }。请使用更新的版本，或写上 "format": { $reads } 并按 lessons/README.md 编写
json-between = 数值必须在 { $min } 到 { $max } 之间，现在是 { $n }
json-many-lessons = 共有 { $n } 课，上限是 { $max }。请删掉一些
json-id-taken = 前面的步骤已经用了 ID“{ $id }”，请换一个
json-cluster-start = 这个步骤需要“start”，因为改变集群的步骤不能延续上一步的运行。写上 "start": [] 即可从头开始
json-no-act = “{ $act }”不是有效的操作。有效的操作：{ $acts }
json-write-protocol = “write”步骤需要 "protocol": "node"，而使用这个协议的课程只能包含“write”和“quiz”步骤
json-write-start = “write”步骤需要“start”，比如第一个请求。如果不需要初始操作，写上 "start": [] 即可
json-file-name = “{ $name }”不是有效的文件名。请使用小写字母、数字和连字符，并以“.js”结尾
json-break-start = 有预算的步骤需要“start”，因为只有起点之后的操作才计入预算。写上 "start": [] 即可从头开始
json-comparison-actions = 这一课对比多个协议，所以步骤中不能包含操作，不能要求学生破坏性质，也不能发起搜索。请把操作写进场景的“script”，让它们作用于每个协议
json-no-answer = “{ $answer }”不在答案之列。可用的答案：{ $answers }
json-note-both = 这条注释同时有“on”和“when”，请只保留一个
json-note-never = 这条注释没有说明何时出现。请用“on”指定事件，或用“when”指定条件
json-note-message = 带“when”的注释不能指向消息。请让注释指向节点或链路，或改用“on”
json-note-no-message = 触发这条注释的事件不涉及消息，所以注释无法指向消息。请改为指向节点或链路
json-moves = 共有 { $n } 个动作，上限是 { $max }。请减少一些
json-span = “run-for-ms”是 { $ms }，但最大只能是 { $max }（一分钟）
json-twice = “{ $id }”出现了两次。请修改或删除其中一个
json-no-id = “{ $id }”不是有效的 ID。请使用 1 到 48 个小写字母、数字或连字符
json-deep = 条件嵌套超过了 { $max } 层，请简化
json-values = 条件中有 { $n } 个值，上限是 { $max }。请简化
json-property = “{ $id }”不是安全性性质。安全性性质有：{ $known }
json-view = 没有名为“{ $id }”的视图。可用的视图：{ $known }
json-protocol = 没有名为“{ $id }”的协议。可用的协议：{ $known }
json-no-event = “{ $text }”没有以事件名开头。有效的事件：{ $events }
json-no-kind = 这个协议没有名为“{ $kind }”的消息。可用的消息：{ $kinds }
json-no-timer = 这个协议没有名为“{ $timer }”的计时器
json-no-request = “{ $request }”不是这个协议的有效客户端请求
json-no-node = “{ $node }”不是这个集群中的节点。服务器名为 n1、n2 等，客户端名为 c1、c2 等

# Errors in a glossary file. Others are the same as in lesson.json.
glossary-length = 文字长度必须在 1 到 { $max } 个字符之间，现在是 { $n } 个字符
glossary-no-source = “sources”中没有“{ $id }”。请添加这个出处，或改用其他出处的 ID

# What the lesson check finds.
json-any-seed = 带“any-seed”的步骤必须有“start”，且不能有“search”
prose-unknown-term = 术语表中没有 ID 为“{ $name }”的术语。请直接写成普通文字：只要术语表收录了这个词，页面就会自动加上链接
check-no-english = en.md：文件不存在。每一课都必须有英文文本
check-student-copy = 这是学生版，没有解法可供检查。请检查原版
check-with-seed = 随机种子为 { $seed } 时，{ $what }。请让这个步骤也适用于该种子，或删除“any-seed”
check-ends = { $what }。解法结束于事件 { $event }（“{ $label }”，{ TIME($us) }）之后
check-hint-early = 条件在步骤开始时就已成立，提示会立即出现。请改用稍后才成立的条件
check-note-never = 这条注释在本步骤中始终不会出现。请修改它的“on”或“when”
check-not-solved = 解法必须让条件成立，但结束时条件仍不成立
check-answers = 所有动作执行完后，必须恰好有一个答案成立。现在成立的答案：{ $answers }
check-already = 条件在步骤开始时就已成立，学生无事可做。请改用稍后才成立的条件
check-violated-already = 性质在步骤开始时就已不成立，学生无事可做。请修改“start”，或换一条性质
check-still-holds = 解法必须违反“{ $property }”，但结束时这条性质仍然成立
check-instead = { $what }（{ $instead }）
check-solved-before = 条件在事件 { $event }（“{ $label }”，{ TIME($us) }）之后成立过，但解法结束时又不成立了。请让解法在该事件之后结束
check-broken-before = “{ $property }”在事件 { $event }（“{ $label }”，{ TIME($us) }）之后一度不成立，但解法结束时又成立了。请让解法在事件 { $event } 之后立即结束
check-budget = 解法的“{ $what }”用量是 { $used }，超出了预算（{ $of }）。请增加预算，或减少用量
check-search-limit = 搜索规模太大，在 { $states } 个状态后停止。请减小预算
check-search-nothing = 搜索遍历了全部 { $states } 个状态，没有发现违例。请删除“finds”，或修改搜索
check-search-finds = 搜索找到的运行有 { $actions } 个操作。请把“finds”设为 { $actions }，或修改搜索
check-search-states = 搜索访问了 { $states } 个状态。请把“states”设为这个数
check-par = “par”是 { $par }，但解法只需要 { $acts } 个操作。请把“par”设为 { $acts }
check-controls = 解法用到了“{ $act }”，但学生在本步骤中不能使用。请把它加入“controls”
script-refused = 无法执行“{ $act }”（{ $why }）
script-never-so = { $at ->
    [0] 条件
    [1] 第一个动作之后，条件
   *[other] 前 { $at } 个动作之后，条件
}在一分钟的模拟时间内始终不成立
script-too-much = 这些动作产生的事件超过了 { $max } 个，在动作 { $at }（从 0 数起）处达到上限。请缩短这些动作的时长

# Why an action, a cluster or a label isn't possible.
refused-no-such-message = { $message } 不在传输中
refused-nothing = “{ $act }”不会带来任何变化
refused-full = 这次运行的事件或分支太多，无法继续。请开始新的运行
refused-crowded = 传输中的消息太多。请丢弃一些、回到更早的事件，或选择更快的网络
refusal-no-such-node = { $node } 不在这个集群中
refusal-same-node = { $node } 没有通向自己的链路
refusal-down = { $node } 已宕机
refusal-not-down = { $node } 没有宕机
refusal-paused = { $node } 已暂停
refusal-not-paused = { $node } 没有暂停
refusal-reliable-client = { $node } 是实验平台提供的客户端，不会崩溃
refusal-not-a-client = { $node } 不是客户端，只有客户端才能发送请求
refusal-not-in-flight = 从 { $from } 到 { $to } 的链路上没有这条消息
refusal-not-at-head = 从 { $from } 到 { $to } 的链路按顺序送达消息，这条消息前面还有别的消息
refusal-fifo = 从 { $from } 到 { $to } 的链路不会重复送达消息
refusal-link-cut = 从 { $from } 到 { $to } 的链路已切断
refusal-not-cut = 从 { $from } 到 { $to } 的链路没有被切断
refusal-not-armed = { $node } 的这个计时器没有在计时
refusal-too-early = 即使时钟偏快，{ $node } 的计时器也不可能这么早到期
refusal-no-time = 这次搜索不考虑时间
refusal-overdue = 另一个事件必须先发生
refusal-just-adjusted = { $node } 的时钟刚调整过，暂时不能再调
refusal-just-resumed = { $node } 刚刚恢复，暂时不能再暂停
refusal-beyond-end = { $node } 没有这么多处理步骤或未刷盘的写入，无法按指定的方式崩溃。请改用更小的数

fault-loss = 消息丢失
fault-duplication = 消息重复
fault-crash = 崩溃
fault-wipe = 磁盘数据丢失
fault-timing = 时序故障
promise = 即使遇到{ $faults }也保证成立
promise-no-faults = 只在没有故障时才保证成立
promise-none = 并不保证成立

lost-dropped = 在传输中被丢弃
lost-cut = 链路 { $from }>{ $to } 已切断
lost-down = { $to } 已宕机
lost-closed = 连接已关闭

cost-since-start = 自开始以来
cost-since-act = 自“{ $act }”以来

caption-same = { $nodes } 也是如此。
caption-cut = { $links } 条链路已切断。
caption-healed = { $links } 条链路已恢复。
caption-count = { $title }：已有 { $given }，需要 { $needed }。
caption-majority = { $title }：{ $given }/{ $all }，构成多数派。
caption-enough = { $title }：{ $given }/{ $all }，已经足够。
caption-partition = 网络分成了两边：{ $one } 联系不上 { $other }。
happened-start = 还没有发生任何事件。
happened-delivered = { $from } 发出的 { $message } 到达了 { $to }。
happened-refusal = { $from } 发出的“{ $message }”到达了 { $to }。
happened-lost = { $from } 发给 { $to } 的 { $message } 丢失了。
happened-lost-down = { $to } 已宕机，{ $from } 发来的 { $message } 丢失了。
happened-lost-cut = 通往 { $to } 的链路已切断，{ $from } 发出的 { $message } 丢失了。
happened-dropped = { $from } 发给 { $to } 的 { $message } 被丢弃了。
happened-duplicated = { $from } 发给 { $to } 的 { $message } 被复制了一份。
happened-delayed = { $from } 发给 { $to } 的 { $message } 被延迟了 { MS($by) }。
happened-disconnected = { $to } 发现与 { $from } 的连接断开了。
happened-fired = { $timer ->
    [election] { $node } 的选举计时器到期了。
    [period] { $node } 的周期计时器到期了。
    [ack] { $node } 的确认计时器到期了。
    [give-up] { $node } 的放弃计时器到期了。
    [lease] { $node } 的租约计时器到期了。
    [renewal] { $node } 的续约计时器到期了。
    [promise] { $node } 的承诺计时器到期了。
    [handoff] { $node } 的移交计时器到期了。
    [sync] { $node } 的同步计时器到期了。
    [heartbeat] { $node } 的心跳计时器到期了。
    [retry] { $node } 的重试计时器到期了。
    [resend] { $node } 的重发计时器到期了。
    [votes] { $node } 的投票计时器到期了。
    [inquire] { $node } 的询问计时器到期了。
    [valid] { $node } 持有锁的时间到了。
    [work] { $node } 做完了工作。
    [use] { $node } 发出写请求。
    [rejoin] { $node } 的重新加入计时器到期了。
    [failover] { $node } 的故障转移计时器到期了。
    [patience] { $node } 的等待计时器到期了。
    [backoff] { $node } 的退避计时器到期了。
    [decide] { $node } 的决定计时器到期了。
   *[other] { $node } 的 { $timer } 计时器到期了。
}
happened-fired-for = { $node } 等待 { $other } 的计时器到期了。
happened-key-expired = { $node } 上有一个键到期了。
happened-invoked = { $node } 有了新请求：“{ $request }”。
happened-crashed = { $node } 崩溃了。
happened-crashed-during = { $node } 在处理{ $kind ->
    [message] 消息 { $step }{ " " }
    [timer] 计时器到期事件
   *[other] “{ $step }”
}的过程中崩溃了，当时{ $after ->
    [0] 还什么都没做
   *[other] 已完成 { $after } 步（如写盘或发送消息）
}。
happened-lost-writes = { $node } 丢失了 { $n } 次尚未刷盘的写入。
happened-wiped = { $node } 崩溃了，磁盘也被清空了。
happened-restarted = { $node } 重启了。
happened-paused = { $node } 被暂停了。
happened-resumed = { $node } 恢复了运行。
happened-cut = 链路 { $link } 已切断。
happened-healed = 链路 { $link } 已恢复。
happened-cut-many = 链路 { $links } 已切断。
happened-healed-many = 链路 { $links } 已恢复。
happened-isolated = { $node } 已与其他所有节点隔离。
happened-rejoined = { $node } 已与其他所有节点重新连接。
happened-clock = { $node } 的时钟跳变了 { $by } ms。

# Crashes while a node handles an event, as the list of possible actions shows them.
action-crash-before = 让 { $node } 刚开始处理“{ $step }”就崩溃
action-crash-after-write = 让 { $node } 处理“{ $step }”，写盘 { $n } 次后崩溃
action-crash-after-send = 让 { $node } 处理“{ $step }”，向 { $to } 发出 { $message } 后崩溃
action-crash-after-reply = 让 { $node } 处理“{ $step }”，回复后崩溃
action-crash-after-close = 让 { $node } 处理“{ $step }”，关闭与 { $to } 的连接后崩溃
action-crash-after-note = 让 { $node } 处理“{ $step }”，在“{ $note }”之后立即崩溃

# The space-time diagram.
view-space-time = 时空图
view-space-time-about = 时间从左向右推进，每条斜线是一条消息。把鼠标移到某个事件上，可以看到它可能受哪些事件影响，又可能影响哪些事件。点击事件即可跳转。
diagram-scheduled = 预定事件：“{ $label }”。

# Views beside the cluster, and whether the clients' history is linearizable.
view-operations = 操作历史
view-operations-about = 每个横条是一个客户端请求，从发出请求起，到收到回复止。带编号的标记给出一种顺序：单台机器按这个顺序逐个处理请求，也能给出同样的回复。每个键的请求各自从 1 开始编号。
operations-alarm = 不满足线性一致
operations-none = 还没有客户端发送请求。
operations-fit = { $n ->
    [1] 这个请求是线性一致的：单台机器也能给出同样的结果。
   *[other] 这 { $n } 个请求是线性一致的：即使由单台机器逐个处理，也能给出同样的回复。
}
operations-undecided = 这 { $n } 个请求在时间上重叠太多，无法在短时间内判断是否线性一致。
operations-many = 请求太多（{ $n } 个），无法检查是否线性一致。上限是 { $max } 个。
operations-broken = 不满足线性一致：针对“{ $part }”的请求无论怎样排序，都得不出结果“{ $call }”。
operations-stuck = { $n ->
    [0] 针对“{ $part }”的请求无论怎样排序，都无法解释全部回复，因为下列请求都不能排在最前面
   *[other] 针对“{ $part }”的请求无论怎样排序，都无法解释全部回复。最长的有效顺序包含 { $n } 个请求，下列请求都接不上去
}：{ $calls }。
consistency-sequential = 顺序一致性
consistency-sequential-rule = 所有客户端认同同一个顺序。
consistency-causal = 因果一致性
consistency-causal-rule = 客户端先看到原因，再看到结果。
consistency-read-your-writes = 读己之写
consistency-read-your-writes-rule = 客户端能看到自己的写入。
consistency-monotonic-reads = 单调读
consistency-monotonic-reads-rule = 客户端读到的值不会倒退。
consistency-monotonic-writes = 单调写
consistency-monotonic-writes-rule = 同一客户端的写入按顺序生效。
consistency-writes-follow-reads = 写跟随读
consistency-writes-follow-reads-rule = 写入排在该客户端此前读到的内容之后。
consistency-yes = 允许
consistency-order = 允许，顺序如下：{ $calls }
consistency-then = { $earlier }、{ $later }
consistency-no = 不允许，问题出在“{ $call }”
consistency-undecided = 未知：检查步数已达上限
consistency-undefined = 对 append 和 cas 没有定义
operations-call-of = { $client }：{ $call }
operations-call = { $call }
operations-call-nothing = { $call } → 空
operations-call-value = { $call } → { $value }
operations-call-yes = { $call } → 是
operations-call-no = { $call } → 否

# How one event causes a later one.
cause-sent = { $from } 向 { $to } 发送了 { $message }。
cause-copied = { $from } 发给 { $to } 的 { $message } 被复制了一份。
cause-delayed = { $from } 发给 { $to } 的 { $message } 被延迟了。
cause-made-way = { $from } 发给 { $to } 的上一条消息已送达，于是轮到了 { $message }。
cause-armed = { $timer ->
    [election] { $node } 的选举计时器开始计时。
    [period] { $node } 的周期计时器开始计时。
    [ack] { $node } 的确认计时器开始计时。
    [give-up] { $node } 的放弃计时器开始计时。
    [lease] { $node } 的租约计时器开始计时。
    [renewal] { $node } 的续约计时器开始计时。
    [promise] { $node } 的承诺计时器开始计时。
    [handoff] { $node } 的移交计时器开始计时。
    [sync] { $node } 的同步计时器开始计时。
    [heartbeat] { $node } 的心跳计时器开始计时。
    [retry] { $node } 的重试计时器开始计时。
    [resend] { $node } 的重发计时器开始计时。
    [votes] { $node } 的投票计时器开始计时。
    [inquire] { $node } 的询问计时器开始计时。
    [valid] { $node } 的有效期计时器开始计时。
    [work] { $node } 的工作计时器开始计时。
    [use] { $node } 的写入计时器开始计时。
    [rejoin] { $node } 的重新加入计时器开始计时。
    [failover] { $node } 的故障转移计时器开始计时。
    [patience] { $node } 的等待计时器开始计时。
    [backoff] { $node } 的退避计时器开始计时。
    [decide] { $node } 的决定计时器开始计时。
   *[other] { $node } 的 { $timer } 计时器开始计时。
}
cause-moved-clock = { $node } 的时钟变了。
cause-started = { $node } 启动了。
cause-remembered = { $node } 的内存有变化：{ $what }。
cause-remembered-unseen = { $node } 修改了内存中的某些内容（此处未显示）。
cause-wrote = { $node } 的磁盘有变化：{ $what }。
cause-wrote-unseen = { $node } 修改了磁盘上的某些内容（此处未显示）。
cause-crashed = { $node } 崩溃了。
cause-paused = { $node } 被暂停了。
cause-resumed = { $node } 恢复了运行。
cause-cut = 链路已切断：{ $link }。
cause-healed = 链路已恢复：{ $link }。
cause-closed = 连接 { $link } 已关闭。

why-event = 有 { $n } 个事件导致了这一结果。
why-message = 直接原因是 { $from } 在 { MS($us) } 之前发出的 { $message }。
why-timer = 直接原因是 { $node } 在 { MS($us) } 之前启动的计时器。
why-count = { $trigger }{ $count }
why-property = “{ $property }”从事件 { $event } 起不再成立，这是 { $n } 个事件导致的。
why-nothing = 这一结果与之前的事件都没有因果关系。

# A run without one action: the outcome, and why an event can't be left out.
without-same-way = “{ $label }”没有影响：去掉它，一切照旧。
without-same-end = “{ $label }”最终没有影响：去掉它，运行的过程不同，但最终状态相同。
without-other-end = “{ $label }”有影响：去掉它，运行的结局就不同了。
without-no-event = 这个分支没有事件 { $event }
without-not-by-hand = “{ $label }”不是手动操作，因此无法在重放时去掉

sweep-open-requests = 所有故障都修复后，仍有 { $count } 个请求始终没有得到回复。

# Errors in the saved progress of a lesson: a reason within a sentence.
kept-no-json = 第 { $column } 个字符处有错误：{ $why }
kept-too-long = 保存的数据太大：共 { $bytes } 字节，上限是 { $most }
kept-too-many = 保存的数据中步骤太多：共 { $steps } 个，上限是 { $most }
kept-no-id = “{ $id }”不是有效的步骤 ID
kept-format = 保存的数据格式是 { $format }，但当前版本的 Quorum Lab 最高只能读取格式 { $known }
kept-numbers = 保存的数据有误。记录显示：共 { $of } 步，已完成 { $done } 步，当前步骤为 { $step }（从 0 开始编号）

# Errors in a language file.
words-long = 文件太长：共 { $bytes } 字节，上限是 { $max }。请精简文件内容
words-deep = 花括号嵌套超过了 { $max } 层。请简化这条消息
words-syntax = 不符合 Fluent 语法：{ $why }
words-twice = { $id } 出现了两次，请只保留一个
words-no-value = 消息必须有文字，且不能带属性。请写成“id = 文字”
words-many-gaps = 每条消息最多有 { $max } 个占位符，请减少一些
words-function = 没有名为 { $name } 的函数。请使用 TIME 或 MS，或不加函数直接写参数
words-function-args = { $name } 只接受一个参数。请写成 { $name }($us)
words-reference = { $name } 引用了另一条消息，但这种写法不受支持。请直接写出文字
languages-broken = 无法读取 locales/languages.json：{ $why }
languages-many = locales/languages.json 列出的语言超过了 { $max } 种，请删掉一些。
languages-bad = locales/languages.json 中的语言 { $place }：“{ $code }”不是有效的语言标签、出现了两次，或没有名称。示例："code": "de", "name": "Deutsch"。

# What every protocol shows.
keeps-disk = 内存已丢失，磁盘还在
keeps-nothing = 内存已丢失，磁盘上也没有数据
linearizable-broken = { $client } 对 { $key } 的请求得到了回复“{ $answer }”。如果数据只有一份，回复只可能是：{ $expected }
linearizable-unchecked = 针对 { $key } 的请求可能的生效顺序太多，因此不再检查这个键
client-idle = 空闲的客户端
client-waits = 等待 { $server } 回复“{ $request }”
condition-down = 宕机的服务器：{ $down }（目标：{ $needed }）

## Making a step from a run

capture-nothing = 还没有发生任何事件。请先播放，或在舞台上做些操作，然后重试。
capture-too-long = 这次运行太长，无法生成步骤：一个步骤最多有 200 个动作，每个动作至多持续一分钟。请回到更早的事件后重试。
capture-from-search = 这次运行是搜索找到的，而搜索不考虑时间，因此不能做成步骤。请在手动模式下重做其中的操作，然后重试。

## Grading

hand-in-too-large = 这个文件超过 1 MB，不是作业文件。请让学生重新提交。
hand-in-damaged = 这不是有效的作业文件（{ $why }）。请让学生重新提交。
hand-in-format = 这份作业的格式是 { $format }，当前版本无法读取。请到学生使用的网站上评分。
hand-in-bad-id = 文件中有无效的课程、步骤或答案 ID。请让学生重新提交。
hand-in-other-lesson = 这份作业属于另一课“{ $lesson }”，请单独评分。
hand-in-bad-link = 链接不完整或被改动过。请让学生改发文件。
hand-in-unreadable = 无法读取。请确认这是普通文件，并且你有访问权限。
hand-in-none = 没有找到作业。请上传在课程中点击“交作业”得到的文件。
grade-other-cluster = 这次运行的集群或随机种子不符。它可能来自其他学生，也可能来自课程的其他版本。
grade-other-start = 这次运行的开头与本步骤不符。
grade-not-allowed = 本步骤不允许“{ $label }”（事件 { $event }）。
grade-over-budget = “{ $label }”（事件 { $event }）超出了预算。
grade-not-reached = 运行到事件 { $event } 结束，没有达成目标。
grade-too-long = 这次运行包含的事件超过了 { $max } 个。
grade-differs = 重放到事件 { $event } 时，结果已与运行记录不一致。文件被改动过或已损坏。
grade-other-version = 这次运行使用的是其他版本的协议。请到学生使用的网站上评分。
grades-name = 姓名
grades-file = 文件
grades-points = 得分（满分 { $n }，经重放）
grades-answers = 首次答对题数（共 { $n } 题，自报）
grades-hints = 提示（自报）
grades-notes = 备注
grades-replayed = { $step }（经重放）
grades-self-reported = { $step }（自报）
grades-solved = 已解出
grades-not-solved = 未解出
grades-no-replay = 无法重放
grades-right = 正确
grades-wrong = 错误
grades-wrong-answer = 错误（{ $answer }）
grades-done = 已完成
grades-missing = 未完成
grades-same-name = 另一份作业也署了这个姓名。

# At-most-once remote procedure calls.
rpc = 远程过程调用
rpc-try-1 = 让 c1 发送“buy”，再丢弃服务器的回复。c1 还能拿到票吗？
rpc-try-2 = 换成无法识别重复调用的变体，再丢弃一次回复。服务器卖出了几张票？
rpc-try-3 = 等服务器卖出一张票，立即让它崩溃，并丢弃它的回复。重启服务器后会怎样？
rpc-mutant-forgets-calls = 服务器无法识别重复的调用，因此会再执行一遍
rpc-at-most-once = 调用不会被执行两次
rpc-executed-once = { $calls ->
    [0] 还没有执行过调用
   *[other] 已执行 { $calls } 个调用，每个都只执行了一次
}
rpc-executed-twice = 服务器为同一个调用（{ $id }）卖给了 { $client } 两张票
rpc-sold = 已售 { $tickets } 张票
rpc-look-call = Call
rpc-look-reply = Reply
rpc-sells = { $node } 把 { $ticket } 号票卖给 { $client }
rpc-repeats-reply = { $node } 没有再卖一张票，而是把上次的回复重发给 { $client }
rpc-repeats-call = { $node } 没有及时收到回复，于是重发调用
rpc-gets-ticket = { $node } 拿到 { $ticket } 号票

# Raft.
raft = Raft
raft-mutant-forgets-vote = 服务器重启后会忘记自己投过票，因此可能在同一任期投两次票
raft-mutant-no-log-check = 服务器也会给日志落后的候选人投票，因此已提交的条目可能丢失
raft-mutant-commits-old-term = 只要旧任期的条目复制到了多数派，领导者就将其提交，但这些条目仍可能丢失
raft-mutant-leader-overwrites = 新领导者会删除自己日志中的条目，即使这些条目可能已经提交
raft-mutant-sends-before-write = 服务器先回复再写盘，因此已确认的数据可能在崩溃时丢失
raft-mutant-counts-half = 把半数服务器也算作多数派，因此同一任期可能出现两个领导者
raft-mutant-skips-confirmation = 领导者不确认自己是否仍是领导者就回复读请求，因此可能返回旧数据
raft-mutant-reads-before-commit = 新领导者还没提交本任期的条目就回复读请求，因此可能漏掉最新的写入
raft-mutant-lease-ignores-drift = 租约没有为时钟漂移留出余量，因此时钟偏慢的领导者在新的选举之后可能仍持有租约

# Settings.
raft-setting-reads = 读取方式
raft-reads-log = 经由日志
raft-reads-any-server = 从任意服务器读
raft-reads-read-index = 用 ReadIndex
raft-reads-lease = 用租约
raft-setting-election-timeout = 最短选举超时（ms）

# Things to try.
raft-try-1 = 点击“播放”，等集群选出领导者，再让领导者崩溃。集群没有领导者的状态会持续多久？
raft-try-2 = 隔离五台服务器中的两台，让 c1 发送“put x 1”。c1 能收到回复吗？再隔离第三台试试。
raft-try-3 = 回到第一次选举，丢弃一张选票。这会产生一个新分支，原来的运行仍留在时间线上。

# Properties, and why they are true or false.
raft-election-safety = 选举安全性
raft-leader-append-only = 领导者只追加
raft-log-matching = 日志匹配
raft-leader-completeness = 领导者完整性
raft-state-machine-safety = 状态机安全性
raft-live-leader = 集群有领导者
raft-entry-committed = 有条目已提交
raft-linearizable = 没有陈旧读
raft-exclusive-lease = 只有最新的领导者持有租约

raft-no-election-yet = 还没有举行过选举
raft-terms = { $terms }
raft-term-led = 任期 { $term }（领导者 { $leader }）
raft-term-lost = 任期 { $term }（没有领导者）
raft-term-open = 任期 { $term }（还没有领导者）
raft-two-leaders = { $a } 和 { $b } 都赢得了任期 { $term } 的选举

raft-no-leader-appends = 没有领导者
raft-leaders-append = { $leaders }
raft-leader-length = { $leader } 成为领导者后没有删除或替换过条目（日志长度：{ $length }）
raft-leader-overwrote = { $leader } 在担任领导者期间，删除了自己日志中从索引 { $from } 起的条目（最后一条的索引是 { $upto }）

raft-logs-agree = { $servers ->
    [1] 只有一份日志
    [2] 两份日志到索引 { $index } 为止都一致
   *[other] 全部 { $servers } 份日志到索引 { $index } 为止都一致
}
raft-logs-agree-nowhere = { $servers ->
    [1] 只有一份日志
    [2] 两份日志没有共同的条目
   *[other] 没有哪个条目同时出现在全部 { $servers } 份日志中
}
raft-logs-differ = { $a } 和 { $b } 在索引 { $index } 处都有任期 { $term } 的条目，但两份日志从开头到该条目并不完全相同

raft-nothing-committed = 还没有提交任何条目
raft-committed-upto = 已提交到索引 { $index }
raft-leader-complete = { $leader } 成为任期 { $term } 的领导者时，日志里有此前各任期提交的全部条目；目前已提交到索引 { $index }
raft-leader-lacks = 索引 { $index } 的条目已在任期 { $committed-in } 提交，但 { $leader } 在日志缺少该条目的情况下，仍当选为任期 { $term } 的领导者
raft-committed-twice = 在任期 { $term }，{ $leader } 在索引 { $index } 处提交了{ $entry }，但此前在该索引处提交的是{ $first }

raft-nothing-applied = 还没有应用任何条目
raft-applied-upto = { $index ->
    [0] { $node } 尚未应用
   *[other] { $node } 为 { $index }
}
raft-applied-none-up = 各服务器应用过的条目都一致；现在没有服务器在运行
raft-applied-same = 各服务器应用过的条目都一致；最后应用的索引：{ $nodes }
raft-applied-differently = { $node } 在索引 { $index } 处应用了{ $entry }，另一台服务器却在同一索引处应用了{ $first }
raft-answers-fit = 即使数据只有一份，也能给出目前的所有回复，所以这些回复是线性一致的
raft-no-lease = 没有服务器持有租约
raft-lease-held = { $holder } 持有租约，且没有更新的领导者
raft-lease-outlived = { $leader } 已是任期 { $term } 的领导者，{ $holder } 却仍持有租约

raft-leads = { $leader } 是任期 { $term } 的领导者
raft-no-live-leader = { $past }；{ $present }
raft-nobody-led = 还没有出现过领导者
raft-leader-down = 任期 { $term } 的领导者 { $leader } 已宕机
raft-leader-paused = 任期 { $term } 的领导者 { $leader } 已暂停
raft-leader-outdated = 任期 { $term } 的领导者 { $leader } 还不知道新任期已经开始
raft-leader-without-majority = { $leader } 是任期 { $term } 的领导者，但运行中的服务器太少，凑不成多数派
raft-leader-stepped-down = { $leader } 不再是任期 { $term } 的领导者
raft-election-running = 任期 { $term } 的候选人：{ $candidates }
raft-has-votes = { $node }（已得 { $votes } 票，需要 { $needed } 票）
raft-no-candidate = 目前没有选举

# Nodes.
raft-term = 任期 { $term }
raft-follower = 跟随者
raft-follower-of = { $leader } 的跟随者
raft-follower-voted = 跟随者，已投给 { $candidate }
raft-candidate = 候选人，{ $votes } 票（需 { $needed } 票）
raft-leader = 任期 { $term } 的领导者
raft-with-value = { $role }，{ $key }={ $value }
raft-leader-with-lease = 领导者，持有租约
raft-keeps-term = 磁盘上：任期 { $term }，日志为空
raft-keeps-log = 磁盘上：任期 { $term }，日志到索引 { $last }
raft-keeps-boot-count = 磁盘上：启动次数 { $boots }
raft-tally = { $node } 在任期 { $term } 的得票

# Messages.
raft-look-request-vote = RequestVote
raft-look-vote-granted = Vote（同意）
raft-look-vote-refused = Vote（拒绝）
raft-look-append-entries = AppendEntries
raft-look-heartbeat = 心跳
raft-look-append-response = AppendResponse
raft-look-append-refused = AppendResponse（拒绝）
raft-look-request = Request
raft-look-reply = Reply

# Notes.
raft-entry = 任期 { $term } 的“{ $command }”
raft-entry-noop = 任期 { $term } 的空操作
raft-note-started-election = { $node } 发起任期 { $term } 的选举
raft-note-voted = { $node } 在任期 { $term } 投票给 { $candidate }
raft-note-leads = { $node } 成为任期 { $term } 的领导者
raft-note-stepped-down = { $node } 在任期 { $term } 转为跟随者
raft-note-removed = { $node } 删除日志中从索引 { $from } 起的条目
raft-note-committed = { $node } 把提交索引推进到 { $index }
raft-note-applied = { $node } 应用条目 { $index }：{ $entry }
raft-note-confirming = { $node } 先发送心跳，确认自己仍是领导者，再回复 { $client }
raft-note-read-waits = { $node } 要先提交一个本任期的条目，才能回复 { $client }
raft-note-read-unchecked = { $node } 不询问其他服务器，直接回复 { $client }：“{ $answer }”
raft-note-read-confirmed = { $node } 的领导者身份已得到多数派确认，于是回复 { $client }：“{ $answer }”
raft-note-read-leased = { $node } 持有租约，不必先发一轮心跳，直接回复 { $client }：“{ $answer }”
raft-note-lease-started = { $node } 获得租约，因为多数派已承诺在一段时间内不投票
raft-note-lease-expired = { $node } 的租约到期，不能再独自回复读请求
raft-note-ignored = { $node } 忽略 { $candidate } 的投票请求，因为可能还有领导者持有租约
raft-era-candidate = 任期 { $term }：{ $node } 是候选人
raft-era-leads = 任期 { $term }：{ $node } 是领导者

# Views.
raft-view-roles = 任期
raft-view-roles-about = 横条表示一台服务器担任候选人或领导者的时段，圆点表示该服务器给其他服务器投票的时刻。
raft-lane-candidate = 任期 { $term } 的候选人
raft-lane-leads = 任期 { $term } 的领导者
raft-lane-votes = 在任期 { $term } 投票给 { $candidate }
raft-view-logs = 日志
raft-view-logs-about = 这里显示各服务器磁盘上的日志。每个条目都有索引、任期（t1、t2……）和命令。提交索引不写入磁盘，所以服务器崩溃后就不知道哪些条目已提交了。
raft-board-term = 任期
raft-board-vote = 投票
raft-board-committed = 确知已提交
raft-board-open = 不知是否已提交
raft-board-number = { $n }
raft-board-vote-for = { $candidate }
raft-board-entry = { $index } t{ $term } { $command }
raft-board-noop = { $index } t{ $term } 空操作
raft-board-more = …前面还有 { $n } 条

# Goals.
raft-votes-so-far = { $node } 已得 { $votes } 票，需要 { $needed } 票
raft-followers-so-far = { $leader } 是任期 { $term } 的领导者；跟随者：{ $followers }（目标：{ $needed }）
raft-committed-so-far = 提交索引：{ $reached }（目标：{ $index }）
raft-term-so-far = 最大任期：{ $reached }（目标：{ $term }）

# Paxos.
paxos = 单值 Paxos
paxos-setting-proposers = 提议者数量（0 = 全部服务器）
paxos-setting-acceptors = 接受者数量（0 = 全部服务器）
paxos-setting-backoff = 提议者在提案失败后退避
paxos-mutant-forgets-promise = 接受者重启后会忘记自己的承诺，因此可能再去接受编号更低的提案
paxos-mutant-ignores-accepted = 提议者总是提议自己的值，即使别的值可能已被选定
paxos-mutant-counts-half = 把半数接受者也算作多数派，因此各服务器可能得知不同的值
paxos-mutant-shares-ballots = 两个提议者可能使用同一个提案编号，因此一个编号可能对应两个值
paxos-mutant-prefers-larger-value = 接受者声称接受了新值，但如果旧值按字母顺序排在新值之后，实际保留的仍是旧值
paxos-mutant-sends-before-write = 接受者先回复再写盘，因此已确认的数据可能在崩溃时丢失
paxos-mutant-reuses-ballots = 提议者重启后会重复使用提案编号，因此一个编号可能对应两个值

# Things to try.
paxos-try-1 = 同时让 c1 提议 A、c2 提议 B。最后哪个值会被选定？两个客户端各得到什么回复？
paxos-try-2 = 等某个提议者的值刚被一个接受者接受，就让这个提议者崩溃。再让另一个客户端提议别的值。第一个值会丢失吗？
paxos-try-3 = 关闭“提议者在提案失败后退避”，让两个客户端同时提议不同的值。要过多久才会有值被选定？

# Properties, and why they are true or false.
paxos-agreement = 一致性
paxos-validity = 有效性
paxos-learnt-is-chosen = 得知的值一定已被选定
paxos-chosen-stays = 值一旦被选定就不再改变
paxos-promise-kept = 接受者信守承诺
paxos-one-value-a-ballot = 一个提案编号只对应一个值
paxos-ballot-once = 提案编号不会被重复启用
paxos-decided = 每个客户端都得到回复
paxos-value-learnt = 有服务器得知了值
paxos-value-adopted = 有提议者沿用了值

paxos-nothing-learned = 还没有服务器得知任何值
paxos-first-learned = { $node } 得知了 { $value }
paxos-know = { $nodes } 得知了 { $value }
paxos-learned-differently = { $a } 得知的是 { $first }，{ $b } 得知的却是 { $second }

paxos-nothing-asked = 还没有任何值被提议
paxos-asked = 已接受的值都是客户端提议的（目前提议过：{ $values }）
paxos-accepted-unproposed = { $node } 接受了 { $value }，但没有客户端提议过这个值

paxos-nothing-chosen = 还没有任何值被选定
paxos-chosen = { $value } 已被选定：多数派在提案编号 { $ballot } 下接受了这个值
paxos-chosen-kept = { $value } 已在提案编号 { $ballot } 下被选定；此后直到编号 { $last }，被接受的值都只有 { $value }
paxos-learned-unchosen = { $node } 得知了 { $value }，但这个值当时并未被选定
paxos-accepted-against-chosen = { $node } 在提案编号 { $ballot } 下接受了 { $value }，但 { $chosen } 已在编号 { $chosen-in } 下被选定
paxos-chosen-twice = 多数派在提案编号 { $ballot } 下接受了 { $value }，但 { $chosen } 已在编号 { $chosen-in } 下被选定

paxos-nothing-promised = 还没有接受者做出承诺
paxos-promised = 没有接受者违背承诺；{ $acceptors }
paxos-has-promised = { $node } 已对编号 { $ballot } 做出承诺
paxos-promise-broken = { $node } 已对更高的提案编号（{ $promised }）做出承诺，却在编号 { $ballot } 下接受了值

paxos-nothing-begun = 还没有启用任何提案编号
paxos-begun = { $count ->
    [1] 已启用一个提案编号：{ $ballot }
   *[other] 已启用 { $count } 个提案编号，互不相同；最高的是 { $ballot }
}
paxos-begun-twice = { $node } 启用了提案编号 { $ballot }，但这个编号此前已被启用过

paxos-nothing-proposed = 还没有哪个提案编号有对应的值
paxos-proposed = 最近的提案：{ $ballots }
paxos-ballot-proposes = { $value }（编号 { $ballot }）
paxos-two-values = 同一个提案编号 { $ballot } 下出现了两个值：{ $first } 和 { $second }

paxos-want = 还在等待选定结果的节点：{ $nodes }
paxos-want-in-ballot = 还在等待选定结果的节点：{ $nodes }；进行中的提案里，编号最高的是 { $ballot }

paxos-nothing-adopted = 还没有提议者沿用过值
paxos-adopted = 编号 { $ballot } 的提案沿用了编号 { $from } 的值 { $value }

# Nodes.
paxos-bound = 已承诺 { $ballot }
paxos-role-all = 提议者、接受者、学习者
paxos-role-proposer = 提议者、学习者
paxos-role-acceptor = 接受者、学习者
paxos-role-learner = 学习者
paxos-accepted = 已接受 { $value }（编号 { $ballot }）
paxos-knows = 知道 { $value } 已被选定
paxos-prepares = 编号 { $ballot } 准备中：{ $count } 个承诺（需 { $needed } 个）
paxos-proposes = 以编号 { $ballot } 提议 { $value }：{ $count } 个已接受（需 { $needed } 个）
paxos-backs-off = 退避中
paxos-keeps-accepted = 磁盘上：已接受 { $value }（编号 { $ballot }）
paxos-keeps-promise = 磁盘上：已承诺编号 { $ballot }
paxos-keeps-round = 磁盘上：上次用的轮次（{ $round }）
paxos-keeps-nothing = 磁盘上没有数据
paxos-tally-promised = 提案编号 { $ballot } 得到的承诺
paxos-tally-accepted = 在编号 { $ballot } 下接受 { $value } 的服务器

# Rows on the stage.
paxos-row-clients = 客户端
paxos-row-proposers = 提议者
paxos-row-acceptors = 接受者
paxos-row-learners = 学习者

# Messages.
paxos-look-prepare = Prepare
paxos-look-promise = Promise
paxos-look-accept = Accept
paxos-look-accepted = Accepted
paxos-look-nack = Nack
paxos-look-chosen = Chosen
paxos-look-request = Request
paxos-look-reply = Reply

# Notes.
paxos-note-began = { $node } 启用提案编号 { $ballot }
paxos-note-promised = { $node } 对提案编号 { $ballot } 做出承诺
paxos-note-proposed = { $node } 以提案编号 { $ballot } 提议自己的值 { $value }
paxos-note-adopted = { $node } 沿用提案编号 { $from } 的值 { $value }，并以编号 { $ballot } 提议该值
paxos-note-accepted = { $node } 在提案编号 { $ballot } 下接受 { $value }
paxos-note-preempted = { $node } 放弃提案编号 { $ballot }，因为有接受者已对更高的编号（{ $promised }）做出承诺
paxos-note-gave-up = { $node } 放弃提案编号 { $ballot }，因为做出回复的接受者太少
paxos-note-learned = { $node } 得知 { $value } 已被选定
paxos-era-begins = 编号 { $ballot }：{ $node } 开始准备
paxos-era-learned = { $node } 得知 { $value }

# Views.
paxos-view-ballots = 提案编号
paxos-view-ballots-about = 横条表示各提议者使用每个提案编号的时段，圆点表示服务器做出承诺、接受值或得知选定值的时刻。
paxos-lane-prepares = 编号 { $ballot } 准备中
paxos-lane-proposes = 以编号 { $ballot } 提议 { $value }
paxos-lane-promises = 承诺编号 { $ballot }
paxos-lane-accepts = 接受 { $value }（编号 { $ballot }）
paxos-lane-learns = 得知 { $value }
paxos-view-acceptors = 接受者
paxos-view-acceptors-about = 这里显示各接受者做出的承诺，以及接受和得知的值。绿色表示该值已被选定，即多数派在同一个提案编号下接受了该值。
paxos-board-promised = 已承诺
paxos-board-accepted = 已接受
paxos-board-knows = 已得知
paxos-board-ballot = { $ballot }
paxos-board-proposal = { $value }（编号 { $ballot }）
paxos-board-value = { $value }

# Goals.
paxos-no-ballot = 没有进行中的提案
paxos-promised-so-far = { $node } 的提案编号 { $ballot } 已得到 { $count } 个承诺（需要 { $needed } 个）
paxos-accepted-so-far = 已有 { $count } 个接受者在提案编号 { $ballot } 下接受了 { $node } 的值（需要 { $needed } 个）
paxos-known-so-far = 已得知选定值的服务器：{ $count }（目标：{ $needed }）
paxos-round-so-far = 最大轮次：{ $reached }（目标：{ $round }）

# Zab.
zab = Zab
zab-setting-window = 跟随者缺少的事务超过此数时发送快照
zab-setting-local-reads = 跟随者处理读请求
zab-mutant-id-first = ID 最大的服务器总能当选，即使它的历史已经过时
zab-mutant-ignores-epoch = 服务器比较历史时不考虑当前纪元，因此过时的历史可能胜出
zab-mutant-active-too-early = 领导者不等自己的历史同步到法定人数的服务器上，就开始为客户端服务，因此已交付的事务可能丢失
zab-mutant-skips-synchronization = 跟随者重新加入后，收不到之前错过的事务
zab-mutant-epoch-not-forced = 服务器保存纪元时不刷盘，因此纪元可能在崩溃时丢失
zab-mutant-epoch-before-history = 跟随者先保存新纪元，再保存新历史；如果中途崩溃，旧历史就可能被误认为新历史
zab-mutant-delivers-proposals = 跟随者会交付尚未提交的事务，而这些事务仍可能丢失

# Things to try.
zab-try-1 = 点击“播放”，等主节点产生后，让它崩溃。哪台服务器会成为下一个主节点？那时是哪个纪元？
zab-try-2 = 让 c1 发送“put x 1”，赶在第一条 Commit 送达前让主节点崩溃。下一个主节点有这个事务吗？
zab-try-3 = 选择 2 个客户端，打开“跟随者处理读请求”。切断 n1 与其他服务器之间的链路，让 c1 发送“put x 1”，再让 c2 发送“get x”。c2 读到了什么？

# Properties, and why they are true or false.
zab-integrity = 完整性
zab-total-order = 全序
zab-agreement = 一致性
zab-local-primary-order = 局部主节点顺序
zab-global-primary-order = 全局主节点顺序
zab-primary-integrity = 主节点完整性
zab-one-primary = 一个纪元只有一个主节点
zab-active-leader = 主节点的支持者达到法定人数
zab-transaction-delivered = 有事务已交付

zab-txn = { $zxid }（{ $command }）
zab-nothing = 编号不详
zab-nothing-broadcast = 还没有广播任何事务
zab-nothing-delivered = 运行中的服务器都没有交付过事务
zab-all-was-broadcast = { $count ->
    [0] 还没有广播任何事务
   *[other] 每个事务在交付前都已被广播；目前已广播 { $count } 个事务
}
zab-delivered-from-nowhere = { $node } 交付了 { $txn }，但这个事务从未被广播过
zab-delivered-again = { $node } 重复或乱序交付了 { $txn }

zab-one-order = 所有服务器都按相同的顺序交付事务；最后交付的事务（0.0 表示没有）：{ $nodes }
zab-delivered-upto = { $node } 为 { $zxid }
zab-other-order = { $node } 在位置 { $index } 交付了 { $txn }，但这个事务此前已在别的位置被交付过

zab-agree = 各服务器交付过的事务都一致；目前已交付 { $count } 个
zab-disagree = { $node } 在位置 { $index } 交付了 { $txn }，但另一台服务器已在这个位置交付了 { $first }

zab-nothing-skipped = 每个主节点的事务都按广播顺序交付
zab-skipped = { $node } 交付了 { $txn }，却跳过了同一主节点更早广播的 { $before }

zab-epochs-rise = 每台服务器都按纪元顺序交付事务
zab-older-primary = { $node } 先交付了较新主节点的 { $after }，之后才交付 { $txn }

zab-primary-began = { $count ->
    [0] { $primary } 已在纪元 { $epoch } 开始广播；没有服务器交付过更早纪元的事务
   *[other] { $primary } 先追上进度，才在纪元 { $epoch } 开始广播：凡是有服务器交付过的旧纪元事务，{ $primary } 都没有遗漏
}
zab-primary-lacks = { $node } 在纪元 { $epoch } 开始广播时，还没有交付另一台服务器已交付的事务：{ $txn }
zab-primary-lacked = { $node } 交付了 { $txn }，但 { $primary } 在纪元 { $epoch } 首次广播之前，并未交付这个事务

zab-no-primary-yet = 还没有出现过主节点
zab-primaries = 最近的主节点：{ $epochs }
zab-epoch-of = { $primary }（纪元 { $epoch }）
zab-two-primaries = { $b } 成了纪元 { $epoch } 的主节点，但 { $a } 已经当过这个纪元的主节点

zab-primary-serves = { $leader } 是纪元 { $epoch } 的主节点；{ $count } 台服务器已就绪（需要 { $needed } 台）
zab-being-established = { $leader } 已当选；当前阶段：{ $phase ->
    [Election] 选举
    [Discovery] 发现
    [Synchronization] 同步
    [Broadcast] 广播
   *[other] { $phase }
}
zab-nobody-leads = 没有领导者

# Nodes.
zab-epoch = 纪元 { $epoch }
zab-looking = 看到 { $leader } 得 { $votes } 票（需 { $needed } 票）
zab-follower-discovers = 跟随 { $leader }：等待纪元
zab-follower-promised = 跟随 { $leader }：已接受纪元
zab-follower-took-over = 跟随 { $leader }：已同步
zab-follower-serves = 跟随 { $leader }
zab-leader-discovers = 已当选，{ $count } 台已连接（需 { $needed } 台）
zab-leader-proposes = 已当选，{ $count } 台已接受纪元（需 { $needed } 台）
zab-leader-synchronizes = 已当选，{ $count } 台已同步（需 { $needed } 台）
zab-primary = 纪元 { $epoch } 的主节点
zab-keeps-epoch = 磁盘上：已接受纪元 { $accepted }，当前纪元 { $current }，没有历史
zab-keeps-history = 磁盘上：已接受纪元 { $accepted }，当前纪元 { $current }，历史到 { $last }
zab-keeps-boot-count = 磁盘上：启动次数 { $boots }
zab-tally-votes = { $node } 的得票
zab-tally-present = { $node } 及已连接的跟随者
zab-tally-promises = 已接受纪元 { $epoch } 的服务器
zab-tally-taken-over = 已完成纪元 { $epoch } 同步的服务器
zab-tally-acks = { $txn }得到的确认

# Messages.
zab-look-notification = Notification：寻找领导者
zab-look-settled = Notification：正在跟随或领导
zab-look-follower-info = FollowerInfo
zab-look-leader-info = LeaderInfo：新纪元
zab-look-ack-epoch = AckEpoch：已接受纪元
zab-look-diff = Diff：缺少的事务
zab-look-trunc = Trunc：保留到哪个事务
zab-look-snap = Snap：完整快照
zab-look-new-leader = NewLeader
zab-look-up-to-date = UpToDate
zab-look-proposal = Proposal
zab-look-ack = Ack
zab-look-commit = Commit
zab-look-ping = Ping
zab-look-pong = Pong
zab-look-request = Request
zab-look-reply = Reply

# Notes.
zab-note-looks = { $node } 寻找领导者（第 { $round } 轮）
zab-note-votes = { $node } 投票给 { $leader }
zab-note-elected = { $node } 当选
zab-note-follows = { $node } 跟随 { $leader }
zab-note-new-epoch = { $node } 提议纪元 { $epoch }
zab-note-synchronizes = { $node } 开始纪元 { $epoch } 的同步
zab-note-took-over = { $node } 完成纪元 { $epoch } 的同步
zab-note-established = { $node } 成为纪元 { $epoch } 的主节点
zab-note-serves = { $node } 在纪元 { $epoch } 开始提供服务
zab-note-truncated = { $node } 截断历史，保留 { $keep } 个事务
zab-note-broadcast = { $node } 广播 { $txn }
zab-note-delivered = { $node } 交付 { $txn }
zab-note-abandons-silence = { $node } 等待其他服务器超时，于是放弃当前角色
zab-note-abandons-no-quorum = { $node } 发现支持者已不足法定人数，于是退位
zab-note-abandons-behind = { $node } 发现有跟随者的历史比自己的新，于是退位
zab-note-abandons-disconnected = { $node } 与领导者断开了连接，于是停止跟随
zab-note-abandons-leader-follows = { $node } 发现自己选中的领导者反过来要跟随自己，于是停止跟随
zab-note-abandons-old-epoch = { $node } 发现领导者的纪元已过时，于是停止跟随
zab-era = 纪元 { $epoch }：{ $node } 是主节点

# Views.
zab-view-epochs = 纪元
zab-view-epochs-about = 横条表示各服务器所处的阶段和纪元，圆点表示服务器投票、完成同步、截断历史或放弃角色的时刻。
zab-lane-looks = 寻找领导者
zab-lane-votes = 投票给 { $leader }
zab-lane-elected = 发现阶段
zab-lane-follows = 跟随 { $leader }
zab-lane-new-epoch = 发现阶段，纪元 { $epoch }
zab-lane-synchronizes = 同步，纪元 { $epoch }
zab-lane-took-over = 完成纪元 { $epoch } 的同步
zab-lane-primary = 主节点，纪元 { $epoch }
zab-lane-serves = 服务中，纪元 { $epoch }
zab-lane-truncated = 截断历史，保留 { $keep } 个事务
zab-lane-abandons = 放弃角色
zab-view-histories = 历史
zab-view-histories-about = 这里显示各服务器磁盘上的纪元和事务，以及哪些事务已交付。交付情况不写入磁盘，所以服务器崩溃后，事务可能退回“尚未交付”状态。
zab-board-accepted = 已接受纪元
zab-board-current = 当前纪元
zab-board-delivered = 已交付
zab-board-open = 尚未交付
zab-board-number = 纪元 { $n }
zab-board-more = …前面还有 { $n } 个

# Goals.
zab-followers-so-far = { $leader } 是纪元 { $epoch } 的主节点；跟随者：{ $followers }（目标：{ $needed }）
zab-nobody-elected = 还没有选出新领导者
zab-delivered-so-far = 最后交付的事务：{ $reached }（目标：{ $zxid }）

# Two-phase commit.
two-phase-commit = 两阶段提交
two-phase-commit-mutant-commit-before-record = 协调者先宣布提交，再把提交决定写入磁盘
two-phase-commit-mutant-forgets-yes = 参与者不等赞成票安全写入磁盘，就把票投了出去
two-phase-commit-mutant-aborts-in-doubt = 参与者投了赞成票，却在得知决定之前自行中止事务
two-phase-commit-mutant-commits-without-record = 被问到自己已经忘记的事务时，协调者一律回答“已提交”
two-phase-commit-mutant-forgets-early = 协调者不等所有参与者确认，就忘掉已提交的事务
two-phase-commit-mutant-no-locks = 参与者不给账户加锁就投赞成票，因此两笔转账可能花掉同一笔钱
two-phase-commit-mutant-releases-read-locks = 审计还没读完所有账户就释放锁，因此算出的总额可能有误
two-phase-commit-mutant-forgets-answer = 如果客户端的旧请求比新请求结束得晚，协调者可能把新请求执行两次
two-phase-commit-setting-cooperative = 存疑的参与者互相询问
two-phase-commit-setting-forces-no = 反对票强制写盘

# Things to try.
two-phase-commit-try-1 = 让 c1 发送“transfer A B 30”，等两个参与者都投了赞成票，立即让协调者崩溃。哪些服务器会处于存疑状态？这种状态会持续多久？
two-phase-commit-try-2 = 账户 A 的余额只有 100。让 c1 发送“transfer A B 150”。哪台服务器会投反对票？协调者会通知哪台服务器中止事务？
two-phase-commit-try-3 = 在转账途中让协调者崩溃：先打开“存疑的参与者互相询问”试一次，再关闭这项设置试一次。在什么情况下，两次的结果会不同？

# Properties, and why they are true or false.
two-phase-commit-one-decision = 事务不会在一台服务器上提交，却在另一台上中止
two-phase-commit-no-reversal = 决定不会被推翻
two-phase-commit-commit-needs-every-yes = 所有参与者都赞成，事务才能提交
two-phase-commit-all-well-commits = 只要没有故障和反对票，事务就会提交
two-phase-commit-all-decide = 每个事务最终都会提交或中止
two-phase-commit-money-conserved = 钱不会凭空增减
two-phase-commit-no-overdraft = 账户不会透支
two-phase-commit-answers-true = 客户端得到正确的回复
two-phase-commit-audit-adds-up = 每次审计的总额都正确
two-phase-commit-transfer-commits = 有转账已提交
two-phase-commit-somebody-blocks = 有参与者阻塞

tpc-nothing-begun = 还没有转账
tpc-nothing-decided = 还没有做出任何决定
tpc-decided-same = 目前没有分歧；已对 { $count } 个事务做出决定（最新：{ $decision } { $tx }）
tpc-two-decisions = { $a } 提交了 { $tx }，{ $b } 却中止了该事务
tpc-none-reversed = 没有服务器推翻过决定；目前共有 { $count } 个决定
tpc-reversed-to-commit = { $node } 中止了 { $tx }，后来又提交了该事务
tpc-reversed-to-abort = { $node } 提交了 { $tx }，后来又中止了该事务
tpc-voted-yes = { $count ->
    [0] 没有参与者对 { $tx } 投过赞成票
   *[other] 对 { $tx } 投赞成票的有：{ $nodes }
}
tpc-committed-without = { $node } 没有得到 { $voter } 的赞成票，就提交了 { $tx }
tpc-no-needless-abort = 没有事务在既无反对票、也无故障的情况下被中止；应当提交的事务有 { $count } 个
tpc-none-without-failure = 没有事务在既无反对票、也无故障的情况下被中止
tpc-aborted-for-nothing = 既没有反对票，也没有故障，{ $node } 却中止了 { $tx }
tpc-none-in-doubt = 没有参与者存疑
tpc-votes-open = { $count } 个事务在等待投票
tpc-in-doubt = { $nodes }
tpc-doubts = { $node } 对 { $tx } 存疑
tpc-money-kept = 算上已提交但尚未应用的修改，余额总和仍是 { $money }
tpc-money-changed = 余额总和起初是 { $opening }；算上已提交但尚未应用的修改，现在却是 { $money }
tpc-lowest = { $node } 的账户余额最低，为 { $balance }
tpc-overdrawn = { $node } 的账户已透支，余额为 { $balance }
tpc-answers-correct = 没有客户端得到错误的回复
tpc-told-aborted = { $client } 得到的回复是转账已中止，但这笔转账其实已提交（{ $tx }）
tpc-begun-again = { $client } 的转账已经提交，却又被当作新事务 { $tx } 再次发起
tpc-told-committed = { $client } 得到的回复是转账（{ $tx }）已提交，但这笔转账其实并未提交
tpc-audits-right = 没有哪次审计算出错误的总额
tpc-audit-wrong = { $client } 审计出的总额是 { $total }，而不是 { $opening }
tpc-none-committed = 还没有已提交的转账
tpc-some-committed = 有转账已提交
tpc-none-blocked = 没有参与者阻塞
tpc-blocked = { $node } 对 { $tx } 存疑，已发出询问，仍在等待决定

# Nodes.
tpc-balance = 余额 { $balance }
tpc-coordinator = 协调者
tpc-collects = { $tx }：{ $needed } 票中已有 { $votes } 票赞成
tpc-audits = 审计 { $tx }，已读 { $read } 个账户
tpc-commits = { $tx } 已提交，还差 { $missing } 个确认
tpc-participant = 存有账户 { $account }
tpc-read-locked = { $tx } 持有读锁
tpc-in-doubt-waits = 已赞成 { $tx }
tpc-in-doubt-asks = 对 { $tx } 存疑
tpc-keeps-balance = 磁盘上：余额 { $balance }
tpc-keeps-doubt = 磁盘上：余额 { $balance }，已赞成 { $tx }
tpc-keeps-commit = 磁盘上：{ $tx } 已提交
tpc-keeps-boot-count = 磁盘上：启动次数 { $boots }
tpc-tally = 对 { $tx } 的投票

# Messages.
tpc-look-request = Request
tpc-look-reply = Reply
tpc-look-prepare = Prepare
tpc-look-yes = Yes
tpc-look-no = No
tpc-look-commit = Commit
tpc-look-abort = Abort
tpc-look-ack = Ack
tpc-look-inquiry = Inquiry
tpc-look-uncertain = Uncertain
tpc-look-read = Read
tpc-look-balance = Balance
tpc-look-release = Release

# Notes.
tpc-commit = 提交
tpc-abort = 中止
tpc-vote-yes = 赞成
tpc-vote-too-little = 反对，余额不足
tpc-vote-locked = 反对，账户已被 { $by } 锁定
tpc-vote-late = 反对，事务已经中止
tpc-note-began = { $node } 为 { $client } 发起 { $tx }：{ $transfer ->
    [audit] 审计
   *[other] { $transfer }
}
tpc-note-voted = { $node } 对 { $tx } 投票：{ $vote }
tpc-note-decided = { $node } { $decision } { $tx }
tpc-note-asks = { $node } 处于存疑状态，于是询问对 { $tx } 的决定
tpc-note-forgot = { $node } 忘记 { $tx }
tpc-note-answered = { $node } 收到请求 { $serial } 的回复：{ $outcome ->
    [committed] 已提交
    [aborted] 已中止
   *[other] { $outcome }
}
tpc-era-began = { $tx }：{ $transfer ->
    [audit] 审计
   *[other] { $transfer }
}
tpc-era-decided = { $tx }：{ $decision }

# Views.
tpc-view-transactions = 事务
tpc-view-transactions-about = 横条表示服务器必须记住某个事务的时段。参与者的横条从投赞成票开始，到收到决定为止。协调者的横条从提交开始，到所有参与者都确认为止。圆点表示新事务、日志记录和对决定的询问。
tpc-lane-in-doubt = 对 { $tx } 存疑
tpc-lane-tells = { $tx } 已提交
tpc-lane-prepares = 发起对 { $tx } 的投票
tpc-lane-audits = 开始审计 { $tx }
tpc-lane-inquires = 询问对 { $tx } 的决定
tpc-lane-prepared = 日志记录：已准备 { $tx }，{ $how }
tpc-lane-committed = 日志记录：已提交 { $tx }，{ $how }
tpc-lane-aborted = 日志记录：已中止 { $tx }，{ $how }
tpc-lane-commit = 日志记录：提交 { $tx }，{ $how }
tpc-lane-end = 日志记录：结束 { $tx }，{ $how }
tpc-lane-forced = 已强制写盘
tpc-lane-unforced = 未强制写盘
tpc-view-logs = 日志
tpc-view-logs-about = 这里显示各参与者的余额，以及各服务器未完成的转账和最近的日志记录。标有“尚未写盘”的记录可能在崩溃时丢失。
tpc-board-holds = 余额
tpc-board-open = 未完成的转账
tpc-board-log = 日志
tpc-board-number = { $n }
tpc-board-telling = { $tx } 已提交
tpc-board-in-doubt = 已赞成 { $tx }
tpc-board-record = { $record }
tpc-board-unforced = { $record }（尚未写盘）
tpc-record-boot = 服务器启动
tpc-record-prepared = 已准备 { $tx }（{ $delta }）
tpc-record-committed = 已提交 { $tx }
tpc-record-aborted = 已中止 { $tx }
tpc-record-commit = 提交 { $tx }
tpc-record-end = 结束 { $tx }

# Goals.
tpc-balance-so-far = 账户 { $account } 的余额：{ $held }（目标：{ $wanted }）

# The lock on one Redis server.
redis-lock = Redis 锁
redis-lock-mutant-deletes-anyones = 客户端用完锁就删除键，即使这个键已经属于别的客户端
redis-lock-mutant-check-then-set = 客户端把检查键和设置键分成两步执行，因此两个客户端可能都拿到锁
redis-lock-mutant-no-expiry = 键永不过期，因此持有锁的客户端一旦崩溃，锁就永远无法释放
redis-lock-mutant-fence-stands-still = 所有客户端拿到的隔离令牌都相同，因此迟到的写入不会被拒绝
redis-lock-mutant-ignores-elapsed = 客户端收到回复后才启动锁的计时器，因此可能继续使用已过期的锁
redis-lock-setting-fencing = 隔离令牌
redis-lock-setting-ttl = 键的过期时间（ms）
redis-lock-setting-margin = 过期前的安全余量（ms）
redis-lock-setting-work = 客户端写入前的工作时长（ms）
redis-lock-setting-persist = 键保存在磁盘上
redis-lock-exclusion = 更新不会丢失
redis-lock-one-holder = 至多一个客户端认为自己持有锁
redis-lock-owner-releases = 客户端只删除自己的键
redis-lock-lock-frees = 被遗弃的锁会过期
redis-lock-incremented = 有写入成功

# Things to try.
redis-lock-try-1 = 让两个客户端都发送“increment”。单步前进，在其中一个客户端即将写入时将其暂停，等另一个写完，再让前者恢复运行。哪台服务器拒绝了迟到的写入？
redis-lock-try-2 = 关闭“隔离令牌”。在一个客户端即将写入时将其暂停，等另一个写完，再让前者恢复运行。有更新丢失吗？
redis-lock-try-3 = 在一个客户端持有锁期间，让 Redis 服务器崩溃并重启。另一个客户端也能拿到锁吗？关闭“键保存在磁盘上”再试一次。

# What both kinds of lock share: properties, and why they are true or false.
locks-nothing-written = 还没有任何写入
locks-written = 计数器的值是 { $value }；已接受 { $writes } 次写入，最后一次来自 { $node }
locks-write-lost = { $node } 根据旧值写入了 { $value }，覆盖了 { $other } 的更新
locks-held-by-nobody = 没有客户端认为自己持有锁
locks-held-by = { $node } 认为自己持有锁
locks-held-by-several = { $nodes } 都认为自己持有锁
locks-released-by-owners = 没有客户端删除过其他客户端的键
locks-released-wrong-key = { $node } 应 { $by } 的请求删除了 { $owner } 的键
locks-no-orphan = 没有被遗弃的键
locks-orphan = { $node } 上还留着 { $owner } 的键，但 { $owner } 已经不需要这个键了
locks-orphan-of-crashed = { $node } 上还留着 { $owner } 的键，但 { $owner } 已经崩溃
locks-writes = 已接受 { $writes } 次写入

# Nodes.
locks-free = 未加锁
locks-locked = { $owner } 已加锁
locks-replica = 副本，没有键
locks-replica-of = 副本，有 { $owner } 的键
locks-silent = 静默至旧键过期
locks-epoch = 纪元 { $epoch }
locks-resource = 计数器为 { $value }
locks-highest = 最大令牌：{ $fence }
locks-fence = 令牌 { $fence }
locks-client-idle = 空闲的客户端
locks-client-wrote = 已写入 { $value }
locks-client-refused = 更新被拒绝
locks-client-too-late = 时间已用完
locks-client-unknown = 已发出写请求
locks-client-waits = 等待重试
locks-client-has = 已拿到 { $granted } 个键（需 { $needed } 个）
locks-client-asks = 向 { $server } 请求锁
locks-client-reads = 持有锁，正在读计数器
locks-client-works = 持有锁，已读到 { $value }
locks-client-checked = 即将写入 { $value }
locks-client-writes = 正在写入 { $value }
locks-keeps-lock = 磁盘上：{ $owner } 已加锁
locks-keeps-value = 磁盘上：计数器为 { $value }
locks-keeps-nothing = 内存已丢失
locks-tally = 同意 { $client } 加锁的服务器

# Rows on the stage.
locks-row-stores = Redis
locks-row-clients = 客户端
locks-row-resource = 受保护的资源

# Messages.
locks-look-set = Set
locks-look-get = Get
locks-look-granted = Answer：同意加锁
locks-look-taken = Answer：拒绝加锁
locks-look-delete = Delete
locks-look-replicate = Replicate
locks-look-read = Read
locks-look-value = Value
locks-look-value-refused = Read 被拒绝
locks-look-write = Write
locks-look-written = Written
locks-look-write-refused = Write 被拒绝

# Notes.
locks-note-acquired = { $node } 拿到锁
locks-note-acquired-numbered = { $node } 拿到锁，隔离令牌为 { $fence }
locks-note-failed = { $node } 没拿到锁
locks-note-ended = { $node } 结束了对锁的使用：{ $reply }
locks-note-locked = { $node } 为 { $token } 设置键
locks-note-locked-numbered = { $node } 为 { $token } 设置键，隔离令牌为 { $fence }
locks-note-unlocked = { $node } 应 { $by } 的请求删除 { $token } 的键
locks-note-expired = { $token } 的键在 { $node } 上过期
locks-note-silent = { $node } 崩溃时可能丢失了一些键，因此保持静默，直到这些键的有效期全部结束
locks-note-rejoined = { $node } 重新开始响应请求
locks-note-promoted = { $node } 成为纪元 { $epoch } 的主节点
locks-note-demoted = { $node } 不再是主节点，因为另一台服务器成了纪元 { $epoch } 的主节点
locks-note-read = { $token } 读取 { $node } 上的计数器
locks-note-read-numbered = { $token } 读取 { $node } 上的计数器，隔离令牌为 { $fence }
locks-note-accepted = { $node } 接受 { $token } 写入的值 { $value }
locks-note-accepted-numbered = { $node } 接受 { $token } 写入的值 { $value }，隔离令牌为 { $fence }
locks-note-rejected = { $node } 拒绝 { $token } 的写入，因为最后一个读取计数器的不是 { $token }
locks-note-rejected-numbered = { $node } 拒绝 { $token } 的请求，因为隔离令牌 { $fence } 太小
locks-reply-written = 已写入 { $value }
locks-reply-refused = 更新被拒绝
locks-reply-too-late = 来不及写入
locks-reply-unknown = 没有及时收到回复
locks-era-holds = { $node } 持有锁
locks-era-master = { $node } 是主节点

# The view of leases.
locks-view-leases = 租约
locks-view-leases-about = 横条表示各客户端认为自己持有锁的时段，以及各 Redis 服务器存有键的时段。两个客户端的横条绝不应重叠。在保存计数器的服务器上，圆点表示读和写。“c1.1.2”这样的标签代表 c1 的某一次加锁尝试。
locks-lane-holds = { $token } 持有锁
locks-lane-no-write = { $token } 曾持有锁，但没有任何写入得到确认
locks-lane-failed = { $token } 没拿到锁
locks-lane-locked = { $token } 已加锁
locks-lane-expired = 由 { $token } 锁定，直到键过期
locks-lane-silent = 静默至旧键过期
locks-lane-promoted = 纪元 { $epoch } 的主节点
locks-lane-read = { $token } 读取
locks-lane-accepted = { $token } 写入 { $value }
locks-lane-rejected = 拒绝 { $token } 的请求

# Goals.
locks-holders-so-far = 认为自己持有锁的客户端：{ $reached }（目标：{ $needed }）
locks-keys-so-far = 存有 { $owner } 的键的服务器：{ $reached }（目标：{ $needed }）
locks-writes-so-far = 已接受的写入：{ $reached }（目标：{ $needed }）

# Redlock. The text it shares with the lock on one Redis server is in redis-lock.en.ftl.
redlock = Redlock
redlock-mutant-deletes-anyones = 客户端用完锁就删除键，即使这个键已经属于别的客户端
redlock-mutant-check-then-set = 客户端把检查键和设置键分成两步执行，因此两个客户端可能都拿到锁
redlock-mutant-no-expiry = 键永不过期，因此持有锁的客户端一旦崩溃，锁就永远无法释放
redlock-mutant-ignores-elapsed = 客户端收到多数派的回复后才启动锁的计时器，因此可能继续使用已过期的锁
redlock-mutant-restarts-at-once = 服务器重启后已经忘记之前授予的锁，却立即同意新的加锁请求
redlock-mutant-counts-half = 把半数服务器也算作多数派，因此两个客户端可能都拿到锁
redlock-setting-fencing = 用“比较并设置”实现隔离
redlock-setting-ttl = 键的过期时间（ms）
redlock-setting-margin = 过期前的安全余量（ms）
redlock-setting-work = 客户端写入前的工作时长（ms）
redlock-setting-delayed-restart = 崩溃后延迟重启
redlock-exclusion = 更新不会丢失
redlock-one-holder = 至多一个客户端认为自己持有锁
redlock-owner-releases = 客户端只删除自己的键
redlock-lock-frees = 被遗弃的锁会过期
redlock-incremented = 有写入成功

# Things to try.
redlock-try-1 = 让五台 Redis 服务器中的两台崩溃。客户端还能拿到锁吗？如果第三台也宕机呢？
redlock-try-2 = 让一台已设置键的服务器崩溃并重启。它会静默多久？关闭“崩溃后延迟重启”又会怎样？
redlock-try-3 = 让两个客户端都发送“increment”。单步前进，在其中一个客户端即将写入时将其暂停，等另一个写完，再让前者恢复运行。有更新丢失吗？打开“用‘比较并设置’实现隔离”后有什么不同？

# Consistent hashing.
hash-ring = 一致性哈希
hash-ring-mutant-drops-boundary = 移交时漏掉恰好位于区间末端的键，因此这个键可能丢失
hash-ring-mutant-switches-early = 不等新所有者收到键，就切换键的归属
hash-ring-mutant-same-node = 把一个键的多个副本放在同一个节点上
hash-ring-mutant-serves-stale = 即使键已经迁到别的节点，原节点仍会响应使用旧视图的客户端
hash-ring-mutant-writes-to-old = 移交期间只把写请求发给原来的所有者，因此这些写入可能丢失
hash-ring-mutant-copy-overwrites = 移交期间用旧值覆盖新值
hash-ring-setting-placement = 哈希方案
hash-ring-setting-virtual-nodes = 每台服务器的虚拟节点数
hash-ring-setting-replicas = 每个键的副本数
hash-ring-setting-spare = 备用服务器（起初不是成员）

# Things to try.
hash-ring-try-1 = 让 c1 存几个键（比如发送“put x 1”），再发送“join n6”。“迁移的键”标签页会显示这些键总共需要复制多少份。换成“键 mod n”方案，需要复制的份数会更多吗？
hash-ring-try-2 = 让 c1 发送“join n6”，趁 n6 还没收齐键，让它崩溃。你还能读到所有的键吗？
hash-ring-try-3 = 每个键有三个所有者。任选一个键，先让它的一个所有者崩溃，再让第二个崩溃。第一次崩溃后，客户端还能读到这个键吗？第二次之后呢？

# Properties, and why they are true or false.
hash-ring-linearizable = 没有陈旧读
hash-ring-acknowledged-kept = 已确认的写入有足够的副本
hash-ring-one-owner = 新旧所有者不会各自独立地接受写入
hash-ring-only-what-must-move = 键只在必要时迁移
hash-ring-even-load = 没有服务器占有过多的键空间
hash-ring-changes-end = 每次成员变更都会完成
hash-ring-keys-move = 有键已移交

hash-ring-nothing-acknowledged = 还没有任何写入得到确认
hash-ring-none-too-old = 没有哪次读取返回过时的值；{ $keys } 个键有已确认的值
hash-ring-found-nothing = { $client } 没有读到 { $key } 的值，但在 { $client } 发出请求前，版本 { $floor } 就已得到确认
hash-ring-found-too-old = { $client } 读到或写入了 { $key } 的版本 { $version }，但在 { $client } 发出请求前，版本 { $floor } 就已得到确认
hash-ring-held-by-none = { $key } 的版本 { $version } 已得到确认，但没有任何节点存有该版本或更新的版本（至少应有 { $needed } 个节点）
hash-ring-held-by-few = { $key } 的版本 { $version } 已得到确认，但只有 { $nodes } 存有该版本或更新的版本（至少应有 { $needed } 个节点）
hash-ring-all-held = 每个已确认的值都至少保存在 { $needed } 个节点上；{ $keys } 个键有已确认的值
hash-ring-accepted-once = 新旧所有者不会各自独立地接受写入
hash-ring-accepted-twice = { $key } 在视图 { $older } 和视图 { $newer } 中的所有者会各自独立地接受写入
hash-ring-moved-least = 没有发生过不必要的迁移；目前已移交 { $moved } 个键
hash-ring-moved-too-many = 这次成员变更要迁移 { $keys } 个键中的 { $moved } 个，其实迁移 { $needed } 个就够了
hash-ring-moved-for-nothing = { $from } 把 { $key } 移交给了 { $node }，但这次移交并无必要
hash-ring-nobody-owns = 没有成员
hash-ring-owns-most = { $node } 占有的键空间最多，为 { $percent }%；平均份额是 { $fair }%
hash-ring-owns-too-much = { $node } 占有 { $percent }% 的键空间，远超 { $fair }% 的平均份额
hash-ring-change-under-way = 视图 { $epoch }：成员变更进行中
hash-ring-all-in-view = 运行中的存储节点都在使用视图 { $epoch }
hash-ring-some-behind = 尚未切换到视图 { $epoch } 的节点：{ $nodes }
hash-ring-none-moved = 还没有移交过键
hash-ring-some-moved = 目前已移交 { $moved } 个键

# Nodes.
hash-ring-badge = 视图 { $epoch }
hash-ring-view-settled = 视图 { $epoch }：{ $members }
hash-ring-view-joining = 视图 { $epoch }：{ $members }；{ $nodes } 正在加入
hash-ring-view-leaving = 视图 { $epoch }：{ $members }；{ $nodes } 正在离开
hash-ring-coordinator = 管理成员
hash-ring-coordinator-changing = 新所有者就绪：{ $ready }/{ $needed }
hash-ring-holds = 存有 { $keys } 个键
hash-ring-takes-over = 正在拉取键：已收到 { $heard }/{ $needed } 个回复
hash-ring-has-all = 已收齐自己的键
hash-ring-leaves = 正在离开
hash-ring-no-member = 不是成员
hash-ring-add = 添加 { $node }
hash-ring-remove = 移除 { $node }
hash-ring-client-idle = 空闲的客户端
hash-ring-client-asks = 等待“{ $request }”的回复
hash-ring-keeps-keys = 磁盘上：{ $keys } 个键
hash-ring-tally-query = 已回复的所有者（{ $client }：{ $request }）
hash-ring-tally-store = 已存下值的所有者（{ $client }：{ $request }）

# Messages.
hash-ring-look-query = Query
hash-ring-look-value = Value
hash-ring-look-store = Store
hash-ring-look-stored = Stored
hash-ring-look-stale = Stale
hash-ring-look-change = Change
hash-ring-look-changed = Changed
hash-ring-look-announce = Announce
hash-ring-look-ready = Ready
hash-ring-look-pull = Pull
hash-ring-look-copy = Copy

# Notes.
hash-ring-note-began = { $node } 发起“{ $request }”
hash-ring-note-read-nothing = { $node } 读取 { $key }：没有值
hash-ring-note-read = { $node } 读到了 { $key }（版本 { $version }）
hash-ring-note-wrote = { $node } 存入了 { $key }
hash-ring-note-corrected = { $node } 从 { $by } 得到较新的视图（{ $view }）
hash-ring-note-adopted = { $drops ->
    [0] { $node } 切换到{ $view }
   *[other] { $node } 删除 { $drops } 个键，切换到{ $view }
}
hash-ring-note-rejected = { $node } 拒绝 { $client } 的请求，因为 { $client } 还在用视图 { $epoch }
hash-ring-note-hands-over = { $keys ->
    [0] { $node } 没有键要发给 { $to }
   *[other] { $node } 向 { $to } 发送 { $keys } 个键
}
hash-ring-note-takes-over = { $keys ->
    [0] { $node } 没有从 { $from } 收到新值
   *[other] { $node } 从 { $from } 收到 { $keys } 个键
}
hash-ring-note-has-all = { $node } 已收齐自己的键
hash-ring-note-joins = { $server } 正在加入，有些键需要迁移
hash-ring-note-leaves = { $server } 正在离开，它的键需要迁移
hash-ring-note-settles = 变更完成：现在的成员是 { $members }
hash-ring-era-begins = { $change }
hash-ring-era-settles = 视图 { $epoch }

# Views.
hash-ring-view-views = 成员
hash-ring-view-views-about = 横条表示各服务器使用的视图。每个视图都有编号和成员列表。移交键期间，横条会换一种颜色。圆点表示服务器发送键、接收键或拒绝请求的时刻。
hash-ring-lane-view = 视图 { $epoch }
hash-ring-lane-hands-over = { $keys ->
    [0] 没有键要发给 { $node }
   *[other] 向 { $node } 发送 { $keys } 个键
}
hash-ring-lane-takes-over = { $keys ->
    [0] 没有从 { $node } 收到新值
   *[other] 从 { $node } 收到 { $keys } 个新值
}
hash-ring-lane-rejected = 拒绝 { $client } 的请求，因为 { $client } 还在用视图 { $epoch }
hash-ring-view-holdings = 存储的键
hash-ring-view-holdings-about = 这里显示各服务器使用的视图、在键空间中所占的份额，以及存储的键。计算份额时，只计入每个键的第一个副本。在键的列表中，“x = 5 (2/c1)”表示 x 的值是 5（版本 2，由 c1 写入）。
hash-ring-board-view = 视图
hash-ring-board-share = 份额
hash-ring-board-holds = 键
hash-ring-percent = { $percent }%
hash-ring-board-item = { $key } = { $value } ({ $version })
hash-ring-circle = 哈希环
hash-ring-circle-about = 从键所在的位置出发，沿顺时针方向遇到的第一台服务器，就是这个键的所有者。
hash-ring-buckets = 键
hash-ring-buckets-about = 每台服务器及其负责的键。
hash-ring-key-held = 最新的值是 { $value }（版本 { $version }），保存在 { $holders } 上。
hash-ring-view-load = 负载
hash-ring-view-load-about = 图中显示各节点存储的键数（含副本）。参考线表示理想情况：所有成员存储的键一样多。
hash-ring-view-moved = 迁移的键
hash-ring-view-moved-about = 图中显示每次成员变更需要复制多少份数据（按现有的键计算）。参考线表示理想情况：节点加入或离开时，只复制均摊给该节点的那部分键。
hash-ring-chart-moved-nothing = 还没有节点加入或离开，所以还没有迁移过任何键。可以让客户端发送“join n6”试试。
hash-ring-chart-no-nodes = 没有可显示的节点。
hash-ring-view-placements = 各方案迁移的键
hash-ring-view-placements-about = 图中以 1,000 个样本键为例，显示各方案到目前为止分别需要迁移多少个键。参考线表示理想情况：节点加入或离开时，只迁移均摊给该节点的那部分键。
hash-ring-view-fullest = 各方案的负载
hash-ring-view-fullest-about = 图中以 1,000 个样本键为例，显示各方案中负载最重的服务器会分到多少个键。参考线表示理想情况：每台服务器分到的键一样多。
hash-ring-unit-keys = 键数
hash-ring-unit-drawn = 样本键数
hash-ring-bar-modulo = 键 mod n
hash-ring-bar-ring = 哈希环
hash-ring-bar-rendezvous = 最高随机权重
hash-ring-bar-jump = 跳跃哈希
hash-ring-bar-maglev = Maglev
hash-ring-bar-bounded = 哈希环，至多 1.1 × 平均份额
hash-ring-unit-copies = 复制份数
hash-ring-bar-node = { $node }
hash-ring-bar-join = { $nodes } 加入
hash-ring-bar-leave = { $nodes } 离开

# Goals.
hash-ring-heard-so-far = 已向 { $node } 发送键的成员：{ $heard }（目标：{ $needed }）
hash-ring-fullest = 服务器：{ $servers } 台；最满的一台有 { $keys } 个键
hash-ring-too-full = { $node } 有 { $keys } 个键，太多了

# A chat with ordered broadcast.
causal-broadcast = 因果广播
causal-broadcast-try-1 = 让 c1 发帖“Lunch?”，并丢弃发给 c3 的消息。等 c2 显示这条帖子，再让 c2 发帖“Yes!”。c3 会怎么做？换成 FIFO 顺序有什么不同？
causal-broadcast-try-2 = 让 c1 和 c2 同时发帖。所有节点显示这两条帖子的顺序都相同吗？换成全序再试一次。
causal-broadcast-try-3 = 选择全序，让 c3 崩溃，再让 c1 发帖。帖子什么时候才会显示？

# Settings and variants.
causal-broadcast-setting-order = 帖子的顺序
causal-broadcast-order-fifo = FIFO
causal-broadcast-order-causal = 因果顺序
causal-broadcast-order-total = 全序
causal-broadcast-setting-clock = FIFO 顺序下显示的时钟
causal-broadcast-clock-none = 无
causal-broadcast-clock-lamport = Lamport 时钟
causal-broadcast-clock-vector = 向量时钟
causal-broadcast-mutant-shows-duplicates = 节点只在保留队列里检查重复，因此可能再次显示同一条帖子
causal-broadcast-mutant-ignores-gaps = 即使还缺某位作者较早的帖子，节点也会显示该作者较新的帖子
causal-broadcast-mutant-compares-sums = 节点比较两个向量时只看总和，而不逐个比较计数器
causal-broadcast-mutant-ignores-timestamps = 节点的 Lamport 时钟不会追上收到的时间戳（FIFO 顺序）
causal-broadcast-mutant-trusts-early-acks = 即使确认比其发送方先前的帖子到得还早，节点也照样采信（全序）

# Properties.
causal-broadcast-no-duplicates = 节点不会重复显示帖子
causal-broadcast-no-duplicates-true = 没有帖子被重复显示
causal-broadcast-no-duplicates-false = { $node } 把“{ $post }”显示了两次
causal-broadcast-fifo-order = FIFO 顺序：同一作者的帖子按发帖顺序显示
causal-broadcast-fifo-order-true = 没有节点跳过帖子
causal-broadcast-fifo-order-false = { $node } 还没显示 { $author } 的第 { $number } 条帖子，就显示了“{ $post }”
causal-broadcast-causal-order = 因果顺序：一条帖子要等先发生于它的帖子都显示后才显示
causal-broadcast-causal-order-true = 没有帖子过早显示
causal-broadcast-causal-order-false = { $node } 显示了“{ $post }”，却还没显示先发生于它的“{ $earlier }”
causal-broadcast-total-order = 全序：所有节点按相同的顺序显示帖子
causal-broadcast-total-order-true = 各节点显示帖子的顺序没有分歧
causal-broadcast-total-order-false = { $node } 先显示“{ $first }”，后显示“{ $second }”，{ $other } 的顺序却正好相反
causal-broadcast-clock-condition = 如果一条帖子先发生于另一条，它的 Lamport 时间戳就更小
causal-broadcast-clock-condition-true = 目前所有时间戳的顺序都正确
causal-broadcast-clock-condition-false = “{ $first }”先发生于“{ $second }”，两者的时间戳却分别是 { $first_time } 和 { $second_time }
causal-broadcast-all-shown = 每个节点最终都会显示所有帖子
causal-broadcast-all-shown-true = 没有节点缺少帖子
causal-broadcast-all-shown-false = { $node } 还没有显示“{ $post }”

# The stage.
causal-broadcast-look-post = Post
causal-broadcast-look-ack = Ack
causal-broadcast-face-shown = { $posts ->
    [0] 还没有帖子
   *[other] 已显示 { $posts } 条帖子
}
causal-broadcast-face-holds-one = 暂存“{ $post }”
causal-broadcast-face-holds-several = 暂存 { $posts } 条帖子
causal-broadcast-badge-lamport = 时钟 { $time }
causal-broadcast-badge-vector = { $time }
causal-broadcast-keeps = { $posts ->
    [0] 磁盘上：没有帖子
   *[other] 磁盘上：{ $posts } 条帖子
}
causal-broadcast-view-chats = 聊天记录
causal-broadcast-view-chats-about = 这里列出各节点最近显示的帖子，以及还在保留队列中等待的帖子。
causal-broadcast-board-shown = 已显示
causal-broadcast-board-held-back = 暂存中
causal-broadcast-line = { $author }：{ $post }
causal-broadcast-line-at = { $author }：{ $post }（{ $time }）

# Notes.
causal-broadcast-posts = { $node } 发帖“{ $post }”
causal-broadcast-posts-at = { $node } 发帖“{ $post }”，时间戳为 { $time }
causal-broadcast-shows = { $node } 显示 { $author } 的帖子“{ $post }”
causal-broadcast-shows-at = { $node } 显示“{ $post }”，时钟变为 { $time }
causal-broadcast-waits-for-post = { $node } 暂存“{ $post }”，因为要先显示 { $author } 的第 { $number } 条帖子
causal-broadcast-waits-in-queue = { $node } 暂存“{ $post }”，因为队列里还有帖子排在它前面
causal-broadcast-waits-for-node = { $node } 暂存“{ $post }”，因为还可能收到 { $other } 更早的帖子
causal-broadcast-releases = { $node } 不必再等，于是显示“{ $post }”
causal-broadcast-ignores-duplicate = { $node } 已经有“{ $post }”，所以只回复确认
causal-broadcast-retransmits = { $node } 还没等到 { $to } 的确认，于是重发“{ $post }”
causal-broadcast-retransmits-several = { $node } 还没等到 { $to } 的确认，于是重发多条帖子
causal-broadcast-acknowledges = { $node } 确认已收到的帖子

# Failure detection and membership after SWIM.
gossip = 流言协议（SWIM）
gossip-try-1 = 让一台服务器崩溃，再打开“检测时间”。要过多久才有服务器察觉？多久之后所有服务器都知道？
gossip-try-2 = 切断两台服务器之间的链路。它们会受到怀疑吗？把间接探测数设为 0 再试一次。
gossip-try-3 = 暂停一台服务器，等它被宣告死亡，再让它恢复运行。它是怎样回到各个列表上的？
gossip-setting-indirect = 间接探测数（k）
gossip-setting-suspicion = 怀疑超时（周期数，0 = 关闭）
gossip-setting-period = 协议周期（ms）

# Buggy variants
gossip-mutant-last-news-wins = 服务器总是相信最后收到的信息，即使它更旧
gossip-mutant-clears-suspects = 服务器收到被怀疑者的消息后，擅自增大对方的化身号
gossip-mutant-keeps-timer = 被怀疑者已经回应，怀疑计时器却仍在计时
gossip-mutant-blames-new-incarnation = 服务器已经重启，却因宕机期间错过的 Ping 而被宣告死亡（怀疑机制关闭时）
gossip-mutant-never-pings-dead = 服务器从不探测已被自己标为死亡的服务器

# Properties
gossip-own-incarnation = 化身号只能由服务器自己增大
gossip-incarnations-are-real = 各列表中的化身号都没有超过对应服务器实际达到的值
gossip-invented-incarnation = { $node } 的列表中 { $member } 的化身号是 { $incarnation }，但 { $member } 的化身号最高只到过 { $highest }
gossip-newer-news-wins = 旧信息不会覆盖新信息
gossip-never-went-back = 没有服务器退回到更旧的信息
gossip-went-back = { $node } 已把 { $member } 标为“{ $old }”，却又退回到“{ $new }”
gossip-time-to-answer = 计时器到期后，被怀疑者才会被宣告死亡
gossip-suspects-had-time = 没有服务器在怀疑超时之前就被宣告死亡
gossip-suspicion-is-off = 怀疑机制已关闭，所以没有被怀疑者
gossip-had-no-time = { $node } 没给 { $member } 留出回应的时间，就把它从“{ $old }”改成了“{ $new }”
gossip-no-false-alarm = 只有崩溃的服务器才会被宣告死亡
gossip-only-crashed-are-dead = 没有出现过误报
gossip-false-alarm = { $node } 把 { $member } 标为死亡，但 { $member } 还活着
gossip-lists-converge = 所有列表最终都正确
gossip-lists-are-correct = 每个列表都正确
gossip-list-is-wrong = { $node } 仍把 { $member } 标为“{ $belief }”
gossip-crash-detected = 有崩溃被检测到
gossip-crashes-detected = { $crashes ->
    [0] 还没有检测到崩溃
   *[other] 已检测到 { $crashes } 次崩溃
}
gossip-belief-alive = 存活（化身号 { $incarnation }）
gossip-belief-suspected = 被怀疑（化身号 { $incarnation }）
gossip-belief-dead = 死亡（化身号 { $incarnation }）

# The stage
gossip-face-all-alive = 认为全都存活
gossip-face-suspects = 怀疑 { $member }
gossip-face-suspects-many = 怀疑 { $count } 台服务器
gossip-face-dead = 认为 { $member } 已死亡
gossip-face-dead-many = 认为 { $count } 台已死亡
gossip-face-both = { $suspects } 台被怀疑，{ $dead } 台死亡
gossip-badge = 化身 { $incarnation }
gossip-keeps = 磁盘上：化身号 { $incarnation }
gossip-look-ping = Ping
gossip-look-ack = Ack
gossip-look-ping-req = PingReq
gossip-look-query = Query
gossip-look-list = List

# Notes
gossip-pings = { $node } 向 { $target } 发送 Ping
gossip-answers = { $node } 回复 { $to } 的 Ping
gossip-gets-ack = { $node } 及时收到 { $target } 的 Ack
gossip-asks-others = { $node } 还没收到 { $target } 的 Ack，于是请 { $helpers } 代为探测
gossip-pings-for = { $node } 替 { $origin } 向 { $target } 发送 Ping
gossip-relays = { $node } 把 { $target } 的 Ack 转发给 { $origin }
gossip-gets-indirect-ack = { $node } 通过 { $helper } 收到 { $target } 的 Ack，可见 { $target } 还活着
gossip-suspects = { $node } 没有及时收到 { $member } 的 Ack，于是怀疑 { $member }
gossip-declares-dead = { $node } 没有及时收到 { $member } 的 Ack，于是宣告 { $member } 死亡
gossip-confirms = { $node } 的怀疑计时器到期，于是宣告 { $member } 死亡
gossip-hears-alive = { $node } 从 { $from } 得知 { $member } 还活着，化身号为 { $incarnation }
gossip-hears-suspected = { $node } 从 { $from } 得知 { $member } 受到怀疑
gossip-hears-dead = { $node } 从 { $from } 得知 { $member } 已被宣告死亡
gossip-refutes-suspicion = { $node } 得知自己受到怀疑，于是把化身号增大到 { $incarnation }
gossip-refutes-death = { $node } 得知自己被宣告死亡，于是以化身号 { $incarnation } 回归
gossip-catches-up = { $node } 得知了一个自己已经忘记的化身号，于是改用 { $incarnation }
gossip-restarts = { $node } 以化身号 { $incarnation } 启动，关于它的旧信息就此全部作废
gossip-queries = { $node } 询问 { $server } 哪些服务器还活着
gossip-sends-list = { $node } 把自己的列表发给 { $client }
gossip-gets-list = { $node } 收到 { $from } 的列表：{ $members }

# Views
gossip-view-lists = 列表
gossip-view-lists-about = 每一行是一台服务器对其他服务器的判断。“n3 (2)”表示 n3 的化身号是 2。没有标数字的，化身号就是 1。
gossip-board-alive = 存活
gossip-board-suspected = 被怀疑
gossip-board-dead = 死亡
gossip-board-entry = { $member } ({ $incarnation })
gossip-board-members = { $members }
gossip-view-load = 负载
gossip-view-load-about = 图中显示本次运行中各服务器每 10 个周期发送的消息数。参考线表示没有故障时的负载：每个周期一条 Ping 和一条 Ack。最后一项是计算值，表示假如每台服务器每个周期都向其他所有服务器发送心跳，负载会有多大。
gossip-view-detection = 检测时间
gossip-view-detection-about = 图中显示本次运行中，最近几次崩溃过了多久才被检测到。参考线表示预期的平均值：两个周期。时间按周期计数，所以每个值的误差至多为一个周期。
gossip-view-alarms = 误报
gossip-view-alarms-about = 图中显示本次运行中，服务器没有崩溃却看似死亡的次数。间接探测能在产生怀疑之前纠正一部分误判，被怀疑者也可以在被宣告死亡之前做出回应。
gossip-view-load-by-size = 各规模的负载
gossip-view-load-by-size-about = 图中显示一台服务器每 10 个周期发送的消息数，数据来自另外几次没有故障的运行。所有服务器互发心跳的数据是计算值。
gossip-view-detection-by-size = 各规模的检测时间
gossip-view-detection-by-size-about = 图中显示从崩溃到首次有服务器察觉的平均时间，每种规模都在理想网络上另外运行 100 次测得。无论集群多大，这个时间都接近两个周期（参考线）。
gossip-view-alarms-by-size = 各规模的误报
gossip-view-alarms-by-size-about = 图中显示 1,000 次探测里，运行中的服务器被错误怀疑的次数。数据来自另外的运行，其中每十条消息丢失一条。只有三台服务器时，能帮忙做间接探测的只有一台。
gossip-chart-no-periods = 还没有服务器开始第一个周期。请点击“播放”。
gossip-chart-no-crashes = 还没有检测到崩溃。请让一台服务器崩溃，再点击“播放”。
gossip-unit-load = 每 10 个周期的消息数
gossip-unit-ms = 毫秒
gossip-unit-times = 次数
gossip-bar-node = { $node }
gossip-bar-size = SWIM，{ $servers } 台服务器
gossip-bar-direct = 只直接探测，{ $servers } 台服务器
gossip-bar-heartbeats = 心跳，{ $servers } 台服务器
gossip-bar-first = { $node } 崩溃：首次被察觉
gossip-bar-all = { $node } 崩溃：所有列表都标为死亡
gossip-bar-helped = 经间接探测澄清
gossip-bar-wrongly-suspected = 被错误地怀疑
gossip-bar-wrongly-dead = 被错误地宣告死亡

# Primary-backup and chain replication.
primary-backup = 主备复制
primary-backup-try-1 = 让 c1 发送“put x 1”，再让主节点崩溃。哪台服务器会接替它？重启原来的主节点后会怎样？
primary-backup-try-2 = 选择异步复制。你能让客户端已经收到回复的写入丢失吗？
primary-backup-try-3 = 选择链式复制，趁写入还在发往中间那台服务器的路上，让这台服务器崩溃。写入是怎样到达链尾的？

# Settings
primary-backup-setting-replication = 复制方式
primary-backup-synchronous = 同步
primary-backup-asynchronous = 异步
primary-backup-chain = 链式
primary-backup-setting-view-service = 由视图服务决定故障转移

# Buggy variants
primary-backup-mutant-reads-locally = 主节点不询问备份节点就回复读请求
primary-backup-mutant-accepts-old-views = 服务器会接受旧主节点发来的更新
primary-backup-mutant-waits-for-one-backup = 主节点只等最快的那个备份节点
primary-backup-mutant-promotes-any-server = 视图服务会把没有数据的服务器提升为主节点
primary-backup-mutant-answers-retries-early = 链尾还没收到写入，链头就回复了重发的写请求

# Properties
primary-backup-no-lost-writes = 已确认的写入不会丢失
primary-backup-writes-kept = { $writes ->
    [0] 还没有任何写入得到确认
    [1] 已确认一次写入，最新的主节点存有这次写入
   *[other] 已确认 { $writes } 次写入，最新的主节点全都存有
}
primary-backup-write-lost = { $client } 已被告知“{ $request }”完成了，但最新的主节点 { $primary } 上没有这次写入
primary-backup-linearizable = 各服务器表现得就像只有一份数据
primary-backup-like-one-copy = 即使数据只有一份，也能给出目前的所有回复
primary-backup-update-propagation = 在同一视图内，所有服务器按相同的顺序保存请求
primary-backup-logs-match = 各服务器的日志都与它所复制的日志不矛盾
primary-backup-logs-differ = { $server } 复制的是 { $sender } 的日志，却有一个条目是 { $sender } 在同一位置没有的
primary-backup-servers-catch-up = 所有服务器的数据最终都相同
primary-backup-lags = { $server } 的数据不是最新的
primary-backup-none-lags = 所有服务器的数据都是最新的

# The stage
primary-backup-row-service = 视图服务
primary-backup-row-servers = 服务器
primary-backup-row-primary = 主节点
primary-backup-row-backups = 备份节点
primary-backup-row-chain = 链
primary-backup-row-clients = 客户端
primary-backup-role-primary = 主节点
primary-backup-role-backup = 备份节点
primary-backup-role-head = 链头
primary-backup-role-middle = 中间节点
primary-backup-role-tail = 链尾
primary-backup-role-whole-chain = 链头兼链尾
primary-backup-role-joining = 加入中
primary-backup-role-out = 已移除
primary-backup-role-restarted = 已重启
primary-backup-value = { $key } = { $value }
primary-backup-no-value = { $key } 为空
primary-backup-face-server = { $role }，{ $data }
primary-backup-face-primary-is = 指定 { $server } 为主节点
primary-backup-face-head-is = 指定 { $server } 为链头
primary-backup-face-read = 读到：{ $data }
primary-backup-face-wrote = { $request }：{ $answer }
primary-backup-badge = 视图 { $number }
primary-backup-keeps = 磁盘上：{ $data }
primary-backup-tally = { $primary } 得到的确认
primary-backup-era-primary = 视图 { $number }：{ $node } 是主节点
primary-backup-era-head = 视图 { $number }：{ $node } 是链头
primary-backup-look-request = Request
primary-backup-look-reply = Reply
primary-backup-look-update = Update
primary-backup-look-transfer = Transfer
primary-backup-look-ack = Ack
primary-backup-look-reject = Reject
primary-backup-look-heartbeat = Heartbeat
primary-backup-look-view = View

# Clients
primary-backup-retries = { $node } 没有及时收到 { $asked } 的回复，于是向 { $server } 重试
primary-backup-follows-view = { $node } 把请求改发给 { $server }
primary-backup-got-value = { $node } 收到“{ $request }”的回复：{ $answer }
primary-backup-got-ack = { $node } 得知“{ $request }”已完成：{ $answer }

# Requests
primary-backup-redirects = { $node } 让 { $client } 去找 { $server }
primary-backup-old-serial = { $node } 忽略 { $client } 的请求，因为该请求的序号已经用过
primary-backup-not-ready = { $node } 的数据可能已过时，所以暂不回复 { $client }
primary-backup-reads-locally = { $node } 不询问其他服务器，直接用自己的副本回复 { $client }
primary-backup-stores-alone = { $node } 的视图里没有其他服务器，所以它执行“{ $request }”后立即回复
primary-backup-stores-and-waits = { $node } 保存并转发“{ $request }”，但暂不回复
primary-backup-stores-and-answers = { $node } 保存“{ $request }”后立即回复，此时还没有备份节点收到它
primary-backup-checks-read = { $node } 把读请求也转发出去，以确认自己仍是主节点
primary-backup-confirms-read = { $node } 确认 { $server } 仍是自己的主节点
primary-backup-copies = { $node } 保存“{ $request }”的副本，并告知 { $server }
primary-backup-passes-on = { $node } 保存“{ $request }”，再沿着链往下传
primary-backup-reaches-tail = “{ $request }”已经过每台服务器，于是链尾 { $node } 做出回复
primary-backup-confirmed = 每个备份节点都有了这个请求，于是 { $node } 回复 { $client }
primary-backup-repeats-answer = { $node } 已经执行过这个请求，所以只把回复发给 { $client }
primary-backup-still-waits = { $node } 已经有 { $client } 的请求，但还在等 Ack
primary-backup-resends = { $node } 还没等到 Ack，于是重发更新
primary-backup-rejects-old-view = { $node } 知道有更新的视图，于是拒绝 { $server } 在视图 { $old } 中发出的更新
primary-backup-gets-copy = { $node } 用 { $server } 的数据副本替换自己的数据
primary-backup-discards = { $node } 丢弃“{ $request }”，因为主节点没有这个请求

# Views
primary-backup-suspects = { $node } 太久没收到 { $server } 的消息，于是认为它已崩溃
primary-backup-cannot-replace = { $node } 无法确定还有哪台服务器存有全部数据，只好等待
primary-backup-promotes = { $node } 开启视图 { $number }，由 { $primary } 担任主节点
primary-backup-adds = { $node } 又收到了 { $server } 的消息，于是把它加入视图 { $number }
primary-backup-drops = { $node } 开启视图 { $number }，移除没有音讯的服务器
primary-backup-new-chain = { $node } 开启视图 { $number }，链上依次是：{ $servers }
primary-backup-caught-up = { $node } 得知 { $server } 已经有了数据，必要时可以由 { $server } 接替
primary-backup-takes-over = { $node } 自行成为视图 { $number } 的主节点
primary-backup-is-primary = { $node } 得知自己是视图 { $number } 的主节点
primary-backup-is-backup = { $node } 得知自己是视图 { $number } 的备份节点
primary-backup-is-head = { $node } 得知自己是视图 { $number } 的链头，于是负责接收写请求
primary-backup-is-middle = { $node } 得知自己在视图 { $number } 中位于链的中间
primary-backup-is-tail = { $node } 得知自己是视图 { $number } 的链尾，于是负责回复客户端
primary-backup-is-whole-chain = { $node } 得知在视图 { $number } 中，链上只有自己一台服务器
primary-backup-is-joining = { $node } 加入视图 { $number }，但要先拿到一份数据副本
primary-backup-is-out = { $node } 得知自己不在视图 { $number } 中，所以不接收请求

# A key-value store with quorums, after Dynamo.
quorum-store = 法定人数存储（Dynamo）
quorum-store-try-1 = 让 n3 崩溃，再让 c1 发送“put x 1”。然后重启 n3，让 c2 发送“get x via n3”。c2 会读到什么？
quorum-store-try-2 = 让 c1 发送“put x 1”、c2 发送“put x 2”，然后读取 x。如果不保留兄弟版本，结果有什么不同？
quorum-store-try-3 = 打开宽松法定人数，让 n2 和 n3 崩溃，再让 c1 发送“put x 1”。这次写入存到了哪里？重启这两台服务器后会怎样？

# Settings
quorum-store-setting-n = N：每个键的副本数
quorum-store-setting-r = R：读取所需的回复数
quorum-store-setting-w = W：写入所需的副本数
quorum-store-setting-siblings = 把冲突的写入保留为兄弟版本（否则最后写入者胜出）
quorum-store-setting-read-repair = 读取时修复陈旧的副本
quorum-store-setting-sloppy = 宽松法定人数与提示移交（服务器须多于 N 台）
quorum-store-setting-anti-entropy = 副本在后台同步（反熵）

# Buggy variants
quorum-store-mutant-first-answer = 读取会等齐 R 个回复，却只返回第一个
quorum-store-mutant-counts-twice = 重复的 Ack 会被计两次（R = 1、W = N 时）
quorum-store-mutant-skips-flush = 副本不刷盘就确认写入（最后写入者胜出时）
quorum-store-mutant-overwrites = 每次写入都不比较版本，直接覆盖副本的数据（R = W = 1 时）
quorum-store-mutant-drops-hint = 替补节点不等副本确认，就删除代存的写入（N = 1 且使用宽松法定人数时）

# Properties
quorum-store-fresh-reads = 读取能看到所有已完成的写入
quorum-store-no-stale-read = 到目前为止，每次读取都返回了在它开始前完成的写入，或更新的版本
quorum-store-stale-read = { $client } 读到了 { $data }，但写入 { $missed } 在读取开始前就已完成
quorum-store-empty-read = { $client } 没有读到值，但写入 { $missed } 在读取开始前就已完成
quorum-store-no-lost-writes = 已确认的写入不会悄悄丢失
quorum-store-no-write-lost = 到目前为止，已确认的写入要么还在，要么是被有意替换的
quorum-store-write-lost = 写入 { $data } 已得到确认，却不在任何服务器上，也没有客户端打算替换它
quorum-store-linearizable = 存储系统表现得就像只有一份数据（线性一致）
quorum-store-like-one-copy = 即使数据只有一份，也能给出目前的所有回复
quorum-store-converges = 所有副本的数据最终都相同
quorum-store-replicas-agree = 所有副本的数据都相同
quorum-store-replicas-differ = 有些写入还没有到达所有副本

# The stage
quorum-store-replica = 副本
quorum-store-not-a-replica = 不是副本
quorum-store-has-hints = 替 { $replicas } 代存写入
quorum-store-coordinates = 协调“{ $request }”
quorum-store-badge = { $data }
quorum-store-empty = 空
quorum-store-wrote = 已写入 { $data }
quorum-store-found = 读到 { $data }
quorum-store-found-nothing = 没读到 { $key } 的值
quorum-store-failed = 请求失败
quorum-store-write-tally = 已保存“{ $request }”的副本
quorum-store-read-tally = “{ $request }”得到的回复
quorum-store-look-request = Request
quorum-store-look-reply = Reply
quorum-store-look-error = Reply（错误）
quorum-store-look-write = Write
quorum-store-look-ack = Ack
quorum-store-look-read = Read
quorum-store-look-value = Value
quorum-store-look-repair = Repair
quorum-store-look-handoff = Handoff
quorum-store-look-handoff-ack = HandoffAck
quorum-store-look-sync = Sync

# Notes from clients
quorum-store-asks = { $node } 向 { $server } 发送“{ $request }”
quorum-store-no-such-server = { $node } 的请求失败，因为这个集群中没有服务器 { $server }
quorum-store-write-done = { $node } 的写入 { $data } 已完成
quorum-store-reads = { $node } 读到 { $data }
quorum-store-reads-nothing = { $node } 得知 { $key } 没有值
quorum-store-reads-siblings = { $node } 读到相互冲突的版本 { $data }，它的下一次写入会替换这些版本
quorum-store-read-fails = { $node } 没有读到值，而是收到了错误
quorum-store-write-fails = { $node } 收到错误，但有些副本可能已经保存了它的写入
quorum-store-gives-up = { $node } 没有及时收到回复，所以不知道请求的结果

# Notes from coordinators
quorum-store-starts-write = { $node } 把“{ $request }”转发给各副本，需要其中 { $quorum } 个保存下来
quorum-store-starts-read = { $node } 把“{ $request }”转发给各副本，需要其中 { $quorum } 个回复
quorum-store-reads-alone = { $node } 只需要一个回复，所以直接用自己的副本
quorum-store-write-quorum = 写入已保存在 { $servers } 上，份数够了（W = { $quorum }），于是 { $node } 告知 { $client } 写入完成
quorum-store-read-quorum = { $node } 从 { $servers } 得到了足够的回复（R = { $quorum }），于是把最新的版本发给 { $client }
quorum-store-no-quorum = { $node } 需要 { $quorum } 个回复，却只得到 { $count } 个，于是向 { $client } 返回错误
quorum-store-substitutes = { $replica } 没有及时回复，于是 { $node } 让 { $substitute } 当替补
quorum-store-repairs = { $replica } 回复的数据已过时，于是 { $node } 把 { $data } 发给它
quorum-store-repairs-itself = { $node } 自己的副本已过时，于是保存 { $data }

# Notes from replicas and substitutes
quorum-store-stores = { $node } 保存 { $data }
quorum-store-stores-sibling = { $node } 把 { $data } 保存为兄弟版本，因为它与另一次写入冲突
quorum-store-stores-hint = { $node } 保存 { $data }，并附上提示：这是替 { $replica } 代存的
quorum-store-keeps-newer = { $node } 忽略 { $data }，因为自己已有这个版本或更新的版本
quorum-store-answers = { $node } 回复 { $data }
quorum-store-answers-nothing = { $node } 回复说自己没有 { $key } 的值
quorum-store-catches-up = { $node } 从 { $from } 补上了缺少的写入，现在存有 { $data }
quorum-store-offers-hint = { $node } 尝试把 { $data } 移交给 { $replica }
quorum-store-deletes-hint = { $replica } 已确认移交，于是 { $node } 删除替 { $replica } 代存的 { $key }
quorum-store-syncs = { $node } 把自己的数据发给 { $replica }，以防 { $replica } 漏掉了写入

# Servers that learners write, and the workshop in which they write them.

# The stage
node = 你的服务器
node-server = 服务器
node-data = { $data }
node-handles = { $node } 处理 { $client } 的请求 { $id }：“{ $request }”
node-ignores = { $node } 没有在等这条回复，于是忽略了它
node-refused = { $node } 被拒绝了，它会继续重试
node-term = 任期 { $term }
node-has-stopped = 因出错而停止
node-holds = 持有锁
node-looking = 正在寻找领导者
node-look-request = Request
node-look-reply = Reply
node-look-message = 消息
node-look-response = 响应
node-log = { $node }：{ $line }
node-retries = { $node } 还没等到结果，于是重发请求 { $id }
node-done = { $node } 得知“{ $request }”已完成
node-got = { $node } 的请求“{ $request }”得到了“{ $value }”
node-got-nothing = { $node } 的请求“{ $request }”没有得到值
node-acquired = { $node } 拿到了锁
node-releases = { $node } 用完了锁，发出释放请求
node-released = { $node } 得知释放请求已送达
node-found = { $node } 得知 { $leader } 是任期 { $term } 的领导者
node-other-contract = { $node } 跳过“{ $request }”，因为这些服务器不支持这种请求
node-rerun-same = 换成新代码后，舞台上的运行没有变化。
node-rerun-differs = { $event ->
    [0] 换成新代码后，舞台上的运行从一开始就不同了。点“播放”查看。
   *[other] 换成新代码后，舞台上的运行从第 { $event } 个事件起有所不同。点“播放”，从那里继续。
}

# Properties
node-no-errors = 代码运行不出错
node-no-errors-so-far = 到目前为止，每个处理函数都正常执行完毕
node-contract = 客户端得到正确的回复
node-linearizable-so-far = 即使数据只有一份，也能给出目前为止的所有回复
node-exclusive-so-far = 到目前为止，同一时刻只有一个客户端持有锁
node-agreed-so-far = 还没有两个客户端得到过不同的值
node-one-leader-so-far = 还没有两台服务器以同一任期领导者的身份回复过
node-two-holders = { $one } 和 { $other } 同时持有锁
node-no-value = { $client } 收到的回复中没有值
node-not-proposed = { $client } 得到的是“{ $value }”，但没有客户端提议过这个值
node-disagreement = { $client } 得到的是“{ $value }”，而此前 { $other } 得到的是“{ $earlier }”
node-no-term = { $server } 回复的任期不是整数
node-two-leaders = { $other } 和 { $server } 都以任期 { $term } 领导者的身份回复过
node-flood = 等待中的消息或计时器超过了 { $max } 个。请检查处理函数是否在不停地互相触发
node-too-busy = 这次运行需要的事件超过了 { $max } 个。请检查计时器是否太短，以及处理函数是否在不停地互相触发
node-unanswered = { $client } 反复尝试了 { $seconds } 秒，但请求“{ $request }”始终没有成功
node-silent = 没有收到回复
node-unsteady = 没有出任何故障，领导者或其任期却变了
node-answered-alone = { $server } 连不上其他任何服务器，却仍然回复了

# Mistakes in the code
node-stopped = { $server } 停止了：{ $problem }
node-stopped-at = { $server } 在第 { $line } 行停止了：{ $problem }
node-mistake-exception = { $error }
node-mistake-constant = 只有 this.memory 和 this.disk 可以修改，请把状态存在其中（{ $error }）
node-mistake-variable = 顶层变量的值不会保留。请改用 const，或把值存在 this.memory 中
node-mistake-constructor = 不能在构造函数或类字段中设置内存或磁盘，也不能在其中发送消息。请把这些操作放到 start() 中
node-mistake-no-class = 文件必须导出一个类。请以“export default class Node”开头
node-mistake-no-handler = 这个类没有 { $what }() 方法，请添加
node-mistake-receiver = { $what } 不是服务器。接收方必须是 this.servers 中的一台；回复客户端请用 this.reply()
node-mistake-client = { $what } 不是客户端。this.reply() 的第一个参数是客户端的名字，比如 "c1"
node-mistake-kind = 消息必须是对象，其 kind 必须是不含空格的简短名称，比如 "Ping"。这条消息的 kind 是 { $what }
node-mistake-reply = 回复必须是对象，但这条回复是 { $what }
node-mistake-reply-id = 这条回复需要带上请求的 id，但它的 id 是 { $what }。只有在 request() 中回复发来该请求的客户端时，才可以省略 id
node-mistake-timer-name = 计时器需要一个不含空格的简短名称，比如 "election"。这个计时器的名称是 { $what }
node-mistake-timer-time = 计时器的时长必须在 1 到 60,000 ms 之间。请传入一个数，或 [150, 300] 这样的范围，而不是 { $what }
node-mistake-private = 私有字段保不住它的值。请把这个值存在 this.memory 中
node-mistake-too-much = 一个处理函数总共最多只能发送和写入 512 KB
node-mistake-not-data = 有个值不是普通数据（{ $what }）。只能保存和发送对象、数组、字符串、布尔值、null 和有限的数值
node-mistake-not-object = { $what } 必须是对象
node-mistake-too-large = { $what } 太大了。每条消息、内存和磁盘的每个字段，转成 JSON 后各自不能超过 64 KB；磁盘最多有 100 个字段
node-mistake-too-many = 处理函数每次执行时，发送消息、写盘、输出文字和设置计时器合计不能超过 { $what } 次。请检查循环
node-mistake-own-messages = 服务器连续给自己发了超过 { $max } 条消息。请检查处理函数是否在不停地互相触发
node-mistake-clock = 不能使用 { $what }，因为每次运行都必须可以重现。请改用 this.setTimer()
node-mistake-random = 不能使用 Math.random，因为每次运行都必须可以重现。如果需要随机的超时时长，请给 this.setTimer() 传入一个范围，比如 [150, 300]
node-mistake-unavailable = 这里不能使用 { $what }
node-mistake-async = 处理函数不能是 async 函数，也不能使用 Promise。请把正在等待的事记在 this.memory 中，等消息到达后再继续
node-mistake-time = 处理函数运行得太久了。请检查是否有死循环
node-mistake-memory = 处理函数需要的内存超过了 16 MB。请检查是否有过大的数组或字符串
node-mistake-recursion = 调用嵌套得太深了。请检查是否有无限递归
node-mistake-code-size = 文件超过了 { $max } 字节，请精简
node-mistake-output = 无法读取处理函数的结果。请确认它只保存和发送普通数据

# Tests and attacks
node-test-one-client = 一个客户端
node-test-one-client-about = 一个客户端逐个发送请求，不出任何故障。
node-test-steady-leader = 领导者保持不变
node-test-steady-leader-about = 几秒内不出任何故障，所以领导者及其任期都不能变。
node-test-same-timeout = 两个候选人
node-test-same-timeout-about = n1 和 n2 的计时器同时到期。
node-test-several-clients = 多个客户端
node-test-several-clients-about = 三个客户端几乎同时发送请求。
node-test-lost-request = 请求丢失
node-test-lost-request-about = 网络丢弃了一个请求，于是客户端重发。
node-test-lost-reply = 回复丢失
node-test-lost-reply-about = 网络丢弃了一条回复，于是客户端重发了已经送达的请求。
node-test-late-copies = 旧请求再次到达
node-test-late-copies-about = 网络留下了 c1 最初几个请求的副本，很久以后才送达其中一个。
node-test-no-majority = 没有多数派
node-test-no-majority-about = 服务器之间互相连不上。网络恢复之前，它们不能回复。
node-test-server-fails = 一台服务器出故障
node-test-server-fails-about = 最近一次回复的服务器崩溃，其他服务器必须继续工作。
node-test-restart = 崩溃后重启
node-test-restart-about = 第一条回复刚发出，所有服务器就都崩溃，重启后只剩磁盘上的数据。
node-test-partition = 网络分区
node-test-partition-about = 最近一次回复的服务器与其他服务器失联，但客户端仍能连上它。
node-test-stale-server = 一台服务器落后
node-test-stale-server-about = 一台服务器错过了一些请求，它刚回来，另一台就崩溃了。
node-test-crash-midway = 处理到一半时崩溃
node-test-crash-midway-about = 服务器在处理函数执行到一半时崩溃，只完成了部分写盘和消息发送。
node-test-slow-messages = 迟到的消息
node-test-slow-messages-about = 两个客户端同时提议，许多消息迟到或丢失。随后第三个客户端也来提议。
node-test-competition = 提案相互竞争
node-test-competition-about = 三个客户端同时提议，其间有服务器重启，还有大量消息丢失、迟到或重复。
node-test-diverging = 一台服务器独自领先
node-test-diverging-about = 一台被隔开的服务器收到许多请求。它回来的时候，恰好另一台崩溃。
node-too-slow = 代码运行两分钟后仍未结束，因此没有评分。请单独测试它。
node-test-random-network = 随机网络故障
node-test-random-network-about = 消息会丢失、延迟和重复。故障停止后，每个请求都必须得到回复。
node-test-random-crashes = 随机崩溃
node-test-random-crashes-about = 服务器随机崩溃和重启。故障停止后，每个请求都必须得到回复。
node-test-random-faults = 各种故障一起来
node-test-random-faults-about = 网络故障、崩溃、暂停和时钟跳变出现在同一次运行中。
node-test-search = 所有事件顺序
node-test-search-about = 从最短的运行开始，搜索只含少量请求和故障的所有运行。
node-test-sweep = 大量随机运行
node-test-sweep-about = 运行更长，包含各种故障。如果某次运行失败，就去掉其中无关的故障。
node-seeds-left = 剩余运行次数：{ $seeds }
node-searching = 已搜索的状态数：{ $states }
node-searched-all = 已搜索全部 { $states } 个状态，但只涉及少量请求和故障
node-searched-part = 已搜索不超过 { $depth } 个事件的所有运行，在 { $states } 个状态后停止
node-searched-shortest = 最短的失败运行有 { $events } 个事件
node-no-such-test = 对于这种约定和服务器数量，没有名为“{ $id }”的测试。可用的测试：{ $known }
node-fails = 测试“{ $test }”未通过：{ $why }。

# The lesson check
node-check-required = 这个步骤需要一个“{ $field }”文件
node-check-no-file = 缺少 { $name }。请把它放在 lesson.json 所在的文件夹中
node-check-hint = “{ $id }”不是这个步骤的测试
node-check-starter = 初始代码已经能通过全部测试，学生无事可做
node-check-not-found = 参考答案中没有要替换的文本
node-check-survives = 这份错误答案通过了全部测试
node-check-other-test = 这份错误答案先在另一项测试中失败了。{ $instead }

# The workshop
workshop-title = 你的代码
workshop-run = 运行测试
workshop-run-keys = 也可以按 Ctrl+S 或 ⌘S 运行测试
workshop-attack = 攻击
workshop-attack-about = 搜索能让你的代码出错的运行
workshop-stop = 停止
workshop-more = 更多
workshop-save = 保存为文件
workshop-open = 打开文件…
workshop-reset = 重置为初始代码
workshop-solution = 查看参考答案
workshop-replaced = 你的代码已被替换。撤销（Ctrl+Z 或 ⌘Z）即可恢复。
workshop-not-saved = 这个浏览器无法保存你的代码。离开之前，请把代码保存为文件。
workshop-file-too-large = 这个文件太大了。代码不能超过 64 KB。
workshop-no-file = 无法加载文件，请重试。
workshop-viewing-solution = 这是一种可行的写法。你自己的代码不受影响。
workshop-viewing-shared = 这是链接附带的代码。你自己的代码不受影响。
workshop-back = 回到我的代码
workshop-escape = 先按 Esc 再按 Tab，即可离开编辑器。
workshop-results = 结果
workshop-untested = 点“运行测试”，看看目前能通过哪些测试。
workshop-testing = 正在测试……
workshop-attacking = 正在攻击……
workshop-passed-some = { $all } 项测试中通过了 { $passed } 项
workshop-passed-all = { $all } 项测试全部通过
workshop-survived = 你的代码经受住了攻击。不过这并不是证明。
workshop-broken = 你的代码被攻破了
workshop-stopped = 已中途停止
workshop-outdated = 此后你又修改过代码。
workshop-stuck = 你的代码失去响应，测试已取消。请检查有没有过大或嵌套过深的数据。
workshop-no-worker = 无法运行测试。请检查网络连接后重试。
workshop-waiting = 未运行
workshop-running = 运行中
workshop-passed = 已通过
workshop-failed = 未通过
workshop-watch = 观看这次运行
workshop-go-to-line = 跳到第 { $line } 行
workshop-handler = 处理函数
workshop-memory = 内存
workshop-disk = 磁盘
workshop-api-id = 这台服务器的名字，比如 "n1"。
workshop-api-servers = 所有服务器的名字，包括这一台。
workshop-api-peers = 其他服务器的名字。
workshop-try-attack = “攻击”也许能找到更短的运行。
workshop-api-memory = 存放普通数据的对象，崩溃后会被清空。
workshop-api-disk = 存放普通数据的对象，崩溃后数据仍在。各个字段分别保存，所以崩溃可能发生在修改两个字段之间。
workshop-api-send = 向一台服务器发送消息。消息是带有 kind（比如 "Ping"）的对象，可能丢失、迟到或到达两次。
workshop-api-reply = 回复客户端。在 request() 之外调用时，回复必须带上请求的 id。如果回复中有“ok: false”，客户端会继续重试。
workshop-api-set-timer = 经过指定的毫秒数后，调用一次 timer(name)。如果传入范围，时长由实验平台选取。再次设置同一个计时器，它就会重新计时。
workshop-api-cancel-timer = 如果计时器正在计时，就让它停止。
workshop-api-start = 服务器启动时调用，每次崩溃后重启时也会调用。
workshop-api-request = 客户端的请求到达时调用。每个客户端都用 op.id 给自己的请求依次编号为 1、2、3 等，并不断重发请求，直到成功。
workshop-api-message = 服务器的消息到达时调用。
workshop-api-timer = 计时器到期时调用。
workshop-api-log = 在舞台下方的说明和事件列表中显示一行文字。
