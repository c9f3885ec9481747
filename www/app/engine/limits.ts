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

/** The reason why a node halts. `line` counts from 1. */
export type Failure = {
  kind: Limit | "answer" | "await" | "syntax" | "thrown" | "busy" | "signal" | "deadlock" | "destination";
  message?: string;
  line?: number;
};

/** A failure as the prelude reports it, with the facts that `explain.ts` needs. */
export type Halt = Failure & {
  /** The column in the script, from 1. */
  column?: number;
  /** The code's lines on the stack, innermost first. */
  lines?: number[];
  /** Whether the step had too many messages, saves, timers or log lines. */
  isFlood?: boolean;
  /** The field that the code read from a promise. */
  field?: string;
};

/** The file name of the user's code in stack traces. */
export const CODE_FILE = "node.js";

/** What `awaits.ts` tells the prelude about the code. */
export type Hints = {
  /** The fields that the code itself stores in promises, as in `promise.isDone = true`. */
  ownFields: string[];
  /** The first and last lines of endless loops, and of sleeps that nothing waits for. */
  runaways: [number, number][];
  /** The lines of each word in quotes. A key begins with a quote, so that none is inherited. */
  quoted: Record<string, number[]>;
};
