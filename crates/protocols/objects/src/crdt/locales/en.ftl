# Conflict-free replicated data types.
crdt = CRDTs
crdt-try-1 = Add a book, and isolate c1. Remove the book there, and add it again on c2. Is it in the cart after c1 rejoins?
crdt-try-2 = Restock once, isolate c1, and sell on both sides. What do the peers agree on?
crdt-try-3 = Drop and duplicate as many messages as you like. Can you keep the peers apart for good?
crdt-mutant-merges-by-union = a merged cart has every item from either side
crdt-mutant-keeps-common-items = an item that’s in both carts always survives a merge
crdt-mutant-skips-equal-vectors = a peer ignores a cart without new adds
crdt-mutant-trusts-clocks = a write’s timestamp is whatever the peer’s clock says
crdt-mutant-reuses-dots = after a restart, a peer continues after its last dot that’s still in the cart, so it uses a dot twice
crdt-mutant-forgets-removes = a peer forgets a removal after a second, so a peer that has been away brings the item back
crdt-limit-disk = A peer with a new disk reuses its dots, so it would need a new name.
crdt-setting-syncs = Peers sync by themselves (otherwise, send “sync c2”)
crdt-matches-meaning = Each peer shows what its updates mean
crdt-means-updates = every value follows from the updates that its peer has seen
crdt-returned = { $peer } still has “{ $item }”, although it knows that it was removed
crdt-missing = { $peer } is missing “{ $item }”, which was added and never removed
crdt-outdated = { $peer } shows “{ $value }”, although it has seen the write that replaced it
crdt-miscounted = { $peer }’s stock should be { $stock }
crdt-oversold = The last item is sold twice
crdt-below-zero = a peer’s stock has dropped below zero
crdt-not-below-zero = no stock has dropped below zero
crdt-forgets = { $node } forgets the adds that were removed
crdt-same-updates-same-value = The same updates give the same values
crdt-no-difference = peers that have seen the same updates agree
crdt-disagree = { $first } and { $second } have seen the same updates, but show different values
crdt-converges = The peers converge
crdt-agree = all peers have the same data
crdt-differ = some peers have different data
crdt-look-state = State
crdt-view-carts = Carts
crdt-view-carts-about = Each add has a unique tag called a dot, such as c1.2. If a peer has seen a dot but no longer has it, that dot was removed.
crdt-board-items = Items and their dots
crdt-board-seen = Adds that it has seen
crdt-item = { $item }: { $dots }
crdt-up-to = up to { $dot }
crdt-stock = stock { $stock }
crdt-sign = “{ $value }” at { $timestamp }
crdt-items = { $count ->
    [0] empty cart
    [one] 1 item
   *[other] { $count } items
}
crdt-merges = { $node } receives { $from }’s copy, and merges it in
crdt-sold-out = { $node } has nothing to sell
crdt-stamps = { $node } writes “{ $value }” with timestamp { $timestamp }
crdt-view-picture-about = What each device has.
crdt-picture-stamp = timestamp { $timestamp }

# The rule sheet.
crdt-rules-state = A peer keeps everything on disk. The stock has two counts per peer: restocked and sold. The sign has a value, a timestamp and a writer. The cart has items with their dots, and the highest dot seen from each peer.
crdt-rule-count = Count.
crdt-rule-count-about = To restock or sell, add one to your own count of items restocked or sold. Only sell if the stock is above zero in your copy.
crdt-rule-set = Set the sign.
crdt-rule-set-about = Use your clock’s time as the timestamp. If that time isn’t later than the sign’s old timestamp, use the old timestamp plus one.
crdt-rule-add = Add.
crdt-rule-add-about = Replace the item’s old dots with a new dot, a unique tag made of your name and your next number. Never use a number twice, even after a restart.
crdt-rule-remove = Remove.
crdt-rule-remove-about = Delete the item with its dots, but remember forever that you’ve seen those dots.
crdt-rule-send = Send.
crdt-rule-send-about = Send your whole state to all peers after you’ve saved an update, and also at regular intervals. If automatic syncing is off, only send it when you’re asked to.
crdt-rule-merge = Merge.
crdt-rule-merge-about = When a state arrives, keep the higher value of each count, and the sign with the higher timestamp. The writer’s name breaks a tie. Save the result.
crdt-rule-merge-cart = Merge carts.
crdt-rule-merge-cart-about = Keep a dot if both carts have it, or if one cart has it and the other has never seen it. Keep an item if it still has a dot. You’ve now seen all dots that either cart has seen.

crdt-letter-state = { $sign ->
    [none] Here’s my copy
   *[other] My sign: “{ $sign-value }” at { $sign-timestamp }
}

# The board.
crdt-board-add = Add { $item }
crdt-board-remove = Remove { $item }
crdt-board-restock = Restock
crdt-board-sell = Sell one
crdt-board-set = “{ $value }”
crdt-board-send = Send to { $peer }
crdt-board-tidy = Tidy up
crdt-board-did-tidy = Time passes, and { $node }’s phone tidies up.
crdt-board-cart = cart
crdt-board-removed = removed dots
crdt-board-sign = sign
crdt-board-stock = stock
crdt-board-sales = known sales
crdt-board-dot = { $peer } { $number }
crdt-board-left = { $count } left
crdt-board-sold = { $peer } sold { $count }
crdt-board-in-sync = is in sync
crdt-board-differs = isn’t in sync
crdt-board-pays = pays for it
crdt-board-lacks = gets no { $item }
crdt-board-old-sign = shows old news
crdt-board-owes = is { $count } short
crdt-board-alarm-returned = The { $item } is back!
crdt-board-alarm-missing = The { $item } is gone!
crdt-board-alarm-outdated = The older write has won!
crdt-board-alarm-oversold = Oversold!
crdt-board-says-added = This add is “{ $dot }”.
crdt-board-says-removed = I remove the dots I’ve seen.
crdt-board-says-nothing-to-remove = I have no { $item } to remove.
crdt-board-says-forgot = Removed dots? I know of none.
crdt-board-says-recount = I count on from my cart’s dots.
crdt-board-says-sold = I see { $count } left, so I sell.
crdt-board-says-sold-out = My copy has none left.
crdt-board-says-stock = Together, that leaves { $count }.
crdt-board-says-sign = “{ $value }” wins with timestamp { $timestamp }.
crdt-board-says-no-change = That changes nothing.
crdt-board-says-ignored = No new dot, so I ignore it.
crdt-board-says-either = One cart has the { $item }. It stays.
crdt-board-says-common = Both have the { $item }: “{ $dot }” stays.
crdt-board-says-new = “{ $dot }” is new, so I take it.
crdt-board-says-unseen = { $peer } never saw “{ $dot }”. It stays.
crdt-board-says-old = I know that “{ $dot }” was removed.
crdt-board-says-gone = { $peer } saw “{ $dot }”, so it was removed.
crdt-board-says-stamped = This gets timestamp { $timestamp }.
