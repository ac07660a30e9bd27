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
zookeeper-mutant-trusts-event = 排在前面的节点一消失，客户端就认为自己拿到了锁，可那个节点未必排第一
zookeeper-mutant-looks-without-sync = 连接断开后，客户端不先 sync 就查找自己的节点，于是可能漏掉仍在提交中的 create
zookeeper-mutant-accepts-old-connection = 客户端已经查找过自己的节点，领导者却仍然接受它从旧连接发来的 create
zookeeper-mutant-delays-events = 服务器等到回复心跳时才发送事件，于是客户端可能在监听触发之前就读到变更
zookeeper-mutant-keeps-server = 客户端总是重连同一台服务器，于是只要那台宕机，即使其他服务器都正常，它也会一直卡住
zookeeper-mutant-ignores-silence = 客户端始终察觉不到自己的服务器已经不再回答，于是永远等下去
zookeeper-mutant-restarts-numbers = 令牌用的是节点的序号而不是 czxid，可是空队列会被删除，序号也会从头开始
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
zookeeper-unique-tokens = 两个持有者的令牌不会相同
zookeeper-tokens-differ = 即使两个客户端都以为自己持有锁，它们的令牌也不同
zookeeper-same-token = { $a } 和 { $b } 都以为自己在 { $queue } 中排第一，令牌也都是 { $token }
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
zookeeper-leader = 领导者
zookeeper-client-unused = 未连接
zookeeper-client-connects = 正在连接 { $server }
zookeeper-client-connected = 已连接 { $server }
zookeeper-client-watching = 在 { $server } 上有监听
zookeeper-client-calls = 等待 { $server }
zookeeper-client-creates = 正在排队
zookeeper-client-lists = 正在查看队列
zookeeper-client-waits = 排在 { $client } 后面
zookeeper-client-watches-queue = 监听整个队列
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
zookeeper-rule-look-about = 如果这次 create 的应答丢了，先 sync，再找名字里带有自己会话 ID 的节点。在这里，重连已经包含了这次 sync。找不到才再创建一个。
zookeeper-rule-fence = 隔离。
zookeeper-rule-fence-about = 持有锁时，读取计数器，进行处理，然后写入。同时发送一个令牌，表明自己的节点是何时创建的。在真实的 ZooKeeper 里，令牌是节点的 czxid。这里的队列从不删除，所以用序号加一，顺序是一样的。启用隔离后，计数器拒绝比它见过的最大令牌更小的令牌。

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

# 棋盘。
zookeeper-board-did-go-on = { $node } 的应用走了下一步。
zookeeper-board-finish = 完成
zookeeper-board-reconnect = 改连{ $server }
zookeeper-board-time-out = 超时
zookeeper-board-order = 点单
zookeeper-board-set = 改成 { $value }
zookeeper-board-get = 读价格
zookeeper-board-get-watch = 读取并监听
zookeeper-board-watch = 设置监听
zookeeper-board-create = 我要取号
zookeeper-board-done = 好了
zookeeper-board-event = 有变化！
zookeeper-board-proposal = 保存这个
zookeeper-board-commit = 可以生效
zookeeper-board-reads = 我的副本是 { $value }。
zookeeper-board-wakes = { $person }，醒醒！
zookeeper-board-fires = 我通知 { $person }，然后删掉监听。
zookeeper-board-missed = { $person }，请重新读取。
zookeeper-board-resumes = { $person } 的会话在我这里继续。
zookeeper-board-count = { $person }，现在是 { $value } 个。
zookeeper-board-leads = 现在由我领导。
zookeeper-board-refuses = 不行，{ $client } 见过更新的数据。
zookeeper-board-expires = { $client } 的会话过期了。
zookeeper-board-finds = 我就用这个号。
zookeeper-board-is-first = 轮到我了！
zookeeper-board-stores = { $client } 把它改成了 { $value }。
zookeeper-board-fences = 不行，令牌 { $token } 小于 { $highest }。
zookeeper-board-alarm-stale = { $person } 按旧价格收了钱！
zookeeper-board-alarm-outdated = { $person } 的菜单一直是错的！
zookeeper-board-alarm-lost = { $person } 的比萨没人烤！
zookeeper-board-alarm-holders = 两个人同时持有锁！
zookeeper-board-alarm-twice = { $person } 排了两次队！
zookeeper-board-alarm-herd = { $person } 一再被白白叫醒！
zookeeper-board-cost = { $calls } 次调用，{ $writes } 次写盘
zookeeper-board-queue = 队列
zookeeper-board-copy = 副本
zookeeper-board-serves = 客户端
zookeeper-board-has-watch = 监听
zookeeper-board-follower = 跟随者
zookeeper-board-looking = 没有领导者
zookeeper-board-session = { $left } 秒
zookeeper-board-place = 位置
zookeeper-board-vote = 我的选票
zookeeper-board-idle = 空闲
zookeeper-board-woken = 白醒了 { $count } 次
zookeeper-board-failed = { $why ->
    [connection-loss] 没收到答复
   *[other] 被告知“失败了”
}
zookeeper-board-confirmed = { $value } 已确认
