/** The strip that replaces the track while a flag is in hand: how the run ends for each of the flag's times. */

import type { Stretch } from "../netsplit.js";
import { widthOf } from "../time/track.ts";
import { h, redraw } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import type { Hand } from "./hand.ts";

/** The pixels on both sides of a label together. */
const PADDING = 12;
/** Below this width in pixels, a stretch has no room for its sign. */
const SIGN_MIN = 12;
/** From this width in pixels, a label that is too long is cut off. */
const CUT_MIN = 90;

export const toneOf = ({ harm, warning }: Stretch) => (harm ? "harm" : warning ? "warning" : "fine");

export class Strip {
  /** Screen readers get the list of stretches instead. */
  readonly element = h("div", { class: "outcome-strip", "aria-hidden": "true", hidden: true });

  draw(hand: Hand | null, cursor_us: number, x: (us: number) => number) {
    this.element.hidden = hand === null;
    if (!hand) return;
    const poles = [x(hand.at_us), x(cursor_us)];
    const parts = (hand.sweep?.stretches ?? []).map((stretch) => {
      const left = Math.round(x(stretch.from_us));
      const width = Math.round(x(stretch.to_us)) - left;
      const needed = widthOf(stretch.name, true) + PADDING;
      const sign = toneOf(stretch) === "fine" ? "✓" : "!";
      const text = Math.min(needed, CUT_MIN) <= width ? stretch.name : width >= SIGN_MIN ? sign : "";
      // A label gives way to the flag's pole and the cursor.
      const isFree = (start: number) => poles.every((pole) => pole < start || pole > start + needed);
      const isAtEnd = needed <= width && !isFree(left) && isFree(left + width - needed);
      return { left, width, text, look: `${toneOf(stretch)} ${text === sign ? "sign" : isAtEnd ? "end" : ""}` };
    });
    this.element.classList.toggle("sampling", !hand.sweep?.done);
    redraw(this.element, parts, () => [
      h("small", null, t("How the run ends")),
      parts.map(({ left, width, text, look }) => {
        const part = h("span", { class: look }, text);
        part.style.left = `${left}px`;
        part.style.width = `${width + 1}px`;
        return part;
      }),
    ]);
  }
}
