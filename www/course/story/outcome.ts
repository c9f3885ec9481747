/** The end of the story: the explanation or what was measured, the takeaway, and the run with the fix. */

import type { Parts } from "../../app/app.ts";
import { runWithCorrectRules, runWithFix } from "../../app/run/run-again.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { Ending, Lab, LessonParts, Phrase, ScenarioText } from "../../netsplit.js";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

export const paragraph = (phrases: Phrase[]) =>
  h(
    "p",
    { "data-terms": true },
    phrases.map(({ text, hue }) => (hue ? h("b", { "data-hue": hue }, unbroken(text)) : unbroken(text))),
  );

export const takeawayLine = (text: string) => text !== "" && h("p", { class: "takeaway", "data-terms": true }, unbroken(text));

/** Written paragraphs and their takeaway. */
export function explanation(
  app: App,
  { id }: ScenarioText,
  { paragraphs, takeaway }: Pick<LessonParts, "paragraphs" | "takeaway">,
) {
  const { lab } = app;
  const isOld = id !== "" && lab?.notices().some(({ name }) => name === "behaviour");
  const caveat = isOld
    ? t("This run keeps an old version of the system. The explanation describes the current one.")
    : lab?.story()?.ending?.as_written &&
      lab.changes().length > 0 &&
      t("The explanation describes the scenario's original settings.");
  return [caveat && h("p", { class: "muted" }, caveat), ...paragraphs.map(paragraph), takeawayLine(takeaway)];
}

/** What was measured, in a run that no written text describes. */
export function unexplained(app: App, { happened }: ScenarioText, { measured, moved }: Ending) {
  if (moved) return h("div", { class: "story-measured" }, h("b", null, unbroken(moved)), h("p", null, unbroken(measured)));
  const why = happened !== "" && h("p", { class: "muted" }, whyUnexplained(app.run.need()));
  return h("div", { class: "story-measured" }, h("p", null, unbroken(measured)), why);
}

function whyUnexplained(lab: Lab) {
  const changes = lab.changes();
  if (changes.length === 0 || lab.lessonParts()?.has_result)
    return t("This run did not go as the scenario describes, so its explanation does not apply.");
  return changes.every(({ rule }) => rule)
    ? t("The scenario's explanation applies only to its original rules.")
    : t("The scenario's explanation applies only to its original settings.");
}

/** The button for the lesson's fix or, in a scenario without one, for the correct rules. */
export function runAgainButton(app: App, parts: LessonParts | null) {
  if (parts?.fix)
    return h("button", { type: "button", class: "fix", key: "fix", onclick: () => void runWithFix(app) }, parts.fix);
  const n = parts?.is_fix
    ? 0
    : app.run
        .need()
        .rules()
        .mutants.filter(({ on }) => on).length;
  const label = t("Run again with the correct {n|rule|rules}", { n });
  return n > 0 && h("button", { type: "button", class: "correct", key: "fix", onclick: () => runWithCorrectRules(app) }, label);
}
