/** Chooses the run of a pair that Details and a single stage show. */

import type { Parts } from "../../app/app.ts";
import { Part } from "../../app/elements/part.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { RunSummary } from "../../netsplit.js";
import { verdictIcon } from "../../ui/verdict-icon.ts";

type App = Parts<"run" | "look" | "runs">;

export const runButton = (app: App, { run, name, violated }: RunSummary, label = name) =>
  h(
    "button",
    { type: "button", key: run, "aria-pressed": String(run === app.run.focus), onclick: () => app.look.focusOn(run) },
    h("span", { class: "run-name" }, label),
    violated > 0 && verdictIcon("violated"),
  );

class RunSwitch extends Part<keyof App> {
  setUp() {
    this.role = "group";
    this.ariaLabel = t("Run shown in Details");
    this.on(["open", "moment", "panel"], () => this.#draw(), { slow: true });
    this.#draw();
  }

  #draw() {
    const { run, runs, look, lab } = this.app;
    // Events and faults cover both runs.
    this.hidden = !run.isPair || runs.trace !== null || [null, "events", "faults"].includes(look.tab);
    const rows = (!this.hidden && lab?.summaries()) || [];
    redraw(this, [run.focus, rows.map(({ name, violated }) => [name, violated])], () =>
      rows.map((row) => runButton(this.app, row)),
    );
  }
}
customElements.define("netsplit-run-switch", RunSwitch);
