/**
 * A modal dialog with a title and a close button, created on demand and removed when closed. A playing run pauses while the
 * dialog is open and resumes afterward.
 */

import { html, render, type TemplateResult } from "lit-html";
import { pageUrl } from "../../base/download/files.ts";
import { t } from "../../base/language.ts";
import { icon } from "../../ui/icons.ts";
import { fragment } from "../../ui/templates.ts";
import { followLayers } from "../address/back-button.ts";
import type { Parts } from "../app.ts";
import type { LabRoot } from "./root.ts";

type App = Parts<"run" | "presenter" | "runs">;

type Options = {
  /** Whether the dialog covers the page. */
  layer?: boolean;
  /** Whether the dialog belongs to the current address. Back then leaves that address, instead of only closing the dialog. */
  isAddressed?: boolean;
};

export function openDialog(
  title: string,
  content: (close: () => void) => TemplateResult | (TemplateResult | Node | string)[],
  { layer = false, isAddressed = false }: Options = {},
) {
  // Avoid a duplicate if the dialog is requested twice.
  for (const open of document.querySelectorAll("dialog")) if (open.querySelector("h2")?.textContent === title) open.close();
  const app = appOfPage();
  const lab = app?.lab;
  const goOn = holdRun();
  const close = () => {
    // Resume first, because the next action may pause again.
    goOn();
    dialog.close();
  };
  const dialog = appendDialog(title, content(close), close);
  dialog.classList.toggle("layer", layer);
  dialog.toggleAttribute("data-addressed", isAddressed);
  dialog.addEventListener("close", () => {
    goOn();
    stop?.();
    dialog.remove();
  });
  // The dialog has no padding, so a click that targets it is on the backdrop.
  dialog.addEventListener("click", (event) => event.target === dialog && close());
  dialog.showModal();
  const stop = app?.on(["open", "moment", "failed"], () => {
    // Close when the run is replaced. A dialog opened before the lab loaded pauses the first run instead.
    if (lab ? app.lab !== lab : app.run.failure) close();
    else if (!lab) pauseRun();
  });
  return dialog;
}

let opened = 0;

/** Adds a closed dialog with its title and close button to the page. The caller must show it at once. */
export function appendDialog(title: string, content: unknown, close: () => void): HTMLDialogElement {
  const id = `dialog-title-${(opened += 1)}`;
  const body = html`
    <div class="dialog-body">
      <div class="dialog-head">
        <h2 id=${id}>${title}</h2>
        <button type="button" class="quiet" aria-label=${t("Close")} @click=${close}>${icon("close")}</button>
      </div>
      ${content}
    </div>`;
  const dialog = document.createElement("dialog");
  dialog.setAttribute("aria-labelledby", id);
  render(body, dialog);
  document.querySelector("netsplit-lab")?.append(dialog);
  queueMicrotask(followLayers);
  dialog.addEventListener("close", followLayers);
  return dialog;
}

function appOfPage(): App | null {
  const root = document.querySelector("netsplit-lab") as LabRoot | null;
  return root?.app ?? null;
}

/** Resumes the playback that `holdRun` has paused. */
let resume: (() => void) | null = null;
let holders = 0;

function pauseRun() {
  const app = appOfPage();
  if (app?.run.playing) resume = app.presenter.hold();
}

/**
 * Pauses the run if it is playing.
 * @returns a release function; the last release resumes the run, unless it was replaced
 */
export function holdRun(): () => void {
  const app = appOfPage();
  pauseRun();
  holders += 1;
  let holds = true;
  return () => {
    if (!holds) return;
    holds = false;
    holders -= 1;
    if (holders > 0) return;
    if (!app?.runs.trace) resume?.();
    resume = null;
  };
}

/**
 * Opens in a new tab, so that the run stays open.
 * @param page file name without `.html`
 */
export const manualLink = (page: string, text: string) =>
  fragment(html`<a href=${pageUrl(`docs/${page}.html`).href} hreflang="en" target="_blank" rel="noopener">${text}</a>`);
