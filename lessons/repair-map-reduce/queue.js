// Keeps a queue of tasks, and takes turns: a task that was handed out moves to the back. It needs no timers.
export default class Node {
  start() {
    this.disk.open ??= { map: [0, 1, 2], reduce: [0, 1] };
  }

  /**
   * @param {string} client
   * @param {{ kind: string, type: string, index: number }} op
   */
  request(client, op) {
    /** @type {Record<string, number[]>} */
    const open = this.disk.open;
    if (op.kind === "finished") {
      open[op.type] = open[op.type].filter(index => index !== op.index);
      return this.reply(client, { ok: true });
    }
    const type = ["map", "reduce"].find(type => open[type].length > 0);
    if (!type) return this.reply(client, { type: "done" });
    const [index, ...rest] = open[type];
    open[type] = [...rest, index];
    this.reply(client, { type, index });
  }
}
