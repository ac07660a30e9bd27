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
raft-mutant-counts-old-votes = 候选人把旧任期的选票也算进去，因此同一任期可能出现两个领导者
raft-mutant-counts-repeated-votes = 同一张选票到达两次，候选人就算两票，因此少数派也能让它当选
raft-mutant-counts-old-confirmations = 领导者把旧任期的确认也算进去，尽管它的日志此后已经变了
raft-mutant-counts-sent-entries = 领导者收到一次确认，就认为发出的条目全都送到了，哪怕有些根本没到
raft-mutant-times-out-once = 候选人不会再次超时，因此选票一旦分散，集群可能永远没有领导者
raft-mutant-deletes-later-entries = 跟随者删除消息末条之后的所有条目，因此迟到的消息会抹掉已确认的条目
raft-mutant-trusts-heartbeats = 跟随者收到心跳时不检查前一个条目的任期，因此可能提交错误的条目
raft-mutant-commits-unchecked = 日志还没和领导者一致，跟随者就跟着提交，因此可能执行错误的条目
raft-mutant-applies-uncommitted = 条目还没提交，领导者就执行它，但这个条目仍可能丢失
raft-mutant-fixed-timeout = 所有服务器的选举超时都一样长，因此选票可能一次又一次被瓜分
raft-mutant-never-resends = 领导者从不重发丢失的条目，因此可能永远等不到多数派的确认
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
raft-setting-batch = 一条消息最多携带的条目数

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
raft-one-newest-leader = “leader”只指任期最新的领导者。要问是否会有两个领导者，请对每台服务器使用“担任指定角色”（role），或者使用“stale-leader”。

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

## The board

raft-board-book = 向{ $server }订座
raft-board-no-taker = 没有领导者
raft-board-ask-again = 再问一次
raft-board-send-heartbeat = 发心跳
raft-board-time-out = 超时
raft-board-ask = 请投我！{ $length ->
        [0] {""}
       *[other] 日志 { $length } 条，末条任期 { $last }
    }
raft-board-yes = 同意
raft-board-no = 不行
raft-board-heartbeat = 跟随我的日志
raft-board-copy = 复制 { $seat } 号座
raft-board-confirmation = 已复制
raft-board-request = 我要一个座位
raft-board-ticket = 你的门票
raft-board-votes = 我投{ $candidate }。
raft-board-votes-for-newer = 我投{ $candidate }：它的日志以任期 { $term } 结尾，我的是任期 { $own }。
raft-board-has-voted = 不行，任期 { $term } 我投了{ $candidate }。
raft-board-has-voted-self = 不行，任期 { $term } 我投了自己。
raft-board-outdated = 不行，你在任期 { $old }，我已经在任期 { $term } 了。
raft-board-is-newer = 不行，我的日志以任期 { $term } 结尾，比你的新。
raft-board-is-longer = 不行，我的日志比你的长。
raft-board-is-refused = 不行，这样的日志我不投。
raft-board-taken = 不行，{ $seat } 号座不是我的下一个空位。
raft-board-lacks = 我缺 { $seat } 号座，请往回退。
raft-board-differs = 我们的日志在 { $seat } 号座不一致，请往回退。
raft-board-replaces = 我覆盖了 { $seat } 号座。
raft-board-copies = 我复制了 { $seat } 号座。
raft-board-hears-commit = 原来 { $seat } 号座已经提交了。
raft-board-follows = 没有新内容要复制。
raft-board-too-old = { $seat } 号座来自任期 { $old }，它的副本不算数。
raft-board-takes-over = 现在我是领导者！
raft-board-wins = 任期 { $term } 由我领导！
raft-board-steps-down = 有新任期了，我退位。
raft-board-commits = { $seat } 号座已提交。
raft-board-commits-old = { $seat } 号座来自任期 { $old }，但多数派都有它，所以提交。
raft-board-forgets = 我回来了。我投过票吗？
raft-board-seat = 座位
raft-board-term-badge = 任期
raft-board-sold = 已售
raft-board-final = 已定
raft-board-commit-index = commitIndex { $index }
raft-board-match-index = matchIndex { $index }
raft-board-next-index = nextIndex { $index }
raft-board-is-leader = 领导者
raft-board-is-idle = 想要一个座位
raft-board-is-waiting = 还没拿到门票
raft-board-has-ticket = 拿到了门票
raft-board-ticket-for = { $seat } 号座
raft-board-sold-twice = { $seat } 号座卖了两次！
raft-board-disputed = { $seat } 号座有两个主人！
raft-board-two-leaders = 两个领导者！
