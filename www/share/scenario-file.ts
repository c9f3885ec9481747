/** Opens a scenario file (TOML), or lists its errors and leaves the open run as it is. */

import type { App } from "../app/app.ts";
import type { ScenarioFile } from "../netsplit.js";
import { findings } from "../traces/open.ts";
import { manualLink, openDialog } from "../ui/dialog.ts";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { showFileNotice } from "../ui/notice.ts";
import { refusal } from "../ui/words.ts";
import { textIn } from "./run-file.ts";

/** Maximum file size in bytes. */
const SIZE_MAX = 8 << 20;
/** Characters shown on each side of an error. */
const AROUND = 80;

/** Mail programs and editors rename files, so the content counts too. */
export const isScenario = (name: string, head: string) =>
  /\.toml$/i.test(name) || (/^[ \t]*system\s*=\s*["']/m.test(head) && /^[ \t]*(\[+\s*plan\b|plan\s*[.=])/m.test(head));

export async function openScenario(app: App, file: File) {
  const plan = await readScenarioFile(app, file);
  if (!plan) return;
  const wrong = await app.runs.openPlan(plan, file.name);
  if (wrong === null) showFileNotice(app);
  else refuse(`${file.name}: ${wrong}`);
}

/** Returns the file's plan with its lesson, or null after showing the file's errors. */
export async function readScenarioFile(app: App, file: File): Promise<object | null> {
  if (file.size > SIZE_MAX)
    return refuse(t("{file} is too large for a run. The limit is {n} MB.", { file: file.name, n: SIZE_MAX >> 20 }));
  const text = await textIn(file);
  const read = app.wasm.tools?.readScenario(file.name, text);
  if (!read) return null;
  if (!read.ok) return refuse(`${file.name}: ${refusal(read.error)}`);
  const { plan, diagnostics } = read.value;
  if (plan) return plan;
  const summary = t("The scenario file {file} has {n} {n|error|errors}.", { file: file.name, n: diagnostics.length });
  return refuse(summary, listed(diagnostics, text));
}

function listed(diagnostics: ScenarioFile["diagnostics"], text: string) {
  const lines = text.split(/\r\n?|\n/);
  return findings(
    diagnostics.map(({ place: { line, column }, message, hint }) => {
      const excerpt = (lines[line - 1] ?? "").slice(Math.max(0, column - AROUND), column + AROUND);
      return { weight: "error", code: "bad-scenario", line, column, message, hint, excerpt };
    }),
  );
}

function refuse(why: string, ...details: Node[]) {
  openDialog(t("This file cannot be opened"), () => [
    h("p", null, why),
    ...details,
    h("p", { class: "manual" }, manualLink("scenario-format", t("Scenario format"))),
  ]);
  return null;
}
