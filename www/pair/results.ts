/** `<netsplit-results>`: what the clients of each run got, below its stage: figures, verdict and a strip of the history. */

import { html, nothing, render } from "lit-html";
import { capital } from "../history/verdict.ts";
import type { RunSummary, StandingRow, Which } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { unbroken } from "../ui/words.ts";

/** The definitions of the figures per decision, by id. They have a line of their own. */
const costs = (): Record<string, string> => ({
  messages: t("A decision is a served request. Counts the messages between servers that requests caused."),
  "all-messages": t("All messages between servers per decision, including heartbeats and elections."),
  "decision-time": t("The time that clients spent on requests, including those that timed out, divided by the decisions."),
});

const figure = ({ id, label, value, text }: RunSummary["tally"][number]) =>
  html`<div data-figure=${id} ?data-none=${!value} title=${costs()[id] ?? nothing}><dt>${label}</dt><dd>${text}</dd></div>`;

class Results extends Part {
  setUp() {
    this.hidden = true;
    this.on(["open", "moment", "look", "settings"], () => this.#draw(), { slow: true });
  }

  #draw() {
    const { lab, look, run } = this.app;
    // These need the height.
    const rows = (look.view !== "space-time" && !run.comparing && lab?.summaries()) || [];
    this.hidden = rows.length === 0;
    render(
      rows.map((row) => this.#result(row)),
      this,
    );
    for (const canvas of this.querySelectorAll("canvas")) this.#paint(canvas);
  }

  #result({ run, name, tally, standing }: RunSummary) {
    const { look, run: open } = this.app;
    const figures = tally.filter(({ id }) => !(id in costs())).map(figure);
    const perDecision = tally.filter(({ id }) => id in costs()).map(figure);
    return html`
      <div role="group" aria-label=${t("Results of {run}", { run: name })} ?data-offstage=${!look.showsBoth && run !== open.focus}>
        ${open.isPair ? html`<b class="result-name" aria-hidden="true">${name}</b>` : nothing}
        <dl class="tally">${figures}</dl>
        ${perDecision.length > 0 ? html`<dl class="tally costs">${perDecision}</dl>` : nothing}
        ${standing && look.view === "cluster" ? this.#history(run, standing) : nothing}
      </div>`;
  }

  /** The History view has the same operations for keyboards and screen readers. */
  #history(run: Which, { status, promised, verdict, sentence }: StandingRow) {
    return html`
      <p class="run-verdict" title=${sentence}>
        <strong ?data-broken=${promised && status === "violated"}>${capital(verdict)}.</strong> <span>${unbroken(sentence)}</span>
      </p>
      <canvas aria-hidden="true" data-run=${run} @click=${() => this.#openHistory(run)}></canvas>`;
  }

  #openHistory(run: Which) {
    const { look } = this.app;
    look.focusOn(run);
    if (!look.viewFixed) look.setView("history");
  }

  #paint(canvas: HTMLCanvasElement) {
    const { zoom, theme } = this.app.settings;
    if (canvas.clientHeight === 0) return;
    this.app.lab?.paint(canvas, "history", {
      width: Math.round(canvas.clientWidth / zoom),
      height: Math.round(canvas.clientHeight / zoom),
      dpr: devicePixelRatio * zoom,
      theme,
      run: canvas.dataset.run as Which,
      history: { lanes_only: true },
    });
  }
}
customElements.define("netsplit-results", Results);
