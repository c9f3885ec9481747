/** The strip that replaces the track while a flag is in hand: how the run ends for each of the flag's times. */

import { h, redraw } from "../../../base/dom.ts";
import { t } from "../../../base/language.ts";
import { time } from "../../../base/words.ts";
import type { Sample, Stretch } from "../../../netsplit.js";
import { widthOf } from "../track.ts";
import type { Hand } from "./hand.ts";

/** The pixels on both sides of a label together. */
const PADDING = 12;
/** Below this width in pixels, a stretch has no room for its sign. */
const SIGN_MIN = 12;
/** From this width in pixels, a label that is too long is cut off. */
const CUT_MIN = 90;
/** The size of a run's bar in pixels. */
const BAR = { width: 4, thin: 2, lowest: 2, highest: 17 };
const SIGNS = { harm: "!", warning: "!", fine: "✓", plain: "" };

type Piece = { left: number; width: number; height?: number; text: string; look: string };
type Place = (us: number) => number;

/** Only an outcome that the lesson has words for is known to be fine. */
export function toneOf({ harm, warning, written }: Stretch | Sample) {
  if (harm) return "harm";
  if (warning) return "warning";
  return written ? "fine" : "plain";
}

export class Strip {
  /** Screen readers get the list of stretches instead. */
  readonly element = h("div", { class: "outcome-strip", "aria-hidden": "true", hidden: true });

  draw(hand: Hand | null, cursor_us: number, x: Place) {
    this.element.hidden = hand === null;
    if (!hand) return;
    const { sweep, cutoff_us } = hand;
    const poles = [x(hand.at_us), x(cursor_us)];
    // Until all samples are in, nothing is known about the times between them.
    const hasStretches = sweep?.done && !sweep.varies;
    const pieces = hasStretches ? sweep.stretches.map((each) => band(each, poles, x)) : bars(sweep?.points ?? [], x);
    this.element.classList.toggle("sampling", !sweep?.done);
    const title = cutoff_us === null ? t("How the run ends") : t("Outcome at {time}", { time: time(cutoff_us) });
    redraw(this.element, [title, pieces], () => [h("small", null, title), pieces.map(drawPiece)]);
  }
}

function band(stretch: Stretch, poles: number[], x: Place): Piece {
  const left = Math.round(x(stretch.from_us));
  const width = Math.round(x(stretch.to_us)) - left;
  const needed = widthOf(stretch.name, true) + PADDING;
  const sign = SIGNS[toneOf(stretch)];
  const text = Math.min(needed, CUT_MIN) <= width ? stretch.name : width >= SIGN_MIN ? sign : "";
  // A label gives way to the flag's pole and the cursor.
  const isFree = (start: number) => poles.every((pole) => pole < start || pole > start + needed);
  const isAtEnd = needed <= width && !isFree(left) && isFree(left + width - needed);
  return { left, width: width + 1, text, look: `${toneOf(stretch)} ${text === sign ? "sign" : isAtEnd ? "end" : ""}` };
}

/** A count stands in its outcome's name as it is, unlike a duration's microseconds. */
const isCount = ({ name, amount }: Sample) => name.replace(/\D/g, "").includes(String(amount));

/** A bar for each run, as high as its quantity. Counts and durations each have their scale. Other harm is a thin line. */
function bars(points: Sample[], x: Place): Piece[] {
  const mostOf = (some: Sample[]) => Math.max(1, ...some.map(({ amount }) => amount ?? 0));
  const [greatest, longest] = [mostOf(points.filter(isCount)), mostOf(points)];
  return points.map((point) => {
    const most = isCount(point) ? greatest : longest;
    const width = point.amount === null && point.harm ? BAR.thin : BAR.width;
    const share = point.amount === null ? Number(point.harm) : point.amount / most;
    const height = BAR.lowest + share * (BAR.highest - BAR.lowest);
    return { left: Math.round(x(point.at_us) - width / 2), width, height, text: "", look: `run ${toneOf(point)}` };
  });
}

function drawPiece({ left, width, height, text, look }: Piece) {
  const piece = h("span", { class: look }, text);
  piece.style.left = `${left}px`;
  piece.style.width = `${width}px`;
  if (height) piece.style.height = `${height}px`;
  return piece;
}
