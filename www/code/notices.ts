/** The notices beside the editor: whose code it shows, and why that was not stored or run. */

import { html } from "lit-html";
import type { App } from "../app/app.ts";
import type { Version } from "../app/drafts.ts";
import { t } from "../ui/language.ts";
import { button } from "../ui/templates.ts";
import { offerCopy } from "./file-menu.ts";

export function codeNotices(app: App) {
  const { drafts, refusal, program } = app.code;
  const notices = [refusal, program?.engine_change].filter(Boolean).map((text) => html`<p class="code-notice">${text}</p>`);
  return html`${versions(app)}<div role="status">${notices}${drafts.isStored ? null : unstored(app)}</div>`;
}

function unstored({ code }: App) {
  const warning = t("Your code is not stored here, so a reload loses it.");
  return html`<div class="code-notice"><p>${warning}</p>${button(t("Copy the code…"), () => offerCopy(code.text, warning))}</div>`;
}

/** The way between the reader's own code and shared code, if there are both. */
function versions(app: App) {
  const { drafts } = app.code;
  const [own, shared] = [drafts.textOf("mine"), drafts.textOf("shared")];
  if (own === null || shared === null) return null;
  if (drafts.version === "mine" && (shared === own || shared !== app.code.program?.code)) return null;
  const choice = (label: string, change: () => void) =>
    button(label, () => {
      change();
      app.changed("code");
      // The pressed button disappears.
      app.code.reveal();
    });
  const wayTo = (version: Version, label: string) =>
    (drafts.textOf(version) ?? drafts.text) === drafts.text ? null : choice(label, () => drafts.show(version));
  const parts = {
    mine: [wayTo("shared", t("Show the shared code"))],
    shared: [html`<p>${t("This code came with a link or file.")}</p>`, wayTo("copy", t("Show my edited copy"))],
    copy: [
      html`<p>${t("You are editing a copy of shared code.")}</p>`,
      choice(t("Replace my code with it"), () => drafts.store("mine", drafts.text)),
    ],
  };
  const back = drafts.version === "mine" ? null : choice(t("Back to my code"), () => drafts.show("mine"));
  return html`<div class="code-notice">${parts[drafts.version]}${back}</div>`;
}
