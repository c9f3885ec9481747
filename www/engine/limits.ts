/** The limits of one node. They count work and bytes, never real time, so a node halts at the same step on every machine. */

export const LIMITS = {
  /** Polls of the interrupt handler per step. QuickJS polls after 10,000 jumps and calls. */
  polls: 200,
  /** Promise jobs per step. */
  jobs: 20_000,
  /** The size of the wasm's memory, of which QuickJS itself takes about 6 MB. */
  memoryBytes: 32 << 20,
  stackBytes: 64 << 10,
  /** Pending timers, including those of calls. */
  timers: 10_000,
  /** Messages and saves per step. */
  messages: 1_000,
  /** Log lines per step. */
  logLines: 200,
  /** The length at which a log line or an error's message is cut. */
  textLength: 1_000,
  /** Characters of JSON in one body, saved value or set of shown fields. */
  valueLength: 65_536,
  /** Characters of JSON in all values of one step. */
  stepLength: 1 << 20,
};

/** The kinds of limit. Their failures have no message, because the lab explains them in the reader's language. */
export type Limit = "time" | "memory" | "stack" | "messages" | "log" | "size";

/** The reason why a node halts. `line` and `column` count from 1. */
export type Failure = { kind: Limit | "syntax" | "thrown"; message?: string; line?: number; column?: number };

/** The file name of the user's code in stack traces. */
export const CODE_FILE = "node.js";
