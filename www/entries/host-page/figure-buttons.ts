/** The buttons in a page's text that act on a figure: `<button data-netsplit="crash leader">`. */

import type { Obstacle } from "../embed/figure-presses.ts";
import { explain } from "./control-notes.ts";
import type { Absence, Controls, Send } from "./figure-controls.ts";
import { controlsOf, figuresOf } from "./figures-of.ts";
import type { Message } from "./frame.ts";
import { t } from "./words.ts";

const BUTTONS = "[data-netsplit]";

const wordsOf = (button: HTMLElement) => button.dataset.netsplit ?? "";

/** Lets every button act, also one that is added later. */
export function listenToButtons() {
  document.addEventListener("click", (event) => {
    const button = (event.target as Element).closest?.<HTMLElement>(BUTTONS);
    if (!button) return;
    event.preventDefault();
    if (button.ariaDisabled === "true") return;
    const figures = figuresOf(button);
    if (figures.length === 0) return explain(button, "data-netsplit", t("The page has no figure for this button."));
    const isCalm = matchMedia("(prefers-reduced-motion: reduce)").matches;
    figures[0]?.scrollIntoView({ block: "nearest", behavior: isCalm ? "auto" : "smooth" });
    for (const figure of figures) void figure.press(wordsOf(button));
  });
}

/** Keeps the buttons of one figure enabled while they can act. */
export class ButtonsOf implements Controls {
  #send: Send | null = null;
  /** The words about which the embed has been asked. */
  #watched = "";
  #obstacles = new Map<string, Obstacle | null>();
  #hasFailed = false;

  constructor(private readonly figure: Element) {}

  connect(send: Send) {
    this.#send = send;
    this.#watched = "";
    this.update();
  }

  /** Asks the embed about the buttons' words, unless it knows them all. */
  update() {
    const buttons = controlsOf(this.figure, BUTTONS);
    const intents = [...new Set(buttons.map(wordsOf))];
    if (JSON.stringify(intents) !== this.#watched) this.#send?.({ type: "watch", intents });
    this.#watched = JSON.stringify(intents);
    for (const button of buttons) {
      const obstacle = this.#obstacles.get(wordsOf(button));
      setDisabled(button, this.#hasFailed || Boolean(obstacle));
      explain(button, "data-netsplit", obstacle?.isWrong ? obstacle.message : "");
    }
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
