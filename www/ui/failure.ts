/**
 * `<netsplit-failure>`: what is shown when the lab stopped, or could not start. The run is kept outside of the wasm. The reason
 * and the way on stand here; `failure-report.ts` tells the rest.
 */

import type { Failure } from "../app/run.ts";
import { h, redraw } from "./dom.ts";
import { tellMore } from "./failure-report.ts";
import { t } from "./language.ts";
import { Part } from "./part.ts";
import { count } from "./words.ts";

class FailureScreen extends Part {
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
    // Nothing of what is behind can be used any more; the last picture stays.
    const behind = "netsplit-story, netsplit-time, netsplit-panel, main > :not(netsplit-failure)";
    for (const region of lab?.querySelectorAll(behind) ?? []) {
      region.toggleAttribute("inert", failure !== null);
    }
    const drawn = redraw(this, failure && [failure.loading, failure.kept], () => [
      failure && (failure.loading ? this.#loading(failure) : this.#stopped(failure)),
    ]);
    if (drawn && failure && !failure.loading) tellMore(this, failure);
    if (failure) this.querySelector("button")?.focus();
  }

  #loading({ error, where = "start" }: Failure) {
    return h(
      "div",
      null,
      h("h2", null, t("This browser cannot run the lab")),
      h("p", null, reason(error)),
      h(
        "div",
        { class: "row" },
        h("button", { type: "button", onclick: () => void this.app.recovery.again(where) }, t("Try again")),
      ),
    );
  }

  #stopped({ kept }: Failure) {
    return h(
      "div",
      null,
      h("h2", null, t("The lab stopped at event {n}", { n: count(kept?.event ?? 0) })),
      h("p", null, t("Your run is saved.")),
      h(
        "div",
        { class: "row" },
        h(
          "button",
          { type: "button", onclick: () => void this.app.recovery.again("just-before") },
          t("Reopen just before the error"),
        ),
        h("button", { type: "button", onclick: () => void this.app.recovery.again("start") }, t("Start over")),
      ),
    );
  }
}
customElements.define("netsplit-failure", FailureScreen);

export function reason(error: unknown) {
  if (error instanceof Error && error.name === Error.prototype.name) return error.message;
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}
