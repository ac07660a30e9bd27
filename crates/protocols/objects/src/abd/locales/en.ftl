# The register of Attiya, Bar-Noy and Dolev.
abd = Linearizable quorums (ABD)
abd-try-1 = Let c1 write, and crash it after its value has reached one server. What can c2 read?
abd-try-2 = Let both clients write at once. Which value wins, and why?
abd-try-3 = Crash a server in the middle of a request. How long does the client have to wait?
abd-mutant-no-write-back = a read returns its value without storing it on a majority
abd-mutant-no-query = a client numbers its writes without asking the servers
abd-mutant-overwrites = a server stores each version that arrives, even an older one
abd-limit-disk = A server with a new disk counts toward majorities, although it has lost its versions.
abd-linearizable = Reads and writes are linearizable
abd-answers-fit = a single copy could have given all answers
abd-look-query = Query
abd-look-value = Value
abd-look-store = Store
abd-look-ack = Ack
abd-clients = Clients
abd-servers = Servers
abd-idle = idle
abd-querying = asks for the newest version
abd-storing = stores a version
abd-has = { $key } = { $value }, version { $number }
abd-empty = empty
abd-answers = Answers for { $client }
abd-tags = { $node } makes “{ $value }” version { $number }
abd-stores = { $node } stores “{ $value }” as version { $number }
abd-writes-back = { $node } stores the newest version on a majority before it returns it
abd-finishes = { $node } is done, with the answer “{ $answer }”
