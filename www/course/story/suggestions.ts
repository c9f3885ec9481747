/** The things to try in a run without a lesson. */

import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";

export function suggestionList(suggestions: string[]) {
  const items = suggestions.map((text) => h("li", null, withBoldNames(unbroken(text))));
  return [
    h("ul", { class: "suggestions" }, items),
    h("p", { class: "muted" }, t("Repair or undo your faults before you try the next one.")),
  ];
}

/** The names of controls stand in quotation marks. */
const withBoldNames = (text: string) => text.split(/["„“]/).map((part, n) => (n % 2 ? h("b", null, part) : part));
