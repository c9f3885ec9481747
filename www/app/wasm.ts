/** Loads the wasm and reads its static data. */

import type { Course, ScenarioCard } from "../netsplit.js";
import { Core, type OnTrap } from "./core.ts";

export class Wasm {
  #instance = 0;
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

  /** Loads the wasm: a fresh instance each time. */
  async load() {
    const core = await Core.load(this.#instance++, (error, report) => {
      // An abandoned instance can still trap when its memory is collected.
      if (core === this.core) this.onTrap(error, report);
    });
    this.core = core;
  }
}
