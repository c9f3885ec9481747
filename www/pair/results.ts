/** `<netsplit-results>`: what the clients of each run got, below its stage: figures, verdict and a strip of the history. */

import { html, nothing, render } from "lit-html";
import { capital } from "../history/verdict.ts";
import type { RunSummary, StandingRow, Which } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { unbroken } from "../ui/words.ts";

class Results extends Part {
  setUp() {
    this.hidden = true;
    this.on(["open", "moment", "look", "settings"], () => this.#draw(), { slow: true });
  }

  #draw() {
    const { lab, look, run } = this.app;
    // These need the height.
    const rows = (look.view !== "space-time" && !run.comparing && lab?.summaries()) || [];
    const shown = rows.filter((row) => look.showsBoth || row.run === run.focus);
    this.hidden = shown.length === 0;
    render(
      shown.map((row) => this.#result(row)),
      this,
    );
    for (const canvas of this.querySelectorAll("canvas")) this.#paint(canvas);
  }

  #result({ run, name, tally, standing }: RunSummary) {
    return html`
      <div role="group" aria-label=${t("Results of {run}", { run: name })}>
        <dl class="tally">${tally.map(({ id, label, text }) => html`<div data-figure=${id}><dt>${label}</dt><dd>${text}</dd></div>`)}</dl>
        ${standing && this.app.look.view === "cluster" ? this.#history(run, standing) : nothing}
      </div>`;
  }

  /** The History view has the same operations for keyboards and screen readers. */
  #history(run: Which, { status, promised, verdict, sentence }: StandingRow) {
    return html`
      <p class="run-verdict" title=${sentence}>
        <strong ?data-broken=${promised && status === "violated"}>${capital(verdict)}.</strong> ${unbroken(sentence)}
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
