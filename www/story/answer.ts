/** The card at the top of a lesson's ending: the answer to its prediction, or its decisive number in two runs. */

import type { Ending, EndingFigure, ScenarioText } from "../netsplit.js";
import { type Child, h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { unbroken } from "../ui/words.ts";
import { answerTo } from "./prediction.ts";

type NamedFigure = EndingFigure & { name: string };

/** The share of the longest bar from which a part has room for its number. */
const LABELED_FROM = 0.24;

export function answerCard(scenario: ScenarioText, { as_written, figure }: Ending) {
  const prediction = as_written ? scenario.prediction : null;
  if (!prediction && !figure) return null;
  const chosen = answerTo(scenario);
  const entry = (name: string, n: number) => [h("dt", null, name), h("dd", null, unbroken(prediction?.answers[n] ?? ""))];
  return h(
    "div",
    { class: "answer" },
    prediction && [
      h("p", { class: "asked" }, unbroken(prediction.question)),
      h(
        "dl",
        { class: "predicted" },
        chosen !== null && chosen !== prediction.right && entry(t("You predicted"), chosen),
        entry(chosen === prediction.right ? t("You predicted correctly") : t("Answer"), prediction.right),
      ),
    ],
    figure && h("p", { class: "decisive" }, h("b", null, unbroken(figure.text)), " ", unbroken(figure.label)),
  );
}

export function comparisonCard(before: NamedFigure, now: NamedFigure) {
  const total = ({ bars }: EndingFigure) => bars.reduce((sum, { length }) => sum + length, 0);
  const longest = Math.max(total(before), total(now), 1);
  const row = (when: string, { name, text, bars }: NamedFigure, label: Child) => {
    const parts = bars.map((bar) => {
      const share = bar.length / longest;
      const part = h("span", { "data-hue": bar.hue }, bars.length > 1 && share >= LABELED_FROM && unbroken(bar.text));
      part.style.width = `${share * 100}%`;
      return part;
    });
    const title = h("p", null, when, name && ` · ${unbroken(name)}`);
    return h("div", null, title, h("div", { class: "bars", "aria-hidden": "true" }, parts), h("b", null, unbroken(text)), label);
  };
  const label = now.label !== "" && h("small", null, " ", unbroken(now.label));
  return h("div", { class: "answer before-now" }, row(t("Before"), before, null), row(t("Now"), now, label));
}
