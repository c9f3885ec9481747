/**
 * Makes the GIF of a script, for the page and for `netsplit-page animation`. It knows no browser, and the page loads it on demand.
 *
 * The script is played twice. The first time finds its length and the room for its texts, and the second paints the frames.
 */

import { unwrap } from "../../base/result.ts";
import type { Lab, LabSource, Result } from "../../netsplit.js";
import { paletteOf, type Theme } from "./colors.ts";
import { Frame, type Ruler, type Size, sizeOf } from "./frame.ts";
import { GifWriter, type Pixels } from "./gif.ts";
import type { Script } from "./script.ts";
import { FRAME_MS, LAST_MS_MAX, type Look, type Shot, Shots } from "./shots.ts";

export { FONT_FAMILY } from "./frame.ts";

/** The length of the longest animation. */
const MS_MAX = 120_000;
/** Above 2 MB for 20 s, every other frame is left out. That happens where a time axis moves the whole picture. */
const BYTES_PER_MS = 100;
/** The picture's size in pixels, without the algorithm. */
const WIDTH = 800;
const PAIR_WIDTH = 1000;
const WIDTH_BESIDE_ALGORITHM = 680;
const HEIGHT = 420;

/** What the page and the command each provide in their own way. */
export type Studio = {
  open(source: LabSource): Result<Lab>;
  /** A virtual time in the run's language. */
  timeText: (us: number) => string;
  ruler: Ruler;
  paint(svg: string, size: Size): Promise<Pixels> | Pixels;
  /** Gets the part that is painted, from 0 to 1, after each frame; null while the length is unknown. It throws to cancel. */
  report(part: number | null): Promise<void> | void;
};

export type Options = {
  theme: Theme;
  algorithm: boolean;
  /** The picture's width, without the algorithm. */
  width?: number | undefined;
  /** The reader's arrangement of the nodes, and the like. */
  paint?: Partial<Look>;
  /** Adds shots, or changes them. */
  edit?(shots: Iterable<Shot>): Iterable<Shot>;
};

export type Animation = Size & {
  gif: Uint8Array<ArrayBuffer>;
  ms: number;
  /** The text alternative. */
  description: string;
  /** The packed link to the run at the script's start; null if the run is too large for one. */
  link: Uint8Array | null;
};

/** The refusal of a script that would last more than `max_ms`. It fits if it ends at `fits_us`. */
export type TooLong = { max_ms: number; fits_us: number };

type Outline = { frame: Frame; shots: number; ms: number; description: string };

/** Rejects with the lab's message if the run cannot be played. */
export async function makeAnimation(script: Script, options: Options, studio: Studio): Promise<Animation | TooLong> {
  const outline = await withCopy(script, studio, (lab) => outlineOf(lab, script, options, studio));
  if ("fits_us" in outline) return outline;
  return withCopy(script, studio, async (lab) => {
    const link = lab.link();
    const gif = await paint(shotsOf(lab, script, options, studio), outline, options.theme, studio);
    return { ...outline.frame.size, gif, ms: outline.ms, description: outline.description, link: link.ok ? link.value : null };
  });
}

async function withCopy<T>(script: Script, studio: Studio, use: (lab: Lab) => Promise<T>): Promise<T> {
  const lab = unwrap(studio.open(script.source));
  try {
    await Shots.rewind(lab, script);
    return await use(lab);
  } finally {
    lab.free();
  }
}

function shotsOf(lab: Lab, script: Script, options: Options, studio: Studio): Iterable<Shot> {
  const shots = new Shots(lab, script, lookOf(lab, options), studio.timeText);
  return options.edit?.(shots) ?? shots;
}

function lookOf(lab: Lab, { theme, width, paint, ...options }: Options): Look {
  const algorithm = options.algorithm && lab.hasAlgorithm();
  const singleWidth = algorithm ? WIDTH_BESIDE_ALGORITHM : WIDTH;
  const look = {
    ...paint,
    width: width ?? (lab.focus() ? PAIR_WIDTH : singleWidth),
    height: HEIGHT,
    theme,
    algorithm,
    beside_algorithm: algorithm,
  };
  // The view is as high as the algorithm.
  return { ...look, height: sizeOf(unwrap(lab.svg("cluster", look))).height };
}

async function outlineOf(lab: Lab, script: Script, options: Options, studio: Studio): Promise<Outline | TooLong> {
  const picture = sizeOf(unwrap(lab.svg("cluster", lookOf(lab, options))));
  const outline = { frame: new Frame(script.title, picture, options.theme, studio.ruler), shots: 0, ms: 0, description: "" };
  let fits_us = script.from_us;
  for (const shot of shotsOf(lab, script, options, studio)) {
    outline.frame.makeRoomFor(shot);
    outline.shots += 1;
    outline.ms += shot.ms;
    outline.description = descriptionOf(script, shot);
    if (outline.ms > MS_MAX) return { max_ms: MS_MAX, fits_us };
    // A range ends on a whole millisecond, and its last frame is held.
    if (outline.ms + LAST_MS_MAX < MS_MAX) fits_us = Math.floor(shot.at_us / 1e3) * 1e3;
    await studio.report(null);
  }
  return outline;
}

/** The title, and what the last frame says. */
function descriptionOf({ title, result }: Script, { cards, caption }: Shot): string {
  const texts = result ? [title, result] : [title, caption, ...cards.flatMap(({ headline, reason }) => [headline, reason])];
  const sentences = texts.filter(Boolean).map((text) => (/[.?!]$/.test(text) ? text : `${text}.`));
  return [...new Set(sentences)].join(" ");
}

async function paint(shots: Iterable<Shot>, outline: Outline, theme: Theme, studio: Studio) {
  const { size } = outline.frame;
  const writer = new GifWriter(size.width, size.height, paletteOf(theme));
  let previous = "";
  let painted = 0;
  let elapsed_ms = 0;
  for (const shot of shots) {
    const isLeftOut = painted % 2 === 1 && shot.ms === FRAME_MS && writer.bytes > BYTES_PER_MS * elapsed_ms;
    const svg = isLeftOut ? previous : outline.frame.svgOf(shot);
    if (svg === previous) writer.extend(shot.ms);
    else writer.add(await studio.paint(svg, size), shot.ms);
    previous = svg;
    painted += 1;
    elapsed_ms += shot.ms;
    await studio.report(Math.min(1, painted / outline.shots));
  }
  return writer.finish();
}
