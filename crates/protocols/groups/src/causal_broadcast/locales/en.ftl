# A chat with ordered broadcast.
causal-broadcast = Causal broadcast
causal-broadcast-try-1 = Tell c1 to post “Lunch?”, and drop the message to c3. When c2 shows the post, tell c2 to post “Yes!”. What does c3 do? What changes with FIFO order?
causal-broadcast-try-2 = Tell c1 and c2 to post at the same time. Do all nodes show the two posts in the same order? Try it again with total order.
causal-broadcast-try-3 = Choose total order, crash c3, and tell c1 to post. When does the post appear?

# Settings and variants.
causal-broadcast-setting-order = Order of posts
causal-broadcast-order-fifo = FIFO
causal-broadcast-order-causal = Causal
causal-broadcast-order-total = Total
causal-broadcast-setting-clock = Clock to show with FIFO order
causal-broadcast-clock-none = None
causal-broadcast-clock-lamport = Lamport clock
causal-broadcast-clock-vector = Vector clock
causal-broadcast-mutant-shows-duplicates = a node only looks for duplicates in its hold-back queue, so it can show a post again
causal-broadcast-mutant-ignores-gaps = a node shows an author’s newer post even if an older one is missing
causal-broadcast-mutant-compares-sums = a node compares the sums of two vectors instead of each counter
causal-broadcast-mutant-ignores-timestamps = a node’s Lamport clock doesn’t catch up with the timestamps that it receives (FIFO order)
causal-broadcast-mutant-trusts-early-acks = a node trusts an acknowledgement that arrives before its sender’s earlier post (total order)
causal-broadcast-limit-total = Total order needs every node and every link.
causal-broadcast-limit-disk = A node with a new disk has lost its chat, and reuses the numbers of its posts.

# Properties.
causal-broadcast-no-duplicates = No node shows a post twice
causal-broadcast-no-duplicates-true = no post has been shown twice
causal-broadcast-no-duplicates-false = { $node } showed “{ $post }” twice
causal-broadcast-fifo-order = FIFO order: each author’s posts appear in the order they were written
causal-broadcast-fifo-order-true = no node has skipped a post
causal-broadcast-fifo-order-false = { $node } showed “{ $post }” before { $author }’s post number { $number }
causal-broadcast-causal-order = Causal order: a post appears after all posts that happened before it
causal-broadcast-causal-order-true = no post has appeared too early
causal-broadcast-causal-order-false = { $node } showed “{ $post }” without “{ $earlier }”, which happened before it
causal-broadcast-total-order = Total order: all nodes show posts in the same order
causal-broadcast-total-order-true = no two nodes have shown posts in different orders
causal-broadcast-total-order-false = { $node } showed “{ $first }” before “{ $second }”, but { $other } showed them the other way around
causal-broadcast-clock-condition = If a post happened before another, it has the smaller Lamport timestamp
causal-broadcast-clock-condition-true = all timestamps so far are in the right order
causal-broadcast-clock-condition-false = “{ $first }” happened before “{ $second }”, but their timestamps are { $first_time } and { $second_time }
causal-broadcast-all-shown = Every node eventually shows every post
causal-broadcast-all-shown-true = no node is missing a post
causal-broadcast-all-shown-false = { $node } hasn’t shown “{ $post }” yet

# The stage.
causal-broadcast-look-post = Post
causal-broadcast-look-ack = Ack
causal-broadcast-face-shown = { $posts ->
    [0] no posts yet
    [one] shows 1 post
   *[other] shows { $posts } posts
}
causal-broadcast-face-holds-one = holds back “{ $post }”
causal-broadcast-face-holds-several = holds back { $posts } posts
causal-broadcast-badge-lamport = clock { $time }
causal-broadcast-badge-vector = { $time }
causal-broadcast-keeps = { $posts ->
    [0] on disk: no posts
    [one] on disk: 1 post
   *[other] on disk: { $posts } posts
}
causal-broadcast-view-chats = Chats
causal-broadcast-view-chats-about = The latest posts that each node has shown, and the posts that are waiting in its hold-back queue.
causal-broadcast-board-shown = shown
causal-broadcast-board-held-back = held back
causal-broadcast-line = { $author }: { $post }
causal-broadcast-line-at = { $author }: { $post } ({ $time })

# Notes.
causal-broadcast-posts = { $node } posts “{ $post }”
causal-broadcast-posts-at = { $node } posts “{ $post }” with timestamp { $time }
causal-broadcast-shows = { $node } shows “{ $post }” from { $author }
causal-broadcast-shows-at = { $node } shows “{ $post }”, and its clock is now { $time }
causal-broadcast-waits-for-post = { $node } holds back “{ $post }”, because { $author }’s post number { $number } has to come first
causal-broadcast-waits-in-queue = { $node } holds back “{ $post }”, because another post in its queue comes first
causal-broadcast-waits-for-node = { $node } holds back “{ $post }”, because an earlier post could still arrive from { $other }
causal-broadcast-releases = { $node } no longer has to wait, so it shows “{ $post }”
causal-broadcast-ignores-duplicate = { $node } already has “{ $post }”, so it only acknowledges the post
causal-broadcast-retransmits = { $node } is still waiting for { $to }’s acknowledgement, so it resends “{ $post }”
causal-broadcast-retransmits-several = { $node } is still waiting for { $to }’s acknowledgement, so it resends several posts
causal-broadcast-acknowledges = { $node } acknowledges the posts that it has received
