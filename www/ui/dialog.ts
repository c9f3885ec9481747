/**
 * A modal dialog with a title and a close button, created on demand and removed when closed. A playing run pauses while the
 * dialog is open and resumes afterward.
 */

import type { TemplateResult } from "lit-html";
import { html } from "lit-html";
import type { App } from "../app/app.ts";
import type { LabRoot } from "../app/root.ts";
import type { Lab } from "../netsplit.js";
import { h } from "./dom.ts";
import { icon } from "./icons.ts";
import { t } from "./language.ts";
import { fragment } from "./templates.ts";

/** @param options a layer covers the page */
export function openDialog(
  title: string,
  content: (close: () => void) => TemplateResult | (TemplateResult | Node | string)[],
  { layer = false }: { layer?: boolean } = {},
) {
  // Asked for twice, while its module was on its way: it is there once.
  for (const open of document.querySelectorAll("dialog")) if (open.querySelector("h2")?.textContent === title) open.close();
  const id = `dialog-title-${(opened += 1)}`;
  const app = appOfPage();
  const lab = app?.lab;
  const goOn = holdRun();
  const close = () => {
    // Before whatever is done after it, which may pause.
    goOn();
    dialog.close();
  };
  const dialog = h(
    "dialog",
    {
      "aria-labelledby": id,
      class: layer ? "layer" : "",
      onclose: () => {
        goOn();
        stop?.();
        dialog.remove();
      },
      // A click beside it: on the dialog itself, which has no padding, and so on its backdrop.
      onclick: (event: MouseEvent) => event.target === dialog && close(),
    },
    fragment(html`
      <div class="dialog-body">
        <div class="dialog-head">
          <h2 id=${id}>${title}</h2>
          <button type="button" class="quiet" aria-label=${t("Close")} @click=${close}>${icon("close")}</button>
        </div>
        ${content(close)}
      </div>`),
  );
  document.querySelector("netsplit-lab")?.append(dialog);
  dialog.showModal();
  const stop = app?.on(["open", "moment", "failed"], () => {
    // What it is about is gone with the run; and one that was there before the lab holds the run that comes.
    if (lab ? app.lab !== lab : app.run.failure) close();
    else if (!lab) pauseRun();
  });
  return dialog;
}
let opened = 0;

function appOfPage(): App | null {
  const root = document.querySelector("netsplit-lab") as LabRoot | null;
  return root?.app ?? null;
}

/** The run that `holdRun` has paused. */
let held: Lab | null = null;
let holders = 0;

function pauseRun() {
  const app = appOfPage();
  if (!app?.run.playing) return;
  held = app.lab;
  held?.pause();
  app.changed("moment");
}

/**
 * Pauses the run if it is playing.
 * @returns once nobody holds it, it goes on, unless another has taken its place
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
    if (app && held && held === app.lab && !app.runs.trace) app.time.play();
    held = null;
  };
}

/**
 * Opens in a new tab, so that the run stays open.
 * @param page file name without `.html`
 */
export const manualLink = (page: string, text: string) =>
  h("a", { href: `docs/${page}.html`, hreflang: "en", target: "_blank", rel: "noopener" }, text);
