/**
 * Splits the stage by nesting a second one in it. The second shows the compared branch (`views/two-branches/compare.ts`), another view of
 * the same run (`second-view.ts`) or the second run of a pair (`views/two-runs/titles.ts`).
 */

import type { Stage } from "./stage.ts";

/**
 * @param stage the main stage
 * @param shows the second stage's view, if different
 */
export function addStage(stage: Element, kind: "there" | "beside" | "second", label: string, shows = "") {
  const second = document.createElement("netsplit-stage") as Stage;
  second.id = `stage-${kind}`;
  second.dataset[kind] = shows;
  second.setAttribute("role", "group");
  second.setAttribute("aria-label", label);
  stage.append(second);
  return second;
}
