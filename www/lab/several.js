// @ts-check
/**
 * Several nodes at once: who they are, in words, and doing the same to each.
 *
 * @typedef {import("./app.js").App} App
 * @typedef {import("../netsplit.js").Action} Action
 */
import { t } from "./language.js";
import { list } from "./words.js";

/** More nodes than this are counted, not named. */
const NAMED = 8;

/** @param {App} app @param {Iterable<number>} nodes @returns {string} `S1, S2 and S4`; empty if they are too many to be named */
export function namesOf(app, nodes) {
  const wanted = new Set(nodes);
  const names = app.system?.nodes.filter(({ id }) => wanted.has(id)).map(({ name }) => name) ?? [];
  return names.length > NAMED ? "" : list(names);
}

/** Does several things as one: Undo takes them back together. Says to which nodes beside the last one. @param {App} app @param {Action[]} actions */
export function actOnAll(app, actions) {
  const nodes = new Set(actions.map(nodeIn));
  const [last] = [...nodes].slice(-1);
  if (last !== undefined) nodes.delete(last);
  const names = namesOf(app, nodes) || t("{n} others", { n: nodes.size });
  app.actAll(actions, nodes.size > 0 ? t("Also applied to {names}. Undo reverts them all.", { names }) : "");
}

/** The node to which something is done. @param {Action} action */
function nodeIn(action) {
  const [what] = Object.values(action);
  return Number(typeof what === "object" ? (what.node ?? what.isolate) : what);
}
