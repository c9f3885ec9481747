/**
 * Loads the wasm and reads its static data. Also loads the engine for the reader's code, on demand.
 *
 * The page may start with the small module of one system. This is the only place that changes to the full one, when another system
 * or a tool is asked for. A run stays in the instance that opened it, so the change cannot disturb it.
 */

import type { QuickJsEngine } from "../engine/engine.ts";
import type { Course, Lab, ScenarioCard } from "../netsplit.js";
import { completeTexts, language } from "../ui/language.ts";
import { type Basics, Core, type OnTrap, type Tools } from "./core.ts";
import { type Attempt, Download, DownloadError } from "./download.ts";
import { fetchFile, hasFullSize } from "./files.ts";
import { firstModule, type Module, moduleOf } from "./modules.ts";
import { tracked } from "./settled.ts";

/** From `scripts/engine.mjs`: the path of QuickJS's wasm. */
declare const ENGINE_PATH: string;

type Catalogue = { cards: ScenarioCard[]; course: Course };

/** Shows that the reader waits for a job. Resolves to null if the reader gives up. */
type Wait = <T>(job: Promise<T>) => Promise<T | null>;

export class Wasm {
  readonly download = new Download();
  /** The number of attempts to start each module. */
  readonly #attempts: Map<Module, number> = new Map();
  #loading: Promise<void> | null = null;
  /** The instance that opens runs. Null until the wasm has loaded. */
  #core: Core | null = null;
  /** The instance of the small module, whose runs go on after the change. */
  #small: Core | null = null;
  /** The latest instance of the full module, from the start of its download. */
  #full: Promise<Core> | null = null;
  #waiting: Promise<Tools | null> | null = null;
  /** Null before first use. */
  #catalogue: Catalogue | null = null;
  /** Null until the engine has loaded. It outlives a trap. */
  engine: QuickJsEngine | null = null;
  #loadingEngine: Promise<void> | null = null;
  readonly #allowedCode: Set<string> = new Set();

  constructor(
    private readonly onTrap: OnTrap,
    private readonly wait: Wait,
  ) {}

  /** The calls that every module has. Null until the wasm has loaded. */
  get core(): Basics | null {
    return this.#core;
  }

  /** The calls of the full module. Null until {@link loadTools} or {@link useFull} has changed to it. */
  get tools(): Tools | null {
    return this.#core?.module === null ? this.#core : null;
  }

  /** The built-in scenarios. Empty while the wasm loads. */
  get catalogue() {
    return this.#readCatalogue()?.cards ?? [];
  }

  /** The tour and the tracks. Empty while the wasm loads. */
  get course(): Course {
    return this.#readCatalogue()?.course ?? { tour: [], tracks: [] };
  }

  #readCatalogue() {
    const { tools } = this;
    return (this.#catalogue ??= tools && { cards: tools.scenarios(), course: tools.course() });
  }

  /** Follows a change of language. */
  async learn() {
    for (const core of this.#instances) core.learn();
    if (this.tools) this.#catalogue = null;
    else if (this.#small) this.#catalogue = await fetchCatalogue().catch(() => this.#catalogue);
  }

  get #instances() {
    return [...new Set([this.#core, this.#small])].filter((core): core is Core => Boolean(core?.isAlive));
  }

  /**
   * Loads a fresh instance, or joins a load in progress. Rejects only if the browser cannot run it: a failed download waits for a retry.
   * @param needsTools whether a small module would not do
   */
  load(needsTools = false) {
    this.#loading ??= this.#load(needsTools).finally(() => (this.#loading = null));
    return this.#loading;
  }

  async #load(needsTools: boolean) {
    const module = needsTools || this.#full ? null : await firstModule();
    if (this.tools) this.#full = null;
    this.#small = null;
    if (module === null) return this.#use(await this.#fetchFull());
    const lang = language();
    const loadBoth = (attempt: Attempt) => Promise.all([this.#instantiate(module, attempt), fetchCatalogue()]);
    [this.#small, this.#catalogue] = await this.download.run(loadBoth);
    if (lang !== language()) await this.learn();
    this.#use(this.#small);
  }

  /** Whether the present instance opens an address. */
  opens(hash: string) {
    return this.tools !== null || moduleOf(hash) === this.#core?.module;
  }

  /** Downloads the full module without changing to it. */
  async prefetch() {
    await this.#loading;
    return this.#fetchFull();
  }

  #fetchFull() {
    this.#full ??= this.download.run((attempt) => this.#instantiateFull(attempt));
    this.#full.catch(() => (this.#full = null));
    return this.#full;
  }

  /** Changes to the full module as soon as it has arrived. A failed download is tried again. */
  async useFull(): Promise<Tools> {
    await this.#loading;
    if (this.tools) return this.tools;
    if (this.download.hasFailed) this.download.retry();
    const full = await this.#fetchFull();
    if (this.#core !== full) this.#use(full);
    return full;
  }

  /** Like `useFull`, for a reader who waits for it. Resolves to null if the reader gives up. */
  async loadTools() {
    return this.tools ?? (this.#waiting ??= tracked(this.wait(this.useFull())).finally(() => (this.#waiting = null)));
  }

  /** Whether a lab lives in the small module. */
  lacksTools(lab: Lab) {
    return this.#small?.owns(lab) ?? false;
  }

  /** A lab with tools at the same place of the same branch: the given one, or a copy. Call `release` when done with it. */
  async withTools(lab: Lab): Promise<{ lab: Lab; tools: Tools; release(): void } | null> {
    const tools = await this.loadTools();
    if (!tools || !this.lacksTools(lab)) return tools && { lab, tools, release() {} };
    const [link, scenario, { event }] = [lab.link(), lab.scenario()?.id, lab.cursor()];
    const opened = this.core?.open(link.ok ? { link: link.value } : { plan: lab.plan(), ...(scenario && { scenario }) });
    if (!opened?.ok) return null;
    const copy = opened.value;
    copy.setFocus(lab.focus() ?? "first");
    await (link.ok ? copy.arrive() : copy.seekEvent(event));
    return { lab: copy, tools, release: () => tools.isAlive && copy.free() };
  }

  #use(core: Core) {
    this.#core = core;
    if (this.tools) this.#catalogue = null;
    core.learn();
    if (this.engine) core.setEngine(this.engine);
  }

  async #instantiate(module: Module, attempt: Attempt) {
    const again = this.#attempts.get(module) ?? 0;
    this.#attempts.set(module, again + 1);
    const core: Core = await Core.load(module, again, attempt, (error, report) => {
      // An abandoned instance can still trap when its memory is collected.
      if (core === this.#core || core === this.#small) this.onTrap(error, report);
    });
    return core;
  }

  async #instantiateFull(attempt: Attempt) {
    const loading = Promise.all([this.#instantiate(null, attempt), completeTexts()]).then(([core]) => core);
    if (!this.#small) return loading;
    // The open run goes on whatever fails now. Another size means that the host has a newer version, which does not fit this page.
    const core = await loading.catch((error) => (error instanceof DownloadError ? Promise.reject(error) : null));
    if (core && hasFullSize()) return core;
    throw new DownloadError("damaged");
  }

  /** Lets runs that are opened from now on execute exactly this code. Rejects if the engine cannot be loaded. */
  async allowCode(code: string) {
    await this.loadEngine();
    this.#allowedCode.add(code);
  }

  /** Makes all code wait for the reader again. */
  disallowCode() {
    this.#allowedCode.clear();
  }

  allowsCode(code: string) {
    return this.#allowedCode.has(code);
  }

  /** Loads the engine once. After a failure, the next call tries again. */
  async loadEngine() {
    if (!this.engine) await (this.#loadingEngine ??= this.#loadEngine().finally(() => (this.#loadingEngine = null)));
  }

  async #loadEngine() {
    // The wasm comes first, because a browser may never repeat an import that failed for lack of a network.
    const module = await WebAssembly.compile(await (await fetchFile(ENGINE_PATH)).arrayBuffer());
    const { QuickJsEngine } = await import("../engine/engine.ts");
    this.engine = new QuickJsEngine(module, (code) => this.allowsCode(code));
    for (const core of this.#instances) core.setEngine(this.engine);
  }
}

/** A small module knows only its own scenarios, so `scripts/modules.mjs` writes down what the full one answers. */
async function fetchCatalogue(): Promise<Catalogue> {
  const response = await fetchFile(`data/course/${language()}.json`).catch(() => null);
  if (!response?.ok) throw new DownloadError(response?.status ?? "network");
  return response.json().catch(() => Promise.reject(new DownloadError("damaged")));
}
