export default class Node {
  start() {
    // queue[0] holds the lock, and the others wait for it.
    this.disk.lock ??= { queue: [], lastId: {} };
  }

  request(client, op) {
    const { queue, lastId } = this.disk.lock;
    const isNew = op.id > (lastId[client] ?? 0);
    if (isNew) {
      lastId[client] = op.id;
      if (op.kind === "acquire") queue.push(client);
      else queue.shift();
    }

    // The first reply could have been lost, so repeated requests get one too.
    if (op.kind === "release" || queue[0] === client) {
      this.reply(client, { ok: true });
    }
    if (op.kind === "release" && queue.length > 0) {
      this.reply(queue[0], { id: lastId[queue[0]], ok: true });
    }
  }
}
