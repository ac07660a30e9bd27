# Remote calls on the board.
rpc-board-buy = 买一张票
rpc-board-retry = 超时
rpc-board-order = { $id } 号订单
rpc-board-ticket = 你的票！
rpc-board-wants = 想买一张票
rpc-board-waits = 在等一张票
rpc-board-has-ticket = 拿到票了
rpc-board-overcharged = 付了 { $count } 次钱
rpc-board-money = ${ $amount }
rpc-board-sales = 收款
rpc-board-sale = { $client } 付了 ${ $price }
rpc-board-alarm = 扣了两次钱！
rpc-board-says-sold = 新订单！收 ${ $price }。
rpc-board-says-new = 没见过 { $id } 号订单。收 ${ $price }。
rpc-board-says-known = { $id } 号订单已经付过钱了，不再收费。
rpc-board-says-again = 票还没来？我再下一次单。
rpc-board-says-forgotten = 我重启了，内存是空的。
