// Single-decree Paxos, from Lamport's "Paxos Made Simple", §2.2.
// Every server is both a proposer and an acceptor.
export default class Node {
  start() {
    this.memory.waiting = {};
    this.disk.promised ??= 0;
    this.disk.accepted ??= { ballot: 0 };
    this.disk.round ??= 0;
  }

  request(client, op) {
    this.memory.waiting[client] = op.id;
    const ballot = this.nextBallot();
    const best = { ballot: 0, value: op.value };
    this.memory.attempt = { ballot, best, promises: [], accepts: [] };
    this.broadcast({ kind: "Prepare", ballot });
  }

  message(from, m) {
    const isCurrent = m.ballot === this.memory.attempt?.ballot;
    if (m.kind === "Prepare") this.onPrepare(from, m);
    if (m.kind === "Accept") this.onAccept(from, m);
    if (m.kind === "Promise" && isCurrent) this.onPromise(from, m);
    if (m.kind === "Accepted" && isCurrent) this.onAccepted(from);
  }

  // Phase 1b
  onPrepare(from, { ballot }) {
    if (ballot < this.disk.promised) return;
    this.disk.promised = ballot;
    this.send(from, { kind: "Promise", ballot, accepted: this.disk.accepted });
  }

  // Phase 2a
  onPromise(from, { ballot, accepted }) {
    const { attempt } = this.memory;
    if (this.isMajority(attempt.promises)) return;
    if (!attempt.promises.includes(from)) attempt.promises.push(from);
    if (accepted.ballot > attempt.best.ballot) attempt.best = accepted;
    if (this.isMajority(attempt.promises)) {
      this.broadcast({ kind: "Accept", ballot, value: attempt.best.value });
    }
  }

  // Phase 2b
  onAccept(from, { ballot, value }) {
    if (this.disk.promised > ballot) return;
    this.disk.promised = ballot;
    this.disk.accepted = { ballot, value };
    this.send(from, { kind: "Accepted", ballot });
  }

  onAccepted(from) {
    const { attempt } = this.memory;
    if (!attempt.accepts.includes(from)) attempt.accepts.push(from);
    if (this.isMajority(attempt.accepts)) this.learn(attempt.best.value);
  }

  // The last digit is the server's number, so no two
  // servers share a ballot.
  nextBallot() {
    const seen = Math.floor(this.disk.promised / 10);
    this.disk.round = Math.max(this.disk.round, seen) + 1;
    return this.disk.round * 10 + Number(this.id.slice(1));
  }

  // Tells all waiting clients which value was chosen.
  learn(value) {
    for (const [client, id] of Object.entries(this.memory.waiting)) {
      this.reply(client, { id, value });
    }
    this.memory.waiting = {};
  }

  broadcast(m) {
    for (const server of this.servers) this.send(server, m);
  }

  isMajority(servers) {
    return servers.length > this.servers.length / 2;
  }
}
