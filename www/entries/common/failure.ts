/** `<netsplit-failure>`: shown when the lab stopped or the browser cannot run it. Offers to reopen, save or report the run. */

import { html } from "lit-html";
import { textOf } from "../../app/address/link.ts";
import { Part } from "../../app/elements/part.ts";
import type { Failure, Kept } from "../../app/run/run.ts";
import { redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { fileName, runText, save } from "../../base/run-file.ts";
import { sharedUrl, withoutFolders } from "../../base/shared-url.ts";
import { count } from "../../base/words.ts";
import { button, fieldList, fragment } from "../../ui/templates.ts";
import "../../app/elements/download-status.ts";

class FailureScreen extends Part<"run" | "recovery"> {
  setUp() {
    this.hidden = true;
    this.setAttribute("role", "alert");
    this.on(["failed", "open"], () => this.#draw());
  }

  #draw() {
    const { failure } = this.app.run;
    this.hidden = failure === null;
    const lab = this.closest("netsplit-lab");
    if (failure === null) lab?.removeAttribute("data-failed");
    else lab?.setAttribute("data-failed", failure.loading ? "loading" : "stopped");
    // Disable the regions behind the error, but keep them visible.
    const behind =
      "netsplit-story, netsplit-playground, netsplit-code, netsplit-time, netsplit-panel, main > :not(netsplit-failure)";
    for (const region of lab?.querySelectorAll(behind) ?? []) {
      region.toggleAttribute("inert", failure !== null);
    }
    redraw(this, failure && [failure.loading, failure.kept], () => [
      failure && fragment(failure.loading ? this.#loading(failure) : this.#stopped(failure)),
    ]);
    if (failure) this.querySelector("button")?.focus();
  }

  #loading({ error, where = "start" }: Failure) {
    const problem = policyProblem(error);
    return html`
      <div>
        <h2>${problem ? t("This site does not let the lab run") : t("This browser cannot run the lab")}</h2>
        <p>${problem || reason(error)}</p>
        <div class="row">${button(t("Try again"), () => this.app.recovery.again(where))}</div>
        <netsplit-download></netsplit-download>
      </div>`;
  }

  #stopped(failure: Failure) {
    const { kept } = failure;
    const saved = Object.assign(document.createElement("p"), { textContent: t("Your run is saved.") });
    const reopenLink = (href: string) => html` <a href=${href}>${t("This link reopens it.")}</a>`;
    if (kept?.link) void textOf(kept.link).then((href) => saved.append(fragment(reopenLink(href))));
    return html`
      <div>
        <h2>${t("The lab stopped at event {n}", { n: count(kept?.event ?? 0) })}</h2>
        ${saved}
        ${others(failure).map((text) => html`<p>${text}</p>`)}
        ${fieldList([
          [t("Scenario"), kept?.scenario],
          [t("Seed"), kept?.seed],
          [t("Event"), kept?.event ?? 0],
          [t("Reason"), reason(failure.error)],
        ])}
        <div class="row">
          ${button(t("Reopen just before the error"), () => this.app.recovery.again("just-before"))}
          ${button(t("Start over"), () => this.app.recovery.again("start"))}
          <button type="button" @click=${(event: Event) => copyReport(failure, event.currentTarget as HTMLElement)}>${t("Copy report")}</button>
          ${kept?.plan && button(t("Save the run (JSON)"), () => saveRun(kept))}
        </div>
        <netsplit-download></netsplit-download>
      </div>`;
  }
}
customElements.define("netsplit-failure", FailureScreen);

/** Says what to change if a host's security policy has refused the wasm. For any other error, the text is empty. */
export function policyProblem(error: unknown) {
  if (!/unsafe-eval|\bCSP\b/.test(String(error))) return "";
  return t("The site's content security policy forbids WebAssembly. Add 'wasm-unsafe-eval' to its script-src.");
}

async function copyReport({ error, kept }: Failure, button: HTMLElement) {
  const link = kept?.link ? sharedUrl(await textOf(kept.link)) : null;
  const stack = error instanceof Error ? error.stack : undefined;
  const cause = { reason: withoutFolders(reason(error)), stack: stack && withoutFolders(stack) };
  const text = JSON.stringify({ ...kept, link, ...cause, browser: navigator.userAgent }, null, 2);
  try {
    await navigator.clipboard.writeText(text);
    button.textContent = t("Copied");
  } catch {
    const area = Object.assign(document.createElement("textarea"), {
      readOnly: true,
      rows: 8,
      ariaLabel: t("Report"),
      value: text,
    });
    button.replaceWith(area);
    area.select();
  }
}

/** What happens to the other open branches, runs and traces. */
function others({ kept, runs = 0, traces = 0 }: Failure): string[] {
  const branches = (kept?.branches.size ?? 1) - 1;
  return [
    branches > 0 ? t("{n} more {n|branch|branches} will be restored when you reopen it.", { n: branches }) : "",
    runs > 0 ? t("{n} other {n|run is|runs are} saved too.", { n: runs }) : "",
    traces > 0 ? t("You will need to reopen imported traces.") : "",
  ].filter(Boolean);
}

function saveRun({ plan, scenario }: Kept) {
  if (plan) save(`${fileName(scenario)}.json`, "application/json", runText(plan));
}

function reason(error: unknown) {
  if (error instanceof Error && error.name === Error.prototype.name) return error.message;
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}
