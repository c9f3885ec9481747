/** The card below the pseudocode: the deciding node, its values and the outcome. */

import { html, nothing } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { time, unbroken } from "../../base/words.ts";
import type { DecisionRow } from "../../netsplit.js";
import { icon } from "../../ui/icons.ts";
import { activeVersions, type Follower, isBroken, linesOf } from "./follower.ts";
import { lineButtons } from "./lines.ts";

type App = Parts<"run" | "caption" | "look">;

/** @param notice replaces the second sentence */
export function card(app: App, follower: Follower, notice: string, links: unknown) {
  const { decision, line } = follower;
  return html`
    <section class="algorithm-card" aria-label=${t("Decision")} ?data-lit=${Boolean(decision?.line)} ?data-broken=${line && isBroken(line)}>
      <div class="algorithm-text" tabindex="0">
        ${releaseButton(app, follower)}
        ${decision ? told(app, follower, decision, notice) : html`<p>${notice || withoutDecision(app, follower)}</p>`}
      </div>
      <div class="algorithm-links">${links}</div>
      ${follower.algorithm ? lineButtons(app, follower) : nothing}
    </section>`;
}

function told(app: App, { algorithm, followed }: Follower, decision: DecisionRow, notice: string) {
  const { line, event, text } = decision;
  const isFolded = linesOf(algorithm?.folded ?? []).some(({ id }) => id === line?.id);
  const isAsked = app.look.pin !== null && "why" in app.look.pin;
  const isSearched = typeof followed === "object" && ("line" in followed || "node" in followed);
  // The picture may have moved on from the decision that a famous failure ends on.
  const isDated = isSearched || app.caption.ending !== null;
  const notes = line ? [] : event.notes.filter((note) => note.text !== event.text);
  const detail = notice || decision.detail;
  return html`
    ${isFolded ? html`<p class="card-line">${runningText(decision)}</p>` : nothing}
    <p class="card-outcome">${unbroken(text)} ${isDated ? html`<small>${time(event.at_us)}</small>` : nothing}</p>
    ${detail ? html`<p>${unbroken(detail)}</p>` : nothing}
    ${notes.map((note) => html`<p>${note.text}</p>`)}
    ${isAsked || !line ? causeOf(decision) : nothing}`;
}

function causeOf({ event, cause }: DecisionRow) {
  if (!cause) return nothing;
  const args = { time: time(cause.at_us), sentence: cause.text };
  const isGuess = event.notes.some(({ key }) => key === "program.guessed-cause");
  const text = isGuess ? t("Possible cause, at {time}: {sentence}", args) : t("Cause, at {time}: {sentence}", args);
  return html`<p class="card-cause">${unbroken(text)}</p>`;
}

function withoutDecision({ run, look }: App, { pinnedLine }: Follower) {
  if (run.hidesAnswers) return t("The answers are hidden.");
  if (pinnedLine && !pinnedLine.is_in_use) return t("This line needs another setup.");
  if (pinnedLine) return t("This line has not decided anything recently.");
  return look.selectedNode === null ? t("Nothing has been decided yet.") : t("This node has not decided anything recently.");
}

/** Names what the card follows instead of the caption, and ends that. */
function releaseButton({ look, caption, lab }: App, { followed, pinnedLine, algorithm }: Follower) {
  const button = (text: string, label: string, release: () => void) =>
    html`<button type="button" class="card-release" aria-label=${label} title=${label} @click=${release}>${text}${icon("close")}</button>`;
  if (pinnedLine) return button(t("Unpin"), t("Unpin this line"), () => look.setPin(null));
  if (typeof followed === "string") return nothing;
  if ("event" in followed && followed.event !== caption.current.event?.n)
    return button(t("Unpin"), t("Unpin this event"), () => look.setPin(null));
  if (!("node" in followed) || !algorithm) return nothing;
  const node = lab?.node(followed.node)?.name ?? "";
  return button(node, t("Stop following {node}", { node }), () => look.select(null));
}

/** The line as the node runs it. */
export function runningText({ line }: DecisionRow) {
  if (!line) return "";
  const versions = activeVersions(line).map(({ text }) => text);
  return versions.join("; ") || line.text;
}

/** The line and its values, without the sentence that the caption has just said. */
export function spokenDecision({ caption }: App, decision: DecisionRow | null) {
  if (!decision?.line) return "";
  const line = runningText(decision);
  const named = decision.is_broken ? t("Changed line: {line}.", { line }) : t("Line: {line}.", { line });
  return [named, decision.text === caption.current.text ? "" : decision.text, decision.detail].filter(Boolean).join(" ");
}
