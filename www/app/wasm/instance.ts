/**
 * Loads the wasm, opens runs in it and detects crashes.
 *
 * Panics are reported wherever they occur: in a call, an async task or a finalizer. Lab methods never throw, so any exception
 * from one is a trap. Either kills the instance: the failure is reported once, further calls are blocked, pending promises are
 * rejected, and callers unwind with {@link Stopped}.
 */

import type { Attempt } from "../../base/download/attempt.ts";
import { type Glue, loadWasm } from "../../base/download/files.ts";
import { gluePath, type Module } from "../../base/download/modules.ts";
import { labTexts, language } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import type {
  Engine,
  Exploration,
  ExploreOptions,
  HistoryFile,
  HistoryOptions,
  Lab,
  Lang,
  PanicReport,
  ProgramFile,
  Result,
  TraceFile,
  TraceOptions,
  VerifyOptions,
} from "../../netsplit.js";

export type Source = Parameters<typeof Lab.open>[0];

export type OnTrap = (error: unknown, report: PanicReport | null) => void;

/** The calls that only the full module has; see the feature `tools` of `src/browser/web/`. A Lab's own tools need `Wasm.withTools`. */
type ToolCall =
  | "scenarios"
  | "course"
  | "interview"
  | "scenarioPicture"
  | "explore"
  | "openFinding"
  | "readScenario"
  | "verifyScenario"
  | "beginTrace"
  | "isHistory"
  | "beginHistory"
  | "checkPattern"
  | "matchPattern";

/** The full module reads lesson files, and so does that of the main systems. */
export type LessonReader = Pick<Instance, "readScenario">;
export type Tools = Pick<Instance, ToolCall | "isAlive">;
export type Basics = Omit<Instance, ToolCall>;

/** Unwinds the page's code after a trap. Never shown to the user. */
export class Stopped extends Error {}

/** One instance of the wasm. */
export class Instance {
  /** @param again the number of the module's instance */
  constructor(
    glue: Glue,
    readonly module: Module,
    again: number,
    onTrap: OnTrap,
  ) {
    this.#glue = glue;
    this.path = gluePath(module, again);
    this.#onTrap = onTrap;
    glue.onPanic((report) => this.#panicked(report));
    addEventListener("error", this.#escaped);
  }

  #glue;
  /** The path of its glue in the site. */
  readonly path;
  #onTrap;
  /** Set after a trap. The instance must not be called again. */
  #stopped = false;
  /** A panic was reported, and its trap is still unwinding. */
  #falling = false;
  /** Reject functions of the pending promises. */
  #owed: Set<(reason: unknown) => void> = new Set();
  /** The labs that `open` has returned. */
  #labs: WeakSet<Lab> = new WeakSet();

  /** Loads a module. `again` is 0 for its first instance; every other number is an instance of its own. */
  static async load(module: Module, again: number, attempt: Attempt, onTrap: OnTrap) {
    return new Instance(await loadWasm(module, again, attempt), module, again, onTrap);
  }

  /** False after a trap. */
  get isAlive() {
    return !this.#stopped;
  }

  /** Passes the current language's texts to the wasm. */
  learn() {
    const code = language();
    if (code !== "en") this.#guard(() => this.#glue.addLanguage(code, labTexts()));
  }

  /** Passes the texts of a system's algorithm to the wasm. */
  learnAlgorithm(lang: Lang, texts: Record<string, string>) {
    this.#guard(() => this.#glue.learnAlgorithm(lang, texts));
  }

  /** Sets the engine for the runs that are opened from now on. */
  setEngine(engine: Engine) {
    this.#guard(() => this.#glue.setEngine(engine));
  }

  /** Supplies a file to the runs that are opened from now on. A module that runs no programs lacks this call. */
  setProgramFile(name: string, file: ProgramFile) {
    this.#guard(() => this.#glue.setProgramFile?.(name, file));
  }

  /** The built-in scenarios. */
  scenarios() {
    return this.#guard(() => this.#glue.scenarios(language()));
  }

  /** The tracks and the playgrounds. */
  course() {
    return this.#guard(() => this.#glue.course(language()));
  }

  /** The interview questions, in their groups. */
  interview() {
    return this.#guard(() => this.#glue.interview(language()));
  }

  /** A card's picture as SVG. The call plays the scenario. */
  scenarioPicture(id: string, kind: "teaser", theme: "light" | "dark") {
    return this.#guard(() => this.#glue.scenarioPicture(id, kind, theme, language()));
  }

  /** A random seed. */
  freshSeed() {
    return this.#guard(() => this.#glue.freshSeed());
  }

  /** Opens a run. An invalid source returns an error and does not throw. */
  open(source: Source): Result<Lab> {
    const opened = this.#guard(() => this.#glue.Lab.open(source, { lang: language() }));
    if (!opened.ok) return opened;
    const lab = this.#guarded(opened.value);
    this.#labs.add(lab);
    return { ok: true, value: lab };
  }

  owns(lab: Lab) {
    return this.#labs.has(lab);
  }

  /** Prepares a search of a lab's run. */
  explore(lab: Lab, options: ExploreOptions): Result<Exploration> {
    const made = lab.explore(options);
    return made.ok ? { ok: true, value: this.#guarded(made.value) } : made;
  }

  /** Opens the finding of a search in a lab of its own. */
  openFinding(exploration: Exploration): Result<Lab> {
    const opened = exploration.open();
    return opened.ok ? { ok: true, value: this.#guarded(opened.value) } : opened;
  }

  /** Reads a scenario file into a plan that carries its lesson. */
  readScenario(name: string, text: string) {
    return this.#guard(() => this.#glue.readScenario(name, text));
  }

  /** Plays a scenario file's steps and checks its expectations. */
  verifyScenario(name: string, text: string, options: VerifyOptions) {
    return this.#guard(() => this.#glue.verifyScenario(name, text, options));
  }

  /** Starts importing a trace file. */
  beginTrace(options: TraceOptions): Result<TraceFile> {
    const begun = this.#guard(() => this.#glue.TraceFile.begin(options));
    return begun.ok ? { ok: true, value: this.#guarded(begun.value) } : begun;
  }

  /** Whether a file that starts with these bytes is a history. */
  isHistory(start: Uint8Array) {
    return this.#guard(() => this.#glue.HistoryFile.recognizes(start));
  }

  /** Starts reading a history file. */
  beginHistory(options: HistoryOptions): Result<HistoryFile> {
    const begun = this.#guard(() => this.#glue.HistoryFile.begin({ ...options, lang: language() }));
    return begun.ok ? { ok: true, value: this.#guarded(begun.value) } : begun;
  }

  /** Validates a trace pattern. */
  checkPattern(which: "parser" | "delimiter", pattern: string) {
    return this.#guard(() => this.#glue.checkPattern(which, pattern, language()));
  }

  /** Tests an event against an event pattern. Both are JSON texts or plain objects. */
  matchPattern(pattern: string | object, event: string | object) {
    return this.#guard(() => this.#glue.matchPattern(pattern, event, { lang: language() }));
  }

  /** Wraps every method to detect traps. */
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

  /** Wraps a promise so that it rejects if the instance crashes. */
  #owe(promise: Promise<unknown>): Promise<unknown> {
    const owed = new Promise((resolve, reject) => {
      this.#owed.add(reject);
      promise.then(
        (value) => {
          this.#owed.delete(reject);
          resolve(value);
        },
        (error) => this.#stop(error),
      );
    });
    // The caller gets the rejection.
    tracked(owed).catch(() => {});
    return owed;
  }

  /** Runs inside the panic hook, so it must not call the wasm. */
  #panicked(report: PanicReport) {
    this.#falling = true;
    this.#stop(new Error(report.message), report);
  }

  /** Handles uncaught traps from the wasm's own async tasks. */
  #escaped = (event: ErrorEvent) => {
    const { error } = event;
    if (!(error instanceof WebAssembly.RuntimeError)) return;
    const glue = /(?:netsplit|modules\/\w+)\.js(?:\?again=\d+)?/.exec(error.stack ?? "");
    if (!this.#falling && glue && glue[0] !== this.path) return;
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
