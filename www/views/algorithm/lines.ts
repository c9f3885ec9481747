/** The list of pseudocode. A decision changes only colors and a name, so no line moves while the run plays. */

import { html, nothing } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import type { AlgorithmRow, DecisionRow, HandlerRow, LineRow } from "../../netsplit.js";
import { activeVersions, isBroken, linesOf } from "./follower.ts";

type App = Parts<"run" | "look">;

export function lineList(app: App, { handlers, folded }: AlgorithmRow, decision: DecisionRow | null, pinned: LineRow | null) {
  const tabStop = pinned?.id ?? handlers[0]?.lines[0]?.id;
  const group = ({ text, lines }: HandlerRow) => html`
    <h3>${text}</h3>
    ${lines.map((line) => lineButton(app, line, decision, { isPinned: line.id === pinned?.id, isTabStop: line.id === tabStop }))}`;
  const foldedLines = linesOf(folded);
  const isLit = foldedLines.some(({ id }) => id === decision?.line?.id);
  return html`
    <div class="algorithm-lines" role="group" aria-label=${t("Pseudocode")} @keydown=${moveFocus}>
      ${noticesOf(app).map(({ text }) => html`<p class="algorithm-notice">${text}</p>`)}
      ${handlers.map(group)}
      <details ?hidden=${folded.length === 0}>
        <summary ?data-lit=${isLit} ?data-broken=${foldedLines.some(isBroken)}>
          <span class="line-text">${t("{n} more {n|line|lines}", { n: foldedLines.length })}</span>
          ${isLit ? nameChip(decision) : nothing}
        </summary>
        ${folded.map(group)}
      </details>
    </div>`;
}

/** Says which broken rules have no effect under the run's settings. */
function noticesOf({ lab, run }: App) {
  const notices = run.system?.broken.length ? (lab?.notices() ?? []) : [];
  return notices.filter(({ path }) => path.startsWith("plan.mutants"));
}

function lineButton(app: App, line: LineRow, decision: DecisionRow | null, { isPinned = false, isTabStop = false }) {
  const isLit = decision?.line?.id === line.id;
  return html`
    <button type="button" class="algorithm-line" data-line=${line.id} tabindex=${isTabStop ? 0 : -1}
      aria-pressed=${isPinned} aria-current=${isLit ? "step" : nothing}
      ?data-lit=${isLit} ?data-marked=${decision?.marked.includes(line.id)} ?data-broken=${isBroken(line)} ?data-unused=${!line.is_in_use}
      @click=${() => app.look.setPin(isPinned ? null : { line: line.id })}>
      <span class="line-text">${lineText(line)}</span>
      ${isLit ? nameChip(decision) : nothing}
    </button>`;
}

/** A line, or the struck line with those that replace it. */
export function lineText(line: LineRow) {
  if (!isBroken(line)) return line.text;
  const versions = activeVersions(line).map(({ text }) => html`<ins>${text}</ins>`);
  return html`<del>${line.text}</del> <span class="hidden">${t("is replaced by:")}</span> ${versions}`;
}

export const nameChip = (decision: DecisionRow | null) =>
  decision?.node_name ? html`<span class="line-node">${decision.node_name}</span>` : nothing;

/** The lines are one Tab stop. Left and Right still step through the run. */
function moveFocus(event: KeyboardEvent) {
  if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const all = (event.currentTarget as Element).querySelectorAll<HTMLElement>("button, summary");
  const rows = [...all].filter((row) => !row.matches("details:not([open]) > button, [hidden] > *"));
  const at = rows.indexOf(event.target as HTMLElement);
  const to = { ArrowDown: (at + 1) % rows.length, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
  if (to === undefined) return;
  rows.at(to)?.focus();
  event.preventDefault();
}

/** Scrolls the list, and never the page. A folded line is unfolded only if the reader has chosen it. */
export function revealLine(root: Element, id: string, isChosen: boolean) {
  const list = root.querySelector(".algorithm-lines");
  const line = list?.querySelector(`[data-line="${id}"]`);
  const fold = line?.closest("details");
  if (fold && isChosen) fold.open = true;
  // A reader who points at the lines is about to click one.
  if (!list || !line || fold?.open === false || (!isChosen && matchMedia("(hover)").matches && list.matches(":hover"))) return;
  const [outer, inner] = [list.getBoundingClientRect(), line.getBoundingClientRect()];
  if (inner.top >= outer.top && inner.bottom <= outer.bottom + 1) return;
  list.scrollTop += inner.top - outer.top - (outer.height - inner.height) / 2;
}
