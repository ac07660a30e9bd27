# At-most-once remote procedure calls.
rpc = 远程过程调用
rpc-try-1 = 让 c1 发送“buy”，再丢弃服务器的回复。c1 还能拿到票吗？
rpc-try-2 = 换成无法识别重复调用的变体，再丢弃一次回复。服务器卖出了几张票？
rpc-try-3 = 等服务器卖出一张票，立即让它崩溃，并丢弃它的回复。重启服务器后会怎样？
rpc-mutant-forgets-calls = 服务器无法识别重复的调用，因此会再执行一遍
rpc-mutant-never-retries = 客户端从不重发调用，所以服务器也不检查重复
rpc-mutant-forgets-in-crash = 服务器能识别重复的调用，但崩溃后就忘了
rpc-mutant-ignores-repeats = 服务器不回答重复的调用，因此回复一旦丢失，客户端就会永远等下去
rpc-mutant-reuses-ids = 客户端崩溃后又从 ID 1 开始，因此服务器把新调用误当成旧调用
rpc-limit-server = 只有一台服务器，所以它必须可达，而且不能丢失磁盘。
rpc-setting-timeout = 等待回复的超时时间（毫秒）
rpc-at-most-once = 调用不会被执行两次
rpc-executed-once = { $calls ->
    [0] 还没有执行过调用
   *[other] 已执行 { $calls } 个调用，每个都只执行了一次
}
rpc-executed-twice = { $client } 只下了一份订单（#{ $id }），却买到了两张票
rpc-sold = 已售 { $tickets } 张票
rpc-look-call = Call
rpc-look-reply = Reply
rpc-sells = { $node } 把 { $ticket } 号票卖给 { $client }
rpc-repeats-reply = { $node } 认出了这份订单，把同一张票再发给 { $client }
rpc-repeats-call = { $node } 没等到回音，于是重发订单
rpc-gets-ticket = { $node } 拿到 { $ticket } 号票
rpc-rules-state = 客户端在磁盘上保存最近的 ID，服务器在磁盘上保存给每个客户端的最近一次回复。
rpc-rule-call = 调用。
rpc-rule-call-about = 作为客户端，保存一个新的 ID，再随调用一起发出。收到带这个 ID 的回复，才开始下一个调用。
rpc-rule-retry = 重试。
rpc-rule-retry-about = 没有及时收到回复，就用同一个 ID 重发。
rpc-rule-answer = 回复。
rpc-rule-answer-about = 作为服务器，如果 ID 比该客户端上次的大，就卖一张票，并把这笔交易和回复一次写入磁盘。无论是否卖票，都发送保存的回复。

rpc-letter-call = 一张票，订单 { $tag }
rpc-letter-call-otherwise = 我要一张票
rpc-letter-reply = 给你 { $ticket } 号票
rpc-card-memory-bought = { $bought } 张票
