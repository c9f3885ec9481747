/**
 * `<netsplit-rule-sign>`: a transparent button over the stage's "Broken rule" chips that leads to their line. The chips belong
 * to the picture, so that printouts and saved pictures have them too.
 */

import { Part } from "../../app/elements/part.ts";
import { isOutcomeOpen } from "../../app/lesson/quiet.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { Stage } from "./stage.ts";

class RuleSign extends Part<"settings" | "run" | "look" | "explorer" | "searchLesson"> {
  #button = h("button", { type: "button", hidden: true, onclick: () => this.app.look.showBrokenLine() });

  setUp() {
    this.append(this.#button);
    // The stage would take these for the start of a gesture.
    for (const type of ["pointerdown", "click"]) this.addEventListener(type, (event) => event.stopPropagation());
    this.on(["open", "look", "settings", "caption"], () => this.#place(), { slow: true });
  }

  #place() {
    const broken = this.app.run.system?.broken ?? [];
    const stage = this.parentElement as Stage | null;
    this.#button.hidden = broken.length === 0 || stage?.run !== this.app.run.focus;
    if (!stage || this.#button.hidden) return;
    const { zoom } = this.app.settings;
    const origin = stage.getBoundingClientRect();
    const picture = stage.querySelector(":scope > netsplit-space-time canvas")?.getBoundingClientRect() ?? origin;
    const [left, right] = this.app.lab?.brokenRuleChips(picture.width / zoom) ?? [0, 0];
    const rules = broken.map(({ name }) => name).join(", ");
    this.#button.title = this.#button.ariaLabel = isOutcomeOpen(this.app)
      ? t("Rule changed: {rules}. Show the line", { rules })
      : t("Broken rule: {rules}. Show the line", { rules });
    Object.assign(this.#button.style, {
      left: `${picture.left - origin.left + left * zoom}px`,
      top: `${picture.top - origin.top}px`,
      width: `${(right - left) * zoom}px`,
    });
  }
}
customElements.define("netsplit-rule-sign", RuleSign);
