/**
 * The way to the wasm: loads it, opens runs in it, and notices when it stops.
 *
 * A panic reports itself, wherever it happens: in a call, in a later slice of a promise, in a finalizer. Every call of a Lab
 * is total, so whatever is thrown by one is a trap, too. After either that instance is lost: it is reported once, no call
 * reaches it any more, the promises that it owes end, and callers unwind with {@link Stopped}. A fresh instance is a fresh
 * import of the glue, under an address of its own.
 */

import type { Lab, PanicReport, Result, TraceFile, TraceOptions } from "../netsplit.js";
import { labTexts, language } from "../ui/language.ts";

type Glue = typeof import("../netsplit.js");

export type Source = Parameters<typeof Lab.open>[0];

export type OnTrap = (error: unknown, report: PanicReport | null) => void;

/** Thrown through the page's own code after a trap; says nothing new, and is not shown. */
export class Stopped extends Error {}

/** One instance of the wasm. */
export class Core {
  /** @param again which instance it is */
  constructor(glue: Glue, again: number, onTrap: OnTrap) {
    this.#glue = glue;
    this.#again = again;
    this.#onTrap = onTrap;
    glue.onPanic((report) => this.#panicked(report));
    addEventListener("error", this.#escaped);
  }

  #glue;
  #again;
  #onTrap;
  /** After a trap: nothing may be asked of this instance. */
  #stopped = false;
  /** A panic was reported whose trap is still on its way through the page's code. */
  #falling = false;
  /** How to end the promises that are under way. */
  #owed: Set<(reason: unknown) => void> = new Set();

  /** Loads the wasm. `again` is 0 for the first instance; every other number is an instance of its own. */
  static async load(again: number, onTrap: OnTrap) {
    const glue: Glue =
      again === 0 ? await import("../netsplit.js") : await import(new URL(`../netsplit.js?again=${again}`, import.meta.url).href);
    await glue.default();
    const core = new Core(glue, again, onTrap);
    core.learn();
    return core;
  }

  /** Hands the texts of the page's language on to the wasm. */
  learn() {
    const code = language();
    if (code !== "en") this.#guard(() => this.#glue.addLanguage(code, labTexts()));
  }

  /** The built-in scenarios. */
  scenarios() {
    return this.#guard(() => this.#glue.scenarios(language()));
  }

  /** The shelves on which systems offer theirs. */
  shelves() {
    return this.#guard(() => this.#glue.shelves(language()));
  }

  /** A seed that nobody has chosen. */
  freshSeed() {
    return this.#guard(() => this.#glue.freshSeed());
  }

  /** Opens a run. What is wrong with the source is a value, not an exception. */
  open(source: Source): Result<Lab> {
    const opened = this.#guard(() => this.#glue.Lab.open(source, { lang: language() }));
    return opened.ok ? { ok: true, value: this.#guarded(opened.value) } : opened;
  }

  /** Begins to read a file of another program. */
  beginTrace(options: TraceOptions): Result<TraceFile> {
    const begun = this.#guard(() => this.#glue.TraceFile.begin(options));
    return begun.ok ? { ok: true, value: this.#guarded(begun.value) } : begun;
  }

  /** What is wrong with it. */
  checkPattern(which: "parser" | "delimiter", pattern: string) {
    return this.#guard(() => this.#glue.checkPattern(which, pattern, language()));
  }

  /** The same, with every call guarded. */
  #guarded<T extends object>(lab: T): T {
    return new Proxy(lab, {
      get: (target, name) => {
        const member = Reflect.get(target, name, target);
        if (typeof member !== "function") return member;
        return (...args: unknown[]) => this.#guard(() => member.apply(target, args));
      },
    });
  }

  #guard<T>(call: () => T): T {
    if (this.#stopped) throw new Stopped("the lab has stopped");
    let result: T;
    try {
      result = call();
    } catch (error) {
      this.#falling = false;
      this.#stop(error);
      throw new Stopped("the lab stopped", { cause: error });
    }
    // A caller in between swallowed a panic, so this result comes from a dead instance.
    if (this.#stopped) throw new Stopped("the lab stopped");
    return result instanceof Promise ? (this.#owe(result) as T) : result;
  }

  /** The same, which also ends when the instance stops. */
  #owe(promise: Promise<unknown>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#owed.add(reject);
      promise.then(
        (value) => {
          this.#owed.delete(reject);
          resolve(value);
        },
        (error) => this.#stop(error),
      );
    });
  }

  /** Told from within the panic: nothing of the wasm may be called. */
  #panicked(report: PanicReport) {
    this.#falling = true;
    this.#stop(new Error(report.message), report);
  }

  /** What no caller of the page catches: a trap in a task of the wasm's own. */
  #escaped = (event: ErrorEvent) => {
    const { error } = event;
    if (!(error instanceof WebAssembly.RuntimeError)) return;
    const glue = /netsplit\.js(?:\?again=(\d+))?/.exec(error.stack ?? "");
    if (!this.#falling && glue && Number(glue[1] ?? 0) !== this.#again) return;
    this.#falling = false;
    event.preventDefault();
    this.#stop(error);
  };

  #stop(error: unknown, report: PanicReport | null = null) {
    if (this.#stopped) return;
    this.#stopped = true;
    const owed = [...this.#owed];
    this.#owed.clear();
    for (const reject of owed) reject(new Stopped("the lab stopped", { cause: error }));
    this.#onTrap(error, report);
  }
}

/** Keeps {@link Stopped} out of the console: the error screen says what happened. */
export function silenceStopped() {
  addEventListener("error", (event) => event.error instanceof Stopped && event.preventDefault());
  addEventListener("unhandledrejection", (event) => event.reason instanceof Stopped && event.preventDefault());
}
