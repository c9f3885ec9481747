/**
 * Loads and compares a diagram's events in slices: the time budget per frame, progress messages, and when to draw partial
 * results.
 */

import type { SpaceTimeRead as Read, SpaceTimeSource as Source } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { count } from "../ui/words.ts";

/** Longest reading within a frame, milliseconds: with a picture and what else is to do, less than 50. */
const READING_MS = 16;
/** Between two pictures of what is read so far, milliseconds. */
const PICTURE_MS = 200;
/** What `compared` says when nothing is left to compare. */
const COMPARED = 1000;

export class Reading {
  #paintedAt = 0;
  /** How long was read in this frame, milliseconds. */
  #took = 0;
  /** A picture was put off to this frame, which is its own. */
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

  /** Whether a picture had better wait for the next frame, because reading has filled this one; it waits only once. */
  putsOff() {
    this.#owed = !this.#owed && this.#took > READING_MS / 2;
    return this.#owed;
  }

  /** A picture has been painted. */
  painted() {
    this.#paintedAt = performance.now();
  }

  /** What is read so far is seen from time to time; the rest of the time is for reading. */
  get isDue() {
    return performance.now() - this.#paintedAt >= PICTURE_MS;
  }
}

/** Nothing is left to do until the run goes on. */
export const isWhole = ({ read, all, compared }: Read) => read >= all && compared >= COMPARED;

/** What it is at; empty if nothing is left to do. */
export function busyWith({ read, all, compared }: Read): string {
  if (read < all) return t("Reading events: {read} of {all}.", { read: count(read), all: count(all) });
  return compared < COMPARED
    ? t("Comparing the branches: {percent}%.", { percent: Math.floor((compared * 100) / COMPARED) })
    : "";
}
