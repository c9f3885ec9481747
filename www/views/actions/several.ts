/** Naming several nodes and acting on all of them. */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { list } from "../../base/words.ts";
import type { Action } from "../../netsplit.js";

type App = Parts<"run" | "actions">;

/** More nodes than this are counted, not named. */
const NAMED = 8;

/** `S1, S2 and S4`; empty if they are too many to be named. */
export function namesOf(app: App, nodes: Iterable<number>): string {
  const wanted = new Set(nodes);
  const names = app.run.system?.nodes.filter(({ id }) => wanted.has(id)).map(({ name }) => name) ?? [];
  return names.length > NAMED ? "" : list(names);
}

/** Applies the actions as one undo step, and names the other affected nodes in the caption. */
export function actOnAll(app: App, actions: Action[]) {
  const nodes = new Set(actions.map(nodeIn));
  const [last] = [...nodes].slice(-1);
  if (last !== undefined) nodes.delete(last);
  const names = namesOf(app, nodes) || t("{n} others", { n: nodes.size });
  app.actions.actAll(actions, nodes.size > 0 ? t("Also applied to {names}. Undo reverts them all.", { names }) : "");
}

/** An action's target node. */
function nodeIn(action: Action) {
  const [what] = Object.values(action);
  return Number(typeof what === "object" ? (what.node ?? what.isolate) : what);
}
