# At-most-once remote procedure calls.
rpc = Remote procedure calls
rpc-try-1 = Tell c1 to send “buy”, and drop the server’s reply. Does c1 still get its ticket?
rpc-try-2 = Choose the variant that doesn’t recognize repeated calls, and drop the reply again. How many tickets does the server sell?
rpc-try-3 = Crash the server right after it has sold a ticket, and drop its reply. What happens when you restart the server?
rpc-mutant-forgets-calls = the server doesn’t recognize repeated calls, so it executes them again
rpc-mutant-never-retries = clients never repeat a call, so the server doesn’t look for repeated ones
rpc-mutant-forgets-in-crash = the server recognizes repeated calls, but forgets them in a crash
rpc-mutant-ignores-repeats = the server doesn’t answer a repeated call, so a client whose reply was lost waits forever
rpc-mutant-reuses-ids = a client starts at ID 1 again after a crash, so the server mistakes a new call for an old one
rpc-limit-server = There’s one server, so it has to stay reachable and keep its disk.
rpc-setting-timeout = Timeout for a reply (ms)
rpc-at-most-once = No call is executed twice
rpc-executed-once = { $calls ->
    [0] no call has been executed yet
    [one] one call has been executed, and only once
   *[other] { $calls } calls have been executed, each of them only once
}
rpc-executed-twice = { $client } was sold two tickets for a single order (#{ $id })
rpc-sold = tickets sold: { $tickets }
rpc-look-call = Call
rpc-look-reply = Reply
rpc-sells = { $node } sells ticket { $ticket } to { $client }
rpc-repeats-reply = { $node } recognizes the order, and sends { $client } the same ticket again
rpc-repeats-call = { $node } has heard nothing back, and sends the order again
rpc-gets-ticket = { $node } gets ticket { $ticket }
rpc-rules-state = On disk, a client keeps its last ID, and the server keeps its last reply to each client.
rpc-rule-call = Call.
rpc-rule-call-about = As a client, save a new ID, and send it with the call. Wait for a reply with that ID before calling again.
rpc-rule-retry = Retry.
rpc-rule-retry-about = If no reply comes in time, retry with the same ID.
rpc-rule-answer = Answer.
rpc-rule-answer-about = As the server, sell a ticket if the ID is higher than the client’s last, and save the sale and the reply in one write. Either way, send the saved reply.

rpc-letter-call = One ticket, order { $tag }
rpc-letter-call-otherwise = One ticket, please
rpc-letter-reply = Here’s ticket { $ticket }
rpc-card-memory-bought = Tickets: { $bought }
