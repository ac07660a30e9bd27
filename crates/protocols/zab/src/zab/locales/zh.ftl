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
zab-mutant-counts-repeated-promise = 服务器即使已经承诺过这个纪元，它的承诺仍然算数，因此一个纪元可能有两个主节点
zab-mutant-never-steps-down = ID 最大的服务器当选，即使跟随者的历史更新，它也不退位
zab-mutant-acks-unsaved-proposals = 跟随者还没把提议写入磁盘就发出确认，因此已交付的事务可能在崩溃时丢失
zab-mutant-never-repeats-vote = 服务器不重发自己的选票，因此选票一旦丢失，选举就永远不会结束
zab-mutant-winner-waits-forever = 当选者等待跟随者时不设超时，因此两个当选者可能让集群永远卡住
zab-mutant-follower-waits-forever = 跟随者等待沉默的领导者时不设超时，因此可能永远等待一个已经重启、不会再来领导的当选者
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
zab-one-latest-primary = “primary”只指纪元最新的主节点。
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

## The board

zab-board-send = 存入{ $thing }
zab-board-buy = 买{ $thing }
zab-board-ask-again = 再问一次
zab-board-wait = 等 50 毫秒
zab-board-time-out = 超时
zab-board-step-promise = 保存对纪元 { $epoch } 的承诺
zab-board-step-epoch = 保存当前纪元 { $epoch }
zab-board-step-history = 保存历史
zab-board-step-answer = 答复{ $leader }
zab-board-letter-vote = 我投{ $leader }
zab-board-letter-follow = 我来跟随你
zab-board-letter-ask = 你的历史呢？
zab-board-letter-epoch = 承诺这个纪元？
zab-board-letter-promise = 我承诺
zab-board-letter-changes = 你缺的变更
zab-board-letter-history = 照抄我的历史
zab-board-letter-start = 开始服务
zab-board-letter-proposal = 保存{ $thing }
zab-board-letter-ack = 已保存
zab-board-letter-commit = 交付吧
zab-board-letter-alive = 我还在
zab-board-letter-reply = 答复
zab-board-promises = 我承诺纪元 { $epoch }。
zab-board-saves = 我保存了{ $thing }。
zab-board-mixes = 我合并两份历史。
zab-board-erases = 我删掉{ $thing }。
zab-board-saves-later = 历史收到了，回头再存盘。
zab-board-copies = 历史同步完成。
zab-board-only-history = 我存了历史，还没存它的纪元。
zab-board-only-epoch = 我只存了纪元 { $epoch }，别的都没存。
zab-board-serves = 我马上交付。
zab-board-picks = 我选纪元 { $epoch }。
zab-board-is-established = 多数派有了我的历史，可以交付了。
zab-board-approves = 我批准{ $thing }。
zab-board-delivers = 我交付{ $thing }。
zab-board-is-behind = 有跟随者的历史比我的新，我退位。
zab-board-has-promised = 不行，我承诺过纪元 { $epoch }。
zab-board-has-no-majority = 我没有多数派了，我退位。
zab-board-has-no-leader = 我和领导者断了联系。
zab-board-wins = 我赢了选举。
zab-board-wins-by-length = 我凭长度 { $count } 获胜。
zab-board-wins-by-label = 我凭标签 { $last } 获胜。
zab-board-wins-by-promise = 我凭承诺的纪元 { $epoch } 获胜。
zab-board-wins-by-epoch = 我凭当前纪元 { $epoch } 获胜。
zab-board-wins-by-both = 我凭当前纪元 { $epoch } 和标签 { $last } 获胜。
zab-board-forgets-promise = 我对纪元 { $epoch } 的承诺没了。
zab-board-forgets-history = 我还没存盘的内容没了。
zab-board-plus = +{ $amount }
zab-board-minus = −{ $amount }
zab-board-promised-epoch = 已承诺
zab-board-current-epoch = 当前
zab-board-phase-election = 选举
zab-board-phase-discovery = 发现
zab-board-phase-sync = 同步
zab-board-phase-broadcast = 广播
zab-board-is-looking = 没有领导者
zab-board-is-following = 跟随{ $leader }
zab-board-is-primary = 主节点
zab-board-is-elected = 已当选
zab-board-is-idle = 还没发请求
zab-board-is-waiting = { $thing }：还没答复
zab-board-is-told = 得知“已完成”
zab-board-alarm-gap = 有{ $thing }，却没有{ $skipped }！
zab-board-alarm-lost = 已交付的{ $thing }丢了！
zab-board-alarm-overdrawn = 透支了 { $amount } 元！
