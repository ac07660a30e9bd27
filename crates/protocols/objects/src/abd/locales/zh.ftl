# Attiya、Bar-Noy 和 Dolev 的寄存器。
abd = 线性一致的法定人数（ABD）
abd-try-1 = 让 c1 写入，在值只到达一台服务器时让 c1 崩溃。c2 可能读到什么？
abd-try-2 = 让两个客户端同时写入。哪个值会胜出？为什么？
abd-try-3 = 在请求进行到一半时让一台服务器崩溃。客户端要多等多久？
abd-mutant-no-write-back = 读请求不把值存到多数派上就返回
abd-mutant-no-query = 客户端不问服务器，自己给写入编号
abd-mutant-overwrites = 服务器来什么版本就存什么，哪怕是更旧的
abd-limit-disk = 换了新磁盘的服务器虽然丢了版本，却仍然计入多数派。
abd-linearizable = 读写满足线性一致
abd-answers-fit = 只有一份数据也能给出所有这些回复
abd-look-query = Query
abd-look-value = Value
abd-look-store = Store
abd-look-ack = Ack
abd-clients = 客户端
abd-servers = 服务器
abd-idle = 空闲
abd-querying = 查询最新版本
abd-storing = 存入版本
abd-has = { $key } = { $value }，版本 { $number }
abd-empty = 空
abd-answers = { $client } 收到的回复
abd-tags = { $node } 把“{ $value }”定为版本 { $number }
abd-stores = { $node } 存下“{ $value }”，版本 { $number }
abd-writes-back = { $node } 先把最新版本存到多数派上，再返回它
abd-finishes = { $node } 完成了，结果是“{ $answer }”
