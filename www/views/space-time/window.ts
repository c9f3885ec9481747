/** The visible range of a diagram's axis: zooming, panning and following the cursor. Positions are in the lab's axis units. */

import type { SpaceTimePainted as Painted } from "../../netsplit.js";

export type Range = { from: number; to: number };

/** Approximate number of events in the initial window. */
export const FIRST = 120;

export class Window {
  /** Null shows the whole run. */
  #range: Range | null = null;
  /** The result of the last paint. */
  painted: Painted | null = null;
  /** Whether the initial range is set. */
  begun = false;
  /** While the user drags the window, it does not follow the cursor. */
  held = false;

  get range() {
    return this.#range;
  }

  set range(range) {
    this.#range = range;
  }

  get whole(): Range {
    return this.painted ?? { from: 0, to: 1 };
  }

  /** Shows the full range after the axis or run changes. */
  reset() {
    this.range = this.painted = null;
    this.begun = false;
  }

  /** Shows a range that the user chose. */
  take(range: Range | null) {
    this.range = range;
    this.begun = true;
  }

  /** Shows the full range. */
  all() {
    this.take(null);
  }

  /** The visible range. */
  get shown(): Range {
    const { from, to } = this.whole;
    return this.range ?? { from, to };
  }

  /** The window's left edge, in pixels. */
  get left() {
    return this.painted?.left ?? 0;
  }

  /** In pixels. */
  get width() {
    return this.painted ? Math.max(1, this.painted.right - this.painted.left) : 1;
  }

  /** Converts pixels from the left to an axis position. */
  placeAt(x: number, { from, to }: Range = this.shown): number {
    return from + ((x - this.left) / this.width) * (to - from);
  }

  /**
   * @param factor below 1 zooms in
   * @param at the fixed point; the center is used if it is out of view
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

  /** Shifts a range by the fraction `part` of its width. */
  pan(part: number, { from, to }: Range = this.shown) {
    const by = (to - from) * part;
    this.take(this.#kept(from + by, to + by));
  }

  pinch({ from, to }: Range, middle: number, factor: number) {
    this.take(this.#kept(middle - (middle - from) * factor, middle + (to - middle) * factor));
  }

  /** Centers on `place`, with the width of `range`. */
  center(place: number, range: Range = this.shown) {
    this.take(this.#around(place, range));
  }

  /** Brings `place` into view. */
  show(place: number) {
    const { from, to } = this.shown;
    const air = (to - from) * 0.03;
    if (place < from + air || place > to - air) this.range = this.#around(place, { from, to });
  }

  /** Keeps the cursor in view. */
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

  /** A range of the same width, centered on `place`. */
  #around(place: number, { from, to }: Range) {
    return this.#kept(place - (to - from) / 2, place + (to - from) / 2);
  }

  /** Clamps a range to the content. */
  #kept(from: number, to: number): Range {
    const all = this.whole;
    const span = to - from;
    const start = Math.min(Math.max(from, all.from - span * 0.3), all.to - span * 0.3);
    return { from: start, to: start + span };
  }
}
