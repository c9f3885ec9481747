import type { Lab, OperationRow, Service, WrittenAction } from "./netsplit.js";

/**
 * Runs a test once for each seed. `scenario` is the id of a built-in scenario such as `raft/play`, the text of a scenario file, or
 * a link. Return or await the result.
 *
 * It rejects if an option is invalid, if a call of the cluster fails, if a property is violated or stays undecided, if the test
 * could not have failed, or if it throws. The message gives the seed, the time, the service's status, the actions, the last
 * events and messages, the nodes' fields and a link to that moment. A violation or a failed wait under random faults is
 * shrunk first.
 */
export function simulate(scenario: string, options: Options, test: (cluster: Cluster) => unknown): Promise<void>;
export function simulate(scenario: string, test: (cluster: Cluster) => unknown): Promise<void>;

export interface Options {
  /** Runs the test with this many seeds, from 1 or from `firstSeed` onward. The default is seed 1, or the own seed of a link or a file. */
  seeds?: number;
  /** Runs only this seed, whatever `seeds` says. `NETSPLIT_SEED` and `NETSPLIT_SEEDS` override both. */
  seed?: number | bigint | string;
  /** The seed to start with. `"fresh"` takes a random one, and prints it. `NETSPLIT_FIRST_SEED` overrides it. */
  firstSeed?: number | bigint | "fresh" | (string & {});
  /** Starts further seeds for this much real time, such as `"10 min"`, or until all `seeds` have run. `NETSPLIT_TIME_BUDGET` overrides both. */
  timeBudget?: string;
  /** The states that the nodes of `file` must mark as reached, each in at least one seed. */
  mustReach?: readonly string[];
  /** The folder that gets a failure as an HTML file, with its report, pictures and link. `NETSPLIT_FAILURE_FOLDER` overrides it. */
  failureFolder?: string;
  /** A playground's size as its Setup counts it, such as the number of Raft servers, lock nodes or regions. */
  size?: number;
  /** The number of all nodes that are not clients. */
  servers?: number;
  clients?: number;
  /** With `false`, a playground has no requests or events besides those of the test. */
  traffic?: boolean;
  /** A value is a number, a switch, a time such as `"5 s"`, or the name of a choice. */
  settings?: Record<string, number | boolean | string>;
  /** The ids of rules to break. */
  broken?: readonly string[];
  /** The ids of rules to make correct, which the link or the scenario breaks. */
  fixed?: readonly string[];
  /** The code that the servers of an exercise run, instead of that in the scenario or the link. */
  code?: string;
  /** The name of a file from `loadProgram`, which the servers of `own/play` or of a link then run. */
  file?: string;
  /** Any value that has a JSON form. Each server of the `file` gets it at its start, and links have it too. */
  config?: unknown;
  /** Conditions on the fields that the servers of `file` or `code` show, by name. Each must be true after every step. */
  invariants?: Record<string, Invariant>;
  /** The time that your node gets after the last fault, such as `"30 s"`. The default is 10 s for requests, and 3 s for the rest. */
  recovery?: string;
  /** The time for which a client waits for a reply of your node, such as `"3 s"`. The default is 1 s. */
  replyTimeout?: string;
  /** The ids of properties that may be violated or undecided without failing the test. */
  allow?: readonly string[];
  /** The address of the lab that links open. The default is `http://127.0.0.1:8080/`. */
  base?: string;
}

/**
 * It gets the shown fields of each running or paused server, with the server's name as `id`. It returns true, or else false or its
 * reason. The test fails if it reads a field that no server ever shows.
 */
// biome-ignore lint/suspicious/noExplicitAny: Only the test knows the fields.
export type Invariant = (servers: any[]) => boolean | string;

/** The result of a request, as its client sees it. */
export interface Reply extends OperationRow {
  /** `unknown` means that the client gave up, and that the request may still take effect. */
  outcome: "ok" | "fail" | "unknown";
  /** The seconds from the request to its result. */
  latency: number;
}

/**
 * `disk` is a slow disk, and `skew` a jump of a wall clock. A test gets the last four kinds only by naming them: `wipe` is a crash
 * that loses the disk, `drift` makes clocks up to 50 % too slow or too fast, `retry` lets a client of your own node send an update
 * again, and `full_disk` makes writes fail.
 */
export type Fault =
  | "crash"
  | "pause"
  | "partition"
  | "loss"
  | "delay"
  | "duplicate"
  | "disk"
  | "skew"
  | "traitor"
  | "wipe"
  | "drift"
  | "retry"
  | "full_disk";

/** A time is in seconds, and a node is its name. Null stands for no node, or for a stored key without a value. */
export type FieldValue = number | boolean | string | null | (string | number)[];

/**
 * One run of a test. Simulated time passes only in the members that return a promise, and is written as in `"150 ms"` or `"2 s"`.
 * A node is given by its name, such as `S1`, `client 2` or `Virginia`, or by a role. A role always means a running node.
 */
export interface Cluster {
  /** Lets this much time pass. */
  run(time: string): Promise<void>;
  /**
   * Runs until a condition such as `service = up` is true, and gives the seconds that this took. It fails if the time runs out.
   * To count from now on, write `new event raft.becomes-leader` or `2 new operations ok`.
   */
  within(time: string, condition: string): Promise<number>;
  /** Lets this much time pass, and fails as soon as the condition is false. */
  throughout(time: string, condition: string): Promise<void>;
  /** Waits up to a minute for a running node with this role, and gives its name. Of several, it takes the first of `all`. */
  one(role: string): Promise<string>;
  /**
   * Sends a request such as `put x 7`, and waits up to a minute for its result. That result may be a failure. The first client
   * asks, unless `client` names another. `of` is the server that is asked first.
   */
  ask(request: string, options?: { client?: string; of?: string }): Promise<Reply>;
  /**
   * Gives a server of the `file` a command, which is any value that has a JSON form, and waits up to a minute for the answer. It
   * follows redirects, and fails at a refusal.
   */
  command<Answer = unknown>(server: string, command: unknown): Promise<Answer>;
  /**
   * Lets this much time pass under random faults that the system claims to survive, or only under the named kinds. Then it repairs
   * everything, and gives the number of faults of each kind that took effect. The seed decides the faults. The name `default`
   * stands for all kinds that need no naming, and `drift 5 %` sets a lower bound on the drift.
   */
  nemesis(time: string, kinds?: readonly (Fault | "default" | `drift ${number} %`)[]): Promise<Record<Fault, number>>;

  /** Crashes a node, which loses all but its disk. */
  crash(node: string): void;
  /** Restarts a crashed node with its disk. */
  restart(node: string): void;
  /** Pauses a node. Its messages and timers wait. */
  pause(node: string): void;
  /** Resumes a paused node. */
  resume(node: string): void;
  /** Cuts these nodes off from all others, including clients. Earlier partitions stay. */
  partition(...nodes: string[]): void;
  partition(nodes: readonly string[]): void;
  /** Ends all partitions. */
  heal(): void;
  /** Performs any action of a scenario file, as an object or as its TOML. */
  act(action: WrittenAction | (string & {})): void;
  /** Adds a local event to a process of `clock`, and returns its number for `order`. */
  event(process: string): number;
  /** Sends a message between two processes of `clock`, and returns the number of the sending event. */
  send(from: string, to: string): number;

  /** The seed of this run. Above 2^53, only `lab.seed()` is exact. */
  readonly seed: number;
  /** The names of the running nodes with this role. Those with the highest term come first. */
  all(role: string): string[];
  /** A node's field, by its name in conditions: `field<number>("S1", "term")`. */
  field<T extends FieldValue = FieldValue>(node: string, field: string): T;
  /** What the clients get now, and why. */
  service(): Service;
  /** The causal relation of event `a` to event `b`. It comes from the run's messages, whatever the nodes' clocks say. */
  order(a: number, b: number): "before" | "after" | "concurrent" | "same";
  /** The address that opens this moment in the lab. */
  link(): string;
  /**
   * The whole lab, for logs, messages and pictures. Its calls return their errors, so pass each result to `unwrap`.
   *
   * The run of a program file records nothing until you read this, call `link` or the test fails. It is then played again.
   */
  readonly lab: Lab;
}
