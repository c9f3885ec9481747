/**
 * `<netsplit-results>`: what the clients of each run got: figures, verdict and a strip of the history. It stands below the
 * stages. In a short window it opens over them, and also has each run's description and featured settings.
 */

import { html, nothing, render } from "lit-html";
import { Part } from "../../app/elements/part.ts";
import { redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { RunSummary, StandingRow, Which } from "../../netsplit.js";
import { fragment } from "../../ui/templates.ts";
import { capital } from "../history/verdict.ts";
import { aboutRun } from "./featured.ts";

/** The definitions of the figures per decision, by id. They have a line of their own. */
const costs = (): Record<string, string> => ({
  messages: t("A decision is a served request. Counts the messages between servers that requests caused."),
  "all-messages": t("All messages between servers per decision, including heartbeats and elections."),
  "decision-time": t("The time that clients spent on requests, including those that timed out, divided by the decisions."),
});

const figure = ({ id, label, value, text }: RunSummary["tally"][number]) =>
  html`<div data-figure=${id} ?data-none=${!value} title=${costs()[id] ?? nothing}><dt>${label}</dt><dd>${text}</dd></div>`;

class Results extends Part<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson"
> {
  setUp() {
    this.id = "results";
    this.hidden = true;
    this.addEventListener("beforetoggle", () => this.#place());
    this.addEventListener("toggle", () => this.#draw());
    this.on(["open", "moment", "look", "settings"], () => this.#draw(), { slow: true });
  }

  #draw() {
    const { lab, look, run } = this.app;
    const needsHeight = look.view === "space-time" || run.comparing;
    const rows = (!look.hidesAnswers && (look.foldsResults || !needsHeight) && lab?.summaries()) || [];
    this.hidden = rows.length === 0;
    this.popover = look.foldsResults && !this.hidden ? "auto" : null;
    // The keyboard must be able to scroll it.
    if (this.popover) this.tabIndex = 0;
    else this.removeAttribute("tabindex");
    if (this.matches(":popover-open")) this.#place();
    render(
      rows.map((row) => this.#result(row)),
      this,
    );
    for (const [at, row] of rows.entries()) {
      const head = this.children[at]?.querySelector(".result-head");
      if (head) redraw(head, [run.n, row.about], () => [fragment(html`<strong>${row.title}</strong>`), aboutRun(this.app, row)]);
    }
    for (const canvas of this.querySelectorAll("canvas")) this.#paint(canvas);
  }

  /** Hangs the popover below the row of titles. */
  #place() {
    const titles = this.parentElement?.querySelector("netsplit-titles");
    const row = (titles?.hasAttribute("data-stacked") ? titles.firstElementChild : titles)?.getBoundingClientRect();
    for (const side of ["bottom", "left", "width"] as const) this.style.setProperty(`--titles-${side}`, `${row?.[side]}px`);
  }

  #result({ run, name, tally, standing }: RunSummary) {
    const { look, run: open } = this.app;
    const figures = tally.filter(({ id }) => !(id in costs())).map(figure);
    const perDecision = tally.filter(({ id }) => id in costs()).map(figure);
    return html`
      <div role="group" aria-label=${t("Results of {run}", { run: name })} ?data-offstage=${!look.showsBoth && run !== open.focus}>
        ${look.foldsResults ? html`<div class="result-head"></div>` : nothing}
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
    if (this.popover) this.hidePopover();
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
