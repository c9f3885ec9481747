/** Loads the wasm and reads its static data. Also loads the engine for the reader's code, on demand. */

import type { QuickJsEngine } from "../engine/engine.ts";
import type { Course, ScenarioCard } from "../netsplit.js";
import { Core, type OnTrap } from "./core.ts";
import { Download } from "./download.ts";
import { fetchFile } from "./files.ts";

/** From `scripts/engine.mjs`: the path of QuickJS's wasm. */
declare const ENGINE_PATH: string;

export class Wasm {
  readonly download = new Download();
  #instance = 0;
  #loading: Promise<void> | null = null;
  /** Null until the wasm has loaded. */
  core: Core | null = null;
  /** The cached catalog, or null before first use. */
  #cards: ScenarioCard[] | null = null;
  #course: Course | null = null;
  /** Null until the engine has loaded. It outlives a trap. */
  engine: QuickJsEngine | null = null;
  #loadingEngine: Promise<void> | null = null;
  readonly #allowedCode: Set<string> = new Set();

  constructor(private readonly onTrap: OnTrap) {}

  /** The built-in scenarios, read lazily. Empty while the wasm loads. */
  get catalogue() {
    this.#cards ??= this.core?.scenarios() ?? null;
    return this.#cards ?? [];
  }

  /** The tour and the tracks, read lazily. Empty while the wasm loads. */
  get course(): Course {
    this.#course ??= this.core?.course() ?? null;
    return this.#course ?? { tour: [], tracks: [] };
  }

  /** Drops the cached texts after a change of language. */
  forgetTexts() {
    this.#cards = this.#course = null;
  }

  /** Loads a fresh instance, or joins a load in progress. Rejects only if the browser cannot run it: a failed download waits for a retry. */
  load() {
    this.#loading ??= this.#load().finally(() => (this.#loading = null));
    return this.#loading;
  }

  async #load() {
    const core: Core = await this.download.run((attempt) =>
      Core.load(this.#instance++, attempt, (error, report) => {
        // An abandoned instance can still trap when its memory is collected.
        if (core === this.core) this.onTrap(error, report);
      }),
    );
    this.core = core;
    if (this.engine) core.setEngine(this.engine);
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
    if (this.core?.isAlive) this.core.setEngine(this.engine);
  }
}
