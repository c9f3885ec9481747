/** Writes a looping GIF in which each frame holds only the pixels that have changed. */

import { GIFEncoder, nearestColorIndex } from "gifenc";
import type { Rgb } from "./colors.ts";

/** The index of a pixel that stays as it was. */
const UNCHANGED = 255;
/** The disposal method that leaves a frame beneath the next one. */
const KEEP = 1;

/** Red, green, blue and alpha for each pixel, row by row. */
export type Pixels = Uint8Array | Uint8ClampedArray;

export class GifWriter {
  readonly #encoder = GIFEncoder();
  /** The nearest index for each color so far. gifenc's `applyPalette` rounds colors first, which would tint the paper. */
  readonly #indexes: Map<number, number> = new Map();
  /** The latest frame's colors, and the indexes that are on screen with it. */
  readonly #colors: Uint32Array;
  readonly #shown: Uint8Array;
  /** The latest frame. It is written once the next one differs, because only then is its length known. */
  #pending: { indexes: Uint8Array; ms: number } | null = null;
  #hasFrames = false;

  constructor(
    private readonly width: number,
    private readonly height: number,
    private readonly palette: Rgb[],
  ) {
    this.#colors = new Uint32Array(width * height);
    this.#shown = new Uint8Array(width * height).fill(UNCHANGED);
  }

  /** The size so far, without the latest frame. */
  get bytes() {
    return this.#encoder.bytesView().length;
  }

  /** @param pixels opaque, and of the GIF's size */
  add(pixels: Pixels, ms: number) {
    const indexes = this.#changesTo(pixels);
    if (!indexes) return this.extend(ms);
    this.#writePending();
    this.#pending = { indexes, ms };
  }

  /** Shows the latest frame for longer. */
  extend(ms: number) {
    if (this.#pending) this.#pending.ms += ms;
  }

  finish(): Uint8Array<ArrayBuffer> {
    this.#writePending();
    this.#encoder.finish();
    return this.#encoder.bytes();
  }

  /** Null if the picture stays the same. */
  #changesTo(pixels: Pixels): Uint8Array | null {
    const colors = new DataView(pixels.buffer, pixels.byteOffset, pixels.byteLength);
    const changes = new Uint8Array(this.#shown.length).fill(UNCHANGED);
    let hasChanged = false;
    for (let at = 0; at < changes.length; at++) {
      const color = colors.getUint32(4 * at);
      if (color === this.#colors[at]) continue;
      this.#colors[at] = color;
      const index = this.#indexOf(color >>> 8);
      if (index === this.#shown[at]) continue;
      this.#shown[at] = changes[at] = index;
      hasChanged = true;
    }
    return hasChanged ? changes : null;
  }

  #indexOf(rgb: number): number {
    let index = this.#indexes.get(rgb);
    if (index === undefined) {
      index = nearestColorIndex(this.palette, [rgb >> 16, (rgb >> 8) & 255, rgb & 255]);
      this.#indexes.set(rgb, index);
    }
    return index;
  }

  #writePending() {
    if (!this.#pending) return;
    const { indexes, ms } = this.#pending;
    // The color table must be long enough for the transparent index.
    const table = Array.from({ length: UNCHANGED + 1 }, (_, index) => this.palette[index] ?? [0, 0, 0]);
    const options = this.#hasFrames ? { transparent: true, transparentIndex: UNCHANGED } : { palette: table };
    this.#encoder.writeFrame(indexes, this.width, this.height, { ...options, delay: ms, dispose: KEEP });
    this.#hasFrames = true;
  }
}
