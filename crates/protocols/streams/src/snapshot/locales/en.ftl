# Chandy and Lamport's snapshot.
snapshot = Chandy–Lamport snapshot
snapshot-try-1 = Tell c2 to send “pay c1 2”. While the coins are on their way, tell c1 to send “snapshot”.
snapshot-try-2 = Open the space-time diagram. Which arrows cross the cut, and in which direction?
snapshot-try-3 = Start a snapshot at two banks at once. How many snapshots do you get?
snapshot-mutant-ignores-channels = banks only record their balances, and not the coins in transit
snapshot-mutant-records-after-marker = a bank keeps recording a channel after its marker
snapshot-mutant-late-markers = a bank waits before it sends its markers, so a transfer can overtake them
snapshot-limit-reliable = A snapshot needs every bank and every channel, and nothing is on disk.
snapshot-consistent-cut = Every cut is consistent
snapshot-all-consistent = no snapshot has a transfer’s arrival without its departure
snapshot-from-the-future = in snapshot { $number }, { $to } has coins that { $from } hasn’t sent yet
snapshot-coins-add-up = The coins add up
snapshot-all-add-up = each finished snapshot had all coins
snapshot-wrong-sum = snapshot { $number } has { $coins } coins instead of { $real }
snapshot-finishes = Every snapshot finishes
snapshot-unfinished = unfinished snapshots: { $count }
snapshot-look-transfer = Transfer
snapshot-look-marker = Marker
snapshot-look-report = Report
snapshot-has = { $coins ->
    [one] 1 coin
   *[other] { $coins } coins
}
snapshot-waits = { $coins ->
    [one] 1 coin
   *[other] { $coins } coins
}, markers missing: { $markers }
snapshot-badge = photo: { $balance }
snapshot-no-such-bank = { $node } can’t pay { $to }, which isn’t another bank
snapshot-too-poor = { $node } doesn’t have { $coins ->
    [one] 1 coin
   *[other] { $coins } coins
}
snapshot-pays = { $node } sends { $to } { $coins ->
    [one] 1 coin
   *[other] { $coins } coins
}
snapshot-receives = { $node } gets { $coins ->
    [one] 1 coin
   *[other] { $coins } coins
} from { $from }
snapshot-records-transfer = { $node } gets { $coins ->
    [one] 1 coin
   *[other] { $coins } coins
} from { $from }, and records that transfer
snapshot-takes-photo = { $node } records its balance: { $balance }
snapshot-records = { $node } records { $balance } for snapshot { $number }
snapshot-closes-channel = { $node } has { $from }’s marker. That channel had { $coins ->
    [one] 1 coin
   *[other] { $coins } coins
}
snapshot-is-finished = { $node } has all reports: snapshot { $number } has { $coins ->
    [one] 1 coin
   *[other] { $coins } coins
}
