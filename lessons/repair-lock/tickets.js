// A ticket lock. Each acquire draws a number, and the server serves the numbers in order.
export default class Node {
  start() {
    this.disk.serving ??= 1;
    this.disk.tickets ??= {};
  }

  /** @param {string} client @param {Op} op */
  request(client, op) {
    const { tickets, serving } = this.disk;
    const ticket = tickets[client] ?? { id: 0, number: 0 };
    if (op.id < ticket.id) return;
    if (op.kind === "release") {
      if (ticket.number === serving) {
        this.disk.serving = serving + 1;
        this.setTimer("announce", 5);
      }
      return this.reply(client, {});
    }
    if (op.id > ticket.id) {
      const next = 1 + Math.max(0, ...Object.values(tickets).map(other => other.number));
      tickets[client] = { id: op.id, number: ticket.number >= serving ? ticket.number : next };
    }
    if (tickets[client].number === serving) this.reply(client, { ticket: serving });
  }

  timer() {
    for (const [client, { id, number }] of Object.entries(this.disk.tickets)) {
      if (number === this.disk.serving) this.reply(client, { id, ticket: number });
    }
  }
}
