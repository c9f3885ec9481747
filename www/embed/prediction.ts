/** `<netsplit-predict>`: the main button of a folded story until the reader has predicted. It unfolds the setup and the answers. */

import { isPredictionDue } from "../story/prediction.ts";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";

class Predict extends Part {
  setUp() {
    this.append(h("button", { type: "button", class: "primary", onclick: () => this.#ask() }, t("Make a prediction")));
    this.on(["open", "moment", "search"], () => this.#draw(), { slow: true });
    this.#draw();
  }

  /** The styles hide it while the story shows the prediction, or has none that is open. */
  #draw() {
    const { searchLesson } = this.app;
    const hasSearched = searchLesson.isSearching || searchLesson.ownsSearch;
    this.hidden = hasSearched || !isPredictionDue(this.app);
  }

  #ask() {
    document.querySelector<HTMLElement>(".unfold")?.click();
    const guess = document.querySelector<HTMLElement>(".story-guess");
    const story = guess?.closest("[data-midway]");
    if (guess && story) story.scrollTop = guess.offsetTop;
    guess?.querySelector("input")?.focus();
  }
}
customElements.define("netsplit-predict", Predict);
