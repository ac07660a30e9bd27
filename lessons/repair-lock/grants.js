// A lock without a queue. The server refuses an acquire while another client has the lock, and the client retries.
// A grant holds until its client has a later release.
export default class Node {
  start() {
    this.disk.released ??= {};
  }

  /** @param {string} client @param {Op} op */
  request(client, op) {
    const { grant, released } = this.disk;
    if (op.id < (released[client] ?? 0)) return this.reply(client, { ok: false });
    if (op.kind === "release") {
      released[client] = op.id;
      return this.reply(client, { ok: true });
    }
    const isTaken = grant && grant.id > (released[grant.client] ?? 0);
    if (!isTaken) this.disk.grant = { client, id: op.id };
    this.reply(client, { ok: this.disk.grant.client === client });
  }
}
