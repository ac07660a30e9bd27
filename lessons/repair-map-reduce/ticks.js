// Stores which worker has each task, gives a worker the same task if it asks again, and ages the tasks with one timer.
export default class Node {
  start() {
    /** @param {string} type @param {number} index */
    const task = (type, index) => ({ type, index, worker: null, age: 0, isFinished: false });
    this.disk.tasks ??= [task("map", 2), task("map", 1), task("map", 0), task("reduce", 1), task("reduce", 0)];
    this.setTimer("tick", 250);
  }

  timer() {
    for (const task of this.disk.tasks) {
      if (task.worker && !task.isFinished && ++task.age > 3) task.worker = null;
    }
    this.setTimer("tick", 250);
  }

  /**
   * @param {string} client
   * @param {{ kind: string, type?: string, index?: number }} op
   */
  request(client, op) {
    /** @type {{ type: string, index: number, worker: string | null, isFinished: boolean }[]} */
    const tasks = this.disk.tasks;
    const open = tasks.filter(task => !task.isFinished);
    if (op.kind === "finished") {
      for (const task of open) task.isFinished = task.type === op.type && task.index === op.index;
      return this.reply(client, {});
    }
    if (open.length === 0) return this.reply(client, { type: "done" });
    const ready = open.filter(task => task.type === open[0].type);
    const task = ready.find(task => task.worker === client) ?? ready.find(task => !task.worker);
    if (!task) return;
    Object.assign(task, { worker: client, age: 0 });
    this.reply(client, { type: task.type, index: task.index });
  }
}
