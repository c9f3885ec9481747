/** The times to which a flag can move. Steps are round numbers that suit the visible part of the time bar. */

import type { Parts } from "../../../app/app.ts";
import type { Movable, Stretch } from "../../../netsplit.js";
import type { Range } from "../../space-time/window.ts";
import { timeWindow } from "../window.ts";
import type { Hand } from "./hand.ts";

type App = Parts<"run" | "look">;

export const roundTo = (us: number, step: number) => Math.round(us / step) * step;

/** The greatest power of ten up to a length, and at least 1 µs. */
export const roundStep = (us: number) => 10 ** Math.max(0, Math.floor(Math.log10(us)));

/** The smallest step in microseconds, about a pixel. */
export function grainOf(app: App) {
  const { from, to } = timeWindow(app).shown;
  return roundStep((to - from) / 500);
}

/** The part of an action's range that the time bar shows and an embed allows. */
export function rangeOf(app: App, { from_us, to_us }: Movable): Range {
  const { shown } = timeWindow(app);
  const { embedLimits } = app.run;
  const from = Math.max(from_us, embedLimits.from_us, Math.ceil(shown.from));
  return { from, to: Math.max(from, Math.min(to_us, embedLimits.to_us, Math.floor(shown.to))) };
}

/** A round time near the middle of a stretch. */
export const middleOf = ({ from_us, to_us }: Stretch) => roundTo((from_us + to_us) / 2, roundStep((to_us - from_us) / 4));

/** The time to which a slider's key moves the flag in hand. Page keys go from stretch to stretch. */
export function timeAfterKey(app: App, { at_us, stretch, sweep }: Hand, { key, shiftKey }: KeyboardEvent) {
  if (key === "Home") return 0;
  if (key === "End") return Infinity;
  const way = ["ArrowRight", "ArrowUp", "PageUp"].includes(key) ? 1 : -1;
  const isPage = key === "PageUp" || key === "PageDown";
  const next = isPage && stretch && sweep?.stretches[sweep.stretches.indexOf(stretch) + way];
  if (next) return middleOf(next);
  const step = grainOf(app) * (isPage ? 100 : shiftKey ? 1 : 10);
  return (way > 0 ? Math.floor(at_us / step) + 1 : Math.ceil(at_us / step) - 1) * step;
}
