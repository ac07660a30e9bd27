# Redlock. The text it shares with the lock on one Redis server is in redis-lock.zh.ftl.
redlock = Redlock
redlock-mutant-deletes-anyones = 客户端用完锁就删除键，即使这个键已经属于别的客户端
redlock-mutant-check-then-set = 客户端把检查键和设置键分成两步执行，因此两个客户端可能都拿到锁
redlock-mutant-no-expiry = 键永不过期，因此持有锁的客户端一旦崩溃，锁就永远无法释放
redlock-mutant-ignores-elapsed = 客户端收到多数派的回复后才启动锁的计时器，因此可能继续使用已过期的锁
redlock-mutant-restarts-at-once = 服务器重启后已经忘记之前授予的锁，却立即同意新的加锁请求
redlock-mutant-counts-half = 把半数服务器也算作多数派，因此两个客户端可能都拿到锁
redlock-mutant-first-yes-extends = 只要有一台服务器同意续期，客户端就推迟自己的期限，因此其他键过期后它可能还在用锁
redlock-mutant-highest-count = 每台服务器各自给授予的锁计数，客户端取最大的计数作为隔离令牌，因此两把锁的令牌可能相同
redlock-mutant-deletes-by-name = 服务器只检查键属于哪个客户端，因此客户端迟到的删除可能删掉它自己更新的键
redlock-mutant-trusts-old-answers = 客户端把对早先尝试的迟到回复也算数，可那次尝试的键已经被它删掉了
redlock-mutant-fences-only-writes = 资源只记住写请求的令牌，因此新持有者读完之后，旧持有者仍能写入
redlock-mutant-forgets-fence = 资源还没把读请求的令牌存盘就回复，因此崩溃之后可能接受旧持有者的写入
redlock-mutant-forgets-votes = 服务器还没把投票存盘就同意，因此崩溃之后两把锁可能拿到同一个令牌
redlock-mutant-confirms-any-renewal = 服务器连自己没有的键也同意续期，因此客户端没有多数派也能继续持有锁
redlock-mutant-counts-duplicates = 同一台服务器的同意到达两次，客户端就算两次，因此少数派也能授予锁
redlock-mutant-waits-forever = 客户端只在拒绝的服务器太多时才重试，因此可能永远等待已经丢失的回复
redlock-limit-majority = Redis 服务器少于三台时，每一台都不可缺少。
redlock-limit-disk = 换了新磁盘的服务器不知道自己重启过，所以不加等待就授予锁。
redlock-setting-fencing = 用“比较并设置”实现隔离
redlock-setting-ttl = 键的过期时间（ms）
redlock-setting-margin = 过期前的安全余量（ms）
redlock-setting-work = 客户端写入前的工作时长（ms）
redlock-setting-delayed-restart = 崩溃后延迟重启
redlock-setting-watchdog = 看门狗自动续期
redlock-setting-voted-tokens = 由多数派投票决定隔离令牌
redlock-exclusion = 更新不会丢失
redlock-one-holder = 至多一个客户端认为自己持有锁
redlock-owner-releases = 客户端只删除自己的键
redlock-lock-frees = 被遗弃的锁会过期
redlock-incremented = 有写入成功

# Things to try.
redlock-try-1 = 让五台 Redis 服务器中的两台崩溃。客户端还能拿到锁吗？如果第三台也宕机呢？
redlock-try-2 = 让一台已设置键的服务器崩溃并重启。它会静默多久？关闭“崩溃后延迟重启”又会怎样？
redlock-try-3 = 让两个客户端都发送“increment”。单步前进，在其中一个客户端即将写入时将其暂停，等另一个写完，再让前者恢复运行。有更新丢失吗？打开“用‘比较并设置’实现隔离”后有什么不同？
redlock-view-picture-about = 每个客户端何时以为自己持有锁，每台服务器何时存有该客户端的键。

# The board.
redlock-board-buy = 购票
redlock-board-seat = { $seat } 号座
redlock-board-is-idle = 想买票
redlock-board-is-silent = 再静默 { $seconds } 秒
redlock-board-last-reader = 最后读取：{ $id }
redlock-board-cost = 加锁：{ $rounds } 次往返，{ $writes } 次写盘
redlock-board-says-set = 同意，{ $person }。
redlock-board-says-mine = { $all } 台里有 { $count } 台同意，锁归我了！
redlock-board-says-silent = 我刚重启，暂不回答。
redlock-board-says-extended = 我又有 { $seconds } 秒了。
redlock-board-says-no-key = 不行，我没有{ $person }的 key。
redlock-board-says-stop = 我的 key 没了，不做了。
redlock-board-says-voted = 不行，我已经投给令牌 { $last } 了。
redlock-board-says-other-reader = 不行，最后读的是{ $person }。
redlock-board-alarm-twice = { $seat } 号座卖重了！
redlock-board-alarm-rejected = { $person }有锁却没买到票！
