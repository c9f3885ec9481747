/** Opens saved runs, imported traces and histories. Errors include line and column. */

import type { App } from "../app/app.ts";
import { isHistory, openExampleHistory, openHistory } from "../history/file.ts";
import { openPatterns, openTrace } from "../traces/open.ts";
import { openDialog } from "../ui/dialog.ts";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { SIZE_MAX } from "./run-file.ts";

/** Bytes read to detect the file type. */
const HEAD = 1 << 16;

export function openFile(app: App, close: () => void) {
  const said = h("p", { role: "status" });
  const input = h("input", {
    type: "file",
    accept: ".json,.jsonl,.edn,.log,.txt,application/json,text/plain",
    class: "hidden",
    tabindex: -1,
    "aria-label": t("A saved run (JSON), or a trace or history from another program"),
    onchange: async () => {
      const file = input.files?.[0];
      input.value = "";
      if (!file) return;
      if (await isHistory(app, file)) {
        close();
        return openHistory(file, file.name);
      }
      if (!(await isRun(file))) {
        close();
        return void openTrace(app, file, file.name);
      }
      const wrong = await openRun(app, file);
      if (wrong === null) close();
      else said.replaceChildren(...wrong);
    },
  });
  const paste = () => {
    close();
    openPatterns(app, null);
  };
  const example = () => {
    close();
    openExampleHistory();
  };
  return h(
    "div",
    { class: "open-file" },
    h("button", { type: "button", onclick: () => input.click() }, t("Open a file…")),
    h("button", { type: "button", class: "quiet", onclick: paste }, t("Paste a trace…")),
    h("button", { type: "button", class: "quiet", onclick: example }, t("Check an example history")),
    input,
    said,
  );
}

/** Opens a file that was dropped on the page. */
export async function openDropped(app: App, file: File) {
  for (const dialog of document.querySelectorAll("dialog")) dialog.close();
  if (await isHistory(app, file)) return openHistory(file, file.name);
  if (!(await isRun(file))) return void openTrace(app, file, file.name);
  const wrong = await openRun(app, file);
  if (wrong !== null) openDialog(t("This file cannot be opened"), () => [h("p", null, ...wrong)]);
}

/** A run is one JSON object in UTF-8; traces begin with a pattern, or have an object in each line. */
async function isRun(file: File) {
  const head = (await file.slice(0, HEAD).text()).trimStart();
  if (!head.startsWith("{") || head.includes("(?<") || head.includes("\0")) return false;
  const [line = ""] = head.split(/[\r\n]/, 1);
  return !/^\{.*"(host|netsplit-trace)"\s*:/.test(line);
}

/** Returns the error message, if any. */
async function openRun(app: App, file: File): Promise<(Node | string)[] | null> {
  if (file.size > SIZE_MAX)
    return [t("{file} is too large for a run. The limit is {n} MB.", { file: file.name, n: SIZE_MAX >> 20 })];
  const text = await file.text();
  let plan: unknown;
  try {
    plan = JSON.parse(text);
  } catch (error) {
    return [...place(file.name, text, error)];
  }
  if (typeof plan !== "object" || plan === null || Array.isArray(plan))
    return [t("{file} is not a saved run: expected a JSON object.", { file: file.name })];
  const wrong = await app.runs.openPlan(plan, file.name);
  return wrong === null ? null : [`${file.name}: ${wrong}`];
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

export function listenToDrops(app: App) {
  addEventListener("dragover", (event) => {
    if (!event.dataTransfer || ![...event.dataTransfer.items].some((item) => item.kind === "file")) return;
    event.preventDefault();
    event.dataTransfer.dropEffect = "copy";
  });
  addEventListener("drop", (event) => {
    const file = event.dataTransfer?.files[0];
    if (!file) return;
    event.preventDefault();
    void openDropped(app, file);
  });
}
