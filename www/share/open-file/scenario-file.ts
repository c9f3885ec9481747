/** Opens and verifies a scenario file (TOML), or lists its errors and leaves the open run as it is. */

import type { Parts } from "../../app/app.ts";
import { manualLink, openDialog } from "../../app/elements/dialog.ts";
import { showFileNotice } from "../../app/elements/notice.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { textIn } from "../../base/text.ts";
import { whyUnreadable } from "../../base/unreadable.ts";
import { refusal } from "../../base/words.ts";
import type { ScenarioFile } from "../../netsplit.js";
import { findings } from "../../views/imported-traces/open.ts";

type App = Parts<"frames" | "wasm" | "run" | "look" | "address" | "runs">;

/** Maximum file size in bytes. */
const SIZE_MAX = 8 << 20;
/** Characters shown on each side of an error. */
const AROUND = 80;
/** The longest run that the page verifies. It does not respond meanwhile. */
const EVENTS_MAX = 300_000;

/** Mail programs and editors rename files, so the content counts too. */
export const isScenario = (name: string, head: string) =>
  /\.toml$/i.test(name) || (/^[ \t]*system\s*=\s*["']/m.test(head) && /^[ \t]*(\[+\s*plan\b|plan\s*[.=])/m.test(head));

export async function openScenario(app: App, file: File) {
  const read = await readScenarioFile(app, file);
  if (!read) return;
  const wrong = await app.runs.openPlan(read.plan, file.name);
  if (wrong !== null) return void refuse(`${file.name}: ${wrong}`);
  const verified = verifyLesson(app, file.name, read.text);
  showFileNotice(app, verified?.skipped ? unverified(app, file.name) : []);
}

/** Says how to verify a lesson that the page has not played. An exercise has its tests instead. */
export function unverified({ lab }: App, file: string) {
  if (lab?.exercise()) return [];
  const command = `npx --no -- netsplit-page verify ${file}`;
  return [t("The page does not verify files with code, a search or a very long run. Use: {command}", { command })];
}

/**
 * Plays a file as `netsplit verify` does, and lists its failed checks in a dialog.
 * @param anyway that dialog's button
 */
export function verifyLesson(app: App, file: string, text: string, anyway?: { label: string; run: () => unknown }) {
  const verified = app.wasm.tools?.verifyScenario(file, text, { max_events: EVENTS_MAX });
  if (!verified?.ok) return null;
  const { failures } = verified.value;
  if (failures.length === 0) return verified.value;
  const goOn = () => {
    dialog.close();
    anyway?.run();
  };
  const dialog = openDialog(t("{file} does not go as written", { file }), () => [
    h("p", null, t("The lab played it, and {n} {n|check|checks} failed.", { n: failures.length })),
    listed(failures, text),
    h("button", { type: "button", onclick: goOn }, anyway?.label ?? t("Use it anyway")),
    formatLink(),
  ]);
  return verified.value;
}

/** Returns the file's text and its plan with the lesson, or null after showing the file's errors. */
export async function readScenarioFile(app: App, file: File): Promise<{ plan: object; text: string } | null> {
  if (file.size > SIZE_MAX)
    return refuse(t("{file} is too large for a run. The limit is {n} MB.", { file: file.name, n: SIZE_MAX >> 20 }));
  const text = await textIn(file);
  if (typeof text !== "string") return refuse(whyUnreadable(file.name, text));
  const read = app.wasm.tools?.readScenario(file.name, text);
  if (!read) return null;
  if (!read.ok) return refuse(`${file.name}: ${refusal(read.error)}`);
  const { plan, diagnostics } = read.value;
  if (plan) return { plan, text };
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

const formatLink = () => h("p", { class: "manual" }, manualLink("scenario-format", t("Scenario format")));

function refuse(why: string, ...details: Node[]) {
  openDialog(t("This file cannot be opened"), () => [h("p", null, why), ...details, formatLink()]);
  return null;
}
