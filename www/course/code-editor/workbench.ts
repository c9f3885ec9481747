/** `<netsplit-code>`: the workbench beside the picture. It has the editor, the task, the API, the console, *Run* and the tests. */

import { html, render } from "lit-html";
import { guard } from "lit-html/directives/guard.js";
import { live } from "lit-html/directives/live.js";
import type { Parts } from "../../app/app.ts";
import { testsOf } from "../../app/code/tests.ts";
import { TabPart } from "../../app/elements/part.ts";
import type { CodeTab } from "../../app/run/look.ts";
import { t } from "../../base/language.ts";
import { requestFrame } from "../../base/settled.ts";
import { isEmbed } from "../../base/storage.ts";
import { count } from "../../base/words.ts";
import type { Exercise, ProgramError, ProgramMessage, ProgramRow } from "../../netsplit.js";
import { tighten } from "../../ui/fit.ts";
import { button } from "../../ui/templates.ts";
import { apiTab } from "./api.ts";
import { Clues } from "./clues.ts";
import { acceptEdit, shownText } from "./comments.ts";
import { Editor } from "./editor.ts";
import { openCodeFile, openFileMenu } from "./file-menu.ts";
import { consoleOf, errorLine } from "./log.ts";
import { isEdited, type Mark, marksOf, selectedMessage } from "./marks.ts";
import { codeNotices } from "./notices.ts";
import { drawTask } from "./task.ts";
import { TaskPane } from "./task-pane.ts";
import { testRow } from "./test-row.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "look" | "code">;

const TABS: CodeTab[] = ["code", "task", "api", "console"];

let editor: Editor | null = null;

/** The page's one editor. It outlives the workbench, and so does its undo history. */
const editorOf = (app: App) => (editor ??= new Editor((text) => acceptEdit(app, text)));

class Workbench extends TabPart<keyof App> {
  #task: TaskPane | null = null;
  #clues: Clues | null = null;
  /** The editor's document at the last drawing. */
  #document = "";
  /** The subject of the mark that was last scrolled into view. */
  #followed = "";
  /** The text of the row of tests when it was last fitted. */
  #fitted = "";
  /** The workload that the next *Run* uses, if the reader has chosen one for the open run. */
  #chosen: { workload: string; run: number } | null = null;

  setUp() {
    const { app } = this;
    this.replaceChildren();
    this.ariaLabel = t("Workbench");
    // Both listeners come before those of the editor and the lab.
    this.onWindow("keydown", (event) => this.#key(event), true);
    this.addEventListener("drop", (event) => this.#drop(event), true);
    this.#clues = new Clues(app);
    this.#task = new TaskPane(app, () => this.#draw());
    this.keep(["look"], () => this.#draw());
    this.on(["code", "panel"], () => this.#draw());
    this.onResize(() => {
      if (this.#task?.isBeside) this.#draw();
      this.#fitTests();
      editorOf(app).resume();
    });
    // The control that led here has left the page.
    if (document.activeElement === document.body && app.run.n > 1 && !isEmbed())
      this.querySelector<HTMLElement>("[role=tab][aria-selected=true]")?.focus({ preventScroll: true });
    // Run tries again, and reports a failure.
    app.wasm.loadEngine().catch(() => {});
  }

  tearDown() {
    this.#clues?.element.remove();
    this.#task?.remove();
  }

  #draw() {
    const { app } = this;
    const { lab, program, scenario, failure } = app.run;
    const task = this.#task;
    // The task must not cover the report of a crash.
    if (failure) task?.remove();
    if (!lab || !program || !scenario || !task || failure) return;
    const [editor, exercise, message, errors] = [editorOf(app), lab.exercise(), selectedMessage(app), lab.programErrors()];
    const clue = this.#clues?.draw() ?? null;
    const marks = marksOf(app, clue, message, errors);
    const subject = JSON.stringify([app.run.n, marks[0]?.text, message?.id, errors[0]?.line]);
    const toFollow = subject === this.#followed ? undefined : marks[0];
    this.#followed = subject;
    const tab = this.#chooseTab(toFollow);
    const hadFocus = this.contains(document.activeElement) || task.text.contains(document.activeElement);
    task.place();
    const log = consoleOf(app);
    const contents = {
      code: html`${editor.element}${this.#remarks(clue ? null : message, errors[0], marks)}`,
      task: task.inTab,
      api: guard([], () => html`<div class="code-text" tabindex="0">${apiTab(app.run.system?.id ?? "")}</div>`),
      console: tab === "console" ? log.content() : null,
    };
    // Hidden tabs keep their place, and so their scroll position.
    const panel = (id: CodeTab) => html`
      <div role="tabpanel" id="code-panel-${id}" aria-labelledby="code-tab-${id}" class=${id === tab ? "" : "away"}
        ?inert=${id !== tab}>${contents[id]}</div>`;
    const foot = this.#foot(program, exercise);
    // A frame's lower edge may be below the host's window, so an embed has the tests with Run.
    const isFootOnTop = isEmbed() && Boolean(exercise?.tests.length);
    render(
      html`
        ${this.#bar(tab, log.lines)}
        ${isFootOnTop ? foot : null}
        <div class="code-notices">${codeNotices(app)}</div>
        <div class="code-panels">${task.besideEditor}${TABS.map(panel)}</div>
        ${isFootOnTop ? null : foot}`,
      this,
    );
    if (drawTask(app, task.text, scenario, exercise)) task.restorePosition();
    editor.show(app.code.drafts.document, shownText(app));
    editor.mark(marks);
    if (toFollow) editor.scrollTo(toFollow.line);
    if (hadFocus && document.activeElement?.matches("body, [inert] *")) this.#focusTab(tab);
    if (this.querySelector(".code-tests")?.textContent !== this.#fitted) this.#fitTests();
  }

  /** A first visit opens on the task. A draft, shared code and a newly marked line open the code. */
  #chooseTab(newMark: Mark | undefined) {
    const { look, code } = this.app;
    const { document, version } = code.drafts;
    const hasArrived = version === "shared" && document !== this.#document;
    // A workbench that has just appeared shows the tab that the reader left.
    const isMarked = newMark !== undefined && this.#document !== "" && look.codeTab !== "console";
    this.#document = document;
    if (hasArrived || isMarked) look.codeTab = "code";
    return (look.codeTab ??= version === "mine" && code.drafts.textOf("mine") === null ? "task" : "code");
  }

  /** @param lines the number of lines in the console */
  #bar(selected: CodeTab, lines: number) {
    const { app } = this;
    const logged = lines > 0 ? html`<small>${count(lines)}</small>` : null;
    const names = { code: t("Code"), task: t("Task"), api: "API", console: html`${t("Console")} ${logged}` };
    const tab = (id: CodeTab) => html`
      <button type="button" role="tab" id="code-tab-${id}" aria-selected=${id === selected} aria-controls="code-panel-${id}"
        tabindex=${id === selected ? 0 : -1} ?hidden=${!this.#tabs.includes(id)} @click=${() => this.#open(id)}>${names[id]}</button>`;
    return html`
      <div class="code-bar">
        <div role="tablist" aria-label=${t("Workbench")} @keydown=${(event: KeyboardEvent) => this.#tabKey(event, selected)}>${TABS.map(tab)}</div>
        <p><span class="code-state">${stateOf(app)}</span><span class="code-exit">${t("Esc, then Tab leaves the editor.")}</span></p>
        <button type="button" class=${testsOf(app).pass ? "" : "primary"} data-key="run" aria-keyshortcuts="Control+Enter"
          @click=${() => this.#run()}>${t("Run#code")}</button>
        <button type="button" aria-haspopup="menu"
          @click=${(event: Event) => openFileMenu(app, event.currentTarget as Element)}>${t("File")}</button>
      </div>`;
  }

  /** A task that stands beside the code has no tab. */
  get #tabs() {
    return this.#task?.isBeside ? TABS.filter((id) => id !== "task") : TABS;
  }

  #open(tab: CodeTab) {
    if (tab === "task" && this.#task?.prefersBeside) this.#task.openBeside();
    else this.app.look.openCode(tab);
  }

  /** The lines below the editor, about the selected or the handled message, and the first error. */
  #remarks(message: ProgramMessage | null, error: ProgramError | undefined, marks: Mark[]) {
    const { app } = this;
    const lineOf = (kind: Mark["kind"]) => marks.find((mark) => mark.kind === kind)?.line;
    return html`
      <div class="code-message" role="status">${message ? [toLoss(app, message), messageLine(message, lineOf("sent"))] : this.#clues?.toSender()}</div>
      <div class="code-error ${lineOf("error") ? "marked" : ""}" role="status">${error && errorLine(app, error, (line) => editorOf(app).goTo(line))}</div>`;
  }

  #foot(program: ProgramRow, exercise: Exercise | null) {
    const { app } = this;
    const show = () => {
      app.look.openCode("code");
      showPicture(app);
    };
    return exercise?.tests.length ? testRow(app, exercise, show) : this.#workloads(program);
  }

  #fitTests() {
    const [row, chips] = [this.querySelector(".code-tests"), this.querySelector(".code-tests ul")];
    this.#fitted = row?.textContent ?? "";
    if (!row || !chips) return;
    // An expanded row wraps, so it is measured in one line.
    row.toggleAttribute("data-measured", true);
    tighten(chips, () => chips.scrollWidth > chips.clientWidth);
    row.toggleAttribute("data-measured", false);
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
      <div class="code-workload">
        <label for="workload">${t("Workload")}</label>
        <select id="workload" @change=${choose}>${workloads.map(option)}</select>
        <small>${workload === this.#workload ? t("It sets the requests and the checks.") : t("Press Run to use it.")}</small>
      </div>`;
  }

  async #run() {
    const { app } = this;
    const tests = testsOf(app);
    // A failure that opens later would replace this run.
    if (tests.isStale) tests.stop();
    else tests.stopShortening();
    if (await app.code.run(app.code.text, this.#workload)) showPicture(app);
  }

  #key(event: KeyboardEvent) {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey) || (event.target as Element).closest("dialog")) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) void this.#run();
  }

  #tabKey(event: KeyboardEvent, selected: CodeTab) {
    const tabs = this.#tabs;
    const at = tabs.indexOf(selected);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
    const next = to === undefined ? undefined : tabs.at(to % tabs.length);
    if (!next) return;
    this.app.look.openCode(next);
    this.#draw();
    this.#focusTab(next);
    event.preventDefault();
  }

  #focusTab(tab: CodeTab) {
    this.querySelector<HTMLElement>(`#code-tab-${tab}`)?.focus();
  }

  /** Opens a dropped script. The lab opens other files, and the editor must not insert their text. */
  #drop(event: DragEvent) {
    const file = event.dataTransfer?.files[0];
    if (!file) return;
    event.preventDefault();
    if (!/\.m?js$/i.test(file.name)) return;
    event.stopPropagation();
    this.app.look.openCode("code");
    void openCodeFile(this.app, file);
  }
}

/** Call it once the styles have loaded, because the workbench measures itself. */
export function defineWorkbench() {
  if (!customElements.get("netsplit-code")) customElements.define("netsplit-code", Workbench);
}

function stateOf(app: App) {
  if (app.code.running) return t("The code is running.");
  return isEdited(app) && !app.code.waits ? t("Edited since the last run.") : t("Ctrl+Enter");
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

/** Turns to the picture where it is not beside the code. An error is to be read in the code. */
function showPicture({ look, lab }: App) {
  if (lab?.programErrors().length !== 0) return look.openCode("code");
  // The next frame draws the result, which may lengthen the page.
  if (!isEmbed()) return void requestFrame(() => document.querySelector("main")?.scrollIntoView());
  if (innerWidth >= 960) return;
  document.querySelector<HTMLElement>(".embed-code")?.focus();
  look.closeCode();
}
