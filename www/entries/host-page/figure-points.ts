/** The words in a page's text that point into a figure: `<span data-netsplit-point="leader">`. */

import type { Target } from "../embed/figure-pointer.ts";
import { explain } from "./control-notes.ts";
import type { Absence, Controls, Send } from "./figure-controls.ts";
import { bringIntoView, missingFigure } from "./figure-links.ts";
import { controlsOf, figuresOf } from "./figures-of.ts";
import type { Message } from "./frame.ts";
import { isPageSettled, onPageChange } from "./page-changes.ts";
import { SentWords } from "./sent-words.ts";
import { followTheme, themeAround } from "./theme.ts";

const ATTRIBUTE = "data-netsplit-point";
const POINTS = `[${ATTRIBUTE}]`;
/** The elements that take the focus and the keys by themselves. */
const INTERACTIVE = "a[href], button, input, select, summary";

/** While a word is active, its color is mixed with the text's, so that it stays readable on its tint. */
export const POINT_STYLE = `
${POINTS} { color: var(--netsplit-color, inherit); font-weight: 600; text-decoration: underline dotted; text-underline-offset: 0.2em;
  border-radius: 4px; cursor: pointer }
${POINTS}:is(:hover, :focus) { color: color-mix(in srgb, var(--netsplit-color, currentColor) 80%, currentColor);
  background: color-mix(in srgb, currentColor 12%, transparent); box-shadow: 0 0 0 2px color-mix(in srgb, currentColor 12%, transparent) }`;

const wordsOf = (word: HTMLElement) => word.dataset.netsplitPoint ?? "";
const wordAt = (target: EventTarget | null) => (target as Element | null)?.closest?.<HTMLElement>(POINTS) ?? null;

/** The pointing words of each figure. */
const byFigure = new WeakMap<Element, PointsOf>();
/** The word that the reader has turned to last, with the pointer or the focus. */
let active: HTMLElement | null = null;

/** Lets every pointing word act, also one that is added later. */
export function listenToPoints() {
  // A finger leaves at once, so a tap points by the focus that it gives.
  document.addEventListener("pointerover", ({ target, pointerType }) => {
    if (pointerType !== "touch" && wordAt(target)) activate(wordAt(target));
  });
  document.addEventListener("pointerout", ({ target, pointerType }) => {
    if (pointerType !== "touch" && wordAt(target)) activate(wordAt(document.activeElement));
  });
  document.addEventListener("focusin", ({ target }) => activate(wordAt(target)));
  document.addEventListener("focusout", ({ target }) => wordAt(target) === active && activate(null));
  document.addEventListener("click", ({ target }) => choose(wordAt(target)));
  document.addEventListener("keydown", followKey);
  onPageChange(drawAll);
}

function followKey(event: KeyboardEvent) {
  const word = wordAt(event.target);
  if (event.key === "Escape") activate(null);
  if (!word || word !== event.target || word.matches(INTERACTIVE) || !["Enter", " "].includes(event.key)) return;
  event.preventDefault();
  choose(word);
}

/** A press also brings the figure into view. Safari gives a tapped button no focus by itself. */
function choose(word: HTMLElement | null) {
  if (word !== active) activate(word);
  if (!word || word.matches("a[href]")) return;
  word.focus({ preventScroll: true });
  bringIntoView(figuresOf(word));
}

function activate(word: HTMLElement | null) {
  const concerned = [active, word].flatMap((each) => (each ? figuresOf(each) : []));
  active = word;
  for (const figure of new Set(concerned)) byFigure.get(figure)?.point();
}

function drawAll() {
  if (active && !active.isConnected) active = null;
  for (const word of document.querySelectorAll<HTMLElement>(POINTS)) draw(word);
}

/** Gives a word the color, the description and the mistake of its target. With several figures, the first that has one counts. */
function draw(word: HTMLElement) {
  if (!isPageSettled()) return;
  const targets = figuresOf(word).map((figure) => byFigure.get(figure)?.targetOf(word) ?? {});
  const { colors, description = null } = targets.find((target) => target.colors) ?? targets[0] ?? {};
  const color = colors ? colors[themeOfText(word.parentElement ?? word)] : "";
  if (word.style.getPropertyValue("--netsplit-color") !== color) word.style.setProperty("--netsplit-color", color);
  if (description === null) word.removeAttribute("aria-description");
  else if (word.getAttribute("aria-description") !== description) word.setAttribute("aria-description", description);
  if (!word.matches(`${INTERACTIVE}, [tabindex]`)) {
    word.tabIndex = 0;
    word.role ??= "button";
  }
  explain(word, ATTRIBUTE, missingFigure(word) || (targets.find((target) => target.mistake)?.mistake ?? ""));
}

/** The theme by the color of the text. Every change of the page asks for it, and finding it takes a canvas. */
const themes = new Map<string, "light" | "dark">();

function themeOfText(place: Element) {
  const { color } = getComputedStyle(place);
  const theme = themes.get(color) ?? themeAround(place);
  themes.set(color, theme);
  return theme;
}

/** Keeps the pointing words of one figure up to date with its run. */
export class PointsOf implements Controls {
  #send: Send | null = null;
  /** The words about which the embed has been asked, and those that it rings. */
  readonly #watched = new SentWords((words) => this.#send?.({ type: "watch-points", words }));
  readonly #pointed = new SentWords((words) => this.#send?.({ type: "point", words }));
  #targets = new Map<string, Target>();
  #themeWatch = new AbortController();

  constructor(private readonly figure: Element) {
    byFigure.set(figure, this);
  }

  connect(send: Send) {
    this.#send = send;
    this.#watched.reset();
    this.#pointed.reset();
    this.#themeWatch = new AbortController();
    followTheme(this.figure, () => this.#draw(), this.#themeWatch.signal);
    this.update();
  }

  update() {
    this.#watched.update(controlsOf(this.figure, POINTS).map(wordsOf));
    this.point();
  }

  /** Has the embed ring the target of the active word, if that is one of this figure's. */
  point() {
    const isOwn = active?.isConnected && figuresOf(active).some((figure) => figure === this.figure);
    this.#pointed.update(active && isOwn ? [wordsOf(active)] : []);
  }

  receive({ targets }: Message) {
    if (!targets) return;
    this.#targets = new Map(Object.entries(targets));
    this.#draw();
  }

  disconnect(absence: Absence) {
    this.#send = null;
    this.#themeWatch.abort();
    if (absence !== "unloaded") this.#targets.clear();
    this.#draw();
  }

  targetOf(word: HTMLElement) {
    return this.#targets.get(wordsOf(word));
  }

  #draw() {
    for (const word of controlsOf(this.figure, POINTS)) draw(word);
  }
}
