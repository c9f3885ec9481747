/** The flag in hand: its move, which the picture follows as fast as it can, and the sample of how the run ends. */

import type { Parts } from "../../../app/app.ts";
import { currentBranchOf } from "../../../app/run/branches.ts";
import type { Caption } from "../../../app/run/caption.ts";
import type { Movable, Moved, Sample } from "../../../netsplit.js";
import { timeWindow } from "../window.ts";
import { rangeOf } from "./axis.ts";
import { Sampler } from "./sampler.ts";

type App = Parts<"wasm" | "run" | "caption" | "actions" | "look">;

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
  /** The other actions. The flag is put down when they change, and sampled again when it has pushed one. */
  #others: { numbers: string; times: string };
  /** The time at which a run without a lesson's ending is shown and judged. */
  readonly #until_us: number;
  /** The outcome of the run that the picture shows, once the flag has moved. */
  #shown: Sample | null = null;
  readonly #sampler: Sampler;
  #isReplaying = false;

  constructor(
    private readonly app: App,
    public movable: Movable,
  ) {
    this.at_us = movable.at_us;
    this.takeaway = app.lab?.story()?.ending?.takeaway ?? "";
    this.#others = this.#readOthers();
    this.#until_us = app.actions.movedEndUs;
    this.#sampler = new Sampler(app, movable.ids, this.#until_us);
    timeWindow(app).freeze();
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
    if (this.sweep?.varies) return null;
    return this.sweep?.stretches.findLast(({ from_us, to_us }) => from_us <= this.at_us && this.at_us <= to_us) ?? null;
  }

  /** The measured outcome of the run that the picture shows. */
  get outcome() {
    return this.#shown ?? this.sweep?.points.find(({ at_us }) => at_us === this.movable.at_us) ?? null;
  }

  /** The time at which the runs are judged, or null if they go to a lesson's ending. */
  get cutoff_us() {
    const { lab, run } = this.app;
    if (!run.scenario?.steps.length) return this.#until_us;
    const { at_us } = run.need().cursor();
    const isCutOff = at_us === run.embedLimits.to_us || (this.#shown && at_us === this.#until_us);
    return isCutOff && lab?.story()?.ending?.at_us !== at_us ? at_us : null;
  }

  /** Follows a change of branch. Returns false if the action is gone or others have changed. */
  follow(movables: Movable[]) {
    const movable = movables.find(({ ids }) => ids[0] === this.movable.ids[0]);
    const others = this.#readOthers();
    if (!movable || this.app.run.comparing || others.numbers !== this.#others.numbers) return false;
    if (this.#open || this.#keeping > 0) return true;
    if (movable.at_us !== this.at_us) this.missed = [];
    if (movable.at_us !== this.#shown?.at_us) this.#shown = null;
    if (others.times !== this.#others.times) this.#sampler.stop();
    this.#others = others;
    this.movable = movable;
    this.at_us = movable.at_us;
    return true;
  }

  #readOthers() {
    const all = currentBranchOf(this.app.run.need())?.interventions ?? [];
    const others = all.filter(({ n }) => !this.movable.ids.includes(n));
    return {
      numbers: others
        .map(({ n }) => n)
        .sort()
        .join(),
      times: others.map(({ at_us }) => at_us).join(),
    };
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
    this.app.changed("hand");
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
        const moved = await this.app.actions.previewMove(this.movable, at_us, this.#until_us, signal);
        shown = signal.aborted ? NaN : at_us;
        if (moved) this.#note(moved);
      }
    } finally {
      this.#isReplaying = false;
    }
  }

  #note({ missed, sample }: Moved) {
    this.missed = missed;
    this.#shown = sample;
    if (sample) this.#sampler.check(sample);
    this.app.changed("hand");
  }

  /** Makes the move a branch. */
  keep() {
    if (!this.#open) return;
    this.#open = null;
    this.#keeping += 1;
    void this.app.actions.keepMove(this.movable, this.at_us, this.#until_us).then((moved) => {
      this.#keeping -= 1;
      if (moved) this.#note(moved);
      if (moved?.sample) this.#sampler.add(moved.sample);
    });
  }

  cancel() {
    if (!this.#open) return;
    const { stop, caption, missed } = this.#open;
    this.#open = null;
    stop.abort();
    this.at_us = this.movable.at_us;
    this.missed = missed;
    this.#shown = null;
    if (this.app.run.failure) return;
    this.app.actions.endMove();
    this.app.caption.show(caption);
  }

  end() {
    this.#sampler.stop();
    this.cancel();
    timeWindow(this.app).unfreeze();
  }
}
