// Paxos with retry timers, random backoff and NACKs. Proposal numbers are [round, server] pairs.
// The chosen value is broadcast and stored, so a server that knows it replies at once.

/** @typedef {[number, string]} Proposal */

/** @param {Proposal} a @param {Proposal} b */
function compare(a, b) {
  return a[0] - b[0] || (a[1] === b[1] ? 0 : a[1] < b[1] ? -1 : 1);
}

export default class Node {
  start() {
    this.disk.acceptor ??= { floor: [0, ""], vote: null };
    this.disk.lastRound ??= 0;
    /** @type {any} */
    this.memory = { callers: {}, wish: null, run: null, tries: 0, rivalRound: 0 };
  }

  /** @param {string} client @param {Op} op */
  request(client, op) {
    if (this.disk.decision) return this.reply(client, this.disk.decision);
    const { callers, wish } = this.memory;
    callers[client] = Math.max(callers[client] ?? 0, op.id);
    if (wish) return;
    this.memory.wish = { value: op.value };
    this.propose();
  }

  timer() {
    if (this.memory.wish && !this.disk.decision) this.propose();
  }

  /** @param {string} from @param {Message} m */
  message(from, m) {
    const { run } = this.memory;
    if (this.disk.decision) {
      const isRequest = m.kind === "Reserve" || m.kind === "Store";
      if (isRequest) this.send(from, { kind: "Decided", choice: this.disk.decision.value });
    } else if (m.kind === "Decided") this.decide(m.choice);
    else if (m.kind === "Reserve" || m.kind === "Store") this.serve(from, m);
    else if (run && compare(m.n, run.n) === 0) {
      if (m.kind === "Nack") this.backOff(m.floor);
      else if (m.kind === run.expects) this.count(from, m);
    }
  }

  /** @param {string} from @param {Message} m */
  serve(from, { kind, n, choice }) {
    const { floor, vote } = this.disk.acceptor;
    if (compare(n, floor) < 0) return this.send(from, { kind: "Nack", n, floor });
    this.disk.acceptor = { floor: n, vote: kind === "Store" ? { n, choice } : vote };
    this.send(from, kind === "Store" ? { kind: "Stored", n } : { kind: "Reserved", n, vote });
  }

  propose() {
    const { lastRound, acceptor } = this.disk;
    this.disk.lastRound = 1 + Math.max(lastRound, acceptor.floor[0], this.memory.rivalRound);
    const n = [this.disk.lastRound, this.id];
    this.memory.run = { n, expects: "Reserved", answers: {} };
    this.memory.tries = Math.min(this.memory.tries + 1, 4);
    this.setTimer("retry", [120, 120 + 80 * this.memory.tries]);
    for (const server of this.servers) this.send(server, { kind: "Reserve", n });
  }

  /** @param {Proposal} floor */
  backOff(floor) {
    this.memory.rivalRound = Math.max(this.memory.rivalRound, floor[0]);
    this.memory.run = null;
    this.setTimer("retry", [20, 40 * 2 ** this.memory.tries]);
  }

  /** @param {string} from @param {Message} m */
  count(from, m) {
    const { run, wish } = this.memory;
    run.answers[from] = m.vote ?? null;
    if (Object.keys(run.answers).length * 2 <= this.servers.length) return;
    if (run.expects === "Stored") {
      for (const peer of this.peers) this.send(peer, { kind: "Decided", choice: run.choice });
      return this.decide(run.choice);
    }
    const [latest] = Object.values(run.answers).filter(Boolean).sort((a, b) => compare(b.n, a.n));
    const choice = latest ? latest.choice : wish.value;
    this.memory.run = { n: run.n, expects: "Stored", answers: {}, choice };
    for (const server of this.servers) this.send(server, { kind: "Store", n: run.n, choice });
  }

  /** @param {string} value */
  decide(value) {
    this.disk.decision = { value };
    this.cancelTimer("retry");
    for (const [client, id] of Object.entries(this.memory.callers)) this.reply(client, { id, value });
    this.memory.callers = {};
  }
}
