/**
 * Loads the wasm and reads its static data. Also loads the engine for the reader's code, on demand.
 *
 * The page may start with the small module of one system. This is the only place that loads further modules: another system's
 * while the full one is far off, and the full one for a tool. A run stays in the instance that opened it, so no change disturbs it.
 */

import { type Attempt, DownloadError } from "../../base/download/attempt.ts";
import { Download } from "../../base/download/download.ts";
import { bytesOf, fetchFile, hasOwnSize } from "../../base/download/files.ts";
import { firstModule, isFullStored, type Module, SHARED_MODULE } from "../../base/download/modules.ts";
import { addTexts, language } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import type { Course, Lab, Lang, ScenarioCard } from "../../netsplit.js";
import type { LoadedFile } from "../engine/compiled/file.ts";
import type { QuickJsEngine } from "../engine/engine.ts";
import { type Basics, Instance, type LessonReader, type OnTrap, type Tools } from "./instance.ts";

/** From `scripts/site/engine.mjs`: the path of QuickJS's wasm. */
declare const ENGINE_PATH: string;

type Catalogue = { cards: ScenarioCard[]; course: Course };

/** Shows that the reader waits for a job. Resolves to null if the reader gives up. */
type Wait = <T>(job: Promise<T>) => Promise<T | null>;

/** The module that the reader waits for. */
type Waiting = { module: Module; isLoaded: Promise<boolean>; controller: AbortController };

export class Wasm {
  readonly download = new Download();
  /** The number of attempts to start each module. */
  readonly #attempts: Map<Module, number> = new Map();
  #loading: Promise<void> | null = null;
  /** The full instance after the change to it, and before that the open run's. Null until the wasm has loaded. */
  #instance: Instance | null = null;
  /** The instances of small modules, whose runs go on after the change. */
  readonly #small: Map<Module, Instance> = new Map();
  /** The latest instance of the full module, from the start of its download. */
  #full: Promise<Instance> | null = null;
  /** The part of the full module that has arrived, from 0 to 1. */
  #fullPart = 0;
  #waiting: Waiting | null = null;
  /** Null before first use. */
  #catalogue: Catalogue | null = null;
  /** Null until the engine has loaded. It outlives a trap. */
  engine: QuickJsEngine | null = null;
  #loadingEngine: Promise<void> | null = null;
  readonly #allowedCode: Set<string> = new Set();
  /** The program files that may run, by the names that plans have for them. */
  readonly files: Map<string, LoadedFile> = new Map();

  constructor(
    private readonly onTrap: OnTrap,
    private readonly wait: Wait,
  ) {}

  /** The calls that every module has. Null until the wasm has loaded. */
  get instance(): Basics | null {
    return this.#instance;
  }

  /** The calls of the full module. Null until {@link loadTools} or {@link useFull} has changed to it. */
  get tools(): Tools | null {
    return this.#instance?.module === null ? this.#instance : null;
  }

  /** The built-in scenarios. Empty while the wasm loads. */
  get catalogue() {
    return this.#readCatalogue()?.cards ?? [];
  }

  /** The scenarios that lists and counts show. The others open only by their address. */
  get listed() {
    const { unlisted } = this.course;
    return this.catalogue.filter(({ id }) => !unlisted.includes(id));
  }

  /** The tracks and the playgrounds. Empty while the wasm loads. */
  get course(): Course {
    return this.#readCatalogue()?.course ?? { tour: [], tracks: [], playgrounds: [], unlisted: [], replaced: [] };
  }

  #readCatalogue() {
    const { tools } = this;
    return (this.#catalogue ??= tools && { cards: tools.scenarios(), course: tools.course() });
  }

  /** Follows a change of language. */
  async learn() {
    for (const instance of this.#instances) instance.learn();
    if (this.tools) this.#catalogue = null;
    else if (this.#small.size > 0) this.#catalogue = await fetchCatalogue().catch(() => this.#catalogue);
  }

  /** Passes the texts of a system's algorithm to the instance in which a lab lives. */
  learnAlgorithm(lab: Lab, lang: Lang, texts: Record<string, string>) {
    (this.#smallOwnerOf(lab) ?? this.#instance)?.learnAlgorithm(lang, texts);
  }

  get #instances() {
    return [...new Set([this.#instance, ...this.#small.values()])].filter((instance): instance is Instance =>
      Boolean(instance?.isAlive),
    );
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
    // After a trap, one instance must open the saved runs of all systems.
    const module = needsTools || this.#full || this.#small.size > 1 ? null : await firstModule();
    if (this.tools) this.#full = null;
    this.#small.clear();
    if (module === null) return this.#use(await this.#fetchFull());
    const lang = language();
    const loadBoth = (attempt: Attempt) => Promise.all([this.#instantiate(module, attempt), fetchCatalogue()]);
    const [small, catalogue] = await this.download.run(loadBoth);
    this.#small.set(module, small);
    this.#catalogue = catalogue;
    if (lang !== language()) await this.learn();
    this.#use(small);
  }

  /** The instance that opens a module's runs, if one has loaded. */
  instanceFor(module: Module): Basics | null {
    return this.tools ? this.#instance : (this.#small.get(module) ?? null);
  }

  /** Lets {@link instance} open further runs like this lab's. Returns the lab's module. */
  follow(lab: Lab): Module {
    const owner = this.#smallOwnerOf(lab);
    if (owner && !this.tools) this.#instance = owner;
    return owner?.module ?? null;
  }

  /** Loads an instance for a module's runs. Resolves to false if the reader gives up, or asks for another module. */
  async loadFor(module: Module, wait = this.wait): Promise<boolean> {
    if (this.instanceFor(module)) return true;
    if (this.#waiting?.module === module) return this.#waiting.isLoaded;
    this.stopWaiting();
    const controller = new AbortController();
    const stopped = new Promise<null>((done) => controller.signal.addEventListener("abort", () => done(null)));
    const job = Promise.race([this.#fetchFor(module, controller.signal), stopped]);
    const isLoaded = tracked(wait(job)).then(Boolean);
    this.#waiting = { module, isLoaded, controller };
    try {
      return await isLoaded;
    } finally {
      if (this.#waiting?.controller === controller) this.stopWaiting();
    }
  }

  /** Gives up the wait for a module. Only the full one goes on loading. */
  stopWaiting() {
    this.#waiting?.controller.abort();
    this.#waiting = null;
  }

  async #fetchFor(module: Module, signal: AbortSignal) {
    if (module === null || (await isFullStored()) || this.#isFullNearerThan(module)) return this.useFull();
    const small = await this.download.runFirst((attempt) => this.#instantiateWithTexts(module, attempt), signal);
    if (!small) return null;
    this.#small.set(module, small);
    this.#equip(small);
    return small;
  }

  #isFullNearerThan(module: Module) {
    const missingBytes = (1 - this.#fullPart) * bytesOf(null);
    return !this.download.progress?.problem && missingBytes < bytesOf(module);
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
    if (this.#instance !== full) this.#use(full);
    return full;
  }

  /** Like `useFull`, for a reader who waits for it. Resolves to null if the reader gives up. */
  async loadTools() {
    return (await this.loadFor(null)) ? this.tools : null;
  }

  /** The instance of the shared module, if it has loaded. */
  get shared(): LessonReader | null {
    return this.#small.get(SHARED_MODULE) ?? null;
  }

  /** Whether a lab lives in a small module. */
  lacksTools(lab: Lab) {
    return this.#smallOwnerOf(lab) !== undefined;
  }

  #smallOwnerOf(lab: Lab) {
    return [...this.#small.values()].find((instance) => instance.owns(lab));
  }

  /** A lab with tools at the same place of the same branch: the given one, or a copy. Call `release` when done with it. */
  async withTools(lab: Lab): Promise<{ lab: Lab; tools: Tools; release(): void } | null> {
    const tools = await this.loadTools();
    if (!tools || !this.lacksTools(lab)) return tools && { lab, tools, release() {} };
    const [link, scenario, { event }] = [lab.link(), lab.scenario()?.id, lab.cursor()];
    const opened = this.instance?.open(link.ok ? { link: link.value } : { plan: lab.plan(), ...(scenario && { scenario }) });
    if (!opened?.ok) return null;
    const copy = opened.value;
    copy.setFocus(lab.focus() ?? "first");
    await (link.ok ? copy.arrive() : copy.seekEvent(event));
    return { lab: copy, tools, release: () => tools.isAlive && copy.free() };
  }

  #use(instance: Instance) {
    this.#instance = instance;
    if (this.tools) this.#catalogue = null;
    this.#equip(instance);
  }

  #equip(instance: Instance) {
    instance.learn();
    if (this.engine) instance.setEngine(this.engine);
    for (const [name, file] of this.files) instance.setProgramFile(name, file);
  }

  async #instantiate(module: Module, attempt: Attempt) {
    const again = this.#attempts.get(module) ?? 0;
    this.#attempts.set(module, again + 1);
    const instance: Instance = await Instance.load(module, again, attempt, (error, report) => {
      // An abandoned instance can still trap when its memory is collected.
      if (instance === this.#instance || instance === this.#small.get(module)) this.onTrap(error, report);
    });
    return instance;
  }

  #instantiateFull(attempt: Attempt) {
    attempt.signal.addEventListener("abort", () => (this.#fullPart = 0));
    const report = (part: number) => {
      if (!attempt.signal.aborted) this.#fullPart = part;
      attempt.report(part);
    };
    return this.#instantiateWithTexts(null, { ...attempt, report });
  }

  async #instantiateWithTexts(module: Module, attempt: Attempt) {
    const loading = Promise.all([this.#instantiate(module, attempt), addTexts(module)]).then(([instance]) => instance);
    if (this.#small.size === 0) return loading;
    // The open run goes on whatever fails now. Another size means that the host has a newer version, which does not fit this page.
    const instance = await loading.catch((error) => (error instanceof DownloadError ? Promise.reject(error) : null));
    if (instance && hasOwnSize(module)) return instance;
    throw new DownloadError("damaged");
  }

  /** Lets runs that are opened from now on execute exactly this code. Rejects if the engine cannot be loaded. */
  async allowCode(code: string) {
    await this.loadEngine();
    this.#allowedCode.add(code);
  }

  /** Lets runs that are opened from now on execute this file. */
  allowFile(name: string, file: LoadedFile) {
    this.files.set(name, file);
    for (const instance of this.#instances) this.#equip(instance);
  }

  /** Makes all code and all files wait for the reader again. Only an instance that starts afterward lacks the files. */
  disallowCode() {
    this.files.clear();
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
    for (const instance of this.#instances) this.#equip(instance);
  }
}

/** A small module knows only its own scenarios, so `scripts/site/modules.mjs` writes down what the full one answers. */
async function fetchCatalogue(): Promise<Catalogue> {
  const response = await fetchFile(`data/course/${language()}.json`).catch(() => null);
  if (!response?.ok) throw new DownloadError(response?.status ?? "network");
  const { cards, course } = await response.json().catch(() => Promise.reject(new DownloadError("damaged")));
  // The file has a list of values for each key of the cards.
  const cardAt = (n: number) => Object.fromEntries(Object.keys(cards).map((key) => [key, cards[key][n]]));
  return { cards: cards.id.map((_: string, n: number) => cardAt(n)), course };
}
