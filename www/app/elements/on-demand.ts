/** Loads the dialogs, the panel's tabs, the diagrams and the branches' controls, which the first picture does not need. */

import { h } from "../../base/dom.ts";
import { loadStyles } from "../../base/download/files.ts";
import { t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import { openDialog } from "./dialog.ts";

export type Parts = typeof import("../../views/on-demand-parts.ts");

let parts: Parts | null = null;

export const loadParts = async () => (parts ??= await tracked(import("../../views/on-demand-parts.ts")));

/** Calls `use` at once if the parts have loaded. */
export async function withParts(use: (parts: Parts) => unknown) {
  await (parts ? use(parts) : loadParts().then(use, reportFailure));
}

/** Loads the space-time diagram and the History view, which the parts also contain. Returns whether they are there. */
export const loadDiagrams = async () =>
  customElements.get("netsplit-history") !== undefined ||
  tracked(import("../../views/stage/diagrams.ts")).then(
    () => true,
    () => false,
  );

/** Loads the flags that move an action. Returns whether they are there. */
export const loadFlags = () =>
  tracked(Promise.all([import("../../views/time-bar/flags/flags.ts"), loadStyles("styles/drag.css")])).then(
    () => true,
    () => false,
  );

/** Loads the playground's card, board and setup. Returns whether they are there. */
export const loadPlayground = () =>
  tracked(Promise.all([import("../../panels/playground/playground.ts"), loadStyles("styles/play.css")])).then(
    () => true,
    () => false,
  );

/** Loads a made lesson's card. Without it, the captions still tell of each outage. */
export const loadLessonCard = () =>
  tracked(Promise.all([import("../../panels/playground/service.ts"), loadStyles("styles/play.css")])).catch(() => {});

/** Loads the form for a typed starting point. Resolves to nothing after reporting a failure. */
export const loadGivenForm = () =>
  tracked(Promise.all([import("../../panels/playground/given-form.ts"), loadStyles("styles/given.css")])).then(
    ([form]) => form,
    () => void reportFailure(),
  );

/** Loads the links to the glossary and the bibliography. Without them, terms and sources stay plain text. */
export const loadGlossary = () =>
  tracked(Promise.allSettled([import("../../course/glossary/links.ts"), loadStyles("styles/glossary.css")]));

/** Loads the controls of a walkthrough. Returns whether they are there. */
export const loadWalkthrough = () =>
  tracked(Promise.all([import("../../course/walkthrough/walkthrough.ts"), loadStyles("styles/walkthrough.css")])).then(
    () => true,
    () => false,
  );

const reportFailure = () => openDialog(t("Loading the lab"), () => [notLoaded()]);

/** The notice of a failed import. A browser remembers the failure, so only a reload can try again. */
export function notLoaded() {
  const reload = h("button", { type: "button", onclick: () => location.reload() }, t("Reload"));
  return h("p", { role: "alert" }, t("This part of the page could not be loaded."), " ", reload);
}
