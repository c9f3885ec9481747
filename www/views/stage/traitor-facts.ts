/** What Inspect says about a traitor: its behavior, the signed messages that convict it, and its second face. */

import { html, nothing } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { time } from "../../base/words.ts";
import type { Testimony, Traitor } from "../../netsplit.js";
import { fieldList } from "../../ui/templates.ts";

type App = Parts<"time" | "look">;

/** The verdict on a traitor, with the two messages side by side if there are any. */
export function misbehaviorProof(app: App, { verdict, conviction }: Traitor) {
  const card = ({ about, label, hue, receiver, at_us, event_n }: Testimony) => html`
    <button type="button" ?disabled=${event_n === null} @click=${() => event_n !== null && app.time.lookUp(event_n + 1)}>
      ${label ? html`<b class="claimed" data-hue=${hue ?? nothing}>${label}</b>` : null}
      <span>${about}</span>
      <small>${t("Received by {node} at {time}", { node: receiver, time: time(at_us) })}</small>
    </button>`;
  return html`<p>${verdict}</p>${conviction ? html`<div class="signed-messages">${conviction.map(card)}</div>` : null}`;
}

export const secondFace = ({ second_face }: Traitor) =>
  second_face && html`<h4>${t("Second face")}</h4>${fieldList(second_face.map(({ label, value }) => [label, value]))}`;

const convicted = (app: App) => app.lab?.traitors().filter(({ conviction }) => conviction) ?? [];

/** The label of the button that shows a proof of misbehavior. Empty if there is none. */
export function proofLabel(app: App) {
  const [first, ...others] = convicted(app);
  if (!first) return "";
  const n = others.length + 1;
  return n > 1 ? t("Proof against {n} {n|traitor|traitors}", { n }) : t("Proof that {node} lied", { node: first.name });
}

/** Inspects the first convicted traitor, or the next one after the selected node. */
export function showProof(app: App) {
  const nodes = convicted(app).map(({ node }) => node);
  const node = nodes.find((node) => node > (app.look.selectedNode ?? -1)) ?? nodes[0];
  if (node === undefined) return;
  app.look.chooseNone();
  app.look.select(`node:${node}`);
  app.look.openPanel("inspect");
}
