/**
 * Finds the deadlocks that Go does not report, because one goroutine still reads the input or has a timer.
 *
 * A request without a reply is the reason to look at the goroutines. The server halts only if nothing could release a lock that one of
 * them waits for. Any other wait may still end, so it is only shown.
 */

import type { Failure } from "../limits.ts";
import { describeWaits, goroutinesIn } from "./traces.ts";

/** The time without a reply after which the goroutines are examined. It doubles each time, because that copies the whole memory. */
const PATIENCE_US = { first: 2_000_000, most: 16_000_000 };

export class Stalls {
  /** The time of each client's request that has no reply, oldest first. */
  readonly #unanswered: Map<string, number> = new Map();
  /** The number of the program's own requests without a reply. */
  #awaited = 0;
  #patienceUs = PATIENCE_US.first;

  onRequest(client: string, id: unknown, nowUs: number) {
    this.#unanswered.set(`${client} ${id}`, nowUs);
  }

  /** A request has been answered or forwarded. */
  onReply(client: string, id: unknown) {
    this.#unanswered.delete(`${client} ${id}`);
  }

  onCall() {
    this.#awaited += 1;
  }

  onResult() {
    this.#awaited = Math.max(0, this.#awaited - 1);
  }

  isDue(nowUs: number) {
    const [oldestUs = nowUs] = this.#unanswered.values();
    return nowUs - oldestUs >= this.#patienceUs;
  }

  /** Returns a deadlock, or else the places at which goroutines wait. */
  examine(traces: string[], hasTimer: boolean): Failure | string {
    this.#unanswered.clear();
    this.#patienceUs = Math.min(2 * this.#patienceUs, PATIENCE_US.most);
    const waiting = goroutinesIn(traces).filter(({ state }) => state !== "IO wait");
    const locked = waiting.filter(({ state }) => /^sync\.(RW)?Mutex/.test(state));
    const mayBeReleased = waiting.length > locked.length && (hasTimer || this.#awaited > 0);
    if (locked.length === 0 || mayBeReleased) return describeWaits(waiting);
    // A goroutine that is stuck in a send often holds the lock, but is too rare to be among the most frequent places.
    const senders = waiting.filter(({ state }) => state === "chan send");
    return { kind: "deadlock", message: [senders, locked].map(describeWaits).filter(Boolean).join(", ") };
  }
}
