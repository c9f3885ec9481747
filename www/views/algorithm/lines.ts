/**
 * The list of pseudocode. A decision changes only colors and a name, so no line moves while the run plays.
 *
 * The rows are low, so that all fit. The list is therefore one control, whose selection is the pinned line. The arrow keys and two
 * buttons of the card move that selection.
 */

import { html, nothing } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import type { AlgorithmRow, DecisionRow, HandlerRow, LineRow } from "../../netsplit.js";
import { icon } from "../../ui/icons.ts";
import { activeVersions, type Follower, isBroken, linesOf } from "./follower.ts";

type App = Parts<"run" | "look">;

/** The state of the rarer lines. */
export type Fold = { isOpen: boolean; toggle(): void };

export function lineList(app: App, follower: Follower, { handlers, folded }: AlgorithmRow, fold: Fold) {
  const { decision, pinnedLine } = follower;
  const group = ({ text, lines }: HandlerRow, isHidden: boolean) => html`
    <div role="group" aria-label=${text} ?hidden=${isHidden}>
      <p class="algorithm-handler" aria-hidden="true">${text}</p>
      ${lines.map((line) => lineRow(app, line, decision, line.id === pinnedLine?.id))}
    </div>`;
  const foldedLines = linesOf(folded);
  const isLit = foldedLines.some(({ id }) => id === decision?.line?.id);
  return html`
    ${noticesOf(app).map(({ text }) => html`<p class="algorithm-notice">${text}</p>`)}
    <div class="algorithm-lines" role="listbox" tabindex="0" aria-label=${t("Pseudocode")}
      aria-activedescendant=${pinnedLine ? `line-${pinnedLine.id}` : nothing}
      @keydown=${(event: KeyboardEvent) => pinByKey(app, follower, event)}>
      ${handlers.map((handler) => group(handler, false))}
      ${folded.map((handler) => group(handler, !fold.isOpen))}
    </div>
    <button type="button" class="algorithm-fold" aria-expanded=${fold.isOpen} ?hidden=${folded.length === 0}
      ?data-lit=${isLit} ?data-broken=${foldedLines.some(isBroken)} @click=${fold.toggle}>
      <span class="line-text">${t("{n} more {n|line|lines}", { n: foldedLines.length })}</span>
      ${isLit ? lineEnd(decision) : nothing}
    </button>`;
}

/** Says which broken rules have no effect under the run's settings. */
function noticesOf({ lab, run }: App) {
  const notices = run.system?.broken.length ? (lab?.notices() ?? []) : [];
  return notices.filter(({ path }) => path.startsWith("plan.mutants"));
}

function lineRow(app: App, line: LineRow, decision: DecisionRow | null, isPinned: boolean) {
  const isLit = decision?.line?.id === line.id;
  return html`
    <div role="option" class="algorithm-line" id="line-${line.id}" data-line=${line.id}
      aria-selected=${isPinned} aria-current=${isLit ? "step" : nothing}
      ?data-lit=${isLit} ?data-marked=${decision?.marked.includes(line.id)} ?data-broken=${isBroken(line)} ?data-unused=${!line.is_in_use}
      @click=${() => app.look.setPin(isPinned ? null : { line: line.id })}>
      <span class="line-text">${lineText(line)}</span>
      ${isLit ? lineEnd(decision) : nothing}
    </div>`;
}

/** A line, or the struck line with those that replace it. */
export function lineText(line: LineRow) {
  if (!isBroken(line)) return line.text;
  const versions = activeVersions(line).map(({ text }) => html`<ins>${text}</ins>`);
  return html`<del>${line.text}</del> <span class="hidden">${t("is replaced by:")}</span> ${versions}`;
}

const lineEnd = (decision: DecisionRow | null) => html`<span class="line-end">${nameChip(decision)}</span>`;

export const nameChip = (decision: DecisionRow | null) =>
  decision?.node_name ? html`<span class="line-node">${decision.node_name}</span>` : nothing;

/** The buttons that pin the card to the previous and the next line. */
export function lineButtons(app: App, follower: Follower) {
  const button = (label: string, name: "up" | "down", way: 1 | -1) =>
    html`<button type="button" class="quiet" aria-label=${label} title=${label}
      @click=${() => pinNeighbor(app, follower, way)}>${icon(name)}</button>`;
  return html`<div class="line-buttons">${button(t("Previous line"), "up", -1)}${button(t("Next line"), "down", 1)}</div>`;
}

const allLines = ({ algorithm }: Follower) => (algorithm ? linesOf([...algorithm.handlers, ...algorithm.folded]) : []);

/** Goes on from the card's line, and around at both ends. */
function pinNeighbor(app: App, follower: Follower, way: 1 | -1) {
  const lines = allLines(follower);
  const from = follower.pinnedLine ?? follower.line;
  const at = lines.findIndex(({ id }) => id === from?.id);
  pin(app, lines.at(way > 0 ? (at + 1) % lines.length : Math.max(at, 0) - 1));
}

function pin({ look }: App, line: LineRow | null | undefined) {
  look.setPin(line ? { line: line.id } : null);
}

/** Left and Right still step through the run. */
function pinByKey(app: App, follower: Follower, event: KeyboardEvent) {
  if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  if (event.key === "ArrowDown") pinNeighbor(app, follower, 1);
  else if (event.key === "ArrowUp") pinNeighbor(app, follower, -1);
  else if (event.key === "Home") pin(app, allLines(follower).at(0));
  else if (event.key === "End") pin(app, allLines(follower).at(-1));
  else if (event.key === "Enter") pin(app, follower.pinnedLine ? null : follower.line);
  else return;
  event.preventDefault();
}

/** Scrolls the list, and never the page. */
export function revealLine(root: Element, id: string, isChosen: boolean) {
  const list = root.querySelector(".algorithm-lines");
  const line = list?.querySelector(`:not([hidden]) > [data-line="${id}"]`);
  // A reader who points at the lines is about to click one.
  if (!list || !line || (!isChosen && matchMedia("(hover)").matches && list.matches(":hover"))) return;
  const [outer, inner] = [list.getBoundingClientRect(), line.getBoundingClientRect()];
  if (inner.top >= outer.top && inner.bottom <= outer.bottom + 1) return;
  list.scrollTop += inner.top - outer.top - (outer.height - inner.height) / 2;
}
