/** `<netsplit-takeaway>`: the ending of a folded story. It says whether the reader's prediction was right, and gives the takeaway. */

import { html, render } from "lit-html";
import { Part } from "../../app/elements/part.ts";
import { currentEnding } from "../../app/lesson/ending.ts";
import { answerTo } from "../../app/lesson/prediction.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import { takeawayOf } from "../../course/story/presented.ts";
import type { ScenarioText } from "../../netsplit.js";

class Takeaway extends Part<"run" | "look" | "searchLesson"> {
  setUp() {
    this.on(["open", "moment", "search"], () => this.#draw(), { slow: true });
  }

  #draw() {
    const { lab, scenario } = this.app.run;
    const ending = currentEnding(this.app);
    // The prediction is about the lesson's first run, as it is written.
    const isAnswered = scenario && ending?.as_written && !lab?.lessonParts()?.is_fix;
    render(html`${isAnswered ? predictionResult(scenario) : null}${takeawayOf(ending)}`, this);
  }
}
customElements.define("netsplit-takeaway", Takeaway);

function predictionResult(scenario: ScenarioText) {
  const { prediction } = scenario;
  const chosen = answerTo(scenario);
  if (!prediction || chosen === null) return null;
  const verdict = chosen === prediction.right ? t("You predicted correctly") : t("Your prediction was wrong");
  const answer = unbroken(prediction.answers[prediction.right] ?? "");
  return html`<p class="prediction-result"><b>${verdict}.</b> ${t("Answer")}: ${answer}</p>`;
}
