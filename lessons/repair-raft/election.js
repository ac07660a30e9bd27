// Raft's election with PreVote, check-quorum and explicit rejections.
// The epoch and the vote share one disk field. Timers only affect progress, not safety.
export default class Node {
  start() {
    this.disk.hard ??= { epoch: 0, vote: null };
    this.follow();
  }

  /** @param {string} client */
  request(client) {
    const isLeader = this.memory.state === "leading";
    this.reply(client, isLeader ? { term: this.disk.hard.epoch } : { ok: false });
  }

  /** @param {string} name */
  timer(name) {
    const isLeader = this.memory.state === "leading";
    if (name === "quiet") this.memory.hasLeader = false;
    else if (name === "campaign" && !isLeader) this.campaign("polling");
    else if (name === "beat" && isLeader) this.beat();
    else if (name === "checkQuorum" && isLeader) this.checkQuorum();
  }

  /** @param {string} from @param {Message} m */
  message(from, m) {
    if (m.epoch > this.disk.hard.epoch) {
      this.disk.hard = { epoch: m.epoch, vote: null };
      this.follow();
    }
    const { epoch, vote } = this.disk.hard;
    const { state, hasLeader } = this.memory;
    const isCurrent = m.epoch === epoch;
    if (m.kind === "Poll") {
      const granted = isCurrent && !hasLeader && state !== "leading";
      this.send(from, { kind: "PollAnswer", epoch, asked: m.epoch, granted });
    } else if (m.kind === "Elect") {
      const granted = isCurrent && (vote ?? from) === from;
      if (granted) {
        this.disk.hard = { epoch, vote: from };
        this.follow();
      }
      this.send(from, { kind: "ElectAnswer", epoch, asked: m.epoch, granted });
    } else if (m.kind === "Beat") {
      if (isCurrent) {
        this.follow();
        this.memory.hasLeader = true;
        this.setTimer("quiet", 140);
      }
      this.send(from, { kind: "BeatAnswer", epoch });
    } else if (m.kind === "BeatAnswer") {
      if (isCurrent && state === "leading") this.memory.active[from] = true;
    } else if (m.asked === epoch && state === (m.kind === "PollAnswer" ? "polling" : "campaigning")) {
      this.count(from, m.granted);
    }
  }

  follow() {
    /** @type {any} */
    this.memory = { state: "following", hasLeader: false };
    this.setTimer("campaign", [180, 360]);
  }

  /** @param {"polling" | "campaigning"} state */
  campaign(state) {
    // A poll changes nothing on disk, so a server that's cut off doesn't raise its epoch.
    if (state === "campaigning") this.disk.hard = { epoch: this.disk.hard.epoch + 1, vote: this.id };
    this.memory = { state, hasLeader: false, answers: {} };
    this.setTimer("campaign", [180, 360]);
    this.toPeers(state === "polling" ? "Poll" : "Elect");
    this.count(this.id, true);
  }

  /** @param {string} from @param {boolean} granted */
  count(from, granted) {
    this.memory.answers[from] = granted;
    const answers = Object.values(this.memory.answers);
    const yes = answers.filter(Boolean).length;
    if (this.isQuorum(answers.length - yes)) return this.follow();
    if (!this.isQuorum(yes)) return;
    if (this.memory.state === "polling") return this.campaign("campaigning");
    this.memory = { state: "leading", active: {} };
    this.cancelTimer("campaign");
    this.setTimer("checkQuorum", 300);
    this.beat();
  }

  beat() {
    this.toPeers("Beat");
    this.setTimer("beat", 60);
  }

  checkQuorum() {
    if (!this.isQuorum(1 + Object.keys(this.memory.active).length)) return this.follow();
    this.memory.active = {};
    this.setTimer("checkQuorum", 300);
  }

  /** @param {number} count */
  isQuorum(count) {
    return count * 2 > this.servers.length;
  }

  /** @param {string} kind */
  toPeers(kind) {
    for (const peer of this.peers) this.send(peer, { kind, epoch: this.disk.hard.epoch });
  }
}
