/** The hints of a challenge or an exercise. The style sheet shows a hint only while those before it are open. */

import { type Child, h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import { fold } from "./folds.ts";

/** The texts of the open hints. They stay open when the run restarts. */
const opened = new Set<string>();

export function hintList(hints: string[], format: (hint: string) => Child | Child[] = unbroken) {
  const folds = hints.map((hint, n) => {
    const one = fold(`hint-${n}`, t("Hint {n} of {all}", { n: n + 1, all: hints.length }), h("p", null, format(hint)));
    one.open = opened.has(hint);
    one.ontoggle = () => (one.open ? opened.add(hint) : opened.delete(hint));
    return one;
  });
  return hints.length > 0 && h("div", { class: "hints", role: "group", "aria-label": t("Hints") }, folds);
}
