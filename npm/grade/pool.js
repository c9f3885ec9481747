// Grades solutions in worker threads. The engine does not count time in built-in functions, so only ending a thread stops all code.

import { once, setMaxListeners } from "node:events";
import { Worker } from "node:worker_threads";
import { passedCount } from "../../www/app/code/points.ts";

/** The number of tests that the starting code passes with the solutions' seeds. It is 0 if there is a `problem`. */
export async function measureBaseline({ source, code }, settings) {
  const thread = new Thread(source, settings);
  const { tests = [], problem } = await thread.ask({ code, firstSeed: settings.firstSeed });
  await thread.end();
  return { passed: passedCount(tests), problem };
}

/** Gives each solution its `result`, and either its `tests` or the `reason` why it has none. */
export async function gradeAll(source, solutions, settings) {
  setMaxListeners(settings.jobs, settings.signal);
  const waiting = [...solutions];
  const work = async () => {
    const thread = new Thread(source, settings);
    for (let solution = waiting.shift(); solution; solution = waiting.shift()) {
      if (!solution.result) Object.assign(solution, await grade(thread, solution.code, settings));
      if (!settings.signal.aborted) settings.onGraded(solution);
    }
    await thread.end();
  };
  await Promise.all(Array.from({ length: settings.jobs }, work));
}

async function grade(thread, code, { firstSeed, base }) {
  const { passed, tests, problem } = await thread.ask({ code, firstSeed });
  if (problem) return { result: "not graded", reason: problem };
  for (const [test, { failure }] of tests.entries()) {
    if (!failure) continue;
    const { link, ...shortest } = await thread.ask({ code, test, seed: failure.seed });
    Object.assign(failure, shortest, { link: link && base + link });
  }
  return { result: passed ? "passed" : "failed", tests };
}

/** A worker that starts when it is needed, and is replaced after any problem. */
class Thread {
  #worker = null;
  #source;
  #settings;

  constructor(source, settings) {
    this.#source = source;
    this.#settings = settings;
  }

  /** The worker's answer, or a sentence as `problem`. */
  async ask(request) {
    const { signal, seconds } = this.#settings;
    const control = new AbortController();
    const stop = () => control.abort();
    const timer = setTimeout(stop, seconds * 1000);
    signal.addEventListener("abort", stop);
    try {
      signal.throwIfAborted();
      this.#worker ??= new Worker(new URL(import.meta.url), { workerData: this.#source }).on("error", () => {});
      this.#worker.postMessage(request);
      return (await once(this.#worker, "message", { signal: control.signal }))[0];
    } catch (error) {
      await this.end();
      if (signal.aborted) return { problem: "Grading was interrupted." };
      return { problem: control.signal.aborted ? `It was stopped after ${seconds} s. --timeout allows more.` : error.message };
    } finally {
      clearTimeout(timer);
      signal.removeEventListener("abort", stop);
    }
  }

  async end() {
    await this.#worker?.terminate();
    this.#worker = null;
  }
}
