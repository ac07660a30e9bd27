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
kafka-mutant-commits-below-minimum = 即使 ISR 已经缩小到下限以下，领导者仍会提交先前接受的记录
kafka-mutant-shrinks-isr-alone = 控制器还没把落后的跟随者移出 ISR，领导者就不再等它
kafka-mutant-rejoins-early = 跟随者一来拉取就重新加入 ISR，哪怕它还缺少已提交的记录
kafka-mutant-confirms-retries-early = 领导者立刻确认重发的记录，哪怕还没有跟随者复制它
kafka-mutant-sends-ahead = 生产者不等确认就发送下一条记录，可领导者只回复它最新的那一条，因此较早的记录永远得不到确认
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
kafka-rule-client-about = 给每个请求编号，反复发给分区的领导者，直到得到回复，然后才发下一个。超时就换下一个 broker。acks=0 时，记录只发一次，不等回复。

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

# 棋盘。
kafka-board-send = 发送“{ $value }”
kafka-board-read = 读分区 { $partition }
kafka-board-retry = 重试
kafka-board-fetch-again = 再次拉取
kafka-board-store = 保存“{ $value }”
kafka-board-stored = 已确认
kafka-board-refused = 这里不收
kafka-board-orders = 你的订单
kafka-board-fetch = 有新的吗？
kafka-board-copy = 复制“{ $value }”
kafka-board-news = 通知
kafka-board-leads = 领导分区 { $partition }
kafka-board-leads-both = 领导两个分区
kafka-board-copy-of = { $number } 的副本
kafka-board-reading-order = 读取顺序
kafka-board-from = 分区 { $partition }
kafka-board-idle = 还没发消息
kafka-board-sends = 正在发“{ $value }”
kafka-board-confirmed = “{ $value }”已确认
kafka-board-must-pay = 只好付钱
kafka-board-unwanted = 不想要
kafka-board-ignored = 白取消了
kafka-board-no-orders = 还没有订单
kafka-board-cooks = 在做{ $value }
kafka-board-stops = 不做{ $value }了
kafka-board-puzzled = “哪来的{ $value }？”
kafka-board-alarm-cooked = 取消了，还是做了！
kafka-board-alarm-lost = 取消消息丢了！
kafka-board-says-offset = “{ $value }”的偏移量是 { $offset }。
kafka-board-says-looks-new = 这条“{ $value }”像是新的，偏移量是 { $offset }。
kafka-board-says-known = 这个编号我见过，第二条“{ $value }”不收。
kafka-board-says-confirmed = 我确认 { $person } 的消息。
kafka-board-says-ask = 那个分区由{ $leader }领导。
kafka-board-says-takes-over = 分区 { $partition } 现在由我领导，从我的副本接着写。
kafka-board-says-arrival = 它们就是按这个顺序到我这里的。
kafka-board-says-no-copy = “{ $value }”还没复制，不能给你看。
kafka-board-says-empty = 分区 { $partition } 是空的。
kafka-board-says-only = 这是分区 { $partition }。我只管它里面的顺序。
kafka-board-says-old-leader = { $leader }已经不是领导者了，它的副本我不收。
kafka-board-mark = 打勾
kafka-shop-log = 日志
kafka-shop-leads = 领导者，{ $count } 个同步
kafka-shop-in-sync = 同步
kafka-shop-out-of-sync = 不同步
kafka-shop-eligible = 有资格当选
kafka-shop-wants = 想要一张票
kafka-shop-waits = 还没收到确认
kafka-shop-confirmed = 收到了确认
kafka-shop-upset = 很生气
kafka-shop-no-ticket = 没有票
kafka-shop-pays-twice = 要付两次钱
kafka-shop-alarm-lost = 确认了，却丢了！
kafka-shop-alarm-twice = 订了两次！
kafka-shop-says-appends = 我把订单写入日志。
kafka-shop-says-looks-new = 这像是一笔新订单，我把它写入日志。
kafka-shop-says-new-number = 这笔订单的编号是新的，我把它写入日志。
kafka-shop-says-known = 这个编号我见过，跳过这次重试。
kafka-shop-says-too-few = 同步的 broker 太少，我不收。
kafka-shop-says-at-once = 我立即确认，不等副本。
kafka-shop-says-alone = 同步的只有我，所以我确认。
kafka-shop-says-copied = 同步的 broker 都有了，我确认。
kafka-shop-says-left = { $follower }没有回音，不再算同步。
kafka-shop-says-ask = 领导者是{ $leader }。
kafka-shop-says-leads = 现在我是领导者，订单在我这里。
kafka-shop-says-leads-empty = 现在我是领导者，我的日志里没有订单。
kafka-shop-says-no-mark = 我的副本没打勾，所以删掉。
kafka-shop-says-leaders-mark = 领导者那份没打勾，所以我删掉副本。
kafka-shop-says-deletes = 领导者没有这笔订单，所以我删掉。
kafka-shop-says-back = 我回来了，日志是空的。
kafka-shop-says-forgot = 我的应用重启了，上面没有订单。
