// A key-value server with one disk field for each key, and one for each client.
// A write goes through an intent, which holds the new contents of both fields.
export default class Node {
  start() {
    if (this.disk.intent) this.redo();
  }

  /** @param {string} client @param {Op} op */
  request(client, op) {
    const session = `session:${client}`;
    const latest = this.disk[session]?.id ?? 0;
    if (op.id < latest) return;
    if (op.id > latest) {
      const key = `key:${op.key}`;
      if (op.kind === "get") {
        this.disk[session] = { id: op.id, value: this.disk[key] ?? "" };
      } else {
        const value = op.kind === "put" ? op.value : (this.disk[key] ?? "") + op.value;
        this.disk.intent = { [key]: value, [session]: { id: op.id, ok: true } };
        this.redo();
      }
    }
    this.reply(client, this.disk[session]);
  }

  redo() {
    for (const [field, contents] of Object.entries(this.disk.intent)) this.disk[field] = contents;
    this.disk.intent = null;
  }
}
