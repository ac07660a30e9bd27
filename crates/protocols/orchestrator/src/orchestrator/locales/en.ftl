# An orchestrator, after Kubernetes.
orchestrator = Kubernetes-style orchestration
orchestrator-try-1 = Tell c1 to send “scale web 2”, then isolate n5. Where do the pods run after three seconds?
orchestrator-try-2 = Send “scale db 1”, and isolate the node that runs db-0. Why doesn’t db-0 move? What does “force-delete db-0” do?
orchestrator-try-3 = Start some pods, and isolate all kubelets at once. Does the controller evict anything?
orchestrator-mutant-lists-from-cache = a restarted node accepts a list from any cache, so it can start a pod that was deleted long ago
orchestrator-mutant-no-expectations = the controller doesn’t count the pods that it has just created, so it creates them again
orchestrator-mutant-force-deletes = the controller removes a silent node’s pods at once, although they might still run
orchestrator-mutant-deletes-by-name = a kubelet removes a pod by its name alone, so it can remove the pod’s successor
orchestrator-mutant-keeps-watches = an API server that has lost the store keeps its watches open forever
orchestrator-mutant-ignores-versions = two controllers write the lease without naming its version, so both can win
orchestrator-setting-eviction = Wait before evicting (ms)
orchestrator-setting-standby = A second controller instead of the last kubelet
orchestrator-at-most-one = A stateful pod runs on at most one node
orchestrator-none-twice = no pod of db has run on two nodes at once
orchestrator-runs-twice = { $pod } runs on both { $one } and { $other }
orchestrator-no-surplus = No surplus pods
orchestrator-none-too-many = web has never had more pods than were requested
orchestrator-too-many = web has { $pods } pods, but the highest request was for { $wanted }
orchestrator-converges = The wanted pods run
orchestrator-progress = wanted: { $wanted }, in the store: { $pods }, running: { $running }
orchestrator-one-controller = At most one controller acts
orchestrator-leaders = controllers that think they have the lease: { $count }
orchestrator-limit-controller = Nothing is reconciled without a controller. There’s one by default, and the setting “standby” adds a second one.
orchestrator-limit-silent-node = A silent node can still run its pods, so they’re never removed, and a stateful pod isn’t replaced.
orchestrator-limit-disk = A server of the store with a new disk has forgotten its vote and its log.
orchestrator-group-store = Store
orchestrator-group-controller = Controller
orchestrator-group-api-servers = API servers
orchestrator-group-kubelets = Kubelets
orchestrator-version = v{ $version }
orchestrator-asks = asks { $server }
orchestrator-follower = follower
orchestrator-in-sync = cache is live
orchestrator-no-cache = no cache yet
orchestrator-frozen = cache is frozen
orchestrator-runs = { $pods ->
    [0] idle
    [one] 1 pod
   *[other] { $pods } pods
}, watches { $server }
orchestrator-has-pods = { $pods ->
    [0] no pods
    [one] 1 pod
   *[other] { $pods } pods
}
orchestrator-terminating = { $pod } is marked
orchestrator-expects = { $pods ->
    [one] expects 1 pod
   *[other] expects { $pods } pods
}
orchestrator-all-silent = hears no node
orchestrator-misses = { $kubelet } isn’t ready
orchestrator-watches = watches { $server }
orchestrator-keeps-no-pods = no pods
orchestrator-keeps-running = its pods still run
orchestrator-view-pods = Pods
orchestrator-view-pods-about = Each server’s copy of the pods, and the containers that really run.
orchestrator-view-picture-about = The pods that the store and each cache list, and the ones that really run on each machine.
orchestrator-picture-runs = running
orchestrator-picture-listed = for { $kubelet }
orchestrator-picture-ending = ending on { $kubelet }
orchestrator-picture-outdated = outdated: for { $kubelet }
orchestrator-board-version = Version
orchestrator-board-pods = Pods that it knows
orchestrator-board-containers = Running containers
orchestrator-container = { $pod } (UID { $uid })
orchestrator-pod = { $pod } (UID { $uid }) on { $kubelet }
orchestrator-marked-pod = { $pod } (UID { $uid }) on { $kubelet }, marked
orchestrator-look-request = Request
orchestrator-look-reply = Reply
orchestrator-look-list = List
orchestrator-look-items = Items
orchestrator-look-read = Read
orchestrator-look-snapshot = Snapshot
orchestrator-look-event = Event
orchestrator-look-create = Create
orchestrator-look-delete = Delete
orchestrator-look-heartbeat = Heartbeat
orchestrator-look-redirect = Redirect
orchestrator-look-raft = Raft: inside the store
orchestrator-look-acquire = Acquire
orchestrator-standby = stands by
orchestrator-set = { $set } wants { $replicas }, since version { $version }
orchestrator-leads = { $node } has the lease, and starts to act
orchestrator-stands-by = { $node } has lost the lease, and stops acting
orchestrator-conflict = { $node } rejects a write, because its object has version { $version } now
orchestrator-leads-store = { $node } becomes the store’s leader
orchestrator-scales = { $node } sets the wanted number of { $set } pods to { $replicas }
orchestrator-adds = { $node } stores the new pod { $pod } (UID { $uid }) for { $kubelet }
orchestrator-name-taken = { $node } rejects the new pod, because { $pod } already exists
orchestrator-other-uid = { $node } rejects the deletion, because { $pod } has another UID now
orchestrator-marks = { $node } marks { $pod } for deletion
orchestrator-removes = { $node } removes { $pod }
orchestrator-loses-store = { $node } loses its connection to the store, so its cache stops changing
orchestrator-closes-watch = { $node } still can’t reach the store, so it closes { $watcher }’s watch
orchestrator-loses-watch = { $node } loses its connection to { $server }
orchestrator-lists = { $node } gets the pods at version { $version } from { $server }
orchestrator-starts = { $node } starts { $pod } (UID { $uid })
orchestrator-stops = { $node } stops { $pod }
orchestrator-creates = { $node } sees too few { $set } pods, and creates one on { $kubelet }
orchestrator-deletes-surplus = { $node } sees too many pods, and deletes { $pod }
orchestrator-stops-expecting = { $node } stops waiting for the pods that it has created
orchestrator-not-ready = { $node } hasn’t heard from { $kubelet }, and marks it as not ready
orchestrator-ready = { $node } hears from { $kubelet } again
orchestrator-evicts = { $node } evicts { $pod } from { $kubelet }
orchestrator-evicts-nothing = { $node } hears from no node at all, so it evicts nothing
