/**
 * Loads and compares a diagram's events in slices: the time budget per frame, progress messages, and when to draw partial
 * results.
 */

import { t } from "../../base/language.ts";
import { count } from "../../base/words.ts";
import type { SpaceTimeRead as Read, SpaceTimeSource as Source } from "../../netsplit.js";

/** Loading budget per frame. Keeps the whole frame, including painting, under 50 ms. */
const READING_MS = 16;
/** Interval between paints of partial results. */
const PICTURE_MS = 200;
/** The value of `compared` when the comparison is complete. */
const COMPARED = 1000;

export class Reading {
  #paintedAt = 0;
  /** Milliseconds spent loading in this frame. */
  #took = 0;
  /** Whether this frame is reserved for a deferred paint. */
  #owed = false;

  /** Reads one more slice. While paused with nothing left to paint, reads as many as fit in a frame. */
  on(source: Source, playing: boolean) {
    const begun = performance.now();
    const end = begun + (this.#owed ? 0 : READING_MS);
    let read = source.spaceTimeRead();
    while (!playing && read.ok && !isWhole(read.value) && performance.now() < end) read = source.spaceTimeRead();
    this.#took = performance.now() - begun;
    return read;
  }

  /** Whether to defer painting because loading used up this frame. Defers at most once. */
  putsOff() {
    this.#owed = !this.#owed && this.#took > READING_MS / 2;
    return this.#owed;
  }

  painted() {
    this.#paintedAt = performance.now();
  }

  /** Whether it is time to paint partial results. */
  get isDue() {
    return performance.now() - this.#paintedAt >= PICTURE_MS;
  }
}

/** Whether all events so far are loaded and compared. */
const isWhole = ({ read, all, compared }: Read) => read >= all && compared >= COMPARED;

/** The progress message, or empty when done. */
export function busyWith({ read, all, compared }: Read): string {
  if (read < all) return t("Reading events: {read} of {all}.", { read: count(read), all: count(all) });
  return compared < COMPARED
    ? t("Comparing the branches: {percent}%.", { percent: Math.floor((compared * 100) / COMPARED) })
    : "";
}
