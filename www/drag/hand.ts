/** The flag in hand: its move, which the picture follows as fast as it can, and the sample of how the run ends. */

import type { App } from "../app/app.ts";
import { currentBranchOf } from "../app/branches.ts";
import type { Caption } from "../app/caption.ts";
import type { Movable } from "../netsplit.js";
import { timeWindow } from "../time/window.ts";
import { rangeOf } from "./axis.ts";
import { Sampler } from "./sampler.ts";

export class Hand {
  /** The flag's time, which may be ahead of the picture's. */
  at_us: number;
  /** The sentences that name the actions which no longer apply. */
  missed: string[] = [];
  /** The ending's takeaway when the flag was taken. */
  readonly takeaway: string;
  /** The move that is not kept yet, with the caption to return to. */
  #open: { stop: AbortController; caption: Caption; missed: string[] } | null = null;
  /** The number of moves that are being kept. */
  #keeping = 0;
  /** The run without this action. The flag is put down when that changes. */
  readonly #others: string;
  readonly #sampler: Sampler;
  #isReplaying = false;

  constructor(
    private readonly app: App,
    public movable: Movable,
    private readonly changed: () => void,
  ) {
    this.at_us = movable.at_us;
    this.takeaway = app.lab?.story()?.ending?.takeaway ?? "";
    this.#others = this.#readOthers();
    this.#sampler = new Sampler(app, movable.ids, changed);
  }

  get isMoving() {
    return this.#open !== null;
  }

  /** The flag's time before this move or the last, or null. */
  get was_us() {
    return this.at_us === this.movable.at_us ? this.movable.was_us : this.movable.at_us;
  }

  get sweep() {
    return this.#sampler.sweep;
  }

  /** Why there is no sample, or null. */
  get problem() {
    return this.#sampler.problem;
  }

  /** The stretch in which the flag stands. */
  get stretch() {
    return this.sweep?.stretches.findLast(({ from_us, to_us }) => from_us <= this.at_us && this.at_us <= to_us) ?? null;
  }

  /** Follows a change of branch. Returns false if the action is gone or others have changed. */
  follow(movables: Movable[]) {
    const movable = movables.find(({ ids }) => ids[0] === this.movable.ids[0]);
    if (!movable || this.app.run.comparing || this.#readOthers() !== this.#others) return false;
    if (this.#open || this.#keeping > 0) return true;
    if (movable.at_us !== this.at_us) this.missed = [];
    this.movable = movable;
    this.at_us = movable.at_us;
    return true;
  }

  #readOthers() {
    const all = currentBranchOf(this.app.run.need())?.interventions ?? [];
    const others = all.filter(({ n }) => !this.movable.ids.includes(n));
    return JSON.stringify(others.map(({ n, at_us }) => [n, at_us]));
  }

  /** Brings the flag into view. */
  reveal() {
    const window = timeWindow(this.app);
    if (this.at_us < window.shown.from || this.at_us > window.shown.to) window.all();
  }

  sampleVisible() {
    this.#sampler.cover(rangeOf(this.app, this.movable));
  }

  moveTo(us: number) {
    const { from, to } = rangeOf(this.app, this.movable);
    const at_us = Math.min(Math.max(us, from), to);
    if (at_us === this.at_us) return;
    this.at_us = at_us;
    this.#open ??= { stop: new AbortController(), caption: this.app.caption.current, missed: this.missed };
    this.changed();
    void this.#replay();
  }

  /** Runs one replay at a time, each for the flag's latest time. */
  async #replay() {
    if (this.#isReplaying) return;
    this.#isReplaying = true;
    try {
      for (let shown = NaN; this.#open && shown !== this.at_us; ) {
        const { signal } = this.#open.stop;
        const { at_us } = this;
        const moved = await this.app.actions.previewMove(this.movable, at_us, signal);
        shown = signal.aborted ? NaN : at_us;
        if (moved) this.missed = moved.missed;
      }
    } finally {
      this.#isReplaying = false;
    }
  }

  /** Makes the move a branch. */
  keep() {
    if (!this.#open) return;
    this.#open = null;
    this.#keeping += 1;
    void this.app.actions.keepMove(this.movable, this.at_us).then((moved) => {
      this.#keeping -= 1;
      if (moved) this.missed = moved.missed;
    });
  }

  cancel() {
    if (!this.#open) return;
    const { stop, caption, missed } = this.#open;
    this.#open = null;
    stop.abort();
    this.at_us = this.movable.at_us;
    this.missed = missed;
    if (this.app.run.failure) return;
    this.app.actions.endMove();
    this.app.caption.show(caption);
  }

  end() {
    this.#sampler.stop();
    this.cancel();
  }
}
