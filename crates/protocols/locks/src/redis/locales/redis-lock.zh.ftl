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
redis-lock-mutant-renews-unconfirmed = 客户端不等 Redis 确认续期就推迟自己的截止时间，因此工作耗时较长时，键过期了它可能还在继续
redis-lock-mutant-deletes-by-name = 服务器只检查键属于哪个客户端，因此客户端迟到的删除可能删掉它自己更新的键
redis-lock-mutant-trusts-old-answers = 客户端把对早先尝试的迟到回复也算数，可那次尝试的键已经被它删掉了
redis-lock-mutant-fences-only-writes = 资源只记住写请求的令牌，因此新持有者读完之后，旧持有者仍能写入
redis-lock-mutant-forgets-fence = 资源还没把读请求的令牌存盘就回复，因此崩溃之后可能接受旧持有者的写入
redis-lock-mutant-answers-before-saving = Redis 还没把键存盘就授予锁，因此崩溃之后可能再授予一次
redis-lock-mutant-waits-forever = 客户端只在被拒绝后才重试，因此请求或回复一旦丢失，它就会永远等下去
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
redis-lock-renews-never = 不续期
redis-lock-renews-unconfirmed = 续期，但不等 Redis 确认（不安全）
redis-lock-renews-confirmed = 续期，并等待 Redis 确认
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

# Messages.
locks-look-set = Set
locks-look-get = Get
locks-look-granted = Answer：同意加锁
locks-look-taken = Answer：拒绝加锁
locks-look-delete = Delete
locks-look-extend = Extend
locks-look-renew = Renew
locks-look-renewed = Renewed
locks-look-renewal-refused = Renew 被拒绝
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
locks-rule-renew-about = 如果启用了续期，持有锁期间定期申请新的存活时间。只有键里仍是你的令牌时，服务器才会同意。等多数派同意之后才能重设自己的计时器，而且要从发出申请的时刻算起。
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
    [outdated] 令牌太小
   *[other] 我只是副本
}
locks-letter-delete = { $compare ->
    [true] 删除我的键
   *[other] 删除这个键
}
locks-letter-replicate = 我的键的副本
locks-letter-extend = 把我的键保留 { $px } 毫秒
locks-letter-renew = 能从现在起再给我 { $px } 毫秒吗？
locks-letter-renewed = { $accepted ->
    [true] 你的锁已续期
   *[other] 锁已经不是你的了
}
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

# The board.
locks-board-like = 点赞
locks-board-write-now = 写入
locks-board-did-write = { $node }发出新的计数。
locks-board-look = 有 key 吗？
locks-board-set = 加锁！
locks-board-set-if-free = 没锁就加锁！
locks-board-set-id = 没锁就设 ID { $id }！
locks-board-id = { $person }{ $attempt }
locks-board-has-id = 存着 ID { $id }
locks-board-granted = 归你了
locks-board-free = 没人加锁
locks-board-no = 不行
locks-board-extend = 保留 { $seconds } 秒！
locks-board-renewed = 已续期
locks-board-delete = 删掉 key！
locks-board-delete-id = 删掉 ID { $id }！
locks-board-copy = 复制一份！
locks-board-read = 现在是几？
locks-board-value = 有 { $value } 个
locks-board-write = 写入 { $value }！
locks-board-written = 已保存
locks-board-rejected = 已拒绝
locks-board-says-free = 现在没有 key。
locks-board-says-taken = 不行，这里有{ $person }的 key。
locks-board-says-replica = 不行，我只是副本。
locks-board-says-still-yours = 对，还是{ $person }的 key。
locks-board-says-other-id = { $person }的 ID 对不上，key 不删。
locks-board-says-yours = { $person }，锁归你了。
locks-board-says-token = { $person }拿到令牌 { $fence }。
locks-board-says-released = 我删掉了{ $person }的 key。
locks-board-says-deleted = { $person }让我删，我就删了{ $owner }的 key。
locks-board-says-deleted-later = { $person }的旧请求删掉了新的 key。
locks-board-says-expired = { $person }的 key 过期了。
locks-board-says-extended = { $person }的 key 从现在起保留 { $seconds } 秒。
locks-board-says-rested = 旧 key 现在都该过期了。
locks-board-says-promoted = 那边没动静了，我来接管。
locks-board-says-count = 计数是 { $value }。
locks-board-says-seen = 计数是 { $value }。不再收小于 { $fence } 的令牌。
locks-board-says-saved = 我保存了{ $person }写的 { $value }。
locks-board-says-replaced = 我把 { $old } 换成了{ $person }写的 { $value }。
locks-board-says-too-old = 不行，这是令牌 { $fence }，我已经见过 { $highest } 了。
locks-board-says-no-token = 不行，我不接受令牌 { $fence }。
locks-board-says-remembers = 我回来了，还记得令牌 { $fence }。
locks-board-says-forgets = 我回来了，什么都不记得。
locks-board-says-mine = 我还剩 { $seconds } 秒。
locks-board-says-in-time = 还剩 { $seconds } 秒，能写！
locks-board-says-late-grant = 太晚了，重新申请。
locks-board-says-too-late = 时间到了，不写了。
locks-board-says-unknown = 时间到了。写成功了吗？
locks-board-last-token = 上一个令牌
locks-board-highest-token = 最大令牌
locks-board-is-replica = 副本
locks-board-is-resting = 暂不回答
locks-board-is-idle = 在看照片
locks-board-is-off = 手机没电了
locks-board-is-asking = 正在申请锁
locks-board-is-waiting = 在等锁
locks-board-is-reading = 持有锁
locks-board-is-working = 读到了 { $value }
locks-board-is-checked = 正要写入 { $value }
locks-board-is-writing = 已发出 { $value }
locks-board-is-done = 写入了 { $value }
locks-board-is-rejected = 被拒绝了
locks-board-is-too-late = 超时放弃了
locks-board-is-unsure = 没等到回答
locks-board-alarm-lost = { $person }的赞丢了！
locks-board-alarm-deleted = { $person }的 key 没了！
locks-board-alarm-holders = 两人都持有锁！
