export default class Node {
  // Called when the server starts, and again after every crash.
  start() {
  }

  // op is one of these:
  //   { id: 1, kind: "acquire" }
  //   { id: 2, kind: "release" }
  request(client, op) {
    // TODO: This gives the lock to every client that asks.
    this.reply(client, { ok: true });
  }
}
