/** The end of the story: the explanation or what was measured, the takeaway, and the run with the fix. */

import type { App } from "../app/app.ts";
import { runWithCorrectRules, runWithFix } from "../app/run-again.ts";
import type { Change, LessonParts, ScenarioText } from "../netsplit.js";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { list, unbroken } from "../ui/words.ts";

/** The scenario's own paragraphs and takeaway. */
export function explanation(app: App, { id }: ScenarioText, { paragraphs, takeaway }: LessonParts, changes: Change[]) {
  const isOld = id !== "" && app.lab?.notices().some(({ name }) => name === "behaviour");
  const caveat = isOld
    ? t("This run keeps an old version of the system. The explanation describes the current one.")
    : changes.length > 0 && t("The explanation describes the scenario's original settings.");
  const paragraph = (phrases: (typeof paragraphs)[number]) =>
    h(
      "p",
      null,
      phrases.map(({ text, hue }) => (hue ? h("b", { "data-hue": hue }, unbroken(text)) : unbroken(text))),
    );
  return [
    caveat && h("p", { class: "muted" }, caveat),
    ...paragraphs.map(paragraph),
    takeaway !== "" && h("p", { class: "takeaway" }, unbroken(takeaway)),
  ];
}

/** The check results and measurements at the cursor, for a run that the explanation does not describe. */
export function measured(app: App, { happened }: ScenarioText, changes: Change[]) {
  const verdicts = app.run.verdicts();
  const failed = verdicts.filter(({ status }) => status === "violated").map(({ name }) => name);
  const all = verdicts.length;
  const checks = failed.length
    ? t("{n} of {all} {all|check|checks} failed: {names}.", { n: failed.length, all, names: list(failed) })
    : t("None of the {all} checks failed.", { all });
  return [...app.run.need().measured(), happened ? `${checks} ${whyUnexplained(changes)}` : checks];
}

function whyUnexplained(changes: Change[]) {
  if (changes.length === 0) return t("This run did not go as the scenario describes, so its explanation does not apply.");
  return changes.every(({ rule }) => rule)
    ? t("The scenario's explanation applies only to its original rules.")
    : t("The scenario's explanation applies only to its original settings.");
}

/** The button for the lesson's fix or, in a scenario without one, for the correct rules. */
export function runAgainButton(app: App, parts: LessonParts | null) {
  if (parts?.fix) return h("button", { type: "button", class: "fix", key: "fix", onclick: () => runWithFix(app) }, parts.fix);
  const n = parts?.is_fix
    ? 0
    : app.run
        .need()
        .rules()
        .mutants.filter(({ on }) => on).length;
  const label = t("Run again with the correct {n|rule|rules}", { n });
  return n > 0 && h("button", { type: "button", class: "correct", key: "fix", onclick: () => runWithCorrectRules(app) }, label);
}
