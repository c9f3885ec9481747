/** The buttons in a page's text that act on a figure: `<button data-netsplit="crash leader">`. */

import { h } from "../../base/dom.ts";
import type { Obstacle } from "../embed/figure-presses.ts";
import type { FigureElement } from "./figure-element.ts";
import { t } from "./words.ts";

const BUTTONS = "[data-netsplit]";

const wordsOf = (button: HTMLElement) => button.dataset.netsplit ?? "";

/** The figure that a button names, or else the next one in the page, or else the last. */
function figureOf(button: HTMLElement) {
  const figures = Array.from(document.querySelectorAll<FigureElement>("netsplit-figure"));
  const { netsplitFor: id } = button.dataset;
  if (id !== undefined) return figures.find((figure) => figure.id === id);
  const follows = (figure: Element) => button.compareDocumentPosition(figure) & Node.DOCUMENT_POSITION_FOLLOWING;
  return figures.find(follows) ?? figures.pop();
}

/** Lets every button act, also one that is added later. */
export function listenToButtons() {
  document.addEventListener("click", (event) => {
    const button = (event.target as Element).closest?.<HTMLElement>(BUTTONS);
    if (!button) return;
    event.preventDefault();
    if (button.ariaDisabled === "true") return;
    const figure = figureOf(button);
    if (!figure) return explain(button, t("The page has no figure for this button."));
    const isCalm = matchMedia("(prefers-reduced-motion: reduce)").matches;
    figure.scrollIntoView({ block: "nearest", behavior: isCalm ? "auto" : "smooth" });
    void figure.press(wordsOf(button));
  });
}

/** Keeps the buttons of one figure enabled while they can act. */
export class ButtonsOf {
  /** The words about which the embed has been asked. */
  #watched = "";
  #obstacles = new Map<string, Obstacle | null>();

  constructor(private readonly figure: Element) {}

  get #buttons() {
    return Array.from(document.querySelectorAll<HTMLElement>(BUTTONS)).filter((button) => figureOf(button) === this.figure);
  }

  /** Asks the embed about the buttons' words, unless it knows them all. */
  watch(send: (command: object) => void) {
    const intents = [...new Set(this.#buttons.map(wordsOf))];
    if (JSON.stringify(intents) !== this.#watched) send({ type: "watch", intents });
    this.#watched = JSON.stringify(intents);
    this.#draw();
  }

  /** Starts anew for another frame. */
  forget() {
    this.#watched = "";
    this.show({});
  }

  show(obstacles: Record<string, Obstacle | null>) {
    this.#obstacles = new Map(Object.entries(obstacles));
    this.#draw();
  }

  disableAll() {
    for (const button of this.#buttons) setDisabled(button, true);
  }

  #draw() {
    for (const button of this.#buttons) {
      const obstacle = this.#obstacles.get(wordsOf(button));
      setDisabled(button, Boolean(obstacle));
      explain(button, obstacle?.isWrong ? obstacle.message : "");
    }
  }
}

/** A button with the focus is only marked, because a disabled one would lose the keyboard's place in the text. */
function setDisabled(button: HTMLElement, isDisabled: boolean) {
  const state = isDisabled ? "true" : null;
  if (button.ariaDisabled !== state) button.ariaDisabled = state;
  button.toggleAttribute("disabled", isDisabled && button !== document.activeElement);
}

/** The explanation that follows each wrong button. */
const notes = new WeakMap<Element, HTMLElement>();

/** Says after a button what is wrong with it. An empty message takes that back. */
function explain(button: HTMLElement, message: string) {
  const text = message && ` data-netsplit="${wordsOf(button).slice(0, 80)}": ${message} `;
  if ((notes.get(button)?.textContent ?? "") === text) return;
  notes.get(button)?.remove();
  const note = h("span", { role: "alert" }, text);
  note.style.cssText = "margin: 0 4px; border-left: 4px solid #d9463e; background: #8882";
  notes.set(button, note);
  if (text) button.after(note);
}
