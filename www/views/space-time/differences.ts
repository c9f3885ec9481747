/** Describes one difference between two executions, with buttons for the next and previous one. */

import { h, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { TraceDiagram, TraceDifference } from "../../netsplit.js";

export class Differences {
  element = h("div", { class: "st-differences", role: "group", "aria-label": t("Differences"), hidden: true });
  #said = h("p", { role: "status" });
  #buttons = h("div", { class: "st-step" });
  #at = 0;
  #diagram: TraceDiagram | null = null;
  #go;

  /** @param go navigates to a difference */
  constructor(go: (difference: TraceDifference) => void) {
    this.#go = go;
    const step = (back: boolean, label: string, sign: string) =>
      h(
        "button",
        {
          type: "button",
          class: "quiet",
          "aria-label": label,
          title: label,
          "aria-keyshortcuts": back ? "Shift+n" : "n",
          onclick: () => this.next(back),
        },
        sign,
      );
    this.#buttons.append(step(true, t("Previous difference"), "\u2039"), step(false, t("Next difference"), "\u203a"));
    this.element.append(this.#buttons, this.#said);
  }

  get isOpen() {
    return !this.element.hidden;
  }

  /** @param diagram null if there is no comparison */
  show(diagram: TraceDiagram | null) {
    const diff = diagram?.traceDiff() ?? null;
    this.#diagram = diff && diagram;
    this.element.hidden = diff === null;
    this.#buttons.hidden = diff?.differences === 0;
    setText(this.#said, diff?.text ?? "");
    this.#at = 0;
    this.element.dataset.at = "0";
  }

  /** Wraps around at the ends. */
  next(back: boolean) {
    const all = this.#diagram?.traceDiff()?.differences ?? 0;
    if (all > 0) this.to((this.#at + (back ? all - 1 : 1)) % all);
  }

  /** @param number from 0 */
  to(number: number) {
    const difference = this.#diagram?.traceDifference(number);
    if (!difference) return;
    this.#at = number;
    this.element.dataset.at = String(number);
    setText(this.#said, difference.text);
    this.#go(difference);
  }
}
