/** Opens scenario files, saved runs, program files, exported progress, imported traces and histories. Errors include line and column. */

import type { Parts } from "../../app/app.ts";
import { openDialog } from "../../app/elements/dialog.ts";
import { isProgress } from "../../app/progress/progress-file.ts";
import { showRecording } from "../../app/run/recording.ts";
import type { Tools } from "../../app/wasm/instance.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { SIZE_MAX } from "../../base/run-file.ts";
import { tracked } from "../../base/settled.ts";
import { preview, textIn } from "../../base/text.ts";
import { whyUnreadable } from "../../base/unreadable.ts";
import { isHistory, openExampleHistory, openHistory } from "../../views/history/file.ts";
import { openPatterns, openTrace } from "../../views/imported-traces/open.ts";
import { programFiles } from "../../views/on-demand.ts";
import { askForLink } from "./open-link.ts";
import { importProgress } from "./progress-transfer.ts";
import { isScenario, openScenario } from "./scenario-file.ts";
import { unpack } from "./unpack.ts";

type App = Parts<"frames" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "address" | "runs" | "code">;

/** Bytes read to detect the file type. */
const HEAD = 1 << 16;

export function openFile(app: App, close: () => void) {
  const said = h("p", { role: "status" });
  const input = h("input", {
    type: "file",
    multiple: true,
    accept: ".toml,.json,.jsonl,.edn,.log,.txt,.gz,.wasm,application/json,text/plain",
    class: "hidden",
    tabindex: -1,
    "aria-label": t("A scenario (TOML), a saved run (JSON), or a trace or history from another program"),
    onchange: async () => {
      const files = [...(input.files ?? [])];
      input.value = "";
      said.replaceChildren(...((await tracked(openFiles(app, files, close))) ?? []));
    },
  });
  const paste = async () => {
    if (!(await app.wasm.loadTools())) return;
    close();
    openPatterns(app, null);
  };
  const example = async () => {
    if (!(await app.wasm.loadTools())) return;
    close();
    openExampleHistory();
  };
  return h(
    "div",
    { class: "open-file" },
    h("button", { type: "button", onclick: () => input.click() }, t("Open a file…")),
    h("button", { type: "button", class: "quiet", onclick: askForLink }, t("Open a link…")),
    h("button", { type: "button", class: "quiet", onclick: paste }, t("Paste a trace…")),
    h("button", { type: "button", class: "quiet", onclick: example }, t("Check an example history")),
    input,
    said,
  );
}

export async function openDropped(app: App, files: File[]) {
  for (const dialog of document.querySelectorAll("dialog")) dialog.close();
  const wrong = await tracked(openFiles(app, files, () => {}));
  if (wrong !== null) openDialog(t("This file cannot be opened"), () => [h("p", null, ...wrong)]);
}

/**
 * Opens one file of any kind, or several logs of one execution.
 * @param close closes the caller's dialog; not called if there is a message for it to show
 * @returns that message, or null
 */
async function openFiles(app: App, chosen: File[], close: () => void): Promise<(Node | string)[] | null> {
  const program = chosen.find(({ name }) => /\.wasm$/i.test(name));
  if (program) return chosen.length > 1 ? [openAlone(program)] : openProgram(program, close);
  const files: File[] = [];
  for (const each of chosen) {
    const unpacked = await unpack(each);
    if (typeof unpacked === "string") return [unpacked];
    files.push(unpacked);
  }
  const [file] = files;
  const tools = file && (await app.wasm.loadTools());
  if (!file || !tools) return null;
  const kinds = await Promise.all(files.map((each) => kindOf(tools, each)));
  const single = files.find((_, n) => kinds[n] !== "trace");
  if (single && files.length > 1) return [openAlone(single)];
  const [kind] = kinds;
  if (kind === "progress") return importProgress(app, file).then(() => null);
  const wrong = kind === "run" ? await openRun(app, file) : null;
  if (wrong !== null) return wrong;
  close();
  if (kind === "scenario") await openScenario(app, file);
  if (kind === "history") openHistory(file, file.name);
  if (kind === "trace") void openTrace(app, files, files.map(({ name }) => name).join(", "));
  return null;
}

const openAlone = ({ name }: File) => t("Only logs can be opened together. Open {file} by itself.", { file: name });

async function openProgram(file: File, close: () => void) {
  const files = (await programFiles.need())?.followFiles();
  const refusal = await files?.open(file, close);
  return refusal ? [refusal] : null;
}

async function kindOf(tools: Tools, file: File) {
  const head = preview(new Uint8Array(await file.slice(0, HEAD).arrayBuffer()));
  if (isProgress(head)) return "progress";
  const history = await isHistory(tools, file);
  if (isScenario(file.name, head)) return "scenario";
  if (history) return "history";
  return isRun(head) ? "run" : "trace";
}

/** A run is a single JSON object with keys of a plan and no keys of a trace. It may be damaged, so it is not parsed here. */
function isRun(head: string) {
  const isOneObject = /^\s*\{/.test(head) && !/\}\s*\{\s*"/.test(head);
  const isTrace = /"(host|spans|netsplit-trace|trace_?id)"\s*:/i.test(head);
  return isOneObject && /"(system|seed|behaviour)"\s*:/.test(head) && !isTrace;
}

/** Returns the error message, if any. */
async function openRun(app: App, file: File): Promise<(Node | string)[] | null> {
  if (file.size > SIZE_MAX)
    return [t("{file} is too large for a run. The limit is {n} MB.", { file: file.name, n: SIZE_MAX >> 20 })];
  const text = await textIn(file);
  if (typeof text !== "string") return [whyUnreadable(file.name, text)];
  let plan: object;
  try {
    plan = JSON.parse(text);
  } catch (error) {
    return [...place(file.name, text, error)];
  }
  const wrong = await app.runs.openPlan(plan, file.name);
  if (wrong !== null) return [`${file.name}: ${wrong}`];
  if (app.run.recording) void tracked(showRecording(app));
  await showSavedActions(app, file.name);
  return null;
}

/** The position of a JSON syntax error, if the browser reports one. */
function place(name: string, text: string, error: unknown) {
  const message = error instanceof Error ? error.message : String(error);
  const [, offset] = /position (\d+)/.exec(message) ?? [];
  const [, line, column] = /line (\d+) column (\d+)/.exec(message) ?? [];
  const ends = /end of (JSON|data)|unterminated/i.test(message) && !offset;
  const before = text.slice(0, offset === undefined ? (ends ? text.length : 0) : Number(offset)).split("\n");
  const at =
    line && column ? [Number(line), Number(column)] : offset || ends ? [before.length, (before.at(-1)?.length ?? 0) + 1] : null;
  if (!at) return [t("{file} is not JSON: {why}", { file: name, why: message })];
  const [row = 1, col = 1] = at;
  const shown = (text.split("\n")[row - 1] ?? "").slice(Math.max(0, col - 40), col + 40);
  return [t("{file} is not JSON: line {row}, column {col}: ", { file: name, row, col }), h("code", null, shown), `. ${message}`];
}

/** Plays a saved run up to its last action, so that the time bar has all of them. */
async function showSavedActions({ run, actions, time, caption }: App, file: string) {
  const [{ lab }, last] = [run, actions.doneUntil(Infinity).at(-1)];
  if (!last || run.awaitsRun) return;
  await time.seekTime(last.at_us);
  if (lab === run.lab) caption.say(t("Opened {file} at its last action.", { file }));
}
