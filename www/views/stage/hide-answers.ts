/** `<netsplit-hide-answers>`: the checkbox that leaves only the question on the page. `Look.hideAnswers` does the work. */

import { Part } from "../../app/elements/part.ts";
import { t } from "../../base/language.ts";
import { check } from "../../ui/fields.ts";

export class HideAnswers extends Part<"look"> {
  #box = check("hide-answers", t("Hide the answers"));

  setUp() {
    const { input, label } = this.#box;
    input.onchange = () => this.app.look.hideAnswers(input.checked);
    this.append(label);
    this.on(["open", "look"], () => this.#draw());
    this.#draw();
  }

  #draw() {
    const { hidesAnswers } = this.app.look;
    this.#box.input.checked = hidesAnswers;
    if (hidesAnswers) this.toggleAttribute("data-used", true);
  }
}
customElements.define("netsplit-hide-answers", HideAnswers);
