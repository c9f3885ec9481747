/** Runs the tasks of an exploration in web workers, one for each CPU. */

import { startWorker } from "../../base/download/files.ts";
import type { Exploration } from "../../netsplit.js";
import type { AllowedCode, FromWorker } from "./worker.ts";

/** Every worker has its own wasm memory, and the main thread must keep up with all reports. */
const WORKERS_MAX = 32;
/** A worker that runs code has up to ten wasm memories, and a tab gets only about a hundred. */
const WORKERS_WITH_CODE_MAX = 6;

/** `unavailable`: no worker could start. `failure`: a worker trapped, with the error's text. */
export type Outcome = "ended" | "stopped" | "unavailable" | { failure: string };

export class Pool {
  /** Resolves once all workers are told to end. */
  readonly outcome: Promise<Outcome>;
  #resolve: (outcome: Outcome) => void = () => {};
  /** Each worker's number of unanswered tasks; null until it is ready. */
  readonly #tasks: Map<Worker, number | null> = new Map();

  /** @param queue the most unanswered tasks of one worker */
  constructor(
    private readonly exploration: Exploration,
    private readonly queue: number,
    private readonly code: AllowedCode | null,
  ) {
    this.outcome = new Promise((resolve) => (this.#resolve = resolve));
    // A search can be over before its first task, for example at depth 1.
    if (exploration.progress().end) this.#end("ended");
    else this.#startAll();
  }

  /** The number of workers, including those that are starting. */
  get size() {
    return this.#tasks.size;
  }

  stop() {
    this.#end("stopped");
  }

  #startAll() {
    this.exploration.recall();
    const query = this.exploration.query();
    const cpus = Math.min(navigator.hardwareConcurrency || 1, this.code ? WORKERS_WITH_CODE_MAX : WORKERS_MAX);
    for (let n = 0; query.ok && n < cpus; n++) this.#start(query.value);
    if (this.size === 0) this.#end("unavailable");
  }

  #start(query: Uint8Array) {
    const worker = startWorker();
    if (!worker) return;
    this.#tasks.set(worker, null);
    worker.onmessage = ({ data }) => this.#receive(worker, data);
    worker.onerror = (event) => {
      event.preventDefault();
      this.#lose(worker, event.message);
    };
    if (this.code) worker.postMessage(this.code);
    worker.postMessage(query);
  }

  #receive(worker: Worker, message: FromWorker) {
    if (!this.#tasks.has(worker)) return;
    if ("failure" in message) return this.#lose(worker, message.failure);
    this.#tasks.set(worker, (this.#tasks.get(worker) ?? 1) - 1);
    if ("report" in message) {
      const taken = this.exploration.report(message.report);
      if (!taken.ok) return this.#end({ failure: taken.error.message });
      if (taken.value) return this.#end("ended");
    }
    this.#fill();
  }

  /** Hands out tasks, to the workers with the fewest first. */
  #fill() {
    for (let held = 0; held < this.queue; held++) {
      for (const [worker, tasks] of this.#tasks) {
        if (tasks !== held) continue;
        const task = this.exploration.nextTask();
        if (!task) return;
        worker.postMessage(task, [task.buffer]);
        this.#tasks.set(worker, tasks + 1);
      }
    }
  }

  /** The search goes on without a worker that cannot start. A task that traps would trap in every worker. */
  #lose(worker: Worker, failure: string) {
    if (this.#tasks.get(worker) !== null) return this.#end({ failure });
    worker.terminate();
    this.#tasks.delete(worker);
    if (this.size === 0) this.#end("unavailable");
  }

  #end(outcome: Outcome) {
    for (const worker of this.#tasks.keys()) worker.terminate();
    this.#tasks.clear();
    this.#resolve(outcome);
  }
}
