/** Searches a diagram for text or a drawn pattern. The lab searches one batch per frame. */

import { h, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { requestFrame } from "../../base/settled.ts";
import { count } from "../../base/words.ts";
import type { SpaceTimeFound as Found, SpaceTimeSource as Source, SpaceTimeSought } from "../../netsplit.js";
import { openPattern } from "./pattern.ts";

/** The diagram to search. `from` gives the starting event, and `found` receives the current match or null. */
type Target = {
  source: () => Source | null;
  isConnected: () => boolean;
  from: () => number | null;
  found: (found: Found | null) => void;
  changed: () => void;
  closed: () => void;
};

export class Find {
  element = h("form", { class: "st-find", hidden: true, onsubmit: (event: Event) => this.#submit(event) });
  #words = h("input", { type: "search", "aria-label": t("Search event text") });
  #count = h("output", { class: "muted" });
  #searching = false;
  /** Whether a search is active. */
  #seeks = false;
  /** Whether to jump to the first match once found. */
  #jumps = false;
  /** A key for the set of events being searched. */
  #among = "";
  /** The first event of the current match. */
  #at: number | null = null;
  /** The event after which a new search begins. A match shown while typing does not move it. */
  #start: number | null = null;
  /** The first event of the last match shown. */
  #shown: number | null = null;
  /** The current match's position. */
  #index = 0;
  /** The number of matches, once it is certain. */
  #total: number | null = null;
  #target;

  constructor(target: Target) {
    this.#target = target;
  }

  get isOpen() {
    return !this.element.hidden;
  }

  get searching() {
    return this.#searching;
  }

  open() {
    if (this.element.childElementCount === 0) {
      this.#words.addEventListener("input", () => this.#search({ words: this.#words.value }));
      this.element.append(
        this.#words,
        h(
          "button",
          {
            type: "button",
            class: "quiet",
            "aria-label": t("Previous match"),
            title: t("Previous match"),
            onclick: () => this.next(true),
          },
          "\u2039",
        ),
        h("button", { type: "submit", class: "quiet", "aria-label": t("Next match"), title: t("Next match") }, "\u203a"),
        this.#count,
        h("button", { type: "button", class: "quiet", onclick: () => this.drawPattern() }, t("Pattern…")),
        h("button", { type: "button", class: "quiet", onclick: () => this.#close() }, t("Close")),
      );
    }
    this.element.hidden = false;
    this.#target.changed();
    this.#words.focus();
  }

  #close() {
    this.element.hidden = true;
    this.#search(null);
    this.#target.closed();
  }

  drawPattern() {
    openPattern((lanes, messages) => {
      if (!this.isOpen) this.open();
      this.#words.value = "";
      this.#search({ lanes, messages });
    });
  }

  #submit(event: Event) {
    event.preventDefault();
    this.next(false);
  }

  /**
   * Updates the search when the events change.
   * @param events a key for the set of events
   */
  follow(events: string) {
    if (events === this.#among) return;
    this.#among = events;
    if (this.#seeks && !this.#searching) this.#searchOn();
  }

  #search(sought: SpaceTimeSought | null) {
    const begun = this.#target.source()?.spaceTimeSearch(sought);
    if (this.#target.from() !== this.#shown) this.#start = this.#target.from();
    this.forget();
    setText(this.#count, "");
    this.#seeks = this.#jumps = Boolean(begun?.ok) && sought !== null && !("words" in sought && sought.words.trim() === "");
    if (!this.#seeks) return this.#target.changed();
    if (!this.#searching) this.#searchOn();
  }

  #searchOn() {
    const on = this.#target.source()?.spaceTimeSearchOn();
    this.#searching = Boolean(on?.ok && !on.value.done && this.#target.isConnected());
    if (!on?.ok) return;
    const { found, undecided, read, all, done } = on.value;
    const known =
      undecided > 0
        ? t("{n} {n|match|matches}; search incomplete for {m} {m|event|events}", { n: found, m: undecided })
        : t("{n} {n|match|matches}", { n: found });
    setText(
      this.#count,
      done ? known : t("{n} so far, {read} of {all} events", { n: count(found), read: count(read), all: count(all) }),
    );
    this.#total = done && undecided === 0 ? found : null;
    this.#showPosition();
    if (found > 0 && this.#jumps) this.next(false, this.#start);
    this.#jumps &&= found === 0 && !done;
    this.#target.changed();
    if (this.#searching) requestFrame(() => this.#searchOn());
  }

  /** Clears the current match. */
  forget() {
    this.#at = null;
    this.#target.found(null);
  }

  next(back: boolean, from: number | null = this.#at) {
    const found = this.#target.source()?.spaceTimeFound(from, back);
    if (!found) return;
    this.#at = this.#shown = found.events[0] ?? null;
    this.#index = found.index;
    this.#showPosition();
    this.#target.found(found);
  }

  #showPosition() {
    if (this.#at === null || !this.#total) return;
    setText(this.#count, t("{n} of {all}", { n: count(this.#index + 1), all: count(this.#total) }));
  }
}
