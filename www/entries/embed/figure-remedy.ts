/** Knows which settings the remedy on show has changed. They keep its values until the reader changes them. */

import type { Lab } from "../../netsplit.js";

type KeptRemedy = { usual: [string, number][]; changed: string[] };

class RemedySettings {
  /** The latest run that the figure or a button has opened. */
  #lab: Lab | null = null;
  /** The values with which the latest run without a remedy opened. */
  #usual = new Map<string, number>();
  #changed = new Set<string>();

  /** Takes a run before any of the page's values has changed it. */
  follow(lab: Lab) {
    if (lab === this.#lab) return;
    this.#lab = lab;
    const values = new Map(lab.figureNames().settings.map(({ name, value }) => [name, value]));
    const hasRemedy = lab.playground()?.famous_failure?.[1] || lab.lessonParts()?.is_fix;
    if (!hasRemedy) this.#usual = values;
    this.#changed = new Set([...this.#usual.keys()].filter((name) => this.#usual.get(name) !== values.get(name)));
  }

  has(name: string) {
    return this.#changed.has(name);
  }

  /** Gives a setting back to the reader. */
  release(name: string) {
    this.#changed.delete(name);
  }

  keep(): KeptRemedy | null {
    return this.#lab && { usual: [...this.#usual], changed: [...this.#changed] };
  }

  /** A restored run has the page's values already, so it cannot tell the usual ones. */
  restore(lab: Lab, { usual, changed }: KeptRemedy) {
    this.#lab = lab;
    this.#usual = new Map(usual);
    this.#changed = new Set(changed);
  }
}

/** A frame has one figure. */
export const remedySettings = new RemedySettings();
