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
hash-ring-mutant-counts-silent = 使用宽松法定人数时，客户端把没有回应的所有者也算作已回答，写入的副本因此不够
hash-ring-mutant-drops-hint = 替补节点一发出提示就把它删除，尽管它可能永远送不到
hash-ring-mutant-skips-read-repair = 读操作直接返回只有一个所有者才有的值，因此之后的读可能返回更旧的值
hash-ring-mutant-guesses-version = 写操作只听一个所有者的回答就选定版本，因此可能输给更早的写入
hash-ring-mutant-counts-old-answers = 客户端把对早先请求的迟到回答也算数，因此可能读到旧值
hash-ring-mutant-acks-before-saving = 节点还没把值存盘就确认，因此这个值可能在崩溃时丢失
hash-ring-mutant-forgets-views = 节点还没把新视图存盘就移交键，因此崩溃之后可能又按旧视图提供服务
hash-ring-mutant-trusts-one-copy = 新所有者只收到一个旧所有者的拷贝就报告就绪，可那个所有者也许漏掉了某次写入
hash-ring-mutant-counts-old-ready = 协调者把早先视图的就绪报告也算数，因此键还没送到就换了所有者
hash-ring-mutant-forgets-hints = 替补节点重启后会丢掉自己的提示
hash-ring-mutant-drops-newer-hint = 所有者确认的只是较旧的版本，替补节点却把提示删除了
hash-ring-mutant-counts-duplicates = 客户端把重复收到的确认当成另一个所有者的，写入的副本因此不够
hash-ring-mutant-overlaps-changes = 上一次成员变更还没完成，协调者就在它的基础上开始下一次，因此旧所有者可能删掉尚未移交的键
hash-ring-mutant-announces-once = 协调者对每个视图只宣布一次，因此丢一条消息就可能让成员变更卡住
hash-ring-mutant-never-asks-for-copies = 新所有者从不索要缺少的拷贝，因此拷贝一旦丢失，移交就可能永远等下去
hash-ring-mutant-never-retries = 客户端的每条消息只发一次，因此可能永远等待已经丢失的回答
hash-ring-mutant-reuses-versions = 客户端重启后可能再次使用同一个版本号，因此两个所有者可能存着版本号相同的不同值
hash-ring-limit-disk = 换了新磁盘的节点虽然丢了键，却仍然计入多数派。
hash-ring-limit-majority = 如果一个键的副本少于三个，每个副本都不可缺少。成员变更则要等待 n1 和接管键的节点。
hash-ring-setting-placement = 哈希方案
hash-ring-setting-virtual-nodes = 每台服务器的虚拟节点数
hash-ring-setting-replicas = 每个键的副本数
hash-ring-setting-spare = 备用服务器（起初不是成员）
hash-ring-setting-sloppy = 宽松法定人数与提示移交

# Things to try.
hash-ring-try-1 = 让 c1 存几个键（比如发送“put x 1”），再发送“join n6”。“迁移的键”标签页会显示这些键总共需要复制多少份。换成“键 mod n”方案，需要复制的份数会更多吗？
hash-ring-try-2 = 让 c1 发送“join n6”，趁 n6 还没收齐键，让它崩溃。你还能读到所有的键吗？
hash-ring-try-3 = 每个键有三个所有者。任选一个键，先让它的一个所有者崩溃，再让第二个崩溃。第一次崩溃后，客户端还能读到这个键吗？第二次之后呢？

# Properties, and why they are true or false.
hash-ring-linearizable = 没有陈旧读
hash-ring-acknowledged-kept = 已确认的写入有足够的副本
hash-ring-one-owner = 新旧所有者不会各自独立地接受写入
hash-ring-unique-versions = 同一个版本号不会对应两个值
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
hash-ring-versions-differ = 同一个键的不同值，版本号都不同
hash-ring-version-reused = { $node } 和 { $other } 存着 { $key } 的不同值，版本号却都是 { $version }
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
hash-ring-look-store-for = StoreFor
hash-ring-look-handoff = Handoff
hash-ring-look-taken = Taken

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
hash-ring-note-substitutes = { $owner } 没有回应，于是 { $node } 让 { $substitute } 当替补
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
hash-ring-rule-query-about = 对键做哈希，找出它的所有者。在环上，每个节点都有各自的点，从键出发沿顺时针方向遇到的前几个不同节点就是所有者。询问这些所有者，等多数派回复后，取其中最新的值。使用宽松法定人数时，由后面的节点替补没有回应的所有者。
hash-ring-rule-store = 存储。
hash-ring-rule-store-about = 写入时，把新值连同更高的版本号发给所有者，这个版本号必须是自己从未用过的，重启之前用过的也不行。读取后，如果存有该值的所有者太少，就把它写回。变更期间，新旧两批所有者都要各有多数确认。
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
hash-ring-rule-hand-over-about = 把应由各个新所有者接管的键全部发给它们。把每条提示发给它的所有者，直到对方确认为止。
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
hash-ring-letter-store-for = 替 { $owner } 代存 { $label }
hash-ring-letter-handoff = 我替你代存了 { $label }
hash-ring-letter-taken = 我收下了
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

## The game
hash-ring-board-add = 添加
hash-ring-board-remove = 移除
hash-ring-board-force-out = 强制移除
hash-ring-board-save = 保存{ $value }
hash-ring-board-open = 打开{ $key }
hash-ring-board-try-again = 再试一次
hash-ring-board-time-out = 超时
hash-ring-board-did-add = { $node }被要求加入。
hash-ring-board-did-remove = { $node }被要求离开。
hash-ring-board-ask = 有{ $key }吗？
hash-ring-board-answer = 是{ $value } v{ $number }
hash-ring-board-store = 保存{ $value } v{ $number }
hash-ring-board-stored = 存好了
hash-ring-board-stale = 用我的视图
hash-ring-board-handover = 开始移交
hash-ring-board-switch = 切换视图
hash-ring-board-changed = 完成了
hash-ring-board-ready = 已就绪
hash-ring-board-pull = 再发一次
hash-ring-board-copy = 副本：{ $value } v{ $number }
hash-ring-board-copies = { $count } 个键
hash-ring-board-has-nothing = 我这里没有。
hash-ring-board-has = 我有{ $value } v{ $number }。
hash-ring-board-stores = 现在我存好了{ $value } v{ $number }。
hash-ring-board-sends-copy = 我把{ $value } v{ $number } 发过去。
hash-ring-board-takes-copy = 我收到了副本：{ $value } v{ $number }。
hash-ring-board-ignores-copy = 那次移交已经结束了。
hash-ring-board-keeps = 不行，我留着我的{ $value } v{ $number }。
hash-ring-board-overwrites = 我留下最后到的：{ $value } v{ $number }。
hash-ring-board-settles = 切换到视图 { $epoch }！
hash-ring-board-deletes = 我不再是所有者，把它删了。
hash-ring-board-disowns = 不行，这个键不归我。
hash-ring-board-rejects = 不行，视图 { $epoch } 过时了，请用视图 { $own }。
hash-ring-board-needs-new-owners = 还要两个新所有者。
hash-ring-board-skips = 没有回应，那就跳过{ $servers }。
hash-ring-board-takes-keys = 我从{ $servers }接过 { $count } 个键。
hash-ring-board-gives-keys = 我把 { $count } 个键交给{ $servers }。
hash-ring-board-version = v{ $number }
hash-ring-board-version-by = v{ $number } { $person }
hash-ring-board-nothing = 没有
hash-ring-board-role-handover = 移交中
hash-ring-board-role-owner = 所有者
hash-ring-board-role-old-owner = 旧所有者
hash-ring-board-role-new-owner = 新所有者
hash-ring-board-role-spare = 备用
hash-ring-board-status = 视图 { $epoch }：{ $doing }
hash-ring-board-status-idle = 使用视图 { $epoch }
hash-ring-board-is-online = 在线
hash-ring-board-is-offline = 已离线
hash-ring-board-is-saving = 正在保存{ $value }
hash-ring-board-is-reading = 询问中
hash-ring-board-is-repairing = 正在写回{ $value }
hash-ring-board-is-adding = 正在添加{ $node }
hash-ring-board-is-removing = 正在移除{ $node }
hash-ring-board-has-saved = 已保存{ $value }
hash-ring-board-sees = 看到{ $value }
hash-ring-board-sees-nothing = 什么也没找到
hash-ring-board-alarm-missing = 不见了！
hash-ring-board-alarm-old = 读到了旧值！
hash-ring-board-alarm-lost = { $value }丢了！
hash-ring-board-alarm-offline = { $key }用不了了！
hash-ring-board-hand-off = 交还
hash-ring-board-taken = 收到 v{ $number }
hash-ring-board-substitutes = 问问{ $substitute }。
hash-ring-board-holds-for = 现在我替{ $owners }代存{ $value }。
hash-ring-board-deletes-hint = 我把提示删了。
hash-ring-board-place = #{ $number }
hash-ring-board-owner-at = #{ $number } 所有者
hash-ring-board-hint = 提示
hash-ring-board-for = 给{ $owners }
hash-ring-board-cost = 往返 { $rounds } 次，写盘 { $writes } 次
