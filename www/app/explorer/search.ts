/** The explorer as the panel sees it. A search runs in workers, or in slices on the main thread where workers cannot start. */

import { language, t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import type { Counterexample, Explorable, Exploration, Explored, ExploreOptions, Lab, Result } from "../../netsplit.js";
import type { Parts } from "../app.ts";
import type { Wasm } from "../wasm/wasm.ts";
import { type Outcome, Pool } from "./pool.ts";

type App = Parts<"wasm" | "run" | "caption" | "time" | "actions" | "runs">;

export type { Counterexample as Finding, Explorable, ExploreOptions };

export type Progress = Explored & {
  /** States per second in a systematic search, and events per second in a guided one. */
  rate: number;
  /** The time spent searching, without stops. */
  elapsedMs: number;
  /** The number of workers; 0 if the search runs in slices on the main thread. */
  workers: number;
};

/** Interval between progress reports. */
const TOLD_MS = 200;
/**
 * The most unanswered tasks of one worker. Systematic tasks are short, and a worker must outlast a frame of the main thread.
 * A seed takes long, and would delay a finding while it waited in a queue.
 */
const QUEUE = { systematic: 4, guided: 1 };

/** The open run or its copy, in the full module. */
type Searched = NonNullable<Awaited<ReturnType<Wasm["withTools"]>>>;

/** Starts a search of the open run. It is disposed when another run opens. */
export function startSearch(app: App, searched: Searched, options: ExploreOptions): Result<Search> {
  const made = searched.tools.explore(searched.lab, options);
  if (!made.ok) searched.release();
  return made.ok ? { ok: true, value: new Search(app, searched, made.value, options) } : made;
}

export class Search {
  /** `ended`: see `progress.end`. `failed`: see `failure`. */
  state: "running" | "stopped" | "ended" | "failed" | "disposed" = "running";
  progress: Progress;
  /** Why the search failed, as a sentence. */
  failure: string | null = null;
  /** Called for every new state, and for progress about five times a second. */
  onchange: (() => void) | null = null;

  /** The run that was searched, or the one that `open` made. */
  #lab: Lab | null;
  /** Stops the current stretch of searching. */
  #halt = () => {};
  #told: { lang: string; finding: Counterexample | null } | null = null;
  #opened: Promise<{ branch: number; event: number } | null> | null = null;
  readonly #unsubscribe: () => void;

  constructor(
    private readonly app: App,
    private readonly searched: Searched,
    private readonly exploration: Exploration,
    readonly options: ExploreOptions,
  ) {
    this.#lab = app.lab;
    this.progress = { ...exploration.progress(), rate: 0, elapsedMs: 0, workers: 0 };
    this.#unsubscribe = app.on(["open", "failed"], () => this.#isCurrent || this.dispose());
    void this.#run();
  }

  /** The shrunk finding in the page's language, once `progress.end` is `found`. */
  get finding(): Counterexample | null {
    if (this.state !== "ended" || this.progress.end !== "found") return null;
    const lang = language();
    if (this.#told?.lang !== lang) {
      const told = this.exploration.finding(lang);
      this.#told = { lang, finding: told.ok ? told.value : null };
    }
    return this.#told.finding;
  }

  /** Whether `open` adds a branch to the open run. If not, it opens a new run. */
  get opensAsBranch() {
    return this.searched.tools.isAlive && this.exploration.isBranch();
  }

  stop() {
    if (this.state !== "running") return;
    this.#halt();
    this.#conclude("stopped");
  }

  /** Goes on after `stop`. */
  resume() {
    if (this.state !== "stopped") return;
    void this.#run();
    this.#enter("running");
  }

  /**
   * Opens the finding, makes its branch the current one, and moves the cursor to its last event. A second call returns to that
   * branch. A search survives the new run that it opens. Resolves to null if there is no finding, or after reporting an error.
   */
  async open(): Promise<{ branch: number } | null> {
    if (!this.finding || !this.#isCurrent) return null;
    this.#opened ??= this.opensAsBranch ? this.#addBranch() : Promise.resolve(this.#openRun());
    const place = await this.#opened;
    if (!place) this.#opened = null;
    if (!place || !this.#isCurrent) return null;
    if (place.branch !== this.#lab?.cursor().branch) this.app.actions.switchBranch(place.branch);
    await this.app.time.seekEvent(place.event);
    if (!this.#isCurrent) return null;
    this.app.caption.tell("skip-violations");
    return { branch: place.branch };
  }

  dispose() {
    if (this.state === "disposed") return;
    this.#unsubscribe();
    this.#halt();
    if (this.searched.tools.isAlive) this.exploration.free();
    this.searched.release();
    this.#enter("disposed");
  }

  get #isCurrent() {
    return this.searched.tools.isAlive && this.app.lab === this.#lab;
  }

  /** The run's code or file for the workers; null if it has none, or the reader has not allowed it. */
  get #allowedCode() {
    const { engine, files } = this.app.wasm;
    const { code, file } = this.app.lab?.program() ?? {};
    if (file) return { module: files.get(file)?.module, file, go: files.get(file)?.go };
    return code !== undefined && engine?.accepts(code) ? { module: engine.module, code } : null;
  }

  /** Searches until the search ends or is halted. */
  async #run() {
    const pool = new Pool(this.exploration, QUEUE[this.options.method ?? "guided"], this.#allowedCode);
    const slices = new AbortController();
    const began = performance.now() - this.progress.elapsedMs;
    let workers = pool.size;
    const measure = () => {
      workers = pool.size || workers;
      if (this.searched.tools.isAlive) this.#measure(performance.now() - began, workers);
    };
    const timer = setInterval(() => {
      measure();
      this.onchange?.();
    }, TOLD_MS);
    this.#halt = () => {
      this.#halt = () => {};
      clearInterval(timer);
      pool.stop();
      slices.abort();
      measure();
    };
    measure();
    let outcome = await tracked(pool.outcome);
    if (outcome === "unavailable" && !slices.signal.aborted) {
      workers = 0;
      const ran = await this.exploration.run({ signal: slices.signal });
      outcome = ran.ok ? "ended" : { failure: ran.error.message };
    }
    if (slices.signal.aborted) return;
    this.#halt();
    this.#conclude(outcome);
  }

  #measure(elapsedMs: number, workers: number) {
    const explored = this.exploration.progress();
    const done = this.options.method === "systematic" ? explored.states : explored.events;
    this.progress = { ...explored, rate: elapsedMs > 0 ? (done * 1000) / elapsedMs : 0, elapsedMs, workers };
  }

  #conclude(outcome: Outcome) {
    if (typeof outcome === "object") {
      this.failure = t("The search stopped after an error: {error}", { error: outcome.failure });
      return this.#enter("failed");
    }
    this.#enter(this.progress.end ? "ended" : "stopped");
  }

  #enter(state: Search["state"]) {
    this.state = state;
    this.onchange?.();
  }

  async #addBranch() {
    const own = this.app.caption.accept(this.searched.tools.openFinding(this.exploration))?.value;
    const link = own && this.app.caption.accept(own.link())?.value;
    own?.free();
    if (!link) return null;
    const made = await this.app.run.need().graftFinding(link, this.finding?.property ?? null);
    if (!this.#isCurrent) return null;
    this.app.changed("branches");
    return this.app.caption.accept(made)?.value ?? null;
  }

  #openRun() {
    const own = this.app.caption.accept(this.searched.tools.openFinding(this.exploration))?.value;
    if (!own) return null;
    const [plan, scenario, { branch, event }] = [own.plan(), own.scenario()?.id, own.cursor()];
    own.free();
    if (!this.app.runs.openBeside(scenario ? { scenario, plan } : { plan })) return null;
    this.#lab = this.app.lab;
    return { branch, event };
  }
}
