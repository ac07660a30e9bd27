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
instructors-about = 要演示或布置一节课，请打开它，在 ⋯ 菜单里选择“教学”。你也可以编写自己的课程，无需安装任何软件。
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
share-pictures-words = 做幻灯片请选 PNG。PowerPoint 会替换 SVG 里的字体，标签可能超出边框。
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
file-unknown = 它不是导出的进度、课程、运行记录、作业文件或历史文件。请选择从本站保存的文件，例如 quorum-progress.json。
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
sandbox-back = 上一步
sandbox-tip = 选中一张卡片或一封信，还有更多操作。
sandbox-try-by-hand = 点一封信就能送达它，点一张卡片还有更多操作。你不操作，就什么都不会发生。
sandbox-holds = 所有保证都成立
sandbox-broken = 你攻破了“{ $property }”
sandbox-write = 写入 { $key } = { $value }
sandbox-send = 发送“{ $request }”
sandbox-hand-over = 直接交给它一个请求…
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
picture-lost = { $more ->
    [0] 已被抹掉
   *[other] 已被抹掉，另有 { $more } 项
}
picture-before = 之前：{ $words }
picture-heard = 听到
picture-decided = 决定
picture-votes = 已有 { $given } 个，需要 { $needed } 个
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
ring-no-places = 这种方案不把节点放到环上，所以没有区间可显示。
ring-share = { $percent }.{ $tenths }%
ring-moved = 迁移了 { $n } 个键
ring-owns = 份额
ring-holds = { $n } 个键 · { $share }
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
progress-file-added = 文件中的进度、代码、草稿和运行已添加到这个浏览器。如果这里已有某份草稿或某次运行的其他版本，两个版本都会保留。
progress-file-versions = 文件中的内容已全部添加。有的实验现在保存了你的多个代码版本。要查看它们，请在该实验中点击“更多”，再选择“切换到你的另一个版本”。
progress-file-not-stored = 浏览器不允许本页面存储数据，或存储空间已满，所以部分进度没有导入。请保留这个文件。
start-over = 从头开始
start-over-title = 从头开始学习“{ $title }”？
start-over-words = 这会删除这一课的进度、尚未提交的作业，以及当前运行和它的所有分支，且无法撤销。
start-over-lab = 这会删除这个实验的进度和测试结果。你的代码会保留，但提交之前需要重新运行测试。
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
key-manual = 切换手动操作和按时钟运行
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
help-manual = 手动操作与按时钟运行
help-manual-words = 按时钟运行时，事件按预定时间发生。手动操作时，在你送达一封信或让计时器到期之前，什么都不会发生。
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
task-do = 运行
task-next = 下一步
task-finish = 完成
task-no-words = 这一步还没有文字。
task-finished = 你学完了“{ $title }”
task-score = { $all } 道题中，你第一次就答对了 { $right } 道。
task-what-next = 接下来
task-next-lesson = 下一课：“{ $title }”
task-next-other = 或者去学“{ $title }”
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
ask-later = 之后……
ask-later-legend = 之后，以下各项同时满足
ask-later-part = 之后：
ask-remove = 删除这个条件
ask-limits = 修改限制。服务器：{ $servers } 台。请求：{ $requests } 个。允许：{ $faults }。
ask-from-declared = { $n ->
    [0] 从一个全新的集群开始搜索。
   *[other] 从一个准备好的集群开始搜索，前 { $n } 个事件已经发生。要连它们也一起搜索，请更改起点。
}
ask-from-here = 从你看到的这一刻开始搜索。
ask-yes = 会，这种情形能够发生。
ask-shortest = { $n ->
    [0] 它在起点就已经成立。
   *[other] 到达这种情形的最短运行有 { $n } 个动作。
}
ask-no = 不会。搜索试遍了以下限制之内的全部 { $n } 个状态：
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
search-no-seed = { $n } 次随机运行中没有发现违例。
scope-cluster = 集群：{ $servers } 台服务器，{ $clients } 个客户端。
scope-settings = 设置：{ $settings }。
scope-sweep = 共 { $seeds } 次运行，请求和故障都是随机的，不受故障次数上限的限制。
scope-start = 搜索从 { $n } 个给定的事件之后开始。
scope-no-requests = 客户端不发送新的请求。
scope-quoted = “{ $it }”
scope-between-steps = 节点只在两个事件之间崩溃。
scope-punctual = 计时器准时到期。
scope-delay = 一条消息最多用 { $n } ms。
scope-pause = 一次暂停最多持续 { $n } ms。
scope-drift = { $n ->
    [0] 时钟没有漂移。
   *[other] 时钟每 { $n } ms 最多漂移 1 ms。
}
scope-clocks = 计时器可以到期，但各节点的时钟读数不会前进。
scope-only = 只检查了{ $properties }。
scope-safety = 检查了各条安全性性质，没有检查活性。
scope-left-out = 没有覆盖：其他集群、其他请求和更多故障。
scope-sweeps-miss = 随机运行可能漏掉缺陷。
question-missing-node = 问题提到了 { $node }，但这个集群只有 { $known }。请从中选择一个，或者使用更大的集群。
question-few-crashes = 不可能。这需要 { $needed } 台服务器同时宕机，而限制只允许 { $allowed } 台。请允许更多次崩溃。
question-no-client = 问题需要一个客户端，例如 c1，但 { $node } 是服务器。
question-contradiction = { $n ->
    [1] 问题自相矛盾，因为它要求的情形不可能出现：{ $conditions }。
   *[other] 问题自相矛盾，因为以下各项不可能同时出现：{ $conditions }。
}
question-advised = { $contradiction }{ $advice }
question-true = “{ $condition }”成立
question-false = “{ $condition }”不成立
question-empty = 这个问题不可能成立，因为它要从空列表中取一个条件。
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
hand-in-about = 如果这一课是作业，请下载文件并发给教师。文件包含你的姓名、你的回答、看过的提示和参考答案、各次运行，以及你的代码。本站不会替你发送。
hand-in-name = 你的姓名
hand-in-name-fixed = 你的任务是根据这个姓名分配的。要改姓名，就得从头学习这一课。
hand-in-id-fixed = 你的题目由这个学号决定。要更改学号，请从头开始这份作业。
hand-in-about-assignment = 请下载文件并发给教师，本站不会替你发送。如果交了多份，以最后一份为准。
hand-in-no-rule = { $answer }，但还没有写规则
hand-in-download = 下载文件
hand-in-link = 也可以改发这个链接
hand-in-no-link = 作业太大，链接放不下，请发送文件。
hand-in-unsaved = 浏览器没能保存你的作业。离开页面前请先下载。
hand-in-right = 首次作答正确
hand-in-wrong = 首次作答有误
hand-in-answered = 已作答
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
name-about-id = 你的题目由学号决定，教师会对照班级名单核对。除非教师另有要求，请不要用邮箱代替学号。交作业之前，姓名和学号只保存在本设备上。
name-about-assignment = 请输入你在本课程登记的姓名和学号。交作业之前，它们只保存在本设备上。
hand-in-id = 学号
name-about-draft = 这一课按姓名给每个学生分配随机种子。输入姓名即可打开。
name-begin = 开始学习

## For instructors

teach = 教学
teach-in-class = 课堂使用
teach-lecture = 进入讲课视图
teach-handout = 打印讲义
teach-answer-key = 打印参考答案
teach-assign = 布置作业并评分
teach-share = 分享或嵌入，不评分
assign-about = 一份作业由两个文件组成：不含答案的学生文件，以及你的评分文件。只要可能，每个学生都会得到专属题目。
assign-about-lab = 一份作业由两个文件组成：学生文件，以及你的评分文件。本实验的参考答案人人可见。评分程序会拒绝照抄的代码，但认不出改写过的。
assign-count-all = 学生能查到或照抄答案的步骤也计分。
assign-make = 生成作业
assign-running = 正在生成作业…
assign-unchecked = 课程必须先通过检查：{ $why }
assign-no-original = 这不是带答案的原始课程，无法布置。请使用课程本身的文件夹或文件。
assign-no-file = 课程需要 { $name }，但找不到这个文件。请把它放在 lesson.json 旁边。
assign-key-changed = 这个评分文件在生成之后被改动过，不能用于评分。请使用原来的文件，或者重新生成作业。
assign-points = 满分 { $n } 分
assign-no-points = 这里的答案学生都能查到或照抄，所以成绩表只会显示是否完成。如果仍要计分，请勾选第二个选项。
assign-point = 1 分
assign-point-own = 专属题目：1 分
assign-point-own-and-rule = 专属题目：1 分，规则 1 分
assign-rules-condition = 规则可以照抄，所以在标有“专属题目”的 { $of } 关中解出 { $n } 关之后，规则才计分。
assign-partial-credit = 按通过的测试给部分分数。
assign-file-about = 学生把这个文件拖到本站即可打开。
assign-where = 要生成作业，请打开一节课，在 ⋯ 菜单里选择“教学”。
assign-point-and-rule = 获胜 1 分，规则 1 分
assign-rule = 规则 1 分
assign-no-point = 不计分
assign-for-students = 给学生
assign-link = 给学生的链接
assign-try = 以学生身份试做
assign-for-you = 给你自己
assign-key = 下载评分文件
assign-key-downloaded = 浏览器已下载评分文件，并保留了一份副本。只有它能给这份作业评分，请妥善保管，不要公开。
assign-key-about = 只有评分文件能给这份作业评分，请妥善保管，不要公开。
assign-yours = 你的作业
assign-remove = 下载评分文件，并从本浏览器中删除
teach-packed = 本站没有这一课，所以链接里带有课程内容（不含解法）。修改课程后，请发送新链接。
teach-link = 课程链接
teach-hints = 允许提示。提示可以直接解出关卡，而且不扣分。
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
    [0] 没有发现问题。每个步骤都能运行，也都有课文。检查无法判断课文说得对不对。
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
grades-only-copy = 只有教师才能为“{ $lesson }”评分，因为这里只有学生版。请把你自己的课程文件夹或文件拖到这里。
grades-lesson-link = 或者粘贴你发给学生的链接
grades-from-site = 已按本站的课程为 { $n } 个文件评分。
grades-from-file = 已按你打开的课程为 { $n } 个文件评分。
grades-evidence = 学生每解出一个步骤，经重放确认后得一分。自报的内容可以随意修改，所以不计分。
grades-no-points = 所有结果均为学生自报。这一课没有计分的步骤。计分的步骤包括：能获胜或带“reasons”的关卡、“write”步骤、带“graded”的“turn”步骤，以及带“start”的“reach”和“break”步骤。
grades-csv = 下载 CSV
print = 打印
print-back = 返回课程
print-key-title = 参考答案：{ $title }
print-no-key = 这份课程是学生版，没有参考答案。
print-before = 第 { $number } 步开始时
print-after = 第 { $number } 步结束时
print-solution = 一种解法
print-moves = 可用的操作
print-budget = { $action } ×{ $count }
print-one-variation = 在网站上，每名学生的局面由其姓名决定。这里只是其中的一套。
print-impossible = 做不到。
print-right = ✓ 正确答案：
print-wait = 播放 { MS($us) }。
print-until = 播放 { MS($us) }，直到发生这件事：{ $event }。
print-run-to = 等 { $letter }走到半路。
print-to-goal = 继续播放，直到达成目标。
print-press = 点击“{ $button }”。
print-request = 让 { $node } 发出请求“{ $request }”。
print-delay = 把 { $letter }延迟 { $ms } ms。
print-on-letter = { $verb ->
    [deliver] 投递 { $letter }。
    [duplicate] 把 { $letter }重复一次。
   *[drop] 丢弃 { $letter }。
  }
print-on-node = { $verb ->
    [restart] 重启 { $node }。
    [wipe] 清空 { $node } 的磁盘。
    [pause] 暂停 { $node }。
    [resume] 恢复 { $node }。
    [isolate] 隔离 { $node }。
    [rejoin] 重新连接 { $node }。
   *[crash] 让 { $node } 崩溃。
  }
print-on-link = { $verb ->
    [heal] 恢复 { $link } 的链路。
   *[cut] 切断 { $link } 的链路。
  }
print-cause = 让这件事发生：{ $event }。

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

# Code that learners write. The rest is in crates/labs/javascript.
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
search-shown = 搜索找到了一次运行，但无法显示。这是 Quorum Lab 自身的缺陷。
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
prose-unknown-part = “#### { $name }”不是有效的标题。请使用 Goal、Question、Button、Hint、Hint (id)、Note (id)、Miss (id)、Names、Moments、Incident、Rule 或 Then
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
index-empty-track = 这条路线没有课程。请添加课程，或删除该路线
index-replaced-circle = 这些课程互相取代（{ $way }）。请删除要保留的那一课的条目
index-unknown = index.json 中没有列出“{ $id }”。请改正 ID，或把它从“requires”中删除
index-circle = 这些课程存在循环依赖（{ $way }）。请从某个“requires”列表中删除其中一课，打破循环
index-behind = 这一课依赖“{ $id }”，但后者在 index.json 中排得更靠后。请把“{ $id }”移到这一课之前
index-no-words = 这个单元缺少名称和简介。请在 crates/text/catalog/locales/units.en.ftl 中添加“{ $id }”和“{ $id }-about”
index-no-track-name = 这条路线缺少名称。请在 crates/text/catalog/locales/units.en.ftl 中添加“{ $id }”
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
check-no-room = 关卡“{ $step }”需要 { $needed } 像素的棋盘；棋盘只有 { $room } 时，学习者就得滚动。请减少服务器或人数。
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
grade-wrong-turn = 这个回答与协议的做法不符。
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
grades-no-point = { $step }（不计分）
grades-rule = { $step }：规则
grades-from-key = 已用评分文件批改 { $n } 个文件。
grades-no-key = { $why }请把该文件拖到这里。
grades-not-the-key = 这是给学生的文件。要评分，请拖入作业的评分文件，它的文件名以“-key.json”结尾。
grades-not-assigned = 这些作业直接来自课程，没有经过“生成作业”，所以答案是公开的，或者能够查到。需要评分时，请使用“教学”中的“生成作业”。
grades-ids-unchecked = 每个学生的题目由学号决定。请添加名单，以核对学生用的是不是自己的学号。
grades-earlier-files = 以这名学生最后交的文件为准。其他文件：{ $files }。
grades-unknown-id = 学号“{ $id }”不在名单中，所以这个文件不得分。如果只是输错了，请自行录入分数：{ $points }。
grades-other-id = 学号“{ $id }”不属于上传者 { $uploader }，所以这个文件不得分。它本来可得 { $points } 分。
grades-shared-id = 多名学生上传的作业都用了学号“{ $id }”。请添加名单，让学号的主人得到分数：{ $points }。
receipt-title = 回执：{ $title }
receipt-about = 这是 { $name }（{ $id }）的作业。这里不评分；教师收到这个链接或文件之后，才算交了作业。
receipt-code = 代码
receipt-run = 一次运行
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
map-invent-about = 在每个游戏里，你先攻破最显而易见的方案，再把它修好，直到造出真正的系统。不需要任何基础。
map-levels = 已过 { $done }/{ $all } 关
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
map-minutes = { $game ->
    [1] 游戏 · { $n } 分钟
   *[other] { $n } 分钟
}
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
turn-noted = 你的回答已保存，评分时会检查。如需修改，请重新打开这一步。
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
chapters-about = 每个协议一章：要解决的问题、一次真实的运行、规则，以及规则为什么正确。另有几章介绍背景知识。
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
rules-break = 给这条规则加一处缺陷
rules-code = 刚才运行的代码
rules-line = 显示这行代码
rules-file = { $file }，第 { $line } 行
rules-flags = 每个“bugs”开关对应一个有缺陷的变体。在正确的协议中，它们都是 false。
rules-flags-off = 灰色的代码属于没有开启的变体。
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
screen-arrived = { $to } 收到了 { $from } 的消息“{ $words }”。
screen-dropped = 你丢弃了 { $from } 发给 { $to } 的消息。
screen-your-answer = 你的答案：
screen-attack-runs = 这是捣蛋鬼发起的攻击。
screen-wall = 网络分区切断了两侧之间的所有连接
screen-one-way = { $from } → { $to }
screen-letter-to = 发给 { $node }
screen-tap-letter = 点一封信，看看你能对它做什么。
screen-quiet = 时间暂停了。你可以操作，也可以让时间继续。
screen-stopped = 时间暂停了。让它继续，看看会发生什么。
screen-aim = { $verb }：请选择一张有标记的卡片。
screen-out-of-moves = 这次尝试结束了，但没有达成目标。
screen-missed = 这次没成功
screen-attack-found = 第一次攻击被挡住了，但捣蛋鬼又找到了另一种攻击。
screen-searching = 捣蛋鬼正在寻找攻击方法…
screen-hint-more = 更多
screen-hint-close = 收起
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
screen-run-to-end = 运行到结束
screen-make-move = 请先操作
screen-choose = 请选择一个答案
screen-try-answer = 试试这个答案
screen-watch-attack = 观看这次攻击
screen-part = 第 { $number }/{ $of } 部分
screen-part-done = 你完成了第 { $number } 部分，一共 { $of } 个部分。可以在这里休息一下，下次会从这里继续。
screen-part-next = 开始第 { $number } 部分
fix-holds-so-far = 暂时守住了。
fix-stalls = 它卡住了。
fix-survived-all = 捣蛋鬼又试了这个局面的 { $n } 种其他走向，没有一种能攻破你的修复。
fix-survived-some = 捣蛋鬼又试了 { $n } 种办法来攻破你的修复，最后放弃了。这不算证明，但是个好兆头。
screen-attack-found-first = 捣蛋鬼找到了一种攻击。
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
screen-stuck = 不会再有事情自动发生了。请再操作一步，或者重新开始。
screen-hint-offered = 有一条新提示。
screen-answered = 已收到回答
screen-nothing-yet = 暂无内容
stage-down = 已崩溃
screen-idle = 空闲
screen-enough-votes = 已有 { $n } 个，够了
screen-delay = 延迟 { $ms } ms
screen-down = 已停机
details-words = 显示规则、全部事件和各服务器的状态
turn-safe = 所有保证依然成立。
caption-step-start = 你回到了起点
screen-story = 前文
screen-timeline = 时间线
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
prose-bad-moment = 请把每个关键时刻单独写一行：先写针对一封信或一个节点的操作，例如“- (drop n1>c1 ticket)”或“- (crash n1)”，再写最多 { $max } 个字符的说明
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
track-exam = 一周后考试
track-interview = 两周后面试
track-web = 我开发应用
track-databases = 数据库内部
track-consensus = 共识
track-operations = 我负责值班
track-code = 动手写代码

saved-pdf = 这是 PDF 文件，而这里需要文本文件。
saved-zip = 这是 zip 文件或办公文档，而这里需要文本文件。
saved-rich-text = 这个文件保存成了富文本。请另存为纯文本。
saved-binary = 这是图片或其他二进制文件，而这里需要文本文件。如果它确实是文本，请另存为 UTF-8。
saved-encoding = 第 { $line } 行有一个损坏的字符。请改正后把文件另存为 UTF-8（在 Excel 里叫“CSV UTF-8”）。
saved-not-utf8 = 这个文件不是 UTF-8 编码。请另存为 UTF-8（在 Excel 里叫“CSV UTF-8”）。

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
history-no-value = 这个事件没有 "value"。如果它的值在别的字段里，请把那个字段改名
history-unwanted = 这个模型的 { $op } 用不到 "{ $field }"。请删除
history-no-return = 有 "result" 却没有 "return"。请补上返回的时间，或者删除结果
history-no-value-read = 已返回的读操作需要 "result"：读到的值，没有值则写 null
history-no-outcome = 已经返回，所以需要 "result"（true 或 false）
history-not-whole = 计数器的 "{ $field }" 必须是 64 位整数
history-cut = 文件提前结束，或者这个事件超过 1 MB。请检查是否缺少括号、引号或值
history-not-edn = 这不是有效的 EDN（{ $why }）。请改正或删除这个事件
history-not-an-event = 这不是事件。事件是含有 value 和 type（invoke、ok、fail 或 info）的映射
history-no-type = 这个事件没有 "type"。请补上 invoke、ok、fail 或 info 中的一个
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
history-broken-why = 不满足线性一致。这个操作返回之后，就不再有任何合法的顺序：{ $call }。{ $why }
history-failed-write = 只有 { $place } 写过这个值，而它被标为失败。如果它的结果未知（例如超时），请改用 info 结束它。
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
hand-in-other-id = 这个文件里的学号是“{ $id }”，但你在 Gradescope 中登记的是 { $own }。请用自己的邮箱或学号完成作业。
hand-in-no-id = 这个文件没有学号，而作业必须有学号。请让学生重新交作业。
hand-in-needs-key = 这是作业“{ $title }”的答卷。请用它自己的评分文件单独评分：{ $file }。
hand-in-is-key = 这是作业的评分文件，不是学生的答卷。如果是你自己的，请单独打开。
hand-in-student = 学号或邮箱（选填）
hand-in-code-solved = 已解出，附有你的代码
hand-in-code-changed = 已解出，附有通过测试的代码和之后的修改
hand-in-code-open = 尚未通过，附有编辑器中的代码
file-is-code = { $file } 是 JavaScript 代码。要在实验中使用，请打开实验，再从编辑器的菜单中选择这个文件。
grades-student-id = 学号或邮箱
grades-other-files = 按这名学生最好的一份计分。其余文件：{ $files }。
grades-same-id = 另一份作业也填了学号或邮箱“{ $id }”。
grades-other-uploader = 文件中的姓名是“{ $name }”，上传者却是 { $uploader }，所以不得分。如果两者是同一名学生，请手动录入它的分数：{ $points }。
roster-about = 再加上名单，每份成绩就能对应到正确的学生。名单可以是 Canvas 或 Moodle 的成绩册，也可以是任何带有“姓名”和“学号”两列的 CSV 文件。
roster-loaded = { $file } 中有 { $n } 名学生。
roster-choose = Canvas 中的作业
roster-choose-later = 导入时再选择
roster-several = { $files } 都可能是名单。请只添加其中一个。
roster-spreadsheet = 这是电子表格，但名单必须是 CSV 文件。请导出或另存为 UTF-8 编码的 CSV。
roster-too-large = 名单太大，上限是 { $mb } MB、{ $rows } 行。请删除成绩列，或者按班级分别导出。
roster-open-quote = 第 { $line } 行有一个引号没有闭合。请删除它，或者重新导出名单。
roster-encoding = 名单不是 UTF-8 编码，其中的姓名可能读错了：读到了“{ $name }”，却找不到“{ $typed }”。请重新导出名单，或者在电子表格软件里另存为“CSV UTF-8”。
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
import-map = 在 Moodle 中，请把“SIS User ID”映射到名单里名为“{ $column }”的字段。再在“成绩项映射”（Grade item mappings）下把“{ $title }”映射到你的作业，否则 Moodle 不会导入任何成绩。导入的成绩只能在成绩册里修改，不能在作业页面上修改。
import-scaled = 分数已按“{ $title }”的满分 { $points } 换算。
import-unscaled = 分数未经换算，因为“{ $title }”或这节课没有满分。
import-no-assignment = Canvas 会询问这是哪项作业，分数也未经换算。添加它的成绩册并选择作业，就可以避免。
import-unchecked = 这些学号或邮箱是学生自己填的，只要错一个，Moodle 就会拒绝整个文件。请添加名单来核对。
import-lost-zeros = 名单里的学号似乎丢掉了开头的零：名单里是“{ $id }”，学生填的却是“{ $typed }”。Moodle 会拒绝这个文件。请重新导出名单，不要用电子表格软件保存它。
import-only-names = { $names } 没有学号或邮箱。Canvas 会按姓名查找，但不要把这个文件导入 Moodle。请先添加名单。
grades-same-code = { $step }：有 { $n } 名学生提交了同样的代码。
grades-newer-tests = 这份文件用的是较早的格式，所以后来增加的测试不计分：{ $tests }。
grades-same-run = { $step }：有 { $n } 名学生用完全相同的走法获胜。
grades-solution = { $step }：学生看过参考答案（自报）。
grades-progress = 已评分 { $n }/{ $of } 个文件……
grades-ungraded = 无法评分的文件：{ $n } 个。
grades-import = 下载供 Canvas 或 Moodle 导入的文件
grades-watch = 观看运行
grades-called = 学生的回答：这不可能做到。
grades-later-code = 代码通过测试后，学生又做了修改。按较好的版本计分。
storage-frame = 在嵌入的页面中，这个浏览器退出时会删除你保存的内容。
storage-week = 如果你一周没有回来，这个浏览器会删除你保存的内容。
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
history-no-clients = 无法判定：事件没有说明是哪个客户端发出的。请给每个事件加上 "process"
history-mixed-key = 键 { $key } 同时用了“w”和“append”。寄存器和列表请使用不同的键
history-empty-file = 文件是空的。请检查测试是否在写出历史之前就停止了
history-nothing-committed = 没有任何客户端得知事务已提交，所以这段历史无法说明隔离性。请检查事务失败的原因
history-nothing-succeeded = 没有任何操作成功，所以这段历史无法说明一致性。请检查客户端为何没有得到回复
history-unknown-start = 初始值未知：没有任何写入，而第一次读取返回了 { $value }。如果这就是初始值，请在命令行用 --initial 指定
history-initial-lock = 锁没有值，而且一开始总是空闲的。请去掉 --initial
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
editor-how-copy = 也可以从任意一节课或游戏开始：打开它，点击“教学”，再点击“编辑副本”。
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
editor-level-position = 从这个局面再做一关
editor-level-par = 获胜所需的最少步数：{ $count }。
editor-level-impossible = 这一关赢不了。
editor-repair = 获胜后，学习者修复这条规则
editor-open = 游玩或演示
editor-add-level = 从沙盒添加关卡
editor-kind-exam = 考题
editor-kind-tour = 导览
editor-kind-sheet = 全部规则
editor-kind-level = 关卡
editor-add-fix = 修复：选出能挡住攻击的改动
editor-add-quiz = 问题：选出正确答案
editor-add-predict = 预测：猜这次运行的结局
editor-add-reach = 谜题：用这次运行再做一个
editor-add-turn = 轮到你了：扮演一个节点
editor-add-do = 演示：按下按钮播放这次运行
editor-add-watch = 观察：看接下来发生什么
editor-add-hunt = 搜索：让捣蛋鬼找出缺陷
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
editor-verb-fire = 触发计时器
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
editor-no-points = 成绩表会列出学生的首次作答，但它无法核实，所以不计分。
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
editor-picture-cup = 杯子
editor-picture-door = 门
editor-picture-file = 文件
editor-picture-flask = 烧瓶
editor-picture-gift = 礼物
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

## Levels

level-no-verb = “{ $verb }”不是棋盘上的动作。请使用 { $known } 之一。
level-no-node = 这个集群里没有“{ $node }”，只有 { $known }。请改正名字，或在 `cluster` 中增加节点。
level-no-value = 这一关里没有任何地方出现“{ $name }”，所以关于它的条件不可能成立。请按照本关请求里的写法拼写，或者添加一个含有它的请求。
level-no-request = 请求需要写明客户端和请求的内容。请写成“request c1 { $sample }”这样。
level-verb-is-move = “{ $verb }”是具体的一步，而关卡只列出动作。请只写动作，或者加上一个节点：“crash n3”。
level-no-letter = “{ $letter }”不是这个协议中的信件种类。请使用 { $known } 之一。
level-no-move = 此时无法执行“{ $label }”。请改正它，或把它移到能执行的位置。{ $count ->
        [0] 现在没有等待中的信件。
       *[other] 等待中的信件有 { $letters }。
    }
level-cuts-person = “{ $label }”写的是一个人，但只有两台服务器之间的链路才能断开。要让某个人联系不上服务器，请丢弃他的信，或者让这些信一直等待。
level-no-clock = “{ $label }”需要时钟，而这个棋盘没有时钟。请删除这个动作，或按关卡指南为集群设置时钟。
level-person-times-out = 没有写明节点的 `timeout` 只作用于服务器。如果人也能超时，这些走法就能达到目标：{ $way }。请为这个人添加一个动作，例如“timeout c1”。如果你只想让服务器超时，请逐个写明：“timeout n1”。
level-other-points = 这个变式的分值与它的关卡不同。局面有 `par` 或 `reasons` 才能得分，所以请给每个无法获胜的局面加上 `reasons`。
level-too-large = 搜索达到了上限（{ $max } 个局面或几秒钟），因此什么也没有证明。请让关卡从更晚的局面开始，给动作设置较小的次数而不是 null，或者用 `misses` 结束已经失败的尝试。
level-too-long = 最短的获胜走法需要 { $count } 步，但一次尝试最多只能有 { $max } 步。请让关卡从更晚的局面开始。
level-already-won = 关卡一开始目标就已成立。请从 `start` 中删去几步，或者修改目标。
level-other-par = 获胜的最短走法是 { $way }。请把 `par` 设为 { $par }，或者修改关卡。
level-impossible = 这一关赢不了：搜索已经看过全部 { $states } 个局面。请把 `par` 设为 null，或者允许更多走法。
level-nothing-to-repair = 这一关赢不了，所以没有什么需要修复。请删除 `repair`。
level-repair-not-enough = 做了这项修复之后，这一关仍然能赢。请另选一条规则，或者只让这一条规则有漏洞。
level-no-blocker = 学习者需要指出是哪台服务器挡住了他们，但即使某台服务器丢失磁盘（`is-down` 时是重启），这一关也赢不了。请允许这种攻击所需的走法，或修改 `blocker`。
level-no-option = 规则表中没有选项“{ $id }”。请把它加入 `sheet` 步骤，或使用其中之一：{ $known }。
level-too-many-options = 这些规则一共有 { $count } 个选项，但规则表最多只能有 { $max } 个。请删除一些。
level-no-options = “{ $id }”必须是规则表中的选项，但这个游戏没有任何选项。请把它加入 `sheet` 步骤，或者从这里删除。
level-other-rule = “{ $id }”不是规则“{ $rule }”的选项。一次修复只填一个空，请选择这条规则的选项。
level-no-step = 课程中没有步骤“{ $id }”。请使用其中某个步骤的 ID。
level-early-option = “{ $id }”是整张规则表中的正确选项，所以必须在那里提供。请删除 `early`。
level-option-survives = 捣蛋鬼找不到针对“{ $id }”的攻击。请在对应修复的 `attacks` 中加入一个它会失败的局面，或者删除这个选项。
table-fails-sweep = 表“{ $rule }”在种子为 { $seed } 的随机运行中违反了“{ $property }”。请把它从“holds”里删除，并添加能驳倒它的局面
table-is-wrong = 表“{ $rule }”在你的局面里守住了，但已知它会破坏这个协议或让协议卡住。请把它从“holds”里删除，并添加能驳倒它的局面。本站关于这个协议的游戏里就有这样的局面
table-sweeps-too-weak = 这张表在 { $seeds } 次随机运行中都没有失败，所以这些运行证明不了“holds”里的表。请换一张更容易失败的表，或在“servers”里换一个规模
table-falls = 表“{ $rule }”在局面“{ $id }”中被攻破：{ $way }。请把它从“holds”里删除，或修改该局面
table-survives = 捣蛋鬼找不到针对表“{ $rule }”的攻击，它与正确的表只在 { $cases } 上不同。请在“attacks”里添加一个由这种情况决定结果的局面；如果它是对的，请把它列入“holds”
table-twice = 表“{ $rule }”列了两次。请只把它留在用文字描述它的那个选项下
table-tempting-holds = 这张表也列在“holds”里。请换一张会失败的表
table-lacks-right = 缺少“{ $id }”的表，而它是这次修复的正确选项。请添加与它含义相同的表
table-unreadable = “{ $text }”不是一张表。请逐行为全部 { $count } 种情况各写一个选项。可用的选项有 { $choices }
table-too-large = { $cases } 种情况、每种 { $choices } 个选项，可写出的规则超过 { $max } 条，无法逐一尝试。请删去一行、一列或一个选项。省略的情况按论文处理
level-option-falls = 正确的规则被捣蛋鬼攻破了：{ $way }。请修改规则，或者修改它发起攻击的局面。
level-other-answers = 只能有正确答案可能发生，但是{ $count ->
        [0] 所有答案都不可能发生
       *[other] 搜索到达了 { $answers }
    }。请修改 `right`、答案或动作。
level-second-sheet = 一个游戏只有一张规则表。请把这些规则移到第一张里。
level-mixed = 含有关卡的课程只能使用 `level`、`sheet`、`tour` 和 `exam` 步骤。请把这个步骤移到另一节课里。
level-needs-board = 这节课是在棋盘上玩的游戏，没有自己的运行记录。请不带记录直接打开它。
level-no-board = 协议“{ $id }”没有棋盘。{ $id ->
        [three-phase-commit] 请使用 two-phase-commit，并把它的选项 three-phases 设为 1。
       *[other] 关卡指南列出了有棋盘的协议，例如 paxos 和 raft。
    }
grade-no-move = 第 { $number } 步（“{ $label }”）在这一关里无法执行。
grade-too-many-moves = 一次尝试最多只能有 { $max } 步，而这些步没有获胜。
grade-not-won = 这些走法没有达到关卡的目标。
grade-rule-without-win = 只有在本关获胜之后，规则才计分。
grade-rule-too-few-wins = 标为“已完成”的规则是对的，但不得分，因为这名学生在 { $of } 道专属题目中只赢了 { $won } 道。
grade-rule-falls = 捣蛋鬼攻破了规则“{ $given }”。
grade-no-such-rule = 本关没有这条规则。文件被改动过或已损坏。

## The board

board-verb-deliver = 投递
board-verb-drop = 丢弃
board-verb-interrupt = 回复后立即崩溃
board-verb-crash = 崩溃
board-verb-restart = 重启
board-verb-wipe = 清空磁盘
board-verb-freeze = 冻结
board-verb-thaw = 唤醒
board-verb-cut = 切断
board-verb-heal = 接通
board-verb-let-go = 放手
board-verb-wait = 等 1 秒
board-did-wait = 过去了一秒。
board-verb-set-back = 时钟 −5 秒
board-did-set-back = { $node }的时钟回拨了五秒。
board-verb-set-ahead = 时钟 +5 秒
board-did-set-ahead = { $node }的时钟向前跳了五秒。
board-clock-offset = { $offset } 秒
board-did-crash-after = { $node }做完这一步就崩溃了：{ $step }
board-did-deliver = { $from }的信送到了{ $to }。
board-did-drop = { $from }寄给{ $to }的信丢了。
board-did-interrupt = { $to }在处理{ $from }的来信时崩溃了。
board-did-crash = { $node }崩溃了。
board-did-restart = { $node }重启了。
board-did-wipe = { $node }丢了磁盘，什么都不记得了。
board-did-timeout = { $node }的计时器到期了。
board-did-retry = { $node }再试一次。
board-did-request = { $node }：{ $request }。
board-did-freeze = { $node }被冻结了。
board-did-thaw = { $node }醒了。
board-did-cut = { $from }和{ $to }之间的链路断了。
board-did-heal = { $from }和{ $to }重新连通了。
board-did-let-go = 剩下的信全部送达，计时器照常运行。
board-move-on = { $verb }：{ $thing }
board-letter = { $from }寄给{ $to }的“{ $words }”
board-link = { $from }和{ $to }之间的链路
board-deliver-to = 投递给{ $node }
board-left = 还剩 { $count } 次
board-long-wait = 等到有事发生
board-skip = 跳到结尾
board-budget = { $verb ->
        [deliver] 送达
        [drop] 丢弃
        [timeout] 超时
        [interrupt] 中途崩溃
        [restart] 重启
        [wipe] 清盘
        [freeze] 冻结
        [thaw] 唤醒
        [cut] 切断
        [heal] 接通
        [wait] 等待
        [set-back] 回拨
        [set-ahead] 跳变
       *[crash] 崩溃
    }还剩 { $count } 次
board-held = 信件要等你“放手”。
board-tap-mark = 点一下信件就能送达。
board-time-right = 时间 →
board-time-down = 时间 ↓
board-before = 你来之前
board-second = { $count } 秒
board-back-to = 回到第 { $number } 步
board-back-to-start = 回到开局
board-moves = 操作
board-moves-of = { $node }的操作
board-links = 连线
board-all-of = { $node }的全部信息
board-moments-first = 慢动作
board-moments-next = 然后呢？
board-moments-all = 看全过程
board-moments-back = 上一幕
board-moments-show = 回到第 { $number } 幕
board-moment-lost = “{ $words }”没能送到{ $to }。
board-moment-arrives = “{ $words }”送到了{ $to }。
board-moment-changes = 这就是{ $node }的结局。
board-says-and-crashes = { $node }：“{ $words }”随后它崩溃了。
board-to-repair = 去修复
search-not-in-class = 这个网站供班级使用，所以没有编辑器，捣蛋鬼也不会搜索你自己摆出的局面。
board-says = { $node }：“{ $words }”
board-label = 棋盘
board-crashed = 已崩溃
board-frozen = 已冻结
board-shut = 已关闭
board-was = 原为
board-pile = { $count } 封在等
board-cell-empty = 空
board-cell-erased = 已抹掉
board-cell-faded = 已被取代
board-crash-during = 在两步之间崩溃
board-crash-here = 在这里崩溃
board-steps = 这封信送达后，{ $node }会依次做这几步。
board-cell-unsaved = 未落盘
board-key-free = 空闲
board-key-forever = 属于{ $node }，没有期限
board-key-until = 属于{ $node }，还剩 { $count } 秒
board-score-due = 本该是 { $count }。
board-locked = 已锁定
board-ring = 一个键的环，每个键的颜色代表它的所有者
board-ring-spare = 备用
board-ring-fullest = 个键在最满的服务器上
board-ring-moved = 次迁移
board-ring-needless = 其中 { $count } 个白搬了
board-world = 世界 { $number }
board-cell-final = 已确定
board-levels = 关卡
board-undo = 撤销
board-restart = 重来
board-hint = 提示
board-hint-more = 告诉我
board-give-up = 这不可能做到
board-next = 下一关
board-go-on = 继续
board-finish = 完成
board-unfinished = { $all } 个步骤中，你完成了 { $done } 个。
board-to-unfinished = 前往第 { $number } 步
board-again = 再玩一次
board-won = 你用 { $count } 步做到了。
board-won-after-call = 没有金牌：你之前说过这不可能做到。
board-won-par = 最少只要 { $par } 步。
board-proved = 确实做不到：{ $node }挡住了你。
board-over = 这样还不行。撤销一步，或者看看提示。
board-winnable = 你还能赢，需要 { $count } 步。
board-next-move = 试试正在发光的那一步。
board-lost = 在第 { $number } 步之前，你还能赢。
board-go-back = 回到那里
board-hopeless = 即使从头开始，捣蛋鬼也找不到办法。下结论吧。
board-unknown = 未知：从这里开始的局面太多，搜索不完。
board-wrong-call = 其实做得到。这次误判让你失去了这一关的金牌。
board-point = 没错。是哪台服务器挡住了你？
board-point-about = 其中一台记得某件事，挡住了所有的攻击。
board-point-here = 是{ $node }
board-harmless = 即使{ $node }忘掉一切，你也赢不了。
board-proved-down = 没有{ $node }就做不到。
board-proved-alone = 没错，确实做不到。
board-point-down = 没错。你需要哪台服务器？
board-point-down-about = 只有其中一台知道你缺的那件事。
board-harmless-up = { $node }给不了你任何新消息。
board-what-if-back = 要是{ $node }回来了呢？
board-what-if-about = 那就做得到了。请看。
board-blocker = 捣蛋鬼试过了这一关的每一种走法，没有一种能赢。
board-what-if = 要是{ $node }忘了呢？
board-rules = 你的协议
board-rule-failed = 失效的规则
board-rules-short = 规则
board-left-out = 这张规则表没有写到的
board-rule-new = 新
board-rules-inherited = 显示第一个游戏的规则
board-blank = 填写这个空
board-repair = 现在来修复它。捣蛋鬼会攻击你的规则。
board-why-not = 另一条规则为什么不行？
board-repeated = 你在第 { $number } 关的攻击仍然有效。
board-repeated-here = 你刚才的攻击仍然有效。
board-found = 捣蛋鬼找到了一种攻击。
board-stuck = 规则太严：捣蛋鬼让系统卡住了。
table-decide = 写下规则：逐个情况做决定。
table-case = { $case }：{ $choice }
table-cases-left = 还有 { $count } 种情况
table-change = 改动一种情况
table-broken = 你的规则能被攻破。你来试试！
table-watch = 让捣蛋鬼来
table-blame = 被攻破了。问题出在哪种情况？
table-stuck = 规则太严。卡在了哪种情况？
table-point = 点击出问题的那种情况。
table-tell = 告诉我是哪种
table-innocent = 改这种情况，也挡不住这次运行。再找找。
table-for-gold = 要拿金牌：一次指对情况，三次之内写对规则。
table-at-start = 开始时：
table-guilty = 就是这种情况。
table-holds = 你的规则守住了！
table-odds = { $all } 种填法中，只有 { $count } 种守得住。
table-holds-too = 守住了，而且和通常的规则不一样！
table-in-words = 你的规则，写进协议里
table-usual-next = 后面的关卡用通常的规则：
table-one-more = 最后一步：找出错误规则
table-quiz = 这次有一种情况没按你的规则处理。是哪种？
table-point-other = 这是你的表。点击这次运行中处理错的那种情况。
table-passed = 就是这种情况。你的规则能防住它。
table-rewrite = 再试一条规则
board-other-falls = 看看另一条规则是怎么被攻破的。
board-alone = 即使其他规则都对，这一条也会被攻破。
board-holds = 防住了！
board-holds-but = 这个修好了，可别的又坏了。
board-sheet-holds = 你的协议守住了！
board-survived = 它顶住了{ $attacks ->
        [0] 捣蛋鬼对 { $count } 个局面的搜索
       *[other] 你的 { $attacks } 次攻击，以及捣蛋鬼对 { $count } 个局面的搜索
    }。
board-attack = 放出捣蛋鬼
board-own-sheet = 回到你的规则表
board-last-rule = 再破坏一条规则
board-break-rule = 换掉一条规则
board-break-rule-about = 随便换一个选项，看看捣蛋鬼会怎么利用它。
board-blanks-left = 还有 { $count } 个空
board-replay = 第 { $at } 步，共 { $of } 步
board-replay-back = 上一步
board-replay-forward = 下一步
board-replay-again = 再看一遍
board-choice-right = 正确
board-choice-wrong = 错误

## Homework, practice and the sandbox by hand

board-verb-drop-all = 丢弃所有的信
board-did-drop-all = 所有等待中的信都丢了。
board-did-nothing = 在这些规则下无法走这一步，所以什么也没有发生。
board-over-graded = 这样没有成功。撤销一步，或者重置本关。
board-reason = 不可能做到？那请说出原因。
board-reason-about = 如果真是这样，就有一条规则在挡着你，下面只有一种改法能让你获胜。
board-reasons = 如果规则改成这样，你就能赢……
board-called = 你的回答：这不可能做到。
board-called-about = 评分时会检查这个回答。提交之前，你都可以修改。
assigned-repair = 现在来修复它。
hand-in-called = 这不可能做到
answer-kept = 你目前的回答：{ $answer }。
answer-call-because = 这不可能做到，但规则改成“{ $reason }”就可以
answer-win = 用 { $count } 步获胜
answer-win-and-rule = 用 { $count } 步获胜，并写了规则
answer-win-and-option = 用 { $count } 步获胜，规则是“{ $rule }”
board-reason-shown = 换成下面这条规则，你就可以这样获胜：
board-take-back = 继续尝试
board-another = 再来一关
board-nothing-generated = 搜索没能及时找到新关卡。请再试一次，或者换一个难度。
board-to-sandbox = 在沙盒中打开本关
practice = 练习
practice-another = 再来一关：无限练习
practice-first = 先练一练（有提示）
practice-difficulty = 难度
practice-easy = 简单
practice-medium = 中等
practice-hard = 困难
runs = 系统与运行
runs-on-board = 在游戏棋盘上开始运行
runs-clock = 时钟
runs-other-protocols = 其他协议
runs-time = 运行中的位置
runs-not-kept = 这次运行没有保存，因为浏览器的存储空间已满或被禁用。如果想保留它，请在“分享”中下载。
runs-full = 一次运行最多有 { $max } 步。请退回到更早的一步，或者开始新的运行。
runs-missing = 这个浏览器里没有该地址对应的运行。要在另一台设备上打开运行，请使用“分享”中的链接。
runs-no-game = 这次运行属于课程“{ $id }”，而该课程在本站没有棋盘。请在创建它的网站上打开。
runs-classics = 经典场景
runs-own = 你的运行
runs-own-about = 从你走出第一步起，浏览器就会保存每一次运行。
runs-new = 开始新的运行
runs-open = 打开
runs-export = 下载这次运行
runs-name = 运行的名称
runs-caption = 为这一刻添加说明
runs-panel = 规则、操作和关卡
runs-details = 显示论文中的名称和细节
runs-verbs = 操作
runs-verb-let-go = 放手（所有的信都到达）
level-verbs = 允许的操作及总次数
runs-verbs-about = 选择棋盘上显示哪些操作的按钮。
runs-verb-timeout = 超时
runs-verb-of = { $who }：{ $action }
level-make = 制作关卡
level-make-about = 这可能发生吗？选一个目标，捣蛋鬼就会从棋盘上的局面开始搜索。
level-goal = 目标
level-choose-goal = 选择一个目标……
level-goal-later = 之后还要（第二个目标）
level-nothing-later = 没有了
level-goal-pair = { $first }之后还要：{ $later }
level-add-verb = 添加一种操作……
level-verb-off = 移除
level-verb-any = 不限
level-searching = 捣蛋鬼正在搜索……
level-make-par = 最少 { $count } 步就能获胜，这就是本关的标准步数。随机乱走的胜率是 { $percent }%。
level-make-impossible = 这一关赢不了：捣蛋鬼已经看过所有局面（{ $count } 个）。请允许更多操作或削弱一条规则，也可以把它作为无解的关卡分享。这样的关卡不计分。
level-make-already = 目标在这里已经达成了。请退回到更早的一步，或者换一个目标。
level-make-unknown = 搜索达到了上限（{ $max } 个局面或几秒钟），没有得出答案。请移除一种操作、降低次数上限，或者从更靠后的一步开始。
level-add-solution = 把获胜的走法加入运行
level-goal-words = 学习者看到的目标
level-story = 故事（可选）
level-link = 本关的链接
level-try = 在新标签页中试玩
level-assign = 要编辑它、添加修复或者一次布置多个关卡，请把它加入一节课。
editor-how-level = 棋盘上的关卡是在手动操作的沙盒里制作的：
level-other-reasons = 这些选项中必须恰好有一个能让关卡变得可以获胜，但现在有 { $count } 个。请修改 `reasons`。
grade-wrong-call = 回答是“这不可能做到”，但这一关 { $count } 步就能赢。
grade-wrong-reason = 确实做不到，但理由错了。把规则改成“{ $given }”仍然赢不了，改成“{ $right }”才能赢。
board-run-damaged = 这次运行已损坏：{ $why } 请重新索要它的链接或文件。
board-run-format = 这次运行的格式是 { $format }，当前版本的网站无法读取。请刷新页面以更新网站。
board-run-too-large = 这次运行太大了。一次运行最多有 { $max } 步。

## 带走你的收获

takeaway-safety = 为什么
takeaway-costs = 代价
takeaway-challenge = 分享
takeaway-level = 第 { $number } 关：{ $title }
takeaway-sheet = 你的复习单
takeaway-sheet-about = 你的规则和你的攻击，可以打印或保存。
takeaway-no-sheet = 这一课没有复习单。去掉地址里的“sheet”就能打开课程。
takeaway-bad-link = 这个链接已损坏或已过时，打开的可能不是原来那一关。请对方重新发一次。
second-try = 错题重练
second-try-goal = 让这件事发生：
second-try-story = 这道题你之前答错了，现在局面或规则可能变了。先看仔细，再赢下它，或者判断它做不到。
today = 今日推荐
today-welcome = 欢迎回来
today-mistakes = { $count } 道错题等你重练
today-mistakes-about = 换个局面再试一次，出自“{ $title }”。
today-route-about = 共 { $count } 节，每节约 20 分钟
today-route-day = 第 { $day }/{ $days } 天
today-route-done = 这条路线你已经学完了。
today-puzzle = 每日一题
today-puzzle-about = 大家做的都是同一道
revision-attack-on = 你在“{ $title }”中的攻击
revision-flaw = ，当时你的规则还是错的：
revision-save = 保存为图片
revision-safety = 为什么安全
revision-needs = { $all } 台中需要 { $count } 台
revision-try-groups = 你能让两组不相交吗？点名字可以加入或移出。
revision-in-both = 有 { $count } 台同时在两组里：{ $names }。
revision-apart = 现在两组不相交了。
revision-too-small = 但“{ $group }”至少要有 { $count } 台才算数。
revision-which-step = { $count ->
    [0] 把论证排好顺序。第一步是哪一条？
   *[other] 接下来能推出哪一条？
}
revision-too-early = 还不行：这一条要用到的前提还没排进去。
revision-argued = 论证完整了。每个链接都通向你见到这一步的那一关。
revision-costs = 代价
revision-round-trips = 往返
revision-letters = 信件
revision-forced-writes = 强制写入
revision-counted = 数字来自一次真实运行，计入所有服务器。用户发给领导者或协调者的请求及其回复不计在内。
revision-yours = 你的规则
revision-run = 运行过程：{ $name }
revision-message = 带链接的消息
revision-dare = 我用 { $count } 步过了这一关，你行吗？
revision-dare-plain = 我过了这一关，你行吗？
revision-sheet-title = { $title }：你的复习单
revision-rules-missing = 还有 { $count } 条规则，赢得之后就会出现在这里。
revision-step-missing = 这一步要到后面的关卡才会补上。
revision-when-not = 什么时候不该用它
route-about = 共 { $count } 节，每节约 20 分钟，{ $days } 天学完。开始之后，每一课结束时都会带你去路线上的下一课。
route-day = 第 { $day } 天
route-steps = 第 { $first } 至 { $last } 步
route-minutes = { $count } 分钟
route-go = 第 { $day } 天：去玩“{ $title }”
route-leave = 退出这条路线
