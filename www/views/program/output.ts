/** `<netsplit-program-output>`: a playground's file, the errors that have halted it, and the lines that it has printed. */

import { html, nothing, render } from "lit-html";
import { openDialog } from "../../app/elements/dialog.ts";
import { Part } from "../../app/elements/part.ts";
import { t } from "../../base/language.ts";
import { time } from "../../base/words.ts";
import type { ProgramError, ProgramLogLine } from "../../netsplit.js";
import { button } from "../../ui/templates.ts";
import { chooser } from "./chooser.ts";
import { type App, ProgramFiles } from "./files.ts";

const ERRORS_MAX = 3;
const LINES_MAX = 30;
/** The characters that are shown of a line. */
const LENGTH_MAX = 300;

class ProgramOutput extends Part<keyof App> {
  setUp() {
    this.on(["open", "moment", "branches", "code"], () => this.#draw(), { slow: true });
    this.#draw();
  }

  #draw() {
    const { lab, run } = this.app;
    const files = ProgramFiles.of(this.app);
    if (!lab || !files.planned || run.awaitsRun) return void render(nothing, this);
    const { lines, earlier } = lab.programLog();
    const isEmbed = this.closest("[data-embed]") !== null;
    const output = html`
      <p class="program-name"><code>${files.planned}</code>${isEmbed ? null : chooser(t("Choose a file…"), (file) => this.#open(file), "quiet")}</p>
      ${files.chosen?.go?.described === null && !isEmbed ? html`<p class="program-name">${run.program?.workload}${button(t("Change the workload"), () => this.#askAgain(), { class: "quiet" })}</p>` : null}
      ${files.isServed ? html`<p class="muted">${t("The run is replayed after each build.")}</p>` : null}
      ${lab.programErrors().slice(-ERRORS_MAX).map(errorLine)}
      <details ?hidden=${lines.length === 0}>
        <summary>${t("{n} printed {n|line|lines}, newest first", { n: lines.length + earlier })}</summary>
        <ol>${lines.slice(-LINES_MAX).toReversed().map(printedLine)}</ol>
      </details>`;
    render(output, this);
  }

  async #askAgain() {
    await ProgramFiles.of(this.app).openPlayground();
    this.app.run.askForRun();
  }

  async #open(file: File) {
    const refusal = await ProgramFiles.of(this.app).open(file);
    if (refusal) openDialog(t("This file cannot be opened"), () => html`<p>${refusal}</p>`);
  }
}
customElements.define("netsplit-program-output", ProgramOutput);

const errorLine = ({ at_us, nodes, text }: ProgramError) =>
  html`<p class="program-error"><small>${time(at_us)}</small> <b>${nodes.join(", ")}</b> ${text}</p>`;

const printedLine = ({ at_us, node, text }: ProgramLogLine) =>
  html`<li><small>${time(at_us)}</small> <b>${node}</b> ${text.length > LENGTH_MAX ? `${text.slice(0, LENGTH_MAX)}…` : text}</li>`;
