/** Moves between the stops of a walkthrough, for its buttons, the keys and a clicker. */

import type { Settings } from "../../base/preferences.ts";
import type { Frames } from "../frames.ts";
import type { Actions } from "../run/actions.ts";
import type { Captions } from "../run/caption.ts";
import type { OpenRun } from "../run/run.ts";
import type { Time } from "../run/time.ts";

export class Walk {
  /** Opens the walkthrough again after a change of its plan. Its controls provide this when they load. */
  reopen = () => {};
  /** False in an embed without actions. */
  mayBreak = true;

  constructor(
    private readonly settings: Settings,
    private readonly frames: Frames,
    private readonly run: OpenRun,
    private readonly caption: Captions,
    private readonly time: Time,
    private readonly actions: Actions,
  ) {}

  /** The reader's place; null unless a walkthrough is open. */
  get place() {
    return this.run.lab?.walkthrough() ?? null;
  }

  /** Whether a walkthrough is open, or the playground that *Break it here* made of one. */
  get isOpen() {
    return this.place !== null || typeof this.run.playground?.from_stop === "number";
  }

  /** Whether this stop exists, and lies within an embed's time range. */
  has(stop: number) {
    const at_us = this.place?.stops_us[stop];
    return at_us !== undefined && this.run.embedLimits.clamp(at_us) === at_us;
  }

  /** The stop that Back leads to: the previous one or, from anywhere else, the last one passed. */
  get previous() {
    const { stop = 0, stops_us, off_route } = this.place ?? {};
    const isPast = off_route || this.run.need().cursor().at_us > (stops_us?.[stop] ?? 0);
    return isPast ? stop : stop - 1;
  }

  /** Plays to the next stop, or jumps there at a second press. Off the route it returns to it. Returns false at the end. */
  forward(): boolean {
    const { place } = this;
    if (!place) return this.#returnToStop();
    const { stop, stops_us, off_route, text } = place;
    const from_us = stops_us[stop] ?? 0;
    if (off_route || this.run.need().cursor().at_us < from_us) return this.goTo(stop);
    if (this.run.playing || this.settings.reducedMotion || !this.has(stop + 1)) return this.goTo(stop + 1);
    // This branch may have an action of the reader ahead.
    if (text !== null) this.goTo(stop);
    this.actions.press({ step: stop });
    this.caption.tell("hurry");
    return true;
  }

  /** Returns false at the first stop. */
  back(): boolean {
    return this.place ? this.goTo(this.previous) : this.#returnToStop();
  }

  #returnToStop() {
    const stop = this.run.playground?.from_stop ?? null;
    if (stop === null) return false;
    this.reopen();
    return this.goTo(stop);
  }

  /** Returns whether the cursor is at the stop. */
  goTo(stop: number): boolean {
    if (!this.has(stop) || this.run.needsRun()) return false;
    this.time.pause();
    if (this.place?.other_plan) this.reopen();
    if (!this.caption.accept(this.run.need().goToStop(stop))?.value) return false;
    this.caption.tell("story");
    this.caption.tell("picture");
    this.run.moved();
    this.frames.changed("branches");
    this.run.keepPlan();
    return true;
  }
}
