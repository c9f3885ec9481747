/** Symbols for legends. The lab names them in the keys of its texts: `legend.<view>.<symbol>`. */

import { s } from "../base/dom.ts";

const BAR = "M-11-6H11V6H-11Z";
const SQUARE = "M-7-7H7V7H-7Z";
const DISC = "M-6 0A6 6 0 0 0 6 0A6 6 0 0 0-6 0Z";
const DIAMOND = "M0-8 8 0 0 8-8 0Z";
const TRIANGLE = "M0-5 6 5H-6Z";
const LINE = "M-11 0H11";

/** Each symbol's paths from back to front, by their CSS class. */
const SYMBOLS: Record<string, Record<string, string>> = {
  arrow: { open: "M-8 8 8-8M1-7 8-8 7-1" },
  band: { "hue faint": "M-11-3H11V3H-11Z" },
  bar: { hue: BAR },
  burst: { full: "M0-10 2-4 7-7 4-2 10 0 4 2 7 7 2 4 0 10-2 4-7 7-4 2-10 0-4-2-7-7-2-4Z" },
  crown: { full: "M-7 6-9-5-4-1 0-8 4-1 9-5 7 6Z" },
  cross: { strong: "M-6-6 6 6M-6 6 6-6" },
  curves: { "open faint": "M-11 8 0 5 11 7", open: "M-11 3-4 2 2-7 11-4" },
  "dashed-bar": { dashed: BAR },
  "dashed-disc": { "hue faint": DISC, dashed: DISC },
  "dashed-line": { dashed: LINE },
  "dashed-ring": { dashed: DISC },
  "dashed-square": { dashed: SQUARE },
  diamond: { full: DIAMOND },
  disc: { full: DISC },
  dot: { full: "M-3 0A3 3 0 0 0 3 0A3 3 0 0 0-3 0Z" },
  "dotted-bar": { dotted: BAR },
  "dotted-line": { dotted: LINE },
  gauge: { hue: "M-7 0H7V7H-7Z", open: SQUARE },
  histogram: { strong: "M-9-6h5M-9-2h11M-9 2h18M-9 6h8" },
  "hollow-bar": { open: BAR },
  "hollow-diamond": { open: DIAMOND },
  "hollow-triangle": { open: TRIANGLE },
  line: { open: LINE },
  padlock: { open: "M-4-1V-4A4 4 0 0 1 4-4V-1", full: "M-6-1H6V8H-6Z" },
  "pale-bar": { "hue faint": BAR },
  "pale-disc": { "full faint": DISC },
  pause: { open: "M-9 0A9 9 0 0 0 9 0A9 9 0 0 0-9 0Z", strong: "M-2.5-4V4M2.5-4V4" },
  person: { full: "M-3-5A3 3 0 0 0 3-5A3 3 0 0 0-3-5ZM-6 8V5Q-6 1-2 1H2Q6 1 6 5V8Z" },
  ring: { open: DISC },
  "round-gauge": { hue: "M-6 0A6 6 0 0 0 6 0Z", open: DISC },
  shade: { "full faint": BAR },
  sides: { "side-a": "M-12-10H-1V10H-12Z", "side-b": "M1-10H12V10H1Z" },
  "small-square": { full: "M-2-2H2V2H-2Z" },
  "split-bar": { open: `${BAR}M0-6V6` },
  square: { open: SQUARE },
  stack: { open: "M-10-3H4V8H-10ZM-7-6H7V5M-4-9H10V2" },
  stripes: { strong: "M-9-4v8M-3-4v8M3-4v8M9-4v8" },
  "struck-bar": { open: `${BAR}M-8 0H8` },
  "struck-ring": { open: `${DISC}M-4 4 4-4` },
  tick: { strong: "M0-9V9" },
  triangle: { full: TRIANGLE },
  "violated-bar": { "hue violated": BAR },
};

/** The paths of a symbol, within 12 units of the origin. */
export const symbol = (name: string) => Object.entries(SYMBOLS[name] ?? {}).map(([look, d]) => s("path", { class: look, d }));
