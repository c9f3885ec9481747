/** `<netsplit-predict>`: the main button of a folded story until the reader has predicted. It unfolds the setup and the answers. */

import { Part } from "../../app/elements/part.ts";
import { isPredictionDue } from "../../app/lesson/prediction.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";

/** The least space above the prediction's question, in pixels. */
const MARGIN = 6;

class Predict extends Part<"run" | "time" | "actions" | "searchLesson"> {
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
    const story = guess?.parentElement;
    if (!guess || !story) return;
    this.parentElement?.style.setProperty("--prediction-height", `${guess.offsetHeight + MARGIN}px`);
    // Before the first step, as much of the setup stays in view as the answers allow.
    const roomForSetup = story.hasAttribute("data-midway") ? 0 : story.clientHeight - guess.offsetHeight;
    story.scrollTop = guess.offsetTop - Math.max(MARGIN, roomForSetup);
    guess.querySelector("input")?.focus();
  }
}
customElements.define("netsplit-predict", Predict);
