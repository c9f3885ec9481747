/**
 * Two stages beside each other: the second lies within the first, which makes room for it. One shows the branch that is
 * compared with (`compare/compare.ts`), or another view of the same run (`second-view.ts`).
 */

import type { Stage } from "./stage.ts";

/**
 * @param stage the first one
 * @param shows what the second one shows, if that is not what the first one does
 */
export function addStage(stage: Element, kind: "there" | "beside", label: string, shows = "") {
  const second = document.createElement("netsplit-stage") as Stage;
  second.id = `stage-${kind}`;
  second.dataset[kind] = shows;
  second.setAttribute("role", "group");
  second.setAttribute("aria-label", label);
  stage.append(second);
  return second;
}
