// Every server is both a proposer and an acceptor.
export default class Node {
  start() {
    this.memory.waiting = {};
    this.disk.promised ??= 0;
    this.disk.round ??= 0;
  }

  // op is { id: 1, kind: "propose", value: "a" }.
  request(client, op) {
    this.memory.waiting[client] = op.id;
    const ballot = this.nextBallot();
    this.memory.attempt = { ballot, value: op.value };
    this.broadcast({ kind: "Prepare", ballot });
  }

  message(from, m) {
    if (m.kind === "Prepare") {
      // TODO: Answer with a "Promise" message.
    } else if (m.kind === "Promise") {
      // TODO: If this.isMajority(…), broadcast an "Accept".
    } else if (m.kind === "Accept") {
      // TODO: Answer with an "Accepted" message.
    } else if (m.kind === "Accepted") {
      // TODO: With a majority, call this.learn().
    }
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
    const { waiting } = this.memory;
    for (const client in waiting) {
      this.reply(client, { id: waiting[client], value });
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
