/** The notices beside the editor: whose code it shows, and why that was not stored or run. */

import { html } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { edited, type Version } from "../../app/code/drafts.ts";
import { t } from "../../base/language.ts";
import { button } from "../../ui/templates.ts";
import { continueLabel, offerCopy, replace } from "./file-menu.ts";
import { earlierDraft, previousTitle } from "./other-drafts.ts";

type App = Parts<"wasm" | "run" | "caption" | "look" | "code">;

export function codeNotices(app: App) {
  const { refusal, program } = app.code;
  const notices = [refusal, program?.engine_change].filter(Boolean).map((text) => html`<p class="code-notice">${text}</p>`);
  return html`${versions(app) ?? beginning(app) ?? newerStage(app)}<div role="status">${otherTab(app)}${notices}${unstored(app)}</div>`;
}

function unstored({ code }: App) {
  const { isStored, isReplacedStored, replaced } = code.drafts;
  if (isStored && isReplacedStored) return null;
  const warning = isStored
    ? t("The code that was replaced is not stored here, so a reload loses it.")
    : t("Your code is not stored here, so a reload loses it.");
  const copy = () => offerCopy((isStored && replaced) || code.text, warning);
  return html`<div class="code-notice"><p>${warning}</p>${button(t("Copy the code…"), copy)}</div>`;
}

/** A button that changes the editor's text. */
const choiceIn = (app: App) => (label: string, change: () => void) =>
  button(label, () => {
    change();
    app.changed("code");
    // The pressed button disappears.
    app.code.reveal();
  });

/** A sentence, and a button that puts another text into the editor. */
const offer = (app: App, sentence: string, label: string, text: string) =>
  html`<div class="code-notice"><p>${sentence}</p>${choiceIn(app)(label, () => replace(app, text))}</div>`;

/** The other code that the reader could begin with. After the first edit, only the File menu offers it. */
function beginning(app: App) {
  const { text, previous, version } = app.code.drafts;
  const starting = app.lab?.exercise()?.code;
  if (starting === undefined || (text !== starting && (text !== previous || version !== "mine"))) return null;
  const earlier = earlierDraft(app);
  if (earlier !== null && earlier !== text)
    return offer(app, t("You wrote code for another version of this exercise."), t("Open my earlier code"), earlier);
  if (previous === null || previous === starting) return null;
  return text === previous
    ? offer(app, t('This is your code from "{title}".', { title: previousTitle(app) }), t("Use the starting code"), starting)
    : offer(app, t("This is the starting code."), continueLabel(app), previous);
}

/** The previous stage's code, if the reader has changed it since this stage's. */
function newerStage(app: App) {
  const { key, continues, text, previous, version } = app.code.drafts;
  if (!continues || previous === null || previous === text || version !== "mine") return null;
  const isNewer = Number(edited.get(continues)) > Number(edited.get(key) ?? Infinity);
  return isNewer ? offer(app, t("Your code of the previous stage is newer."), continueLabel(app), previous) : null;
}

function otherTab(app: App) {
  const { text, followed, unseen, replaced } = app.code.drafts;
  if (unseen !== null && unseen === replaced)
    return offer(app, t("This code has replaced other code of yours."), t("Restore the replaced code"), unseen);
  return text === followed ? html`<p class="code-notice">${t("This code was changed in another tab.")}</p>` : null;
}

/** The way between the reader's own code and shared code, if there are both. */
function versions(app: App) {
  const { drafts } = app.code;
  const [own, shared] = [drafts.textOf("mine"), drafts.textOf("shared")];
  if (own === null || shared === null) return null;
  if (drafts.version === "mine" && (shared === own || shared !== app.code.program?.code)) return null;
  const choice = choiceIn(app);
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
