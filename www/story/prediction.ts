/** The reader's prediction: the form before the steps. Answers are kept in the browser. */

import { PREFIX } from "../app/drafts.ts";
import type { ScenarioText } from "../netsplit.js";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { unbroken } from "../ui/words.ts";

type Prediction = NonNullable<ScenarioText["prediction"]>;

const PLACE = `${PREFIX}predictions`;

/** The index of the chosen answer, by scenario. It also serves a browser without storage. */
const answers: Map<string, number> = new Map();

/** A lesson from a file has no id. */
const keyOf = ({ id, prediction }: ScenarioText) => id || JSON.stringify(prediction);

function stored(): Record<string, unknown> {
  try {
    return { ...JSON.parse(localStorage.getItem(PLACE) ?? "{}") };
  } catch {
    return {};
  }
}

/** The index of the reader's answer, or null if there is none. */
export function answerTo(scenario: ScenarioText): number | null {
  const answer = answers.get(keyOf(scenario)) ?? stored()[keyOf(scenario)];
  return typeof answer === "number" && scenario.prediction?.answers[answer] !== undefined ? answer : null;
}

export function saveAnswer(scenario: ScenarioText, answer: number) {
  answers.set(keyOf(scenario), answer);
  try {
    localStorage.setItem(PLACE, JSON.stringify({ ...stored(), [keyOf(scenario)]: answer }));
  } catch {
    // Without storage, the answer lasts for this visit.
  }
}

export function predictionForm({ question, answers }: Prediction, chosen: number | null, choose: (answer: number) => void) {
  const option = (answer: string, n: number) =>
    h(
      "label",
      null,
      h("input", { type: "radio", name: "guess", key: `guess${n}`, checked: chosen === n, onchange: () => choose(n) }),
      unbroken(answer),
    );
  return h(
    "fieldset",
    { class: "choice" },
    h("legend", null, h("span", null, t("Make a prediction")), " ", unbroken(question)),
    answers.map(option),
  );
}
