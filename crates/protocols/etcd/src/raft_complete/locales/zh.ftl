# The complete Raft. etcd uses its texts about servers, messages and notes too.
raft-complete = 完整的 Raft
raft-complete-mutant-changes-before-commit = 新领导者还没提交过自己任期的条目，就开始变更成员
raft-complete-mutant-overlapping-changes = 上一次成员变更还没提交，领导者就开始下一次
raft-complete-mutant-prevote-reply-has-own-term = 任期落后的服务器用自己的旧任期同意 PreVote，于是候选人不予理会
raft-complete-mutant-snapshot-forgets-clients = 快照里没有客户端表，重启之后重试的命令会再执行一次
raft-complete-mutant-repeats-changes = 领导者无法识别迟到的重复成员变更请求
raft-complete-mutant-waits-for-old-entries = 新领导者只等自己日志里以前任期的条目都提交，就开始变更成员
raft-complete-mutant-follower-reads = 跟随者用自己的存储回答读请求
raft-complete-mutant-idle-follower-reads = 跟随者应用完自己的全部日志，就回答读请求
raft-complete-mutant-installs-any-snapshot = 跟随者收到任何快照都用它替换日志，哪怕快照是旧的
raft-complete-mutant-snapshot-ends-log = 跟随者安装快照时，把快照之后的条目也删掉
raft-complete-mutant-one-follower-is-enough = 只要还有一个跟随者回应，领导者就不退位
raft-complete-mutant-skips-confirmation = 领导者不确认自己是否仍是领导者就回复读请求
raft-complete-mutant-reads-before-commit = 新领导者还没提交本任期的条目就回复读请求
raft-complete-mutant-executes-retries = 服务器执行每一个已提交的条目，连客户端的重试也不例外
raft-complete-mutant-snapshot-forgets-voters = 快照里没有配置，因此重启后的服务器按最初的配置计算多数派
raft-complete-mutant-snapshot-forgets-last-entry = 快照之后没有条目的服务器，不管候选人的日志怎样都投票
raft-complete-mutant-snapshot-in-two-writes = 服务器先保存快照的索引，再保存数据，因此中途崩溃就会跳过一些条目
raft-complete-mutant-uses-applied-voters = 服务器按最后应用的配置计算多数派，而重启之后那是一份旧配置
raft-complete-mutant-swaps-at-once = 领导者不经过联合共识，用一个条目就替换了投票者
raft-complete-mutant-no-heartbeats = 领导者不发心跳，因此跟随者不停地另选领导者
raft-complete-mutant-never-sends-snapshot = 领导者从不发送快照，因此跟随者需要的条目一旦被丢弃，它就再也追不上
raft-complete-mutant-never-retries = 客户端从不重发请求，因此只要丢一条消息，它就会永远等下去
raft-complete-mutant-reuses-numbers = 客户端重启后重复使用以前的编号，因此服务器把新请求误当成重试
raft-complete-mutant-renumbers-retries = 客户端每次重试都换一个新编号，因此服务器把同一个请求执行两次
raft-complete-mutant-sends-ahead = 客户端不等回答就发送下一个请求，因此后发的请求可能抢在先发的前面
raft-complete-mutant-leaves-early = 移除某个投票者的变更还没提交，它就不再发起选举，可这时也许只有它能当选
raft-complete-setting-voters = 初始投票者数量
raft-complete-setting-pre-vote = PreVote
raft-complete-setting-check-quorum = CheckQuorum
raft-complete-setting-snapshot-every = 两次快照之间的条目数
raft-complete-setting-kept-entries = 快照之后保留的条目数
raft-complete-setting-lease = 租约读
raft-complete-setting-election-timeout = 最短选举超时（毫秒）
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
raft-complete-picture-voters = { $count } 台投票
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
raft-complete-reads-alone = { $node } 没有询问多数派，直接允许读取
raft-complete-read-waits = { $node } 要等自己任期的条目提交之后才允许读取
raft-complete-lease-starts = { $node } 获得了租约
raft-complete-lease-expires = { $node } 的租约到期了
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
raft-complete-rule-log-about = 像 Raft 那样投票、复制、提交和应用。只统计自己最新配置里的投票者。读取之前，先确认自己仍是领导者。持有租约时可以不确认。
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
raft-complete-rule-transfer-about = 作为领导者，停止接受写入。等目标服务器收到你的全部日志，就发送 TimeoutNow，它会跳过 PreVote 直接发起选举。过了一个选举超时还没完成，就放弃。使用租约时拒绝移交。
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

# The game’s board.
raft-complete-board-ask-again = 重试
raft-complete-board-send-heartbeat = 发心跳
raft-complete-board-time-out = 超时
raft-complete-board-no-taker = 没有领导者
raft-complete-board-request-at = 找{ $server }{ $request }
raft-complete-board-ask-server = 问{ $server }
raft-complete-board-numbered = { $request } #{ $number }
raft-complete-board-get = 查价
raft-complete-board-put = 定价 { $value }
raft-complete-board-buy = 买票
raft-complete-board-add = 加入{ $server }
raft-complete-board-remove = 移除{ $server }
raft-complete-board-replace = 用{ $new }替换{ $old }
raft-complete-board-yes = 好
raft-complete-board-no = 不行
raft-complete-board-ask = 请投我！
raft-complete-board-heartbeat = 还跟着我吗？
raft-complete-board-copy = 复制条目 { $index }
raft-complete-board-confirmation = 我跟着你
raft-complete-board-install = 快照（到条目 { $index }）
raft-complete-board-promise-ends = 我的承诺到期了。
raft-complete-board-lease-ends = 我的租约到期了。
raft-complete-board-reads-alone = 我这里是 { $value }。
raft-complete-board-reads-confirmed = 多数派回应了，是 { $value }。
raft-complete-board-reads-by-lease = 我的租约还没到期，是 { $value }。
raft-complete-board-confirms = 我还是领导者吗？先问问。
raft-complete-board-refuses-log = 不行，你的日志比我的旧。
raft-complete-board-refuses-term = 不行，任期 { $term } 已经用过了。
raft-complete-board-still-leads = 不行，我还是领导者。
raft-complete-board-outdated = 不行，我已经在任期 { $term } 了。
raft-complete-board-ignores-snapshot = 这个快照对我来说过时了。
raft-complete-board-installs = 我安装了快照，到条目 { $index } 为止。
raft-complete-board-copies = 我复制了条目 { $index }。
raft-complete-board-votes = 我投{ $candidate }。
raft-complete-board-wins = 任期 { $term } 由我领导！
raft-complete-board-steps-down = 有新任期了，我退位。
raft-complete-board-commits = 条目 { $index } 已提交。
raft-complete-board-sells = 条目 { $index } 卖给 { $person } 一张票。
raft-complete-board-skips = 条目 { $index } 不给 { $person } 出票。
raft-complete-board-has-promised = 不行，我承诺过暂时不投票。
raft-complete-board-stays-loyal = 不行，我还有领导者。
raft-complete-board-quits = 多数派没有回应，我退位。
raft-complete-board-change-waits = 这个变更得先等等。
raft-complete-board-joins = 现在新旧两份名单都要过半。
raft-complete-board-reconfigures = 现在我的多数派是 { $count } 台中的 { $needed } 台。
raft-complete-board-nothing = 空
raft-complete-board-entry = 条目
raft-complete-board-term = 任期
raft-complete-board-clock = 时钟
raft-complete-board-store = 本地数据
raft-complete-board-lease = 租约 { $left } 秒
raft-complete-board-promise = 承诺 { $left } 秒
raft-complete-board-serial = #{ $number }
raft-complete-board-joint = 新旧名单
raft-complete-board-alarm-stale = { $person } 看到了旧价格！
raft-complete-board-alarm-twice = { $person } 付了两次钱！
raft-complete-board-alarm-lost = 已提交的条目 { $index } 丢了！
raft-complete-board-is-idle = 还没发请求
raft-complete-board-is-waiting = 还没收到回复
raft-complete-board-is-done = 收到了“完成”
raft-complete-board-without = { $count ->
    [0] 全员投票
   *[other] 不含{ $servers }
}
raft-complete-board-is-refused = 被拒绝了
raft-complete-board-cost = 等了 { $rounds } 次往返、{ $writes } 次写盘
