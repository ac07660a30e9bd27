# The Chinese text of Quorum Lab. Each protocol's text is next to its code, and the build appends it to this file.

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
lesson-broken-at = { $lesson }/{ $file } 第 { $line } 行：{ $why }
lesson-broken-json = { $lesson }/lesson.json：{ $why }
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
hero-lede = 应用运行在许多台计算机上，它们靠消息互相联系。在这里，你就是它们之间的网络。看看你能闯出多大的祸？
hero-under = 无需注册，无需安装。
open-sandbox = 打开沙盒
start-lesson = 开始学习“{ $title }”
continue-lesson = 继续学习“{ $title }”
lessons = 课程
lesson-after = 先修课程：{ $lessons }。
in-quotes = “{ $words }”
part-loading = 正在加载……
part-again = 重试
lessons-loading = 正在加载课程……
lesson-finished = 已完成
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
share-embed = 把这次运行嵌入博客或课程页面
share-preview = 预览嵌入效果
share-pictures = 用于幻灯片的图片
share-png = 舞台 PNG
share-svg = 舞台 SVG
share-gif = 动画 GIF
share-drawing = 正在绘制…
share-picture-failed = 无法生成图片。请检查网络连接后重试。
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
file-none = 没有找到运行记录或课程。请拖入运行记录（.json 文件）、历史文件，或含有 lesson.json 和 en.md 的文件夹。
file-refused = 无法打开 { $file }，当前运行保持不变。{ $why }
file-too-long = { $file } 超过 { $mb } MB，无法打开。请选择本页面生成的运行记录，或课程文件夹。
file-no-words = 缺少 { $file }。请同时选择 lesson.json 和 en.md，或拖入整个课程文件夹。
file-misnamed = 缺少 { $wanted }，但有一个叫“{ $found }”的文件。请把它改名为 { $wanted }。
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
sandbox-words = 选一个协议，搭一个你自己的集群来做实验。
sandbox-with-bug = { $protocol }（有缺陷）
sandbox-restart = 从零时刻重新开始
sandbox-start-over = 重新开始
sandbox-lost = { $node } 丢掉了“{ $item }”，但所有保证仍然成立
sandbox-cut-off-leader = 被隔离，自认领导者
sandbox-try = 试试看
sandbox-press-play = 按“播放”观看，也可以单步查看。
sandbox-try-leader = 想弄丢一次写入：先发出写入，按“单步”直到领导者收到它。隔离领导者，按“播放”，稍后再让它重新连上。
sandbox-tip = 选中一张卡片或一封信，还有更多操作。
sandbox-holds = 所有保证都成立
sandbox-broken = 你攻破了“{ $property }”
sandbox-write = 写入 { $key } = { $value }
sandbox-send = 发送“{ $request }”
sandbox-split = 分区 { $few } | { $many }
sandbox-heal = 修复网络
sandbox-step = 单步
sandbox-links = 切断或修复链路…
sandbox-link-to = 到 { $node } 的链路：{ $action }
sandbox-show-state = 查看它的状态
setup = 配置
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
variant-no-other = 无
variant-another = 再加一个错误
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
view-picture = 图示
picture-value = { $value }
picture-final = 已确定
picture-wrong = 有误
picture-more = 还有 { $n } 项
picture-stored = { $key } = { $value }
picture-outdated = 已过时
picture-isolated = 已隔离
picture-entry = 条目 { $n }
picture-lost = { $more ->
    [0] 已被抹掉
   *[other] 已被抹掉，另有 { $more } 项
}
picture-before = 之前：{ $words }
picture-gone = 曾在这里
picture-database = 数据库，崩溃后仍在
picture-volatile = 内存，崩溃即清空
picture-empty = 空
picture-says = 说
picture-heard = 听到
picture-decided = 决定
picture-votes = 已有 { $given } 个，需要 { $needed } 个
picture-voters = 来自 { $nodes }
picture-past = 过去
picture-true-time = 真实时间
picture-future = 未来
picture-clock-right = 准时
picture-clock-fast = 快 { $ms } ms
picture-clock-slow = 慢 { $ms } ms
picture-clock-misses = 真实时间不在这个区间内。
picture-really = 真实顺序
picture-stamped = 时间戳
picture-served = 最近 { $of } 人中 { $n } 人得到服务
picture-new = 每秒 { $n } 个新请求
picture-retries = 每秒 { $n } 次重试
picture-waiting = { $n } 个在排队
picture-wasted = { $n } 个已超时
picture-work = 工作量相当于 { $servers } 台
picture-ready = { $n } 台就绪
picture-booting = { $n } 台启动中
picture-excess = 超出能力
picture-ms = { $ms } 毫秒
picture-deadline = { $ms } 毫秒时放弃
picture-span = 一次调用，从 { $start } 毫秒到 { $end } 毫秒，排队 { $queued } 毫秒：{ $state }。
picture-span-open = 尚未回复
picture-span-done = 已回复
picture-span-failed = 失败
picture-span-wasted = 调用方已离开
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
progress-export = 导出进度
progress-import = 导入进度…
progress-file-added = 文件中的进度和代码已添加到这个浏览器。
progress-file-versions = 文件中的进度和代码已添加。有的实验现在保存了你的多个代码版本。要查看它们，请在该实验中点击“更多”，再选择“切换到你的另一个版本”。
progress-file-not-stored = 浏览器不允许本页面存储数据，或存储空间已满，所以部分进度没有导入。请保留这个文件。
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
key-play = 播放或暂停
key-forward = 前进一个事件
key-back = 后退一个事件
key-ends = 跳到开头或末尾
key-speed = 减速或加速
key-tab = 移到下一个控件、节点或消息
key-inspect = 查看节点状态
key-manual = 切换手动和自动模式
key-details = 打开或关闭抽屉
key-filter = 筛选事件
key-why = 查看所选事件或当前事件的起因
key-without = 查看所选故障或当前故障有没有影响
key-keys = 显示本列表
key-escape = 关闭对话框或抽屉，或取消选择
help-title = 界面说明
help-stage = 舞台
help-stage-words = 卡片是节点，上面写着它保存的内容。信件是正在路上的消息。选中一张卡片或一封信，就能看到可以对它做什么。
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
stage-clock-jump = 时钟 { $ms } ms
stage-paused = 已暂停，但时钟仍在走
stage-down = 已崩溃
stage-lost-why = 已丢失：{ $why }
ballot-down = { $node } 已宕机
stage-link = { $a } 和 { $b } 之间的链路
stage-link-cut = { $a } 和 { $b } 之间的链路，已双向切断
stage-link-cut-from = 从 { $from } 到 { $to } 的链路已切断，反方向仍然畅通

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
card-delay = 延迟的毫秒数
card-delay-do = 延迟

task-steps = 步骤
task-step = 第 { $number } 步
task-step-done = 第 { $number } 步，已完成
task-step-missed = 第 { $number } 步，已完成；首次作答有误
task-goal = 目标：
task-predicted = 你预测对了。
task-wrong-prediction = 不太对。
task-right = 答对了。
task-wrong = 不太对。
task-outcome = 正确答案：
details-back = 返回课程
task-hint = 提示：
task-hint-button = 提示
break-title = 要破坏的性质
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
break-over-budget = 你破坏了这条性质，但超出了预算。
break-overspent = 你超出了预算。
break-par = 只需 { $n } 次手动操作。
controls-some = 本步骤可用的操作：{ $verbs }。
controls-none = 本步骤不需要手动操作。请继续，或回答问题。
not-in-this-step = 本步骤中无法修复
note = 注释
task-lock-in = 提交并运行
task-do = 运行
task-next = 下一步
task-finish = 完成
task-no-words = 这一步还没有文字。
task-finished = 你学完了“{ $title }”
task-score = { $all } 道题中，你第一次就答对了 { $right } 道。
task-what-next = 接下来
task-next-lesson = 下一课：“{ $title }”
task-next-in-track = 你所选路线的下一课：“{ $title }”
task-sandbox = 搞垮你自己的集群
task-lessons = 全部课程

# Searching every order of events for a run that breaks a property.
search-open = 查找违例…
search-ask = 查找违例
ask-title = 这会发生吗？
ask-words = 描述一种情形。搜索会尝试消息、超时和故障的每一种顺序，并给出到达这种情形的最短运行。
ask-legend = 以下各项同时满足
ask-truth = 成立或不成立
ask-true = 成立：
ask-false = 不成立：
ask-predicate = 条件
ask-value = 数字或取值
ask-any = 任意
ask-add = 添加条件
ask-remove = 删除这个条件
ask-limits = 修改限制。服务器：{ $servers } 台。请求：{ $requests } 个。允许：{ $faults }。
ask-yes = 会，这种情形能够发生。
ask-shortest = { $n ->
    [0] 它在起点就已经成立。
   *[other] 到达这种情形的最短运行有 { $n } 个动作。
}
ask-no = 不会。搜索试遍了这个集群在限制之内能到达的全部 { $n } 个状态。集群更大或故障更多时，仍有可能发生。
ask-unknown = 在 { $depth } 个动作之内不会。搜索在 { $n } 个状态后停止，所以更长的运行仍有可能到达。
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
search-nothing = 不再出现故障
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
hand-in-about = 如果这一课是作业，请下载文件并发给教师。文件包含你的姓名、首次作答的答案、看过的提示和参考答案、各次运行，以及你的代码。本站不会替你发送。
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
hand-in-uncounted = 这次运行是别人分享的，或者起点被改动过，因此不能作为作业提交。请重做本步骤，从起点开始解题。
task-bug = 缺陷：{ $bug }。
task-guarantee = 要破坏的保证：{ $property }。
name-about-problems = 题目由你的姓名决定。交作业之前，姓名只保存在本设备上。如果是课程作业，请输入你在教师那里登记的姓名；如果只是练习，随便输入一个词就行。
syllabus = 教学大纲
systems-index = 系统索引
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
check-solving = 正在寻找其他解法……
check-result = { $n ->
    [0] 没有发现问题，所有步骤都正常。
   *[other] 发现 { $n } 个问题。请修改后把课程重新拖到本页面。
}
capture = 改为获取这个步骤的 JSON
capture-running = 正在生成步骤……
capture-about = 这个步骤会重现本次运行从开头到当前事件的过程。请把它加到协议和设置都相同的课程中。“do”步骤不计分。要改成计分任务，请把“do”改为“reach”，把“moves”改为“solution”，再用“until”写明目标。
capture-about-graded = 这次运行破坏了一项保证，因此会成为计一分的“break”步骤。请把它加到协议和设置都相同的课程中。
capture-json = 把这段加到 lesson.json 的“steps”中
capture-markdown = 把这段加到 en.md 中
capture-download = 下载为新课程
file-too-many = 无法读取这些文件。请重试，每次最多 50,000 个文件、500 MB。
lesson-no-step = 链接指向步骤“{ $step }”，但这一课没有这个步骤。
lesson-bad-link = 链接不完整或被改动过。请让对方发来课程文件，再把文件拖到本页面。
lecture-next = 继续
lecture-next-step = 下一步
lecture-previous-step = 上一步
lecture-exit = 结束讲课
embed-exit = 在新标签页中打开
grades-title = 作业评分
grades-about = 把学生的文件、整个文件夹，或者 Moodle、Canvas 导出的 zip 拖到本页面。本站会在你的浏览器中重放学生的运行，不会上传任何内容。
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
grades-no-points = 所有结果均为学生自报。只有“write”步骤，以及带“start”的“reach”和“break”步骤才计分，而这一课没有这样的步骤。
grades-csv = 下载 CSV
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
boot-old = Quorum Lab 需要较新的浏览器：Chrome 或 Edge 123、Firefox 125，或 Safari 17.5。请更新这个浏览器，或者换一个。
boot-loading = 正在加载 Quorum Lab……
boot-reload = 刷新

# Code that learners write. The rest is in crates/protocols/javascript.
code = 代码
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
unit-eventual = 最终一致性与 CRDT
unit-eventual-about = 各副本如何各自接受写入，之后再重新达成一致。
unit-byzantine = 拜占庭故障：PBFT
unit-byzantine-about = 服务器里有一个叛徒时，诚实的服务器如何达成一致。
unit-transactions = 跨分片事务：Spanner
unit-transactions-about = 锁、时钟和复制如何让许多服务器表现得像一个数据库。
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
unit-load = 负载均衡与过载
unit-load-about = 如何把工作分给各服务器，小故障又如何变成长时间的中断。
unit-caches = 缓存
unit-caches-about = 缓存的数据会怎样出错，缓存丢失后又会怎样。
unit-datasets = 大数据集：文件与 MapReduce
unit-datasets-about = 一千台不可靠的服务器如何保存一个文件，并数出其中的单词。
unit-messaging = 队列与 Kafka
unit-messaging-about = broker 说“收到了”的时候，到底承诺了什么。
unit-streams = 快照与流处理
unit-streams-about = 如何在系统不停机的情况下记录它的状态。
unit-search = 搜索：询问每个分片
unit-search-about = 为什么最慢的服务器决定速度，有服务器不响应时，结果又会漏掉什么。
unit-compared = Raft、Paxos 与 Zab 对比
unit-compared-about = 各协议的开销有多大，服务器崩溃时又会怎样。
unit-coordination = ZooKeeper、etcd 与 Chubby
unit-coordination-about = 程序如何通过基于共识的服务共享配置和锁。
unit-orchestration = Kubernetes：让程序一直运行
unit-orchestration-about = 控制器掌握的信息总是有些过时，为什么仍能修复集群。
unit-services = 微服务：拆开的结账流程
unit-services-about = 订单如何在服务之间丢失，重试和扩容又为什么会帮倒忙。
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
problem-start = { $lesson }/lesson.json 中的“{ $place }”有错误，本步骤无法开始：{ $why }。如果你是课程作者，请修正后运行“quorum lesson check”。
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
problem-nothing-left = 本步骤不需要手动操作。请继续，或回答问题。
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

departure-same = 记录这次运行时，协议是第 { $made } 版；当前协议是第 { $here } 版。重放结果仍与运行记录一致。
departure-earlier = 记录这次运行时，协议是第 { $made } 版，所以按该版本的行为重放。新的运行使用修正后的第 { $here } 版。
departure-made = 记录这次运行时，协议是第 { $made } 版；当前协议是第 { $here } 版。{ $what }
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
search-protocol-list = “quorum protocols”列出的协议
search-departs = 这次运行重放后结果不同，无法作为搜索的起点。请开始新的运行，再搜索。
search-start = 无法执行“{ $act }”（{ $why }），因此无法到达搜索的起点。请另选起点。
search-timed = 考虑时间的搜索不能从运行中途开始，请从头搜索。
search-property = 这个协议没有名为“{ $id }”的性质。可用的性质：{ $known }。
search-request = “{ $request }”不是有效的客户端请求。示例：“c1 { $sample }”。
search-requests = 一次搜索最多使用 { $max } 个客户端请求，请删掉一些。
search-broken = “{ $property }”在搜索的起点就已不成立。请选择更早的起点。
search-other-version = 你打开本页面后网站已更新，因此搜索无法启动。请刷新页面。
search-bad-goal = { $goal } 不是这个协议的条件。请检查其中的取值。
search-goal-reached = 条件成立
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
prose-unknown-part = “#### { $name }”不是有效的标题。请使用 Goal、Question、Button、Hint、Hint (id)、Note (id)、Miss (id)、Names、Incident、Rule 或 Then
prose-second-part = 这个步骤已有“#### { $name }”一节。请只保留一个
prose-empty-part = “#### { $name }”下面没有文字。请补上，或删除这个标题
prose-second-answer = 有两个答案或两条解释的 ID 都是“({ $name })”。请重命名或删除其中一个
prose-explanation-without-answer = “> ({ $name })”解释的答案不存在。请在上面加上“- ({ $name }) …”
prose-no-answers = 这个问题没有备选答案。请添加形如“- (answer-id) 文字”的行
prose-answer-without-id = “{ $name }”没有 ID，所以会并入上面的文字。答案请写成“- (answer-id) 文字”，解释请写成“> (answer-id) 文字”
prose-image = 课程不能显示图片。请删除它，或者改成链接
prose-table = 课程不能显示表格。请改用列表，或者把表格放进代码块
prose-html = “{ $name }”看起来是 HTML，不会显示。请把它放在反引号之间，或者删除
prose-stars = 这些星号会消失，并把中间的文字变成斜体。请写成 \*，或者把公式放在反引号之间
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
prose-unknown-answer = lesson.json 的步骤“{ $step }”里没有叫“{ $name }”的答案。请把它加到该步骤的“answers”中，或者在这里改名或删除
prose-missing-aside = 步骤“{ $step }”缺少“#### { $part } ({ $name })”一节。请补上，或从 lesson.json 中删除“{ $name }”
prose-unknown-hint = lesson.json 的步骤“{ $step }”里没有叫“{ $name }”的提示。请把它加到该步骤的“hints”中，或者在这里改名或删除
prose-unknown-note = lesson.json 的步骤“{ $step }”里没有叫“{ $name }”的注释。请把它加到该步骤的“notes”中，或者在这里改名或删除

# Errors in lesson.json: the place, then the reason.
lesson-fault = { $place }：{ $problem }
json-words = { $why }
index-bytes = 文件有 { $bytes } 字节，上限是 { $max }。请精简文件内容
index-empty = 这个单元没有课程。请添加课程，或删除该单元
index-unknown = index.json 中没有列出“{ $id }”。请改正 ID，或把它从“requires”中删除
index-circle = 这些课程存在循环依赖（{ $way }）。请从某个“requires”列表中删除其中一课，打破循环
index-behind = 这一课依赖“{ $id }”，但后者在 index.json 中排得更靠后。请把“{ $id }”移到这一课之前
index-no-words = 这个单元缺少名称和简介。请在 crates/core/scene/locales/units.en.ftl 中添加“{ $id }”和“{ $id }-about”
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
json-second-field = 这个对象只能有一个字段，却还有“{ $name }”。请删除这个字段，或者把它放进单独的对象
json-no-id = “{ $id }”不是有效的 ID。请使用 1 到 48 个小写字母、数字或连字符
json-deep = 条件嵌套超过了 { $max } 层，请简化
json-values = 条件中有 { $n } 个值，上限是 { $max }。请简化
json-property = “{ $id }”不是安全性性质。安全性性质有：{ $known }
json-dial = 没有名为“{ $id }”的旋钮。{ $count ->
    [0] 这个集群没有旋钮，请删掉它
   *[other] 可选：{ $known }
}
json-dial-controls = 调节旋钮“{ $id }”是一个请求，请在“controls”中加上“invoke”
json-view = 没有名为“{ $id }”的视图。可用的视图：{ $known }
json-protocol = 没有名为“{ $id }”的协议。可用的协议：{ $known }
json-no-event = “{ $text }”没有以事件名开头。有效的事件：{ $events }
json-no-kind = 这个协议没有名为“{ $kind }”的消息。可用的消息：{ $kinds }
check-no-part = 步骤“{ $step }”要隐藏“{ $name }”，但卡片上没有这项内容。请写字段或计时器的名字（小写加连字符），或者“details”“lost”
json-no-timer = 这个协议没有名为“{ $timer }”的计时器
json-no-request = “{ $request }”不是这个协议的有效客户端请求
json-no-node = “{ $node }”不是这个集群中的节点。服务器名为 n1、n2 等，客户端名为 c1、c2 等

# Errors in a glossary file. Others are the same as in lesson.json.
glossary-length = 文字长度必须在 1 到 { $max } 个字符之间，现在是 { $n } 个字符
glossary-no-source = “sources”中没有“{ $id }”。请添加这个出处，或改用其他出处的 ID

# What the lesson check finds.
json-variations = 带“variations”的步骤必须有“start”，且最多只能有 { $max } 个变式
json-variation-field = 这个变式含有该类步骤没有的字段。请删除那个字段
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
happened-invoked = { $node } 发起请求：“{ $request }”。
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
happened-cut = { $link } 的链路已切断。
happened-healed = { $link } 的链路已恢复。
happened-cut-many = 链路 { $links } 已切断。
happened-healed-many = 链路 { $links } 已恢复。
happened-isolated = { $node } 与其他所有节点的连接都断开了。
happened-rejoined = { $node } 又能联系上其他节点了。
happened-clock = { $node } 的时钟跳变了 { $by } ms。
link-between = { $a } 与 { $b }
link-from = 从 { $a } 到 { $b }
trace-dropped = 没收到 { $name }
trace-delayed = { $name } 被延迟
trace-copied = { $name } 被复制
trace-restarted = 重启过
trace-paused = 暂停过
trace-fired = 提前超时
trace-cut-off = 断开过
trace-asked = “{ $call }”
rules-sends = { $node } 向 { $receivers } 发送 { $name }
rules-forces = { $node } 写入磁盘，并等到写入落盘
rules-writes = { $node } 写入磁盘，但不等它落盘

# Crashes while a node handles an event, as the list of possible actions shows them.
action-crash-before = 让 { $node } 刚开始处理“{ $step }”就崩溃
action-crash-after-write = 让 { $node } 处理“{ $step }”，写盘 { $n } 次后崩溃
action-crash-after-send = 让 { $node } 处理“{ $step }”，向 { $to } 发出 { $message } 后崩溃
action-crash-after-reply = 让 { $node } 处理“{ $step }”，回复后崩溃
action-crash-after-close = 让 { $node } 处理“{ $step }”，关闭与 { $to } 的连接后崩溃
action-crash-after-note = 让 { $node } 处理“{ $step }”，在“{ $note }”之后立即崩溃

# The space-time diagram.
view-space-time = 时空图
view-space-time-about = 时间从左向右推进，每条斜线是一条消息。选择一个事件，可以看到它可能受哪些事件影响，又可能影响哪些事件。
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

sweep-open-requests = 集群的时间足够，却仍有 { $count } 个请求始终没有得到回复。
sweep-stuck = 只有一个故障持续存在，{ $client } 却始终无法完成“{ $request }”。
requests-answered = 每个请求都得到回复
requests-none-open = 没有客户端在等待
requests-one-open = { $client } 从 { TIME($us) } 起一直在等待“{ $request }”的回复

# Errors in the saved progress of a lesson: a reason within a sentence.
kept-no-json = 第 { $column } 个字符处有错误：{ $why }
kept-too-long = 保存的数据太大：共 { $bytes } 字节，上限是 { $most }
kept-too-many = 保存的数据中步骤太多：共 { $steps } 个，上限是 { $most }
kept-no-id = “{ $id }”不是有效的步骤 ID
kept-format = 保存的数据格式是 { $format }，但当前版本的 Quorum Lab 最高只能读取格式 { $known }
kept-numbers = 保存的数据有误。记录显示：共 { $of } 步，已完成 { $done } 步，当前步骤为 { $step }（从 0 开始编号）
progress-file-damaged = 这个进度文件已损坏，或者来自更新版本的网站。没有导入任何内容。请重新导出进度。
progress-file-too-much = 没有导入任何内容，因为导入后某一课的作业会过大，或某个实验的其他代码版本会超过 { $max } 个。请在另一个浏览器中打开这个文件。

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
anomaly = { $kind }：{ $steps }
anomaly-garbage-read = 读到了没人写过的值
anomaly-internal-read = 读到的值与事务自己的写入矛盾
anomaly-aborted-read = 读到了已中止的写入
anomaly-intermediate-read = 读到了中间值
anomaly-circular-flow = 循环信息流
anomaly-lost-update = 丢失更新
anomaly-read-skew = 读偏斜
anomaly-write-skew = 写偏斜
anomaly-stale-read = 过期读
anomaly-causal-reverse = 因果倒置
anomaly-time-travel = 违背真实时间的环
dependency-write-write = { $first } 先于 { $second } 写入 { $key }
dependency-write-read = { $first } 写入的 { $key } 被 { $second } 读到
dependency-read-write = { $first } 读取 { $key } 早于 { $second } 修改它
dependency-real-time = { $first } 结束之后 { $second } 才开始
dependency-bad-read = { $second } 读取了 { $key }
dependency-and = { $earlier }；{ $later }
dependency-more = 环中还有 { $n } 步
linearizable-broken = { $client } 对 { $key } 的请求得到了回复“{ $answer }”。如果数据只有一份，回复只可能是：{ $expected }
linearizable-unchecked = 针对 { $key } 的请求可能的生效顺序太多，因此暂时不检查这个键
group-clients = 客户端
group-counter = 计数器
counter-face = 计数：{ $value }
counter-count = 写入次数：{ $writes }，计数：{ $value }
counter-fences = { $node } 拒绝了 { $client } 的令牌 { $token }，因为它见过令牌 { $highest }
counter-stores = { $node } 存下 { $client } 写入的 { $value }
counter-client-reads = 持有锁，正在读取
counter-client-works = 持有锁，读到 { $read }
counter-client-writes = 持有锁，正在写入 { $value }
client-idle = 空闲的客户端
client-waits = 等待 { $server } 回复“{ $request }”
condition-down = 宕机的服务器：{ $down }（目标：{ $needed }）

# Protocols under load.
trend-queues = 队列
trend-waiting = 排队
trend-rates = 每秒
trend-sent = 发出
trend-served = 成功
trend-latency = 延迟（毫秒）
trend-p50 = p50
trend-p99 = p99
trends = 最近十秒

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
grade-wrong-turn = 第一次作答与协议的做法不符。
grade-other-turn = 第一次作答不在这名学生的选项之中。它可能来自其他学生，也可能来自其他版本的网站。
grade-too-long = 这次运行包含的事件超过了 { $max } 个。
grade-differs = 重放到事件 { $event } 时，结果已与运行记录不一致。文件被改动过或已损坏。
grade-other-version = 这次运行使用的是其他版本的协议。请到学生使用的网站上评分。
credit-like-starter = 这份代码通过的测试，初始代码也都能通过。{ $why }
credit-no-such-test = “partial-credit”中的“{ $id }”不是本步骤的测试。可选的有：{ $known }
credit-no-weight = “partial-credit”中至少要有一个初始代码不能通过的测试，其权重大于 0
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
grades-partly-solved = 部分解出（{ $share }）
grades-failed-tests = 未通过的测试：{ $tests }。{ $why }
grades-no-replay = 无法重放
grades-right = 正确
grades-wrong = 错误
grades-wrong-answer = 错误（{ $answer }）
grades-done = 已完成
grades-missing = 未完成
grades-same-name = 另一份作业也署了这个姓名。

## Puzzles, fixes, medals, incidents and the map

map-path = 从这里开始
map-path-about = 几节短课，不需要任何基础。
map-invent = 亲手发明
map-invent-about = 从最显而易见的方案开始。攻破它，加一条规则，再迎接下一次攻击，直到你造出真正的系统。
map-title = 全部课程地图
map-about = 选一个主题，看看它有哪些课。连线从一个主题通向以它为基础的主题。没有连线的主题可以直接学。
map-here = 你在这里
map-units = 主题
map-tracks = 按兴趣筛选课程
map-places = 其他页面
map-incidents-more = 更多事故（{ $n }）
map-incidents = 真实发生过的事故
map-incidents-about = 亲手重现真实的故障和缺陷，再试试怎么修。
map-all = 全部
map-shown = { $n ->
    [0] 没有符合条件的课程。请换个词试试。
   *[other] { $n } 节课
}
map-unit-count = { $done ->
    [0] { $all } 课
   *[other] 已学 { $done }/{ $all } 课
}
map-minutes = { $n } 分钟
stakes = 事关什么
stake-broken = 出问题了！
move-cut = 切断
moves = 你的操作
moves-go = 继续运行
outcome-broke = 你用 { $n } 步攻破了它！
outcome-reached = 你用 { $n } 步解开了！
outcome-gold-unproved = 你追平了我们的最好成绩，不过也许还有更短的解法。
outcome-record = 这是新纪录！我们的最好成绩是 { $n } 步。
outcome-par = 用 { $n } 步完成就能拿金牌。
outcome-again = 再试一次
recap-won = 事情的经过。选一个事件，再看一遍。
recap-missed = 实际发生了什么。选一个事件，再看一遍。
recap-move = 你的操作
rules = 规则
turn-role = 你是 { $node }：{ $role }
turn-message = 收到 { $from } 发来的 { $name }。
turn-timer = 你的计时器“{ $timer }”到期了。
turn-disk = 磁盘上：
turn-memory = 内存里：
turn-ask = 你要保存什么、发送什么？按什么顺序？
turn-force = 保存 { $names }。
turn-write = 写入 { $names }，但不等它落盘。
turn-send = 向 { $to } 发送 { $name }。
turn-part = 保存一部分修改。
turn-close = 关闭与 { $peer } 的连接。
turn-remember = 修改内存里的 { $names }。
turn-nothing = 什么也不保存，什么也不发送。
turn-right = 真正的代码就是这么做的。
turn-wrong = 真正的代码不是这么做的。
turn-bug = 你的答案就是这个缺陷：{ $bug }。
turn-see-rules = 打开规则看看，再试一次。
chapters = 原理
chapter-read = 原理：{ $protocol }
site-search-results = 搜索结果
site-search-count = { $n } 条结果
site-search-loading = 正在加载课程和章节……
site-search-none = 没有找到结果。试试换几个词，或输入系统的名称。
site-search-failed = 部分页面无法加载，结果可能不全。请检查网络连接。
site-search-retry = 重试
site-search-lesson = 课程
site-search-incident = 事故
site-search-chapter = 章节
site-search-term = 定义
chapters-about = 每个协议一章：要解决的问题、一次真实的运行、规则，以及规则为什么正确。
chapters-all = 在一页里阅读或打印全部章节。
chapters-play = 动手试试
chapters-back = 上一步
chapters-next = 下一步
chapters-live = 接管这次运行
chapters-fired = 用到的规则：
chapters-message = 从 { $from } 到 { $to }
chapters-code = { $title }：代码
chapters-code-about = 下面按规则列出课程中实际运行的 Rust 代码。对“bugs”的判断用来开启有缺陷的变体，在正确的协议中它总是假。
chapters-code-back = 返回伪代码
chapters-code-of = “{ $rule }”的 Rust 代码
rules-tab-state = 状态
rules-title = 正确协议的规则
rules-none = 没有适用的规则，所以 { $node } 什么也不做。
rules-bug = 这次运行中的缺陷：{ $bug }。
rules-code = 刚才运行的代码
rules-line = 显示这行代码
rules-file = { $file }，第 { $line } 行
rules-flags = 每个“bugs”开关对应一个有缺陷的变体。在正确的协议中，它们都是 false。
medal-solved = 已解开
medal-gold = 以最少步数解开
medal-moves = { $n } 步
medal-moves-par = { $n } 步。用 { $par } 步完成可得金牌。
challenge = 向朋友发起挑战
challenge-link = 这道题的链接
challenge-about = 这个链接会打开这道题，并显示你的成绩（{ $n } 步），但不会透露你的解法。
challenge-about-variation = 这个链接会打开这个步骤，并显示你的成绩（{ $n } 步）。朋友的题目由其姓名决定，可能与你的不同。
challenge-score = 你的朋友用了 { $n } 步
challenge-won = 你赢了，你的朋友用了 { $n } 步。
challenge-tied = 你和朋友打平了。
challenge-lost = 你的朋友只用了 { $n } 步。
fix-attack-running = { $whose ->
    [own] 重放你的攻击……
   *[known] 一个已知的攻击……
}
fix-attack-blocked = { $whose ->
    [own] 它挡住了你的攻击。
   *[known] 它挡住了攻击。
}
fix-attack-skipped = { $whose ->
    [own] 你的攻击无法重放，因为在这个方案下，其中有一步做不了。
   *[known] 攻击无法重放，因为在这个方案下，其中有一步做不了。
}
fix-holds = 守住了！同样的攻击这次失败了。
fix-falls = 又被攻破了。
incident-replay = 真实事故重现
incident-based = 根据真实事故改编
incident-source = 阅读报告
edition-earlier = 这是本课的旧版。
edition-open-new = 打开新一版
edition-new = 这一课在你学过之后有了更新。
edition-open-earlier = 打开之前的进度
edition-title = { $title }（第 { $n } 版）
task-menu = 更多选项
screen-network = 网络
site-search = 搜索
screen-network-is-you = 网络：由你控制
screen-disk = 在磁盘上
screen-memory = 在内存中
screen-frozen = 已冻结
screen-you = 你
screen-left-ms = { $ms } 毫秒
screen-deaf = 收不到 { $nodes }
screen-letter = { $from } 发给 { $to }：{ $words }
screen-choose-node = 选择 { $node }
screen-sentence = { $words }。
screen-held = 现在，{ $from } 发给 { $to } 的一条消息在你手里。
screen-selected = 这条消息从 { $from } 发往 { $to }。它在协议中叫做 { $name }。
screen-moved = 你选择了：{ $words }。
screen-running = 时间在流动，请看网络中的消息。
screen-arrived = { $to } 收到了 { $from } 的消息“{ $words }”。
screen-dropped = 你丢弃了 { $from } 发给 { $to } 的消息。
screen-your-answer = 你的答案：
screen-attack-runs = 这是电脑发起的攻击。
screen-wall = 网络分区切断了两侧之间的所有连接
screen-quiet = 时间暂停了。你可以操作，也可以让时间继续。
screen-stopped = 时间暂停了。让它继续，看看会发生什么。
screen-aim = { $verb }：请选择一张有标记的卡片。
screen-out-of-moves = 这次尝试结束了，但没有达成目标。
screen-missed = 这次没成功
screen-attack-found = 第一次攻击被挡住了，但电脑又找到了另一种攻击。
screen-searching = 电脑正在寻找攻击方法…
screen-hint-more = 更多
screen-hint-close = 收起
screen-read-on = 继续读
screen-read-back = 上一句
screen-let-pass = 放行
screen-tried = 这个答案你已经试过了
screen-hold-next = 截住下一条消息
screen-after-move = 可以再走一步，也可以让时间继续。
screen-incident = { $replay ->
    [1] （真实事故，{ $year } 年）：
   *[other] （类似的真实事故，{ $year } 年）：
}
screen-run-to-news = 运行到下一个变化
screen-run-to-note = 看看接下来
screen-run-to-end = 运行到结束
screen-make-move = 请先操作
screen-choose = 请选择一个答案
screen-try-answer = 试试这个答案
screen-try-another = 换一个答案
screen-watch-attack = 观看这次攻击
screen-part = 第 { $number }/{ $of } 部分
screen-part-done = 你完成了第 { $number } 部分，一共 { $of } 个部分。可以在这里休息一下，下次会从这里继续。
screen-part-next = 开始第 { $number } 部分
fix-holds-so-far = 暂时守住了。
fix-stalls = 它卡住了。
fix-survived-all = 计算机又试了这个局面的 { $n } 种其他走向，没有一种能攻破你的修复。
fix-survived-some = 计算机又试了 { $n } 种办法来攻破你的修复，最后放弃了。这不算证明，但是个好兆头。
screen-attack-found-first = 电脑找到了一种攻击。
take-apart-breaks = 这样就坏了。
take-apart-off = 已关掉：
take-apart-again = 换几条规则
take-apart-choose = 先关掉一条规则
protocol-print = 打印
protocol-code = 真正的代码
protocol-replay = 重放这次故障
protocol-next-rule = 去找下一条规则
protocol-new-rule = 新规则：
protocol-yours = 你的协议
screen-replay = 再玩一次
screen-move-on = { $verb } { $node }
screen-move-aim = { $verb }…
screen-left = 剩 { $n } 次
screen-drawer = 规则等更多内容
screen-aim-link = 哪条链路？请先选择它一端的卡片。
screen-aim-other-end = { $node } 和哪张卡片之间的链路？
screen-aim-client = 由谁发送请求？请选择一张有标记的卡片。
screen-own-request = 其他请求
screen-cross = 换到另一侧
screen-choose-subject = 选择一张卡片或一条消息，查看可用的操作。
task-restart-run = 重新开始
screen-one-event = 前进一个事件
screen-next-event = 运行下一个事件
screen-faster = 加速
screen-hint-new = 新提示
screen-tests-pass = 测试全部通过
screen-goal-reached = 你做到了
screen-subject-messages = 消息
screen-subject-time = 时间
screen-subject-requests = 请求
view-play-modulo = 取模（key mod n）
view-play-ring = 哈希环
view-play-points = 多个点
playground-add = 加入
playground-remove = 移除
playground-keys = 个键
playground-moved = 个键迁移了
playground-points = 每台服务器的点数：
playground-loading = 正在加载哈希环……如果一直没有出现，请检查网络连接并刷新页面。
screen-summary = { $node }：{ $status }
screen-cost = { $messages } 条消息，{ $writes } 次写盘
lecture-back = 后退
lecture-show-answer = 显示答案
lecture-show-solution = 演示一种解法
screen-waits = 等待中
screen-nothing-yet = 暂无内容
screen-stuck = 不会再有事情自动发生了。请再操作一步，或者重新开始。
screen-hint-offered = 有一条新提示。
screen-answered = 已收到回答
screen-idle = 空闲
screen-enough-votes = 已有 { $n } 个，够了
screen-delay = 延迟 { $ms } ms
screen-down = 已停机
details-words = 显示规则、全部事件和各服务器的状态
turn-safe = 所有保证依然成立。
caption-step-start = 你回到了起点
screen-story = 前文
screen-timeline = 时间线
print-run-to = 等这条消息走到半路：
problem-no-moves = 这类操作已经用完了。撤销一步，再试试别的办法。
hand-in-other-edition = 这份作业属于本课的第 { $edition } 版。请用那一版的文件来评分。
index-not-in-unit = “{ $id }”不在任何单元中。请把它加入一个单元，或从这里删除
json-fix-attack = “fix”步骤必须跟在“break”步骤后面；如果它的“keeps”里有性质，也可以跟在“reach”步骤后面。它不能有“start”。请移动它，或者删掉它的“start”
json-fix-holds = 没有任何方案能扛住攻击。请给正确的方案加上 "holds": true
json-take-apart = 拆解协议的步骤需要“start”，并且“keeps”里至少要有一个安全性质
json-reach-score = 在“reach”步骤中，只有谜题才能有“budget”或“par”。请加上 "puzzle": {"{"}{"}"}，或删除它们
json-puzzle-step = 谜题必须是带有“start”和“controls”的“reach”或“break”步骤，而且不能使用手动模式
json-incident-date = “{ $date }”不是日期。请写成 2018-10-21、2018-10 或 2018
json-incident-source = 来源必须是以 https:// 开头的网址
json-stake-source = 每个 stake 需要“shows”或“cases”，但不能两者都有
json-picture = 没有名为“{ $id }”的图片。可用的图片有 { $known }
json-fact = “{ $fact }”不是“节点加事实”的形式。这个协议的事实有 { $known }
prose-bad-name = 请把每个名字单独写一行，例如“- (c1) Ada”。名字最多 { $max } 个字符，节点的名字最多 { $node } 个
prose-missing-name = “{ $name }”没有名字。请在“#### Names”下面加上“- ({ $name }) 它的名字”
prose-incident = 事故需要同时写在 lesson.json 的“incident”和对应小节的“#### Incident”中。请补上缺少的那个
prose-unknown-miss = 在 lesson.json 中，步骤“{ $step }”没有“{ $name }”这个 miss。请把它加入“misses”，或删除这段文字
check-button = 这个按钮用到了“{ $act }”，但“controls”中没有它。请把它加进去
check-solves-itself = 不做任何操作，这道题也会在“{ $label }”（事件 { $event }，{ TIME($us) }）自己解开。请修改它的起点或目标
check-puzzle-par = “par”是 { $par }，但解法有 { $acts } 个操作。请让两者一致，这样才能拿到金牌
solver-summary = { $step }：最短的解法需要 { $moves } 步。找到 { $ways } 种解法，不超过 { $tried } 步的玩法都已试过。乱点 { $tries } 次，胜率为 { $percent }%。
solver-summary-no-win = { $step }：没有找到解法，不超过 { $tried } 步的玩法都已试过。乱点 { $tries } 次，胜率为 { $percent }%。
solver-way = { $moves }
solver-move = “{ $move }”（{ TIME($us) }）
solver-shorter = 有一种解法少于 { $par } 步：{ $way }。请把它作为 solution，或修改谜题让它行不通
solver-misses-solution = 求解器找不到不超过 { $par } 步的解法。如果解法还没获胜，尝试就已结束，请调高“patience-ms”；否则请为它的操作加上按钮
solver-unproved = 这道谜题太大，无法排除少于 { $par } 步的解法。请减少可用的操作，或加上 "par-unproved": true，页面会如实说明
solver-proved = 求解器已证明不存在少于 { $par } 步的解法。请删除“par-unproved”
solver-blind = 乱点的胜率是 { $percent }%。课程的第一道谜题之后，应低于 { $max }%：请提供一些会失败的操作，而且失败的原因值得学习
solver-every-button = 从左到右或从右到左依次按下每个按钮就能获胜。请加一个会导致失败的操作，或者让时机影响结果
check-no-wait = 时间不会为这个操作停下，学生只能靠手速。请把消息加入“hold”并使用“run-to”，或把条件加入“waits”并使用“run-until”
check-over-budget = 这个操作超出了预算。请提高预算，或修改解法
check-miss = 这个 miss 会在“{ $label }”（事件 { $event }，{ TIME($us) }）中断解法。请把条件写得更严格
json-turn-start = “turn”步骤需要“start”。要从新运行的开头开始，请写 []
json-turn-mutant = “turn”步骤运行的是正确的协议。请用“cluster”关掉本课的缺陷变体
json-turn-right = 必须有一个答案是“right”
json-turn-graded = 学生能看到所列答案的 ID，所以这一步不能计分。请去掉“answers”或“graded”
check-turn-never = “start”之后不会发生这个事件。“quorum run”可以打印一次运行的事件
check-turn-event = 没有节点会处理这个事件。请对正在运行的节点使用“deliver”或“fire”
check-turn-answer = 答案“{ $answer }”对这个事件的处理没有什么不同。请去掉它，或换一个事件
check-turn-choice = 节点在这里既不保存也不发送，有缺陷的变体也一样。请换一个事件
check-fix-attack = 这个方案应该能扛住，但“break”步骤的解法仍然能攻破它
check-fix-stalls = 这个方案应该扛得住，但它在“progress”的运行“{ $id }”中卡住了
check-fix-search = 这个方案应该能扛住，但搜索用 { $actions } 个操作攻破了它
check-fix-survives = 这个方案应该被攻破，但搜索访问了 { $states } 个状态，一无所获。请允许别的故障，或用“search-from”从更近的地方开始
track-web = 我开发应用
track-databases = 数据库内部
track-consensus = 共识
track-operations = 我负责值班
track-code = 动手写代码

saved-pdf = 这是 PDF 文件，而这里需要文本文件。
saved-zip = 这是 zip 文件或办公文档，而这里需要文本文件。
saved-rich-text = 这个文件保存成了富文本。请另存为纯文本。
saved-binary = 这是图片或其他二进制文件，而这里需要文本文件。
saved-encoding = 第 { $line } 行有一个字符不是有效的 UTF-8。请把文件另存为 UTF-8（在 Excel 里叫“CSV UTF-8”）。

history-fault = { $place }：{ $why }
history-syntax = 第 { $line } 行第 { $column } 列：{ $why }
history-empty = 历史中没有客户端的操作
history-too-many = 历史中的操作超过 { $max } 个。请把它拆开
history-bad-gzip = 这个压缩文件已损坏，或者解压后超过 { $mb } MB。请自行解压
history-no-model = 缺少 model。请加上 "model": "register"、"kv"、"counter" 或 "lock"，或者使用 --model
history-other-model = 文件中的模型是 "{ $named }"，命令中却是 --model { $wanted }。请去掉其中一个
history-backwards = 返回早于调用。请交换 "call" 和 "return"，或者校正时钟
history-overlaps = 调用时，同一客户端的 { $first } 还没有返回。一个客户端同时只做一件事，所以请给每个线程单独取名
history-long-name = "{ $field }" 长 { $bytes } 字节，上限是 { $max }。请缩短
history-unknown-op = 这个模型的 "{ $field }" 不能是 "{ $op }"。可用的有 { $known }
history-missing = 缺少 "{ $field }"。请补上
history-unwanted = 这个模型的 { $op } 用不到 "{ $field }"。请删除
history-no-return = 有 "result" 却没有 "return"。请补上返回的时间，或者删除结果
history-no-value-read = 已返回的读操作需要 "result"：读到的值，没有值则写 null
history-no-outcome = 已经返回，所以需要 "result"（true 或 false）
history-not-whole = 计数器的 "{ $field }" 必须是 64 位整数
history-cut = 文件提前结束，或者这个事件超过 1 MB。请检查是否缺少括号、引号或值
history-not-edn = 这不是有效的 EDN（{ $why }）。请改正或删除这个事件
history-not-an-event = 这不是事件。事件是含有 value 和 type（invoke、ok、fail 或 info）的映射
history-too-deep = 这个事件的嵌套超过 { $max } 层。请检查是否缺少括号，或者使用更简单的值
history-still-running = 进程 { $process } 的上一个操作还没结束，就发起了新操作。请补上缺少的 ok、fail 或 info
history-not-invoked = 进程 { $process } 结束了一个没有发起过的操作。请补上 invoke，或者删除这个事件
history-not-a-pair = cas 的值必须是 [old new]；如果每个操作都带键，则是 [key [old new]]
history-transactions = 这是一个事务，而这项检查只针对单个操作。请用“quorum serializable”检查事务
history-not-a-transaction = 事务的值必须是读写操作的列表，例如 [["r", "x", 1], ["w", "y", 2]] 或 [["append", "x", 3]]
history-repeated-write = 它和 { $first } 向同一个键写入了相同的值。请让每次写入的值各不相同，才能判断读到的是哪一次
history-strict = 严格可串行化：有一种顺序能解释所有读取，而且与真实时间一致。
history-not-strict = 可串行化，但不是严格可串行化。{ $anomaly }。
history-not-serializable = 不可串行化。{ $anomaly }。
history-maybe-serializable = 不是严格可串行化。{ $anomaly }。
history-undecided = 无法判定：检查步数已达上限，或者事务超过了 { $max } 个。
history-out-of-steps = 无法判定：读取结果中没有环，但搜索写入顺序的步数已达上限。
history-broken = 不满足线性一致。这个操作返回之后，就不再有任何合法的顺序：{ $call }
history-title = { $file } 中的操作
history-none = 把历史文件拖到本页面：Jepsen 的 history.edn、history.txt 或 JSON，或者操作列表。不会上传任何内容。
history-check = 检查历史
history-about = 每个客户端占一行，每根横条从调用延伸到返回。数字表示最长的合法顺序。历史较长时只显示一部分。
history-key = 这些操作针对的键是“{ $key }”。
history-rank = 在合法顺序中排第 { $n } 位

hand-in-other-file = { $why }请让学生提交点击“交作业”得到的文件。
hand-in-is-code = 这是 JavaScript 代码。请让学生提交点击“交作业”得到的文件，其中含有代码。
hand-in-is-lesson = 这是课程的副本，不是学生的作业。请让学生提交点击“交作业”得到的文件。
hand-in-is-run = 这只是一次保存下来的运行。请让学生提交点击“交作业”得到的文件。
hand-in-no-link-found = 这个文件里既没有作业，也没有作业链接。请让学生提交点击“交作业”得到的文件。
hand-in-bad-zip = 这个 zip 文件已损坏、已加密，或者使用了少见的压缩方式。请重新下载，或者自行解压。
hand-in-deep-zip = 这个 zip 文件外面还套着三层 zip。请自行解压。
hand-in-too-many = 文件超过 { $files } 个，或者解压后超过 { $mb } MB。请分批评分。
hand-in-other-student = 文件中的姓名是“{ $name }”，上传者却是 { $uploader }。请用你在 Gradescope 中的姓名提交自己的作业。如果那里的姓名用的是另一种文字（例如拼音），请在“交作业”中再填上你的 Gradescope 邮箱。
hand-in-student = 学号或邮箱（选填）
hand-in-code-solved = 已解出，附有你的代码
hand-in-code-changed = 已解出，附有通过测试的代码和之后的修改
hand-in-code-open = 尚未通过，附有编辑器中的代码
file-is-code = { $file } 是 JavaScript 代码。要在实验中使用，请打开实验，再从编辑器的菜单中选择这个文件。
grades-student-id = 学号或邮箱
grades-other-files = 按这名学生最好的一份计分。其余文件：{ $files }。
grades-same-id = 另一份作业也填了学号或邮箱“{ $id }”。
grades-other-uploader = 文件中的姓名是“{ $name }”，上传者却是 { $uploader }，所以不得分。如果两者是同一名学生，请手动录入它的分数：{ $points }。
roster-about = 再加上从 Canvas 或 Moodle 导出的成绩册（CSV 文件），每份成绩就能对应到正确的学生。
roster-loaded = { $file } 中有 { $n } 名学生。
roster-choose = Canvas 中的作业
roster-choose-later = 导入时再选择
roster-several = { $files } 都可能是名单。请只添加其中一个。
roster-spreadsheet = 这是电子表格，但名单必须是 CSV 文件。请导出或另存为 UTF-8 编码的 CSV。
roster-too-large = 名单太大，上限是 { $mb } MB、{ $rows } 行。请删除成绩列，或者按班级分别导出。
roster-open-quote = 第 { $line } 行有一个引号没有闭合。请删除它，或者重新导出名单。
roster-no-columns = 开头几行里找不到姓名和学号的列标题。请从 Canvas 或 Moodle 导出成绩册，或者把两列分别命名为“姓名”和“学号”。
roster-no-id = 名单有这些列：{ $found }，但没有一列是能识别的学号标题。请把学号那一列命名为“{ $title }”。
roster-no-name = 名单有这些列：{ $found }，但没有一列是能识别的姓名标题。请把姓名那一列命名为“{ $title }”。
roster-empty = 名单的列标题下面没有学生。请选上所有小组或班级，重新导出。
roster-no-assignments = 名单中没有作业。请先在 Canvas 中发布作业，再导出成绩册。
roster-assignment = “{ $name }”必须恰好出现在一项作业的标题中。请从 { $known } 中选择。
import-left-out = 以下作业不在导入文件中：
import-not-graded = 这个文件没有成绩，原因见备注。
import-twice = 另一份作业也对应同一个账号。请核对这两份作业，再手动录入成绩。
import-unknown = 无法确定“{ $name }”是名单中的哪名学生。请检查名单，或者手动录入成绩。
import-other-id = 姓名是“{ $name }”，但学号或邮箱“{ $id }”属于 { $owner }。请手动录入成绩。
import-no-key = 名单中没有只属于 { $name } 的可用学号或邮箱。请更正名单，或者手动录入成绩。
import-no-id = 这名学生没有填写学号或邮箱，而 Moodle 需要它。请添加名单。
import-other-kind = “{ $id }”与多数学生填写的不是同一类，而 Moodle 只认一类。请添加名单。
import-absent = 以下学生没有对应的作业：{ $names }。
import-anonymous = 所有文件的姓名都与上传者不符，小组作业或匿名评分就会这样。因此无法发现冒用同学文件的情况。
import-map = 在 Moodle 中，请把“SIS User ID”映射到名单里名为“{ $column }”的字段。
import-scaled = 分数已按“{ $title }”的满分 { $points } 换算。
import-unscaled = 分数未经换算，因为“{ $title }”或这节课没有满分。
import-no-assignment = Canvas 会询问这是哪项作业，分数也未经换算。添加它的成绩册并选择作业，就可以避免。
import-unchecked = 这些学号或邮箱是学生自己填的，只要错一个，Moodle 就会拒绝整个文件。请添加名单来核对。
import-lost-zeros = 名单里的学号似乎丢掉了开头的零：名单里是“{ $id }”，学生填的却是“{ $typed }”。Moodle 会拒绝这个文件。请重新导出名单，不要用电子表格软件保存它。
import-only-names = { $names } 没有学号或邮箱。Canvas 会按姓名查找，但不要把这个文件导入 Moodle。请先添加名单。
grades-same-code = { $step }：有 { $n } 名学生提交了同样的代码。
grades-solution = { $step }：学生看过参考答案（自报）。
grades-progress = 已评分 { $n }/{ $of } 个文件……
grades-ungraded = 无法评分的文件：{ $n } 个。
grades-import = 下载供 Canvas 或 Moodle 导入的文件
grades-watch = 观看运行
grades-later-code = 代码通过测试后，学生又做了修改。按较好的版本计分。
storage-frame = 在嵌入的页面中，这个浏览器退出时会删除你的作业。
storage-week = 如果你一周没有回来，这个浏览器会删除你的作业。
storage-save = 下载备份
storage-tab = 在标签页中打开
unit-own = 你的课程
unit-own-about = 教师添加的课程。
history-running = 正在检查历史……
history-unknown-format = 这不是历史文件。如果来自 Jepsen 测试，请使用 history.edn 或 history.txt
history-other-key = 这个操作的 ok 与 invoke 的键不同。请改正其中一个
history-other-value = 这次写入的 ok 与 invoke 的值不同，无法确定写入了什么。请改正其中一个
history-other-workload = 这是“{ $name }”工作负载，这里不支持。请使用 Jepsen 或 Maelstrom 中对应的检查器
history-single-operations = 这些是单个操作，而这项检查只针对事务。请使用“quorum linearizable”
history-no-process = 无法确定这个操作何时开始。请为它补上 invoke，并给每个事件加上 process
history-mixed-key = 键 { $key } 同时用了“w”和“append”。寄存器和列表请使用不同的键
history-empty-file = 文件是空的。请检查测试是否在写出历史之前就停止了
history-nothing-committed = 没有任何客户端得知事务已提交，所以这段历史无法说明隔离性。请检查事务失败的原因
history-nothing-succeeded = 没有任何操作成功，所以这段历史无法说明一致性。请检查客户端为何没有得到回复
history-unknown-start = 初始值未知：没有任何写入，而第一次读取返回了 { $value }。如果这就是初始值，请在命令行用 --initial 指定
history-versioned = { $call }（版本 { $version }）
history-serializable = 可串行化：有一种顺序能解释所有读取。
isolation-title = 哪些隔离级别允许这段历史？
isolation-strictly-serializable = 严格可串行化
isolation-strictly-serializable-rule = 有一种顺序能解释所有读取，且与真实时间一致。
isolation-serializable = 可串行化
isolation-serializable-rule = 有一种顺序能解释所有读取。
isolation-snapshot-isolation = 快照隔离
isolation-snapshot-isolation-rule = 事务读取快照，并发的事务不写同一个键。
isolation-read-committed = 读已提交
isolation-read-committed-rule = 事务只读取和覆盖已提交的值。
isolation-no = 不允许
isolation-unknown-starts = 未知：文件没有说明每个事务何时开始
cycle-about = 每个事务都必须排在下一个之前，而最后一个又必须排在第一个之前。没有任何顺序能做到。
cycle-ww = 先写入（ww）
cycle-wr = 写入被读到（wr）
cycle-rw = 没读到写入（rw）
cycle-real-time = 真实时间
anomaly-with-code = { $name }（{ $code }）
anomaly-assumed = { $steps }。历史没有显示这些写入的完整顺序，但换成其他顺序也都会形成环
anomaly-duplicate-item = 元素重复
anomaly-incompatible-order = 顺序不相容
anomaly-missing-item = 元素缺失或错位
anomaly-write-cycle = 写循环
anomaly-nonadjacent = 快照相互矛盾
transaction-r = { $who } 从键 { $key } 读到 { $value }
transaction-w = { $who } 向键 { $key } 写入 { $value }
transaction-append = { $who } 向键 { $key } 追加 { $value }
dependency-missed = { $first }，没有看到 { $second }
dependency-before = { $first }，之后 { $second }
bad-read-garbage = { $read }，但没有事务向它写入过 { $value }
bad-read-duplicate = { $read }，其中 { $value } 出现了两次
bad-read-order = { $other }，而 { $read }，两者看到的顺序不同
bad-read-missing = { $read }，但在追加 { $value } 之前，{ $other }
bad-read-aborted = { $read }，但 { $other } 之后失败了
bad-read-intermediate = { $read }，但在同一个事务中，继 { $value } 之后 { $other }
bad-read-future = { $read }，但直到后来 { $other }
bad-read-own = { $other }，随后却是 { $read }
grades-other-names = 这些文件中的姓名不一致：{ $names }。

## 课程编辑器

editor = 课程编辑器
editor-write = 编写课程
editor-how-play = 打开沙盒，选择一个协议和一个有缺陷的变体。亲手让它出错，或者让搜索找出一次出错的运行。
editor-how-capture = 点击“教学”，再点击“做成谜题”。
editor-how-write = 写好文字，添加修复步骤和问题，然后把链接发给学生。
editor-how-copy = 也可以从任何一节课开始：打开课程，点击“教学”，再点击“编辑副本”。
editor-capture = 做成谜题
editor-capture-about = 学生会得到同样的集群，并且要造成和你一样的结果。接下来，你可以选择起点、目标和允许的操作。
editor-capture-new = 新建课程
editor-capture-add = 加到“{ $title }”中
editor-capture-code = 你自己代码的运行不能做成谜题。请改为编辑某个实验的副本。
editor-new-title = 我的课程
editor-edit = 编辑这节课
editor-edit-copy = 编辑副本
editor-copy-of = 编辑“{ $title }”的副本
editor-student-copy = 这是给学生的副本，其中没有解法。请打开原始文件。
editor-damaged = 这份草稿已损坏。请把下载过的副本拖到页面上。
editor-no-storage = 这个浏览器无法保存草稿。请允许本站存储数据，或删除一份旧草稿。
editor-drafts = 你的草稿
editor-drafts-about = 草稿只保存在这个浏览器中。想要保留的，请下载下来。
editor-delete = 删除
editor-deleted = 你删除了“{ $title }”。
editor-undo = 撤销
editor-redo = 重做
editor-preview = 预览
editor-preview-about = 学生看到的就是这样。可以试一试。
editor-no-preview = 课程目前无法显示
editor-assign = 布置
editor-unchecked = 课程还没有通过检查。请关闭此窗口，查看表单下方的提示。
editor-keep = 只要草稿还在，这个浏览器就能给课程评分，所以也请下载一份含解法的副本。布置之后，请不要再改动步骤。
editor-folder = 如需使用文本编辑器，请把这些文件保存到名为 { $id } 的文件夹中
editor-embed-step = 只嵌入这个步骤的 HTML
editor-language = 这些文字的语言
editor-working = 正在计算……
editor-checking = 正在检查课程……
editor-works = 已保存。每个步骤都能正常运行。
editor-not-saved = 这个浏览器无法保存你的修改。请点击“布置”并下载课程。
editor-in-step = 第 { $n } 步：
editor-empty-answer = 有一个答案还没有文字。
editor-steps = 步骤
editor-lesson = 标题、名字和看板
editor-up = 上移
editor-down = 下移
editor-duplicate = 复制一份
editor-remove = 移除
editor-add = 添加步骤
editor-choose = 请选择……
editor-another-run = 再运行一次
editor-kind-reach = 谜题
editor-kind-fix = 修复
editor-kind-quiz = 问题
editor-kind-predict = 预测
editor-kind-turn = 轮到你了
editor-kind-do = 演示
editor-kind-watch = 观察
editor-kind-hunt = 搜索
editor-kind-write = 代码
editor-add-fix = 修复：选出能挡住攻击的改动
editor-add-quiz = 问题：选出正确答案
editor-add-predict = 预测：猜这次运行的结局
editor-add-reach = 谜题：用这次运行再做一个
editor-add-turn = 轮到你了：扮演一个节点
editor-add-do = 演示：按下按钮播放这次运行
editor-add-watch = 观察：看接下来发生什么
editor-add-hunt = 搜索：让计算机找出缺陷
editor-add-write = 代码：编写能通过测试的服务器
editor-title = 标题
editor-text = 正文
editor-summary = 用一句话介绍课程
editor-minutes = 所需分钟数
editor-end = 最后一页（可选）
editor-intro = 学生首先读到的内容
editor-goal-text = 用你自己的话描述目标
editor-hint = 提示（可选）
editor-then = 结束时的解释（可选）
editor-view = 舞台显示的内容
editor-view-default = 默认视图
editor-none = 无
editor-as-written = 保持课程中的写法
editor-on = 开
editor-off = 关
editor-start = 起点
editor-start-before = 在此之前：{ $action }
editor-start-last = 在最后一个操作之后
editor-goal = 目标
editor-goal-break = 破坏这项保证：“{ $property }”
editor-turn = 要应对的事件
editor-moves = 允许的操作
editor-budget = 次数上限
editor-hold = 遇到这些消息时，时间会等待
editor-hold-all = 全部
editor-no-waits = 在这个步骤中，时间不会等待，学生需要自己暂停并操作。
editor-buttons = 按钮
editor-add-button = 添加按钮
editor-contract = 要实现的服务
editor-starter = 学生拿到的初始代码，必须至少有一项测试不通过。
editor-solution = 你的解答，必须通过测试。
editor-ways = 获胜的方法
editor-blind = 随机操作的获胜率为 { $percent }%。
editor-action = { $verb }：{ $what }
editor-action-request = { $client } 发送“{ $request }”
editor-action-during = 在“{ $what }”的中途崩溃
editor-verb-deliver = 送达
editor-verb-drop = 丢弃
editor-verb-duplicate = 重复
editor-verb-delay = 延迟
editor-verb-disconnect = 关闭连接
editor-verb-invoke = 发送请求
editor-verb-crash = 崩溃
editor-verb-restart = 重启
editor-verb-pause = 暂停
editor-verb-resume = 恢复
editor-verb-isolate = 隔离
editor-verb-rejoin = 重新连接
editor-verb-cut = 切断链路
editor-verb-heal = 修复链路
editor-verb-wipe = 清空磁盘
editor-verb-fire = 触发定时器
editor-verb-clock = 调整时钟
editor-question = 问题
editor-answer = 答案 { $n }
editor-answer-text = 学生读到的文字
editor-why = 为什么对或错（可选）
editor-right = 这是正确答案
editor-add-answer = 添加答案
editor-ask-predict = 下面的情况会发生吗？{ $goal }
editor-yes = 会
editor-no = 不会
editor-ask-fix = 什么能挡住你的攻击？
editor-fix-about = 请用你自己的话描述每个修复，别让正确答案太显眼。
editor-no-points = 只有谜题和代码计分。成绩表也会列出学生的首次作答，但这些无法核实。
editor-fix = 改动的内容
editor-fix-nothing = 什么都不改。
editor-fix-correct = 使用正确的协议。
editor-fix-variant = 使用这样的版本：{ $bug }。
editor-fix-without = 使用这样的版本：改变“{ $bug }”这一点。
editor-fix-setting = 把“{ $setting }”设为 { $value }。
editor-holds = 正确：它经受住了攻击和搜索
editor-falls = 错误：它仍然会被攻破
editor-names = 名字
editor-names-about = 给节点、消息和请求起个故事里的名字，比如把 c1 叫作 Ada。
editor-short-name = （最多 { $n } 个字）
editor-picture = 图片
editor-picture-of = { $id } 的图片
editor-stakes = 看板
editor-stakes-about = 看板展示故事中的人在意的东西。它画在舞台上方，保证被破坏时它也随之损坏。
editor-stake-n = 看板 { $n }
editor-add-stake = 添加看板
editor-stake = 在意的东西
editor-stake-cases = 保证是否成立
editor-stake-safe = 完好
editor-stake-lost = 受损
editor-case = 文字 { $n }
editor-shows = 显示的内容
editor-style = 绘制方式
editor-style-value = 一个值
editor-style-count = 相应数量的图片
editor-style-list = 一个列表
editor-picture-ballot = 选票
editor-picture-bank = 银行
editor-picture-bolt = 闪电
editor-picture-book = 书
editor-picture-box = 箱子
editor-picture-cart = 购物车
editor-picture-chat = 聊天
editor-picture-clock = 时钟
editor-picture-coin = 硬币
editor-picture-crown = 王冠
editor-picture-door = 门
editor-picture-file = 文件
editor-picture-flask = 烧瓶
editor-picture-heart = 心
editor-picture-key = 钥匙
editor-picture-lock = 锁
editor-picture-pizza = 披萨
editor-picture-ring = 环
editor-picture-scales = 天平
editor-picture-shop = 商店
editor-picture-sushi = 寿司
editor-picture-ticket = 门票
author-no-run = 这次运行中还没有发生任何事。请先播放，或在舞台上做些操作。
author-no-attack = 这需要一个破坏保证的谜题。请先选中这样的步骤。
author-no-move = 没有留给学生的操作了。请选择更早的起点。
author-no-goal = 从这个起点开始，运行没有达成任何目标。请选择更早的起点，或运行得更久一些。
author-no-step = 这次运行不能做成步骤：{ $why }。请试试更短的运行。
author-no-turn = 在这次运行中，没有节点需要做决定。请运行得更久一些。
author-no-win = 这样的话，谜题无法获胜。请允许更多操作，或撤销这次修改。
author-no-search = 小规模的搜索找不到这个缺陷。请试试服务器更少的运行。
author-no-fix = 必须有一个修复能挡住攻击，而且搜索要能攻破其余的修复，但这次没有做到。请选择其他修复，或用有缺陷的变体和更少的服务器再运行一次。

# 实用拜占庭容错。
pbft = PBFT
pbft-try-1 = n1 和 n5 是同一个叛徒。切断 c1 与 n5、c2 与 n1 之间的链路，再让两个客户端都写入。你能让两个诚实副本产生分歧吗？
pbft-try-2 = 让两个分身都崩溃，再发送一个请求。谁成了主节点？
pbft-try-3 = 选择四台服务器、没有叛徒，数一数一个请求要多少条消息。七台服务器时又是多少？
pbft-mutant-quorum-2f-plus-1 = 即使副本多于 3f + 1 个，法定人数仍是 2f + 1
pbft-mutant-counts-repeats = 副本会重复计算同一个发送者的投票
pbft-mutant-no-commit-phase = 副本一准备好就执行请求
pbft-mutant-ignores-certificates = 新视图不重新提议已准备的请求
pbft-mutant-believes-one-reply = 客户端相信第一个回复，而叛徒可能在提交之前就作答
pbft-setting-traitors = 叛徒数（每个占两台服务器）
pbft-setting-lies = 叛徒在提交之前就作答
pbft-agreement = 诚实副本按相同顺序执行
pbft-same-order = 已取得一致的序号：{ $count } 个
pbft-disagree = { $replica } 在第 { $sequence } 号执行了“{ $operation }”，另一个诚实副本执行的却是“{ $first }”
pbft-linearizable = 存储满足线性一致
pbft-answers-fit = 所有回复都像是出自同一份数据
pbft-look-request = Request
pbft-look-pre-prepare = PrePrepare
pbft-look-prepare = Prepare
pbft-look-commit = Commit
pbft-look-reply = Reply
pbft-look-view-change = ViewChange
pbft-look-new-view = NewView
pbft-look-status = Status
pbft-look-catch-up = CatchUp
pbft-view-replicas = 副本
pbft-view-replicas-about = 每台服务器处理每个序号的进度。
pbft-view-picture-about = 每个诚实的副本为它最先听到的提议投票，足够多的服务器同意后就执行它。
pbft-honest = 诚实
pbft-caught-up = 照抄了结果
pbft-board-accepted = 已接受
pbft-board-prepared = 已准备
pbft-board-executed = 已执行
pbft-numbered = { $sequence }：{ $operation }
pbft-in-view = 视图 { $view }
pbft-traitor = 会撒谎
pbft-twin = 以 { $name } 的名义签名
pbft-changing = 要求更换主节点
pbft-prepared = 已准备 { $operation }
pbft-accepted = 已接受 { $operation }
pbft-primary = 主节点
pbft-backup = 备份节点
pbft-proposes = { $node } 提议把“{ $operation }”作为第 { $sequence } 项决定
pbft-accepts = { $node } 投票支持把“{ $operation }”作为第 { $sequence } 项决定
pbft-rejects = { $node } 已为第 { $sequence } 项决定投过票，所以拒绝“{ $operation }”
pbft-is-prepared = { $node } 看到“{ $operation }”的票数够了
pbft-executes = { $node } 执行第 { $sequence } 项决定：“{ $operation }”
pbft-leaves = { $node } 不再等待，要求第 { $view } 次更换主节点
pbft-enters = { $node } 完成第 { $view } 次更换，新的主节点是 { $primary }
pbft-believes = { $node } 收到了足够多的相同回复：“{ $answer }”
pbft-rules-state = 副本在磁盘上保存自己的视图、在该视图中接受的提议、已准备的提议，以及执行过的请求；在内存里保存其他副本的投票和等待中的请求。有 n 个副本、至多 f 个叛徒时，法定人数要大于 (n + f) / 2。例如，4 个副本中至多有 1 个叛徒时，法定人数是 3。
pbft-rule-request = 请求。
pbft-rule-request-about = 如果客户端的请求已经执行过，就重发回复。否则记下它，并启动计时器。作为备份节点，把它转给主节点。
pbft-rule-pre-prepare = 预准备。
pbft-rule-pre-prepare-about = 作为主节点，给每个新请求分配下一个序号，保存这个提议，再发给所有备份节点。提议本身也算作自己的一票。
pbft-rule-prepare = 准备。
pbft-rule-prepare-about = 作为备份节点，在当前视图中，每个序号只接受主节点的第一个提议。保存它，再向其他所有副本发送 Prepare。
pbft-rule-commit = 提交。
pbft-rule-commit-about = 自己接受的提议得到法定人数的不同副本投票后，就进入“已准备”状态。PrePrepare 和自己的一票都算在内。保存这个状态，再向其他所有副本发送 Commit。
pbft-rule-execute = 执行。
pbft-rule-execute-about = 自己已准备，且收到的 Commit（算上自己的）达到法定人数，就在之前的请求都执行完后执行该请求，并回复客户端。
pbft-rule-view-change = 视图切换。
pbft-rule-view-change-about = 如果请求或新视图迟迟没有结果，就停止投票，要求进入下一个视图。报告自己执行到了哪里，以及之后已准备的提议。每有一个视图失败，超时就加倍。
pbft-rule-join = 加入。
pbft-rule-join-about = 保留其他副本的报告。如果有 f + 1 个副本要求进入更新的视图，就不等自己超时，直接加入。
pbft-rule-new-view = 新视图。
pbft-rule-new-view-about = 作为下一任主节点，把达到法定人数的报告发给所有备份节点。随后每个副本为报告中每个未定的序号重新投票：投给在最高视图中已准备的请求，空洞处则投给空操作。
pbft-rule-resend = 重发。
pbft-rule-resend-about = 只要还有没完成的工作，就定期重发自己的投票或报告，并告诉其他副本自己的进度。
pbft-rule-catch-up = 追赶。
pbft-rule-catch-up-about = 如果别的副本落后了，就把它错过的视图和已执行的请求发给它。自己收到这样的请求，就执行它们。本模型直接相信这些请求，真实的副本则需要证据来证明它们已经提交。
pbft-rule-traitor = 叛徒。
pbft-rule-traitor-about = 作为叛徒，你是用同一个名字签名的两台服务器，各投各的票。还没准备好就发送 Commit。如果设置允许，还提前回复客户端。
pbft-rule-client = 客户端。
pbft-rule-client-about = 把请求发给主节点，超时后发给所有副本。有 f + 1 个不同的副本给出同一个回答，才接受这个回答。

pbft-letter-request = { $command }
pbft-letter-pre-prepare = 我提议：{ $item }
pbft-letter-prepare = 我投给：{ $item }
pbft-letter-commit = Commit：我看到票数够了
pbft-letter-reply = { $answer ->
    [ok] 完成
   *[other] 结果：{ $answer }
}
pbft-letter-view-change = 换掉主节点！
pbft-letter-new-view = 我是新的主节点
pbft-letter-status = 我漏掉什么了吗？
pbft-letter-catch-up = 你错过了：{ $item }

# The Chubby lock service.
chubby = Chubby
chubby-try-1 = 让 c1 发送两次“get x”。第二次读取需要几条消息？
chubby-try-2 = 让 c1 读取 x，隔离 c1，再让 c2 发送“put x 1”。这次写入要多久？
chubby-try-3 = 为 c1 输入“lock”，再让两个副本崩溃。等 c1 进入危险期后重启它们。c1 还保得住锁吗？
chubby-setting-ttl = 会话租约（毫秒）
chubby-setting-grace = 宽限期（毫秒）
chubby-setting-lock-delay = 锁延迟（毫秒）
chubby-setting-fencing = 计数器检查序列号
chubby-setting-counter = 最后一台服务器是“increment”用的计数器
chubby-setting-work = 每次递增的工作时间（毫秒）
chubby-mutant-unrecorded-readers = 不记录只读的会话，因此新的主节点不会等它们
chubby-mutant-ignores-sequencer = 计数器不检查序列号，因此会接受前任持有者的写入
chubby-mutant-writes-before-invalidation = 写入不等客户端从缓存中删除该文件
chubby-mutant-forgets-leases = 新的主节点把所有租约都当作已到期
chubby-linearizable = 读取绝不陈旧，即使来自缓存
chubby-client-lease-ends-first = 客户端的租约比主节点记录的租约先到期
chubby-no-lost-update = 没有更新丢失
chubby-answers-fit = 即使文件只有一份，也能给出目前的所有回复
chubby-leases-fit = 每个依赖租约的客户端都还有会话
chubby-limit-counter = 锁所保护的计数器只存放在一台服务器上。
chubby-limit-clients = 副本不转发调用，所以客户端必须能连上主节点。
chubby-limit-disk = 在本模型中，丢失磁盘的副本会立即参与投票，尽管它已忘记自己的承诺。
chubby-limit-majority = 副本少于三个时，每一个都不可缺少。
chubby-lease-outlives-session = { $client } 仍依赖自己的租约，但它的会话已经结束
chubby-look-call = 调用
chubby-look-reply = 回复
chubby-look-wait = 等待
chubby-look-keep-alive = KeepAlive
chubby-look-lease = 租约
chubby-look-invalidation = 失效通知
chubby-look-not-master = 不是主节点
chubby-look-wrong-epoch = 纪元不对
chubby-look-expired = 已过期
chubby-look-read = Read
chubby-look-value = Value
chubby-look-write = Write
chubby-look-written = Written
chubby-look-fenced = Fenced
chubby-cell = Chubby 单元
chubby-view-picture-about = 每个副本上的文件，以及每个客户端缓存里的拷贝。写入要等到缓存中的拷贝全部失效。
chubby-picture-lock = 锁
chubby-picture-waits = 必须等待
chubby-master = 主节点
chubby-master-waits = 主节点，等待 { $client }
chubby-master-locked = 主节点，锁：{ $client }
chubby-master-delays = 主节点，锁延迟中
chubby-epoch = 纪元 { $epoch }
chubby-era = { $node } 是主节点
chubby-no-session = 未登录
chubby-in-jeopardy = 处于危险期
chubby-waits = 等待：{ $request }
chubby-has-lock = 持有锁
chubby-cache-empty = 缓存：空
chubby-cache = 缓存：{ $files }
chubby-sequencer = 锁 { $sequencer }
chubby-view-sessions = 会话
chubby-view-sessions-about = 各副本何时是主节点，各客户端何时持有租约或处于危险期。
chubby-lane-failover = 故障转移
chubby-lane-lease = 租约
chubby-new-epoch = { $node } 成为纪元 { $epoch } 的主节点，并给每个会话一份完整的租约
chubby-serves = { $node } 不必再等任何客户端，开始处理请求
chubby-resigns = { $node } 不再是主节点，丢弃了所有租约和缓存记录
chubby-invalidates = { $node } 暂缓 { $writer } 的写入，因为 { $reader } 可能缓存了该文件
chubby-lease-ends = 按 { $node } 的时钟，{ $client } 的租约已到期
chubby-ends-session = { $node } 结束了 { $client } 的会话
chubby-opened = { $node } 有了会话
chubby-jeopardy = { $node } 的租约已到期，于是清空缓存并阻塞所有调用
chubby-safe = { $node } 重新得到租约，会话安全了
chubby-expired = { $node } 的会话已过期
chubby-flushes = { $node } 得知换了主节点，清空缓存
chubby-drops = { $node } 从缓存中删除 { $files }
chubby-caches = { $node } 缓存了 { $file }
chubby-reads-cache = { $node } 从缓存读取 { $file }
chubby-acquires = { $node } 拿到了锁，序列号为 { $sequencer }
chubby-rules-state = 多副本数据库保存文件、会话、锁及其代数，还有纪元。每个会话的租约，以及该会话可能缓存了哪些文件，只在主节点的内存里。客户端在内存里保存缓存和自己对租约的估计。
chubby-rule-log = 日志。
chubby-rule-log-about = 作为副本，用 Multi-Paxos 与其他副本就数据库的每次修改达成一致。领导者在持有主节点租约期间就是主节点。
chubby-rule-master = 唯一的主节点。
chubby-rule-master-about = 只在持有主节点租约时为客户端服务，否则就把自己所知的主节点告诉客户端。作为主节点，拒绝来自其他纪元或已结束会话的消息。
chubby-rule-keep-alive = KeepAlive。
chubby-rule-keep-alive-about = 作为主节点，把每个新会话记入数据库。暂不回复会话的 KeepAlive，等租约快到期时再延长租约并回复。如果有失效通知要发，或者这条 KeepAlive 标明紧急，就立即回复。
chubby-rule-read = 读取。
chubby-rule-read-about = 作为主节点，用自己的数据库回答，并记下该会话缓存了这个文件。如果有对该文件的写入在等待，照样回答，但不允许缓存。
chubby-rule-write = 写入。
chubby-rule-write-about = 作为主节点，向每个可能缓存了该文件的会话发送失效通知。等它们都已确认或结束，再把写入放进日志。执行之后回复。
chubby-rule-lock = 锁。
chubby-rule-lock-about = 作为主节点，通过日志授予和释放锁。每授予一次，锁的代数就增大，这个代数就是持有者的序列号。如果持有者的会话过期，要等锁延迟过去才能再次授予。
chubby-rule-expire = 过期。
chubby-rule-expire-about = 作为主节点，会话的租约一到期，就通过日志结束它。该会话随即失去锁，写入也不再等它。
chubby-rule-failover = 故障转移。
chubby-rule-failover-about = 作为新的主节点，开始新纪元，给每个会话一份完整的租约，并让它们清空缓存。在它们全部确认或结束之前，不处理任何调用。
chubby-rule-session = 会话。
chubby-rule-session-about = 作为客户端，始终保持有一条 KeepAlive 在主节点等待回复。收到回复后，删除已失效的文件，把租约估计得比主节点的稍短，再发下一条。收不到回复就换下一个副本。
chubby-rule-call = 调用。
chubby-rule-call-about = 作为持有租约的客户端，能从缓存读就从缓存读。其余请求都发给主节点，反复发送，直到得到回答。如果主节点允许，就缓存读到的内容。
chubby-rule-jeopardy = 危险期。
chubby-rule-jeopardy-about = 租约一到期，就清空缓存，阻塞所有调用和工作。如果宽限期结束时仍没有新租约，或者主节点告知会话已结束，就放弃会话和锁。
chubby-rule-fence = 序列号。
chubby-rule-fence-about = 作为锁的持有者，每次读写计数器都带上序列号。作为计数器，保存见过的最大序列号，并拒绝更小的序列号，除非这项检查已关闭。

chubby-letter-call = 写入“{ $item }”
chubby-letter-call-otherwise = { $operation ->
    [acquire] 我要这把锁
    [release] 我释放锁
   *[other] 请求：{ $operation }
}
chubby-letter-reply = { $answer ->
    [done] 完成
    [file] { $contents ->
        [none] 没有这个文件
       *[other] 是 { $contents }
    }
   *[other] 锁归你了
}
chubby-letter-wait = 请等待
chubby-letter-keep-alive = 请为我续租
chubby-letter-lease = 丢掉缓存的“{ $invalidated-first }”
chubby-letter-lease-otherwise = 给你新的租约
chubby-letter-not-master = 去问 { $master }
chubby-letter-wrong-epoch = 现在是纪元 { $epoch }
chubby-letter-expired = 你的会话已过期
chubby-letter-prepare = 请承诺 { $ballot }
chubby-letter-promise = 我承诺
chubby-letter-accept = 请接受槽位 { $slot }
chubby-letter-accepted = 我接受槽位 { $slot }
chubby-letter-chosen = 这些已选定
chubby-letter-refuse = 不行，我已承诺 { $promised }
chubby-letter-heartbeat = 我还是领导者
chubby-letter-progress = 听到了
chubby-letter-read = 计数是多少？
chubby-letter-value = 是 { $value }
chubby-letter-write = 改成 { $value }
chubby-letter-written = 已保存
chubby-letter-fenced = 你的序列号太旧了
chubby-card-timer-lease = 租约
chubby-card-timer-grace = 宽限期

# Multi-Paxos.
multi-paxos = Multi-Paxos
multi-paxos-try-1 = 给两个客户端各一条命令，再丢弃第一个槽位的 Accept。第二条命令会怎样？
multi-paxos-try-2 = 在领导者还有空洞时让它崩溃。下一任领导者会往空洞里放什么？
multi-paxos-try-3 = 隔离一台服务器，发送几条命令，再让它当上领导者。它是怎么赶上的？
multi-paxos-setting-window = 领导者可同时处理的槽位数
multi-paxos-mutant-one-ballot-variable = 接受者只用一个变量存提案编号，因此新的承诺会让旧提案看起来像新的
multi-paxos-mutant-accept-does-not-promise = 接受提案时不提高承诺，因此更旧的提案可以取代它
multi-paxos-mutant-skips-gaps = 即使前面有空洞，服务器也会立刻执行已选定的命令
multi-paxos-mutant-ignores-reports = 即使接受者报告了命令，新领导者也用空操作填满所有未定的槽位
multi-paxos-mutant-needs-all-reports = 只有多数派里的每个接受者都报告了某个槽位的命令，新领导者才保留它
multi-paxos-one-entry-per-slot = 每个槽位只选定一个条目
multi-paxos-same-data = 执行了相同的槽位，数据就相同
multi-paxos-linearizable = 回复满足线性一致性
multi-paxos-gaps-filled = 所有空洞都会被填上
multi-paxos-slots-agree = 目前已选定 { $slots } 个槽位，每个只有一个条目
multi-paxos-chosen-twice = 槽位 { $slot } 先选定了“{ $first }”，后来又选定了“{ $second }”
multi-paxos-data-agrees = 执行到同一槽位的服务器，数据都相同
multi-paxos-data-differs = { $one } 和 { $other } 都执行到了槽位 { $slot }，数据却不同
multi-paxos-answers-fit = 即使数据只有一份，也能给出目前的所有回复
multi-paxos-lacks = { $server } 还没有执行槽位 { $slot }
multi-paxos-all-executed = 所有运行中的服务器都已执行每个已选定的槽位
multi-paxos-limit-deaf = 没有租约时，只能发、不能收的领导者永远不会退位，有同样故障的跟随者则会不断推翻领导者。
multi-paxos-limit-clients = 跟随者不转发请求，所以客户端必须能连上领导者。
multi-paxos-limit-disk = 换了磁盘的服务器忘记了自己的承诺，同一个槽位因此可能选定两个条目。
multi-paxos-look-prepare = Prepare
multi-paxos-look-promise = Promise
multi-paxos-look-accept = Accept
multi-paxos-look-accepted = Accepted
multi-paxos-look-chosen = Chosen
multi-paxos-look-refuse = Refuse
multi-paxos-look-heartbeat = 心跳
multi-paxos-look-progress = 进度
multi-paxos-look-request = 请求
multi-paxos-look-reply = 回复
multi-paxos-ballot = 编号 { $ballot }
multi-paxos-follows = 跟随 { $leader }
multi-paxos-no-leader = 没有领导者
multi-paxos-candidate = 承诺：{ $promises }/{ $needed }
multi-paxos-recovering = 领导者，正在填空洞
multi-paxos-lacks-lease = 领导者，但不是主节点
multi-paxos-leader = 领导者
multi-paxos-era = { $node } 领导
multi-paxos-prepares = { $node } 为从 { $slot } 起的所有槽位发起提案编号 { $ballot }
multi-paxos-promises = { $node } 对编号 { $ballot } 做出承诺
multi-paxos-stays-loyal = { $node } 不理会 { $candidate }，因为主节点的租约可能还没到期
multi-paxos-leads = { $node } 得到多数派的承诺，以编号 { $ballot } 成为领导者
multi-paxos-steps-down = { $node } 得知有更高的提案编号，不再担任领导者
multi-paxos-adopts = { $node } 为槽位 { $slot } 再次提议“{ $entry }”，因为它可能已被选定
multi-paxos-fills-gap = { $node } 为槽位 { $slot } 提议空操作
multi-paxos-proposes = { $node } 为槽位 { $slot } 提议“{ $entry }”
multi-paxos-accepts = { $node } 在槽位 { $slot } 接受“{ $entry }”
multi-paxos-waits-for-gap = { $node } 知道槽位 { $slot } 已选定，但必须等待槽位 { $gap }
multi-paxos-executes = { $node } 执行槽位 { $slot }：“{ $entry }”
multi-paxos-lease-expired = { $node } 的主节点租约到期
multi-paxos-view-slots = 槽位
multi-paxos-view-slots-about = 每台服务器磁盘上的内容。服务器只能执行第一个空洞之前已选定的条目。
multi-paxos-board-promised = 已承诺
multi-paxos-board-in-order = 已选定
multi-paxos-board-after-gap = 被空洞挡住
multi-paxos-board-accepted = 仅已接受
multi-paxos-board-entry = { $slot }：{ $entry }
multi-paxos-board-gap = { $slot }：空洞
multi-paxos-board-proposal = { $slot }：{ $entry }（编号 { $ballot }）
multi-paxos-view-picture-about = 每台服务器的槽位。打勾表示服务器知道该命令已被选定。
multi-paxos-picture-noop = 空操作
multi-paxos-picture-open = 未定
multi-paxos-picture-accepted = 已接受
multi-paxos-picture-chosen = 已选定
multi-paxos-rules-state = 服务器在磁盘上保存一个对所有槽位都有效的承诺、自己用过的最后一个轮次，以及每个槽位上已接受的提案或已选定的条目；在内存里保存自己的角色和存储。领导者还知道每个未定的槽位已被哪些服务器接受。
multi-paxos-rule-prepare = 准备（1a）。
multi-paxos-rule-prepare-about = 如果一段时间没有收到领导者的消息，就选一个更大的提案编号，保存它，并自己先做出承诺。只发一条 Prepare，涵盖从第一个尚不确定是否已选定的槽位起的所有槽位。
multi-paxos-rule-promise = 承诺（1b）。
multi-paxos-rule-promise-about = 收到 Prepare 时，只要没有承诺过更大的编号，就对它的编号做出承诺并存盘。然后报告所询问的槽位上的内容：已选定的条目，以及已接受的提案和接受它们时的编号。
multi-paxos-rule-lead = 接任。
multi-paxos-rule-lead-about = 得到多数派的承诺就成为领导者。在每个未定的槽位，提议报告中编号最大的条目。其余的空洞用空操作填上。
multi-paxos-rule-request = 请求。
multi-paxos-rule-request-about = 如果客户端的命令已经执行过，就重发回答。否则，若自己是领导者，且已执行完前任留下的槽位，就把命令排入队列；若不是领导者，就把自己所知的领导者告诉客户端。
multi-paxos-rule-propose = 提议（2a）。
multi-paxos-rule-propose-about = 作为领导者，把下一个空闲槽位分给队列里的命令，自己先接受，再发送 Accept。不要超出窗口，窗口从第一个未定的槽位算起。
multi-paxos-rule-accept = 接受（2b）。
multi-paxos-rule-accept-about = 收到 Accept 时，只要没有承诺过更大的编号，就对它的编号做出承诺，保存提案，然后回复。如果已经知道该槽位选定了什么，就改为回复那个条目。
multi-paxos-rule-refuse = 拒绝。
multi-paxos-rule-refuse-about = 如果已经承诺过更大的编号，就拒绝请求，并把那个编号告诉发送方。如果自己的编号被拒绝，就成为跟随者。
multi-paxos-rule-choose = 选定。
multi-paxos-rule-choose-about = 一旦多数派接受了自己在某个槽位的提案，它的条目就被选定了。告诉其他服务器。
multi-paxos-rule-execute = 执行。
multi-paxos-rule-execute-about = 已选定的条目可以按任意顺序保存，但必须按槽位顺序执行，遇到第一个空洞就停下。领导者随后回复客户端。
multi-paxos-rule-heartbeat = 心跳。
multi-paxos-rule-heartbeat-about = 作为领导者，发送心跳，并重发没有得到回复的 Accept。跟随者承诺该编号，并回复自己第一个未定的槽位。把它缺少的已选定条目发给它。
multi-paxos-rule-restart = 重启。
multi-paxos-rule-restart-about = 从磁盘读回承诺和各个槽位，执行第一个空洞之前已选定的条目，以跟随者的身份等待。
multi-paxos-rule-client = 客户端。
multi-paxos-rule-client-about = 给每条命令编号，反复发送，直到得到回复。超时后就换下一台服务器。

multi-paxos-letter-prepare = 请承诺 { $ballot }
multi-paxos-letter-promise = { $accepted ->
   *[other] 我承诺，附上我投过的票
}
multi-paxos-letter-accept = 槽位 { $slot } 请接受 { $item }
multi-paxos-letter-accepted = 槽位 { $slot }：我投赞成票
multi-paxos-letter-chosen = 这些已选定
multi-paxos-letter-refuse = 不行，我已承诺 { $promised }
multi-paxos-letter-heartbeat = 我还是领导者
multi-paxos-letter-progress = 我接下来要槽位 { $first-open }
multi-paxos-letter-promise-otherwise = 我承诺
multi-paxos-letter-request = { $item }
multi-paxos-letter-reply = { $answer ->
    [ok] 完成
    [nothing] 它没有值
   *[other] 是 { $answer }
}
multi-paxos-letter-reply-otherwise = { $ask-instead ->
    [none] 我不是领导者
   *[other] 去问 { $ask-instead }
}
multi-paxos-card-disk-promised = { $promised ->
    [none] { "" }
   *[other] 已承诺 { $promised }
}

# Chord.
chord = Chord
chord-try-1 = 让 c1 发送“find 54”，数一数跳数。再关掉指针表，重试一次。
chord-try-2 = 重启还没加入的 n3。哪台服务器最先把它记为邻居？
chord-try-3 = 让 n5 崩溃，看环怎样补上缺口。如果 n5 和 n6 同时崩溃呢？
chord-setting-fingers = 指针表（0 为关闭）
chord-setting-newcomers = 稍后加入的服务器数
chord-setting-period = 稳定化周期（毫秒）
chord-mutant-one-successor = 服务器不保存备用后继
chord-mutant-joins-without-backup = 新服务器只得知自己的后继
chord-mutant-fetches-backup = 新服务器只得知自己的后继，并立即向它询问备用后继
chord-mutant-switches-unasked = 更近的服务器还没回复，就取代了整个后继列表
chord-mutant-answers-from-fingers = 服务器把键之后的第一个指针当作所有者
chord-mutant-keeps-dead-predecessor = 服务器从不用更远的服务器替换已宕机的前驱
chord-mutant-forgets-silent = 服务器不再询问已被替换的后继
chord-limit-links = 运行中的服务器必须能与彼此以及客户端通信。

# Properties
chord-live-successor = 一次崩溃不会让任何服务器失去全部后继
chord-none-stranded = 每台服务器的后继列表里都有运行中的服务器
chord-stranded = { $node } 的后继列表已全部宕机（共 { $down } 台宕机）
chord-no-skipped-owner = 查找不会跳过从未崩溃的初始服务器
chord-none-skipped = 还没有回答跳过这样的服务器
chord-skipped = { $node } 说键 { $key } 归 { $owner }，但 { $skipped } 排在前面
chord-ring-heals = 后继、前驱和指针最终都正确
chord-right-pointers = 每台运行中的服务器的后继、前驱和指针都正确
chord-wrong-pointers = { $node } 的后继、前驱或指针仍有错误或缺失

# Notes
chord-forwards = { $node } 把对键 { $key } 的查找转发给 { $next }
chord-answers = { $node } 回答：键 { $key } 归 { $owner }
chord-learns = 经过 { $hops } 跳，{ $node } 得知键 { $key } 归 { $owner }
chord-retries = { $node } 没等到回音，于是改问 { $contact }
chord-asks-to-join = { $node } 向 { $contact } 询问自己在环上的位置
chord-welcomes = { $node } 告诉 { $newcomer } 下一台服务器是谁
chord-joins = { $node } 加入，后继是 { $successor }
chord-times-out = { $node } 整整一轮都没收到 { $silent } 的回复
chord-new-successor = { $node } 把 { $successor } 设为后继
chord-new-predecessor = { $node } 把 { $predecessor } 设为前驱

# The stage. A word joiner after the dash keeps a range of keys on one line.
chord-face-keys = 键 { $first }–⁠{ $id }
chord-face-keys-around = { $first }–⁠63 和 0–⁠{ $id }
chord-ring = 环
chord-ring-about = 键归顺时针方向的下一台服务器。
chord-item-hop = { $hop ->
    [0] 起点
   *[other] { $hop } 跳
}
chord-face-joining = 加入位置 { $id }
chord-view-picture-about = 每台服务器显示它认识的几台服务器，用环上的位置表示：后继（→）、备用（或）、前驱（←）和指针（»）。每个客户端显示最近得到的回答。
chord-item-found = 键 { $key } 在 { $owner } 号，{ $hops } 跳
chord-look-find = Find
chord-look-found = Found
chord-look-join = Join
chord-look-welcome = Welcome
chord-look-get-neighbors = GetNeighbors
chord-look-neighbors = Neighbors
chord-look-notify = Notify
chord-letter-find = 键 { $key } 在哪里？
chord-letter-found = 键 { $key } 在 { $owner } 号
chord-letter-join = { $newcomer } 号该排在哪里？
chord-letter-welcome = { $successors ->
    [1] 下一台是 { $successors-first } 号
   *[other] 下一台是 { $successors-first } 号（附备用）
}
chord-letter-get-neighbors = 你的邻居是谁？
chord-letter-neighbors = 我前面是 { $predecessor }，后面是 { $successors-first }
chord-letter-notify = 我就在你前面
chord-item-successor = → { $successor }
chord-item-backup = 或 { $backup }
chord-card-disk-predecessor = ← { $predecessor }
chord-item-finger = » { $finger }

# The rule sheet.
chord-rules-state = 服务器在磁盘上保存含两项的后继列表、前驱、六个指针，以及它有过的最近的后继。它在内存中记录哪些邻居没有回音。
chord-rule-client = 询问。
chord-rule-client-about = 作为客户端，把查找发给一台初始服务器。没有及时收到回答，就换下一台。
chord-rule-route = 路由。
chord-rule-route-about = 如果键在你之后，又没有超过你的后继，就回答键归你的后继。否则，在指针和后继中选出位于键之前且离键最近的一个，把查找转发过去。
chord-rule-fingers = 刷新指针。
chord-rule-fingers-about = 定期查找你前方 1、2、4、8、16 和 32 格处的键，把这些键的所有者存为指针。
chord-rule-join = 加入。
chord-rule-join-about = 作为新服务器，请别的服务器查找你自己的标识符。复制紧挨在你之前那台服务器的整个后继列表，并把那台服务器设为前驱。
chord-rule-stabilize = 稳定化。
chord-rule-stabilize-about = 每一轮都向后继询问它的前驱和后继列表。
chord-rule-adopt = 复制列表。
chord-rule-adopt-about = 如果后继或更近的服务器回复了，就把回复者存为后继，把它的后继存为备用，然后通知回复者。
chord-rule-closer = 询问更近者。
chord-rule-closer-about = 如果后继的前驱位于你们之间，也去询问那台服务器。在它回复之前，保留你的列表。
chord-rule-rectify = 校正前驱。
chord-rule-rectify-about = 收到通知时，如果通知者比原来的前驱更近，或者原来的前驱已经三轮没有消息，就把通知者设为前驱。
chord-rule-skip = 跳过。
chord-rule-skip-about = 如果到下一轮后继还没回复，就改用列表里的另一台服务器。
chord-rule-remember = 记住旧后继。
chord-rule-remember-about = 每一轮也询问你有过的最近的后继，因为它可能会回来。

# Setting a clock over a network.
clock-sync = 时钟同步
clock-sync-try-1 = 让 c1 发送“sync”。它的时钟调了多少？
clock-sync-try-2 = 只延迟请求。时钟是快了还是慢了？
clock-sync-try-3 = 给服务器加上处理时间，比较两种方法。
clock-sync-mutant-ignores-delay = 客户端照抄服务器的时间
clock-sync-mutant-any-reply = 任何回复都算作对最新请求的回复
clock-sync-mutant-accepts-late = 超时之后的回复仍然有效
clock-sync-mutant-accepts-duplicates = 同一条回复可以用两次
clock-sync-limit-server = 只有一台服务器，所以它必须可达。
clock-sync-setting-method = 方法
clock-sync-method-cristian = Cristian
clock-sync-method-ntp = NTP
clock-sync-setting-behind = 客户端起初慢多少（毫秒）
clock-sync-setting-server-error = 服务器快多少（毫秒）
clock-sync-setting-work = 服务器的处理时间（毫秒）
clock-sync-setting-timeout = 等待回复的超时时间（毫秒）
clock-sync-look-request = Request
clock-sync-look-reply = Reply
clock-sync-view-picture-about = 客户端的横条是它的误差上界，真实时间应该落在横条之内。

clock-sync-current-reply = 只用及时的回复校准时钟
clock-sync-replies-current = 没有用迟到或重复的回复校准过时钟
clock-sync-used-old-reply = { $client } 用一条迟到或已经用过的回复校准了时钟
clock-sync-honest-bound = 误差上界足够大
clock-sync-bounds-hold = 无论往返时间怎样分配，误差都不超过上界
clock-sync-bound-too-small = { $client } 以为误差至多 { $bound } 毫秒，实际却可能达到 { $worst } 毫秒
clock-sync-impossible-timestamps = 有时钟发生了跳变或漂移，{ $client } 用到的时间戳互相矛盾

clock-sync-face-server = 负责报时
clock-sync-face-busy = 正忙
clock-sync-face-unset = 尚未校准
clock-sync-face-asking = 等待报时
clock-sync-face-set = 误差 ±{ $bound } 毫秒
clock-sync-asks = { $node } 询问时间，并记下发出时刻 { $origin }
clock-sync-times-out = { $node } 等得太久，重新开始
clock-sync-answers = { $node } 告诉 { $client }：现在是 { $transmit }
clock-sync-ignores = { $node } 忽略了对旧请求的回复
clock-sync-sets-forward = { $node } 测得往返 { $delay } 毫秒，把时钟调快 { $ms } 毫秒
clock-sync-sets-back = { $node } 测得往返 { $delay } 毫秒，把时钟调慢 { $ms } 毫秒
clock-sync-keeps-clock = { $node } 测得往返 { $delay } 毫秒，时钟不用调

clock-sync-rules-state = 客户端在内存里保存尚未得到回复的请求。服务器回复之后，不保留请求的任何信息。
clock-sync-rule-ask = 询问。
clock-sync-rule-ask-about = 作为客户端，读取时钟（T1），把这个时间戳发给服务器。
clock-sync-rule-answer = 回复。
clock-sync-rule-answer-about = 作为服务器，把请求连同回复发出的时刻（T3）一起返回。在 NTP 中，还要加上请求到达的时刻（T2）。
clock-sync-rule-check = 检查。
clock-sync-rule-check-about = 回复如果不是针对当前请求的，就忽略。
clock-sync-rule-set = 校准。
clock-sync-rule-set-about = 读取时钟（T4）。延迟是 T4 − T1，NTP 还要从中减去 T3 − T2。把时钟设为 T3 加上延迟的一半，并结束这个请求。
clock-sync-rule-retry = 重试。
clock-sync-rule-retry-about = 没有及时收到回复，就换一个新请求，带上新的 T1。

clock-sync-letter-request = 几点了？我这里是 { $origin }
clock-sync-letter-reply = 你 { $request-origin } 问，我 { $receive } 收到，{ $transmit } 发出
clock-sync-letter-reply-otherwise = 你 { $request-origin } 问，我这里是 { $transmit }
clock-sync-item-clock = 时钟：{ $ms } 毫秒
clock-sync-item-timestamps = { $origin } → { $receive }，{ $transmit } → { $destination }
clock-sync-card-memory-open = 询问时刻：{ $open-origin }
clock-sync-card-memory-sample = 往返：{ $sample-delay } 毫秒
clock-sync-card-timer-timeout = 超时
clock-sync-card-timer-work = 处理中

# A lock without a lock server.
ricart-agrawala = Ricart–Agrawala 锁
ricart-agrawala-try-1 = 让 c1 发送“lock”，数一数有几条消息。
ricart-agrawala-try-2 = 让 c1 和 c2 同时请求。谁先拿到锁？
ricart-agrawala-try-3 = 让 c3 崩溃。c1 还能拿到锁吗？
ricart-agrawala-mutant-only-holder-defers = 等待中的节点总是回复
ricart-agrawala-mutant-always-defers = 等待中的节点从不回复
ricart-agrawala-mutant-no-tie-break = 号码相同时，双方都回复
ricart-agrawala-mutant-counts-alone = 节点只给自己的请求计数
ricart-agrawala-mutant-forgets-number = 崩溃会抹掉最大号码
ricart-agrawala-mutant-skips-silent = 超时也算作回复
ricart-agrawala-mutant-majority = 多数派同意就够了
ricart-agrawala-limit-all = 任意两个节点都必须能互相通信。
ricart-agrawala-limit-disk = 任何节点都不能丢失磁盘。
ricart-agrawala-setting-hold = 持锁时间（毫秒）
ricart-agrawala-setting-timeout = 等待回复的超时时间（毫秒）
ricart-agrawala-look-request = Request
ricart-agrawala-look-reply = Reply

ricart-agrawala-exclusion = 至多一个节点持有锁
ricart-agrawala-holders = { $count ->
    [0] 锁是空闲的
    [1] 只有 { $holders } 持有锁
   *[other] { $holders } 同时持有锁
}
ricart-agrawala-no-deadlock = 不会有两个节点互相阻塞
ricart-agrawala-nobody-stuck = 没有两个节点互相暂缓同意
ricart-agrawala-deadlock = { $first } 和 { $second } 会永远互相等下去

ricart-agrawala-face-idle = 不需要锁
ricart-agrawala-face-waiting = 在等 { $missing }
ricart-agrawala-face-holding = 持有锁
ricart-agrawala-asks = { $node } 想要锁，于是询问其他所有节点
ricart-agrawala-replies = { $node } 同意 { $other } 先用
ricart-agrawala-defers = { $node } 排在前面，暂缓同意 { $other } 的请求
ricart-agrawala-still-waits = { $node } 得到了 { $other } 的同意，还在等 { $missing }
ricart-agrawala-enters = { $node } 拿到了锁
ricart-agrawala-releases = { $replies ->
    [0] { $node } 用完了，释放锁
   *[other] { $node } 用完了，发出之前暂缓的同意
}
ricart-agrawala-asks-again = { $node } 没等到 { $missing } 的同意，于是再问一次
ricart-agrawala-gives-up = { $node } 不再等 { $missing } 了

ricart-agrawala-rules-state = 节点在磁盘上保存见过的最大号码，在内存里保存自己请求的号码、还缺哪些回复，以及暂缓了哪些回复。
ricart-agrawala-rule-ask = 请求。
ricart-agrawala-rule-ask-about = 想要锁时，把最大号码加 1，保存后发给其他所有节点。
ricart-agrawala-rule-remember = 记住号码。
ricart-agrawala-rule-remember-about = 如果请求的号码比你见过的都大，先保存这个号码，再回复。
ricart-agrawala-rule-defer = 暂缓。
ricart-agrawala-rule-defer-about = 如果你持有锁，或者正在等待且号码更小，就暂缓回复。号码相同时，ID 小的优先。
ricart-agrawala-rule-reply = 回复。
ricart-agrawala-rule-reply-about = 否则，立即回复。
ricart-agrawala-rule-enter = 进入。
ricart-agrawala-rule-enter-about = 其他所有节点都回复了你当前的请求，你才能拿锁。
ricart-agrawala-rule-release = 释放。
ricart-agrawala-rule-release-about = 用完之后，发出所有暂缓的回复。
ricart-agrawala-rule-retry = 重试。
ricart-agrawala-rule-retry-about = 超时后仍缺回复，就用同一个号码再问这些节点。

ricart-agrawala-letter-request = { $tag } 号想用
ricart-agrawala-letter-request-otherwise = 我能用吗？
ricart-agrawala-letter-reply = 同意
ricart-agrawala-card-disk-highest = { $variant ->
    [only-holder-defers] { "" }
    [always-defers] { "" }
   *[other] 最大号码：{ $highest }
}
ricart-agrawala-card-memory-number = { $variant ->
    [only-holder-defers] { "" }
    [always-defers] { "" }
   *[other] 我的号码：{ $number }
}
ricart-agrawala-card-memory-deferred-each = 欠 { $key } 一个同意
ricart-agrawala-card-timer-release = 使用中
ricart-agrawala-card-timer-retry = 超时

# 三阶段提交。
three-phase-commit = 三阶段提交
three-phase-commit-try-1 = 让 c1 发送“transfer A B 30”，投票之后让 n1 崩溃。是谁完成了转账？
three-phase-commit-try-2 = 在 PreCommit 即将到达 n3 时把 n3 隔离。钱还对得上吗？
three-phase-commit-try-3 = 在转账途中让所有服务器崩溃，再逐台重启。它们什么时候才做决定？
three-phase-commit-mutant-decides-on-timeout = 超时后，参与者已预提交就提交，否则就中止
three-phase-commit-mutant-skips-second-precommit = 新协调者不重发预提交就直接提交
three-phase-commit-mutant-recovers-alone = 服务器重启后不问别人就自行决定
three-pc-limit-everybody = 新的转账要求每台服务器都在运行，并且与 n1 连通。进行中的转账不必等待宕机的服务器就能决定，但网络分区可能让决定不一致。
three-pc-limit-disk = 换了新磁盘的服务器会丢失账户和投过的票。
three-phase-commit-setting-timeout = 等待回复的超时（毫秒）
three-phase-commit-agreement = 所有服务器的决定相同
three-pc-same-decisions = 没有哪笔转账既被提交又被中止
three-pc-disagree = 同一笔转账，{ $committer } 提交了，{ $aborter } 却中止了
three-phase-commit-unanimous = 全票赞成才能提交
three-pc-all-voted = 每笔已提交的转账都得到了所有参与者的赞成
three-pc-did-not-vote = { $server } 没有投赞成票，转账却提交了
three-phase-commit-non-blocking = 一直在运行的服务器终将做出决定
three-phase-commit-all-decide = 所有服务器终将做出决定
three-pc-undecided-servers = 尚未决定的服务器：{ $count } 台
three-pc-look-request = Request
three-pc-look-reply = Reply
three-pc-look-prepare = Prepare
three-pc-look-yes = Yes
three-pc-look-no = No
three-pc-look-pre-commit = PreCommit
three-pc-look-ack = Ack
three-pc-look-commit = Commit
three-pc-look-abort = Abort
three-pc-look-state-request = StateRequest
three-pc-look-inquiry = Inquiry
three-pc-look-state = State
three-pc-balance = { $balance }
three-pc-idle = 空闲
three-pc-collects-votes = 等待投票
three-pc-collects-states = 询问其他服务器
three-pc-collects-acks = 等待确认
three-pc-asks = 询问结果
three-pc-uncertain = 不确定
three-pc-pre-committed = 已预提交
three-pc-committed = 已提交
three-pc-aborted = 已中止
three-phase-commit-view-picture-about = 最近一次转账。没有协调者时，只有某个参与者已预提交，参与者们才会提交。
three-pc-picture-so-far = 目前
three-pc-picture-before = 此前
three-pc-picture-participant = 参与者
three-pc-picture-took-over = 已接管
three-pc-begins = { $node } 请参与者就“{ $transfer }”投票
three-pc-votes-yes = { $node } 投赞成票
three-pc-pre-commits = { $node } 得知全体赞成，进入预提交
three-pc-commits = { $node } 提交
three-pc-aborts = { $node } 中止
three-pc-takes-over = { $node } 迟迟没等到决定，接任协调者
three-pc-assumes-crash = { $servers } 没有回音，{ $node } 认定是崩溃了
three-pc-succeeded = { $node } 的转账完成了
three-pc-failed = { $node } 的转账被中止了

# The rule sheet.
three-pc-rules-state = 服务器在磁盘上保存每个事务的状态：不确定、已预提交、已提交或已中止。参与者还保存自己的余额。服务器在内存里记着现在轮到谁当协调者，以及自己回答过的最新一任协调者。
three-pc-rule-prepare = 准备。
three-pc-rule-prepare-about = 作为 n1，保存新事务，并请其他所有服务器投票。对重复的请求，只在已有结果时回复结果。
three-pc-rule-vote = 投票。
three-pc-rule-vote-about = 如果转账要用你的账户，而账户已被锁住或余额不足，就中止并投反对票。否则先保存赞成票，再发出。此时你处于不确定状态。
three-pc-rule-pre-commit = 预提交。
three-pc-rule-pre-commit-about = 作为 n1，所有参与者都赞成之后，先保存预提交，再发给所有参与者。
three-pc-rule-abort = 中止。
three-pc-rule-abort-about = 作为 n1，收到反对票或等票超时就中止，并通知所有参与者。
three-pc-rule-acknowledge = 确认。
three-pc-rule-acknowledge-about = 收到预提交，先保存再确认。如果你重启过，或者回答过后来接任的协调者，就不理会它。
three-pc-rule-commit = 提交。
three-pc-rule-commit-about = 作为协调者，预提交都得到确认后就提交，并通知其他服务器。如果超时，就认定没有回音的服务器已崩溃，照样提交。
three-pc-rule-finish = 完成。
three-pc-rule-finish-about = 得知决定后，保存并执行它，再解锁账户。决定永不更改。作为 n1，一有决定就回复客户端。
three-pc-rule-take-over = 接任。
three-pc-rule-take-over-about = 如果决定迟迟不来，就等轮到自己：先是 n2，再是 n3，依此类推。轮到你时接任协调者，询问所有服务器的状态。
three-pc-rule-report = 报告。
three-pc-rule-report-about = 有服务器来问，就回复你的决定；还没有决定，就回复你的状态以及是否重启过。如果还没投票，先中止。
three-pc-rule-terminate = 终止。
three-pc-rule-terminate-about = 作为新协调者，不考虑没有回音或重启过的服务器。如果其余服务器连同你自己都处于不确定状态，就中止。否则进入预提交，并把预提交发给仍处于不确定状态的服务器。
three-pc-rule-restart = 重启。
three-pc-rule-restart-about = 如果还没有决定，就不断询问其他服务器，不要接任。只有它们也全都重启过且没有决定，才自行中止。
three-pc-rule-client = 客户端。
three-pc-rule-client-about = 给每个请求编号，反复发给 n1，直到得知结果。

three-pc-letter-request = 请求：{ $transfer }
three-pc-letter-reply = { $outcome ->
    [committed] 转账完成
   *[other] 已中止
}
three-pc-letter-prepare = 你能提交吗？
three-pc-letter-yes = 我赞成
three-pc-letter-no = 我反对
three-pc-letter-commit = 提交！
three-pc-letter-abort = 中止！
three-pc-letter-ack = 收到
three-pc-letter-inquiry = 决定是什么？
three-pc-letter-pre-commit = 预提交：全体赞成
three-pc-letter-state-request = 你到哪一步了？
three-pc-letter-state = { $phase ->
    [uncertain] 我还不确定
   *[other] 我已预提交
}
three-pc-card-disk-change = { $change ->
    [0] { "" }
   *[other] 余额变动 { $change }
}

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
two-phase-commit-mutant-counts-promises = 参与者不给账户加锁，而是把尚未决定的转账都算进余额，因此可能花掉还没到账的钱
two-phase-commit-mutant-commits-own-half = 参与者不等决定，就执行了转账中自己负责的那一半
two-phase-commit-mutant-one-yes-commits = 只要有一个参与者投了赞成票，协调者就提交
two-phase-commit-mutant-silence-is-yes = 只要没有参与者及时投反对票，协调者就提交
two-phase-commit-mutant-rechecks-at-commit = 参与者不锁账户，而是在提交时再查一次余额，不够就反悔
two-phase-commit-mutant-never-asks = 不知道结果的参与者从不询问决定，所以可能永远等下去
two-phase-commit-mutant-commits-in-doubt = 投了赞成票的参与者不知道决定就提交
two-phase-commit-mutant-commits-if-both-voted = 不知道结果的参与者见对方也投了赞成票就提交，可协调者也许已经中止了
two-phase-commit-mutant-acks-before-saving = 参与者还没把提交记录安全地写到磁盘上就发出确认
tpc-limit-everybody = 一笔转账需要协调者和它的两个参与者。只有其他账户之间的转账还能继续。
tpc-limit-disk = 账户和决定都没有副本，所以会随磁盘一起丢失。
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
tpc-none-blocked = 还没有参与者阻塞过
tpc-blocked = { $node } 曾对 { $tx } 存疑，只能发出询问并等待决定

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
tpc-note-asks = { $node } 还没收到对 { $tx } 的决定，于是去询问
tpc-note-forgot = { $node } 删除 { $tx } 的提交记录
tpc-note-answered = { $outcome ->
    [committed] { $node } 得知转账已完成
    [aborted] { $node } 得知请求已中止
   *[other] { $node } 收到请求 { $serial } 的回复：{ $outcome }
}
tpc-era-began = { $tx }：{ $transfer ->
    [audit] 审计
   *[other] { $transfer }
}
tpc-era-decided = { $tx }：{ $decision }

# Views.
tpc-view-transactions = 事务
tpc-view-transactions-about = 横条表示服务器必须记住某个事务的时段。参与者的横条从投赞成票开始，到收到决定为止。协调者的横条从提交开始，到所有参与者都确认为止。圆点表示新事务、日志记录和对决定的询问。
two-phase-commit-view-picture-about = 最近的一笔转账。两个参与者都投了赞成票，协调者才能提交。
tpc-picture-commit = 提交
tpc-picture-abort = 中止
tpc-picture-yes = 赞成
tpc-picture-no = 反对
tpc-picture-in-doubt = 等待决定
tpc-picture-locked = 已锁定，等待中
tpc-picture-in-doubt-often = 等待 { $n } 个决定
tpc-picture-undecided = 尚未决定
tpc-picture-voted = 投票
tpc-picture-on-disk = 已写入磁盘
tpc-picture-in-memory = 只在内存里
tpc-picture-yes-forgotten = 投票后又忘了
tpc-picture-forgotten = 记录已删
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

tpc-rules-state = 协调者在磁盘上保存每个提交决定，直到所有参与者都确认。参与者保存自己的余额、赞成票和事务的结果。协调者已收到的票只在内存里。
tpc-rule-request = 请求。
tpc-rule-request-about = 作为协调者，对重复的请求给出先前的回答。对新的请求，开始一个事务。
tpc-rule-prepare = 准备。
tpc-rule-prepare-about = 请两个参与者投票。暂时不写磁盘。
tpc-rule-vote = 投票。
tpc-rule-vote-about = 如果账户未被锁住，而且余额足够，就锁住它，保存赞成票，然后发出。否则投反对票并中止。
tpc-rule-commit = 提交。
tpc-rule-commit-about = 所有参与者都赞成之后，先保存提交决定，然后才告诉参与者和客户端。
tpc-rule-abort = 中止。
tpc-rule-abort-about = 收到反对票或超时之后，通知参与者中止。不必等待回复，直接忘掉这个事务。
tpc-rule-finish = 完成。
tpc-rule-finish-about = 作为参与者，执行决定并解锁账户。如果决定是提交，先保存提交记录，再发出确认。
tpc-rule-forget = 重发，然后忘记。
tpc-rule-forget-about = 反复发送提交决定，直到每个参与者都确认。之后才能忘掉这个事务。
tpc-rule-ask = 询问。
tpc-rule-ask-about = 投了赞成票之后，绝不独自决定。如果决定迟迟不来，就去询问，并继续持有锁。
tpc-rule-presume = 假定中止。
tpc-rule-presume-about = 如果参与者问起一个自己一无所知的事务，就回答它已中止。
tpc-rule-help = 互助。
tpc-rule-help-about = 如果另一个参与者来问，就告诉它结果，或者说自己也存疑。如果自己还没投票，就先保存中止记录，再告诉对方事务已中止。
tpc-rule-restart = 重启。
tpc-rule-restart-about = 协调者重新宣布已保存的提交决定。保存了赞成票的参与者去询问决定。
tpc-rule-audit = 审计。
tpc-rule-audit-about = 逐个锁住并读取账户。拿到所有的锁之前，不释放任何一个。
tpc-rule-client = 客户端。
tpc-rule-client-about = 给每个请求编号。如果连接断开，就重新发送同一个请求。

tpc-letter-request = { $request ->
    [audit] 请合计所有账户
   *[other] 请求：{ $request }
}
tpc-letter-reply = { $outcome ->
    [committed] 转账完成
    [aborted] 已中止
   *[other] 结果：{ $outcome }
}
tpc-letter-prepare = 你能提交吗？
tpc-letter-yes = 我赞成
tpc-letter-no = 我反对
tpc-letter-commit = 提交！
tpc-letter-abort = 中止！
tpc-letter-ack = 收到
tpc-letter-inquiry = 决定是什么？
tpc-letter-uncertain = 我也不知道
tpc-letter-read = 你的余额是多少？
tpc-letter-balance = 余额是 { $balance }
tpc-letter-release = 请解锁并投票
tpc-card-memory-readers-each = 读锁

# 分布式文件系统。
file-system = 分布式文件系统
file-system-try-1 = 让 c1 发送“append a”，丢掉一条 Apply，再比较各个副本。
file-system-try-2 = 追加五条记录。第二个数据块放在了哪些服务器上？
file-system-try-3 = 让一台存有数据块的服务器崩溃，等待修复。它回来以后，它的副本会怎样？
file-system-mutant-acks-before-sync = 记录还没落盘，块服务器就确认了
file-system-mutant-version-goes-back = 块服务器接受迟到消息里的旧版本号
file-system-mutant-ignores-versions = 不管版本号是多少，副本都被当作最新的
file-system-mutant-forgets-lease = 主节点重启后，不等旧租约到期
file-system-mutant-trusts-old-reports = 只要主节点下令，块服务器就删除副本，而主节点依据的可能是过时的心跳
file-system-setting-copies = 每个数据块的副本数
file-system-setting-chunk-size = 每个数据块的记录数
file-system-setting-capacity = 每台服务器的数据块数（0：不限）
file-system-appends-kept = 每个最新副本都包含所有追加的记录
file-system-all-have-all = 每条已确认的记录都在所有最新副本的同一偏移量上
file-system-lacks = { $server } 上的数据块 { $chunk } 被当作最新的，却缺少偏移量 { $offset } 的记录
file-system-some-copy = 已确认的记录不会丢失
file-system-none-lost = 每条已确认的记录都至少在一台服务器上
file-system-lost = 数据块 { $chunk } 偏移量 { $offset } 的记录已确认，却不在任何服务器上
file-system-versions-rise = 版本号不会倒退
file-system-none-went-back = 每个副本的版本号都只升不降
file-system-went-back = { $server } 把数据块 { $chunk } 从版本 { $before } 退回了 { $version }
file-system-one-primary = 一个数据块最多一个主副本
file-system-no-two-primaries = 没有租约重叠过
file-system-two-primaries = { $one } 和 { $other } 都是数据块 { $chunk } 的主副本
file-system-fully-replicated = 数据块会被修复
file-system-damaged = 副本不足的数据块：{ $count } 个
file-system-complete-reads = 读取能看到其版本及之前的全部记录
file-system-reads-complete = 每次读取缺少的都只是更新版本中的记录
file-system-read-lacks = { $server } 回复了对块 { $chunk } 的读取，却缺少偏移量 { $offset } 处的记录
file-system-one-copy-left = 最后一个最新副本不会被删除
file-system-only-stale-deleted = 每次删除后都还留有最新副本
file-system-deleted-last = { $server } 删除了数据块 { $chunk } 的最后一个最新副本
file-system-has-duplicate = 一个副本里同一条记录出现两次
file-system-has-gap = 一个副本里有空洞
file-system-stale-read = 一次读取漏掉了已确认的记录
file-system-has-happened = 已经发生过，而 GFS 允许这种情况
file-system-not-yet = 还没有发生
file-system-limit-master = 主节点只有一个，也没有影子主节点。追加离不开它，它也不能丢失磁盘。
file-system-limit-spare = 替换副本需要一台空闲服务器。没有的话，追加会在更少的副本上继续，哪怕只剩一个。
file-system-limit-two-copies = 只有两个副本时，追加无法绕开被切断的链路，因为那样会只剩一个副本。
file-system-look-locate = Locate
file-system-look-location = Location
file-system-look-push = Push
file-system-look-pushed = Pushed
file-system-look-append = Append
file-system-look-apply = Apply
file-system-look-applied = Applied
file-system-look-appended = Appended
file-system-look-refused = Refused
file-system-look-read = Read
file-system-look-records = Records
file-system-look-heartbeat = Heartbeat
file-system-look-set-version = SetVersion
file-system-look-has-version = HasVersion
file-system-look-grant = Grant
file-system-look-clone = Clone
file-system-look-chunk = Chunk
file-system-look-delete = Delete
file-system-look-stuck = Stuck
file-system-group-clients = 客户端
file-system-group-master = 主节点
file-system-group-chunkservers = 块服务器
file-system-view-chunks = 数据块
file-system-view-chunks-about = 每台服务器上最近几个数据块的副本。下划线表示空洞。
file-system-view-picture-about = 每台服务器上，文件最后一个块的副本。
file-system-picture-again = 重复
file-system-picture-gap = 空洞
file-system-board-copies = 副本
file-system-copy = 数据块 { $chunk }，版本 { $version }：{ $records }
file-system-stale-copy = 数据块 { $chunk }，版本 { $version }（已过时）：{ $records }
file-system-version = v{ $version }
file-system-chunks = { $count } 个数据块
file-system-recovering = 刚刚重启
file-system-primary = 主副本
file-system-idle = 空闲
file-system-locating = 询问主节点
file-system-pushing = 推送数据
file-system-appending = 请求主副本
file-system-reading = 读取中
file-system-grants = { $node } 把数据块 { $chunk }（版本 { $version }）的租约交给 { $primary }
file-system-becomes-primary = { $node } 成为数据块 { $chunk } 的主副本
file-system-writes = { $node } 在偏移量 { $offset } 写入 { $value }
file-system-is-full = { $node } 的数据块 { $chunk } 已经满了
file-system-has-appended = { $node } 得知 { $value } 位于数据块 { $chunk } 的偏移量 { $offset }
file-system-has-read = { $node } 读到 { $count } 条记录
file-system-retries = { $node } 没有得到回复，从头再来
file-system-gives-up = { $node } 认定 { $server } 已失联
file-system-suspects = 追加一再失败，{ $node } 在接下来的租约中不再使用 { $server }
file-system-repairs = 数据块 { $chunk } 只剩 { $copies } 个副本，{ $node } 开始修复
file-system-clones = { $node } 让 { $source } 把数据块 { $chunk } 复制给 { $target }
file-system-installs = { $node } 有了数据块 { $chunk } 的副本
file-system-finds-stale = { $node } 发现 { $server } 上的数据块 { $chunk } 已过时
file-system-deletes = { $node } 删除数据块 { $chunk } 的过时副本

# The rule sheet.
file-system-rules-state = 主节点在磁盘上保存每个数据块的当前版本号，以及提出过的最高版本号；租约和副本的位置只在内存里。块服务器把副本及其版本号存在磁盘上，推送来的记录和租约放在内存里。
file-system-rule-push = 先推送，再追加。
file-system-rule-push-about = 作为客户端，如果还不知道最后一个数据块在哪些服务器上，就问主节点。沿着这些服务器推送记录：每台先放进内存，再传给下一台。然后请主副本追加，等它告知偏移量。
file-system-rule-raise = 提升版本号。
file-system-rule-raise-about = 作为主节点，在发放租约或复制之前，把新版本号发给存活的最新副本。全部确认后，把它存为当前版本号。有副本不确认，就撇开它，用更高的版本号重来。
file-system-rule-version = 接受版本号。
file-system-rule-version-about = 作为块服务器，保存新版本号并确认，除非自己的副本已过时，或者版本号已经更高。新版本号会结束你的租约。
file-system-rule-lease = 租约。
file-system-rule-lease-about = 作为主节点，告诉要追加的客户端谁是主副本。如果还没有主副本，就提升版本号，再把租约交给一个副本。租约到期前不再另发。作为主副本，租约从接受版本号的那一刻算起。
file-system-rule-order = 定序。
file-system-rule-order-about = 作为主副本，选定下一个偏移量，写入记录，并让次副本照做。全部写好才报告成功。数据块已满，或者没有这个版本的租约，就拒绝。
file-system-rule-write = 写入。
file-system-rule-write-about = 作为块服务器，只要版本号相符，就把推送来的记录写到主副本指定的偏移量，哪怕会留下空洞。先强制写盘，再回复。
file-system-rule-read = 读取。
file-system-rule-read-about = 作为客户端，向主节点要数据块的版本号和最新副本的位置，记下来，再去问其中一个副本。作为块服务器，自己的版本号不低于请求中的版本号才回复。
file-system-rule-retry = 重试。
file-system-rule-retry-about = 作为客户端，超时或被拒绝后重新询问主节点。数据块已满就请求下一个数据块。超时三次，就向主节点报告这条服务器链。只要还能剩两个副本，主节点就暂时不把链上的某台服务器纳入租约。
file-system-rule-heartbeat = 心跳。
file-system-rule-heartbeat-about = 作为块服务器，定期报告各副本的版本号。作为主节点，把没有回音的服务器当作失联。版本号落后的副本已过时：不再使用，并下令删除。
file-system-rule-delete = 删除。
file-system-rule-delete-about = 作为块服务器，只有自己的副本仍比删除命令里的版本旧，才执行删除。
file-system-rule-repair = 修复。
file-system-rule-repair-about = 作为主节点，在副本不足且没有租约的数据块中，选副本最少的一个。提升它的版本号，再让一个最新副本复制到另一台服务器。
file-system-rule-restart = 重启。
file-system-rule-restart-about = 作为主节点，从磁盘读回版本号，从心跳得知副本的位置。等满一个租约的时长，再发放租约或开始修复。

file-system-letter-locate = { $is-append ->
    [true] 我该往哪里追加？
   *[other] 数据块 { $chunk } 在哪里？
}
file-system-letter-location = { $servers ->
    [0] 没有这个数据块
   *[other] { $is-append ->
        [true] { $servers-first } 是主副本
       *[other] { $servers-first } 有版本 { $version }
    }
}
file-system-letter-push = 请暂存：{ $item }
file-system-letter-push-otherwise = 请暂存这份数据
file-system-letter-pushed = 我们都收到数据了
file-system-letter-append = 请追加我的记录
file-system-letter-apply = 请写在偏移量 { $offset }
file-system-letter-applied = 已写在偏移量 { $offset }
file-system-letter-appended = 已追加到偏移量 { $offset }
file-system-letter-refused = { $is-full ->
    [true] 数据块 { $chunk } 已满
   *[other] 我没有版本 { $version } 的租约
}
file-system-letter-read = 把数据块 { $chunk } 发给我
file-system-letter-records = 这是你要的记录
file-system-letter-heartbeat = 我还活着
file-system-letter-set-version = 请改用版本 { $version }
file-system-letter-has-version = 我已是版本 { $version }
file-system-letter-grant = 你是主副本
file-system-letter-clone = 把数据块 { $chunk } 复制给 { $target }
file-system-letter-chunk = 请保存数据块 { $chunk } 的副本
file-system-letter-delete = 请删除过时的副本
file-system-letter-stuck = 我的追加一再失败
file-system-card-disk-last-chunk-version = 版本 { $last-chunk-version }

# MapReduce。
map-reduce = MapReduce
map-reduce-try-1 = 让 c1 发送“count”，后面跟上你自己写的一段话。结果在“计数”视图里。
map-reduce-try-2 = 等一个工作节点做完 map，再让它崩溃。主节点的哪个方块又变空了？
map-reduce-try-3 = 让一个工作节点变慢，分别在开启和关闭备份任务时运行。完成一个作业各要多久？
map-reduce-mutant-order-dependent-split = map 任务把单词轮流分给各个 reduce 任务，而不同工作节点读到单词的顺序不同
map-reduce-mutant-output-named-by-attempt = 每次尝试都用自己的文件名发布输出
map-reduce-mutant-delete-then-rename = 重命名之前，先删掉上一次尝试的文件
map-reduce-mutant-keeps-dead-maps = 主节点从不重做已完成的 map
map-reduce-mutant-counts-completions = 主节点把一个 reduce 和它的备份算作两个已完成的任务
map-reduce-mutant-retries-same-worker = 任务刚在某个工作节点上失败，主节点却一再把它交给同一个节点
map-reduce-mutant-writes-in-place = 各次尝试直接写最终文件，于是备份任务可能只留下半个文件
map-reduce-mutant-deals-new-words = map 把相同的单词分在一起，但新单词仍轮流分给各个 reduce，而不同工作节点读到的顺序不同
map-reduce-setting-maps = map 任务数
map-reduce-setting-reduces = reduce 任务数
map-reduce-setting-backups = 备份任务
map-reduce-setting-pieces = 输入和输出分两块传送
map-reduce-setting-random-lengths = 任务时长随机
map-reduce-same-as-sequential = 计数是正确的
map-reduce-all-right = 每个作业的输出都与普通循环的结果相同
map-reduce-miscounted = 作业数出“{ $word }”有 { $counted } 个，文中其实有 { $real } 个
map-reduce-whole-files = 已发布的文件不会消失
map-reduce-all-stayed = 每个已发布的文件都还在
map-reduce-file-gone = { $task } 的输出发布过，现在却不见了
map-reduce-job-finishes = 每个作业都会完成
map-reduce-waiting = 等待作业的客户端：{ $count } 个
map-reduce-limit-single-nodes = 这里的主节点和文件系统都只有一个节点，所以两者都必须能连上，也都不能丢失磁盘。
map-reduce-limit-last-worker = 至少要有一个工作节点能同时连上主节点和文件系统。
map-reduce-look-submit = Submit
map-reduce-look-finished = Finished
map-reduce-look-assign = Assign
map-reduce-look-done = Done
map-reduce-look-failed = Failed
map-reduce-look-fetch = Fetch
map-reduce-look-rows = Rows
map-reduce-look-write-temp = WriteTemp
map-reduce-look-rename = Rename
map-reduce-look-renamed = Renamed
map-reduce-look-heartbeat = Heartbeat
map-reduce-look-read = Read
map-reduce-look-output = Output
map-reduce-look-slow = Slow
map-reduce-look-input = Input
map-reduce-look-append-temp = AppendTemp
map-reduce-group-clients = 客户端
map-reduce-group-master = 主节点
map-reduce-group-store = 文件系统
map-reduce-group-workers = 工作节点
map-reduce-view-counts = 计数
map-reduce-view-counts-about = 每个客户端最近一个作业的输出。
map-reduce-board-words = 单词
map-reduce-rows = { $rows }
map-reduce-idle = 空闲
map-reduce-waits = 等待中
map-reduce-left = 还剩 { $left } 个
map-reduce-files = { $count } 个文件
map-reduce-runs = 执行 { $task }
map-reduce-fetches = 为 { $task } 取数据
map-reduce-slow = 很慢
map-reduce-view-picture-about = 主节点列出未完成的任务。map 任务的输出留在它的工作节点上，每个 reduce 任务各得一份。
map-reduce-picture-map = map { $number }
map-reduce-picture-reduce = reduce { $number }
map-reduce-picture-runs = 运行中
map-reduce-picture-again = 输出丢失
map-reduce-slow-down = 让它变慢
map-reduce-slows-down = { $node } 的速度降到了十分之一
map-reduce-no-such-worker = { $worker } 不是工作节点，{ $node } 无法让它变慢
map-reduce-starts-job = { $node } 启动一个作业：{ $maps } 个 map，{ $reduces } 个 reduce
map-reduce-assigns = { $node } 把 { $task } 交给 { $worker }
map-reduce-backs-up = { $task } 太慢了，{ $node } 让 { $worker } 也来做
map-reduce-has-mapped = { $node } 做完了 { $task }，输出留在本机
map-reduce-is-done = { $node } 把 { $task } 标为已完成
map-reduce-already-done = { $node } 再次收到 { $task } 已完成的报告
map-reduce-cannot-fetch = { $node } 无法从 { $source } 取得 { $map } 的输出
map-reduce-cannot-publish = { $node } 连不上文件系统
map-reduce-gives-up = { $node } 认定 { $worker } 已失联
map-reduce-avoids = { $worker } 一再失败，{ $node } 改为优先选用其他工作节点
map-reduce-loses-output = { $tasks } 的输出取不到了，{ $node } 只好重做
map-reduce-publishes = { $node } 发布 { $task } 的输出
map-reduce-replaces = { $node } 用另一次尝试的结果替换 { $task } 的输出
map-reduce-ends-job = { $node } 报告作业成功
map-reduce-has-counts = { $node } 读到结果：共 { $words } 个单词，{ $different } 种

# The rule sheet.
map-reduce-rules-state = 主节点在内存里记着每个存活的工作节点在做哪次尝试、每个任务由谁完成；磁盘上只记作业数。工作节点保存自己的 map 输出，崩溃就会丢失。文件系统把临时文件和输出文件存在磁盘上。
map-reduce-rule-client = 客户端。
map-reduce-rule-client-about = 反复提交文本，直到主节点说作业已完成。然后从文件系统读取输出。
map-reduce-rule-job = 启动作业。
map-reduce-rule-job-about = 作为主节点，一次只运行一个作业，把它拆成 map 任务和 reduce 任务。客户端重发已完成的请求，就再回复一次。
map-reduce-rule-assign = 分配。
map-reduce-rule-assign-about = 作为主节点，把未完成、也没在运行的任务交给空闲的工作节点。所有 map 任务都完成时才分配 reduce 任务，并告知每个 map 任务的输出在哪里。
map-reduce-rule-map = Map。
map-reduce-rule-map-about = 作为工作节点，统计自己那部分文本中的单词。按单词的哈希值把计数分成几份，每个 reduce 任务一份。把它们留在本机，并告诉主节点。
map-reduce-rule-fetch = 取数据。
map-reduce-rule-fetch-about = 作为执行 reduce 任务的工作节点，从每个 map 任务的输出中取来自己那一份。其他工作节点来要时，把它们的那份交出去。
map-reduce-rule-reduce = Reduce。
map-reduce-rule-reduce-about = 作为工作节点，把各份相加，写入本次尝试专用的临时文件，再请求重命名。得到确认后告诉主节点。
map-reduce-rule-rename = 重命名。
map-reduce-rule-rename-about = 作为文件系统，把临时文件改成所属任务的文件名。如果已有同名文件，就在同一步里替换它。
map-reduce-rule-done = 完成。
map-reduce-rule-done-about = 作为主节点，收到第一次报告就把任务标为已完成，第二次则忽略。每个 reduce 任务都完成后，通知客户端。
map-reduce-rule-heartbeat = 节点失联。
map-reduce-rule-heartbeat-about = 作为工作节点，定期发送心跳。作为主节点，把没有回音或断开连接的工作节点当作失联。重做它正在执行的任务和已完成的 map 任务，但不重做已完成的 reduce 任务。
map-reduce-rule-blame = 尝试失败。
map-reduce-rule-blame-about = 作为工作节点，取不到输入或发布不了输出就报告失败。作为主节点，重做这个任务；某个 map 任务的输出取不到，也要重做它。某个节点一再失败，就优先选用其他节点。
map-reduce-rule-backup = 掉队者。
map-reduce-rule-backup-about = 收到“slow”之后，工作节点的耗时变成十倍。作为主节点，如果开启了备份任务，而正在运行的任务迟迟不结束，就把每个任务再交给一个空闲的工作节点。

map-reduce-letter-submit = 请统计这些单词
map-reduce-letter-finished = 你的作业完成了
map-reduce-letter-assign = 请执行 { $item }
map-reduce-letter-assign-otherwise = 请执行 { $task }
map-reduce-letter-done = { $item } 做完了
map-reduce-letter-done-otherwise = { $task } 做完了
map-reduce-letter-failed = { $map ->
    [none] 我无法完成任务
   *[other] 我取不到输入
}
map-reduce-letter-fetch = 我要 map { $map } 的那一份
map-reduce-letter-rows = { $counts ->
    [none] 我没有 map { $map } 的输出
   *[other] map { $map } 给你的那一份
}
map-reduce-letter-rows-otherwise = map { $map } 给你的是空的
map-reduce-letter-write-temp = 请写入我的计数
map-reduce-letter-append-temp = 请追加其余的计数
map-reduce-letter-rename = 请发布我的文件
map-reduce-letter-renamed = 已发布
map-reduce-letter-heartbeat = 我还活着
map-reduce-letter-read = 把计数发给我
map-reduce-letter-output = 这是计数结果
map-reduce-letter-slow = 请变慢
map-reduce-letter-input = 还有这些单词要统计

# etcd。
etcd = etcd
etcd-try-1 = 让 c2 发送“watch x”，再让它的服务器崩溃。然后让 c1 发送“put x 1”。c2 会漏掉这次修改吗？
etcd-try-2 = 让两个客户端都发送“increment”，再暂停拿到锁的那个。它的租约过期后会怎样？
etcd-try-3 = 写两次 x，再发送“get-at x 2”。然后发送“compact”，再读一次。
etcd-mutant-index-before-apply = 服务器先保存条目的索引，再保存条目带来的修改，和 etcd 3.5.0 一样
etcd-mutant-lock-skips-recheck = 客户端等到锁之后，不检查自己的键是否还在，和 etcd 3.4.3 一样
etcd-mutant-compaction-drops-delete = 压缩会把恰好位于压缩修订号上的删除也丢掉
etcd-mutant-watch-rewinds = 服务器安装快照后，让它的监听从头开始
etcd-mutant-stale-lessor = 领导者已被取代，无从得知实情，却告诉客户端租约已经结束
etcd-mutant-flushes-together = 服务器分别写入条目的索引和修改，再一起刷盘，因此崩溃后可能只留下索引
etcd-mutant-trusts-own-lease = 客户端等到锁之后不去读自己的键，只要没发现租约结束，就认为键还在
etcd-setting-fencing = 计数器检查令牌
etcd-setting-ttl = 租约的有效期（毫秒）
etcd-setting-counter = 最后一台服务器是“increment”用的计数器
etcd-setting-work = 处理计数器的时间（毫秒）

etcd-same-data = 相同的条目得到相同的数据
etcd-servers-agree = 应用了相同条目的服务器，数据库也相同
etcd-servers-differ = { $first } 和 { $other } 都应用到了条目 { $index }，数据库却不同
etcd-linearizable = 调用是线性一致的
etcd-in-order = 到修订号 { $revision } 为止，回答都符合真实的时间顺序
etcd-out-of-order = { $client } 得到的回答位于修订号 { $revision }，但这次调用开始前，已有客户端见过修订号 { $earlier }
etcd-watch-order = 监听按顺序收到每次修改，且只收到一次
etcd-watches-complete = 没有监听跳过或重复任何修改
etcd-watch-skips = { $client } 的监听跳过了“{ $missed }”
etcd-watch-repeats = { $client } 的监听退回到了“{ $event }”
etcd-watch-differs = { $client } 的监听收到了“{ $event }”，但这个修订号最初属于另一次修改
etcd-lock-has-key = 只有队列中的客户端才能拿到锁
etcd-locks-had-keys = 每个拿到锁的客户端都见到了自己的键
etcd-wrong-answer = { $client } 得到了“{ $answer }”，而单个副本在那次调用期间不可能这样回答
etcd-lease-status = 只有真正结束的租约才会被报告为已结束
etcd-leases-reported-rightly = 没有被取代的领导者宣告过租约结束
etcd-lease-reported-ended = { $server } 告诉 { $client } 租约已经结束，但该租约在新领导者 { $leader } 那里仍然有效
etcd-watches-catch-up = 每个监听都会追上最新变更
etcd-watches-current = 每个监听都已看到其键的最后一次变更
etcd-watch-waits = { $client } 还没看到“{ $event }”
etcd-limit-counter = 锁所保护的计数器只存放在一台服务器上。
etcd-limit-disk = 换了磁盘的服务器忘记了自己的选票和日志，只能作为新成员加入。
etcd-limit-majority = etcd 服务器少于三台时，每一台都不可缺少。
etcd-lock-without-key = { $client } 在修订号 { $revision } 拿到了锁，而那时它的键已被删除
etcd-no-lost-update = 没有递增丢失

etcd-group = etcd
etcd-revision = 修订 { $revision }
etcd-view-picture-about = 每台服务器上的键，以及每个客户端在锁队列中的位置和它看到的变更。
etcd-picture-ticket = { $number } 号
etcd-picture-grant = 请给我一份租约
etcd-picture-revoke = 结束我的租约
etcd-picture-join = 把我的键加入队列
etcd-picture-ahead = 我前面还有谁？
etcd-picture-put = 把 { $key } 设为 { $value }
etcd-picture-put-if = 检查通过才把 { $key } 设为 { $value }
etcd-picture-get = 读取“{ $key }”
etcd-picture-delete = 删除“{ $key }”
etcd-picture-else = 已拒绝：检查未通过
etcd-picture-error = 失败：{ $error }
etcd-picture-no-key = 没有这个键
etcd-picture-waits = 等待中
etcd-picture-first = “我排第一”
etcd-face-asks = 正在申请锁
etcd-face-waits = 正在等锁
etcd-face-rechecks = 正在检查自己的键
etcd-face-holds = 持有锁
etcd-face-watches = 在 { $server } 上监听 { $key }

etcd-look-request = Request
etcd-look-response = Response
etcd-look-forward = Forward
etcd-look-read-index = ReadIndex
etcd-look-keep-alive = KeepAlive
etcd-look-lease-status = LeaseStatus
etcd-look-watch = Watch
etcd-look-cancel = Cancel
etcd-look-events = Events
etcd-look-read = Read
etcd-look-value = Value
etcd-look-write = Write
etcd-look-written = Written
etcd-look-fenced = Fenced

etcd-applies = { $node } 应用了“{ $changes }”
etcd-calls = { $node } 向 { $server } 发送“{ $command }”
etcd-gets-answer = { $node } 得到回答“{ $answer }”
etcd-finishes = { $node } 完成了“{ $request }”：{ $reply }
etcd-moves = { $node } 放弃 { $old }，改连 { $new }
etcd-watches = { $node } 从修订号 { $revision } 起监听 { $key }
etcd-sees = { $node } 看到“{ $event }”
etcd-watch-compacted = { $node } 对 { $key } 的监听结束了，因为修订号 { $revision } 之前的修改已被压缩
etcd-lease-expires = { $client } 的租约没有及时续期，{ $node } 将它撤销
etcd-loses-lease = { $node } 认定租约已经结束
etcd-locks = { $node } 拿到了锁，令牌是 { $token }
etcd-lost-place = { $node } 失去了租约或自己的键，所以放弃加锁

etcd-view-data = 数据
etcd-view-data-about = 每台服务器磁盘上的数据库。@ 后面的数字是修订号。
etcd-board-index = 已应用到
etcd-board-revision = 修订号
etcd-board-keys = 键
etcd-board-queue = 锁队列
etcd-board-number = { $n }
etcd-board-key = { $key } = { $value } @{ $revision }
etcd-board-waiter = { $client } @{ $revision }

# The rule sheet.
etcd-rules-state = 服务器在磁盘上保存 Raft 的状态和自己的数据库：各个键及其历史、租约，以及已应用的最后一个条目的索引。等待中的调用、监听和领导者的租约计时器只在内存里。
etcd-rule-log = Raft。
etcd-rule-log-about = 与其他服务器就日志达成一致，并按顺序应用条目。把数据库和最后应用的条目的索引一次写入磁盘。
etcd-rule-call = 调用。
etcd-rule-call-about = 作为客户端，每次向自己的服务器发送一个调用。这台服务器不必是领导者。
etcd-rule-forward = 转发。
etcd-rule-forward-about = 作为服务器，把写入转给领导者，但只转一次。作为领导者，把它追加到日志。
etcd-rule-apply = 应用。
etcd-rule-apply-about = 每个修改了键的条目都得到下一个修订号。自己应用了客户端的写入之后，再回复它。
etcd-rule-read = 读取。
etcd-rule-read-about = 向领导者询问提交索引，它在多数派确认其身份之后才回答。等自己把日志应用到该索引，再回复客户端。本地读取则立即回复。
etcd-rule-watch = 监听。
etcd-rule-watch-about = 作为服务器，把被监听的键的每次修改按顺序发送一次，直到连接关闭。作为客户端，记住收到的最后一个修订号。
etcd-rule-compact = 压缩。
etcd-rule-compact-about = 只保留从给定修订号起读取或监听所需的历史，其余的丢弃。如果某个监听需要更早的历史，就结束它。
etcd-rule-move = 换服务器。
etcd-rule-move-about = 作为客户端，如果服务器不回复，就换下一台。恢复各个监听，重发读取以及加锁、解锁和申请租约的调用。其他写入则报告为结果未知。
etcd-rule-keep-alive = 续期。
etcd-rule-keep-alive-about = 作为客户端，第一次需要时申请租约，之后每过有效期的三分之一就续期。如果整个有效期内没有一次续期得到确认，就放弃租约。
etcd-rule-lease = 租约计时。
etcd-rule-lease-about = 把续期请求转给领导者。作为领导者，通过日志撤销过期的租约，它的键随之删除。撤销提交之后，才能报告租约已结束。新领导者要给每个租约额外的时间。
etcd-rule-queue = 排队等锁。
etcd-rule-queue-about = 作为客户端，创建一个绑定自己租约的键。只要还有更早的键，就监听其中最新的那个，直到它被删除。
etcd-rule-hold = 持有锁。
etcd-rule-hold-about = 创建了最早那个键的客户端持有锁，该键的创建修订号就是令牌。如果等待过，先检查自己的键是否还在。解锁就是删除这个键。
etcd-rule-fence = 使用计数器。
etcd-rule-fence-about = 作为锁的持有者，读取计数器，加一后写回，两次都带上令牌。如果计数器检查令牌，它会拒绝比见过的最大令牌更小的令牌。

etcd-letter-request = { $local ->
    [true] 读你自己的副本
   *[other] { $item }
}
etcd-letter-request-otherwise = 这是我的请求
etcd-letter-response = { $item }
etcd-letter-response-otherwise = 完成
etcd-letter-forward = { $client } 的请求
etcd-letter-read-index = 先追上我，再回答
etcd-letter-keep-alive = 请续租
etcd-letter-lease-status = { $alive ->
    [true] 已续租
   *[other] 租约已结束
}
etcd-letter-watch = 监听“{ $key }”
etcd-letter-cancel = 停止监听
etcd-letter-events = 现在 { $item }
etcd-letter-events-otherwise = 那段历史已被压缩
etcd-letter-request-vote = 任期 { $term } 请投给我
etcd-letter-vote = { $granted ->
    [true] 我投给你
   *[other] 我不投给你
}
etcd-letter-append-entries = { $entries ->
    [0] 我还是领导者
   *[other] 请追加到日志
}
etcd-letter-append-response = { $success ->
    [true] 收到
   *[other] 我无法追加
}
etcd-letter-pre-vote = 你会投给我吗？
etcd-letter-pre-vote-reply = { $granted ->
    [true] 我会
   *[other] 我不会
}
etcd-letter-install-snapshot = 这是我的快照
etcd-letter-timeout-now = 现在由你接手
etcd-letter-read = 计数是多少？
etcd-letter-value = 是 { $value }
etcd-letter-write = 改成 { $value }
etcd-letter-written = 已保存
etcd-letter-fenced = 你的令牌太旧了
etcd-card-timer-expiry = 租约
etcd-card-memory-revision = 修订号 { $revision }

# The complete Raft. etcd uses its texts about servers, messages and notes too.
raft-complete = 完整的 Raft
raft-complete-mutant-changes-before-commit = 新领导者还没提交过自己任期的条目，就开始变更成员
raft-complete-mutant-overlapping-changes = 上一次成员变更还没提交，领导者就开始下一次
raft-complete-mutant-prevote-reply-has-own-term = 任期落后的服务器用自己的旧任期同意 PreVote，于是候选人不予理会
raft-complete-mutant-snapshot-forgets-clients = 快照里没有客户端表，重启之后重试的命令会再执行一次
raft-complete-mutant-repeats-changes = 领导者无法识别迟到的重复成员变更请求
raft-complete-mutant-waits-for-old-entries = 新领导者只等自己日志里以前任期的条目都提交，就开始变更成员
raft-complete-setting-voters = 初始投票者数量
raft-complete-setting-pre-vote = PreVote
raft-complete-setting-check-quorum = CheckQuorum
raft-complete-setting-snapshot-every = 两次快照之间的条目数
raft-complete-try-1 = 等领导者选出来，让 c1 发送“replace n2 n5”。这需要几个条目？
raft-complete-try-2 = 让一个跟随者崩溃，发送十几次写入，再重启它。领导者给它发了什么？
raft-complete-try-3 = 把一个跟随者隔离两秒，再让它回来。然后关掉 PreVote，再试一次。

# Properties, and why they are true or false.
raft-complete-election-safety = 选举安全性
raft-complete-log-matching = 日志匹配
raft-complete-leader-completeness = 领导者完整性
raft-complete-state-machine-safety = 状态机安全性
raft-complete-linearizable = 回复是线性一致的
raft-complete-stable-leader = 连通的多数派有稳定的领导者
raft-complete-one-leader-per-term = 没有哪个任期有过两个领导者
raft-complete-two-leaders = { $a } 和 { $b } 都赢得了任期 { $term } 的选举
raft-complete-logs-match = 索引和任期相同的条目完全一样
raft-complete-logs-differ = { $a } 和 { $b } 在索引 { $index } 都有任期 { $term } 的条目，但到此为止的日志并不相同
raft-complete-committed-upto = 日志已提交到索引 { $index }
raft-complete-leader-lacks = { $leader } 没有索引 { $index } 处已提交的条目，却成了任期 { $term } 的领导者
raft-complete-applied-differently = { $node } 在索引 { $index } 应用了 { $entry }，而另一台服务器在那里应用的是 { $first }
raft-complete-answers-fit = 即使数据只有一份，也能给出目前的所有回复
raft-complete-no-majority = 没有哪个多数派既彼此连通，又对投票者名单看法一致
raft-complete-changes-once = 每次成员变更只执行一次
raft-complete-no-change-repeated = 没有迟到的请求再次改动成员
raft-complete-change-repeated = { $client } 的重复请求延迟到达，再次改动了成员：{ $entry }
raft-complete-limit-clients = 跟随者不转发请求，所以客户端必须能连上领导者。
raft-complete-limit-disk = 换了磁盘的服务器忘记了自己的选票和日志。应当先移除它，再作为新成员加入。
raft-complete-limit-deaf = 没有 CheckQuorum 时，能发出消息却收不到消息的领导者永远不会退位。
raft-complete-stable = 上一次故障之后，{ $leader } 已连续担任领导者十个心跳周期
raft-complete-unstable = { $servers } 是连通的多数派，但上一次故障之后还没有领导者撑过十次心跳

# Nodes.
raft-complete-term = 任期 { $term }
raft-complete-leader = 领导者
raft-complete-candidate = 候选人
raft-complete-pre-candidate = 正在试探
raft-complete-follower = 跟随者
raft-complete-follower-of = { $leader } 的跟随者
raft-complete-learner = 学习者
raft-complete-spare = 不是成员
raft-complete-add = 加为投票者
raft-complete-remove = 从集群中移除
raft-complete-view-members = 成员
raft-complete-view-members-about = 每台服务器都使用自己日志里最新的配置，哪怕它还没提交。箭头表示联合共识。
raft-complete-board-voters = 投票者
raft-complete-board-learners = 学习者
raft-complete-board-snapshot = 快照截至
raft-complete-board-log = 日志截至
raft-complete-data = { $data }
raft-complete-view-picture-about = 每台服务器的日志。新的投票者名单也是一个条目，服务器一收到它就生效。
raft-complete-picture-voters = { $count } 个投票者
raft-complete-picture-no-op = 空操作
raft-complete-picture-snapshot = 在快照中

# Messages.
raft-complete-look-request-vote = RequestVote
raft-complete-look-vote-granted = Vote（同意）
raft-complete-look-vote-refused = Vote（拒绝）
raft-complete-look-append-entries = AppendEntries
raft-complete-look-heartbeat = 心跳
raft-complete-look-append-response = AppendResponse
raft-complete-look-append-refused = AppendResponse（拒绝）
raft-complete-look-pre-vote = PreVote
raft-complete-look-pre-vote-granted = PreVoteReply（同意）
raft-complete-look-pre-vote-refused = PreVoteReply（拒绝）
raft-complete-look-install-snapshot = InstallSnapshot
raft-complete-look-timeout-now = TimeoutNow
raft-complete-look-request = Request
raft-complete-look-reply = Reply

# Notes.
raft-complete-entry = 任期 { $term } 的“{ $command }”
raft-complete-no-op = 任期 { $term } 的空操作
raft-complete-starts-election = { $node } 在任期 { $term } 发起选举
raft-complete-votes = { $node } 在任期 { $term } 投票给 { $candidate }
raft-complete-leads = { $node } 成为任期 { $term } 的领导者
raft-complete-steps-down = { $node } 在任期 { $term } 变为跟随者
raft-complete-removes = { $node } 删除了从索引 { $from } 开始的条目
raft-complete-commits = { $node } 得知条目 { $index } 已提交
raft-complete-applies = { $node } 应用条目 { $index }：{ $entry }
raft-complete-confirms = { $node } 先发心跳确认自己仍是领导者，再放行读取
raft-complete-confirmed = 多数派确认了 { $node } 是领导者，读取可以进行了
raft-complete-asks-for-pre-votes = { $node } 询问自己能否在任期 { $term } 当选
raft-complete-stays-loyal = { $node } 不支持 { $candidate }，因为集群已经有领导者
raft-complete-lost-quorum = { $node } 没有收到多数派的回应，于是退位
raft-complete-change-waits = 之前的条目提交之后，{ $node } 才能开始“{ $change }”
raft-complete-reconfigures = { $node } 把投票者改为 { $voters }
raft-complete-reconfigures-learners = { $node } 变更成员。投票者：{ $voters }。学习者：{ $learners }
raft-complete-retires = { $node } 不再是投票者，于是退位
raft-complete-hands-over = { $node } 让 { $target } 立刻发起选举
raft-complete-transfer-failed = { $node } 放弃移交，重新接受命令
raft-complete-compacted = { $node } 已有快照，于是丢弃索引 { $before } 之前的条目
raft-complete-installed = { $node } 安装了领导者的快照，该快照覆盖到索引 { $index }
raft-complete-era = 任期 { $term }：{ $node } 领导

# The rule sheet.
raft-complete-rules-state = 服务器在磁盘上保存任期、选票、日志和最新的快照。它使用日志里最新的配置，无论是否已提交。领导者还知道哪些成员最近回应过，以及哪些变更正在等待。
raft-complete-rule-log = 基本的 Raft。
raft-complete-rule-log-about = 像 Raft 那样投票、复制、提交和应用。只统计自己最新配置里的投票者。读取之前，先确认自己仍是领导者。
raft-complete-rule-request = 请求。
raft-complete-rule-request-about = 作为领导者，接受客户端的请求，完成后回复。不是领导者，就告诉客户端谁是领导者。
raft-complete-rule-ask = 先询问。
raft-complete-rule-ask-about = 启用 PreVote 时，如果收不到领导者的消息，先问投票者自己能否赢得下一个任期。多数派同意，才进入那个任期。学习者和备用服务器从不询问。
raft-complete-rule-pre-vote = 回答 PreVote。
raft-complete-rule-pre-vote-about = 如果提议的任期比自己的大，对方的日志至少和自己一样新，而且自己当前没有正常工作的领导者，就同意。同意时带上提议的任期。不要改动自己的任期和选票。
raft-complete-rule-stay = 留住领导者。
raft-complete-rule-stay-about = 自己是领导者，或者在最短选举超时之内收到过领导者的消息，就算有正常工作的领导者。启用 CheckQuorum 时，这期间不理会投票请求，移交领导权时除外。
raft-complete-rule-check-quorum = 检查多数派。
raft-complete-rule-check-quorum-about = 启用 CheckQuorum 时，领导者每隔一个选举超时检查一次多数派是否回应过自己。如果没有，就退位。
raft-complete-rule-change = 变更成员。
raft-complete-rule-change-about = 作为领导者，先等上一次变更和本任期的某个条目都已提交，再把新配置追加到日志，除非这个请求已经执行过。
raft-complete-rule-joint = 联合共识。
raft-complete-rule-joint-about = 要替换投票者，先追加一个同时需要新旧两组投票者各自多数派的配置。它提交之后，再追加只含新投票者的配置。
raft-complete-rule-leave = 离开。
raft-complete-rule-leave-about = 作为领导者，等移除某台服务器的变更提交后，给该服务器发最后一次心跳。如果自己不再是投票者，等这次变更提交后就退位。
raft-complete-rule-transfer = 移交。
raft-complete-rule-transfer-about = 作为领导者，停止接受写入。等目标服务器收到你的全部日志，就发送 TimeoutNow，它会跳过 PreVote 直接发起选举。过了一个选举超时还没完成，就放弃。
raft-complete-rule-snapshot = 快照。
raft-complete-rule-snapshot-about = 每隔几个条目，就把状态机连同配置和客户端表一起保存，之后才丢弃旧条目。崩溃后从快照启动。
raft-complete-rule-install = 安装。
raft-complete-rule-install-about = 作为领导者，如果跟随者需要的条目已被丢弃，就把快照发给它。作为跟随者，如果快照超出了自己的提交索引，就安装它。
raft-complete-rule-client = 客户端。
raft-complete-rule-client-about = 给每个请求编号，反复发送，直到得到回复。超时后就换下一台服务器。

raft-complete-letter-request-vote = 任期 { $term } 请投给我
raft-complete-letter-vote = { $granted ->
    [true] 任期 { $term }：我投给你
   *[other] 任期 { $term }：我不投给你
}
raft-complete-letter-append-entries = { $entries ->
    [0] 我还是领导者
   *[other] { $item-id ->
        [no-op] 我领导任期 { $term }
       *[other] 追加“{ $item }”
    }
}
raft-complete-letter-append-response = { $success ->
    [true] 收到
   *[other] 我无法追加
}
raft-complete-letter-pre-vote = 你会投给我吗？
raft-complete-letter-pre-vote-reply = { $granted ->
    [true] 我会
   *[other] 我不会
}
raft-complete-letter-install-snapshot = 这是我的快照
raft-complete-letter-timeout-now = 现在由你接手
raft-complete-letter-request = { $command }
raft-complete-letter-reply = { $answer ->
    [ok] 完成
    [refused] 已拒绝
   *[other] { $answer }
}
raft-complete-letter-reply-otherwise = 我不是领导者
raft-complete-card-disk-term = 任期 { $term }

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
causal-broadcast-limit-total = 全序需要每个节点和每条链路都正常。
causal-broadcast-limit-disk = 换了新磁盘的节点会丢失聊天记录，还会重复使用帖子的编号。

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
causal-broadcast-badge-vector = 时钟 { $time }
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
causal-broadcast-shows = { $author } 的“{ $post }”出现在 { $node } 的屏幕上
causal-broadcast-shows-at = { $node } 看到“{ $post }”，时钟变为 { $time }
causal-broadcast-waits-for-post = { $node } 暂存“{ $post }”，因为要先显示 { $author } 的第 { $number } 条帖子
causal-broadcast-waits-in-queue = { $node } 暂存“{ $post }”，因为队列里还有帖子排在它前面
causal-broadcast-waits-for-node = { $node } 暂存“{ $post }”，因为还可能收到 { $other } 更早的帖子
causal-broadcast-releases = 不用再等了，{ $node } 看到了“{ $post }”
causal-broadcast-ignores-duplicate = { $node } 已经有“{ $post }”，所以只回复确认
causal-broadcast-retransmits = { $node } 还没等到 { $to } 的确认，于是重发“{ $post }”
causal-broadcast-retransmits-several = { $node } 还没等到 { $to } 的确认，于是重发多条帖子
causal-broadcast-acknowledges = { $node } 确认已收到的帖子

causal-broadcast-rules-state = 节点在磁盘上保存 Lamport 时钟、向量时钟、已显示的帖子，以及存放待显示帖子的保留队列，在内存里保存每个节点最新的确认。
causal-broadcast-rule-post = 发帖。
causal-broadcast-rule-post-about = 把 Lamport 时钟加 1，把向量中自己的计数器也加 1。用两者给帖子打上时间戳，存入保留队列，再发给其他所有节点。
causal-broadcast-rule-receive = 接收。
causal-broadcast-rule-receive-about = 把新帖子存入保留队列。比较自己的 Lamport 时钟和帖子的时间戳，把时钟设为较大值加 1。
causal-broadcast-rule-duplicate = 重复。
causal-broadcast-rule-duplicate-about = 如果帖子已经显示过，或者已在保留队列里，就只回复确认。
causal-broadcast-rule-fifo = FIFO 顺序。
causal-broadcast-rule-fifo-about = 暂存帖子，直到同一作者更早的帖子都已显示。
causal-broadcast-rule-causal = 因果顺序。
causal-broadcast-rule-causal-about = 采用因果顺序时，还要继续等待，直到帖子中其他节点的计数器都不大于自己的对应计数器。
causal-broadcast-rule-total = 全序。
causal-broadcast-rule-total-about = 采用全序时，队列按 Lamport 时间戳排序，时间戳相同则按作者排序。队首的帖子要等其他每个节点都满足以下条件之一：它的下一条帖子已在队列里；或者它的确认所带的时钟不小于该时间戳，而且它此前写的帖子都已显示。
causal-broadcast-rule-show = 显示。
causal-broadcast-rule-show-about = 帖子不必再等时，把它移入聊天记录。自己的向量中，凡是小于帖子中对应值的计数器，都提高到该值。然后再检查一遍队列。
causal-broadcast-rule-ack = 确认。
causal-broadcast-rule-ack-about = 稍等片刻后告诉发送方：已连续收到它的多少条帖子、自己写了多少条，以及自己的 Lamport 时钟。采用全序时，立即把这个确认发给所有节点。保留每个节点最新的确认。
causal-broadcast-rule-retry = 重发。
causal-broadcast-rule-retry-about = 反复发送自己的帖子，直到得到确认。采用全序时，还要把队首的帖子转给自己正在等待的节点（作者除外）。
causal-broadcast-rule-restart = 重启。
causal-broadcast-rule-restart-about = 从磁盘上的状态继续，显示不必再等的帖子。假定自己的最后一条帖子还没有得到确认。

causal-broadcast-letter-post = “{ $text }”，时间戳 { $tag }
causal-broadcast-letter-post-otherwise = “{ $text }”
causal-broadcast-letter-ack = 我的时钟是 { $tag }
causal-broadcast-letter-ack-otherwise = { $received ->
    [0] 我没有你的第 1 条
    [1] 收到你的第 1 条
   *[other] 收到你的前 { $received } 条
}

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
gossip-limit-silent = 收不到或发不出消息的成员会被判定为死亡，它自己的列表也是错的。
gossip-limit-indirect = 没有间接探测时，一条断开的链路就会不断引起误报。

# Properties
gossip-own-incarnation = 化身号只能由服务器自己增大
gossip-incarnations-are-real = 各列表中的化身号都没有超过对应服务器实际达到的值
gossip-invented-incarnation = { $node } 的列表中 { $member } 的化身号是 { $incarnation }，但 { $member } 的化身号最高只到过 { $highest }
gossip-newer-news-wins = 旧信息不会覆盖新信息
gossip-never-went-back = 没有服务器退回到更旧的信息
gossip-went-back = { $node } 已把 { $member } 标为“{ $old }”，却又退回到“{ $new }”
gossip-time-to-answer = 只有计时器到期后，被怀疑者才会被宣告死亡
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
gossip-face-both = { $dead } 台死亡，{ $suspects } 台被怀疑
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
gossip-gets-ack = { $node } 及时收到了 { $target } 的回复
gossip-asks-others = { $target } 还没有回复，于是 { $node } 请 { $helpers } 代为探测
gossip-pings-for = { $node } 替 { $origin } 向 { $target } 发送 Ping
gossip-relays = { $node } 把 { $target } 的回复转给 { $origin }
gossip-gets-indirect-ack = { $node } 通过 { $helper } 收到了 { $target } 的回复
gossip-suspects = { $node } 没有等到回复，开始怀疑 { $member }
gossip-declares-dead = { $node } 没有等到回复，于是宣告 { $member } 死亡
gossip-confirms = { $node } 没有等到反驳，于是宣告 { $member } 死亡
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
gossip-view-load-about = 图中显示本次运行中各台服务器每 10 个周期发送的消息数。参考线表示没有故障时的负载：每个周期一条 Ping 和一条 Ack。最后一项是计算值，表示假如每台服务器每个周期都向其他所有服务器发送心跳，负载会有多大。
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

gossip-rules-state = 服务器在磁盘上只保存自己的化身号。它在内存里把其他每台服务器标为存活、被怀疑或死亡，并记下对方的化身号。它还知道哪些信息是最近的，以及本轮还没探测过哪些服务器。
gossip-rule-probe = 探测。
gossip-rule-probe-about = 每个周期向一台服务器发送 Ping。按打乱的顺序轮流探测所有服务器，包括已死亡的。收到本周期的 Ack，探测就结束。
gossip-rule-answer = 应答。
gossip-rule-answer-about = 对每个 Ping 都回复 Ack。
gossip-rule-indirect = 间接探测。
gossip-rule-indirect-about = 周期过了三分之一还没有 Ack，就请至多 k 台标为存活的服务器代为探测。目标已被标为死亡时，跳过这一步。
gossip-rule-help = 代为探测。
gossip-rule-help-about = 有服务器请你探测某个目标，就发送 Ping，并把 Ack 转发回去。
gossip-rule-suspect = 怀疑。
gossip-rule-suspect-about = 周期结束时仍没有 Ack，就怀疑自己探测的那个化身，除非已有更新的信息。怀疑机制关闭时，直接宣告目标死亡。
gossip-rule-confirm = 宣告死亡。
gossip-rule-confirm-about = 为列表中的每个被怀疑者计时，怀疑结束就停止计时。计时器到期，就宣告被怀疑者死亡。
gossip-rule-spread = 传播。
gossip-rule-spread-about = 列表有变化，就在接下来的若干条消息里捎带这条信息。每条消息还要带上你对自己、接收方和探测目标的判断。
gossip-rule-hear = 采信。
gossip-rule-hear-about = 只相信化身号更大的信息，或者关于同一化身的更坏的信息。“死亡”比“被怀疑”更坏，“被怀疑”比“存活”更坏。
gossip-rule-refute = 反驳。
gossip-rule-refute-about = 得知自己被怀疑或被宣告死亡，而且说的不是更早的化身，就保存一个更大的化身号。绝不替别的服务器增大化身号。
gossip-rule-start = 启动。
gossip-rule-start-about = 每次启动都增大化身号并保存。把其他所有服务器标为存活。
gossip-rule-client = 客户端。
gossip-rule-client-about = 作为客户端，向一台服务器索取列表，超时就换下一台。作为服务器，在回复中列出所有未被自己标为死亡的服务器。

gossip-letter-ping = { $origin } 问：还活着吗？
gossip-letter-ping-otherwise = { $news ->
    [0] 还活着吗？
   *[other] 还活着吗？（附新信息）
}
gossip-letter-ack = { $news ->
    [0] { $target } 还活着
   *[other] { $target } 还活着（附新信息）
}
gossip-letter-ping-req = 替我探测 { $target }
gossip-letter-query = 哪些服务器还活着？
gossip-letter-list = 我的列表上有 { $members } 台
gossip-card-disk-incarnation = { $incarnation ->
    [1] { "" }
   *[other] 化身号 { $incarnation }
}
gossip-card-memory-probe = 在等 { $probe-target } 回复
gossip-card-timer-period = 下次探测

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
node-contract = 客户端得到正确的结果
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
node-waiting-since = { $why }。它从第 { $event } 个事件（{ $ms } 毫秒）起就一直在等请求 { $id } 的结果
node-unfinished = { $client } 在第 { $event } 个事件（{ $ms } 毫秒）开始“{ $request }”，至今没有完成
node-task-stuck = { $why }。作业还在等 { $task }：{ $worker } 在第 { $event } 个事件领到了它，但没有完成
node-task-unassigned = { $why }。作业还在等 { $task }，但没有工作节点领到过它
node-crashed-between = { $why }。在第 { $event } 个事件中，{ $server } 崩溃了：它已经{ $done }，但还没有保存 this.disk.{ $field }
node-had-saved = 保存了 this.disk.{ $field }
node-had-sent = 向 { $to } 发送了“{ $kind }”
node-after-long-run = { $why }。这次运行很长，请从第 { $event } 个事件看起
node-silent = 没有收到回复
node-unsteady = 没有出任何故障，领导者或其任期却变了
node-answered-alone = { $server } 连不上其他任何服务器，却仍然回复了

# Mistakes in the code
node-stopped = { $server } 停止了：{ $problem }
node-stopped-at = { $server } 在第 { $line } 行停止了：{ $problem }
node-mistake-exception = { $error }
node-mistake-constant = 这个对象的值不会保留：只有 this.memory 和 this.disk 可以修改，请把状态存在其中（{ $error }）
node-mistake-variable = 顶层变量的值不会保留。请把值存在 this.memory 中
node-mistake-closure = 变量 { $what } 的值不会保留到下一次处理函数调用。请把值存在 this.memory 中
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
node-mistake-private = 私有字段的值不会保留。请把值存在 this.memory 中
node-mistake-read-only = { $what } 由实验环境设置，是只读的。请删除这条赋值语句
node-mistake-lost-class = 对象在保存或发送之后会失去它的类，所以这个对象没有 { $what }。请使用普通数据，并把它传给函数来处理
node-mistake-import = 服务器不能导入任何模块。请删除这一行，把所有代码写在一个文件中
node-mistake-too-much = 一个处理函数总共最多只能发送和写入 512 KB
node-mistake-not-data = 有个值不是普通数据（{ $what }）。只能保存和发送对象、数组、字符串、布尔值、null 和有限的数值
node-mistake-not-object = { $what } 必须是对象
node-mistake-too-large = { $what } 太大了。每条消息、内存和磁盘的每个字段，转成 JSON 后各自不能超过 64 KB；磁盘最多有 100 个字段
node-mistake-too-many = 处理函数每次执行时，发送消息、写盘和设置计时器合计不能超过 { $what } 次。请检查循环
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
node-test-lost-memory = 答复之后重启
node-test-lost-memory-about = 服务器刚答复完就重启。每一次投票、承诺、轮次和请求，它都必须记得。
node-test-unsaved = 写盘之前崩溃
node-test-unsaved-about = 服务器在发出消息或保存了别的内容之后、下一次写盘之前崩溃，并立即重启。
node-test-late-answers = 消息迟到时的接管
node-test-late-answers-about = 另一台服务器接管期间，答复被扣下，到了之后的任期或提案编号才送达。
node-test-two-leaders = 两场竞选
node-test-two-leaders-about = 两台服务器同时争取多数派，随后两台都收到请求。
node-test-figure-8 = 两个领导者先后回来
node-test-figure-8-about = 两个领导者各有一个没发出去的条目。第一个回来，把自己的条目复制出去。随后第二个也回来了，如同 Raft 论文的图 8。
node-test-unchecked-commit = 条目已被替换的服务器
node-test-unchecked-commit-about = 一台服务器留着已被其他服务器替换掉的条目，随后得知它们提交到了哪里。
node-test-explore = 少见的状态
node-test-explore-about = 从每一种新的状态继续运行，并在最糟的时刻制造故障。
node-test-late-reads = 接管之后的读请求
node-test-late-reads-about = 发给一台服务器的答复被扣下，其他服务器在此期间完成一次写入。这台服务器刚收到读请求，那些答复就送达了。
node-test-long-run = 长时间运行之后的故障
node-test-long-run-about = 经过数百个请求或许多任期之后，各种故障才出现，很早以前的请求副本也会送达。
node-test-search = 所有事件顺序
node-test-search-about = 从最短的运行开始，搜索只含少量请求和故障的所有运行。
node-test-sweep = 大量随机运行
node-test-sweep-about = 运行更长，包含各种故障。如果某次运行失败，就去掉其中无关的故障。
node-test-aimed = 最糟时刻的故障
node-test-aimed-about = 服务器恰好在保存之前崩溃，答复在领导者更换之后才送达。
node-events-left = 剩余事件数：{ $events }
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
repair-check-fields = 修复任务不能有“starter”“solution”“wrong”或“partial-credit”。请删除这些字段
repair-check-once = 要替换的文本必须在文件中恰好出现一次
repair-check-lines = 修复这个 bug 要改动的行数超过了“lines”的限制
repair-check-file = 没有植入 bug 时，这个文件必须通过测试。{ $why }
repair-too-many-lines = 有 { $changed } 行与初始代码不同，而修复最多只能改 { $max } 行。请重置代码，只做必要的改动
repair-only-javascript = 修复任务必须在页面中用 JavaScript 完成
repair-no-server = 这份课程中没有要修复的服务器。请用教师版评分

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
workshop-not-assigned = 教师还没有布置这个修复任务。它的代码会泄露实验的答案，所以暂不显示。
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
workshop-switch-code = 切换到你的另一个版本
workshop-code-switched = 这是你的代码的另一个版本。继续切换就能回到刚才的版本。

# MapReduce 协调者。
node-test-in-parallel = 同时做三个任务
node-test-in-parallel-about = 三个工作节点先后来要任务，每个都得拿到不同的任务。
node-test-dead-worker = 工作节点死了
node-test-dead-worker-about = 一个工作节点做到一半就停了，再也没有回来。
node-test-slow-worker = 工作节点很慢
node-test-slow-worker-about = 任务已被别的节点接手，原来的工作节点才来报告。
node-test-keeps-progress = 不做重复劳动
node-test-keeps-progress-about = 协调者重启后，得记得哪些任务已经完成。
node-in-order-so-far = 没有 reduce 在全部 map 完成之前开始，作业也没有提前结束
node-reduce-too-early = { $worker } 拿到了 { $task }，但 { $map } 还没有谁做完
node-done-too-early = { $worker } 得知作业已完成，但 { $task } 还没有谁做完
node-no-such-task = { $worker } 来要任务，得到的却是 { $reply }。请回复类型“map”和 0 到 2 的 index、类型“reduce”和 0 或 1 的 index，或者类型“done”
node-same-task = 还有 map 没人做，两个工作节点却都拿到了 { $task }
node-task-again = 协调者已经回复过 { $task } 的完成报告，却又把它分配了出去
node-starts-task = { $node } 开始做 { $task }
node-has-finished = { $node } 做完了 { $task }
node-job-done = { $node } 得知作业已完成
node-got-no-task = { $node } 看不懂这个回复
node-works-on = 正在做 { $task }

# Programs in other languages, and the recap of a failing run
node-recap-sends = { $server } 向 { $to } 发送 { $data }
node-recap-writes = { $server } 写入 { $field } = { $data }
node-program-at = { $place }：{ $problem }
node-program-answer = 无法读取程序的回答（{ $why }）。请用“quorum node check”检查它的库
node-program-receiver = { $what } 不是服务器。消息要发给服务器（例如 "n2"），回复才发给客户端
node-program-client = { $what } 不是客户端。回复需要客户端的名字，例如 "c1"
node-program-timer = 定时器的时长是 1 到 60,000 毫秒，而这个是 { $min } 到 { $max } 毫秒。请检查单位
node-program-not-recorded = 记录中没有这个事件的回答。要继续运行，请用“quorum serve -- 命令”启动你的程序
node-program-changed = 程序在这次运行开始后已被修改。请重新运行测试
node-program-not-graded = 这份作业是需要在你的电脑上运行的程序。请在 Gradescope 上评分，或使用“quorum lesson grade --run-untrusted-programs”
node-program-missing = 无法启动“{ $command }”（{ $why }）。请确认已经安装，或者给出它的路径
node-program-no-start = 程序没有作为服务器启动。请确认它能通过编译，并且主函数运行了库
node-program-version = 程序使用协议的第 { $version } 版，而这个“quorum”使用第 1 版。请使用“quorum node new”生成的库
node-program-exited = 程序在处理函数中途退出了。请从处理函数返回，并检查是否有无限递归
node-program-printed = 程序向标准输出打印了“{ $line }”，但实验要用标准输出接收回答。请改用 s.Log（Go）或 self.log（Python、Rust）
node-program-global = 同一个调用得到了不同的回答，取决于之前的调用。全局变量中的状态由所有服务器和所有运行共享，请把它放在内存或磁盘中
node-program-order = 同一个调用得到的数据相同，顺序却不同。遍历映射或集合的顺序是随机的，请先对键排序
node-program-clock = 同一个调用得到了不同的回答，而这一行读取了时钟。每次运行都必须可以重复，请改用定时器
node-program-random = 同一个调用得到了不同的回答，而这一行使用了随机数。每次运行都必须可以重复。需要随机超时，请给定时器一个范围
node-program-unsteady = 即使在新进程中，同一个调用也得到了不同的回答。请检查是否有循环依赖映射或集合的顺序，以及是否用了线程或文件
node-program-layout = 作业需要包含 main.go 或 server.py，源文件总共不超过 256 KB，且文件名不含特殊字符。请从“quorum node new”开始
node-program-probe = 探测服务器的回答不对。请对照 docs/node-protocol.md 检查
node-program-details = { $why }（{ $details }）
node-program-too-slow = 测试没能在每份作业限定的 { $minutes } 分钟内完成。请检查有没有很长的循环，或者不断增长的数据
node-toolchain-broken = 没有批改任何作业，因为我们自己的起始程序在这台机器上也无法运行：{ $failures }。请为所有用户安装 { $name } 或更新的版本，然后重新批改
node-toolchain-failure = “{ $command }”失败（{ $why }）
workshop-turning-point = 事件 { $event } 之后就来不及了：即使在那里修复所有故障，我们尝试的每种调度仍然失败。
workshop-no-fault-needed = 即使没有任何故障，这些请求也会失败。
workshop-rewind = 回到前面重看
workshop-events = 逐行查看你的代码做了什么
workshop-show-event = 在舞台上显示事件 { $event }
workshop-line = 第 { $line } 行
workshop-language = 编程语言
workshop-local-about = 使用这种语言时，你在自己的编辑器中编写代码。安装“quorum”命令后，创建项目并测试：
workshop-local-watch = 失败的运行会保存为 violation.json。把它拖到本页面即可观看。也可以在本机启动本站，直接运行你的程序：
workshop-file = 文件
workshop-local-request = 客户端的请求到达时调用；客户端重发时会再次调用。
workshop-local-memory = 崩溃时会丢失的状态。
workshop-local-disk = 崩溃后仍然保留的状态。每个字段单独保存。
workshop-local-send = 向服务器发送消息。消息可能丢失、迟到或重复。
workshop-local-reply = 回复客户端。稍后回复时，要带上请求的 ID。
workshop-local-timer = 启动或重新启动定时器。
workshop-viewing-local = 这是你的本地程序。每次保存后都会重新运行测试。
workshop-viewing-recorded = 这次运行是用下面的程序记录的。你自己的代码不受影响。
workshop-no-program = 无法连接到你的程序。请确认“quorum serve”正在运行，并打开它输出的完整地址。

# 商店，在舞台上。
node-shop-customers = 顾客
node-shop-order-service = 你的订单服务
node-shop-provider = 支付服务商
node-shop-stock = 库存
node-shop-queue = 队列
node-shop-payments = 扣款 { $charged } 笔，退款 { $refunded } 笔
node-shop-reservations = 已预留 { $count } 件
node-shop-events = 已发布 { $count } 条
node-shop-charges = { $node } 为订单 { $order } 扣款 { $amount }
node-shop-declines = { $node } 拒绝了订单 { $order } 金额为 { $amount } 的扣款
node-shop-refunds = { $node } 为订单 { $order } 退款 { $amount }
node-shop-knows-key = { $node } 见过幂等键“{ $key }”，只是重复上次的回答
node-shop-knows-order = { $node } 见过订单 { $order }，只是重复上次的回答
node-shop-reserves = { $node } 为订单 { $order } 预留了一件 { $item }
node-shop-has-none = { $node } 没有 { $item } 可以留给订单 { $order } 了
node-shop-reserves-nothing = 订单 { $order } 已经释放，所以 { $node } 不再预留
node-shop-releases = { $node } 把订单 { $order } 的商品放回货架
node-shop-releases-nothing = { $node } 没有为订单 { $order } 留着商品，以后也不会再为它预留
node-shop-delivers = { $node } 保存了订单 { $order } 的事件，{ $item } 已送达
node-shop-comes-back = { $node } 保存了订单 { $order } 的事件，但 { $item } 无法送达，被退了回来
node-shop-redelivers = { $node } 没收到订单 { $order } 的 Ack，于是再次发送 Returned
node-shop-takes-ack = { $node } 不再为订单 { $order } 发送 Returned
node-shop-needs-no-ack = { $node } 并没有在等订单 { $order } 的 Ack

# 商店必须保证的事。
node-orders-finish = 每个订单都有了结
node-shop-right-so-far = 到目前为止，付款、预留、事件和回复都与订单相符
node-shop-all-finished = 每位顾客都得到了回复，没有送达的订单也不再占着钱或商品
node-shop-rejects = { $service } 拒绝了“{ $kind }”：{ $why }
node-shop-other-kind = 它只接受“{ $one }”和“{ $other }”。请检查消息的类型和接收方
node-shop-needs-text = 字段“{ $field }”必须是非空字符串
node-shop-needs-amount = 字段“amount”必须是整数。请从顾客的请求里取这个值
node-shop-key-reused = 幂等键“{ $key }”已经用于订单 { $order } 金额为 { $amount } 的 { $kind }。每笔扣款和每笔退款都要有自己的键
node-shop-no-such-order = { $service } 收到了关于“{ $order }”的消息，但没有顾客下过这个订单。请从请求里取订单的名字
node-shop-no-such-outcome = { $customer } 得到的回复是 { $reply }。其中的 value 必须是“confirmed”、“sold-out”、“declined”或“canceled”
node-shop-wrong-item = 订单 { $order } 买的是 { $item }，发给 { $service } 的消息里却是“{ $other }”
node-shop-wrong-amount = 订单 { $order } 的金额是 { $price }，发给 { $service } 的消息里却是 { $amount }
node-shop-charged-twice = { $customer } 的订单 { $order } 被扣了两次款
node-shop-refunded-twice = { $customer } 的订单 { $order } 得到了两次退款
node-shop-refunded-unpaid = { $customer } 的订单 { $order } 还没扣款，就得到了退款
node-shop-refunded-delivered = { $item } 已经送达，{ $customer } 的订单 { $order } 却得到了退款
node-shop-released-delivered = 订单 { $order } 的 { $item } 已经送到 { $customer } 手里，预留却被释放了，所以它可能被卖两次
node-shop-shipped-unpaid = 订单 { $order } 已发布，{ $item } 已经发货，但这个订单没有付款
node-shop-shipped-unreserved = 订单 { $order } 没有预留就发布了，所以同一件 { $item } 可能被卖两次
node-shop-shipped-rejected = 订单 { $order } 已发布，{ $item } 已经发货，但 { $customer } 之前得知订单失败了
node-shop-confirmed-unpaid = { $customer } 得知订单 { $order } 已确认，但它没有付款
node-shop-confirmed-unreserved = { $customer } 得知订单 { $order } 已确认，但库存没有为它预留商品
node-shop-not-declined = { $customer } 得知扣款被拒，但支付服务商并没有拒绝订单 { $order }
node-shop-not-sold-out = { $customer } 得知商品已售罄，但库存对订单 { $order } 并没有这样回答
node-shop-canceled-delivered = { $customer } 得知订单 { $order } 已取消，但它已经送达
node-shop-gave-up = 没有出任何故障，订单 { $order } 却被取消了
node-shop-unpublished = { $customer } 得知订单 { $order } 已确认，但队列里没有它的事件
node-shop-return-unrefunded = 订单 { $order } 的 { $item } 已被退回，但 { $customer } 没有得到退款
node-shop-unrefunded = { $customer } 为订单 { $order } 付了款，却既没收到货，也没得到退款
node-shop-unanswered = { $customer } 还在等订单 { $order } 的回复
node-shop-unreleased = 订单 { $order } 预留了一件 { $item }，既没有送达，也没有释放
node-shop-unacknowledged = 队列没收到订单 { $order } 的 Ack，所以一直在发送 Returned
node-shop-stays = { $why }。再过五秒，即使没有故障，也还是如此
node-shop-endless = 所有订单都已了结，n1 却不停地向 { $to } 发送“{ $kind }”
node-shop-after-drop = { $why }。在第 { $event } 个事件中，网络丢弃了发往 { $to } 的“{ $kind }”
node-shop-after-copy = { $why }。在第 { $event } 个事件中，网络复制了发往 { $to } 的“{ $kind }”
node-shop-after-delay = { $why }。在第 { $event } 个事件中，网络延迟了发往 { $to } 的“{ $kind }”
node-shop-after-pause = { $why }。在第 { $event } 个事件中，{ $server } 暂停了
node-shop-after-leave = { $why }。在第 { $event } 个事件中，{ $customer } 离开了，再也没有来问
node-shop-after-crash = { $why }。在第 { $event } 个事件中，{ $server } 崩溃了
node-shop-after-crash-inside = { $why }。在第 { $event } 个事件中，n1 崩溃了。缺少的一步是：{ $missed }

# 商店的测试。
node-shop-needs-servers = 结账实验需要 { $required } 台服务器：你的订单服务、支付服务商、库存和队列
node-test-lost-message = 消息丢失
node-test-lost-message-about = 网络丢弃订单的一条消息。每条消息都会轮到。
node-test-repeated-message = 消息到达两次
node-test-repeated-message-about = 每条消息的副本会在之后的每个时刻到达。
node-test-late-message = 消息迟到
node-test-late-message-about = 每条消息都会被扣住，再在之后的每个时刻到达。
node-test-service-away = 服务没有响应
node-test-service-away-about = 支付服务商、库存或队列有三秒钟不回答。
node-test-sold-out = 售罄
node-test-sold-out-about = 票已经卖完，还有两位顾客都想要最后一盏灯。
node-test-declined = 扣款被拒
node-test-declined-about = 顾客订了一艘游艇，支付服务商拒绝了扣款。
node-test-returned = 包裹被退回
node-test-returned-about = 钢琴付了款，也发了货，却进不了门。
node-test-lost-undo = 补偿丢失
node-test-lost-undo-about = 撤销订单的过程中，有消息被丢弃，或者有服务没有响应。
node-test-late-undo = 撤销时迟到的回答
node-test-late-undo-about = 撤销订单的过程中，消息迟到或到达两次。
node-test-crash-between = 在处理函数之间崩溃
node-test-crash-between-about = 你的服务器在每个处理函数之后崩溃，重启时只剩下磁盘。
node-test-crash-inside = 处理到一半时崩溃
node-test-crash-inside-about = 你的服务器在每次写入和发送之前崩溃。
node-test-customer-leaves = 顾客离开
node-test-customer-leaves-about = 顾客只发一次订单就离开了。随后，这个订单遇到一个故障。
node-test-long-outage = 服务长时间没有响应
node-test-long-outage-about = 支付服务商、库存或队列宕机，持续数百次重试或者半个小时。
node-test-two-faults = 两个故障
node-test-two-faults-about = 一个订单遇到两个故障：崩溃，或者消息丢失、迟到、重复。

# The lock on one Redis server.
redis-lock = Redis 锁
redis-lock-mutant-deletes-anyones = 客户端用完锁就删除键，即使这个键已经属于别的客户端
redis-lock-mutant-check-then-set = 客户端把检查键和设置键分成两步执行，因此两个客户端可能都拿到锁
redis-lock-mutant-no-expiry = 键永不过期，因此持有锁的客户端一旦崩溃，锁就永远无法释放
redis-lock-mutant-fence-stands-still = 所有客户端拿到的隔离令牌都相同，因此迟到的写入不会被拒绝
redis-lock-mutant-ignores-elapsed = 客户端收到回复后才启动锁的计时器，因此可能继续使用已过期的锁
redis-lock-mutant-reads-back = 客户端分三步检查键、设置键、再读回来核对，因此别的客户端仍可能在之后覆盖它
redis-lock-mutant-clients-count = 每个客户端给自己的尝试编号，并把编号当作隔离令牌，因此新锁的令牌可能和旧锁相同，甚至更小
redis-lock-mutant-expires-separately = 客户端另用一条命令设置过期时间，所以它在两步之间崩溃的话，键就永远留着
redis-lock-mutant-checks-then-deletes = 客户端先确认键是自己的，再另用一步删除，所以可能删掉下一个客户端的键
redis-lock-mutant-renews-after-release = 客户端释放锁之后还在续期，所以释放的消息一旦丢失，键就永不过期
locks-limit-resource = 锁所保护的资源只存放在一台服务器上。
redis-lock-limit-server = 没有副本时，每个客户端都必须能连上唯一的 Redis 服务器。
redis-lock-limit-failover = 副本只有在收不到主节点的消息时才会接管。只要主节点还能联系上副本，即使客户端连不上它，它也仍然是主节点。
redis-lock-limit-disk = 换了新磁盘的 Redis 服务器会再次授予已被持有的锁，还会重复发放令牌。
redis-lock-setting-fencing = 隔离令牌
redis-lock-setting-ttl = 键的过期时间（ms）
redis-lock-setting-margin = 过期前的安全余量（ms）
redis-lock-setting-work = 客户端写入前的工作时长（ms）
redis-lock-setting-persist = 键保存在磁盘上
redis-lock-setting-delayed-restart = 崩溃之后，Redis 等旧键的有效期全部结束才恢复服务
redis-lock-setting-renews = 客户端在后台为锁续期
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
locks-replica = 等待接管
locks-replica-of = 副本，有 { $owner } 的键
locks-silent = 静默至旧键过期
locks-epoch = 纪元 { $epoch }
locks-resource = 计数器为 { $value }
locks-highest = 最大令牌：{ $fence }
locks-fence = 令牌 { $fence }
locks-client-wrote = 已写入 { $value }
locks-client-refused = 被拒绝了
locks-client-too-late = 时间已用完
locks-client-unknown = 写入未获确认
locks-client-waits = 等待重试
locks-client-has = 已拿到 { $granted } 个键（需 { $needed } 个）
locks-client-asks = 向 { $server } 请求锁
locks-client-reads = 持有锁，正在读计数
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
locks-look-extend = Extend
locks-look-replicate = Replicate
locks-look-read = Read
locks-look-value = Value
locks-look-value-refused = Read 被拒绝
locks-look-write = Write
locks-look-written = Written
locks-look-write-refused = Write 被拒绝

# Notes.
locks-note-acquired = { $node } 拿到锁
locks-note-acquired-numbered = { $node } 拿到锁，令牌为 { $fence }
locks-note-failed = { $node } 没拿到锁，稍后会重试
locks-note-ended = { $node } 不再使用锁：{ $reply }
locks-note-locked = { $node } 存下 { $token } 的键
locks-note-locked-numbered = { $node } 存下 { $token } 的键，并发出令牌 { $fence }
locks-note-unlocked = { $node } 应 { $by } 的请求删除 { $token } 的键
locks-note-expired = { $token } 的键在 { $node } 上过期
locks-note-extended = { $node } 给 { $token } 的键设了新的过期时间
locks-note-silent = { $node } 崩溃时可能丢失了一些键，因此保持静默，直到这些键的有效期全部结束
locks-note-rejoined = { $node } 重新开始响应请求
locks-note-promoted = { $node } 成为纪元 { $epoch } 的主节点
locks-note-demoted = { $node } 不再是主节点，因为另一台服务器成了纪元 { $epoch } 的主节点
locks-note-read = { $node } 把计数告诉 { $token }
locks-note-read-numbered = { $node } 看到令牌 { $fence }，把计数告诉 { $token }
locks-note-accepted = { $node } 保存了 { $token } 写入的计数：{ $value }
locks-note-accepted-numbered = { $node } 接受令牌 { $fence }，保存了 { $token } 写入的计数：{ $value }
locks-note-rejected = { $node } 拒绝 { $token } 的写入，因为最后读取计数的不是 { $token }
locks-note-rejected-numbered = { $node } 拒绝 { $token } 的请求，因为令牌 { $fence } 太小
locks-reply-written = 已写入 { $value }
locks-reply-refused = 更新被拒绝
locks-reply-too-late = 来不及写入
locks-reply-unknown = 没有及时收到回复
locks-era-holds = { $node } 持有锁
locks-era-master = { $node } 是主节点

# The view of leases.
locks-view-leases = 租约
locks-view-leases-about = 横条表示各客户端认为自己持有锁的时段，以及各 Redis 服务器存有键的时段。两个客户端的横条绝不应重叠。在保存计数器的服务器上，圆点表示读和写。“c1.1.2”这样的标签代表 c1 的某一次加锁尝试。
redis-lock-view-picture-about = 每个客户端何时以为自己持有锁，每台服务器何时存有该客户端的键。
locks-picture-key = { $client } 的键
locks-picture-holds = “锁是我的”
locks-picture-last-token = 最新令牌：{ $fence }
locks-picture-counter = 计数：{ $value }
locks-picture-adds = { $before } → { $value }
locks-picture-rejected = 被拒绝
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

locks-rules-state = 锁服务器保存一个键（值是持有者的令牌）和这个键的过期计时器。如果没有开启持久化，键就只保存在内存里。客户端保存自己的令牌和自己的计时器。资源保存它的值，以及隔离所需的信息。
locks-rule-ask = 申请。
locks-rule-ask-about = 生成一个新令牌，启动自己的计时器，并请每台锁服务器在键不存在时设置它。
locks-rule-grant = 授予。
locks-rule-grant-about = 在同一步里检查键是否空闲，并设置键及其过期时间。如果使用隔离令牌，还要把计数器加一，作为隔离令牌返回。
locks-rule-hold = 持有。
locks-rule-hold-about = 多数锁服务器都授予了锁，而且申请时启动的计时器还没到期，就算持有了锁。
locks-rule-retry = 重试。
locks-rule-retry-about = 如果没能及时拿到锁，就删除自己的键。随机等待一会儿再申请。
locks-rule-work = 工作。
locks-rule-work-about = 读取值，进行处理，检查计时器，然后写入。在检查和写入之间，自己可能被暂停。
locks-rule-fence = 隔离。
locks-rule-fence-about = 未启用隔离时，资源接受所有客户端的请求。启用后，它保存读写请求中最大的隔离令牌，并拒绝更小的令牌。在 Redlock 中，如果写入方读取之后又有别的客户端读过这个值，就拒绝写入。
locks-rule-renew = 续期。
locks-rule-renew-about = 如果启用了续期，持有锁期间定期申请新的存活时间。只有键里仍是你的令牌时，服务器才会同意。
locks-rule-release = 释放。
locks-rule-release-about = 完成之后，请求删除键。只有键里仍是自己的令牌，服务器才会删除它。
locks-rule-expire = 过期。
locks-rule-expire-about = 键一过期就删除，不管锁的持有者正在做什么。
locks-rule-restart = 重启。
locks-rule-restart-about = 重启后，服务器只剩下磁盘上的键。如果使用延迟重启，它会保持静默，直到所有丢失的键都过了原定的过期时间。
locks-rule-replicate = 复制。
locks-rule-replicate-about = 主节点先回复客户端，然后才把键发给副本。
locks-rule-failover = 故障转移。
locks-rule-failover-about = 如果主节点一直静默，副本就带着自己现有的键接管。

locks-letter-set = { $nx ->
    [true] 空着就给我上锁
   *[other] 把锁设成我的
}
locks-letter-get = 锁在谁那里？
locks-letter-answer = { $outcome ->
    [granted] { $fence ->
        [0] 已为你上锁
       *[other] 已上锁，令牌 { $fence }
    }
    [free] 锁空着
    [taken] 被占了，稍后再试
   *[other] 我只是副本
}
locks-letter-delete = { $compare ->
    [true] 删除我的键
   *[other] 删除这个键
}
locks-letter-replicate = 我的键的副本
locks-letter-extend = 把我的键保留 { $px } 毫秒
locks-card-disk-highest = { $highest ->
    [0] { "" }
   *[other] 最大的令牌：{ $highest }
}
locks-letter-read = 令牌 { $fence }：计数是多少？
locks-letter-value = { $value ->
    [none] 你不能读
   *[other] 是 { $value }
}
locks-letter-write = 令牌 { $fence }：改成 { $value }
locks-letter-written = { $accepted ->
    [true] 已保存
   *[other] 已拒绝
}
locks-letter-read-otherwise = 计数是多少？
locks-letter-write-otherwise = 改成 { $value }

# Redlock. The text it shares with the lock on one Redis server is in redis-lock.zh.ftl.
redlock = Redlock
redlock-mutant-deletes-anyones = 客户端用完锁就删除键，即使这个键已经属于别的客户端
redlock-mutant-check-then-set = 客户端把检查键和设置键分成两步执行，因此两个客户端可能都拿到锁
redlock-mutant-no-expiry = 键永不过期，因此持有锁的客户端一旦崩溃，锁就永远无法释放
redlock-mutant-ignores-elapsed = 客户端收到多数派的回复后才启动锁的计时器，因此可能继续使用已过期的锁
redlock-mutant-restarts-at-once = 服务器重启后已经忘记之前授予的锁，却立即同意新的加锁请求
redlock-mutant-counts-half = 把半数服务器也算作多数派，因此两个客户端可能都拿到锁
redlock-limit-majority = Redis 服务器少于三台时，每一台都不可缺少。
redlock-limit-disk = 换了新磁盘的服务器不知道自己重启过，所以不加等待就授予锁。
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
redlock-view-picture-about = 每个客户端何时以为自己持有锁，每台服务器何时存有该客户端的键。

# 由多个服务组成的结账系统。
checkout = 结账服务
checkout-try-1 = 让 c1 发送“buy”，再丢掉支付机构的 Answer。为什么没有扣两次款？
checkout-try-2 = 让 broker n1 崩溃，再发送“buy”。n1 恢复之前，订单在哪里等着？
checkout-try-3 = 让支付机构 n5 崩溃，发送“buy”，过了期限再重启 n5。它的账单上最后有什么？
checkout-mutant-write-then-publish = 订单服务先保存订单，再从内存里发布消息
checkout-mutant-publish-then-write = 订单服务先发布新订单，再保存它
checkout-mutant-outbox-after-commit = 订单服务用另一个事务写发件箱
checkout-mutant-no-inbox = 支付服务认不出已经处理过的消息
checkout-mutant-inbox-in-memory = 支付服务只把收件箱放在内存里
checkout-mutant-inbox-after-commit = 支付服务用另一个事务写收件箱
checkout-mutant-key-after-charge = 支付服务扣款之后才保存幂等键
checkout-mutant-refunds-at-once = 退款不等扣款的答复，因此可能先到
checkout-mutant-stops-charging = 对没有答复的扣款，支付服务只是不再重试，就当作已取消
checkout-mutant-refund-in-memory = 等待扣款答复的退款只记在内存里
checkout-mutant-no-reservation = 库存服务只检查有没有票，却不预留
checkout-setting-tickets = 在售的票数
checkout-setting-deadline = 付款期限（毫秒）
checkout-setting-timeout = 调用支付机构的超时（毫秒）
checkout-setting-key-life = 幂等键的保留时间（毫秒，0 表示永久）
checkout-pays-once = 没有顾客重复付款
checkout-none-charged-twice = 每个订单至多扣款一次
checkout-charged-twice = { $customer } 的同一个订单被扣了两次款
checkout-delivered-or-refunded = 每笔付款最终要么发货，要么退款
checkout-no-money-lost = 每笔扣款都已出票、已退款，或者仍在处理
checkout-paid-for-nothing = { $customer } 付了钱，却既拿不到票，也拿不到退款
checkout-got-it-free = { $customer } 没付钱就拿到了票
checkout-sold-once = 没有票被卖两次
checkout-none-sold-twice = 每张票至多发出一次
checkout-sold-twice = { $ticket } 号票同时卖给了 { $first } 和 { $second }
checkout-never-half-done = 没有订单半途搁浅
checkout-none-stuck = 每个订单都已结束，或者仍在处理
checkout-stuck = { $customer } 的订单只完成了一半，再也没有服务会接着处理
checkout-held-for-no-order = 有一张票一直为 { $customer } 留着，可订单并不存在
checkout-finishes = 所有订单终会完成
checkout-all-done = 没有剩下的工作
checkout-work-left = 还有订单没有完成
checkout-limit-single-nodes = 这里的节点都没有副本，所以每个节点都必须能连上，也都不能丢失磁盘。
checkout-limit-links = 每个服务都必须能连上 broker。顾客必须能连上订单服务，支付服务必须能连上支付机构。
checkout-limit-deadline = 期限不足一秒时，缓慢的网络可能让每个订单都超时。
checkout-look-order = Order
checkout-look-outcome = Outcome
checkout-look-publish = Publish
checkout-look-confirm = Confirm
checkout-look-rejected = Rejected
checkout-look-subscribe = Subscribe
checkout-look-deliver = Deliver
checkout-look-ack = Ack
checkout-look-charge = Charge
checkout-look-refund = Refund
checkout-look-answer = Answer
checkout-group-customers = 顾客
checkout-group-provider = 支付机构
checkout-group-services = 订单、库存和支付
checkout-group-broker = Broker
checkout-waits = 等待中
checkout-idle = 空闲
checkout-face-queued = 排队：{ $count }
checkout-face-orders = 订单：{ $count }
checkout-face-payments = 付款：{ $count }
checkout-face-charges = 扣款：{ $count }
checkout-face-outbox = { $count } 条待发
checkout-free = 余票 { $count }

# 节点的动作。
checkout-is-happy = { $node } 得知订单已确认
checkout-is-sorry = { $node } 得知订单已取消
checkout-redelivers = { $node } 把一条消息重新投递给 { $service }
checkout-skips-copy = { $node } 已处理过 { $customer } 的“{ $message }”，跳过这份副本
checkout-saves-order = { $node } 保存 { $customer } 的订单
checkout-knows-order = { $node } 已有 { $customer } 的订单，继续等待
checkout-publishes-first = { $node } 还没保存就发布了 { $customer } 的订单
checkout-has-no-order = { $node } 没有 { $customer } 的这个订单，丢弃了“{ $message }”
checkout-ignores-reply = { $customer } 的订单已不再等待“{ $message }”，{ $node } 不予理会
checkout-asks-for-payment = { $node } 为 { $customer } 找到了票，请求扣款
checkout-confirms = { $node } 确认 { $customer } 的订单，请求出票
checkout-cancels-sold-out = 票已售罄，{ $node } 取消 { $customer } 的订单
checkout-cancels-declined = 银行卡被拒，{ $node } 取消 { $customer } 的订单
checkout-cancels-late = 期限已到，{ $node } 取消 { $customer } 的订单并请求退款
checkout-reserves = { $node } 为 { $customer } 预留 { $ticket } 号票
checkout-only-looks = { $node } 把 { $ticket } 号票许给了 { $customer }，但没有预留
checkout-has-none = { $node } 没有余票给 { $customer }
checkout-ships = { $node } 把 { $ticket } 号票发给 { $customer }
checkout-releases = { $node } 释放为 { $customer } 预留的 { $ticket } 号票
checkout-nothing-to-release = { $node } 没有为 { $customer } 预留票，无需释放
checkout-saves-key = { $node } 为一笔新付款保存键 { $key }，请求向 { $customer } 扣款
checkout-keeps-key = { $node } 请求向 { $customer } 扣款，键 { $key } 只在它的内存里
checkout-repeats-call = { $node } 没有收到答复，用键 { $key } 再次调用
checkout-is-paid = { $node } 记下 { $customer } 已付款
checkout-is-unpaid = { $node } 记下 { $customer } 没有付款
checkout-is-refunded = { $node } 记下已给 { $customer } 退款
checkout-starts-refund = { $node } 确知 { $customer } 已付款，请求退款
checkout-postpones-refund = { $node } 要等扣款有了答复再给 { $customer } 退款
checkout-refunds-early = 扣款还没有答复，{ $node } 就请求给 { $customer } 退款
checkout-stops-charging = { $node } 不再重试 { $customer } 的扣款，记为未付款
checkout-nothing-to-refund = { $node } 没有什么要退给 { $customer }
checkout-charges = { $node } 从 { $customer } 的卡上扣款
checkout-declines = { $node } 拒绝了 { $customer } 的卡
checkout-refunds = { $node } 把钱退给 { $customer }
checkout-finds-no-charge = { $node } 找不到可以退给 { $customer } 的扣款
checkout-replays = { $node } 认得键 { $key }，只重复原来的答复
checkout-rejects-key = 键 { $key } 属于另一次调用，{ $node } 予以拒绝
checkout-prunes = 键 { $key } 已过期，{ $node } 删除了它

# 图示。
checkout-view-picture-about = 每个框是一个数据库，各有各的事务。
checkout-table-orders = 订单
checkout-table-tickets = 票
checkout-table-payments = 付款
checkout-table-outbox = 发件箱
checkout-table-inbox = 已处理
checkout-table-memory = 内存
checkout-table-queued = 消息
checkout-table-statement = 账单
checkout-table-keys = 幂等键
checkout-body-reserve = 预留
checkout-body-reserved = 已预留
checkout-body-sold-out = 售罄
checkout-body-charge = 扣款
checkout-body-charged = 已扣款
checkout-body-declined = 被拒
checkout-body-ship = 出票
checkout-body-release = 释放
checkout-body-refund = 退款
checkout-key = 键 { $key }
checkout-row-order = 订单
checkout-row-ticket = { $number } 号票
checkout-row-saved = 已保存
checkout-row-charging = 扣款中
checkout-row-confirmed = 已确认
checkout-row-sold-out = 售罄
checkout-row-declined = 卡被拒
checkout-row-canceled = 已取消
checkout-row-stuck = 已搁浅
checkout-row-reserved = 已预留
checkout-row-shipped = 已发出
checkout-row-released = 已释放
checkout-row-paid = 已付款
checkout-row-refund-due = 待退款
checkout-row-refunding = 退款中
checkout-row-refunded = 已退款
checkout-row-failed = 失败
checkout-row-unpaid = 未付款

# 规则表。
checkout-rules-state = 每个服务都有自己的数据库：n2 保存订单，n3 保存票，n4 保存付款及其幂等键。每个数据库还有一个发件箱，存放待发布的消息，以及一个收件箱，记录处理过的消息。broker n1 在磁盘上为每个服务保存一个队列。支付机构 n5 保存扣款和退款，以及每个键对应的答复。
checkout-rule-order = 下单。
checkout-rule-order-about = 作为顾客，给每个订单一个 ID。用同一个 ID 重发，直到得知结果。
checkout-rule-place = 接单。
checkout-rule-place-about = 作为订单服务，把新订单和预留票的命令一起保存。已知的订单不要重新开始。订单结束后，通知顾客。
checkout-rule-commit = 提交。
checkout-rule-commit-about = 作为服务，在同一个事务里更新业务数据，把要发送的消息加入发件箱，并把收到的消息加入收件箱。
checkout-rule-relay = 转发。
checkout-rule-relay-about = 发布发件箱里最早的消息，等 broker 确认收到后才删除它。重启、连接断开或被拒绝之后，重新订阅并重新发布。
checkout-rule-queue = 排队。
checkout-rule-queue-about = 作为 broker，遵守工作队列的规则。先保存消息再回复已收到，并一直投递，直到对应的服务确认。
checkout-rule-receive = 接收。
checkout-rule-receive-about = 消息已在收件箱里就跳过，否则处理并提交。最后才确认。
checkout-rule-advance = 推进。
checkout-rule-advance-about = 作为订单服务，票预留好就请求扣款。扣款成功就确认订单并请求出票。没有余票就取消订单。不再等待的回复一律忽略。
checkout-rule-compensate = 补偿。
checkout-rule-compensate-about = 银行卡被拒，就取消订单并请求释放票。付款超过期限，还要请求退款。
checkout-rule-stock = 预留。
checkout-rule-stock-about = 作为库存服务，预留一张余票，或者回复已售罄。为该订单留着这张票，直到收到出票或释放的命令。
checkout-rule-charge = 扣款。
checkout-rule-charge-about = 作为支付服务，先保存一个新的幂等键，再调用支付机构。用这个键重复调用，直到收到答复，重启之后也一样。然后报告结果。
checkout-rule-refund = 退款。
checkout-rule-refund-about = 如果扣款还没有答复，就记下需要退款，并继续询问。确知已经扣款之后，用一个新键退款。
checkout-rule-execute = 执行。
checkout-rule-execute-about = 作为支付机构，用一次写入保存调用的效果、键和答复。如果见过这个键，就重复原来的答复；参数不同则拒绝。没有对应扣款的退款也要拒绝。
checkout-rule-prune = 清理。
checkout-rule-prune-about = 如果键有保留时间，到期就删除。之后再用这个键的调用算作新调用。

checkout-letter-order = 我要一张票
checkout-letter-outcome = { $status ->
    [confirmed] 订单已确认
    [sold-out] 售罄
    [declined] 你的卡被拒了
   *[other] 订单已取消
}
checkout-letter-publish = 发布“{ $item }”
checkout-letter-confirm = 已放入队列
checkout-letter-rejected = 队列已满
checkout-letter-subscribe = 把我的消息发给我
checkout-letter-deliver = 给你：“{ $item }”
checkout-letter-ack = 已处理
checkout-letter-charge = 扣款，幂等键 { $key }
checkout-letter-refund = 退款，幂等键 { $key }
checkout-letter-answer = { $answer ->
    [Succeeded] 完成
    [Declined] 被拒
    [NoSuchCharge] 没有这笔扣款
   *[other] 这个幂等键已被占用
}

# Kafka 的复制日志。
kafka = Kafka
kafka-try-1 = 让 c1 发送“produce a”。哪个 broker 的方块先变成实心？其他的为什么要晚一些？
kafka-try-2 = 隔离 n3 和 n4，等 ISR 缩小。下一条记录会怎样？
kafka-try-3 = 把 acks 设为 1。你能只用一次崩溃就弄丢一条已确认的记录吗？
kafka-mutant-unclean-election = 没有存活的合格副本时，控制器随便选一个 broker
kafka-mutant-truncates-to-watermark = 选举之后，跟随者把日志截断到自己的高水位
kafka-mutant-trusts-foreign-epoch = 即使领导者没见过跟随者最后的纪元，也只告诉跟随者一个偏移量
kafka-mutant-unfenced-fetches = 领导者把其他纪元的拉取请求也计算在内
kafka-mutant-last-replica-standing = 只有 ISR 的最后一个成员能当选，哪怕它崩溃过
kafka-mutant-not-idempotent = 领导者把重试的记录再追加一遍
kafka-mutant-forgets-committed = 领导者只能在记录提交之前识别出重发的记录
kafka-mutant-truncates-to-leader = 选举之后，跟随者把日志截断到新领导者的高水位
kafka-mutant-keeps-newer-records = 即使领导者没见过某条记录的纪元，跟随者也保留它，除非领导者有更新的记录，或者日志更短
kafka-mutant-elects-longest-log = 没有存活的合格副本时，控制器在存活的 broker 里选日志最长的那个
kafka-setting-partitions = 分区数
kafka-setting-acks = 生产者等待
kafka-setting-min-isr = 最小 ISR
kafka-acks-none = 不等待（acks=0）
kafka-acks-leader = 领导者（acks=1）
kafka-acks-all = 整个 ISR（acks=all）
kafka-no-lost-writes = 已确认的记录不会丢失
kafka-leaders-have-all = 每任领导者都有全部已确认的记录
kafka-lost = { $producer } 得知 { $value } 已保存，但领导者 { $leader } 没有它
kafka-isr-complete = 合格副本都是完整的
kafka-eligible-have-all = 每个能当选的 broker 都有全部已提交的记录
kafka-lacks = { $broker } 可以当选，却缺少已提交的记录 { $value }
kafka-logs-match = 已提交的日志一致
kafka-logs-agree = 高水位以下，所有日志都相同
kafka-differ = 在同一位置，{ $one } 提交的是 { $ours }，{ $other } 提交的却是 { $theirs }
kafka-too-many-crashes = 只缺少因太多 broker 同时崩溃而丢失的记录
kafka-no-duplicates = 记录不会重复保存
kafka-none-twice = 每条记录在每份日志里最多出现一次
kafka-twice = { $broker } 把同一条记录 { $value } 追加了两次
kafka-recovers = 所有 broker 都会重新同步
kafka-all-in-sync = 每个 broker 都已同步
kafka-not-in-sync = 有 broker 没有同步
kafka-limit-controller = 这里的控制器只有一个节点。它收不到消息时，会认定所有 broker 都已失联；丢了磁盘，就会忘记 ISR。
kafka-limit-heartbeats = 控制器只看心跳。领导者只要还在发心跳，就仍是领导者，哪怕客户端连不上它。
kafka-limit-min-isr = ISR 小于下限时写入会停止。这里的下限是 2，而 Kafka 的 min.insync.replicas 默认是 1。只有丢失页缓存的 broker 少于这个下限，记录才安全。
kafka-look-produce = Produce
kafka-look-produced = Produced
kafka-look-consume = Consume
kafka-look-consumed = Consumed
kafka-look-error = Error
kafka-look-fetch = Fetch
kafka-look-records = Records
kafka-look-diverged = Diverged
kafka-look-heartbeat = Heartbeat
kafka-look-change-isr = ChangeIsr
kafka-look-metadata = Metadata
kafka-look-continue = Continue
kafka-group-clients = 客户端
kafka-group-controller = 控制器
kafka-group-brokers = Broker
kafka-view-logs = 日志
kafka-view-logs-about = 每个 broker 最近的记录及其纪元。领导者高亮显示。
kafka-view-picture-about = 每个 broker 上分区 0 的日志。打勾的记录在高水位之下。
kafka-partition = 分区 { $number }
kafka-records = { $records }
kafka-watermark = 共 { $length } 条，已提交 { $offset } 条
kafka-isr = 控制器，同步：{ $isr }
kafka-isr-and-elr = 控制器，同步：{ $isr }（{ $elr } 也能当选）
kafka-only-eligible = 等待 { $elr }
kafka-none-eligible = 没有 broker 能当选
kafka-epoch = 纪元 { $epoch }
kafka-client-waits = 等待中（{ $request }）
kafka-client-idle = 空闲
kafka-registering = 重启中
kafka-leader = 领导者
kafka-follower = 跟随者
kafka-out-of-sync = 未同步
kafka-appends = { $node } 把“{ $value }”写入日志
kafka-knows-record = { $node } 认出这是重试，不再重复保存“{ $value }”
kafka-too-few-replicas = { $node } 拒绝“{ $value }”：需要 { $needed } 个同步的 broker，现在只有 { $replicas } 个
kafka-copies = { $node } 复制了“{ $values }”
kafka-commits = { $node } 得知同步的 broker 都有了“{ $values }”
kafka-truncates = { $node } 从日志中删除“{ $values }”
kafka-flushes = { $node } 把日志写入磁盘
kafka-takes-over = { $node } 接任领导者（纪元 { $epoch }）
kafka-asks-to-add = { $follower } 追上了，{ $node } 报告它已同步
kafka-asks-to-remove = { $follower } 掉队了，{ $node } 报告它未同步
kafka-fences = { $node } 认定 { $broker } 已失联
kafka-registers = { $node } 得知 { $broker } 重启过
kafka-elects = { $node } 选 { $leader } 当新的领导者（纪元 { $epoch }）
kafka-elects-unclean = { $node } 选了未同步的 { $leader } 当领导者
kafka-has-no-leader = { $node } 找不到能放心选为领导者的 broker
kafka-sets-isr = { $node } 的同步名单上现在是 { $isr }
kafka-retries = { $node } 没有得到回复，改问下一个 broker
kafka-reads = { $node } 读到 { $count } 条记录
kafka-trusts = { $node } 从此认定 Kafka 已存好“{ $value }”

kafka-rules-state = 控制器 n1 在磁盘上保存每个分区的领导者、纪元、ISR 和合格副本。broker 保存日志和自己的启动次数，内存里有控制器元数据的副本和高水位。领导者还知道每个跟随者拉取到了哪里。
kafka-rule-produce = 追加。
kafka-rule-produce-about = 作为领导者，给记录标上自己的纪元并追加，除非已有该生产者的这个序号。acks=1 时立即回复。acks=all 时，ISR 小于下限就拒绝。不是领导者，就告知谁是领导者。
kafka-rule-fetch = 拉取。
kafka-rule-fetch-about = 作为跟随者，告诉领导者自己日志的末尾和最后一条记录的纪元。追加收到的记录，在自己日志的范围内采用高水位，然后再次拉取。
kafka-rule-serve = 响应拉取。
kafka-rule-serve-about = 作为领导者，忽略在其他纪元发出的拉取请求。记下跟随者的进度。一有新记录或更高的高水位就回复。
kafka-rule-commit = 提交。
kafka-rule-commit-about = 作为领导者，只要 ISR 不小于下限，就把高水位提高到整个 ISR 都有的位置。已请求加入的跟随者也算在内。然后回复等待中的生产者。
kafka-rule-consume = 读取。
kafka-rule-consume-about = 作为领导者，只把高水位以下的记录交给消费者。选举之后，要先等高水位到达本纪元的起点。
kafka-rule-isr = 变更 ISR。
kafka-rule-isr-about = 作为领导者，请求控制器移除落后的跟随者，或加入已追上的跟随者。作为控制器，只接受现任领导者基于最新元数据的请求，不加入已失联或此后重启过的 broker。
kafka-rule-heartbeat = 心跳。
kafka-rule-heartbeat-about = 作为 broker，定期向控制器发送心跳，并重发未完成的请求。作为控制器，发现对方的元数据过时，就回复最新的元数据。
kafka-rule-fence = 认定失联。
kafka-rule-fence-about = 作为控制器，broker 的心跳一停，就把它移出 ISR。如果它是领导者，分区就需要新的领导者。broker 离开后若 ISR 小于下限，它仍是合格副本。
kafka-rule-elect = 选举。
kafka-rule-elect-about = 作为控制器，从 ISR 中选一个未失联的 broker，没有就从合格副本中选。两个集合都为空时，比较所有 broker 的日志。保存领导者和新纪元，再通知各 broker。作为 broker，按最新的元数据担任角色。
kafka-rule-truncate = 截断。
kafka-rule-truncate-about = 作为领导者，如果跟随者有自己没有的记录，就在自己的日志中找出不晚于跟随者最后纪元的最新纪元，把该纪元及其结束位置告诉跟随者。作为跟随者，只在收到这种回复后才删除记录：比较该纪元在双方日志中的结束位置，截断到较早的那个。
kafka-rule-flush = 刷盘。
kafka-rule-flush-about = 作为 broker，修改日志时从不等待磁盘。操作系统稍后才把页缓存写入磁盘。
kafka-rule-restart = 重启。
kafka-rule-restart-about = 作为 broker，把启动次数加 1，等待控制器的元数据。作为控制器，把重启过的 broker 移出 ISR 和合格副本，哪怕它是最后一个，因为它可能丢了记录。
kafka-rule-client = 客户端。
kafka-rule-client-about = 给每个请求编号，反复发给分区的领导者，直到得到回复。超时就换下一个 broker。acks=0 时，记录只发一次，不等回复。

kafka-letter-produce = 请保存“{ $item }”
kafka-letter-produced = 已保存
kafka-letter-consume = 读取分区 { $partition }
kafka-letter-consumed = { $values ->
    [0] 没有可读的记录
    [1] 给你“{ $values-first }”
   *[other] 给你 { $values } 条记录
}
kafka-letter-error = { $leader ->
    [none] 不行，不知道领导者
   *[other] 不行：同步副本太少，或找错了 broker
}
kafka-letter-fetch = { $offset ->
    [0] 有记录给我吗？
   *[other] 我有 { $offset } 条，还有吗？
}
kafka-letter-records = { $records ->
    [0] 已提交 { $high-watermark } 条
    [1] 复制“{ $item }”
   *[other] 复制 { $records } 条记录
}
kafka-letter-diverged = 请截断你的日志
kafka-letter-heartbeat = 我还活着
kafka-letter-change-isr = { $joins ->
    [none] 同步副本减少到 { $isr } 个
   *[other] 同步副本增加到 { $isr } 个
}
kafka-letter-metadata = 最新的领导者和同步名单
kafka-letter-continue = 启动次数改用 { $boot }

# 工作队列。
work-queue = 工作队列
work-queue-try-1 = 让 c1 发送“publish a”，在消费者干活时让它崩溃。接下来谁会拿到这个任务？
work-queue-try-2 = 发送“publish poison”。它会让几个消费者崩溃？
work-queue-try-3 = 选择消费者组和五台服务器，再发布几个任务。为什么有一个消费者闲着？
work-queue-mutant-no-delivery-limit = broker 无休止地重新投递任务
work-queue-mutant-forgets-applied-ids = 账本认不出已经入账的任务
work-queue-mutant-acks-first = 消费者先确认，再干活
work-queue-mutant-confirms-before-disk = 任务还没落盘，broker 就回复已收到
work-queue-mutant-accepts-old-generation = 在消费者组中，broker 接受前任所有者的提交
work-queue-mutant-remembers-last-id = 账本只认得出最近入账的那一个任务
work-queue-setting-group = 消费者组（两个分区）
work-queue-setting-prefetch = 每个消费者的未确认任务数
work-queue-setting-limit = 每个任务的投递次数上限
work-queue-setting-timeout = 确认超时（毫秒）
work-queue-no-lost-jobs = 已接收的任务不会丢失
work-queue-none-lost = 每个已接收的任务都在排队、处理中、已入账或已搁置
work-queue-lost = { $job } 已被接收，但再也不会有谁去处理它
work-queue-applied-once = 任务不会生效两次
work-queue-none-twice = 每个任务在账本里最多出现一次
work-queue-twice = 同一个任务 { $job } 在账本里出现了两次
work-queue-bounded-deliveries = 投递次数有上限
work-queue-within-limit = 没有任务超过 { $limit } 次的上限
work-queue-only-in-queue = 消费者组没有上限，不检查这一项
work-queue-too-often = { $job } 超过了 { $limit } 次的上限
work-queue-only-owner-commits = 只有分区的所有者能提交
work-queue-no-foreign-commit = 没有前任所有者改动过偏移量
work-queue-foreign-commit = { $consumer } 在已不属于它的分区里提交了偏移量
work-queue-drains = 队列终会清空
work-queue-pending = 未完成的任务：{ $count } 个
work-queue-delivered-twice = 一个任务被投递两次
work-queue-overtakes = 一个任务超过了更早的任务
work-queue-was-redelivered = 有消费者收到了投递过的任务
work-queue-has-overtaken = 账本里某个生产者的任务顺序变了
work-queue-not-yet = 还没有发生
work-queue-limit-single-nodes = 这里的 broker 和账本都没有副本，所以两者都必须能连上，也都不能丢失磁盘。
work-queue-limit-last-consumer = 至少要有一个消费者能同时连上 broker 和账本。消费者组不限制投递次数，所以一个有毒的任务就能让它永远停住。
work-queue-limit-rebalances = 在消费者组中，一个反复退出又加入的消费者会引发接连不断的再平衡，任何任务都无法完成。
work-queue-look-publish = Publish
work-queue-look-confirm = Confirm
work-queue-look-subscribe = Subscribe
work-queue-look-deliver = Deliver
work-queue-look-ack = Ack
work-queue-look-apply = Apply
work-queue-look-applied = Applied
work-queue-look-assign = Assign
work-queue-look-commit = Commit
work-queue-look-rejected = Rejected
work-queue-look-nack = Nack
work-queue-group-producers = 生产者
work-queue-group-broker = Broker
work-queue-group-consumers = 消费者
work-queue-group-ledger = 账本
work-queue-jobs = { $count } 个任务
work-queue-entries = { $count } 笔账
work-queue-dead = { $count } 封死信
work-queue-idle = 空闲
work-queue-publishes = 发布中
work-queue-works = 处理 { $job }
work-queue-poisoned = 重启中
work-queue-owns = { $partitions }
work-queue-is-confirmed = { $node } 得知“{ $job }”已放入队列
work-queue-delivers = { $node } 把“{ $job }”交给 { $consumer }
work-queue-redelivers = { $node } 把“{ $job }”重新投递给 { $consumer }
work-queue-applies = { $node } 执行了任务“{ $job }”
work-queue-knows-job = { $node } 认出“{ $job }”的 ID，不再重复执行
work-queue-acknowledges = { $node } 告诉队列：“{ $job }”已完成
work-queue-dies = 这个任务让 { $node } 崩溃了
work-queue-gives-back = { $node } 无法完成这个任务，于是把它退回
work-queue-gives-up = { $node } 等 { $consumer } 等得太久了
work-queue-takes-back = { $node } 从 { $consumer } 收回 { $jobs } 个任务
work-queue-sets-aside = 投递 { $deliveries } 次之后，{ $node } 搁置了 { $job }
work-queue-rebalances = { $node } 为第 { $generation } 代分配分区
work-queue-rejects = { $node } 拒绝了 { $consumer } 在第 { $generation } 代的提交
work-queue-is-full = { $node } 的队列满了，生产者只能稍后再试
work-queue-view-picture-about = 队列里、每个消费者手上，以及账本里的任务。
work-queue-picture-deliveries = 已投递 { $count } 次
work-queue-picture-dead = 死信
work-queue-picture-done = 已完成

work-queue-rules-state = broker n1 在磁盘上保存任务、每个任务的投递次数和死信；使用消费者组时，还保存当前是第几代以及已提交的偏移量。它在内存里记着每个消费者未确认的任务。账本 n2 把每笔账连同任务 ID 存在磁盘上。消费者没有磁盘。
work-queue-rule-publish = 发布。
work-queue-rule-publish-about = 作为生产者，给每个任务一个 ID 并发出。如果任务被拒绝，或者还没得到确认连接就断了，就用同一个 ID 重发。
work-queue-rule-confirm = 接收。
work-queue-rule-confirm-about = 作为 broker，先保存任务，再回复已收到。队列满了就拒绝。
work-queue-rule-subscribe = 订阅。
work-queue-rule-subscribe-about = 作为消费者，启动时或 broker 不再认得自己时就订阅。连接断开，就丢掉手上的任务，重新订阅。作为 broker，把该消费者加入列表。
work-queue-rule-deliver = 投递。
work-queue-rule-deliver-about = 作为 broker，把等得最久的任务交给还有余量的消费者，并在磁盘上记一次投递。消费者轮流接任务。在消费者组中，任务只交给分区的所有者。
work-queue-rule-work = 处理。
work-queue-rule-work-about = 作为消费者，一次处理一个任务，并请账本入账。任务“poison”则会让你崩溃。
work-queue-rule-apply = 入账。
work-queue-rule-apply-about = 作为账本，用一次写入同时保存这笔账和任务 ID，然后回复。如果已有这个 ID，就只回复。
work-queue-rule-acknowledge = 确认。
work-queue-rule-acknowledge-about = 作为消费者，等账本回复之后才确认任务；在消费者组中则提交它的偏移量。作为 broker，持有任务的消费者一确认，就删除任务。
work-queue-rule-give-back = 退回。
work-queue-rule-give-back-about = 作为消费者，退回无法完成的任务。作为 broker，把退回的任务放回队列，等待再次投递；在消费者组中则立即搁置该任务。
work-queue-rule-take-back = 收回。
work-queue-rule-take-back-about = 作为 broker，消费者的连接断开，或者它有未确认的任务却太久没有回音，就移除它。它的任务等待再次投递。
work-queue-rule-dead-letter = 死信。
work-queue-rule-dead-letter-about = 作为 broker，任务的投递次数达到上限就搁置它。消费者组没有这个上限。
work-queue-rule-rebalance = 再平衡。
work-queue-rule-rebalance-about = 作为 broker，消费者组的成员一变就开始新的一代。把每个分区交给一个消费者，从已提交的偏移量继续。作为消费者，做完手头的任务，丢掉其余的。
work-queue-rule-commit = 提交。
work-queue-rule-commit-about = 作为 broker，只有提交来自当前这一代，而且任务确实在该消费者手上，才保存偏移量。

work-queue-letter-publish = 新任务：“{ $item }”
work-queue-letter-confirm = 已放入队列
work-queue-letter-subscribe = 把任务发给我
work-queue-letter-deliver = { $is-redelivered ->
    [true] 重新投递：“{ $item }”
   *[other] 你的任务：“{ $item }”
}
work-queue-letter-ack = 可以删除这个任务了
work-queue-letter-apply = 请执行“{ $item }”
work-queue-letter-applied = 已完成
work-queue-letter-assign = { $partitions ->
    [0] 没有分区给你
    [1] 你负责分区 { $partitions-first }
   *[other] 你负责 { $partitions } 个分区
}
work-queue-letter-commit = 提交偏移量 { $offset }
work-queue-letter-rejected = 不行，请重试
work-queue-letter-nack = 这个任务我做不了

# Attiya、Bar-Noy 和 Dolev 的寄存器。
abd = 线性一致的法定人数（ABD）
abd-try-1 = 让 c1 写入，在值只到达一台服务器时让 c1 崩溃。c2 可能读到什么？
abd-try-2 = 让两个客户端同时写入。哪个值会胜出？为什么？
abd-try-3 = 在请求进行到一半时让一台服务器崩溃。客户端要多等多久？
abd-mutant-no-write-back = 读请求不把值存到多数派上就返回
abd-mutant-no-query = 客户端不问服务器，自己给写入编号
abd-mutant-overwrites = 服务器保存收到的每个版本，即使它比现有版本更旧
abd-mutant-returns-early = 读请求把值发给所有服务器，但不等多数派存好就返回
abd-limit-disk = 换了新磁盘的服务器虽然丢失了保存的版本，却仍然计入多数派。
abd-linearizable = 读写满足线性一致
abd-answers-fit = 所有回复都像是出自同一份数据
abd-look-query = Query
abd-look-value = Value
abd-look-store = Store
abd-look-ack = Ack
abd-clients = 客户端
abd-servers = 服务器
abd-idle = 空闲
abd-querying = 正在询问服务器
abd-storing = 正在等待确认
abd-has = { $key } = { $value }，版本 { $number }
abd-empty = 空
abd-answers = { $client } 收到的回复
abd-tags = { $node } 把 { $value } 作为版本 { $number } 发给所有服务器
abd-stores = { $node } 存下 { $value }，版本 { $number }
abd-writes-back = { $node } 先把最新版本写回服务器，再显示结果
abd-finishes = { $node } 收到了足够的回复，结果是“{ $answer }”
abd-view-picture-about = 每台服务器存了什么。
abd-picture-server = 存有副本
abd-picture-version = 版本 { $number }

# The rule sheet.
abd-rules-state = 服务器在磁盘上为每个键保存一个版本：值和它的标签。标签先比编号，再比写入者和请求序号。客户端在磁盘上给请求编号，在内存里统计回复。
abd-rule-query = 查询。
abd-rule-query-about = 作为客户端，无论读写，都先向所有服务器询问版本。等到多数派回复，留下标签最大的版本。
abd-rule-answer = 回复。
abd-rule-answer-about = 作为服务器，用你的版本回复查询，没有版本就如实告知。
abd-rule-write = 写入。
abd-rule-write-about = 给你的值打上标签：编号比查到的最大编号大一，再加上你的名字。把带标签的值发给所有服务器。
abd-rule-write-back = 写回。
abd-rule-write-back-about = 读取时，把查到的版本连同原来的标签发给所有服务器。如果什么都没查到，读取就此结束。
abd-rule-store = 保存。
abd-rule-store-about = 作为服务器，只有收到的版本的标签大于现有版本的标签，才保存它。然后发出确认，即使你留下的是自己的版本。
abd-rule-finish = 完成。
abd-rule-finish-about = 多数派确认了你的版本，请求才算完成。读取到这时才返回值。
abd-rule-retry = 重试。
abd-rule-retry-about = 如果某个阶段迟迟不结束，就向还没回复的服务器重发消息。

abd-letter-query = 你的 { $key } 是什么？
abd-letter-value = { $version ->
    [none] 我没有值
   *[other] 我有 { $version-value }，版本 { $version-number }
}
abd-letter-store = 请保存 { $version-value }，版本 { $version-number }
abd-letter-ack = 收到

# 无冲突复制数据类型。
crdt = CRDT
crdt-try-1 = 添加一本书，再隔离 c1。在 c1 上删掉这本书，同时在 c2 上再添加一次。c1 重新连上后，书还在购物车里吗？
crdt-try-2 = 补一次货，隔离 c1，再在两边各卖一件。各节点最后一致认为库存是多少？
crdt-try-3 = 随意丢弃和复制消息。你能让各节点永远不一致吗？
crdt-mutant-merges-by-union = 合并后的购物车包含两边的所有商品
crdt-mutant-keeps-common-items = 两边都有的商品，合并时一律保留
crdt-mutant-skips-equal-vectors = 节点不理会没有新添加记录的购物车
crdt-mutant-trusts-clocks = 写入的时间戳完全取自节点的时钟
crdt-mutant-reuses-dots = 重启后，节点从购物车里剩下的最后一个点继续编号，于是同一个点用了两次
crdt-mutant-forgets-removes = 节点一秒后就忘记删除操作，于是离线过的节点会把商品带回来
crdt-limit-disk = 换了新磁盘的节点会重复使用以前的唯一标记（“点”），所以它需要一个新名字。
crdt-setting-syncs = 节点自动同步（否则请发送“sync c2”）
crdt-matches-meaning = 每个节点显示的结果都符合它见过的更新
crdt-means-updates = 每个值都能由该节点见过的更新推出
crdt-returned = { $peer } 明知 { $item } 的每次添加都已被删除，却还留着它
crdt-missing = { $peer } 见过一次没被删除的添加，却没有 { $item }
crdt-outdated = { $peer } 见过取代“{ $value }”的那次写入，却还显示着它
crdt-miscounted = { $peer } 的库存本应是 { $stock }
crdt-oversold = 最后一件商品被卖了两次
crdt-below-zero = 有节点的库存曾降到零以下
crdt-not-below-zero = 还没有库存降到零以下
crdt-forgets = { $node } 忘记了那些已被删除的添加
crdt-same-updates-same-value = 更新相同，结果就相同
crdt-no-difference = 见过相同更新的节点都一致
crdt-disagree = { $first } 和 { $second } 见过相同的更新，显示的值却不同
crdt-converges = 各节点终将收敛
crdt-agree = 所有节点的数据相同
crdt-differ = 有些节点的数据不同
crdt-look-state = State
crdt-view-carts = 购物车
crdt-view-carts-about = 每次添加都有一个唯一标记，称为“点”（dot），例如 c1.2。如果节点见过某个点，却不再保留它，就说明这个点已被删除。
crdt-board-items = 商品及其点
crdt-board-seen = 见过的添加
crdt-item = { $item }：{ $dots }
crdt-up-to = 到 { $dot } 为止
crdt-stock = 库存 { $stock }
crdt-sign = “{ $value }”，时间戳 { $timestamp }
crdt-items = { $count } 件商品
crdt-merges = { $node } 把 { $from } 发来的副本与自己的合并
crdt-sold-out = { $node } 没有货可卖
crdt-stamps = { $node } 以时间戳 { $timestamp } 写入“{ $value }”
crdt-view-picture-about = 每台设备上有什么。
crdt-picture-stamp = 时间戳 { $timestamp }

# The rule sheet.
crdt-rules-state = 节点把一切都保存在磁盘上。库存为每个节点记两个数：补货数和售出数。招牌有值、时间戳和写入者。购物车里有商品及其点，还有从每个节点见过的编号最大的点。
crdt-rule-count = 计数。
crdt-rule-count-about = 补货或售出时，把你自己的补货数或售出数加一。只有你的副本里库存大于零，才能售出。
crdt-rule-set = 写招牌。
crdt-rule-set-about = 用你的时钟读数作时间戳。如果它不大于招牌原来的时间戳，就用原时间戳加一。
crdt-rule-add = 添加。
crdt-rule-add-about = 为商品分配一个新的唯一标记，称为“点”（dot），并用它替换该商品原有的点。点由你的名字和你的下一个编号组成。编号绝不重复使用，重启后也一样。
crdt-rule-remove = 删除。
crdt-rule-remove-about = 删掉商品和它的点，但要永远记得自己见过这些点。
crdt-rule-send = 发送。
crdt-rule-send-about = 每保存一次更新，就把完整状态发给所有节点，平时也定期发送。如果关闭了自动同步，只在被要求时才发。
crdt-rule-merge = 合并。
crdt-rule-merge-about = 收到状态后，每个计数取较大值，招牌取时间戳较大的那个，时间戳相同则比较写入者的名字。保存结果。
crdt-rule-merge-cart = 合并购物车。
crdt-rule-merge-cart-about = 如果两个购物车都有某个点，或者一个有、另一个从未见过，就保留这个点。商品只要还有点就保留。任何一个购物车见过的点，现在都算你见过。

crdt-letter-state = { $sign ->
    [none] 这是我的副本
   *[other] “{ $sign-value }”，时间戳 { $sign-timestamp }
}

# 仿照 Kubernetes 的编排器。
orchestrator = Kubernetes 式编排
orchestrator-try-1 = 让 c1 发送“scale web 2”，再隔离 n5。三秒后 Pod 在哪里运行？
orchestrator-try-2 = 发送“scale db 1”，再隔离运行 db-0 的节点。db-0 为什么不迁走？“force-delete db-0”会怎样？
orchestrator-try-3 = 启动几个 Pod，再同时隔离所有 kubelet。控制器会驱逐 Pod 吗？
orchestrator-mutant-lists-from-cache = 重启后的节点接受任何缓存给出的列表，因此可能启动早已删除的 Pod
orchestrator-mutant-no-expectations = 控制器不计入刚创建的 Pod，因此会重复创建
orchestrator-mutant-force-deletes = 控制器立即移除失联节点的 Pod，尽管它们可能仍在运行
orchestrator-mutant-deletes-by-name = kubelet 只凭名字移除 Pod，因此可能移除它的继任者
orchestrator-mutant-keeps-watches = API 服务器连不上存储后，仍一直保持着它的监听连接
orchestrator-mutant-ignores-versions = 两个控制器写租约时都不指明版本，于是都可能获胜
orchestrator-setting-eviction = 驱逐前的等待时间（毫秒）
orchestrator-setting-standby = 把最后一个 kubelet 换成第二个控制器
orchestrator-at-most-one = 有状态 Pod 最多在一个节点上运行
orchestrator-none-twice = db 的 Pod 从未同时在两个节点上运行
orchestrator-runs-twice = { $pod } 同时在 { $one } 和 { $other } 上运行
orchestrator-no-surplus = 没有多余的 Pod
orchestrator-none-too-many = web 的 Pod 从未多于请求的数量
orchestrator-too-many = web 有 { $pods } 个 Pod，但最多只请求过 { $wanted } 个
orchestrator-converges = 期望的 Pod 都在运行
orchestrator-progress = 期望 { $wanted } 个，存储中 { $pods } 个，运行中 { $running } 个
orchestrator-one-controller = 至多一个控制器在工作
orchestrator-leaders = 自认为持有租约的控制器：{ $count }
orchestrator-limit-controller = 没有控制器就没有调谐。默认只有一个控制器，设置“standby”可以再加一个。
orchestrator-limit-silent-node = 失联的节点可能还在运行它的 Pod，所以这些 Pod 不会被移除，有状态的 Pod 也不会被替换。
orchestrator-limit-disk = 存储服务中的某台服务器换了磁盘，就会忘记自己的选票和日志。
orchestrator-group-store = 存储
orchestrator-group-controller = 控制器
orchestrator-group-api-servers = API 服务器
orchestrator-group-kubelets = Kubelet
orchestrator-version = v{ $version }
orchestrator-asks = 询问 { $server }
orchestrator-follower = 跟随者
orchestrator-in-sync = 已连接
orchestrator-no-cache = 还没有缓存
orchestrator-frozen = 列表已冻结
orchestrator-runs = { $pods } 个 Pod，监听 { $server }
orchestrator-has-pods = { $pods } 个 Pod
orchestrator-terminating = { $pod } 待停止
orchestrator-expects = 等待 { $pods } 个 Pod
orchestrator-all-silent = 所有节点失联
orchestrator-misses = { $kubelet } 失联
orchestrator-watches = 连着 { $server }
orchestrator-keeps-no-pods = 没有 Pod
orchestrator-keeps-running = Pod 仍在运行
orchestrator-view-pods = Pod
orchestrator-view-pods-about = 每台服务器手里的 Pod 副本，以及实际运行的容器。
orchestrator-view-picture-about = 存储和各个缓存里登记的 Pod，以及每台机器上真正在运行的 Pod。
orchestrator-picture-runs = 运行中
orchestrator-picture-listed = 分给 { $kubelet }
orchestrator-picture-ending = 正在 { $kubelet } 上结束
orchestrator-picture-outdated = 已过时：分给 { $kubelet }
orchestrator-board-version = 版本
orchestrator-board-pods = 它知道的 Pod
orchestrator-board-containers = 运行中的容器
orchestrator-container = { $pod }（UID { $uid }）
orchestrator-pod = { $pod }（UID { $uid }）在 { $kubelet } 上
orchestrator-marked-pod = { $pod }（UID { $uid }）在 { $kubelet } 上，待删除
orchestrator-look-request = 请求
orchestrator-look-reply = 回复
orchestrator-look-list = List
orchestrator-look-items = Items
orchestrator-look-read = Read
orchestrator-look-snapshot = Snapshot
orchestrator-look-event = Event
orchestrator-look-create = Create
orchestrator-look-delete = Delete
orchestrator-look-heartbeat = 心跳
orchestrator-look-redirect = Redirect
orchestrator-look-raft = Raft：存储内部
orchestrator-look-acquire = Acquire
orchestrator-standby = 待命
orchestrator-set = { $set } 需要 { $replicas } 个，自版本 { $version } 起
orchestrator-leads = { $node } 拿到租约，开始工作
orchestrator-stands-by = { $node } 失去租约，停止工作
orchestrator-conflict = 对象的版本现在是 { $version }，{ $node } 拒绝了这次写入
orchestrator-leads-store = { $node } 成为存储的领导者
orchestrator-scales = { $node } 记下 { $set } 应有的 Pod 数量：{ $replicas }
orchestrator-adds = { $node } 为 { $kubelet } 登记了新 Pod：{ $uid ->
   *[other] { $pod }
}
orchestrator-name-taken = { $node } 拒绝新 Pod，因为 { $pod } 已经存在
orchestrator-other-uid = { $node } 拒绝删除，因为 { $pod } 现在的 UID 不同了
orchestrator-marks = { $node } 把 { $pod } 标记为待删除
orchestrator-removes = { $node } 把 { $pod } 从列表中移除
orchestrator-loses-store = { $node } 与存储断开连接，它的列表拷贝不再更新
orchestrator-closes-watch = { $node } 仍然连不上存储，于是关闭了 { $watcher } 的监听
orchestrator-loses-watch = { $node } 与 { $server } 断开连接
orchestrator-lists = { $node } 从 { $server } 得到版本 { $version } 的 Pod 列表
orchestrator-starts = { $node } 启动 { $uid ->
   *[other] { $pod }
}
orchestrator-stops = { $node } 停止 { $pod }
orchestrator-creates = { $node } 发现 { $set } 的 Pod 太少，在 { $kubelet } 上创建一个
orchestrator-deletes-surplus = { $node } 发现 Pod 太多，删除 { $pod }
orchestrator-stops-expecting = { $node } 不再等待自己创建的 Pod
orchestrator-not-ready = { $node } 有一阵没收到 { $kubelet } 的消息了
orchestrator-ready = { $node } 又收到了 { $kubelet } 的消息
orchestrator-evicts = { $node } 不再等 { $kubelet }，删除 { $pod }
orchestrator-evicts-nothing = { $node } 收不到任何节点的消息，所以不驱逐
orchestrator-rules-state = 存储把各个对象保存在磁盘上：期望的 Pod 数量、每个 Pod 及其节点和 UID，还有租约。API 服务器、控制器和 kubelet 只有缓存，崩溃后就没了。kubelet 崩溃时，节点上的容器继续运行。
orchestrator-rule-write = 写入。
orchestrator-rule-write-about = 作为存储，如果新 Pod 的名字已被占用，或者写入指明的 UID 或版本不对，就拒绝。给每次变更分配下一个版本，并发给各 API 服务器。删除只是标记 Pod，除非它是强制删除或来自 kubelet。
orchestrator-rule-log = 日志。
orchestrator-rule-log-about = 如果存储服务由多台服务器组成，这些服务器就通过 Raft 保持一致。作为领导者，把读和写都放进日志，提交之后再回复。不是领导者，就关闭监听连接，并告知谁是领导者。
orchestrator-rule-relay = 转发。
orchestrator-rule-relay-about = 作为 API 服务器，把写入转给存储，再把回复转回去。按顺序把存储的变更应用到缓存，并发给相关的监听方。心跳经过存储转给控制器。
orchestrator-rule-list = 回答列表请求。
orchestrator-rule-list-about = 作为 API 服务器，等缓存达到列表请求指明的版本，再用缓存回答。如果请求没有指明版本，就先读取存储。作为存储，收到读取请求就返回全部对象。
orchestrator-rule-connect = 保持连接。
orchestrator-rule-connect-about = 作为 API 服务器，读取并监听存储。连接断了，就轮流尝试存储的各台服务器。超时四次之后，关闭自己的监听连接，让监听方去找另一台 API 服务器。监听方断开后就忘掉它。
orchestrator-rule-watch = 列出并监听。
orchestrator-rule-watch-about = 作为控制器或 kubelet，先列出对象，再把每次变更应用到缓存。启动后的第一份列表必须来自存储。监听连接断开后，就向另一台 API 服务器要一份不比自己缓存旧的列表。
orchestrator-rule-reconcile = 调谐。
orchestrator-rule-reconcile-about = 作为控制器，每次变更之后以及每隔一段时间，都把缓存和期望状态比较一次。在就绪的节点上创建缺少的 Pod，删除多余的。web 的 Pod 一被标记就替换，db 的 Pod 要等移除之后才替换。
orchestrator-rule-expect = 预期。
orchestrator-rule-expect-about = 作为控制器，记下已经创建但还没看到的 Pod 的数量。在看到它们或者超时之前，不调谐它们所属的那一组。
orchestrator-rule-heartbeat = 心跳。
orchestrator-rule-heartbeat-about = 作为 kubelet，定期报告自己还活着。作为控制器，把失联的节点视为未就绪，直到再次收到它的消息。
orchestrator-rule-evict = 驱逐。
orchestrator-rule-evict-about = 作为控制器，如果节点持续未就绪，就把它的 Pod 标记为待删除。绝不自己移除它们。如果没有任何节点就绪，就不驱逐。
orchestrator-rule-run = 运行 Pod。
orchestrator-rule-run-about = 作为 kubelet，只运行缓存中分配给自己且未被标记的 Pod，一个不多，一个不少。停掉被标记的 Pod 之后，请存储移除它，并指明它的 UID。
orchestrator-rule-lease = 租约。
orchestrator-rule-lease-about = 有两个控制器时，只在持有租约期间工作。不断续约，1 秒内续不上就停止工作。租约空闲或者 1.5 秒没有变化，就去获取它。每次写入都指明要替换的版本。
orchestrator-rule-client = 客户端。
orchestrator-rule-client-about = 一次只向 API 服务器发送一个请求。超时后就换另一台。

orchestrator-letter-request = { $request }
orchestrator-letter-reply = { $outcome ->
    [done] 完成了
    [not-found] 没有这个 Pod
   *[other] 不行，版本已经变了
}
orchestrator-letter-list = 请列出 Pod
orchestrator-letter-items = 版本 { $objects-version } 的 Pod 列表
orchestrator-letter-read = 把所有对象发给我
orchestrator-letter-snapshot = 版本 { $objects-version } 的所有对象
orchestrator-letter-event = { $change ->
    [Scaled] { $replicas ->
        [1] { $set } 需要 1 个 Pod
       *[other] { $set } 需要 { $replicas } 个 Pod
    }
    [Created] { $name } 分给 { $pod-node }
    [Marked] { $name } 待删除
    [Removed] { $name } 已移除
   *[other] { $node } 持有租约
}
orchestrator-letter-create = { $name ->
    [none] 在 { $node } 上创建 Pod
   *[other] 在 { $node } 上创建 { $name }
}
orchestrator-letter-delete = { $now ->
    [true] 立即移除 { $name }
   *[other] 请删除 { $name }
}
orchestrator-letter-heartbeat = { $node } 还活着
orchestrator-letter-redirect = 请改问 { $leader }
orchestrator-letter-raft = Raft 消息
orchestrator-letter-acquire = 请把租约给 { $holder-node }
orchestrator-card-disk-version = { $version ->
   *[other] { "" }
}
orchestrator-card-memory-cache = { $cache-replicas ->
   *[other] { $cache-version ->
       *[other] { "" }
    }
}

# Paxos.
paxos = 单值 Paxos
paxos-setting-proposers = 提议者数量（0 = 全部服务器）
paxos-setting-acceptors = 接受者数量（0 = 全部服务器）
paxos-setting-backoff = 提议者在提案失败后退避
paxos-setting-proposers-accept = 提议者可以兼任接受者
paxos-setting-announce = 提议者向所有服务器宣布选定的值
paxos-mutant-forgets-promise = 接受者重启后会忘记自己的承诺，因此可能再去接受编号更低的提案
paxos-mutant-ignores-accepted = 提议者总是提议自己的值，即使别的值可能已被选定
paxos-mutant-counts-half = 把半数接受者也算作多数派，因此各服务器可能得知不同的值
paxos-mutant-shares-ballots = 两个提议者可能使用同一个提案编号，因此一个编号可能对应两个值
paxos-mutant-prefers-larger-value = 接受者声称接受了新值，但如果旧值按字母顺序排在新值之后，实际保留的仍是旧值
paxos-mutant-sends-before-write = 接受者先回复再写盘，因此已确认的数据可能在崩溃时丢失
paxos-mutant-reuses-ballots = 提议者重启后会重复使用提案编号，因此一个编号可能对应两个值
paxos-mutant-accept-does-not-promise = 接受提案时不提高承诺，因此更旧的提案可以取代它
paxos-mutant-restores-promise = 接受者重启后把已接受的提案编号当作承诺，因此会忘记此后做出的承诺
paxos-mutant-promises-once = 接受者只向第一个来问的提议者做出承诺，因此提议者可能永远互相阻塞
paxos-mutant-no-promises = 接受者只报告自己的值，不做任何承诺，因此之后还可能接受编号更低的提案
paxos-mutant-adopts-lowest = 提议者沿用报告中编号最低的值，因此旧值可能取代已选定的值
paxos-mutant-no-ballots = 没有提案编号的草案：接受者接受每一个提案，提议者沿用报告中出现最多的值
paxos-mutant-adopts-only-from-majority = 没有提案编号的草案：提议者只沿用多数派都报告的值，因此可能漏掉已选定的值
paxos-mutant-needs-every-answer = 没有提案编号的草案：提议者要等所有接受者，因此一次崩溃就会卡住，而且仍可能选定两个值
paxos-mutant-keeps-first-value = 没有提案编号的草案：接受者只保留收到的第一个值，因此选票一旦分散就永远无法决定
paxos-mutant-gives-in = 没有提案编号的草案：选票分散后，提议者改提别的值，但每个接受者仍保留自己的第一个值
paxos-limit-disk = 换了新磁盘的接受者会忘记自己的承诺和接受过的值。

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
paxos-asks = 询问接受者
paxos-offers = 提议 { $value }
paxos-voted = 已接受 { $value }
paxos-keeps-value = 磁盘上：已接受 { $value }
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
paxos-look-ask = Ask
paxos-look-report = Report
paxos-look-offer = Offer
paxos-look-vote = Vote

# Notes.
paxos-note-began = { $node } 启用提案编号 { $ballot }
paxos-note-promised = { $node } 承诺拒绝编号低于 { $ballot } 的提案
paxos-note-proposed = { $node } 以提案编号 { $ballot } 提议自己的值 { $value }
paxos-note-adopted = { $node } 沿用提案编号 { $from } 的值 { $value }，并以编号 { $ballot } 提议该值
paxos-note-accepted = { $node } 在提案编号 { $ballot } 下接受 { $value }
paxos-note-preempted = { $node } 放弃提案编号 { $ballot }，因为有接受者已对更高的编号（{ $promised }）做出承诺
paxos-note-gave-up = { $node } 放弃提案编号 { $ballot }，因为做出回复的接受者太少
paxos-note-learned = { $node } 得知 { $value } 已被选定
paxos-note-offered = { $node } 提议 { $value }
paxos-note-voted = { $node } 接受 { $value }
paxos-era-begins = 编号 { $ballot }：{ $node } 开始准备
paxos-era-learned = { $node } 得知 { $value }

# Views.
paxos-view-ballots = 提案编号
paxos-view-ballots-about = 横条表示各提议者使用每个提案编号的时段，圆点表示服务器做出承诺、接受值或得知选定值的时刻。
paxos-view-picture-about = 提议者清点回复。每个接受者显示它的承诺、已接受的值（及提案编号），以及已得知的值。
paxos-picture-proposer = 提议者
paxos-picture-acceptor = 接受者
paxos-picture-prepares = { $round ->
   *[other] 请求承诺
}
paxos-picture-asks = { $round ->
   *[other] 询问接受者
}
paxos-picture-counts = 清点选票
paxos-picture-accepting = { $round ->
   *[other] 请求投票
}
paxos-picture-promised = 已向 { $proposer } 承诺第 { $round } 轮
paxos-picture-wants = 想要
paxos-picture-proposes = 提议
paxos-picture-instead = 而不是 { $wish }
paxos-picture-adopted = 沿用 { $ballot } 的 { $value }
paxos-picture-accepted = 已接受（{ $ballot }）
paxos-picture-chosen = 已得知
paxos-picture-had-proposal = 原为 { $value }（{ $ballot }）
paxos-picture-had-value = 原为 { $value }
paxos-picture-replaced = 已被取代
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

paxos-rules-state = 接受者在磁盘上保存自己承诺过的最大提案编号，以及最后接受的提案。提议者保存自己用过的最后一个轮次。提案编号由轮次和提议者的 ID 组成，所以两个提议者不会用同一个编号。
paxos-rule-request = 请求。
paxos-rule-request-about = 如果已经知道选定的值，就告诉客户端。否则就提议客户端的值，争取让它被选定，除非自己已有提案正在进行。
paxos-rule-prepare = 准备（1a）。
paxos-rule-prepare-about = 选一个属于自己、且比已知编号都大的提案编号，保存轮次，再把编号发给接受者。
paxos-rule-promise = 承诺（1b）。
paxos-rule-promise-about = 收到 Prepare 时，只要没有承诺过更大的编号，就对它的编号做出承诺并存盘。然后回复，并附上自己最后接受的提案。
paxos-rule-propose = 提议（2a）。
paxos-rule-propose-about = 得到多数派的承诺之后，从这些接受者报告的提案中找出编号最大的，提议它的值。只有它们都没有报告提案时，才用自己的值。
paxos-rule-accept = 接受（2b）。
paxos-rule-accept-about = 收到提案时，只要没有承诺过更大的编号，就接受它：对它的编号做出承诺，并保存它，取代之前接受的提案。然后告知提议者。
paxos-rule-refuse = 拒绝。
paxos-rule-refuse-about = 如果已经承诺过更大的编号，就拒绝请求，并把那个编号告诉提议者。
paxos-rule-choose = 选定。
paxos-rule-choose-about = 一旦多数派接受了自己的提案，它的值就被选定了。告诉其他服务器。
paxos-rule-learn = 学习。
paxos-rule-learn-about = 记住选定的值，停止提议，并回复正在等待的客户端。
paxos-rule-retry = 重试。
paxos-rule-retry-about = 被拒绝或超时之后，放弃当前提案，换一个更大的编号重来。先随机等待一会儿，提议者就不容易一直互相打断。
paxos-rule-restart = 重启。
paxos-rule-restart-about = 从磁盘读回承诺、已接受的提案和最后一个轮次。
paxos-rule-client = 客户端。
paxos-rule-client-about = 把自己的值反复发给一个提议者，直到得到回复。超时后就换下一个提议者。

paxos-letter-prepare = { $tag ->
   *[other] { $ballot }：你接受了什么？
}
paxos-letter-prepare-otherwise = 请承诺 { $ballot }
paxos-letter-promise = { $tag ->
   *[other] { $accepted ->
        [none] 我还没有值
       *[other] 我已接受 { $accepted-value }（{ $accepted-ballot }）
    }
}
paxos-letter-promise-otherwise = { $accepted ->
    [none] 我承诺，我还没有值
   *[other] 我承诺，但我已接受 { $accepted-value }（{ $accepted-ballot }）
}
paxos-letter-accept = 请接受 { $value }（{ $ballot }）
paxos-letter-accepted = 我投给 { $ballot }
paxos-letter-nack = { $tag ->
   *[other] 不行，我已接受 { $promised }
}
paxos-letter-nack-otherwise = 不行，我已承诺 { $promised }
paxos-letter-chosen = 选定了 { $value }！
paxos-letter-request = 我想要 { $item }
paxos-letter-reply = 选定了 { $value }！
paxos-letter-ask = 你接受了什么？
paxos-letter-report = { $accepted ->
    [none] 我还没有值
   *[other] 我已接受 { $accepted }
}
paxos-letter-offer = 请接受 { $value }
paxos-letter-vote = 我投 { $value }
paxos-card-listener = 接受者
paxos-card-disk-promised = { $variant ->
    [forgets-promise] { "" }
    [restores-promise] { "" }
    [no-promises] { "" }
   *[other] { $promised ->
        [none] { "" }
       *[other] 已承诺 { $promised }
    }
}
paxos-card-memory-promised = { $variant ->
    [forgets-promise] { $promised ->
        [none] { "" }
       *[other] 已承诺 { $promised }
    }
    [restores-promise] { $promised ->
        [none] { "" }
       *[other] 已承诺 { $promised }
    }
   *[other] { "" }
}
paxos-card-disk-accepted = { $accepted-value }（{ $accepted-ballot }）
paxos-card-disk-tried = { $variant ->
    [reuses-ballots] { "" }
   *[other] { $tried ->
        [0] { "" }
       *[other] 计数器：{ $tried }
    }
}
paxos-card-disk-vote = { $vote }
paxos-card-memory-chosen = { $chosen ->
    [none] { "" }
   *[other] 得知：{ $chosen }
}

# Consistent hashing.
hash-ring = 一致性哈希
hash-ring-mutant-drops-boundary = 移交时漏掉恰好位于区间末端的键，因此这个键可能丢失
hash-ring-mutant-switches-early = 不等新所有者收到键，就切换键的归属
hash-ring-mutant-same-node = 把一个键的多个副本放在同一个节点上
hash-ring-mutant-serves-stale = 即使键已经迁到别的节点，原节点仍会响应使用旧视图的客户端
hash-ring-mutant-writes-to-old = 移交期间只把写请求发给原来的所有者，因此这些写入可能丢失
hash-ring-mutant-copy-overwrites = 移交期间用旧值覆盖新值
hash-ring-mutant-same-point = 一个节点的所有虚拟节点都哈希到同一个点，因此无法分散负载
hash-ring-mutant-spaces-evenly = 为了保持等距而挪动各节点的点，因此键也会在留下的节点之间迁移
hash-ring-mutant-switches-at-once = 没有移交过程：节点把键发给新所有者后立即删除，因此键可能丢失
hash-ring-mutant-switches-after-pause = 等待固定的时间后就切换键的归属，即使键还没送到
hash-ring-mutant-copies-again = 移交期间只把写请求发给原来的所有者，由它们在删除键时再发一份拷贝
hash-ring-mutant-pushes-views = 协调者把新视图发给客户端，而节点不检查客户端是否漏掉了某个视图
hash-ring-mutant-keeps-old-keys = 节点保留已经移交的键，并继续用它们响应使用旧视图的客户端
hash-ring-mutant-checks-owner = 节点只检查键是否归自己所有，因此在移交期间会接受新所有者永远收不到的写入
hash-ring-mutant-skips-silent = 像缓存环那样，每个客户端自行跳过不回答的服务器，因此恢复后的服务器会返回旧值
hash-ring-limit-disk = 换了新磁盘的节点虽然丢了键，却仍然计入多数派。
hash-ring-limit-majority = 如果一个键的副本少于三个，每个副本都不可缺少。成员变更则要等待 n1 和接管键的节点。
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
hash-ring-fair-shares = 没有服务器的份额超过平均份额的两倍
hash-ring-changes-end = 每次成员变更都会完成
hash-ring-keys-move = 有键已移交

hash-ring-nothing-acknowledged = 还没有任何写入得到确认
hash-ring-none-too-old = 没有哪次读取返回过时的值；{ $keys } 个键有已确认的值
hash-ring-found-nothing = { $client } 没有读到 { $key } 的值，但在 { $client } 发出请求前，版本 { $floor } 就已得到确认
hash-ring-found-too-old = { $client } 读到或写入了 { $key } 的版本 { $version }，但在 { $client } 发出请求前，版本 { $floor } 就已得到确认
hash-ring-held-by-none = { $key } 的版本 { $version } 已得到确认，但没有任何节点存有该版本或更新的版本（至少应有 { $needed } 个节点）
hash-ring-lost-with-dead = 强制移除 { $nodes } 后，这些键已确认的值丢失了：{ $keys }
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
hash-ring-change-with-node-down = 视图 { $epoch } 的成员变更正在进行，而 { $server } 已宕机。如果它不会再回来，可以让另一个客户端发送“force-leave { $server }”
hash-ring-all-in-view = 运行中的存储节点都在使用视图 { $epoch }
hash-ring-some-behind = 尚未切换到视图 { $epoch } 的节点：{ $nodes }
hash-ring-none-moved = 还没有移交过键
hash-ring-some-moved = 目前已移交 { $moved } 个键

# Nodes.
hash-ring-badge = 视图 { $epoch }
hash-ring-view-settled = 视图 { $epoch }：{ $members }
hash-ring-view-joining = 视图 { $epoch }：{ $members }；{ $nodes } 正在加入
hash-ring-view-leaving = 视图 { $epoch }：{ $members }；{ $nodes } 正在离开
hash-ring-view-forced = 视图 { $epoch }：{ $members }；{ $nodes } 被强制移除
hash-ring-coordinator = 维护服务器名单
hash-ring-coordinator-changing = 新所有者就绪：{ $ready }/{ $needed }
hash-ring-holds = { $keys ->
    [0] 没有键
   *[other] 存有 { $keys } 个键
}
hash-ring-holds-one = { $key } = { $label }
hash-ring-takes-over = 正在拉取键：已收到 { $heard }/{ $needed } 个回复
hash-ring-has-all = 已收齐自己的键
hash-ring-leaves = 正在离开
hash-ring-no-member = 不是成员
hash-ring-add = 添加 { $node }
hash-ring-remove = 移除 { $node }
hash-ring-force-out = 强制移除 { $node }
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
hash-ring-note-wrote = { $node } 得知 { $key } 已保存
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
hash-ring-note-forced-out = { $server } 被强制移除。其他服务器接管它的键，但只存在于它那里的值会丢失
hash-ring-note-settles = 新的服务器名单已经发出：{ $members }
hash-ring-note-told-handover = { $node } 得知移交已经开始
hash-ring-note-told-members = { $node } 得知现在的成员是 { $members }
hash-ring-note-skips = { $node } 等不到 { $servers } 的回答，于是沿着环继续往下找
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

hash-ring-rules-state = 视图是带编号的成员名单，变更期间还包括变更后的成员。每个节点在磁盘上保存自己的视图，以及各个键和它们的版本。客户端的视图只在内存里，可能已经过时。
hash-ring-rule-client = 客户端。
hash-ring-rule-client-about = 一次只处理一个请求，反复发送该请求的消息，直到得到回答。
hash-ring-rule-query = 询问所有者。
hash-ring-rule-query-about = 对键做哈希，找出它的所有者。在环上，每个节点都有各自的点，从键出发沿顺时针方向遇到的前几个不同节点就是所有者。询问这些所有者，等多数派回复后，取其中最新的值。
hash-ring-rule-store = 存储。
hash-ring-rule-store-about = 写入时，把新值连同更高的版本号发给所有者。读取后，如果存有该值的所有者太少，就把它写回。变更期间，新旧两批所有者都要各有多数确认。
hash-ring-rule-serve = 服务。
hash-ring-rule-serve-about = 收到查询，就回复自己存储的值。如果收到的值比自己的新，就保存它，然后确认。
hash-ring-rule-reject = 拒绝。
hash-ring-rule-reject-about = 如果客户端的视图比自己的旧，就不回答，而是把自己的视图发给它。
hash-ring-rule-catch-up = 跟上。
hash-ring-rule-catch-up-about = 如果节点发来更新的视图，就改用它，并重新开始这一轮。
hash-ring-rule-change = 变更。
hash-ring-rule-change-about = 协调者一次只做一个变更。它保存一个同时包含新旧成员的视图。只有强制移除已宕机的节点才能打断变更。
hash-ring-rule-announce = 宣布。
hash-ring-rule-announce-about = 向每个节点反复发送当前视图，直到该节点准备就绪。强制移除节点期间，也把视图发给客户端。
hash-ring-rule-adopt = 采用。
hash-ring-rule-adopt-about = 发现较新的视图就立即保存，并删除在这个视图里不再属于自己的键。
hash-ring-rule-hand-over = 移交。
hash-ring-rule-hand-over-about = 把应由各个新所有者接管的键全部发给它们。
hash-ring-rule-take-over = 接管。
hash-ring-rule-take-over-about = 保存比自己新的拷贝，并请求尚未收到的拷贝。每个键都收到多数旧所有者的拷贝之后，报告自己已就绪。
hash-ring-rule-settle = 完成。
hash-ring-rule-settle-about = 所有新所有者都就绪之后，保存一个只包含新成员的视图。

hash-ring-letter-query = 你有 { $key } 吗？
hash-ring-letter-value = { $item ->
    [none] 我没有值
   *[other] 我有 { $label }
}
hash-ring-letter-store = 请保存 { $key } = { $label }
hash-ring-letter-stored = 收到
hash-ring-letter-stale = { $handover ->
    [yes] 移交已经开始
   *[no] 请改用这个新视图
}
hash-ring-letter-change = 请求：{ $change }
hash-ring-letter-changed = { $outcome ->
    [settled] 变更完成
    [canceled] 变更已取消
   *[other] 无法变更
}
hash-ring-letter-announce = { $handover ->
    [yes] 开始移交
   *[no] 请改用这个新视图
}
hash-ring-letter-ready = 我已就绪
hash-ring-letter-pull = 把我的键发给我
hash-ring-letter-copy = { $items ->
    [0] 没有键要给你
    [1] 给你 { $key } = { $label }
   *[other] 给你 { $items } 个键
}
hash-ring-card-memory-uses = { $variant ->
    [pushes-views] 视图
   *[other] 视图 { $uses-number }
}：{ $uses-change ->
    [join] { $uses-nodes }加入中
    [leave] { $uses-nodes }离开中
   *[none] { $uses-nodes }
}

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
raft-mutant-counts-late-answers = 领导者用较早心跳的迟到回复来确认较新的读请求，因此可能返回旧数据
raft-mutant-no-leader = 没有领导者，每台服务器按到达的先后追加条目，因此顺序可能不同
raft-mutant-no-leader-replaces = 没有领导者，复制来的条目会替换同一索引处的条目，即使该条目已经提交
raft-mutant-no-leader-refuses = 没有领导者，索引已被占用时服务器就拒绝复制来的条目，因此日志可能一直不同
raft-mutant-no-election = 服务器一超时就成为领导者，因此可能有几台同时接任
raft-mutant-votes-twice = 服务器在同一任期给多个候选人投票，因此该任期可能出现两个领导者
raft-mutant-obeys-old-leader = 跟随者接受旧任期领导者的条目，因此领导者被取代之后仍能提交
raft-mutant-obeys-until-new-leader = 跟随者虽然已经投票，但在收到新领导者的消息之前仍接受旧领导者的条目
raft-mutant-checks-index-only = 跟随者不检查前一个条目的任期，因此可能留下错误的条目
raft-mutant-checks-length-only = 跟随者不检查前一个条目，只检查日志长度，因此可能留下错误的条目
raft-mutant-longest-log = 投票者只比较日志长度，因此长而过时的日志也能胜出
raft-mutant-last-term-only = 投票者只比较最后一个条目的任期，因此缺少末尾条目的日志也能胜出
raft-limit-clients = 跟随者不转发请求，所以客户端必须能连上领导者。
raft-limit-deaf = 没有 CheckQuorum 和 PreVote，只能发、不能收的服务器若是领导者，就不会退位；若是跟随者，就会不断迫使领导者退位。
raft-limit-disk = 换了新磁盘的服务器会忘记自己的投票和日志。

# Settings.
raft-setting-reads = 读取方式
raft-reads-log = 经由日志
raft-reads-any-server = 从任意服务器读
raft-reads-read-index = 用 ReadIndex
raft-reads-lease = 用租约
raft-setting-election-timeout = 最短选举超时（ms）
raft-setting-no-op = 新领导者追加空操作
raft-setting-pipelining = 领导者不等回复就继续发送条目
raft-setting-wait-for-all = 提交要等所有服务器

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
raft-leader-lacks = 索引 { $index } 的条目已在任期 { $committed-in } 提交，但 { $leader } 担任任期 { $term } 的领导者时，日志里没有该条目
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
raft-leader-without-term = 领导者
raft-server = 服务器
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
raft-entry = { $term ->
    [0] “{ $command }”
   *[other] 任期 { $term } 的“{ $command }”
}
raft-entry-noop = 任期 { $term } 的空操作
raft-note-started-election = { $node } 发起任期 { $term } 的选举
raft-note-voted = { $node } 在任期 { $term } 投票给 { $candidate }
raft-note-leads = { $node } 成为任期 { $term } 的领导者
raft-note-stepped-down = { $node } 在任期 { $term } 转为跟随者
raft-note-removed = { $node } 删除日志中从索引 { $from } 起的条目
raft-note-committed = { $node } 得知条目 { $index } 已提交
raft-note-applied = { $node } 应用条目 { $index }：{ $entry }
raft-note-confirming = { $node } 先发送心跳，确认自己仍是领导者，再回复 { $client }
raft-note-read-waits = { $node } 要先提交一个本任期的条目，才能回复 { $client }
raft-note-read-unchecked = { $node } 不询问其他服务器，直接回复 { $client }：“{ $answer }”
raft-note-read-confirmed = { $node } 的领导者身份已得到多数派确认，于是回复 { $client }：“{ $answer }”
raft-note-read-leased = { $node } 持有租约，不必先发一轮心跳，直接回复 { $client }：“{ $answer }”
raft-note-lease-started = { $node } 获得租约，因为多数派已承诺在一段时间内不投票
raft-note-lease-expired = { $node } 的租约到期，不能再独自回复读请求
raft-note-ignored = { $node } 忽略 { $candidate } 的投票请求，因为可能还有领导者持有租约
raft-note-refused-later = { $node } 拒绝投票给 { $candidate }，因为自己最后一个条目的任期更大（任期 { $term }）
raft-note-refused-longer = { $node } 拒绝投票给 { $candidate }，因为自己的日志更长
raft-era-candidate = 任期 { $term }：{ $node } 是候选人
raft-era-leads = 任期 { $term }：{ $node } 是领导者

# Views.
raft-view-roles = 任期
raft-view-roles-about = 横条表示一台服务器担任候选人或领导者的时段，圆点表示该服务器给其他服务器投票的时刻。
raft-view-picture-about = 每台服务器的日志。打勾表示已提交。最后一个条目任期更大的日志能赢得选票。
raft-picture-noop = 空操作
raft-picture-votes = { $votes } 票（需 { $needed }）
raft-picture-voted = 投给了 { $candidate }
raft-picture-voted-later = 投给 { $candidate }：任期 { $theirs } 胜过 { $own }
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

raft-rules-state = 服务器在磁盘上保存任期、本任期投出的票和日志，在内存里保存自己的角色和日志已提交到哪里。领导者还知道每个跟随者的日志与自己一致到哪里。
raft-rule-timeout = 超时。
raft-rule-timeout-about = 如果一段时间没有收到领导者的消息，就进入下一个任期，给自己投票，并向其他服务器请求投票。
raft-rule-term = 任期。
raft-rule-term-about = 如果消息的任期更大，就更新到该任期，并成为跟随者。拒绝来自更早任期的请求。
raft-rule-vote = 投票。
raft-rule-vote-about = 每个任期只投一票，而且只投给日志至少和自己一样新的候选人：最后一个条目的任期更大，或者任期相同而日志不比自己短。先保存选票，再回复。
raft-rule-win = 当选。
raft-rule-win-about = 得到多数票就成为领导者。保留自己的全部日志，并追加一个本任期的空操作。
raft-rule-request = 请求。
raft-rule-request-about = 作为领导者，把客户端的命令追加到日志里，除非它已经执行过。作为跟随者，告诉客户端谁是领导者。
raft-rule-replicate = 复制。
raft-rule-replicate-about = 作为领导者，把接下来的条目发给每个跟随者，并附上前一个条目的索引和任期。没有新条目，就发送心跳。
raft-rule-append = 追加。
raft-rule-append-about = 如果自己有新条目之前的那个条目，就替换掉与新条目冲突的部分，保存日志，然后回复。如果没有，就拒绝。
raft-rule-go-back = 回退。
raft-rule-go-back-about = 如果跟随者拒绝，就从更早的条目重试。
raft-rule-commit = 提交。
raft-rule-commit-about = 一旦多数派都有了本任期的某个条目，就提交它和它之前的所有条目。跟随者会从下一条消息得知提交进度。
raft-rule-apply = 应用。
raft-rule-apply-about = 按顺序执行已提交的条目。领导者随后回复客户端。
raft-rule-restart = 重启。
raft-rule-restart-about = 从磁盘读回任期、选票和日志，以跟随者的身份等待。
raft-rule-read = 不经日志的读。
raft-rule-read-about = 这是可选的。等本任期有条目已提交，记下提交索引。等多数派确认自己仍是领导者，并且已应用到该索引，再回复。如果允许任何服务器回复，就跳过这些步骤。
raft-rule-lease = 租约。
raft-rule-lease-about = 这也是可选的。收到心跳之后，跟随者在一段时间内拒绝投票。多数派回复后，领导者在稍短的时间内（从发出心跳算起）处理读请求时，无须再确认自己的身份。
raft-rule-client = 客户端。
raft-rule-client-about = 给每条命令编号，反复发送，直到得到回复。超时后就换下一台服务器。

raft-letter-request-vote = 任期 { $term } 请投给我
raft-letter-vote = { $granted ->
    [true] 任期 { $term }：我投给你
   *[other] 任期 { $term }：我不投给你
}
raft-letter-append-entries = { $entries ->
    [0] 我是领导者
   *[other] { $item-id ->
        [no-op] 我领导任期 { $term }
       *[other] 追加“{ $item }”
    }
}
raft-letter-append-response = { $success ->
    [true] 收到
   *[other] 我无法追加
}
raft-letter-request = { $item }
raft-letter-reply = { $answer ->
    [ok] 完成
    [nothing] 没有值
   *[other] 是 { $answer }
}
raft-letter-reply-otherwise = 我不是领导者
raft-card-disk-term = { $variant ->
    [no-leader] { "" }
    [no-leader-replaces] { "" }
    [no-leader-refuses] { "" }
    [no-election] { "" }
   *[other] 任期 { $term }
}
raft-card-disk-voted-for = { $variant ->
    [no-election] { "" }
   *[other] { $voted-for ->
        [none] { "" }
       *[other] 投给 { $voted-for }
    }
}
raft-card-timer-election = 超时

# At-most-once remote procedure calls.
rpc = 远程过程调用
rpc-try-1 = 让 c1 发送“buy”，再丢弃服务器的回复。c1 还能拿到票吗？
rpc-try-2 = 换成无法识别重复调用的变体，再丢弃一次回复。服务器卖出了几张票？
rpc-try-3 = 等服务器卖出一张票，立即让它崩溃，并丢弃它的回复。重启服务器后会怎样？
rpc-mutant-forgets-calls = 服务器无法识别重复的调用，因此会再执行一遍
rpc-mutant-never-retries = 客户端从不重发调用，所以服务器也不检查重复
rpc-mutant-forgets-in-crash = 服务器能识别重复的调用，但崩溃后就忘了
rpc-limit-server = 只有一台服务器，所以它必须可达，而且不能丢失磁盘。
rpc-setting-timeout = 等待回复的超时时间（毫秒）
rpc-at-most-once = 调用不会被执行两次
rpc-executed-once = { $calls ->
    [0] 还没有执行过调用
   *[other] 已执行 { $calls } 个调用，每个都只执行了一次
}
rpc-executed-twice = { $client } 只下了一份订单（#{ $id }），却买到了两张票
rpc-sold = 已售 { $tickets } 张票
rpc-look-call = Call
rpc-look-reply = Reply
rpc-sells = { $node } 把 { $ticket } 号票卖给 { $client }
rpc-repeats-reply = { $node } 认出了这份订单，把同一张票再发给 { $client }
rpc-repeats-call = { $node } 没等到回音，于是重发订单
rpc-gets-ticket = { $node } 拿到 { $ticket } 号票
rpc-rules-state = 客户端在磁盘上保存最近的 ID，服务器在磁盘上保存给每个客户端的最近一次回复。
rpc-rule-call = 调用。
rpc-rule-call-about = 作为客户端，保存一个新的 ID，再随调用一起发出。收到带这个 ID 的回复，才开始下一个调用。
rpc-rule-retry = 重试。
rpc-rule-retry-about = 没有及时收到回复，就用同一个 ID 重发。
rpc-rule-answer = 回复。
rpc-rule-answer-about = 作为服务器，如果 ID 比该客户端上次的大，就卖一张票，并把这笔交易和回复一次写入磁盘。无论是否卖票，都发送保存的回复。

rpc-letter-call = 一张票，订单 { $tag }
rpc-letter-call-otherwise = 我要一张票
rpc-letter-reply = 给你 { $ticket } 号票
rpc-card-memory-bought = { $bought } 张票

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
primary-backup-mutant-skips-resending = 修复链的时候，服务器以为自己之前发出的更新都已经送达
primary-backup-mutant-answers-retries-early = 链尾还没收到写入，链头就回复了重发的写请求
primary-backup-mutant-gives-up-waiting = 备份节点没有及时确认时，主节点照样回复
primary-backup-limit-heartbeats = 是否更换视图只取决于心跳。只要服务器还在发心跳，即使请求或更新到不了它那里，它也会留在视图中。
primary-backup-limit-disk = 换了新磁盘的服务器从第一个视图开始，好像它拥有全部数据。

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
primary-backup-logs-match = 每台服务器的日志都与其复制来源的日志不冲突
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
primary-backup-retries = { $node } 没等到 { $asked } 的回复，改向 { $server } 重试
primary-backup-follows-view = { $node } 把请求改发给 { $server }
primary-backup-got-value = { $node } 收到“{ $request }”的回复：{ $answer }
primary-backup-got-ack = { $answer ->
    [ok] { $node } 得知“{ $request }”已完成
   *[other] { $node } 收到“{ $request }”的回复：{ $answer }
}

# Requests
primary-backup-redirects = { $node } 让 { $client } 去找 { $server }
primary-backup-old-serial = { $node } 忽略 { $client } 的请求，因为该请求的序号已经用过
primary-backup-not-ready = { $node } 的数据可能已过时，所以暂不回复 { $client }
primary-backup-reads-locally = { $node } 不询问其他服务器，直接用自己的副本回复 { $client }
primary-backup-stores-alone = { $node } 不用等其他服务器，保存“{ $request }”后立即回复
primary-backup-stores-and-waits = { $node } 保存“{ $request }”并发出副本，但暂不回复
primary-backup-stores-and-answers = { $node } 保存“{ $request }”后立即回复，此时还没有备份节点收到它
primary-backup-checks-read = { $node } 先确认自己仍是主节点，再回复
primary-backup-confirms-read = { $node } 确认 { $server } 仍是自己的主节点
primary-backup-copies = { $node } 保存“{ $request }”的副本，并告知 { $server }
primary-backup-passes-on = { $node } 保存“{ $request }”，再沿着链往下传
primary-backup-reaches-tail = “{ $request }”已经过每台服务器，于是链尾 { $node } 做出回复
primary-backup-confirmed = { $node } 等到了确认，于是回复 { $client }
primary-backup-repeats-answer = { $node } 见过这个请求，所以直接回复 { $client }
primary-backup-still-waits = { $node } 已经有 { $client } 的请求，但还在等确认
primary-backup-resends = { $node } 还没等到确认，于是重发副本
primary-backup-rejects-old-view = { $node } 拒绝 { $server } 的副本，因为第 { $old } 号决定已经作废
primary-backup-gets-copy = { $node } 用 { $server } 的数据副本替换自己的数据
primary-backup-discards = { $node } 丢弃“{ $request }”，因为主节点没有这个请求

# Views
primary-backup-suspects = { $node } 收不到 { $server } 的消息，认为对方已崩溃
primary-backup-cannot-replace = { $node } 无法确定还有哪台服务器存有全部数据，只好等待
primary-backup-promotes = { $node } 让 { $primary } 担任主节点（第 { $number } 号决定）
primary-backup-adds = { $node } 又收到了 { $server } 的消息，让它归队（第 { $number } 号决定）
primary-backup-drops = { $node } 移除没有音讯的服务器（第 { $number } 号决定）
primary-backup-new-chain = { $node } 排出新的链：{ $servers }（第 { $number } 号决定）
primary-backup-caught-up = { $node } 得知 { $server } 已经有了数据，必要时可以由 { $server } 接替
primary-backup-takes-over = { $node } 自任主节点（第 { $number } 号决定）
primary-backup-is-primary = { $node } 得知自己是主节点（第 { $number } 号决定）
primary-backup-is-backup = { $node } 得知自己是备份节点（第 { $number } 号决定）
primary-backup-is-head = { $node } 得知自己是链头（第 { $number } 号决定）
primary-backup-is-middle = { $node } 得知自己位于链的中间（第 { $number } 号决定）
primary-backup-is-tail = { $node } 得知自己是链尾（第 { $number } 号决定）
primary-backup-is-whole-chain = { $node } 得知链上只剩自己（第 { $number } 号决定）
primary-backup-is-joining = { $node } 已归队，但要先拿到一份数据副本（第 { $number } 号决定）
primary-backup-is-out = { $node } 得知自己已被移除，不再回复（第 { $number } 号决定）
primary-backup-view-picture-about = 每个副本日志里的写入。对勾表示副本知道这次写入不会丢了。

# The rule sheet.
primary-backup-rules-state = 视图是关于各服务器角色的决定，带有编号。服务器在磁盘上保存视图、日志和给每个客户端的最近一次回复，在内存里记着其他服务器已确认了多少日志。视图服务只保存当前视图。在链中，链头就是主节点。
primary-backup-rule-request = 请求。
primary-backup-rule-request-about = 作为主节点，把新的写请求存到日志末尾。如果请求该由别的服务器处理，就把你的视图发给客户端。
primary-backup-rule-replicate = 复制。
primary-backup-rule-replicate-about = 把你的视图和尚未确认的条目发给所有备份节点（在链中则发给后继），直到对方确认。对加入中的服务器，发送整份日志。
primary-backup-rule-copy = 保存副本。
primary-backup-rule-copy-about = 先保存自己缺少的条目，再确认。在链中，只确认链尾已有的条目。一个视图中的第一次更新还会删掉发送方没有的条目。
primary-backup-rule-reject = 拒绝。
primary-backup-rule-reject-about = 更新如果来自较旧的视图，就拒绝它，并回复你自己的视图。
primary-backup-rule-answer = 回复。
primary-backup-rule-answer-about = 同步复制的主节点等所有备份节点都确认后才回复，异步复制的主节点立即回复。在链中由链尾回复，确认则逐个传回链头。
primary-backup-rule-read = 读取。
primary-backup-rule-read-about = 同步复制的主节点让读请求像写请求一样经过日志。异步复制的主节点和链尾直接用自己的副本回复。
primary-backup-rule-repeat = 重复的请求。
primary-backup-rule-repeat-about = 同一个请求不执行两次，只发送保存的回复。除非是异步复制，否则要等所有服务器都有了这个请求才发。
primary-backup-rule-heartbeat = 心跳。
primary-backup-rule-heartbeat-about = 定期告诉视图服务你的视图，以及你是否已有数据。如果你的视图已过时，或者你重启过，视图服务会回复。
primary-backup-rule-change-view = 更换视图。
primary-backup-rule-change-view-about = 作为视图服务，移除没有音讯的服务器，把回来的服务器加到末尾。先保存新视图，再宣布。排在第一的服务器必须有数据；如果有数据的服务器都没有音讯，就等待。
primary-backup-rule-enter-view = 进入视图。
primary-backup-rule-enter-view-about = 得知有较新的视图，就保存它，并担任它分配给你的角色。忘掉之前收到的确认，重发尚未确认的条目。
primary-backup-rule-restart = 重启。
primary-backup-rule-restart-about = 从磁盘读出视图和日志，磁盘为空就从视图 1 开始。如果有视图服务，重启后要等它告知当前视图，才能接收请求。
primary-backup-rule-alone = 没有视图服务时。
primary-backup-rule-alone-about = 这条规则是可选的，启用后并不安全。向所有服务器发心跳。如果排在你前面的服务器都没有音讯，就自任主节点，带领还有音讯的服务器。
primary-backup-rule-client = 客户端。
primary-backup-rule-client-about = 给每个请求编号，发给主节点；在链中，读请求发给链尾。得知更新的视图就改用它，超时就换下一台服务器。

primary-backup-letter-request = { $item }
primary-backup-letter-reply = { $answer ->
    [ok] 完成
    [nothing] 没有值
   *[other] 结果：{ $answer }
}
primary-backup-letter-update = { $entries ->
    [0] 你跟上了吗？
    [1] 复制“{ $item }”
   *[other] 复制 { $entries } 个请求
}
primary-backup-letter-update-otherwise = 我能回复这次读取吗？
primary-backup-letter-transfer = 这是我的完整日志
primary-backup-letter-ack = { $position ->
    [0] 我跟上了
   *[other] 收到了
}
primary-backup-letter-reject = { $view-number ->
    [1] 这个我处理不了
   *[other] 不行，角色已经变了
}
primary-backup-letter-heartbeat = { $restarted ->
    [true] 我重启了
   *[other] 我还活着
}
primary-backup-letter-view = 现在由 { $view-servers-first } 负责
primary-backup-card-disk-number = { $number ->
    [1] { "" }
   *[other] 角色已调整
}

# A key-value store with quorums, after Dynamo.
quorum-store = 法定人数存储（Dynamo）
quorum-store-try-1 = 让 n3 崩溃，再让 c1 发送“put x 1”。然后重启 n3，让 c2 发送“get x via n3”。c2 会读到什么？
quorum-store-try-2 = 让 c1 发送“put x 1”、c2 发送“put x 2”，然后读取 x。如果不保留兄弟值，结果有什么不同？
quorum-store-try-3 = 打开宽松法定人数，让 n2 和 n3 崩溃，再让 c1 发送“put x 1”。这次写入存到了哪里？重启这两台服务器后会怎样？

# Settings
quorum-store-setting-n = N：每个键的副本数
quorum-store-setting-r = R：读取所需的回复数
quorum-store-setting-w = W：写入所需的副本数
quorum-store-setting-siblings = 把冲突的写入保留为兄弟值（否则最后写入获胜）
quorum-store-setting-read-repair = 读取时修复陈旧的副本
quorum-store-setting-sloppy = 宽松法定人数与提示移交（服务器须多于 N 台）
quorum-store-setting-anti-entropy = 副本在后台同步（反熵）
quorum-store-setting-show-quorums = 标出最近一次写入和读取的法定人数

# Buggy variants
quorum-store-mutant-first-answer = 读取会等齐 R 个回复，却只返回第一个
quorum-store-mutant-counts-twice = 重复的 Ack 会被计两次（R = 1、W = N 时）
quorum-store-mutant-skips-flush = 副本不刷盘就确认写入（最后写入获胜时）
quorum-store-mutant-overwrites = 每次写入都不比较版本，直接覆盖副本的数据（R = W = 1 时）
quorum-store-mutant-drops-hint = 替补节点不等副本确认，就删除代存的写入（N = 1 且使用宽松法定人数时）
quorum-store-limit-coordinator = 客户端不会自己去找别的协调者。要另选一个，可以在请求后加上“via n3”。
quorum-store-limit-quorum = 如果 R 或 W 等于 N，严格法定人数就需要每一个副本。
quorum-store-limit-disk = 换了新磁盘的副本还没追上数据，就已经计入法定人数。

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
quorum-store-replica = 存有副本
quorum-store-not-a-replica = 不存副本
quorum-store-has-hints = 替 { $replicas } 代存写入
quorum-store-coordinates = 处理“{ $request }”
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
quorum-store-write-done = { $node } 得知已保存：{ $data }
quorum-store-reads = { $node } 看到了 { $data }
quorum-store-reads-nothing = { $node } 查看 { $key }，什么也没有
quorum-store-reads-siblings = { $node } 看到了相互冲突的值：{ $data }
quorum-store-read-fails = { $node } 没有读到值，而是收到了错误
quorum-store-write-fails = { $node } 收到错误，但有些服务器可能已经保存了这次修改
quorum-store-gives-up = { $node } 没有及时收到回复，所以不知道请求的结果

# Notes from coordinators
quorum-store-starts-write = { $node } 转发“{ $request }”，需要 { $quorum } 台服务器保存
quorum-store-starts-read = { $node } 转发“{ $request }”，需要 { $quorum } 个回复
quorum-store-answers-alone = { $node } 不问其他服务器，直接用自己的副本回复 { $client }
quorum-store-write-quorum = 修改已存到 { $servers }，有 { $quorum } 份就够了，于是 { $node } 告诉 { $client }“已保存”
quorum-store-read-quorum = { $node } 有了来自 { $servers } 的 { $quorum } 个回复，把最新的值发给 { $client }
quorum-store-no-quorum = { $node } 需要 { $quorum } 个回复，却只得到 { $count } 个，于是向 { $client } 返回错误
quorum-store-substitutes = { $replica } 没有及时回复，于是 { $node } 让 { $substitute } 当替补
quorum-store-repairs = { $replica } 的副本落后了，于是 { $node } 把 { $data } 发过去
quorum-store-repairs-itself = { $node } 自己的副本落后了，于是保存 { $data }

# Notes from replicas and substitutes
quorum-store-stores = { $node } 保存 { $data }
quorum-store-stores-sibling = { $node } 把 { $data } 保存为兄弟值，因为它与另一次写入冲突
quorum-store-stores-hint = { $node } 保存 { $data }，并附上提示：这是替 { $replica } 代存的
quorum-store-keeps-newer = { $node } 忽略 { $data }，因为自己已有这个版本或更新的版本
quorum-store-answers = { $node } 回复 { $data }
quorum-store-answers-nothing = { $node } 回复说自己没有 { $key } 的值
quorum-store-catches-up = { $node } 从 { $from } 补上了缺少的修改，现在存有 { $data }
quorum-store-offers-hint = { $node } 尝试把 { $data } 移交给 { $replica }
quorum-store-deletes-hint = { $replica } 已确认移交，于是 { $node } 删除替 { $replica } 代存的 { $key }
quorum-store-syncs = { $node } 把自己的数据发给 { $replica }，以防 { $replica } 漏掉了写入
quorum-store-view-picture-about = 每台服务器存了什么。
quorum-store-picture-hint = 代 { $replica } 保管
quorum-store-picture-version = 版本 { $number }
quorum-store-picture-write = 写入
quorum-store-picture-read = 读取

# The rule sheet.
quorum-store-rules-state = 副本在磁盘上保存每个键的最新版本，替补节点保存代存的写入。协调者只在内存里统计回复。客户端为每个键保存一个上下文，记录自己见过哪些版本。任何服务器都能当协调者。
quorum-store-rule-client = 客户端。
quorum-store-rule-client-about = 为每个键记住自己见过的向量时钟。写入时把它们合并，再把自己的计数加一。每个请求只向一台服务器发送一次。
quorum-store-rule-coordinate = 协调。
quorum-store-rule-coordinate-about = 把新请求转发给全部 N 个副本。采用最后写入获胜时，先给写入一个时间戳，要大于客户端和你自己见过的时间戳。如果 R = 1 且没有读修复，副本只读自己的数据。
quorum-store-rule-merge = 比较版本。
quorum-store-rule-merge-about = 作为副本，只保留没有被其他版本取代的版本，并发的版本保留为兄弟值。采用最后写入获胜时，保留时间戳最大的版本。
quorum-store-rule-store = 确认。
quorum-store-rule-store-about = 等这次写入（或比它更新的版本）存到你的磁盘上，再发出确认。
quorum-store-rule-write-quorum = 写法定人数。
quorum-store-rule-write-quorum-about = 作为协调者，等 W 台不同的服务器确认之后，告诉客户端写入已完成。
quorum-store-rule-answer = 回复读取。
quorum-store-rule-answer-about = 把你存有的该键的所有版本发给协调者。
quorum-store-rule-read-quorum = 读法定人数。
quorum-store-rule-read-quorum-about = 作为协调者，等待 R 台服务器回复，把其中所有未被取代的版本发给客户端。
quorum-store-rule-repair = 读修复。
quorum-store-rule-repair-about = 这是可选的。回复读请求之后，把最新的版本发给每个返回了过时数据的副本，由该副本与自己的版本合并。
quorum-store-rule-timeout = 超时。
quorum-store-rule-timeout-about = 使用宽松法定人数时，为每个没有回复的副本另找下一台还没问过的服务器，并附上提示，指明替的是哪个副本。如果没有这样的服务器，又凑不齐法定人数，就向客户端报错，但不撤销任何写入。
quorum-store-rule-hand-off = 提示移交。
quorum-store-rule-hand-off-about = 作为替补节点，反复把代存的写入交给对应的副本，由它保存并确认。之后才能删除你的那一份。
quorum-store-rule-sync = 反熵。
quorum-store-rule-sync-about = 这是可选的。作为副本，定期把自己的数据发给下一个副本，由它与自己的数据合并。

quorum-store-letter-request = { $version ->
   *[other] 请更新 { $key }
}
quorum-store-letter-request-otherwise = 请查询 { $key }
quorum-store-letter-reply = { $result ->
    [written] 已保存
    [read] { $versions ->
        [0] 没读到值
        [1] 是 { $versions-first }
       *[other] 读到 { $versions } 个版本
    }
   *[other] 出错：回复太少
}
quorum-store-letter-write = 替 { $hint } 代存 { $key }
quorum-store-letter-write-otherwise = 请保存 { $item }
quorum-store-letter-ack = 收到
quorum-store-letter-read = 你那里的 { $key } 是什么？
quorum-store-letter-value = { $versions ->
    [0] 我没有值
    [1] 我有 { $versions-first }
   *[other] 我有 { $versions } 个版本
}
quorum-store-letter-repair = 你的 { $key } 过时了
quorum-store-letter-handoff = 我替你存了 { $key }
quorum-store-letter-handoff-ack = 我有 { $key } 了
quorum-store-letter-sync = 这是我的全部数据

# 分片的键值存储。
sharding = 分片
sharding-try-1 = 写入三个键，发送“split kiwi”，再把 kiwi 迁到另一个分片，然后读取 kiwi。是谁把迁移的事告诉客户端的？
sharding-try-2 = 迁移到一半时，让某个分片的领导者崩溃。迁移还能完成吗？
sharding-try-3 = 分别在开启和关闭哈希时发送“scan a f”。它要问几个分片？
sharding-limit-majority = 不足三台服务器的组，每一台都不可缺少。
sharding-limit-leaders = 跟随者不转发消息，所以各领导者必须能连上彼此和客户端。
sharding-limit-disk = 换了磁盘的服务器忘记了自己的选票和日志。
sharding-mutant-counts-orphans = 计数时把分片存着但不归它所有的键也算进去
sharding-mutant-scans-trust-map = 分片不检查客户端的映射表就回答扫描
sharding-mutant-keeps-serving = 迁出方在得知迁移结束之前，一直继续提供服务
sharding-mutant-leaves-replies-behind = 迁移只带走键，不带走最近的回复
sharding-setting-hashes = 按哈希值放置键
sharding-setting-cleanup = 多久之后删除孤儿数据（毫秒）
sharding-one-owner = 一个键最多由一个分片提供服务
sharding-no-overlap = 各分片的范围互不重叠
sharding-overlap = { $first } 和 { $second } 都在为 { $range } 中的键提供服务
sharding-linearizable = 单个键满足线性一致
sharding-answers-fit = 所有回复都像是出自同一份数据
sharding-exact-scans = 扫描时每个键恰好出现一次
sharding-scans-fit = 每次扫描都没有遗漏或重复的键
sharding-misses = { $client } 漏掉了 { $key }
sharding-repeats = { $client } 找到了两次 { $key }
sharding-invents = { $client } 的扫描结果里有 { $key }，但扫描期间它一直不存在
sharding-settles = 迁移终将结束，孤儿数据终将删除
sharding-unsettled = 正在迁移或存有孤儿数据的服务器：{ $count } 台
sharding-look-raft = Raft：组内消息
sharding-look-request = Request
sharding-look-reply = Reply
sharding-look-scan = Scan
sharding-look-wrong-shard = WrongShard
sharding-look-get-map = GetMap
sharding-look-map = Map
sharding-look-split = Split
sharding-look-move = Move
sharding-look-donate = Donate
sharding-look-copy = Copy
sharding-look-copied = Copied
sharding-look-changes = Changes
sharding-look-ready = Ready
sharding-look-commit-move = CommitMove
sharding-look-release = Release
sharding-look-released = Released
sharding-view-maps = 映射表
sharding-view-maps-about = 在每个节点看来，各个范围归哪个分片所有。分片只知道自己负责哪些范围。
sharding-board-ranges = 范围
sharding-range-of = { $range }：{ $shard }
sharding-clients = 客户端
sharding-directory = 目录
sharding-shard = 分片 { $number }
sharding-map = 表 { $version }
sharding-follower = 跟随者
sharding-ranges = 映射表：{ $count } 个范围
sharding-moving = 正在迁移 { $range }
sharding-frozen = 暂停 { $range }
sharding-load = 已处理 { $count } 个请求
sharding-leads = { $node } 成为本组的领导者
sharding-serves = { $node } 处理请求“{ $command }”
sharding-refuses = { $node } 告诉 { $client }：找错分片了
sharding-blocks = 这个范围正在交接，{ $node } 暂不回复
sharding-gets-map = { $node } 拿到第 { $version } 版映射表
sharding-finds = { $node } 找到 { $count } 个键
sharding-no-shard = { $server } 不属于任何分片，{ $node } 不做迁移
sharding-splits = { $node } 拆出范围 { $range }
sharding-already-there = { $node } 发现 { $range } 本来就归 { $shard } 所有
sharding-stores-copy = { $node } 存下 { $range } 的副本，但还不是它的所有者
sharding-freezes = { $node } 发出 { $range } 的最后一批改动
sharding-commits = { $node } 在映射表中把 { $range } 交给 { $shard }
sharding-lets-go = { $range } 不再归 { $node } 所有
sharding-takes-over = { $node } 开始负责 { $range }
sharding-cleans-up = { $node } 删除 { $count } 条孤儿数据
sharding-view-picture-about = 每个分片存着哪些键。客户端显示的是：按它的映射表，最近迁移的范围在哪里；或者它把哪些键数了两遍。
sharding-picture-orphan = 不归它管
sharding-picture-route = 映射表：{ $range } 在 { $shard }
sharding-picture-outdated = 旧副本
sharding-picture-twice = 数了两遍：{ $keys }
sharding-rules-state = 目录保存映射表、它的版本和当前的迁移。分片保存自己的键、自己的范围、给每个客户端的最近一次回复，以及最近一次迁移进行到了哪一步。这些在崩溃后都还在。客户端有一份映射表的副本，它可能已经过时。
sharding-rule-route = 路由。
sharding-rule-route-about = 作为客户端，给每个请求编号。按自己的映射表把它发给键的所有者；扫描发给所有可能有这些键的分片；拆分和迁移发给目录。超时后，就发给该组的所有服务器。
sharding-rule-refresh = 更新映射表。
sharding-rule-refresh-about = 作为客户端，被分片拒绝后就向目录索取映射表。如果拿到的映射表版本较新，就用原来的编号重发请求。扫描则要从头开始。
sharding-rule-serve = 处理请求。
sharding-rule-serve-about = 作为分片，拒绝不归自己所有的键；键所在的范围冻结期间不回复。否则执行请求，并记住回复。遇到重复的请求时，不再执行，只重发之前记下的回复。
sharding-rule-scan = 扫描。
sharding-rule-scan-about = 作为分片，只有扫描或计数涉及的范围全归自己所有才接受，否则拒绝；其中有范围被冻结时不回复。只返回这些范围内的键，绝不返回孤儿数据。
sharding-rule-map = 映射表。
sharding-rule-map-about = 作为目录，客户端来要就把映射表发给它。拆分范围时，只修改映射表并增大版本号。拆分要等当前的迁移结束。
sharding-rule-move = 发起迁移。
sharding-rule-move-about = 作为目录，一次只记录一项迁移，并通知范围的所有者，即迁出方。迁移结束之前，不断重发自己最近的消息。分片收到重复的消息，也重发自己最近的消息。
sharding-rule-copy = 复制。
sharding-rule-copy-about = 作为迁出方，把范围内的键发给迁入方。继续提供服务，并记下哪些键有改动。作为迁入方，用副本替换自己在该范围内的所有数据，然后确认。
sharding-rule-freeze = 冻结。
sharding-rule-freeze-about = 作为迁出方，副本送达后就停止为该范围服务。发出有改动的键，以及给每个客户端的最近一次回复。作为迁入方，把两者都存下，然后表示已经就绪。
sharding-rule-commit = 提交。
sharding-rule-commit-about = 作为迁出方，迁入方就绪后就告诉目录。作为目录，在映射表中把范围交给迁入方，增大版本号，并通知两个分片。
sharding-rule-release = 交接。
sharding-rule-release-about = 收到目录的通知后，迁出方放弃该范围，迁入方开始为它服务，然后各自确认。作为目录，等双方都确认后结束迁移。
sharding-rule-clean-up = 清理。
sharding-rule-clean-up-about = 作为分片，过一段时间后删除孤儿数据，但正在迁入的除外。
sharding-rule-log = 日志。
sharding-rule-log-about = 目录和每个分片各是一组运行 Raft 的服务器。作为组的领导者，把每条消息写入日志，提交之后才行动。跟随者只执行，不回复。只有一台服务器的组改用自己的磁盘。

sharding-letter-raft = 组内的 Raft 消息
sharding-letter-request = 请求：{ $command }
sharding-letter-reply = { $answer-first ->
   *[other] { $answer ->
        [1] 找到 1 个键
       *[other] 找到 { $answer } 个键
    }
}
sharding-letter-reply-otherwise = { $answer ->
    [ok] 完成
    [nothing] 没有值
   *[other] 结果：{ $answer }
}
sharding-letter-scan = 请列出你的键
sharding-letter-wrong-shard = 找错分片了
sharding-letter-get-map = 把映射表发给我
sharding-letter-map = 这是第 { $version } 版映射表
sharding-letter-split = 在 { $key } 处拆分
sharding-letter-move = { $key } 的范围迁到 { $shard }
sharding-letter-donate = 把 { $range } 交给 { $recipient }
sharding-letter-copy = 范围 { $moving-range } 的副本
sharding-letter-copied = 副本已收到
sharding-letter-changes = 这是之后的改动
sharding-letter-ready = 我可以接手了
sharding-letter-commit-move = 请修改映射表
sharding-letter-release = 映射表已修改
sharding-letter-released = 收到
sharding-card-memory-map = 第 { $map-version } 版映射表

# 仿照 Spanner 的跨组事务。
spanner = Spanner
spanner-try-1 = 让 c1 发送“transfer x 30”，在 n1 等待时让它崩溃。是谁完成了转账？
spanner-try-2 = 修改不确定度，再发送“put x 200”。领导者要等多久？
spanner-try-3 = 选择两个客户端和 200 毫秒的时钟误差。让 c1 写入，紧接着让 c2 读取。c2 看到了什么？
spanner-limit-majority = 不足三台服务器的组，每一台都不可缺少。
spanner-limit-leaders = 跟随者不转发消息，所以各领导者必须能连上彼此和客户端。
spanner-limit-disk = 换了磁盘的服务器忘记了自己的选票和日志。
spanner-mutant-no-commit-wait = 协调者不经等待就宣布提交
spanner-mutant-forgets-read-promise = 回答读请求之后，这个组仍可能以更小的时间戳提交
spanner-mutant-reads-past-prepare = 读请求不等待已准备的写入
spanner-mutant-snapshot-isolation = 事务读取时不加锁，只有写同一个键才算冲突
spanner-mutant-no-conflict-check = 事务读取时不加锁，写入时也从不检查冲突
spanner-setting-uncertainty = 节点假定的不确定度（毫秒）
spanner-setting-skew = 每个时钟的实际误差（毫秒）
spanner-serializable = 事务可串行化
spanner-externally-consistent = 事务顺序与真实时间一致
spanner-has-order = 存在这样一种顺序，能解释所有读取
spanner-unchecked = 历史太长或客户端丢失了磁盘，因此不再检查
spanner-request-of = { $client } 的“{ $request }”
spanner-releases-locks = 所有锁终将释放
spanner-locked-servers = 还有未结束事务的服务器：{ $count } 台
spanner-look-raft = Raft：组内消息
spanner-look-read = Read：加锁读
spanner-look-read-at = ReadAt：不加锁读
spanner-look-value = Value
spanner-look-commit = Commit
spanner-look-prepared = Prepared
spanner-look-inquiry = Inquiry
spanner-look-committed = Outcome：已提交
spanner-look-aborted = Outcome：已中止
spanner-view-transactions = 事务
spanner-view-transactions-about = 每个客户端的事务及其时间戳，以及每个领导者的提交等待。
spanner-view-versions = 版本
spanner-view-versions-about = 每台服务器上最新的几个版本，以及账户上的锁。
spanner-view-picture-about = 真实时间应当落在每个时钟的横条之内。时间戳取自横条的右端。
spanner-commit-wait = 提交等待
spanner-stamp-open = 进行中
spanner-stamp-done = 已确认
spanner-stamp-saw = 读到 { $x } 和 { $y }
spanner-board-versions = 版本
spanner-board-locks = 锁
spanner-version = 从 { $timestamp } 起为 { $value }
spanner-read-lock = { $client } 在读
spanner-write-lock = { $client } 在写
spanner-bar = { $request }
spanner-bar-done = { $request }，时间戳 { $timestamp }
spanner-bar-aborted = { $request }：已中止
spanner-clients = 客户端
spanner-group = 存放 { $key } 的组
spanner-balance = { $key }：{ $value }
spanner-follower = 跟随者
spanner-uncertain = 时钟 ±{ $ms } 毫秒
spanner-locked = 已加锁
spanner-waiting = 等待 { $timestamp } 过去
spanner-leads = { $node } 成为本组的领导者
spanner-begins = { $node } 开始“{ $request }”
spanner-reads-at = { $node } 的时钟显示 { $earliest } 到 { $latest }，所以读取的时间戳是 { $latest }
spanner-too-little = { $node } 发现钱不够，不做任何修改
spanner-is-done = { $node } 的“{ $request }”已完成，时间戳为 { $timestamp }
spanner-retries = { $node } 的“{ $request }”被中止，于是重试
spanner-delays-read = 已准备的写入还没有结果，{ $node } 暂时不能回答时间戳 { $timestamp } 的读请求
spanner-wounds = { $older } 的事务更早，{ $node } 要中止 { $victim } 的事务
spanner-finds-conflict = { $node } 发现 { $client } 读过之后 { $key } 又被改了
spanner-prepares = { $node } 已准备好提交 { $client } 的事务
spanner-picks = { $node } 的时钟显示 { $earliest } 到 { $latest }，它以时间戳 { $timestamp } 提交
spanner-waits = { $node } 等待 { $ms } 毫秒，直到 { $timestamp } 肯定已经过去
spanner-has-waited = { $node } 确信 { $timestamp } 已经过去
spanner-applies = { $node } 以时间戳 { $timestamp } 存下 { $key } = { $value }
spanner-rules-state = 每个组保存本账户的各个版本、锁、各事务的结果，以及它用过或承诺过的最大时间戳。这些在崩溃后都还在。每个节点的时钟给出一个区间，从可能的最早时间到可能的最晚时间。
spanner-rule-begin = 开始。
spanner-rule-begin-about = 作为客户端，读写事务先加锁读取两个账户。附上第一次尝试开始的时间，用来比较事务的先后。写入暂时留在自己这里。“put”不需要读取。
spanner-rule-lock = 读锁。
spanner-rule-lock-about = 作为组，按从早到晚的顺序处理等待中的事务。等没有别的事务持有写锁，就授予读锁，并返回最新的版本。
spanner-rule-wound = 中止或等待。
spanner-rule-wound-about = 如果事务需要的锁在更早的事务手里，就让它等待。如果锁在更晚的事务手里，就放弃那个更晚的事务。
spanner-rule-commit = 请求提交。
spanner-rule-commit-about = 作为客户端，选一个组当协调者。把各自的写入和协调者的名字发给事务涉及的每个组。收到提交时间戳，事务就完成了。
spanner-rule-prepare = 准备。
spanner-rule-prepare-about = 作为组，如果事务要写本账户，就获取写锁；若账户在被读取之后又变了，就中止事务。选一个准备时间戳，它要大于自己用过或承诺过的所有时间戳，再把它告诉协调者。
spanner-rule-decide = 决定。
spanner-rule-decide-about = 作为协调者，等所有组都准备好就提交。时间戳不能小于任何准备时间戳，也不能小于自己时钟的最晚时间，还要大于自己用过或承诺过的所有时间戳。
spanner-rule-wait = 提交等待。
spanner-rule-wait-about = 作为领导者，在自己时钟的最早时间超过提交时间戳之前，不透露这次提交。之后再通知客户端和各个组，包括自己的组。
spanner-rule-apply = 应用。
spanner-rule-apply-about = 作为组，把已提交的写入存为新版本，标上提交时间戳。无论提交还是中止，都释放锁。记住结果，再有询问就重发。
spanner-rule-give-up = 放弃。
spanner-rule-give-up-about = 作为组，如果事务迟迟不结束，或者另一个组来询问它，就中止它。如果它已有结果，就改为重发结果。如果自己已为它做好准备，又不是协调者，就只能去问协调者。
spanner-rule-read-only = 只读。
spanner-rule-read-only-about = 作为客户端，取自己时钟的最晚时间作为时间戳，读取两个账户在该时间戳的值。不需要加锁，也不需要提交。
spanner-rule-safe-time = 安全时间。
spanner-rule-safe-time-about = 任何服务器都可以回答带时间戳的读取，返回不晚于该时间戳的最新版本。但在此之前，本组必须承诺新的写入都用更大的时间戳，并且等到准备时间戳不大于读取时间戳的写入都有了结果。
spanner-rule-retry = 重试。
spanner-rule-retry-about = 作为客户端，消息没有得到回复，就向该组的所有服务器重发。事务被中止后就重新开始，但沿用最初的开始时间。
spanner-rule-log = 日志。
spanner-rule-log-about = 每个组都运行 Raft。作为领导者，把每条消息连同自己时钟的区间写入日志，提交之后才行动。跟随者只执行，不回复。只有一台服务器的组改用自己的磁盘。

spanner-letter-read = 加锁并读取
spanner-letter-read-at = { $timestamp } 时的余额？
spanner-letter-value = 是 { $version-value }
spanner-letter-commit = { $write ->
    [none] 请提交，{ $key } 只读不写
   *[other] 请提交 { $key } = { $write }
}
spanner-letter-prepared = 我已准备
spanner-letter-inquiry = 还没决定就中止
spanner-letter-outcome = { $timestamp ->
    [none] 已中止
   *[other] 已在 { $timestamp } 提交
}
spanner-letter-raft = { $entries ->
    [0] 我还是领导者
   *[other] 请追加到日志
}
spanner-letter-raft-otherwise = Raft 组内消息

# Chandy–Lamport 快照。
snapshot = Chandy–Lamport 快照
snapshot-try-1 = 让 c2 发送“pay c1 2”。趁硬币还在路上，让 c1 发送“snapshot”。
snapshot-try-2 = 打开时空图。哪些箭头穿过了割线？朝哪个方向？
snapshot-try-3 = 让两家银行同时发起快照。最后得到几个快照？
snapshot-mutant-ignores-channels = 银行只记录余额，不记录在途的硬币
snapshot-mutant-records-after-marker = 收到某条通道的标记后，银行仍继续记录这条通道
snapshot-mutant-late-markers = 银行过一会儿才发出标记，转账可能抢在前面
snapshot-limit-reliable = 快照需要每家银行和每条通道都正常，而且没有任何数据存在磁盘上。
snapshot-consistent-cut = 每个割都是一致的
snapshot-all-consistent = 没有哪个快照包含一笔转账的到账，却不包含它的发出
snapshot-from-the-future = 在快照 { $number } 中，{ $to } 有一些 { $from } 还没发出的硬币
snapshot-coins-add-up = 硬币总数对得上
snapshot-all-add-up = 每个完成的快照都包含全部硬币
snapshot-wrong-sum = 快照 { $number } 有 { $coins } 枚硬币，而不是 { $real } 枚
snapshot-finishes = 每个快照都会完成
snapshot-unfinished = 未完成的快照：{ $count } 个
snapshot-look-transfer = Transfer
snapshot-look-marker = Marker
snapshot-look-report = Report
snapshot-has = { $coins } 枚硬币
snapshot-waits = { $coins } 枚硬币，还差 { $markers } 个标记
snapshot-badge = 照片：{ $balance }
snapshot-no-such-bank = { $to } 不是另一家银行，{ $node } 无法向它付款
snapshot-too-poor = { $node } 拿不出 { $coins } 枚硬币
snapshot-pays = { $node } 向 { $to } 发出 { $coins } 枚硬币
snapshot-receives = { $node } 收到 { $from } 的 { $coins } 枚硬币
snapshot-records-transfer = { $node } 收到 { $from } 的 { $coins } 枚硬币，并记下这笔转账
snapshot-takes-photo = { $node } 的照片上，余额是 { $balance }
snapshot-records = { $node } 为快照 { $number } 拍照，余额是 { $balance }
snapshot-closes-channel = { $node } 收到了 { $from } 的标记，此前记下了 { $coins } 枚在途的硬币
snapshot-is-finished = { $node } 收齐了报告：快照 { $number } 共有 { $coins } 枚硬币

snapshot-rules-state = 银行的一切都在内存里：余额，以及最近一次快照的编号。快照期间，它还保存记下的余额、每条通道上记下的硬币，以及还差哪些标记。
snapshot-rule-pay = 转账。
snapshot-rule-pay-about = 硬币够用，就从余额中扣除并发出。收到硬币就计入余额。快照不会耽误这两件事。
snapshot-rule-start = 发起。
snapshot-rule-start-about = 被要求做快照时，使用下一个快照编号，记录自己的余额。
snapshot-rule-record = 记录。
snapshot-rule-record-about = 每个快照只记录一次余额。随后向其他每家银行发出标记，在此之前不发送任何别的消息。
snapshot-rule-channel = 记录通道。
snapshot-rule-channel-about = 记录余额之后，哪家银行的标记还没到，就把它发来的硬币也记下来。
snapshot-rule-marker = 标记。
snapshot-rule-marker-about = 收到标记时，如果还没记录余额，就先记录。停止记录这个标记所在的通道。
snapshot-rule-report = 报告。
snapshot-rule-report-about = 标记收齐后，把记下的余额与各通道的硬币相加，报告给 c1。
snapshot-rule-collect = 汇总。
snapshot-rule-collect-about = 作为 c1，收齐每家银行（包括自己）的报告后，把它们加起来。
snapshot-rule-photo = 拍照。
snapshot-rule-photo-about = 这条规则只用于对比。被要求拍照时，只记录余额，不发标记。

snapshot-letter-transfer = { $coins ->
    [1] 给你 1 枚硬币
   *[other] 给你 { $coins } 枚硬币
}
snapshot-letter-marker = 标记：我拍过照了
snapshot-letter-report = 我这部分是 { $coins } 枚
snapshot-card-memory-photo = { $photo ->
    [none] { "" }
   *[other] 照片：{ $photo }
}

# 带检查点的流处理。
stream = 带检查点的流处理
stream-try-1 = 让 c1 发送“order”。它的收据什么时候才可见？
stream-try-2 = 在 n2 刚计入一笔订单时让它崩溃，再重启它。最后的计数是多少？
stream-try-3 = 在检查点开始前暂停 c2，再给 c1 下几笔订单。计数器会怎么处理它们？
stream-mutant-reuses-transaction-id = 输出端轮流使用两个事务 ID，恢复时可能误提交后来的事务
stream-mutant-skips-alignment = 某路输入的屏障到达后，计数器仍继续处理这路输入
stream-mutant-commits-only-notified = 检查点被放弃后，输出端再也不提交它的事务
stream-mutant-no-transactions = 输出端立即发布每张收据
stream-mutant-transactions-expire = 已准备的事务若没有及时提交就会过期，而其中的订单不会再重放
stream-limit-standby = 这里没有备用节点，所以作业要等到每个节点及其链路都恢复。
stream-limit-disk = 检查点和收据各自只存在一块磁盘上。
stream-setting-interval = 检查点间隔（毫秒）
stream-counted-once = 每笔订单只计一次
stream-counts-match = 每个检查点的计数都与它的订单数相符
stream-wrong-count = 检查点 { $number } 的计数是 { $count }，但数据源只发出了 { $orders } 笔
stream-output-once = 一笔订单不会有两张收据
stream-no-two-receipts = 每张收据都对应不同的订单
stream-two-receipts = 订单 { $order } 有两张收据
stream-all-output = 每笔订单都会有收据
stream-missing = 没有收据的订单：{ $count } 笔
stream-processed-twice = 一笔订单被处理两次
stream-was-replayed = 计数器重新处理过一笔订单
stream-no-replay-yet = 计数器还没有重新处理过订单
stream-look-record = Record
stream-look-barrier = Barrier
stream-look-trigger = Trigger
stream-look-saved = Saved
stream-look-complete = Complete
stream-look-failed = Failed
stream-look-restore = Restore
stream-look-ready = Ready
stream-look-start = Start
stream-group-sources = 数据源
stream-group-counter = 计数器
stream-group-coordinator = 协调者
stream-group-sink = 输出端
stream-is-running = 运行中
stream-collects = 检查点 { $number }…
stream-is-restoring = 恢复中
stream-is-stopped = 已停止
stream-has-sent = 已发 { $offset } 笔
stream-count = 计数 { $count }
stream-aligns = 计数 { $count }，等待屏障
stream-receipts = { $count } 张收据
stream-badge = 检查点 { $number }
stream-view-picture-about = 每个订单都会被计数，并得到一张收据。崩溃之后，所有节点都回到上一个检查点。
stream-picture-order = 订单 { $number }
stream-picture-counted = 已计数
stream-picture-again = 再次计数
stream-picture-receipt = 收据
stream-picture-hidden = 暂扣
stream-takes-order = { $node } 接到订单 { $order }
stream-counts = { $node } 计入 { $order }，现在是 { $count }
stream-adds = { $node } 暂扣 { $order } 的收据
stream-writes-at-once = { $node } 发出 { $order } 的收据
stream-triggers = { $node } 发起检查点 { $number }
stream-abandons = { $node } 放弃当前检查点，发起第 { $number } 个
stream-saves-offset = { $node } 保存位置 { $offset }，并发出屏障 { $number }
stream-has-barrier = { $node } 收到了 { $from } 的屏障，但还没收齐
stream-holds-back = 屏障收齐之前，{ $node } 暂缓处理 { $from } 的输入
stream-saves-count = { $node } 为检查点 { $number } 保存计数 { $count }
stream-prepares = { $node } 为检查点 { $number } 准备事务
stream-completes = { $node } 已保存检查点 { $number }
stream-commits = { $node } 提交 { $receipts } 张收据
stream-expires = { $node } 上一个已准备的事务过期了，丢失 { $receipts } 张收据
stream-stops = { $node } 与 { $peer } 的连接断了，于是停止
stream-fails = { $node } 发现了故障，开始回滚
stream-restores = { $node } 让所有节点回到{ $number ->
    [0] 起点
   *[other] 检查点 { $number }
}
stream-rewinds = { $node } 回到已发 { $offset } 笔订单时的位置
stream-resets-count = { $node } 把计数恢复为 { $count }
stream-aborts = { $node } 回退，丢弃 { $receipts } 张未提交的收据
stream-resumes = { $node } 要求继续发送订单

stream-rules-state = 磁盘上，数据源保存输入，协调者保存当前是第几次尝试以及最近一个完整的检查点，输出端保存事务和收据。数据源的位置和计数只在内存里。
stream-rule-order = 发送。
stream-rule-order-about = 作为数据源，保存每笔订单。作业运行时，从自己的位置起把订单依次发给计数器。
stream-rule-count = 计数。
stream-rule-count-about = 作为计数器，每来一笔订单就加 1，再把订单交给输出端。
stream-rule-write = 写入。
stream-rule-write-about = 作为输出端，把每笔订单的收据写入当前事务，读者还看不到它。
stream-rule-trigger = 发起检查点。
stream-rule-trigger-about = 作为协调者，定期要求数据源开始新的检查点。某个检查点耗时太久，就放弃它，发起下一个。
stream-rule-barrier = 屏障。
stream-rule-barrier-about = 作为数据源，收到要求后在数据流中插入屏障，并把自己的位置报告给协调者。
stream-rule-align = 对齐。
stream-rule-align-about = 作为计数器，某路输入的屏障到达后就暂停处理这路输入。各路的屏障都到齐后，把屏障传下去，报告计数，再继续处理。
stream-rule-prepare = 准备。
stream-rule-prepare-about = 作为输出端，遇到屏障就结束当前事务，并报告所有已准备但未提交的事务的 ID。下一个事务要用从未用过的 ID。
stream-rule-complete = 完成。
stream-rule-complete-about = 作为协调者，所有节点都报告后就保存检查点，然后通知输出端。
stream-rule-commit = 提交。
stream-rule-commit-about = 作为输出端，已准备的事务要一直保留。等它的检查点或更晚的检查点完成，就提交它。
stream-rule-fail = 故障。
stream-rule-fail-about = 连接断开就停止，并尽量通知协调者。作为协调者，停止做检查点，稍后恢复作业。
stream-rule-restore = 恢复。
stream-rule-restore-about = 作为协调者，保存新的尝试编号，把最近一个完整的检查点发给所有节点。全部就绪后，让数据源继续。
stream-rule-roll-back = 回退。
stream-rule-roll-back-about = 回到该检查点中属于自己的状态，报告就绪，并忽略其他尝试的数据流。作为输出端，先提交检查点列出的事务，再中止其余所有事务。
stream-rule-start = 启动。
stream-rule-start-about = 首次启动时从第 0 次尝试开始。崩溃之后等待恢复。作为协调者，把自己的重启也当作一次故障。

stream-letter-record = 给你：{ $item }
stream-letter-barrier = 屏障 { $number }
stream-letter-trigger = 开始检查点 { $number }
stream-letter-saved = 检查点 { $part-number }：我这部分
stream-letter-complete = 检查点 { $number } 已保存
stream-letter-failed = 我停下了
stream-letter-restore = { $checkpoint-number ->
    [0] 回到起点
   *[other] 回到检查点 { $checkpoint-number }
}
stream-letter-ready = 我已就绪
stream-letter-start = 继续发送

# An autoscaler.
autoscaler = 自动扩缩容
autoscaler-try-1 = 点击播放，把负载调到 100。在足够多的工作节点就绪之前，用户放弃请求的情况会持续多久？
autoscaler-try-2 = 把目标使用率降到 30。同样的高峰造成的影响会不会小一些？你又要为几个工作节点付钱？
autoscaler-try-3 = 选择没有稳定窗口的变体，只观察，不操作。扩缩容器每隔多久就会停掉一个还在启动的工作节点？
autoscaler-mutant-no-window = 扩缩容器每次测量后都立即调整，所以会停掉刚启动的工作节点
autoscaler-mutant-forgets-window = 扩缩容器重启之后，立即按第一次测量的结果调整
autoscaler-mutant-counts-booting = 还在启动的工作节点被当作和其他节点一样忙
autoscaler-mutant-silent-is-idle = 没有报告使用率的工作节点被当作空闲
autoscaler-setting-load = 每秒新用户数
autoscaler-setting-target = 目标使用率（%）
autoscaler-setting-minimum = 最少工作节点数
autoscaler-setting-boot = 启动时间（毫秒）
autoscaler-setting-period = 决策间隔（毫秒）
autoscaler-setting-window = 稳定窗口（决策次数）
autoscaler-setting-work = 任务时长（毫秒）
autoscaler-setting-queue = 队列长度上限
autoscaler-setting-timeout = 超时（毫秒）
autoscaler-setting-retries = 重试次数
autoscaler-no-flapping = 刚扩容之后不会缩容
autoscaler-is-stable = 每次扩容后，工作节点数都保持了一整个窗口
autoscaler-flaps = 工作节点数刚刚增加，就从 { $before } 降到了 { $after }
autoscaler-no-overshoot = 启动的工作节点不多于测得的工作量所需
autoscaler-never-too-many = 每次扩容都是测得的工作量所需要的
autoscaler-overshoots = 它想要 { $after } 个工作节点，而测得的工作量只需要 { $needed } 个
autoscaler-keeps-enough = 保留的工作节点足以应付测得的工作量，每个失联的节点还另算一个
autoscaler-never-too-few = 每次缩容都留下了足够的工作节点
autoscaler-undershoots = 工作节点数降到了 { $after }（测得的工作量需要 { $needed } 个，失联 { $silent } 个）
autoscaler-limit-controller = 控制器只有一个。每个任务都要经过它，也只有它的磁盘记着该运行多少个工作节点。
autoscaler-group-controller = 控制器
autoscaler-group-machines = 机器
autoscaler-wants = 想要 { $workers } 个
autoscaler-off = 已关闭
autoscaler-cut-off = 已隔离
autoscaler-booting = 启动中
autoscaler-ready = 已就绪
autoscaler-usage = 使用率 { $usage }%
autoscaler-scales = { $node } 把工作节点数从 { $before } 改为 { $workers }
autoscaler-replaces = { $node } 换掉一个失联的工作节点
autoscaler-boots = { $node } 开始启动
autoscaler-is-ready = { $node } 启动完毕，开始接任务
autoscaler-stops = { $node } 被停掉，不再接任务
autoscaler-view-picture-about = 每一列是过去的一次测量，每个方块是一个工作节点。折线表示当时需要多少个工作节点。
autoscaler-look-job = Job
autoscaler-look-done = Done
autoscaler-look-busy = Busy
autoscaler-look-poll = Poll
autoscaler-look-report = Report
autoscaler-look-start = Start
autoscaler-look-stop = Stop
autoscaler-look-ready = Ready

# The rule sheet.
autoscaler-rules-state = 控制器把期望运行的工作节点名单存在磁盘上。它的内存里有就绪的工作节点、本轮的报告和最近几次建议值。工作节点有一个队列，并记着自己忙了多久。
autoscaler-rule-client = 客户端。
autoscaler-rule-client-about = 每来一个用户，就把任务发给控制器，不等之前的任务。
autoscaler-rule-route = 转发。
autoscaler-rule-route-about = 作为控制器，把任务轮流交给就绪的工作节点，再把回复传回去。没有节点就绪时，拒绝任务。
autoscaler-rule-work = 工作。
autoscaler-rule-work-about = 作为工作节点，一次只做一个任务。队列已满或尚未就绪时，拒绝任务。
autoscaler-rule-poll = 轮询。
autoscaler-rule-poll-about = 作为控制器，每轮向所有机器询问使用率，并告诉每台机器该不该运行。不给没有回复的节点发任务。
autoscaler-rule-measure = 测量。
autoscaler-rule-measure-about = 作为工作节点，报告这一轮里你忙碌的时间占比。就绪满一整轮之前不报告使用率。
autoscaler-rule-recommend = 建议。
autoscaler-rule-recommend-about = 作为控制器，用工作节点数乘以平均使用率，除以目标，再向上取整。使用率与目标相差不超过 10% 时不做改动。扩容时，启动中和失联的节点按空闲计算。缩容时，启动中的节点不计入，失联的节点按满载计算。
autoscaler-rule-scale = 扩缩容。
autoscaler-rule-scale-about = 作为控制器，采用窗口内最高的建议值。先保存期望运行的工作节点名单，再按名单启动或停止节点。
autoscaler-rule-boot = 启动。
autoscaler-rule-boot-about = 作为机器，按控制器的要求启动工作节点，就绪后通知控制器。收到停止命令时，把剩余的任务做完。
autoscaler-rule-replace = 替换。
autoscaler-rule-replace-about = 作为控制器，如果一个工作节点连续三次没有回复轮询，就把它挪到空闲的机器上。
autoscaler-rule-restart = 重启。
autoscaler-rule-restart-about = 作为控制器，先把保存的工作节点数作为建议值放进窗口。
autoscaler-rule-retry = 重试。
autoscaler-rule-retry-about = 作为客户端，被拒绝或超时后，只要重试次数和预算都允许就重试，否则放弃。

autoscaler-letter-job = 请处理这个请求
autoscaler-letter-done = 完成了
autoscaler-letter-busy = 接不下这个任务
autoscaler-letter-poll = { $is-wanted ->
    [true] 你有多忙？
   *[other] 现在不需要你
}
autoscaler-letter-report = { $is-ready ->
    [true] { $usage ->
        [none] 我已就绪
       *[other] 我的使用率是 { $usage }%
    }
   *[other] 我没有就绪
}
autoscaler-letter-start = 请启动工作节点
autoscaler-letter-stop = 请停掉工作节点
autoscaler-letter-ready = 我可以接任务了
autoscaler-card-memory-ready = { $ready } 个就绪
autoscaler-card-timer-boot = 启动

# A look-aside cache.
cache = 旁路缓存
cache-try-1 = 让 c2 发送“put pizza 12”，然后丢弃 Delete。用户会看到旧值多久？
cache-try-2 = 在 c1 持有租约时让它崩溃。c2 什么时候才能读到那个键？
cache-try-3 = 先把键的数量设为 100，并让缓存处于已预热状态。再把负载调到 200，按真实速度运行，然后重启缓存。
cache-mutant-trusts-reply-order = Web 服务器直接读取连接上的下一个回复，即使它属于已取消的请求
cache-mutant-deletes-on-error = 查询超时后，Web 服务器会删除缓存的值
cache-mutant-no-leases = 缓存接受任何回填，旧数据可能重新出现
cache-mutant-deletes-before-commit = 数据库在提交之前而不是之后删除缓存副本
cache-mutant-reuses-tokens = 缓存重启后会再次发出相同的令牌
cache-mutant-never-says-wait = 每次未命中都得到新租约并作废上一个，于是热门键会引发缓存击穿
cache-mutant-drops-unread = 没有请求在等时，Web 服务器会丢掉回复，否则就把回复交给最早的请求
cache-setting-load = 每秒新用户数
cache-setting-timeout = 超时（毫秒）
cache-setting-retries = 重试次数
cache-setting-queue = 队列长度上限
cache-setting-keys = 用户读取的键数
cache-setting-warm = 开始时缓存已填满
cache-setting-work = 查询时长（毫秒）
cache-setting-lease = 租约（毫秒）
cache-setting-writer-deletes = 写入方也删除缓存副本
cache-no-stale-fill = 删除的值不会重新出现
cache-none-came-back = 缓存从未在删除之后又存入删除前的旧值
cache-came-back = { $key } 的旧值 { $value } 又回到了缓存里
cache-right-key = 回复属于所请求的键
cache-all-keys-right = 每次读取都得到了所请求的行
cache-wrong-key = { $client } 请求的是 { $asked }，得到的却是 { $got }
cache-errors-dont-evict = 只有写入才会删除缓存
cache-only-writes-evicted = 每次删除都来自写入
cache-evicts-without-write = { $client } 只是查询超时，却从缓存中删除了 { $key }
cache-converges = 缓存最终与数据库一致
cache-is-current = 缓存的每一行都与数据库相同
cache-is-stale = 缓存的 { $key } 已过时
cache-one-filler = 同一时间只有一台 Web 服务器填充一个键
cache-one-lease-each = 没有哪个键在已有租约时又得到租约
cache-second-lease = 上一个租约还没结束，缓存就又为 { $key } 发放了租约
cache-stale-read = 一次读取得到了旧值
cache-no-stale-hit = 到目前为止，每次命中都是数据库里的值
cache-had-stale-hit = 有一次命中发生在提交之后、删除之前
cache-limit-database = 数据库只有一个，写入和未命中都离不开它，它也不能丢失磁盘。
cache-limit-deletions = 数据库连不上缓存时，旧值会一直留在缓存里，因为它们永不过期。
cache-limit-disk = 缓存在磁盘上记录自己的启动次数。换了磁盘，令牌就会重复，旧的回填因此可能被接受。
cache-group-web-servers = Web 服务器
cache-group-cache = 缓存
cache-group-database = 数据库
cache-rows = { $rows } 份副本
cache-leases = { $leases } 个租约
cache-keeps-no-rows = 没有数据
cache-misses = { $node } 里没有 { $key } 的副本
cache-grants-lease = { $node } 里没有 { $key } 的副本，于是给了 { $client } 一个租约
cache-fills = { $node } 存下副本：{ $key } = { $value }
cache-rejects-fill = 租约已失效，{ $node } 拒绝存入 { $key } = { $value }
cache-cancels-lease = { $node } 取消 { $key } 的租约
cache-deletes = { $node } 删除 { $key } 的副本
cache-deletes-nothing = { $node } 里没有 { $key } 的副本可删
cache-lease-expires = { $node } 上 { $key } 的租约到期
cache-commits = { $node } 保存 { $key } = { $value }
cache-shows = { $node } 得到结果：{ $key } = { $value }
cache-bypasses = { $node } 连不上缓存，改向数据库查询 { $key }
cache-ignores-answer = { $node } 忽略请求 { $number } 迟到的回复
cache-look-get = Get
cache-look-hit = Hit
cache-look-miss = Miss
cache-look-wait = Wait
cache-look-set = Set
cache-look-read = Read
cache-look-row = Row
cache-look-write = Write
cache-look-written = Written
cache-look-busy = Busy
cache-look-delete = Delete
cache-look-deleted = Deleted
cache-view-picture-about = 缓存，以及它背后的数据库。
cache-picture-rows = 缓存了 { $count } 项
cache-picture-next = 即将保存 { $value }

# The rule sheet.
cache-rules-state = 缓存在内存里为每个键保存一行数据、一个租约，或者什么也没有；磁盘上只记启动次数。数据库的磁盘上有各行数据，以及缓存尚未确认的删除。Web 服务器记着未完成的请求。
cache-rule-client = 请求。
cache-rule-client-about = 作为 Web 服务器，给每次尝试一个 ID。只有用户还在等这个 ID 的尝试时，才使用对应的回复。
cache-rule-read = 读取。
cache-rule-read-about = 作为 Web 服务器，先问缓存。命中就显示这一行。如果被告知等待，就稍后再问。
cache-rule-lease = 租约。
cache-rule-lease-about = 作为缓存，有这一行就直接返回。没有就发放一个带新令牌的租约；如果这个键已有租约，就让对方等待。租约过一段时间会到期。
cache-rule-fill = 回填。
cache-rule-fill-about = 作为 Web 服务器，未命中就读数据库。把读到的行连同令牌发给缓存，并显示它。
cache-rule-query = 查询。
cache-rule-query-about = 作为数据库，一次处理一个查询。队列已满就拒绝新查询。
cache-rule-set = 核对令牌。
cache-rule-set-about = 作为缓存，只有令牌属于这个键当前的租约，才存入这一行。租约随之结束。
cache-rule-write = 写入。
cache-rule-write-about = 作为 Web 服务器，写入只发给数据库，不发给缓存。写入得到确认后，也可以选择自己删除缓存副本。
cache-rule-commit = 先提交，再删除。
cache-rule-commit-about = 作为数据库，把这一行和“要删除缓存副本”的记录一起保存。然后发出删除请求，并确认写入。反复发送删除请求，直到缓存确认，重启之后也一样。
cache-rule-delete = 删除。
cache-rule-delete-about = 作为缓存，删掉这个键的数据，或者取消它的租约。如果删除请求来自数据库，就回复确认。
cache-rule-retry = 重试。
cache-rule-retry-about = 作为 Web 服务器，出错或超时后，只要重试次数和预算都允许就从头再来，否则放弃。不要删除缓存里的任何东西。
cache-rule-bypass = 绕过缓存。
cache-rule-bypass-about = 作为 Web 服务器，与缓存的连接连续断开两次，就不带租约直接读数据库。读到的行不回填。
cache-rule-restart = 重启。
cache-rule-restart-about = 作为缓存，重启后没有数据，也没有租约。记下启动次数，并把它放进每个令牌，这样令牌就不会重复。

cache-letter-get = 有 { $key } 吗？
cache-letter-hit = { $row-version ->
    [0] 命中：{ $row-key }
   *[other] 命中：{ $row-key } = { $row-value }
}
cache-letter-miss = 未命中：我这里没有
cache-letter-wait = 等一下再来问
cache-letter-set = { $row-version ->
    [0] 存入 { $row-key }
   *[other] 存入 { $row-key } = { $row-value }
}
cache-letter-read = 请查询 { $key }
cache-letter-row = { $row-version ->
    [0] 这是 { $row-key }
   *[other] 查到 { $row-key } = { $row-value }
}
cache-letter-write = 保存 { $key } = { $value }
cache-letter-written = 已保存
cache-letter-busy = 我的队列已满
cache-letter-delete = 删除 { $key }
cache-letter-deleted = 已删除 { $key }
cache-card-memory-leases = 已发出租约

# A load balancer.
load-balancer = 负载均衡器
load-balancer-try-1 = 点击播放，逐步调高负载。延迟从哪里开始飙升？
load-balancer-try-2 = 让一个工作节点崩溃。均衡器发现之前，有多少用户放弃了？
load-balancer-try-3 = 关闭重试预算，把队列上限设为 100，在负载 60 下让均衡器暂停一秒。系统能恢复吗？
load-balancer-mutant-retries-forever = 客户端无限制地重试
load-balancer-mutant-ejects-everyone = 即使所有工作节点都没通过健康检查，均衡器也照样相信检查结果
load-balancer-mutant-leaks-count = 任务超时后均衡器不减计数，那个工作节点看起来永远很忙
load-balancer-mutant-errors-look-idle = 错误不影响节点的健康状况，于是快速失败的节点看起来很空闲
load-balancer-mutant-serves-expired = 工作节点报告任务已过期，却仍把它留在队列里
load-balancer-mutant-accepts-late-probes = 均衡器接受迟到的健康检查回复，但所有工作节点都没通过检查时，它仍然相信检查结果
load-balancer-mutant-errors-look-busy = 失败的任务只是在超时之前一直算作未完成，于是等别的节点同样忙时，出错的节点又会分到任务
load-balancer-setting-load = 每秒新用户数
load-balancer-setting-timeout = 超时（毫秒）
load-balancer-setting-retries = 重试次数
load-balancer-setting-queue = 队列长度上限
load-balancer-setting-policy = 策略
load-balancer-setting-work = 任务平均时长（毫秒）
load-balancer-setting-lengths = 任务时长分布
load-balancer-setting-backoff = 首次退避上限（毫秒）
load-balancer-setting-budget = 重试预算
load-balancer-setting-breaker = 触发熔断的连续失败次数（0：不熔断）
load-balancer-setting-probe = 健康检查间隔（毫秒，0：不检查）
load-balancer-setting-weight = n2 的速度和权重
load-balancer-setting-jobs = 任务总数（0：不限）
load-balancer-setting-deadlines = 工作节点丢弃等待过久的任务
load-balancer-random = 随机
load-balancer-round-robin = 轮询
load-balancer-weighted = 加权轮询
load-balancer-least-connections = 最少连接
load-balancer-two-choices = 二选一
load-balancer-shared-queue = 共享队列
load-balancer-by-hand = 手动
load-balancer-equal = 全部相同
load-balancer-exponential = 指数分布
load-balancer-mixed = 多数很短，少数很长
load-balancer-keeps-routing = 不会因为缺少健康的工作节点而拒收任务
load-balancer-always-routed = 没有任务因为缺少健康的工作节点而被拒绝
load-balancer-refused = { $worker } 仍在运行，均衡器却拒绝了请求
load-balancer-retry-budget = 重试不超出预算
load-balancer-within-budget = 每个客户端的重试都没超过预算：三次，另外每十个请求再加一次
load-balancer-over-budget = { $client } 超出了预算（重试：{ $retries }，请求：{ $requests }）
load-balancer-counts-match = 均衡器的计数正确
load-balancer-counts-right = 每个工作节点的计数都等于它未回复的任务数
load-balancer-miscounts = { $worker } 的计数是 { $counted }，但应该是 { $open }
load-balancer-served-after-work = 只有完成的任务才算成功
load-balancer-all-worked = 每个成功的任务都由工作节点完成过
load-balancer-never-worked = { $client } 把旧回复当成了请求 { $number } 的回复，而它从未执行
load-balancer-queues-drain = 队列最终会排空
load-balancer-waiting = 排队的任务：{ $jobs }
load-balancer-avoids-failing = 不断失败的工作节点不再分到任务
load-balancer-failing-avoided = 没有节点在连续两次出错后马上又分到任务
load-balancer-feeds-failing = { $worker } 连续两次出错，却又分到一个请求
load-balancer-no-dead-work = 过期的任务不会开始
load-balancer-none-expired = 每个任务都在期限之前开始
load-balancer-starts-expired = { $worker } 开始处理已经过期的请求 { $number }
load-balancer-limit-balancer = 负载均衡器只有一个，每个任务都要经过它。
load-balancer-limit-capacity = 剩下的工作节点必须有足够的能力承担负载。使用共享队列时，每个任务还要多花一次往返的时间。
load-balancer-limit-by-hand = 使用“手动”策略时，你不分配，任务就不会动。
load-balancer-group-balancer = 均衡器
load-balancer-group-workers = 工作节点
load-balancer-healthy = { $all } 台中使用 { $healthy } 台
load-balancer-panics = 恐慌：{ $healthy } 个健康
load-balancer-route-here = 把任务发到这里
load-balancer-routes = { $node } 把请求 { $number } 发给 { $worker }
load-balancer-cannot-route = { $node } 没有可以手动发给 { $worker } 的任务
load-balancer-forgets = { $node } 不再等待 { $worker } 回复请求 { $number }
load-balancer-ejects = { $worker } 没有回应健康检查，{ $node } 不再使用它
load-balancer-readmits = { $node } 重新启用 { $worker }
load-balancer-has-no-worker = 没有一台服务器看起来健康，{ $node } 拒绝请求 { $number }
load-balancer-broken = 出故障了
load-balancer-view-picture-about = 每个圆点是一个请求，每个方块是一个排队的请求。
load-balancer-breaks = { $node } 出了故障：健康检查照常通过，但每个请求都会失败
load-balancer-cannot-break = { $worker } 不是工作节点，{ $node } 无法让它出故障
load-balancer-fails = { $node } 对请求 { $number } 返回错误
load-balancer-avoids = { $worker } 不断失败，{ $node } 在一秒内不再使用它
load-balancer-expires = 请求 { $number } 在 { $node } 上等得太久了
traffic-look-failed = Failed
traffic-look-break = Break
traffic-look-job = Job
traffic-look-done = Done
traffic-look-no-worker = NoWorker
traffic-look-probe = Probe
traffic-look-alive = Alive

# The rule sheet.
traffic-rules-state = 均衡器记着每个工作节点未回复的任务数、连续出错的次数，以及它是否回应了上一次探测。工作节点有一个队列。客户端记着未完成的请求和重试预算。这些都只在内存里。
traffic-rule-client = 客户端。
traffic-rule-client-about = 每来一个用户，就把任务发给均衡器，不等之前的任务。每次尝试都有自己的 ID 和超时，迟到的回复一律忽略。
traffic-rule-choose = 选择。
traffic-rule-choose-about = 作为均衡器，按策略选一个健康的工作节点，把任务交给它。使用共享队列时，先留着任务，等有节点空闲再交出去。
traffic-rule-work = 处理。
traffic-rule-work-about = 作为工作节点，按到达顺序一次处理一个任务，做完就告诉均衡器。
traffic-rule-count = 计数。
traffic-rule-count-about = 作为均衡器，统计每个工作节点未回复的任务数。每个任务只减一次：要么在转发它的回复时，要么在它超时的时候。
traffic-rule-probe = 健康检查。
traffic-rule-probe-about = 作为均衡器，定期探测所有工作节点。到下一次探测还没回应的就摘除，直到它按时回应为止。作为工作节点，做完排在探测之前的任务再回应。
traffic-rule-outlier = 异常检测。
traffic-rule-outlier-about = 作为均衡器，某个工作节点连续出错两次，就在一秒内避开它。此后再错一次就再次避开。成功一次则计数清零。
traffic-rule-panic = 恐慌阈值。
traffic-rule-panic-about = 作为均衡器，如果看起来健康的工作节点不到一半，就在全部节点中选择。
traffic-rule-shed = 减载。
traffic-rule-shed-about = 队列已满，就立刻拒绝新任务。
traffic-rule-deadline = 期限。
traffic-rule-deadline-about = 这是可选的。作为工作节点，排队的任务离超时太近时，就拒绝它，并把它移出队列。
traffic-rule-retry = 重试。
traffic-rule-retry-about = 作为客户端，出错或超时后，只要重试次数和预算都允许就重试，否则放弃。重试前随机等待一段时间，其上限每次翻倍。
traffic-rule-breaker = 熔断。
traffic-rule-breaker-about = 这也是可选的。作为客户端，连续失败若干次后，一秒内的尝试都直接失败，不再发出。之后放行一个作为试探，成功了就恢复正常。
traffic-rule-broken = 故障节点。
traffic-rule-broken-about = 这是你可以制造的故障。收到“break”之后，工作节点让每个新任务立刻失败，直到重启为止，但仍然回应探测。

traffic-letter-job = 请求：要处理 { $visit-work } 毫秒
traffic-letter-done = 完成了
traffic-letter-busy = 队列已满
traffic-letter-no-worker = 没有健康的服务器
traffic-letter-probe = 你还活着吗？
traffic-letter-alive = 我还活着
traffic-letter-failed = 抱歉，出错了
traffic-letter-break = 让 { $worker } 出故障
traffic-card-memory-has-waiting-probe = 健康检查只能等着
traffic-card-timer-work = 剩余工作
traffic-card-timer-probe = 下次检查

# A search over shards.
search = 分片搜索
search-try-1 = 点击播放，把“对冲等待”从“不对冲”调到 50 毫秒，观察 p99。
search-try-2 = 把负载调到 0。发送“index”，后面跟上你自己的一段文字，再用“search”搜索其中几个词。它在“索引”视图的什么位置？
search-try-3 = 让 n4 和 n5 崩溃，再发送“find peanut”。然后允许部分结果，再试一次。
search-mutant-ignores-unavailable = 明明禁止了部分结果，搜索却跳过不可用的分片，仍然报告成功
search-mutant-hides-missing-shards = 结果不说明缺少了哪些分片
search-mutant-ties-by-local-order = 每个副本用自己的顺序排列同分结果，导致页面重叠
search-mutant-counts-replies = 协调者数的是回复而不是分片，对冲的回复可能顶替另一个分片
search-mutant-local-statistics = 每个分片按自己的词频排名，于是较差的匹配可能胜出
search-mutant-no-deadline = 协调者无限期地等待没有回复的分片
search-setting-load = 每秒新用户数
search-setting-timeout = 超时（毫秒）
search-setting-queue = 队列长度上限
search-setting-work = 查询时长（毫秒）
search-setting-slow-percent = 慢回复比例（%）
search-setting-stall = 慢回复的额外延迟（毫秒）
search-setting-hedge = 对冲等待（毫秒，0：从不）
search-setting-deadline = 等待分片的期限（毫秒）
search-setting-partial = 允许部分结果
search-setting-cancel = 取消对冲中落败的请求
search-setting-shard-size = 每个分片返回的高频词数
search-honest-answer = 结果如实
search-all-honest = 每个结果都包含它所声明的分片中得分最高的命中项
search-left-out = { $client } 搜索“{ $word }”的结果漏掉了 { $document }，却没有任何提示
search-wrong-hits = { $client } 搜索“{ $word }”的结果包含错误的命中
search-complete-or-error = 搜索要么完整，要么报错
search-all-complete = 每个结果都覆盖了所有分片
search-was-partial = { $client } 得到的结果缺少分片 { $shard }
search-stable-pages = 文档不会出现在两页上
search-none-twice = 每个文档都留在自己那一页
search-limit-coordinator = 每次搜索都需要唯一的协调者，以及每个分片的一个副本。服务器数为偶数时，最后一个分片只有一个副本。添加文档需要两个副本；协调者丢失磁盘时，添加的文档也会消失。
search-on-two-pages = 搜索“{ $word }”时，{ $document } 在两页上都出现了
search-wrong-count = “{ $word }”的真实计数是 { $count }，与 { $client } 得到的高频词不符
search-misses-document = { $client } 的结果忽略了搜索开始前就已添加的文档
search-look-stored = Stored
search-answers-in-time = 即使分片一直不回复，搜索也会结束
search-unanswered = 未结束的搜索：{ $count }
search-view-index = 索引
search-view-index-about = 每个客户端最近得到的结果，以及每个副本的倒排索引。
search-board-contents = 内容
search-posting = { $word }：{ $documents }
search-hit = { $document }，得分 { $score }
search-fetched-hit = { $document }，得分 { $score }：{ $words }
search-top-word = { $word }：{ $count } 到 { $most } 篇文档
search-group-coordinator = 协调者
search-group-shard = 分片 { $shard }
search-gathers = { $open } 个搜索
search-recovering = 恢复中
search-slow = 变慢
search-view-picture-about = 一次搜索要问每个分片的一个副本，并且必须等最慢的那个。
search-stalls = { $node } 卡了一下，对请求 { $number } 的回复会迟到
search-answers-late = { $node } 终于回复了请求 { $number }
search-hedges = { $node } 等得够久了，于是也去问 { $copy }
search-fails-over = { $copy } 不可用，{ $node } 改问 { $other }
search-lacks-shard = { $node } 没有得到分片 { $shard } 的回复
search-cancels = 另一个副本更快，{ $node } 丢弃请求 { $number }
search-stores = { $node } 把 { $document } 加入索引
search-publishes = 所有副本都有了 { $document }，{ $node } 让搜索可以看到它
search-cannot-add = 有副本没有确认，{ $node } 无法添加 { $document }
search-has-no-room = { $node } 放不下更多文档了
search-look-count = Count
search-look-counts = Counts
search-look-fetch = Fetch
search-look-documents = Documents
search-look-cancel = Cancel
search-look-index = Index
search-look-store = Store
search-look-indexed = Indexed
search-look-search = Search
search-look-results = Results
search-look-error = Error
search-look-query = Query
search-look-hits = Hits
search-look-unavailable = Unavailable

# The rule sheet.
search-rules-state = 每个副本把本分片的文档存在磁盘上，倒排索引放在内存里。协调者在磁盘上记着有多少篇新增文档已经可见。对每个未结束的搜索，它记着哪些分片已回复、问过哪些副本。
search-rule-client = 客户端。
search-rule-client-about = 把每个用户的请求发给协调者，带上 ID，并设置超时。迟到的回复一律忽略。
search-rule-count = 先统计。
search-rule-count-about = 作为协调者，在按相关度搜索之前，先问每个分片的一个副本：每个词出现在多少篇文档里。把总数随查询一起发出。“top-words”只有这一轮。
search-rule-scatter = 分发。
search-rule-scatter-about = 作为协调者，把查询发给每个分片的一个副本。副本轮流承担，但同一次搜索会继续使用回复过它的副本。
search-rule-query = 查询。
search-rule-query-about = 作为副本，返回自己得分最高的命中结果，数量要够填满所请求的那一页及之前各页。队列已满就回复不可用。
search-rule-gather = 收集。
search-rule-gather-about = 作为协调者，每个分片只采用第一个回复。每个分片都已回复或已没有副本可问时，本轮结束。要数分片，不要数回复。
search-rule-merge = 合并与取回。
search-rule-merge-about = 作为协调者，先按得分、再按文档 ID 给命中排序，各副本也这样排。取出所需的一页，从各分片取回需要的正文，然后回复。
search-rule-fail-over = 故障转移。
search-rule-fail-over-about = 作为协调者，某个副本不可用或连接断开，就改问另一个副本。
search-rule-hedge = 对冲。
search-rule-hedge-about = 这是可选的。作为协调者，某个分片迟迟不回复，就同时去问另一个副本。如果开启了取消功能，就让较慢的副本丢弃这个查询。
search-rule-deadline = 期限。
search-rule-deadline-about = 作为协调者，期限一到就结束本轮。还没回复的分片算作缺失。
search-rule-incomplete = 分片缺失。
search-rule-incomplete-about = 作为协调者，缺少分片就让搜索报错。如果允许部分结果，而且至少有一个分片已回复，就继续，并在结果中列出缺少的分片。
search-rule-retry = 放弃。
search-rule-retry-about = 作为客户端，出错或超时就放弃。重试由协调者负责。
search-rule-index = 添加文档。
search-rule-index-about = 作为协调者，一次把一篇文档发给所属分片的全部副本。全部保存之后，才让文档可见并确认。有副本不回复，就报错。
search-rule-restart = 重启。
search-rule-restart-about = 作为副本，从磁盘重建索引。重建完成之前，或者缺少某篇可见文档时，都回复不可用。作为协调者，忘掉未结束的搜索。

search-letter-search = { $query-page ->
    [1] 搜索 { $query-word }
   *[other] “{ $query-word }”第 { $query-page } 页
}
search-letter-results = { $page-words } 个高频词
search-letter-results-otherwise = { $page-missing ->
    [0] { $page-hits ->
        [0] 没有结果
        [1] 1 条结果
       *[other] { $page-hits } 条结果
    }
   *[other] { $page-hits } 条结果，不完整
}
search-letter-error = 抱歉，出错了
search-letter-query = 有“{ $query-word }”吗？
search-letter-hits = { $hits ->
    [0] 我没找到
    [1] 我找到 1 条
   *[other] 我找到 { $hits } 条
}
search-letter-unavailable = 我现在无法回答
search-letter-count = 请统计词频
search-letter-counts = 这是我的词频
search-letter-fetch = 把这些文档发给我
search-letter-documents = 这是你要的文档
search-letter-cancel = 不用查了
search-letter-index = 请添加这篇文档
search-letter-store = 请保存这篇文档
search-letter-indexed = 现在能搜到了
search-letter-stored = 已保存
search-card-memory-hedges = { $hedges ->
    [0] { "" }
   *[other] 已加问副本 { $hedges } 次
}

# A service mesh.
service-mesh = 服务网格
service-mesh-try-1 = 点击播放，再从 c1 发出“work n3 300”。调用链里哪个横条最先变长？
service-mesh-try-2 = 把负载调到 0，弄坏 n3，再发一次访问。n3 会收到几次调用？换成重试次数逐层相乘的变体呢？
service-mesh-try-3 = 关闭截止时间，让 n4 暂停一秒。有多少工作是为已经离开的用户做的？
service-mesh-mutant-retries-multiply = 每个边车都会重试，即使它处理的调用本身就是重试
service-mesh-mutant-drops-budget = 服务不把调用方的重试预算传下去，所以预算只管一跳
service-mesh-mutant-renews-deadline = 不管调用方还剩多少时间，每次调用都得到完整的超时时间
service-mesh-mutant-ignores-deadline = 服务会传递截止时间，自己却在过期之后继续干活
service-mesh-setting-load = 每秒新用户数
service-mesh-setting-fan-out = 每个服务调用的服务数
service-mesh-setting-work = 服务自身的耗时（毫秒）
service-mesh-setting-queue = 队列长度上限
service-mesh-setting-attempts = 边车的尝试次数
service-mesh-setting-attempt-timeout = 边车的超时（毫秒）
service-mesh-setting-deadlines = 调用携带截止时间
service-mesh-setting-final-errors = 向上转发的错误注明“不要重试”
service-mesh-setting-timeout = 用户的超时（毫秒）
service-mesh-setting-retries = 用户的重试次数
service-mesh-retries-add-up = 重试不会在下游再被重试
service-mesh-no-nested-retry = 没有哪次重试引发了新的重试
service-mesh-nested-retry = { $caller } 处理的已经是一次重试，却又重试了对 { $callee } 的调用
service-mesh-deadlines-shrink = 每次调用得到的时间都不超过调用方剩下的时间
service-mesh-less-time = 每个截止时间都比上一层的短
service-mesh-more-time = { $caller } 给了 { $callee } { $ms } 毫秒，可它自己只剩 { $had } 毫秒
service-mesh-no-dead-work = 截止时间过后不再开始工作
service-mesh-none-expired = 没有服务在截止时间过后开始工作或发起调用
service-mesh-dead-work = 截止时间已过，{ $service } 却还在处理请求 { $number }
service-mesh-limit-services = 每个服务只有一台服务器，而每个请求都要用到所有服务以及它们之间的链路。
service-mesh-group-services = 服务
service-mesh-waits = 等待回复
service-mesh-broken = 已损坏
service-mesh-calls = { $calls } 次调用
service-mesh-broken-calls = { $calls } 次调用，已损坏
service-mesh-no-service = { $service } 不是服务，{ $node } 无法修改它
service-mesh-works = { $node } 自身处理一次调用现在要 { $ms } 毫秒
service-mesh-tries = { $node } 的边车现在最多尝试 { $count } 次
service-mesh-breaks = { $node } 坏了。从现在起，它的工作都以错误告终
service-mesh-view-picture-about = 每个横条是一次调用，从到达画到回复。带条纹的部分是排队的时间。
service-mesh-no-trace = 还没有请求
service-mesh-trace-open = 请求 { $number } 正在处理
service-mesh-trace-served = 请求 { $number } 在 { $ms } 毫秒后成功
service-mesh-trace-failed = 请求 { $number } 在 { $ms } 毫秒后失败
service-mesh-look-call = Call
service-mesh-look-done = Done
service-mesh-look-failed = Failed
service-mesh-look-configure = Configure

# The rule sheet.
service-mesh-rules-state = 服务有一个队列。对每个未回复的调用，它记着截止时间、有没有重试预算，以及哪些服务还没回复。这些都只在内存里。
service-mesh-rule-client = 客户端。
service-mesh-rule-client-about = 每来一个用户，就调用第一个服务，并说明你会等多久。只有第一次尝试才带重试预算。
service-mesh-rule-work = 工作。
service-mesh-rule-work-about = 按到达顺序，一次只处理一个调用。处理失败就返回错误。
service-mesh-rule-call = 调用。
service-mesh-rule-call-about = 做完自己的工作后，并行调用下一层的服务。每个调用的时限，取你的剩余时间和超时时间中较短的一个。如果你收到了重试预算，就把它传下去。
service-mesh-rule-answer = 回复。
service-mesh-rule-answer-about = 你发出的调用全部成功后，回复调用方。迟到的回复一律忽略。
service-mesh-rule-retry = 重试。
service-mesh-rule-retry-about = 出错或超时后，如果还有尝试次数，而且你处理的调用带有预算，就再调用一次。重试本身不带预算。客户端会先随机等待一段时间。
service-mesh-rule-give-up = 放弃。
service-mesh-rule-give-up-about = 不能重试时，返回错误。可以把它标为最终错误，这样上层的边车都不会再重试。
service-mesh-rule-deadline = 截止时间。
service-mesh-rule-deadline-about = 调用的截止时间一过，就把它移出队列，也不再为它发起调用。
service-mesh-rule-shed = 减载。
service-mesh-rule-shed-about = 队列满了，就立即拒绝新的调用。
service-mesh-rule-configure = 配置。
service-mesh-rule-configure-about = 这是你做实验的工具。它能修改服务的耗时或尝试次数，或者弄坏服务，直到服务重启为止。

service-mesh-letter-call = { $has-budget ->
    [true] 请在 { $ms } 毫秒内回复
   *[other] 属于重试，限 { $ms } 毫秒
}
service-mesh-letter-call-otherwise = { $has-budget ->
    [true] 请处理这个调用
   *[other] 这个调用属于重试
}
service-mesh-letter-done = 完成了
service-mesh-letter-failed = { $is-final ->
    [true] 出错了，不要重试
   *[other] 抱歉，出错了
}
service-mesh-letter-configure = 请使用新设置
service-mesh-card-memory-calls = { $calls ->
    [0] { "" }
    [1] 收到 1 次调用
   *[other] 收到 { $calls } 次调用
}

# The users, whom all protocols in this family share.
traffic-group-users = 用户
traffic-dial-load = 负载
traffic-dial-timeout = 超时
traffic-dial-retries = 重试
traffic-dial-hedge = 对冲等待
traffic-per-second = { $value }/秒
traffic-times = { $value } 次
traffic-ms = { $value } 毫秒
traffic-never = 不对冲
traffic-turns = { $node } 的{ $dial }调到了 { $value }
traffic-no-dial = { $node } 没有名为“{ $dial }”的旋钮
traffic-served = 成功 { $served }
traffic-served-and-lost = 已成功 { $served } 个，已放弃 { $lost } 个
traffic-breaker-is-open = 熔断器已断开
traffic-breaker-is-half-open = 熔断器半开
traffic-idle = 空闲
traffic-busy = 忙碌
traffic-busy-with-queue = 忙碌，{ $waiting } 个排队
traffic-starts = { $node } 发出第 { $number } 个请求
traffic-retries = { $node } 重发第 { $number } 个请求
traffic-backs-off = 请求 { $number } 失败，{ $node } 将在 { $ms } 毫秒后重试
traffic-is-served = { $node } 的第 { $number } 个请求在 { $ms } 毫秒后得到回复
traffic-gives-up = { $node } 放弃了第 { $number } 个请求
traffic-breaker-opens = { $node } 断开熔断器，一秒内不再发送请求
traffic-breaker-half-open = { $node } 放行一个试探请求
traffic-sheds = { $node } 的队列已满，拒绝请求 { $number }
traffic-look-busy = Busy
traffic-span-arrives = { $node } 收到请求 { $number } 的一次调用
traffic-span-starts = { $node } 开始处理请求 { $number }
traffic-span-succeeds = { $node } 回复了请求 { $number } 的一次调用
traffic-span-fails = { $node } 对请求 { $number } 的一次调用返回错误
traffic-span-expires = 截止时间已过，{ $node } 丢弃请求 { $number } 的一次调用
traffic-span-times-out = { $node } 不再等待 { $callee } 对请求 { $number } 的回复

# Zab.
zab = Zab
zab-setting-window = 跟随者缺少的事务超过此数时发送快照
zab-setting-local-reads = 跟随者处理读请求
zab-setting-wait-for-all = 主节点等待所有服务器，而不只是法定人数
zab-mutant-id-first = ID 最大的服务器总能当选，即使它的历史已经过时
zab-mutant-ignores-epoch = 服务器比较历史时不考虑当前纪元，因此过时的历史可能胜出
zab-mutant-active-too-early = 主节点不等自己的历史同步到法定人数的服务器上，就开始为客户端服务，因此已交付的事务可能丢失
zab-mutant-skips-synchronization = 跟随者重新加入后，收不到之前错过的事务
zab-mutant-epoch-not-forced = 服务器保存纪元时不刷盘，因此纪元可能在崩溃时丢失
zab-mutant-epoch-before-history = 跟随者先保存新纪元，再保存新历史；如果中途崩溃，旧历史就可能被误认为新历史
zab-mutant-delivers-proposals = 跟随者会交付尚未提交的事务，而这些事务仍可能丢失
zab-mutant-commits-alone = 主节点不等任何跟随者，就交付事务
zab-mutant-commits-at-timeout = 如果跟随者迟迟不确认，主节点没凑够法定人数也会交付事务
zab-mutant-acks-before-saving = 跟随者还没把新主节点的历史写入磁盘就发出确认，因此这段历史可能在崩溃时丢失
zab-mutant-compares-promises = 选举比较的是已接受纪元，而不是当前纪元，因此一个承诺就能让旧历史显得很新
zab-mutant-no-epochs = 没有纪元，新主节点采用最长的历史
zab-mutant-merges-slots = 新主节点在每个位置上分别采用最新的事务，因此一个事务可能留下来，它前面的事务却丢了
zab-mutant-keeps-leftovers = 新主节点把只有跟随者才有的事务追加到末尾，因此旧事务可能排在新事务后面
zab-mutant-no-promise = 新主节点把自己历史中最后的纪元加一，因此两个主节点可能使用同一个纪元
zab-mutant-epoch-has-id = 新主节点用自己的 ID 保证纪元不重复，但不征求承诺，因此后来的主节点可能使用更小的纪元
zab-limit-clients = 在本模型中，跟随者不转发请求，所以客户端必须能连上主节点。
zab-limit-disk = 换了新磁盘的服务器会忘记自己的纪元和历史。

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
zab-durability = 已交付的事务不会丢失
zab-active-leader = 主节点的支持者达到法定人数
zab-transaction-delivered = 有事务已交付

zab-txn = { $zxid }（{ $command }）
zab-txn-without-id = “{ $command }”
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

zab-nothing-lost = 每个新主节点都有此前已交付的事务
zab-delivered-lost = { $node } 成了主节点，却缺少已经交付的事务：{ $txn }

zab-primary-serves = { $leader } 是纪元 { $epoch } 的主节点；{ $count } 台服务器已就绪（需要 { $needed } 台）
zab-being-established = { $leader } 已当选；当前阶段：{ $phase ->
    [Election] 选举
    [Discovery] 发现
    [Synchronization] 同步
    [Broadcast] 广播
   *[other] { $phase }
}
zab-nobody-leads = 没有主节点

# Nodes.
zab-epoch = 纪元 { $epoch }
zab-looking = 看到 { $leader } 得 { $votes } 票（需 { $needed } 票）
zab-follower-discovers = 正在加入 { $leader }
zab-follower-waits = 跟随 { $leader }：尚未同步
zab-follower-promised = 正在与 { $leader } 同步
zab-follower-took-over = 已与 { $leader } 同步
zab-follower-serves = 跟随 { $leader }
zab-leader-collects = 已当选，已有 { $count } 份历史（需 { $needed } 份）
zab-leader-discovers = 已当选，{ $count } 台已连接（需 { $needed } 台）
zab-leader-proposes = 已当选，{ $count } 台已接受纪元（需 { $needed } 台）
zab-leader-synchronizes = 已当选，{ $count } 台已同步（需 { $needed } 台）
zab-primary = { $epoch ->
    [0] 主节点
   *[other] 纪元 { $epoch } 的主节点
}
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
zab-look-trunc = Trunc：删掉多出的变更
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
zab-note-looks = { $round ->
    [1] { $node } 寻找主节点
   *[other] { $node } 寻找新的主节点
}
zab-note-votes = { $node } 投票给 { $leader }
zab-note-elected = { $node } 当选
zab-note-follows = { $node } 跟随 { $leader }
zab-note-new-epoch = { $node } 请其他服务器接受纪元 { $epoch }
zab-note-synchronizes = { $node } 开始纪元 { $epoch } 的同步
zab-note-took-over = { $epoch ->
    [0] { $node } 完成同步
   *[other] { $node } 完成纪元 { $epoch } 的同步
}
zab-note-established = { $epoch ->
    [0] { $node } 成为主节点
   *[other] { $node } 成为纪元 { $epoch } 的主节点
}
zab-note-serves = { $epoch ->
    [0] { $node } 开始提供服务
   *[other] { $node } 在纪元 { $epoch } 开始提供服务
}
zab-note-truncated = { $node } 删掉多出的变更，历史中还剩 { $keep } 个
zab-note-broadcast = { $node } 请跟随者保存 { $txn }
zab-note-delivered = { $node } 交付 { $txn }
zab-note-abandons-silence = { $node } 迟迟等不到回答
zab-note-abandons-no-quorum = { $node } 失去了多数派的支持，于是退位
zab-note-abandons-behind = { $node } 发现有跟随者的历史比自己的新，于是退位
zab-note-abandons-disconnected = { $node } 的连接断了
zab-note-abandons-leader-follows = { $node } 发现自己选中的服务器反过来要跟随自己，于是停止跟随
zab-note-abandons-old-epoch = { $node } 已经承诺了更高的纪元，于是停止跟随
zab-era = 纪元 { $epoch }：{ $node } 是主节点

# Views.
zab-view-epochs = 纪元
zab-view-epochs-about = 横条表示各服务器所处的阶段和纪元，圆点表示服务器投票、完成同步、截断历史或放弃角色的时刻。
zab-view-picture-about = 每台服务器的历史。打勾表示服务器已交付该事务。
zab-picture-zxid = zxid { $zxid }
zab-picture-saved = { $zxid } 已保存
zab-picture-delivered = { $zxid }
zab-picture-saved-without-id = 已保存
zab-picture-delivered-without-id = 已交付
zab-picture-disconnected = 连接已断开
zab-picture-no-quorum = 已退位
zab-picture-snapshot = 在快照里
zab-lane-looks = 选举中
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
zab-nobody-elected = 还没有选出新主节点
zab-delivered-so-far = 最后交付的事务：{ $reached }（目标：{ $zxid }）

zab-rules-state = 服务器在磁盘上保存事务历史、自己接受过的最大纪元，以及最近一次同步的是哪个纪元的历史。事务的 ID 叫 zxid，由纪元和计数器组成。选票只在内存里。
zab-rule-look = 寻找。
zab-rule-look-about = 重启之后或没有主节点时，给自己投票。反复发送选票，直到选举结束。
zab-rule-vote = 投票。
zab-rule-vote-about = 如果某个候选人的历史比自己当前支持的候选人更新，就改投它。依次比较纪元、最后的 zxid 和服务器 ID。
zab-rule-decide = 决定。
zab-rule-decide-about = 法定人数达成一致后，如果自己获胜就担任领导者，否则连接获胜者。如果还有服务器在寻找领导者，就把选举结果告诉它。
zab-rule-epoch = 新纪元。
zab-rule-epoch-about = 作为获胜者，等连上来的服务器达到法定人数，然后保存并提议一个新纪元，它要大于这些服务器的所有纪元。
zab-rule-promise = 承诺。
zab-rule-promise-about = 拒绝比自己已接受的纪元更小的纪元。否则保存新纪元，并说明自己的历史到哪里结束。如果此前已接受过同一个纪元，这次回复就不计入法定人数。
zab-rule-synchronize = 同步。
zab-rule-synchronize-about = 做出承诺的服务器达到法定人数后，向每个跟随者发送所需的改动，使它的历史与自己一致。如果某个跟随者的历史比自己新，就退位。
zab-rule-take-over = 接管。
zab-rule-take-over-about = 先保存获胜者的历史，再保存它的纪元，然后确认。
zab-rule-establish = 确立。
zab-rule-establish-about = 获胜者的历史同步到法定人数的服务器后，就全部提交了。这时才开始为客户端服务。
zab-rule-broadcast = 广播。
zab-rule-broadcast-about = 作为主节点，给新命令分配下一个 zxid，提议并保存它。跟随者则告诉客户端谁是主节点，除非允许它自己回答读请求。
zab-rule-acknowledge = 确认。
zab-rule-acknowledge-about = 按顺序保存每个提议并确认。暂时不要执行。
zab-rule-commit = 提交。
zab-rule-commit-about = 保存了某个事务的服务器达到法定人数后，通知跟随者提交它。每台服务器都按顺序交付已提交的事务。
zab-rule-watch = 保持联系。
zab-rule-watch-about = 主节点定期 ping 跟随者。与主节点失去联系，或者能联系上的服务器不足法定人数时，就放弃自己的角色。
zab-rule-client = 客户端。
zab-rule-client-about = 给每条命令编号，反复发送，直到得到回答。超时后就换下一台服务器。

zab-letter-notification = { $state ->
    [looking] 我投给 { $leader }
    [following] 我跟随 { $leader }
   *[other] 我当选了
}
zab-letter-follower-info = 我来跟随你
zab-letter-leader-info = { $epoch ->
    [0] 把你的历史发给我
   *[other] 请接受纪元 { $epoch }
}
zab-letter-ack-epoch = { $current-epoch ->
    [none] 我之前已接受过
   *[other] 我接受这个纪元
}
zab-letter-diff = { $txns ->
    [0] 没有要补的
   *[other] 补上你缺的变更
}
zab-letter-trunc = 删掉你多出的变更
zab-letter-snap = { $snapshot-length ->
    [0] 这是我的完整历史
   *[other] 这是我的快照
}
zab-letter-new-leader = 请保存我的历史
zab-letter-up-to-date = 开始服务客户端
zab-letter-proposal = 保存“{ $item }”
zab-letter-ack = 收到
zab-letter-commit = 交付 { $zxid }
zab-letter-ping = 你还在吗？
zab-letter-pong = 我在
zab-letter-request = { $item }
zab-letter-reply = { $answer ->
    [ok] 完成
    [nothing] 它没有值
   *[other] 是 { $answer }
}
zab-letter-reply-otherwise = { $ask-instead ->
    [none] 我不是主节点
   *[other] 去问 { $ask-instead }
}
zab-card-disk-accepted-epoch = { $variant ->
    [no-promise] { "" }
    [epoch-has-id] { "" }
    [merges-slots] { "" }
    [keeps-leftovers] { "" }
    [epoch-not-forced] { $accepted-epoch ->
        [0] { "" }
       *[other] 承诺 { $accepted-epoch } 未刷盘
    }
   *[other] { $accepted-epoch ->
        [0] { "" }
       *[other] 已承诺纪元 { $accepted-epoch }
    }
}

# ZooKeeper。
zookeeper = ZooKeeper
zookeeper-setting-ttl = 会话超时（毫秒）
zookeeper-setting-fencing = 计数器检查隔离令牌
zookeeper-setting-counter = 最后一台服务器是“increment”用的计数器
zookeeper-setting-work = 客户端持锁工作的时间（毫秒）
zookeeper-mutant-sorts-whole-name = 客户端按名字而不是按序号给锁的队列排序，于是可能有两个客户端都排第一
zookeeper-mutant-creates-after-close = 正在结束的会话仍能创建临时节点，这个节点会永远留下
zookeeper-mutant-retries-create = 客户端在连接断开后重发 create，于是可能排在自己的节点后面
zookeeper-mutant-accepts-newer-client = 服务器接受见过更新数据的客户端，于是客户端读到的数据可能倒退
zookeeper-mutant-checks-only-last = 连接断开后，客户端只检查队列里的最后一个节点是不是自己的
zookeeper-mutant-fences-only-writes = 计数器只记住写请求携带的令牌，于是新持有者读完之后，旧持有者仍能写入
zookeeper-limit-counter = 锁所保护的计数器只存放在一台服务器上。
zookeeper-limit-disk = 换了新磁盘的服务器会忘记自己的纪元和历史。
zookeeper-limit-majority = ZooKeeper 服务器少于三台时，每一台都不可缺少。

# 可以试试。
zookeeper-try-1 = 让两个客户端都发送“increment”，再打开“节点树”视图。第二个客户端监听的是哪个节点？
zookeeper-try-2 = 让 c1 发送“create-ephemeral /y 1”，让 c2 发送“children-watch /”，然后让 c1 崩溃。c2 什么时候才知道？
zookeeper-try-3 = 在一个客户端持有锁时暂停它，再让另一个发送“increment”。恢复第一个客户端后会怎样？

# 性质，以及它们成立或不成立的原因。
zookeeper-one-holder = 至多一个未结束的会话持有锁
zookeeper-no-two-holders = 从未有两个会话未结束的客户端同时排在同一队列的第一位
zookeeper-two-holders = { $a } 和 { $b } 都认为自己在 { $queue } 中排第一，而且两个会话都没有结束
zookeeper-one-place = 没有客户端排在自己后面
zookeeper-no-second-place = 没有会话在同一队列中有两个节点
zookeeper-second-place = { $client } 在 { $queue } 中有两个节点
zookeeper-no-orphans = 临时节点随会话一起消失
zookeeper-all-owned = 每个临时节点的会话都没有结束
zookeeper-orphan = 会话 { $session } 已经结束，{ $path } 却仍然存在
zookeeper-monotonic-reads = 客户端读到的数据不会倒退
zookeeper-never-back = 每个应答都不比该客户端的上一个应答旧
zookeeper-goes-back = { $client } 先得到了截至第 { $earlier } 个事务的应答，之后却得到截至第 { $position } 个事务的应答
zookeeper-events-first = 事件先于新数据到达
zookeeper-no-silent-change = 没有客户端在监听触发之前就读到变化
zookeeper-silent-change = { $client } 的监听还没触发，“{ $op }”就让它看到了变化
zookeeper-write-order = 写入按真实时间顺序生效
zookeeper-in-order = 每次写入都排在它发出时客户端已见过的所有事务之后
zookeeper-out-of-order = 已有客户端见过第 { $earlier } 个事务，{ $client } 的“{ $op }”却成了第 { $position } 个事务
zookeeper-no-lost-update = 没有更新丢失

# 节点。
zookeeper-ensemble = ZooKeeper
zookeeper-leader = 领导者
zookeeper-client-unused = 未连接
zookeeper-client-connects = 正在连接 { $server }
zookeeper-client-connected = 已连接 { $server }
zookeeper-client-watching = 在 { $server } 上有监听
zookeeper-client-calls = 等待 { $server }
zookeeper-client-creates = 正在排队
zookeeper-client-lists = 正在查看队列
zookeeper-client-waits = 排在 { $client } 后面
zookeeper-client-holds = 持有锁
zookeeper-client-leads = 赢得了选举
zookeeper-client-releases = 正在离开队列

# 消息。
zookeeper-look-connect = Connect
zookeeper-look-connected = Connected
zookeeper-look-expired = Expired：会话已结束
zookeeper-look-call = Call
zookeeper-look-answer = Answer
zookeeper-look-event = Event：监听已触发
zookeeper-look-heartbeat = Heartbeat
zookeeper-look-alive = Alive：心跳的应答
zookeeper-look-forward = Forward：转发给领导者的写入
zookeeper-look-touch = Touch：客户端还活着
zookeeper-look-sync = Sync：跟随者要追上进度
zookeeper-look-synced = Synced
zookeeper-look-read = Read
zookeeper-look-value = Value
zookeeper-look-write = Write
zookeeper-look-written = Written
zookeeper-look-fenced = Fenced

# 说明。
zookeeper-connects = { $node } 用会话 { $session } 连上了 { $server }
zookeeper-disconnects = { $node } 与 { $server } 的连接断开了
zookeeper-refuses = { $node } 拒绝了 { $client }，因为该客户端见过更新的数据
zookeeper-moved = { $node } 丢弃了“{ $op }”，因为 { $client } 此后已重新连接
zookeeper-expires = { $node } 没有按时收到 { $client } 的消息，于是结束了会话
zookeeper-ended = { $node } 得知自己的会话 { $session } 已经结束
zookeeper-answered = { $node } 得到“{ $op }”的应答：{ $outcome }
zookeeper-notified = { $node } 对 { $path } 的监听触发了：{ $change }
zookeeper-finds = { $node } 找到了自己的节点 { $znode }，所以不再创建
zookeeper-waits = { $node } 等待 { $before } 被删除
zookeeper-is-first = { $node } 在 { $queue } 中排第一，令牌是 { $token }

# 视图。
zookeeper-view-znodes = 节点树
zookeeper-view-znodes-about = 每台服务器保存的节点和未结束的会话，以及与它相连的客户端设置的监听。
zookeeper-board-znodes = 节点
zookeeper-board-sessions = 未结束的会话
zookeeper-board-watches = 监听
zookeeper-cell-znode = { $path } = { $data }（版本 { $version }）
zookeeper-cell-ephemeral = { $path } = { $data }（版本 { $version }，临时）
zookeeper-cell-session = { $session }
zookeeper-cell-watch = { $client } 监听 { $path }
zookeeper-view-picture-about = 每台服务器上的 znode，以及每个客户端持有或读到的内容。
zookeeper-picture-ticket = { $number } 号
zookeeper-picture-first = “轮到我了”
zookeeper-picture-read = 最近读到

# 规则表。
zookeeper-rules-state = 服务器在磁盘上保存 Zab 的事务历史，在内存里保存节点树、未结束的会话，以及自己的客户端的监听。领导者还为每个会话计时。客户端保存自己的会话、监听和见过的最新事务。
zookeeper-rule-log = 复制。
zookeeper-rule-log-about = 作为服务器，与其他服务器一起运行 Zab，从而按相同的顺序交付相同的事务。没有领导者时，断开与客户端的连接。
zookeeper-rule-connect = 接受客户端。
zookeeper-rule-connect-about = 如果客户端见过比自己更新的事务，就拒绝它。否则先追上领导者；如果是新会话，由领导者开启。然后把客户端错过的事件发给它，或者告诉它会话已经结束。
zookeeper-rule-read = 读取。
zookeeper-rule-read-about = 用自己的节点树回答读请求，不询问其他服务器。如果客户端要设置监听，就记下来。
zookeeper-rule-write = 写入。
zookeeper-rule-write-about = 把写请求转发给领导者。作为领导者，广播这个请求，除非客户端在发出请求后重新连接过。
zookeeper-rule-apply = 应用。
zookeeper-rule-apply-about = 按顺序执行已交付的事务。如果会话已经结束，或者版本与期望的不符，写入就失败。如果发起写入的客户端与自己相连，就把结果发给它。
zookeeper-rule-watch = 通知。
zookeeper-rule-watch-about = 被监听的节点变化时，先发送一个事件，再发送任何体现这个变化的应答。之后，自己和客户端都删除这个监听。连接关闭时，自己也删除它。
zookeeper-rule-sync = 追上进度。
zookeeper-rule-sync-about = 把 sync 转给领导者，收到回复后再回答客户端。作为领导者，等此前提议的事务全部提交之后再回复。
zookeeper-rule-session = 会话计时。
zookeeper-rule-session-about = 回应每次心跳，并告知领导者。作为领导者，如果某个会话在整个超时时间内都没有消息，就用一个事务结束它，同时删除它的临时节点。
zookeeper-rule-client = 调用。
zookeeper-rule-client-about = 作为客户端，连接一台服务器，一次只发一个调用。记住自己的监听和见过的最新事务。在每段会话超时时间内发送三次心跳。
zookeeper-rule-reconnect = 重连。
zookeeper-rule-reconnect-about = 如果连接断开，或者静默时间达到超时时间的三分之二，就连接下一台服务器，恢复会话和监听。没有得到应答的写入可能生效了，也可能没有。如果会话已经结束，自己的锁也就没有了。
zookeeper-rule-lock = 加锁。
zookeeper-rule-lock-about = 创建一个临时顺序节点，然后列出队列。自己的序号最小，就持有了锁。否则监听排在自己前面的节点，等它消失后重新列出队列。删除自己的节点就是解锁。
zookeeper-rule-look = 先找再建。
zookeeper-rule-look-about = 如果这次 create 的应答丢了，先找名字里带有自己会话 ID 的节点。找不到才再创建一个。
zookeeper-rule-fence = 隔离。
zookeeper-rule-fence-about = 持有锁时，读取计数器，进行处理，然后写入。把自己节点的序号加一，作为令牌一并发送。启用隔离后，计数器拒绝比它见过的最大令牌更小的令牌。

zookeeper-letter-connect = { $attempt ->
    [0] 请开一个会话
   *[other] 请继续我的会话
}
zookeeper-letter-connected = 你已连上
zookeeper-letter-expired = 你的会话已结束
zookeeper-letter-call = { $op ->
    [sync] 请先追上进度
    [close] 请结束我的会话
   *[other] { $op }
}
zookeeper-letter-answer = { $outcome ->
    [created] 已创建
    [version] 版本是 { $version }
    [data] 是 { $data }，版本 { $version }
    [children] { $names ->
        [1] 列表里有 1 个
       *[other] 列表里有 { $names } 个
    }
    [failed] { $why ->
        [no-node] 没有这个 znode
        [node-exists] 它已存在
        [bad-version] 版本不对
       *[other] 失败了
    }
   *[other] 完成
}
zookeeper-letter-event = { $change ->
    [created] { $path } 已创建
    [deleted] 监听的 znode 已删除
   *[other] { $path } 变了
}
zookeeper-letter-heartbeat = 我还在
zookeeper-letter-alive = 听到了
zookeeper-letter-forward = 我的客户端要写入
zookeeper-letter-touch = 我的客户端还活着
zookeeper-letter-sync = 我漏掉什么了吗？
zookeeper-letter-synced = 你已追上进度
zookeeper-letter-read = 计数是多少？
zookeeper-letter-value = 是 { $value }
zookeeper-letter-write = 改成 { $value }
zookeeper-letter-written = 已保存
zookeeper-letter-fenced = 你的令牌太旧了
zookeeper-letter-notification = { $state ->
    [looking] 我投给 { $leader }
    [following] 我跟随 { $leader }
   *[other] 我是领导者
}
zookeeper-letter-follower-info = 我来跟随你
zookeeper-letter-leader-info = 请接受纪元 { $epoch }
zookeeper-letter-ack-epoch = { $current-epoch ->
    [none] 我之前已接受过
   *[other] 我接受这个纪元
}
zookeeper-letter-diff = { $txns ->
    [0] 没有要补的
   *[other] 补上你缺的事务
}
zookeeper-letter-trunc = 删掉你多出的事务
zookeeper-letter-snap = 这是我的快照
zookeeper-letter-new-leader = 请保存我的历史
zookeeper-letter-up-to-date = 开始服务客户端
zookeeper-letter-proposal = 保存修改 { $zxid }
zookeeper-letter-ack = 收到
zookeeper-letter-commit = 应用修改 { $zxid }
zookeeper-letter-ping = 你还在吗？
zookeeper-letter-pong = 我在
zookeeper-letter-request = 请执行这项修改
zookeeper-letter-reply = 这是给你的答复
