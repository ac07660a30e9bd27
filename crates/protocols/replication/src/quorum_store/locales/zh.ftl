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

## The board

quorum-store-board-write = 写入
quorum-store-board-read = 读取
quorum-store-board-saved = 已保存
quorum-store-board-nothing = 空
quorum-store-board-copies = 副本 { $count }/{ $quorum }
quorum-store-board-answers = 回复 { $count }/{ $quorum }
quorum-store-board-is-idle = 还没问
quorum-store-board-is-waiting = 在等{ $server }
quorum-store-board-has-saved = 收到“已保存”
quorum-store-board-has-failed = 收到了错误
quorum-store-board-sees = 看到 { $value }
quorum-store-board-alarm-stale = { $person } 看到了旧值！
quorum-store-board-alarm-error = { $person } 只收到一个错误！
quorum-store-board-set = 设为 { $value }
quorum-store-board-set-at = { $value }发给{ $server }
quorum-store-board-look = 查看
quorum-store-board-ask = 问{ $server }
quorum-store-board-give-up = 放弃
quorum-store-board-sync = 同步
quorum-store-board-did-give-up = { $node } 不再等了。
quorum-store-board-store = 存下 { $value }
quorum-store-board-your-copy = 你存的是？
quorum-store-board-it-is = 是 { $value }
quorum-store-board-done = 已保存
quorum-store-board-error = 出错了
quorum-store-board-says-stored = 我把 { $value }存为版本 { $number }。
quorum-store-board-says-mine = 我存的是 { $value }。
quorum-store-board-says-saved = 已有 { $quorum } 台存下了修改。已保存！
quorum-store-board-says-alone = 我不等其他服务器：是 { $value }。
quorum-store-board-says-first = 我不比较版本。最先到的回复是 { $value }。
quorum-store-board-says-newest = { $quorum } 个回复里，最新的是 { $value }。
quorum-store-board-says-too-few = 我需要 { $quorum } 台服务器，却只有 { $count } 台。
quorum-store-board-stamp = 时间戳 { $stamp }
quorum-store-board-stamped = { $value }，时间戳 { $stamp }
quorum-store-board-alarm-erased = { $person } 的{ $value }被抹掉了！
quorum-store-board-alarm-missed = { $person } 没看到{ $value }！
quorum-store-board-says-at-once = 已保存！我不等其他服务器。
quorum-store-board-says-kept = 我存下了{ $value }。
quorum-store-board-says-both = 两人都没见过对方的修改，我两个都留着。
quorum-store-board-says-settled = 修改者两个都见过，所以{ $value }把两个都替换掉。
quorum-store-board-says-arrived = { $value }最后到，所以我抹掉{ $loser }。
quorum-store-board-says-higher = 时间戳 { $stamp } 大于 { $other }，所以{ $value }替换{ $loser }。
quorum-store-board-says-ignored = 我的时间戳 { $stamp } 大于 { $other }，所以不理会{ $loser }。
quorum-store-board-says-tie = 时间戳相同！按平局规则，留下{ $value }。
quorum-store-board-says-sync = 以防万一，这是我的全部数据。
quorum-store-board-says-repair = { $server }的副本落后了，我把我的发给它。
