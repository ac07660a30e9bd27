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

# The board.
cache-board-look = 看菜单
cache-board-charge = 改为 { $value }
cache-board-resend = 再删一次
cache-board-ask = 多少钱？
cache-board-answer = 价格是 { $value }
cache-board-set = 存入 { $value }！
cache-board-write = 保存 { $value }！
cache-board-written = 已保存
cache-board-delete = 删除副本！
cache-board-deleted = 已删除
cache-board-says-hit = 命中！我的副本是 { $value }。
cache-board-says-miss = 未命中！去问数据库吧。
cache-board-says-lease = 未命中！给 { $person } 租约 { $lease }。
cache-board-says-wait = { $person }，等一下，租约在别的应用手里。
cache-board-says-row = 价格是 { $value }。
cache-board-says-stored = 让我存入 { $value }，我就存。
cache-board-says-valid = 租约 { $lease } 有效，我存入 { $value }。
cache-board-says-invalid = 租约 { $lease } 已失效，我不存 { $value }。
cache-board-says-canceled = 租约 { $lease } 作废了。
cache-board-says-deleted = { $value } 的副本删掉了。
cache-board-says-nothing = 没有可删的副本。
cache-board-says-later = 等副本删掉，我再保存 { $value }。
cache-board-says-saved = 我保存了 { $value }，也发出了删除消息。
cache-board-says-saved-last = 我保存了 { $value }。删除早就做完了。
cache-board-says-again = 还没确认？我再发一次删除消息。
cache-board-says-back = 我回来了。下一个租约是 { $lease } 号。
cache-board-alarm-stuck = { $value } 留在缓存里了！
cache-board-alarm-stale = { $person } 看到了旧价格！
cache-board-copy = 副本
cache-board-price = 价格
cache-board-valid-lease = 有效的租约
cache-board-is-outdated = 已经过时
cache-board-will-save = 将保存 { $value }
cache-board-is-deleting = 正在删除副本
cache-board-is-hungry = 饿了
cache-board-is-asking = 在问缓存
cache-board-is-waiting = 只能等着
cache-board-is-reading = 在问数据库
cache-board-is-writing = 想卖 { $value }
cache-board-is-charging = 在卖披萨
cache-board-is-losing = 在亏钱
cache-board-is-misled = 看到了错的价格
cache-board-has-price = 看到了价格
cache-board-had-price = 之前看过
