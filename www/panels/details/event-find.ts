/** Search in the event list. Like a browser's Find, it hides nothing, and Enter goes to the next match. */

import { h, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { count } from "../../base/words.ts";
import type { Lab } from "../../netsplit.js";
import { last, Matches, type Reading, type Slices } from "./event-reading.ts";

export class EventFind {
  #words = h("input", {
    type: "search",
    "aria-label": t("Search"),
    placeholder: t("Search"),
    oninput: () => {
      this.#typed = true;
      this.#seek(this.#words.value.trim());
    },
    onkeydown: (event: KeyboardEvent) => this.#key(event),
  });
  #count = h("output", { class: "muted" });
  #steps = [this.#step(t("Previous match"), "\u2039", -1), this.#step(t("Next match"), "\u203a", 1)];
  element = h("div", { class: "event-find" }, this.#words, this.#count, ...this.#steps);
  #seek;
  #go;
  #matches: Matches | null = null;
  /** Index of the event at the cursor, or of the seek target. */
  #at = -1;
  /** The match being navigated to. */
  #target: number | null = null;
  /** Whether the user has typed and not yet moved on. */
  #typed = false;
  /** The match that the list shows while the user types. The cursor stays where it is until Enter. */
  preview: number | null = null;

  /** @param go navigates to a match */
  constructor(seek: (sought: string) => void, go: (event: number) => Promise<void>) {
    this.#seek = seek;
    this.#go = go;
  }

  /** How many events match. */
  get found() {
    return this.#matches?.found.length ?? 0;
  }

  #step(label: string, sign: string, way: 1 | -1) {
    return h(
      "button",
      { type: "button", class: "quiet", "aria-label": label, title: label, onclick: () => void this.#next(way) },
      sign,
    );
  }

  /**
   * @param at index of the event at the cursor
   * @returns whether the search is complete
   */
  draw(lab: Lab, slices: Slices, list: Reading, sought: string, at: number): boolean {
    if (this.#words.value.trim() !== sought) this.#words.value = sought;
    const words = sought.toLowerCase();
    if (this.#matches?.list !== list || this.#matches.sought !== words) {
      this.preview = null;
      this.#matches = words === "" ? null : new Matches(list, words);
    }
    const complete = this.#matches?.readOn(lab, slices) ?? true;
    if (at !== this.#at && document.activeElement !== this.#words) this.#typed = false;
    this.#at = this.#target ?? at;
    const matches = this.#matches?.found ?? [];
    if (!this.#typed) this.preview = null;
    else if (complete) this.preview ??= matches[this.#position() + 1] ?? matches[0] ?? null;
    const { found } = this;
    for (const step of this.#steps) step.hidden = found === 0;
    const shown = this.preview ?? this.#at;
    const n = last(matches, shown);
    const here =
      matches[n] === shown ? t("{n} of {all}", { n: count(n + 1), all: count(found) }) : t("{n} {n|match|matches}", { n: found });
    setText(this.#count, this.#matches && (complete || found > 0) ? here : "");
    return complete;
  }

  /** The position of the last match that is not after the cursor. */
  #position() {
    return last(this.#matches?.found ?? [], this.#at);
  }

  #key(event: KeyboardEvent) {
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault();
    void this.#next(event.shiftKey ? -1 : 1);
  }

  /** Wraps around at the ends. */
  async #next(way: 1 | -1) {
    const found = this.#matches?.found ?? [];
    const before = this.#position();
    const next = way === 1 ? before + 1 : found[before] === this.#at ? before - 1 : before;
    const event = (way === 1 ? this.preview : null) ?? found[next] ?? found.at(way === 1 ? 0 : -1);
    if (event === undefined) return;
    this.#typed = false;
    this.#at = this.#target = event;
    await this.#go(event);
    if (this.#target === event) this.#target = null;
  }
}

/**
 * Highlights the matches in a text.
 * @param sought in lower case
 */
export function marked(text: string, sought: string): (string | HTMLElement)[] {
  if (sought === "") return [text];
  const parts = [];
  const lower = text.toLowerCase();
  let from = 0;
  for (let at = lower.indexOf(sought); at >= 0; at = lower.indexOf(sought, from)) {
    parts.push(text.slice(from, at), h("mark", null, text.slice(at, at + sought.length)));
    from = at + sought.length;
  }
  return [...parts, text.slice(from)];
}
