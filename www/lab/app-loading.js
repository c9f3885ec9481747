// @ts-check
/** Loads the wasm and reads its static data. */
import { Addressed } from "./app-address.js";
import { Core } from "./core.js";

/** @typedef {import("../netsplit.js").ScenarioCard} ScenarioCard */

export class Loading extends Addressed {
  #instance = 0;
  /** The wasm, once it is loaded: it makes fresh seeds, and reads traces of other programs. @type {Core | null} */
  core = null;
  /** The catalogue as it was read; null: it is read when it is wanted. @type {ScenarioCard[] | null} */
  cards = null;

  /** The built-in scenarios, read when they are first wanted; none as long as the wasm is on its way. */
  get catalogue() {
    this.cards ??= this.core?.scenarios() ?? null;
    return this.cards ?? [];
  }

  /** Loads the wasm: a fresh instance each time. */
  async load() {
    const core = await Core.load(this.#instance++, (error, report) => {
      // An abandoned instance can still trap when its memory is collected.
      if (core === this.core) this.fail(error, report);
    });
    this.core = core;
  }

  /** The lab has stopped. @param {unknown} _error @param {import("../netsplit.js").PanicReport | null} [_report] its last words */
  fail(_error, _report = null) {}
}
