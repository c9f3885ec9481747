/** Loads the wasm and reads its static data. */

import type { Course, ScenarioCard } from "../netsplit.js";
import { Core, type OnTrap } from "./core.ts";
import { Download } from "./download.ts";

export class Wasm {
  readonly download = new Download();
  #instance = 0;
  #loading: Promise<void> | null = null;
  /** Null until the wasm has loaded. */
  core: Core | null = null;
  /** The cached catalog, or null before first use. */
  #cards: ScenarioCard[] | null = null;
  #course: Course | null = null;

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
  }
}
