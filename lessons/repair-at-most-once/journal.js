// An append-only journal. Each write is one record on disk, and a restart replays them all.
// The journal is split into segments, because a field of the disk has a size limit.
const SEGMENT_LENGTH = 16;

export default class Node {
  start() {
    /** @type {any} */
    this.memory = { table: {}, applied: {}, records: 0 };
    for (let i = 0; this.disk[`segment${i}`]; i++) {
      for (const record of this.disk[`segment${i}`]) this.apply(record);
    }
  }

  /** @param {string} client @param {Op} op */
  request(client, op) {
    const { table, applied, records } = this.memory;
    if (op.kind === "get") return this.reply(client, { value: table[`/${op.key}`] ?? "" });
    if (op.id > (applied[client] ?? 0)) {
      const field = `segment${Math.floor(records / SEGMENT_LENGTH)}`;
      const record = { client, op };
      this.disk[field] = [...(this.disk[field] ?? []), record];
      this.apply(record);
    }
    this.reply(client, {});
  }

  /** @param {{ client: string, op: Op }} record */
  apply({ client, op }) {
    const { table, applied } = this.memory;
    const key = `/${op.key}`;
    table[key] = op.kind === "put" ? op.value : (table[key] ?? "") + op.value;
    applied[client] = op.id;
    this.memory.records += 1;
  }
}
