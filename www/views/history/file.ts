/** `<netsplit-history-file>`: reads a history file in chunks, judges it, and shows the result in a dialog. */

import type { Parts } from "../../app/app.ts";
import { manualLink, openDialog } from "../../app/elements/dialog.ts";
import { Part } from "../../app/elements/part.ts";
import type { Tools } from "../../app/wasm/instance.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unwrap } from "../../base/result.ts";
import { tracked } from "../../base/settled.ts";
import { refusal } from "../../base/words.ts";
import type { DataType, HistoryContents, HistoryFile, HistoryModel, HistoryReport } from "../../netsplit.js";
import { check, field, select } from "../../ui/fields.ts";
import { pictureButtons } from "../../ui/picture-buttons.ts";
import { findings } from "../imported-traces/open.ts";
import { Lanes } from "./lanes.ts";
import { drawVerdict, modelNames } from "./verdict.ts";

type App = Parts<"wasm" | "run" | "look">;

/** Chunk size in bytes. */
const CHUNK = 1 << 19;
/** Search budgets. The page does not respond during a search, so the first one is short. */
const STEPS = { first: 10_000_000, longer: 400_000_000 };

/** A stale read: sequentially consistent, but not linearizable. */
const EXAMPLE = `{:process 1, :type :invoke, :f :write, :value 1}
{:process 2, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :write, :value 1}
{:process 2, :type :ok, :f :read, :value 1}
{:process 3, :type :invoke, :f :write, :value 3}
{:process 1, :type :invoke, :f :write, :value 2}
{:process 3, :type :fail, :f :write, :value 3}
{:process 1, :type :ok, :f :write, :value 2}
{:process 3, :type :invoke, :f :write, :value 4}
{:process 2, :type :invoke, :f :read, :value nil}
{:process 2, :type :ok, :f :read, :value 1}
{:process 3, :type :info, :f :write, :value 4}
`;

const typeNames = (): Record<DataType | "keyed", string> => ({
  register: t("Register"),
  keyed: t("Key-value map"),
  counter: t("Counter"),
  queue: t("Queue"),
  set: t("Set of elements"),
  lock: t("Lock"),
  kafka: t("Kafka logs"),
});

const searchBlocks = () => t("The page does not respond during this search, which takes several seconds.");

const chunkAt = async (file: Blob, at: number) => new Uint8Array(await file.slice(at, at + CHUNK).arrayBuffer());

/** Resolves after the browser has shown pending changes. */
const painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));

export const isHistory = async (tools: Tools, file: Blob) => tools.isHistory(await chunkAt(file, 0));

export function openHistory(file: Blob, name: string) {
  openDialog(t("History: {file}", { file: name }), () => [new FileHistory(file, name)]);
}

export const openExampleHistory = () => openHistory(new Blob([EXAMPLE]), t("a stale read"));

class FileHistory extends Part<keyof App> {
  #model = select("model", [
    ...Object.entries(modelNames()),
    ["eventual", t("Eventual")],
    ["read-committed", t("Read committed")],
    ["read-uncommitted", t("Read uncommitted")],
    ["kafka", t("Kafka logs")],
  ]);
  #type = select("type", [["", t("Detect")], ...Object.entries(typeNames())]);
  #initial = h("input", { spellcheck: "false", autocapitalize: "off", autocomplete: "off", onchange: () => void this.#load() });
  #verdict = h("p", { class: "history-verdict", role: "status", tabindex: -1 });
  #progress = h("progress", { "aria-label": t("Reading the file…") });
  #longer = h(
    "div",
    { class: "history-longer", hidden: true },
    h("button", { type: "button", "aria-describedby": "search-blocks", onclick: () => this.#searchLonger() }, t("Search longer")),
    h("p", { id: "search-blocks", class: "muted" }, searchBlocks()),
  );
  #lanes = new Lanes();
  #save = h(
    "div",
    { hidden: true },
    pictureButtons(
      () => this.name.replace(/\.\w+$/, ""),
      () => this.#history?.still(this.#lanes.options),
    ),
  );
  #hiding = check("hide-answers", t("Hide the answers"));
  #byTime = check("by-time", t("Order by time"));
  #evidence = h("ul", { class: "history-evidence" });
  #causes = h("div");
  #findings = h("div");
  /** The history that is being read or shown. */
  #history: HistoryFile | null = null;
  #usable = false;
  /** The latest judgment of that history, with the budget of its search. */
  #judged: { report: HistoryReport; steps: number } | null = null;

  constructor(
    private readonly file: Blob,
    private readonly name: string,
  ) {
    super();
  }

  setUp() {
    this.#model.onchange = () => void this.#judge(STEPS.first);
    this.#type.onchange = () => void this.#load();
    this.#hiding.input.checked = this.app.look.hidesAnswers;
    this.#hiding.input.onchange = () => this.#drawJudgment();
    this.#byTime.label.hidden = true;
    this.#byTime.input.onchange = () => void this.#load();
    const fields = [
      field(t("Consistency model"), this.#model),
      field(t("Data type"), this.#type),
      field(t("Initial value"), this.#initial),
      this.#hiding.label,
      this.#byTime.label,
    ];
    this.append(h("div", { class: "history-fields" }, fields), this.#verdict, this.#progress, this.#longer, this.#lanes);
    this.append(
      this.#evidence,
      this.#causes,
      this.#findings,
      h(
        "div",
        { class: "history-end" },
        this.#save,
        h("p", { class: "manual" }, manualLink("reference/histories", t("History formats and models"))),
      ),
    );
    // The element cannot reach the App once it is removed.
    const { app } = this;
    this.closest("dialog")?.addEventListener("close", () => this.#release(app));
    void this.#load();
  }

  #release(app: App) {
    // If the lab has crashed, the memory is already gone.
    if (!app.run.failure) this.#history?.free();
    this.#history = null;
    this.#judged = null;
    this.#usable = false;
  }

  async #load() {
    this.#lanes.show(null);
    this.#save.hidden = true;
    this.#longer.hidden = true;
    for (const list of [this.#evidence, this.#causes, this.#findings]) list.replaceChildren();
    drawVerdict(this.#verdict, t("Reading the file…"));
    Object.assign(this.#progress, { hidden: false, max: this.file.size || 1, value: 0 });
    const contents = await tracked(this.#read()).catch(refusal);
    if (contents === null) return;
    this.#progress.hidden = true;
    if (typeof contents === "string") return drawVerdict(this.#verdict, contents);
    if (contents.findings.length > 0) this.#findings.append(findings(contents.findings));
    if (!contents.data_type) return drawVerdict(this.#verdict, t("This history cannot be checked."));
    this.#type.value ||= contents.data_type;
    if (contents.data_type === "kafka") this.#model.value = "kafka";
    this.#usable = true;
    await this.#judge(STEPS.first);
  }

  /** Null if the dialog was closed or another reading began. */
  async #read(): Promise<HistoryContents | null> {
    const tools = await this.app.wasm.loadTools();
    if (!tools || !this.isConnected) return null;
    this.#release(this.app);
    const keyed = this.#type.value === "keyed";
    const data_type = (keyed ? "register" : this.#type.value || null) as DataType | null;
    const initial = this.#initial.value.trim() || null;
    const history = unwrap(tools.beginHistory({ data_type, keyed, initial, by_time: this.#byTime.input.checked }));
    this.#history = history;
    for (let at = 0; at < this.file.size; at += CHUNK) {
      const chunk = await chunkAt(this.file, at);
      if (history !== this.#history) return null;
      if (!unwrap(history.push(chunk))) break;
      this.#progress.value = at;
    }
    return unwrap(history.finish());
  }

  #searchLonger() {
    this.#verdict.focus();
    void this.#judge(STEPS.longer);
  }

  async #judge(steps: number) {
    const history = this.#history;
    if (!history || !this.#usable) return;
    this.#longer.hidden = true;
    drawVerdict(this.#verdict, steps === STEPS.longer ? `${t("Checking…")} ${searchBlocks()}` : t("Checking…"));
    await tracked(painted());
    if (history !== this.#history) return;
    const report = unwrap(history.judge({ model: this.#model.value as HistoryModel, steps }));
    this.#judged = { report, steps };
    if (report.causes.some(({ code }) => code === "history-time-back")) this.#byTime.label.hidden = false;
    this.#drawJudgment();
  }

  #drawJudgment() {
    const history = this.#history;
    if (!history || !this.#judged) return;
    const { report, steps } = this.#judged;
    const isHidden = this.#hiding.input.checked;
    history.hideAnswers(isHidden);
    this.#evidence.hidden = this.#causes.hidden = isHidden;
    this.#longer.hidden = isHidden || steps === STEPS.longer || (!report.exhausted && report.minimal);
    const lines = [...report.sources, ...report.evidence].map(({ text }) => text);
    if (report.unlisted > 0) lines.push(t("{n} more {n|is|are} not listed.", { n: report.unlisted }));
    lines.push(...report.faults.map(({ text }) => text));
    if (!report.minimal) lines.push(t("Fewer operations may be enough to show the contradiction."));
    this.#evidence.replaceChildren(...lines.map((line) => h("li", null, line)));
    this.#causes.replaceChildren(...(report.causes.length > 0 ? [findings(report.causes)] : []));
    this.#lanes.show({
      view: { history: {} },
      paint: (canvas, options) => history.paint(canvas, options),
      page: (options) => history.page(options),
      hasEvidence: () => report.status === "violated",
    });
    drawVerdict(this.#verdict, isHidden ? (this.#lanes.question ?? "") : report);
    this.#save.hidden = false;
  }
}
customElements.define("netsplit-history-file", FileHistory);
