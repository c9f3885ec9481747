/** The stretches of the strip as buttons. They stand in the story's column or, without one, in a sheet above the time bar. */

import type { Stretch } from "../netsplit.js";
import { h, redraw, setText } from "../ui/dom.ts";
import { icon, verdictIcon } from "../ui/icons.ts";
import { t } from "../ui/language.ts";
import { exactTime, unbroken } from "../ui/words.ts";
import { middleOf, roundStep } from "./axis.ts";
import type { Hand } from "./hand.ts";
import { toneOf } from "./strip.ts";

/** The windows in which the story is a column with room for the list. */
const roomy = matchMedia("(width >= 960px) and (height >= 500px)");

export class StretchList {
  #takeaway = h("p", { class: "takeaway" });
  #title = h("p", { id: "stretches-title" });
  #items = h("ul");
  #missed = h("p", { class: "no-longer", role: "status" });
  #hint = h("p", { class: "muted hint" });
  #sample = h("p", { class: "muted sample" });
  #element: HTMLElement;
  #hand: Hand | null = null;
  /** Removes the sheet's listener. */
  #shown = new AbortController();

  constructor(private readonly close: () => void) {
    const label = t("Stop moving the action");
    const button = h(
      "button",
      { type: "button", class: "quiet", "aria-label": label, title: label, onclick: close },
      icon("close"),
    );
    const onkeydown = (event: KeyboardEvent) => {
      if (event.key !== "Escape") return;
      event.preventDefault();
      close();
    };
    const parts = [this.#takeaway, this.#title, this.#items, button, this.#missed, this.#sample, this.#hint];
    this.#element = h("section", { class: "stretches", "aria-labelledby": this.#title.id, onkeydown }, parts);
  }

  get hasFocus() {
    return this.#element.contains(document.activeElement);
  }

  remove() {
    this.#shown.abort();
    this.#element.remove();
  }

  draw(hand: Hand) {
    const { movable, sweep, stretch } = hand;
    const stretches = sweep?.stretches ?? [];
    setText(this.#takeaway, unbroken(hand.takeaway));
    setText(this.#title, unbroken(movable.invitation ?? t('If "{action}" happens…', { action: movable.name })));
    setText(this.#missed, unbroken(hand.missed.join(" ")));
    setText(this.#hint, hintFor(hand));
    setText(this.#sample, hand.problem ?? sampleNote(hand));
    // Measuring the page in every frame would slow the drag.
    if (!this.#element.isConnected) this.place();
    this.#hand = hand;
    // Until the sample is complete, a border may be far from its true time.
    const isSheet = this.#element.hasAttribute("popover");
    const rows = stretches.map((each, n) => ({
      name: each.name,
      tone: toneOf(each),
      when: !sweep?.done ? "…" : isSheet && n > 0 ? since(each) : each.when,
    }));
    redraw(this.#items, rows, () => rows.map((row, n) => item(row, n, () => this.#press(n))));
    for (const [n, button] of this.#items.querySelectorAll("button").entries()) {
      const isCurrent = stretches[n] === stretch;
      if (isCurrent && button.ariaCurrent !== "true") button.scrollIntoView({ block: "nearest", inline: "nearest" });
      button.ariaCurrent = String(isCurrent);
    }
  }

  #press(n: number) {
    const hand = this.#hand;
    const stretch = hand?.sweep?.stretches[n];
    if (!hand || !stretch || stretch === hand.stretch) return;
    hand.moveTo(middleOf(stretch));
    hand.keep();
  }

  /** Puts the list where the window has room for it. */
  place() {
    const element = this.#element;
    const story = document.querySelector("netsplit-story");
    const bar = document.querySelector(".embed-foot") ?? document.querySelector("netsplit-time");
    const column = roomy.matches && story?.checkVisibility() ? story : null;
    if (!element.isConnected || element.hasAttribute("popover") !== (column === null)) {
      this.remove();
      element.popover = column ? null : "manual";
      if (column) column.querySelector(":scope > .story-end")?.before(element);
      else this.#openSheet();
    }
    if (!column && bar) element.style.bottom = `${innerHeight - bar.getBoundingClientRect().top}px`;
  }

  /** The sheet closes before a control under it gets the focus. */
  #openSheet() {
    document.querySelector("netsplit-time")?.after(this.#element);
    this.#element.showPopover();
    this.#shown = new AbortController();
    const leave = ({ target }: FocusEvent) => (target as Element).closest("netsplit-time, .stretches") || this.close();
    addEventListener("focusin", leave, { signal: this.#shown.signal });
  }
}

/** A stretch's start in few words, for the sheet. */
const since = ({ from_us }: Stretch) =>
  t("from {time}", { time: exactTime(from_us - (from_us % Math.max(1000, roundStep(from_us / 100)))) });

function item({ name, tone, when }: { name: string; tone: string; when: string }, n: number, press: () => void) {
  const outcome = h("span", null, verdictIcon(tone === "fine" ? "holds" : "violated"), name);
  const times = h("small", null, unbroken(when));
  return h("li", null, h("button", { type: "button", class: tone, key: n, onclick: press }, times, " ", outcome));
}

function hintFor({ isMoving, was_us }: Hand) {
  if (isMoving) return t("Let go or press Enter to keep this run. Esc goes back.");
  return was_us === null
    ? t("Drag the flag on the time bar, or use the arrow keys.")
    : t("The previous run is saved as a branch. Undo returns to it.");
}

function sampleNote({ sweep }: Hand) {
  if (!sweep?.done) return t("Sampling… {n} so far", { n: sweep?.samples ?? 0 });
  return t("Sampled at {n} {n|moment|moments}.", { n: sweep.samples });
}
