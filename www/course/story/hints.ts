/** The hints of a challenge or an exercise. The style sheet shows a hint only while those before it are open. */

import { keyOf } from "../../app/lesson/prediction.ts";
import { type Child, h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { ScenarioText } from "../../netsplit.js";
import { fold } from "./folds.ts";

/** The open hints, by scenario and index. They stay open when the run restarts or the language changes. */
const opened = new Set<string>();

export function hintList(scenario: ScenarioText, hints: string[], format: (hint: string) => Child | Child[] = unbroken) {
  const folds = hints.map((hint, n) => {
    const one = fold(`hint-${n}`, t("Hint {n} of {all}", { n: n + 1, all: hints.length }), h("p", null, format(hint)));
    const key = `${keyOf(scenario)} ${n}`;
    one.open = opened.has(key);
    one.ontoggle = () => (one.open ? opened.add(key) : opened.delete(key));
    return one;
  });
  return hints.length > 0 && h("div", { class: "hints", role: "group", "aria-label": t("Hints") }, folds);
}
