// What the lab gives a learner's server, for `tsc`. A server's class has no base class, so these are declared for every object.
interface Object {
  readonly id: string;
  readonly servers: string[];
  readonly peers: string[];
  readonly memory: Record<string, any>;
  readonly disk: Record<string, any>;
  send(to: string, message: { kind: string; [field: string]: unknown }): void;
  reply(client: string, reply: object): void;
  setTimer(name: string, ms: number | [number, number]): void;
  cancelTimer(name: string): void;
}

/** A client's request. Its contract decides which fields it has. */
type Op = { id: number; kind: string; key: string; value: string; order: string; item: string; amount: number };
/** A message between servers. */
type Message = { kind: string; [field: string]: any };
