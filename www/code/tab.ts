/** `<netsplit-code>`: the Code tab, with the editor, *Run*, an exercise's tests and the log. */

import { html, render } from "lit-html";
import { live } from "lit-html/directives/live.js";
import type { App } from "../app/app.ts";
import { isEmbed } from "../course/storage.ts";
import type { ProgramMessage, ProgramRow } from "../netsplit.js";
import { manualLink } from "../ui/dialog.ts";
import { t } from "../ui/language.ts";
import { TabPart } from "../ui/part.ts";
import { button } from "../ui/templates.ts";
import { Editor } from "./editor.ts";
import { openCodeFile, openFileMenu } from "./file-menu.ts";
import { errorLine, logSection } from "./log.ts";
import { isEdited, marksOf, selectedMessage } from "./marks.ts";
import { codeNotices } from "./notices.ts";
import { testList } from "./test-list.ts";
import { testsOf } from "./tests.ts";

let editor: Editor | null = null;

/** The page's one editor. It outlives the tab, and so does its undo history. */
const editorOf = (app: App) => (editor ??= new Editor((text) => app.code.edit(text)));

class CodeTab extends TabPart {
  #api: HTMLElement | null = null;
  /** The subject of the mark that was last scrolled into view. */
  #followed = "";
  /** The workload that the next *Run* uses, if the reader has chosen one for the open run. */
  #chosen: { workload: string; run: number } | null = null;

  setUp() {
    const { app } = this;
    this.replaceChildren();
    this.#api = manualLink(`systems/${app.run.system?.id}`, "API");
    // Both listeners come before those of the editor and the lab.
    const onKey = (event: KeyboardEvent) => this.#key(event);
    addEventListener("keydown", onKey, true);
    this.onDisconnect(() => removeEventListener("keydown", onKey, true));
    this.addEventListener("drop", (event) => this.#drop(event), true);
    editorOf(app).resume();
    this.keep(["look"], () => this.#draw());
    this.on(["code"], () => this.#draw());
    // Run tries again, and reports a failure.
    app.wasm.loadEngine().catch(() => {});
  }

  #draw() {
    const { app } = this;
    const { lab, program, failure } = app.run;
    if (!lab || !program || failure) return;
    const [editor, exercise, message, errors] = [editorOf(app), lab.exercise(), selectedMessage(app), lab.programErrors()];
    const marks = marksOf(app, message, errors);
    const isErrorMarked = marks.some(({ kind }) => kind === "error");
    const hasTip = !message && errors.length === 0 && !app.code.waits && !isEdited(app);
    render(
      html`
        <div class="code-notices">${codeNotices(app)}</div>
        ${editor.element}
        <small class="code-tip" ?hidden=${!hasTip}>${t("Select a message in the picture to see the line that sent it.")}</small>
        <div class="code-message" role="status">${message && toLoss(app, message)}${message && messageLine(message, marks.find(({ kind }) => kind === "sent")?.line)}</div>
        <div class="code-error ${isErrorMarked ? "marked" : ""}" role="status">${errors[0] && errorLine(app, errors[0], (line) => editor.goTo(line))}</div>
        ${this.#bar()}
        ${exercise?.tests.length ? testList(app, exercise, () => uncoverPicture(app)) : this.#workloads(program)}
        ${logSection(app)}`,
      this,
    );
    editor.show(app.code.drafts.document, app.code.text);
    editor.mark(marks);
    const subject = JSON.stringify([app.run.n, message ?? errors[0]?.line]);
    if (marks[0] && subject !== this.#followed) editor.scrollTo(marks[0].line);
    this.#followed = subject;
  }

  #bar() {
    const { app } = this;
    return html`
      <div class="code-bar">
        <button type="button" class=${testsOf(app).pass ? "" : "primary"} data-key="run" aria-keyshortcuts="Control+Enter"
          @click=${() => this.#run()}>${t("Run#code")}</button>
        <p>
          <span class="code-keys">${t("Ctrl+Enter.")}</span> ${stateOf(app)}
          <span class="code-keys code-exit">${t("Esc, then Tab leaves the editor.")}</span>
        </p>
        <button type="button" class="quiet" aria-haspopup="menu"
          @click=${(event: Event) => openFileMenu(app, event.currentTarget as Element)}>${t("File")}</button>
        ${this.#api}
      </div>`;
  }

  get #workload() {
    return this.#chosen?.run === this.app.run.n ? this.#chosen.workload : this.app.code.program?.workload;
  }

  #workloads({ workloads, workload }: ProgramRow) {
    const choose = ({ target }: Event) => {
      this.#chosen = { workload: (target as HTMLSelectElement).value, run: this.app.run.n };
      this.#draw();
    };
    const option = (name: string) => html`<option value=${name} .selected=${live(name === this.#workload)}>${name}</option>`;
    return html`
      <div class="code-heading code-workload">
        <label for="workload">${t("Workload")}</label>
        <select id="workload" @change=${choose}>${workloads.map(option)}</select>
        <p>${workload === this.#workload ? t("It sets the requests and the checks.") : t("Press Run to use it.")}</p>
      </div>`;
  }

  async #run() {
    const { app } = this;
    const tests = testsOf(app);
    // A failure that opens later would replace this run.
    if (tests.isStale || tests.job?.test !== null) tests.stop();
    if (await app.code.run(app.code.text, this.#workload)) uncoverPicture(app);
  }

  #key(event: KeyboardEvent) {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey) || (event.target as Element).closest("dialog")) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) void this.#run();
  }

  /** Opens a dropped script. The lab opens other files, and the editor must not insert their text. */
  #drop(event: DragEvent) {
    const file = event.dataTransfer?.files[0];
    if (!file) return;
    event.preventDefault();
    if (!/\.m?js$/i.test(file.name)) return;
    event.stopPropagation();
    void openCodeFile(this.app, file);
  }
}
customElements.define("netsplit-code", CodeTab);

function stateOf(app: App) {
  if (app.code.running) return t("The code is running.");
  if (app.code.waits) return t("This code has not run yet.");
  if (isEdited(app)) return t("Edited since the last run.");
  // On a phone, the caption and the checks are out of sight.
  const passes = app.lab?.cursor().at_end && app.run.verdicts().every(({ status }) => status === "holds");
  return passes ? t("This run passes.") : t("Same seed, same faults.");
}

/** @param marked the line that sent the message, if the editor has it */
function messageLine({ from, to, body, line }: ProgramMessage, marked?: number) {
  const edited = line === null ? null : html`<p>${t("Run the edited code to see the line that sent it.")}</p>`;
  return html`<p><b>${from} → ${to}</b> <code>${body}</code></p>
    ${marked ? html`<span class="hidden">${t("Line {n} sent it.", { n: marked })}</span>` : edited}`;
}

/** The way back to the moment at which a message was lost. */
function toLoss({ lab, time }: App, { id, lost_us }: ProgramMessage) {
  if (lost_us === null) return null;
  const go = () => {
    const fate = lab?.fate(id);
    return fate ? time.lookUp(fate.event.n + 1) : time.seekTime(lost_us);
  };
  return button(t("Go to when it was lost"), go, { class: "quiet", key: "loss" });
}

/** Closes the panel where it covers the picture, as in a narrow embed. An error is to be read in the code. */
function uncoverPicture({ look, lab }: App) {
  if (isEmbed() && innerWidth < 960 && lab?.programErrors().length === 0) look.openPanel(null);
}
