/** Finds the wrong names in the words of a page's buttons and pointing words. It needs no wasm, so it serves a figure that has not loaded. */

import { t } from "../../base/language.ts";
import type { Names } from "../../netsplit.js";

/** The most nodes that a message lists. */
const LISTED_MAX = 24;
const SIDE = /^(minority|majority|side [a-z])$/;
/** The presses that begin with a verb and name nodes, as `src/app/lab/press/intent.rs` reads them. */
const ON_NODES = /^(?:crash|restart|pause|resume|cut off|isolate|reconnect|split) (.+)/;
/** The presses that name nothing. */
const BARE = `split,heal,fault,repair,request,demonstration,undo,play,pause,start over,remedy,fix,faster,slower,step,next event,
next key event,previous event`.split(/,\n?/);

/** Words in lowercase, with single spaces. */
export const normalized = (words: string) => words.trim().replace(/\s+/g, " ").toLowerCase();

/** The id in `line higher_term`, or undefined if the words point at no line. */
export const lineIn = (words: string) => /^line (.+)/.exec(normalized(words))?.[1];

/** What is wrong with the names in a press, or else an empty text. The lab checks the rest, such as a request's values. */
export function mistakeInPress(written: string, names: Names): string {
  const words = normalized(written);
  if (BARE.includes(words) || /^step \d+$/.test(words)) return "";
  const nodes = ON_NODES.exec(words)?.[1];
  if (nodes) return firstMistake(nodes, (name) => mistakeInNode(name, names));
  const [, verb = "", rest = ""] = /^(\S*) ?(.*)/.exec(words) ?? [];
  if (verb === "speed")
    return speedIn(words) === null ? t("Write a multiple of the usual speed from 0.01 to 100, such as speed 0.5.") : "";
  if (verb === "view") return names.views.includes(rest) ? "" : noSuchView(rest, names.views);
  if (verb === "show") return mistakeInFamousFailure(rest, names);
  if (verb === "remedy") return mistakeInFamousFailure(rest, names) || mistakeInRemedy(rest, names);
  const [, client, request = words] = /^(.*?): (.*)/.exec(words) ?? [];
  if (!names.verbs.includes(request.split(" ")[0] ?? "")) return noSuchAction(names);
  return client === undefined || SIDE.test(bare(client)) ? "" : mistakeInNode(bare(client), names);
}

/** The same for a pointing word. */
export function mistakeInPoint(written: string, names: Names, showsAlgorithm: boolean): string {
  const line = lineIn(written);
  if (line === undefined) return firstMistake(normalized(written), (name) => mistakeInTarget(name, names));
  if (!names.lines.includes(line))
    return t('The algorithm has no line "{line}". Its lines are: {lines}.', { line, lines: listed(names.lines) });
  return showsAlgorithm ? "" : t("Give the figure the attribute algorithm to show this line.");
}

/** The multiple in `speed 0.5`, or null if the words have no valid one. */
export function speedIn(words: string) {
  const multiple = Number(/^speed ([\d.]+)$/.exec(words)?.[1]);
  return multiple >= 0.01 && multiple <= 100 ? multiple : null;
}

export const noSuchView = (view: string, views: string[]) =>
  t('There is no view "{view}". This run has: {views}.', { view, views: views.join(", ") });

const bare = (name: string) => name.trim().replace(/^the /, "");

const listed = (names: string[]) => names.join(", ") || t("none");

function firstMistake(list: string, mistakeIn: (name: string) => string) {
  return list.split(",").map(bare).map(mistakeIn).find(Boolean) ?? "";
}

function mistakeInTarget(name: string, names: Names) {
  if (SIDE.test(name) || names.roles.some((role) => name === `${role}s`)) return "";
  const mistake = mistakeInNode(name, names);
  return mistake && `${mistake} ${t("The sides are: {sides}.", { sides: "minority, majority, side A, side B" })}`;
}

/** Whether a run has the node or the role in an output such as `S3.term`. */
export function hasNodeOf(output: string, names: Names) {
  const [node = ""] = normalized(output)
    .replace(/^second /, "")
    .split(".");
  return mistakeInNode(node, names) === "";
}

function mistakeInNode(name: string, names: Names) {
  if (names.roles.includes(name) || isNode(name, names)) return "";
  const nodes = names.nodes.length > LISTED_MAX ? [...names.nodes.slice(0, LISTED_MAX), "…"] : names.nodes;
  return t('No node has the name or role "{name}". The nodes are: {nodes}. The roles are: {roles}.', {
    name,
    nodes: listed(nodes),
    roles: listed(names.roles),
  });
}

/** Accepts the spellings of `NodeNames::node` in `src/engine/sim/naming.rs`. */
function isNode(name: string, { nodes, servers, aliases }: Names) {
  const plain = (text: string) => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
  const [, kind, digits] = /^(s|c|client) ?(\d+)$/.exec(name) ?? [];
  const count = kind === "s" ? servers : nodes.length - servers;
  if (Number(digits) >= 1 && Number(digits) <= count) return true;
  const spellings = [plain(name), ...aliases.map(([alias, meant]) => plain(name).replace(plain(alias), plain(meant)))];
  return nodes.some((node) => spellings.includes(plain(node)));
}

function mistakeInFamousFailure(id: string, { famous_failures: ids }: Names) {
  return ids.includes(id) ? "" : t('There is no famous failure "{id}". This run has: {ids}.', { id, ids: listed(ids) });
}

export function mistakeInRemedy(id: string, { remedies }: Names) {
  return remedies.includes(id) ? "" : t('"{id}" has no remedy. These have one: {ids}.', { id, ids: listed(remedies) });
}

function noSuchAction({ verbs }: Names) {
  const actions =
    "crash, restart, pause, resume, cut off, reconnect, split, heal, fault, repair, show, remedy, step, speed, view";
  return t("These words name no action. Begin with {actions}, or with a request: {verbs}.", { actions, verbs: listed(verbs) });
}
