# Remote calls on the board.
rpc-board-buy = Buy a ticket
rpc-board-retry = Time out
rpc-board-order = Order #{ $id }
rpc-board-ticket = Your ticket!
rpc-board-wants = wants one ticket
rpc-board-waits = waits for one ticket
rpc-board-has-ticket = has a ticket
rpc-board-overcharged = paid { $count } times
rpc-board-money = ${ $amount }
rpc-board-sales = Payments
rpc-board-sale = { $client } paid ${ $price }
rpc-board-alarm = Charged twice!
rpc-board-says-sold = A new order! That’s ${ $price }.
rpc-board-says-new = I don’t know order #{ $id }. That’s ${ $price }.
rpc-board-says-known = Order #{ $id } is already paid for. No charge.
rpc-board-says-again = No ticket? I’ll order again.
rpc-board-says-forgotten = I’m back, and my memory is empty.
