/** Loads the wasm and reads its static data. */

import type { ScenarioCard } from "../netsplit.js";
import { Core, type OnTrap } from "./core.ts";

export class Wasm {
  #instance = 0;
  /** The wasm, once it is loaded: it makes fresh seeds, and reads traces of other programs. */
  core: Core | null = null;
  /** The catalogue as it was read; null: it is read when it is wanted. */
  cards: ScenarioCard[] | null = null;

  constructor(private readonly onTrap: OnTrap) {}

  /** The built-in scenarios, read when they are first wanted; none as long as the wasm is on its way. */
  get catalogue() {
    this.cards ??= this.core?.scenarios() ?? null;
    return this.cards ?? [];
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
