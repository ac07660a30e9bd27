// Raft's leader election, from §5.2 and Figure 2 of Ongaro and Ousterhout's paper.
export default class Node {
  start() {
    this.disk.term ??= 0;
    this.disk.votedFor ??= null;
    this.memory.role = "follower";
    this.setTimer("election", [150, 300]);
  }

  timer(name) {
    if (name === "election") this.startElection();
    else if (this.memory.role === "leader") this.sendHeartbeats();
  }

  message(from, m) {
    if (m.term > this.disk.term) {
      // The term comes first. A crash in between must not allow a second vote.
      this.disk.term = m.term;
      this.disk.votedFor = null;
      if (this.memory.role === "leader") this.setTimer("election", [150, 300]);
      this.memory.role = "follower";
    }
    if (m.term < this.disk.term) this.tell(from, { kind: "NewerTerm" });
    else if (m.kind === "RequestVote") this.onRequestVote(from);
    else if (m.kind === "Vote") this.onVote(from);
    else if (m.kind === "AppendEntries") this.onAppendEntries();
  }

  request(client, op) {
    if (this.memory.role === "leader") {
      this.reply(client, { term: this.disk.term });
    }
  }

  startElection() {
    this.disk.term += 1;
    this.disk.votedFor = this.id;
    this.memory.role = "candidate";
    this.memory.votes = [this.id];
    this.setTimer("election", [150, 300]);
    for (const peer of this.peers) this.tell(peer, { kind: "RequestVote" });
  }

  onRequestVote(from) {
    if ((this.disk.votedFor ?? from) !== from) return;
    this.disk.votedFor = from;
    this.setTimer("election", [150, 300]);
    this.tell(from, { kind: "Vote" });
  }

  onVote(from) {
    const { role, votes } = this.memory;
    if (role !== "candidate" || votes.includes(from)) return;
    votes.push(from);
    if (votes.length > this.servers.length / 2) {
      this.memory.role = "leader";
      this.cancelTimer("election");
      this.sendHeartbeats();
    }
  }

  sendHeartbeats() {
    for (const peer of this.peers) this.tell(peer, { kind: "AppendEntries" });
    this.setTimer("heartbeat", 75);
  }

  onAppendEntries() {
    this.memory.role = "follower";
    this.setTimer("election", [150, 300]);
  }

  // Every message carries the sender's term.
  tell(to, m) {
    this.send(to, { ...m, term: this.disk.term });
  }
}
