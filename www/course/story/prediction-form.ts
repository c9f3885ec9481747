import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { ScenarioText } from "../../netsplit.js";

type Prediction = NonNullable<ScenarioText["prediction"]>;

/** @param order the indexes of the answers as they are shown */
export function predictionForm(
  { question, answers }: Prediction,
  order: number[],
  chosen: number | null,
  choose: (answer: number) => void,
) {
  const option = (n: number) =>
    h(
      "label",
      null,
      h("input", { type: "radio", name: "guess", value: n, key: `guess${n}`, checked: chosen === n, onchange: () => choose(n) }),
      unbroken(answers[n] ?? ""),
    );
  return h(
    "fieldset",
    { class: "choice" },
    h("legend", null, h("span", null, t("Make a prediction")), " ", unbroken(question)),
    order.map(option),
  );
}
