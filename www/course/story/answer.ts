/** The card at the top of a lesson's ending: the answer to its prediction, or the results of two runs. */

import { answerTo } from "../../app/lesson/prediction.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { Ending, EndingFigure, ScenarioText } from "../../netsplit.js";

type NamedEnding = Ending & { name: string };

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

/** Compares two runs by their verdicts. Bars need a quantity in both, and equal verdicts get their numbers as text. */
export function comparisonCard(before: NamedEnding, now: NamedEnding) {
  const lengths = [before, now].map(({ figure }) => figure?.bars.reduce((sum, { length }) => sum + length, 0) ?? 0);
  const hasBars = [before, now].every(({ figure }) => figure?.bars.length);
  const hasVerdicts = before.verdict !== "" && now.verdict !== "";
  const hasNumbers = Boolean(before.figure && now.figure) && (!hasVerdicts || before.verdict === now.verdict);
  if (!hasVerdicts && !hasNumbers) return null;
  const row = (when: string, { name, verdict, harm, figure }: NamedEnding) => {
    const number = `${figure?.text} ${figure?.label}`;
    return h(
      "div",
      null,
      h("p", null, when, name && ` · ${unbroken(name)}`),
      h("b", { class: harm && "harm" }, unbroken(hasVerdicts ? verdict : number)),
      hasBars && figure && bars(figure, Math.max(...lengths, 1)),
      hasVerdicts && hasNumbers && !hasBars && h("small", null, unbroken(number)),
    );
  };
  return h("div", { class: "answer before-now" }, row(t("Before"), before), row(t("Now"), now));
}

function bars(figure: EndingFigure, longest: number) {
  const parts = figure.bars.map(({ length, hue, text }) => {
    const share = length / longest;
    const part = h("span", { "data-hue": hue }, figure.bars.length > 1 && share >= LABELED_FROM && unbroken(text));
    part.style.width = `${share * 100}%`;
    return part;
  });
  return h("div", { class: "bars", "aria-hidden": "true" }, parts);
}
