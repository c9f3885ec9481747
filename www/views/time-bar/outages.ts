/** Draws a playground's outages below the time bar's track. A partial outage has a dashed frame. */

import { s } from "../../base/dom.ts";
import type { Outage } from "../../netsplit.js";
import { type Extent, type Scale, widthOf } from "./track.ts";

const TOP = 33.5;
const HEIGHT = 14;
const GAP = 4;
/** The width of a branch's mark with its letter. */
const FORK_WIDTH = 18;

/** @param forks the positions of the branches' marks, which hang into the same lane */
export function drawOutages(outages: Outage[], forks: number[], { from, to, x }: Scale, width: number): SVGElement[] {
  const boxes = outages.map((outage) => {
    const left = Math.round(x(Math.max(outage.from_us, from)));
    return { ...outage, left, right: Math.max(left + 2, Math.round(x(Math.min(outage.to_us ?? to, to)))) };
  });
  const drawn = [];
  let taken = 0;
  for (const [n, box] of boxes.entries()) {
    const { left, right } = box;
    const after = { left: right, right: boxes[n + 1]?.left ?? width };
    // Beside a longer outage, a sliver's label would seem to belong to that one.
    const isSliver = right - left < 2 * GAP && (left <= taken || after.right <= right);
    const rooms = [box, after].flatMap((room) => between(forks, room));
    const before = between(forks, { left: taken, right: left }).at(-1) as Extent;
    const label = isSliver ? null : place(box.labels, rooms, before);
    taken = Math.max(right, label?.right ?? 0);
    drawn.push(
      s(
        "g",
        { class: "outage", "data-state": box.state, "data-harm": box.harm },
        s("rect", { x: left, y: TOP, width: right - left, height: HEIGHT }),
        label && s("text", { x: label.left + GAP, y: TOP + 11.5 }, label.text),
      ),
    );
  }
  return drawn;
}

/** The parts of a room that the marks leave free. A mark's letter may stand on either side. */
function between(marks: number[], { left, right }: Extent): Extent[] {
  const parts = [];
  let start = left;
  for (const mark of marks.filter((mark) => mark > left - FORK_WIDTH && mark < right + FORK_WIDTH).sort((a, b) => a - b)) {
    parts.push({ left: start, right: mark - FORK_WIDTH });
    start = mark + FORK_WIDTH;
  }
  return [...parts, { left: start, right }];
}

/** The longest label that fits at the start of the first possible room, or else at the end of the room before the outage. */
function place(labels: string[], rooms: Extent[], before: Extent) {
  for (const room of [...rooms, before]) {
    for (const text of labels) {
      const width = widthOf(text) + 2 * GAP;
      if (width > room.right - room.left) continue;
      const left = room === before ? room.right - width : room.left;
      return { text, left, right: left + width };
    }
  }
  return null;
}
