/** The buttons in a page's text that act on a figure: `<button data-netsplit="crash leader">`. */

import type { Obstacle } from "../embed/figure-presses.ts";
import { explain } from "./control-notes.ts";
import type { Absence, Controls, Send } from "./figure-controls.ts";
import { bringIntoView, missingFigure } from "./figure-links.ts";
import { controlsOf, figuresOf } from "./figures-of.ts";
import type { Message } from "./frame.ts";
import { onPageChange } from "./page-changes.ts";
import { SentWords } from "./sent-words.ts";
import { t } from "./words.ts";

const BUTTONS = "[data-netsplit]";

const wordsOf = (button: HTMLElement) => button.dataset.netsplit ?? "";

/** The buttons of each figure. */
const byFigure = new WeakMap<Element, ButtonsOf>();

/** Lets every button act, also one that is added later. */
export function listenToButtons() {
  document.addEventListener("click", (event) => {
    const button = (event.target as Element).closest?.<HTMLElement>(BUTTONS);
    if (!button) return;
    event.preventDefault();
    if (button.ariaDisabled === "true") return;
    const figures = figuresOf(button);
    if (figures.length === 0)
      return explain(button, "data-netsplit", missingFigure(button) || t("The page has no figure for this button."));
    bringIntoView(figures);
    for (const figure of figures) void figure.press(wordsOf(button));
  });
  onPageChange(() => {
    for (const button of document.querySelectorAll<HTMLElement>(`${BUTTONS}[data-netsplit-for]`)) draw(button);
  });
}

/** A button of several figures is enabled while it can act on one of them. */
function draw(button: HTMLElement) {
  const obstacles = figuresOf(button).map((figure) => byFigure.get(figure)?.obstacleOf(button));
  setDisabled(button, obstacles.every(Boolean));
  explain(button, "data-netsplit", missingFigure(button) || (obstacles.find((each) => each?.isWrong)?.message ?? ""));
}

/** Keeps the buttons of one figure enabled while they can act. */
export class ButtonsOf implements Controls {
  #send: Send | null = null;
  /** The words about which the embed has been asked. */
  readonly #watched = new SentWords((intents) => this.#send?.({ type: "watch", intents }));
  #obstacles = new Map<string, Obstacle | null>();
  #hasFailed = false;

  constructor(private readonly figure: Element) {
    byFigure.set(figure, this);
  }

  connect(send: Send) {
    this.#send = send;
    this.#watched.reset();
    this.update();
  }

  /** Asks the embed about the buttons' words, unless it knows them all. */
  update() {
    const buttons = controlsOf(this.figure, BUTTONS);
    this.#watched.update(buttons.map(wordsOf));
    for (const button of buttons) draw(button);
  }

  obstacleOf(button: HTMLElement): Obstacle | null {
    if (this.#hasFailed) return { message: "", isWrong: false };
    return this.#obstacles.get(wordsOf(button)) ?? null;
  }

  receive({ obstacles }: Message) {
    if (!obstacles) return;
    this.#obstacles = new Map(Object.entries(obstacles));
    this.update();
  }

  disconnect(absence: Absence) {
    this.#send = null;
    this.#hasFailed = absence === "failed";
    if (absence !== "unloaded") this.#obstacles.clear();
    this.update();
  }
}

/** A button with the focus is only marked, because a disabled one would lose the keyboard's place in the text. */
function setDisabled(button: HTMLElement, isDisabled: boolean) {
  const state = isDisabled ? "true" : null;
  if (button.ariaDisabled !== state) button.ariaDisabled = state;
  button.toggleAttribute("disabled", isDisabled && button !== document.activeElement);
}
