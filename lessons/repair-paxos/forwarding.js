// Paxos with a distinguished proposer: the first server that seems to be up. The others forward to it.
// Round 0 belongs to the first server and skips phase 1. Acceptors send their votes to all learners.
const SUSPECT_TICKS = 3;
const RETRY_TICKS = 3;

export default class Node {
  start() {
    this.disk.tried ??= -1;
    this.disk.joined ??= -1;
    /** @type {any} */
    this.memory = { now: 0, heard: {}, highest: -1, clients: {}, tally: {} };
    this.setTimer("pulse", 80);
  }

  /** @param {string} client @param {Op} op */
  request(client, op) {
    const { clients, outcome } = this.memory;
    if (outcome) return this.reply(client, outcome);
    if (op.id >= (clients[client]?.id ?? 0)) clients[client] = op;
    this.forward(op.value);
  }

  timer() {
    this.setTimer("pulse", 80);
    this.memory.now += 1;
    for (const peer of this.peers) this.send(peer, { kind: "Alive", joined: this.disk.joined });
    const [op] = Object.values(this.memory.clients);
    if (op) this.forward(op.value);
  }

  /** @param {string} from @param {Message} m */
  message(from, m) {
    this.memory.heard[from] = this.memory.now;
    switch (m.kind) {
      case "Alive":
        this.memory.highest = Math.max(this.memory.highest, m.joined);
        return;
      case "Forward": return this.onForward(from, m.decree);
      case "1a": return this.onJoin(from, m.round);
      case "1b": return this.onReport(from, m);
      case "2a": return this.onDecree(m);
      case "2b": return this.onVote(from, m);
      case "Outcome": return this.learn(m.decree);
    }
  }

  /** @param {string} decree */
  forward(decree) {
    const { now, heard } = this.memory;
    const proposer = this.servers.find(s => s === this.id || now - (heard[s] ?? 0) <= SUSPECT_TICKS);
    this.send(proposer ?? this.id, { kind: "Forward", decree });
  }

  /** @param {string} from @param {string} decree */
  onForward(from, decree) {
    const { outcome, lead, now, highest } = this.memory;
    if (outcome) return this.send(from, { kind: "Outcome", decree: outcome.value });
    if (lead && now - lead.since < RETRY_TICKS) return;
    let round = 1 + Math.max(this.disk.tried, this.disk.joined, highest);
    while (this.servers[round % this.servers.length] !== this.id) round += 1;
    // This write keeps a restarted server from using the round for another decree.
    this.disk.tried = round;
    this.memory.lead = { round, since: now, decree, latest: -1, reports: {}, isOpen: round > 0 };
    this.toAll(round > 0 ? { kind: "1a", round } : { kind: "2a", round, decree });
  }

  /** @param {string} from @param {number} round */
  onJoin(from, round) {
    if (round <= this.disk.joined) return;
    this.disk.joined = round;
    this.send(from, { kind: "1b", round, vote: this.disk.vote ?? null });
  }

  /** @param {string} from @param {Message} m */
  onReport(from, { round, vote }) {
    const { lead } = this.memory;
    if (lead?.round !== round || !lead.isOpen) return;
    lead.reports[from] = true;
    if (vote && vote.round > lead.latest) {
      lead.latest = vote.round;
      lead.decree = vote.decree;
    }
    if (!this.isQuorum(lead.reports)) return;
    lead.isOpen = false;
    this.toAll({ kind: "2a", round, decree: lead.decree });
  }

  /** @param {Message} m */
  onDecree({ round, decree }) {
    if (round < this.disk.joined) return;
    // The promise comes first, so that an older decree can't replace the vote after a crash.
    this.disk.joined = round;
    this.disk.vote = { round, decree };
    this.toAll({ kind: "2b", round, decree });
  }

  /** @param {string} from @param {Message} m */
  onVote(from, { round, decree }) {
    const { tally } = this.memory;
    tally[round] = { ...tally[round], [from]: true };
    if (this.isQuorum(tally[round])) this.learn(decree);
  }

  /** @param {string} value */
  learn(value) {
    this.memory.outcome = { value };
    for (const [client, { id }] of Object.entries(this.memory.clients)) this.reply(client, { id, value });
    this.memory.clients = {};
  }

  /** @param {Record<string, boolean>} servers */
  isQuorum(servers) {
    return Object.keys(servers).length * 2 > this.servers.length;
  }

  /** @param {Message} m */
  toAll(m) {
    for (const server of this.servers) this.send(server, m);
  }
}
