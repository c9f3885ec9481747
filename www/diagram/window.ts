/**
 * The part of a diagram's axis that is in the picture: zoomed, panned, brought to an event, going along with the cursor. Only
 * figures; places are in units of the axis, as the lab tells them.
 */

import type { SpaceTimePainted as Painted } from "../netsplit.js";

export type Range = { from: number; to: number };

/** Events that the first window holds, about. */
export const FIRST = 120;

export class Window {
  /** The window; all of the run if it is null. */
  #range: Range | null = null;
  /** What was painted last. */
  painted: Painted | null = null;
  /** Where it first stands has been decided. */
  begun = false;
  /** While the user drags the window, it does not follow the cursor. */
  held = false;

  get range() {
    return this.#range;
  }

  set range(range) {
    this.#range = range;
  }

  /** All there is. */
  get whole(): Range {
    return this.painted ?? { from: 0, to: 1 };
  }

  /** All of another axis, or of another run. */
  reset() {
    this.range = this.painted = null;
    this.begun = false;
  }

  /** Shows a range that the user chose. */
  take(range: Range | null) {
    this.range = range;
    this.begun = true;
  }

  /** All of it. */
  all() {
    this.take(null);
  }

  /** From where to where the picture reaches. */
  get shown(): Range {
    const { from, to } = this.whole;
    return this.range ?? { from, to };
  }

  /** Where the window begins in the picture, pixels. */
  get left() {
    return this.painted?.left ?? 0;
  }

  /** How wide the window is in the picture, pixels. */
  get width() {
    return this.painted ? Math.max(1, this.painted.right - this.painted.left) : 1;
  }

  /**
   * Its place.
   * @param x pixels from the left
   */
  placeAt(x: number, { from, to }: Range = this.shown): number {
    return from + ((x - this.left) / this.width) * (to - from);
  }

  /**
   * @param factor less than 1 comes nearer
   * @param at what stays where it is; the middle, if it is not in view
   */
  zoom(factor: number, at = NaN) {
    const all = this.whole;
    const { from, to } = this.shown;
    const middle = at >= from && at <= to ? at : (from + to) / 2;
    const least = this.painted?.by_time === false ? 4 : 20;
    const span = Math.min(Math.max((to - from) * factor, least), (all.to - all.from) * 1.1);
    const start = middle - ((middle - from) / (to - from)) * span;
    this.take(span >= all.to - all.from ? null : this.#kept(start, start + span));
  }

  /**
   * @param part of the window
   * @param range from where
   */
  pan(part: number, { from, to }: Range = this.shown) {
    const by = (to - from) * part;
    this.take(this.#kept(from + by, to + by));
  }

  /** Two fingers on it. */
  pinch({ from, to }: Range, middle: number, factor: number) {
    this.take(this.#kept(middle - (middle - from) * factor, middle + (to - middle) * factor));
  }

  /**
   * @param place comes into the middle
   * @param range of what width
   */
  center(place: number, range: Range = this.shown) {
    this.take(this.#around(place, range));
  }

  /** @param place comes into view */
  show(place: number) {
    const { from, to } = this.shown;
    const air = (to - from) * 0.03;
    if (place < from + air || place > to - air) this.range = this.#around(place, { from, to });
  }

  /** When the cursor leaves the window, the window goes with it. */
  follow(place: number) {
    if (!this.range || this.held) return;
    const { from, to } = this.range;
    const span = to - from;
    if (place > to - span * 0.04) this.range = { from: place - span * 0.85, to: place + span * 0.15 };
    else if (place < from) this.range = { from: Math.max(0, place - span * 0.15), to: Math.max(0, place - span * 0.15) + span };
  }

  /** Sets the initial range, ending a little after a position, unless the user has chosen one. */
  begin(from: number, to: number) {
    if (this.range) return;
    const span = Math.max(to - from, 1);
    this.range = { from: Math.max(0, from - span * 0.02), to: to + span * 0.12 };
  }

  /**
   * @param place in the middle
   * @param range of what width
   */
  #around(place: number, { from, to }: Range) {
    return this.#kept(place - (to - from) / 2, place + (to - from) / 2);
  }

  /** Where there is something to see. */
  #kept(from: number, to: number): Range {
    const all = this.whole;
    const span = to - from;
    const start = Math.min(Math.max(from, all.from - span * 0.3), all.to - span * 0.3);
    return { from: start, to: start + span };
  }
}
