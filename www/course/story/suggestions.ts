/** The things to try in a run without a lesson. */

import { introductionOf } from "../../app/run/kinds.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { Lab, RunKind } from "../../netsplit.js";

/** The run's introduction, unless the run has other settings than those it describes. */
export function unchangedIntroduction(lab: Lab, kind: RunKind) {
  const texts = introductionOf(kind);
  return texts && lab.changes().every(({ rule }) => rule) ? texts : null;
}

export function suggestionList(suggestions: string[]) {
  const items = suggestions.map((text) => h("li", null, withBoldNames(unbroken(text))));
  return [
    h("ul", { class: "suggestions" }, items),
    h("p", { class: "muted" }, t("Repair or undo your faults before you try the next one.")),
  ];
}

/** The names of controls stand in quotation marks. */
const withBoldNames = (text: string) => text.split(/["„“]/).map((part, n) => (n % 2 ? h("b", null, part) : part));
