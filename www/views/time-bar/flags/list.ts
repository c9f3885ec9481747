/** The strip's stretches or main runs as buttons, in the story's column or, without one, in a sheet above the time bar. */

import { h, redraw, setText } from "../../../base/dom.ts";
import { t } from "../../../base/language.ts";
import { exactTime, time, unbroken } from "../../../base/words.ts";
import type { Sample, Stretch } from "../../../netsplit.js";
import { icon } from "../../../ui/icons.ts";
import { verdictIcon } from "../../../ui/verdict-icon.ts";
import { middleOf, roundStep } from "./axis.ts";
import type { Hand } from "./hand.ts";
import { stretchOf } from "./sampler.ts";
import { toneOf } from "./strip.ts";

/** The windows in which the story is a column with room for the list. */
const roomy = matchMedia("(width >= 960px) and (height >= 500px)");

/** `at_us` is the time to which a press moves the flag. */
type Row = { name: string; tone: string; when: string; at_us: number };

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
    const { movable } = hand;
    setText(this.#takeaway, unbroken(hand.takeaway));
    setText(this.#title, unbroken(movable.invitation ?? t('If "{action}" happens…', { action: movable.name })));
    setText(this.#missed, unbroken(hand.missed.join(" ")));
    setText(this.#hint, hintFor(hand));
    setText(this.#sample, hand.problem ?? `${sampleNote(hand)} ${cutoffNote(hand)}`.trim());
    // Measuring the page in every frame would slow the drag.
    if (!this.#element.isConnected) this.place();
    this.#hand = hand;
    const { rows, current } = this.#rowsOf(hand);
    redraw(this.#items, rows, () => rows.map((row, n) => item(row, n, (event) => this.#press(row, event))));
    for (const [n, button] of this.#items.querySelectorAll("button").entries()) {
      const isCurrent = n === current;
      if (isCurrent && button.ariaCurrent !== "true") button.scrollIntoView({ block: "nearest", inline: "nearest" });
      button.ariaCurrent = String(isCurrent);
    }
  }

  #rowsOf({ sweep, stretch, outcome }: Hand) {
    if (!sweep?.done || sweep.varies) return { rows: runRows(outcome, sweep?.points ?? []), current: outcome ? 0 : -1 };
    const rows = stretchRows(sweep.stretches, this.#element.hasAttribute("popover"));
    if (outcome) return { rows, current: stretchOf(outcome, sweep.stretches) };
    return { rows, current: stretch ? sweep.stretches.indexOf(stretch) : -1 };
  }

  #press({ at_us }: Row, { currentTarget }: Event) {
    const hand = this.#hand;
    if (!hand || (currentTarget as HTMLElement).ariaCurrent === "true") return;
    hand.moveTo(at_us);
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

function stretchRows(stretches: Stretch[], isSheet: boolean): Row[] {
  return stretches.map((each, n) => {
    const when = isSheet && n > 0 ? since(each) : each.when;
    return { name: each.name, tone: toneOf(each), when, at_us: middleOf(each) };
  });
}

/** The run in hand, then the least and the greatest quantity and the first run of each other outcome. */
function runRows(own: Sample | null, points: Sample[]): Row[] {
  const counted = points.filter(({ amount }) => amount !== null).sort((a, b) => Number(a.amount) - Number(b.amount));
  const isFirst = (point: Sample) => points.find(({ name }) => name === point.name) === point;
  const main = points.filter((point) =>
    point.amount === null ? isFirst(point) : point === counted[0] || point === counted.at(-1),
  );
  const row = (point: Sample, when: string) => ({ name: point.name, tone: toneOf(point), when, at_us: point.at_us });
  const others = main
    .filter(({ name }) => name !== own?.name)
    .map((point) => row(point, t("at {time}", { time: time(point.at_us) })));
  return own ? [row(own, t("now, at {time}", { time: time(own.at_us) })), ...others] : others;
}

/** A stretch's start in few words, for the sheet. */
const since = ({ from_us }: Stretch) =>
  t("from {time}", { time: exactTime(from_us - (from_us % Math.max(1000, roundStep(from_us / 100)))) });

function item({ name, tone, when }: Row, n: number, press: (event: Event) => void) {
  const outcome = h("span", null, tone !== "plain" && verdictIcon(tone === "fine" ? "holds" : "violated"), name);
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
  if (sweep.varies) return t("Each bar is one run. Between them, the outcome may differ.");
  return t("Sampled at {n} {n|moment|moments}.", { n: sweep.samples });
}

function cutoffNote({ cutoff_us }: Hand) {
  return cutoff_us === null ? "" : t("Effects after {time} do not count.", { time: time(cutoff_us) });
}
