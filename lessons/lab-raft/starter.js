// The stage shows this.memory.role and this.disk.term.
export default class Node {
  start() {
    this.disk.term ??= 0;
    this.disk.votedFor ??= null;
    this.memory.role = "follower";
    this.setTimer("election", [150, 300]);
  }

  timer(name) {
    if (name === "election") {
      // TODO: Start a new term, and ask for votes.
    } else if (name === "heartbeat") {
      // TODO: As the leader, send an "AppendEntries".
    }
  }

  message(from, m) {
    // TODO: With a higher term, become a follower.
    if (m.kind === "RequestVote") {
      // TODO: Send a "Vote", but only once per term.
    } else if (m.kind === "Vote") {
      // TODO: With a majority, become the leader.
    } else if (m.kind === "AppendEntries") {
      // TODO: Restart the election timer.
    }
  }

  // op is { id: 1, kind: "find-leader" }.
  request(client, op) {
    if (this.memory.role === "leader") {
      this.reply(client, { term: this.disk.term });
    }
  }
}
