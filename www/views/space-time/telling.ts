/** A diagram's messages, for screen readers and for its note. The hovered item takes priority in the note. */

import { type Child, h, redraw, setText } from "../../base/dom.ts";
import type { SpaceTimeLane as Lane } from "../../netsplit.js";

type Row = { text: string; n: number; stamp: number[] };

type NoteSource = {
  event: (n: number) => Row | null | undefined;
  lanes: () => Lane[];
  /** Page positions that notes must not cover. */
  marks: (pointed: number | null) => { x: number; y: number }[];
};

export class Telling {
  #note = new Note();
  #said = h("p", { class: "hidden", role: "status" });
  #status = "";
  #of;

  constructor(of: NoteSource) {
    this.#of = of;
  }

  get elements() {
    return [this.#note.element, this.#said];
  }

  /** Whether there is a note to show while nothing is hovered. */
  get tells() {
    return this.#status !== "";
  }

  /** Announces a text to screen readers. */
  say(text: string) {
    setText(this.#said, text);
  }

  /** Sets the note shown while nothing is hovered. */
  tell(text: string) {
    this.#status = text;
    if (text === "") this.#note.hide();
    else this.#note.show(["status", text], () => [text], this.#of.marks(null));
  }

  /** Shows the hovered item's description and vector timestamp. */
  point(text: string | null, event: number | null) {
    const row = event === null ? null : this.#of.event(event);
    const lanes = row ? this.#of.lanes() : [];
    if (!text && !row) return this.tell(this.#status);
    const stamp =
      row?.stamp.map((n, lane) => (n > 0 ? `${lanes[lane]?.name ?? lane} ${n}` : "")).filter((part) => part !== "") ?? [];
    this.#note.show(
      [text, row?.n, row?.stamp],
      () => [text ?? row?.text ?? "", stamp.length > 0 && h("span", { class: "st-stamp" }, stamp.join(" \u00b7 "))],
      this.#of.marks(event),
    );
  }
}

/** In order of preference. */
const CORNERS = ["top right", "top left", "bottom right", "bottom left"];
/** Clearance around a mark, in pixels. */
const AIR = 12;

export class Note {
  element = h("p", { class: "st-note", hidden: true });

  /** @param marks page positions that the note must not cover */
  show(of: unknown, text: () => (Child | Child[])[], marks: { x: number; y: number }[]) {
    this.element.hidden = false;
    redraw(this.element, of, text);
    this.#place(marks);
  }

  hide() {
    this.element.hidden = true;
  }

  #place(marks: { x: number; y: number }[]) {
    const hides = (corner: string) => {
      this.element.dataset.corner = corner;
      const { left, right, top, bottom } = this.element.getBoundingClientRect();
      return marks.filter(({ x, y }) => x > left - AIR && x < right + AIR && y > top - AIR && y < bottom + AIR).length;
    };
    let [best, least] = ["", Infinity];
    for (const corner of CORNERS) {
      const hidden = hides(corner);
      if (hidden < least) [best, least] = [corner, hidden];
      if (least === 0) break;
    }
    this.element.dataset.corner = best;
  }
}
