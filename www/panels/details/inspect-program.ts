/** The parts of Inspect for a run with a program. Everything that the code has written is shown as text. */

import { html } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { time } from "../../base/words.ts";
import type { ProgramLog, ProgramLogLine } from "../../netsplit.js";
import { button, fieldList } from "../../ui/templates.ts";
import { fieldChanges } from "./field-changes.ts";

type App = Parts<"run" | "look" | "code" | "time">;

/** The number of characters shown of one value. */
const LENGTH_MAX = 4000;
const LOG_LINES = 30;

const value = (text: string) =>
  html`<code class="program-value">${text.length > LENGTH_MAX ? `${text.slice(0, LENGTH_MAX)}…` : text}</code>`;

const section = (title: string, content: unknown) =>
  html`<h4>${title}</h4>${content || html`<p class="muted">${t("Nothing yet.")}</p>`}`;

const toCode = (app: App, label: string) => html`<p class="row">${button(label, () => app.code.reveal())}</p>`;

const logLines = (lines: ProgramLogLine[]) =>
  lines.length > 0 && fieldList(lines.map(({ at_us, text }) => [time(at_us), value(text)]));

/** A recording has no Console tab, so Inspect shows all the lines that the lab gives. */
const recordedLog = ({ lines, earlier }: ProgramLog) => [
  section(t("Log, newest first"), logLines(lines.toReversed())),
  earlier > 0 ? html`<p class="muted">${t("Rewind to see earlier lines.")}</p>` : null,
];

/** A server's error, shown fields with their changes, disk and log; null for a node without code. */
export function programNode(app: App, id: string, redraw: () => void) {
  const lab = app.run.need();
  const node = lab.programNode(id);
  if (!node) return null;
  if (app.run.recording) return recordedLog(lab.programLog(id));
  const { error, shown, disk, earlier_records } = node;
  const lines = lab.programLog(id).lines.slice(-LOG_LINES);
  return [
    error && html`<p>${error.text}</p>`,
    error?.line ? toCode(app, t("Show line {n}", { n: error.line })) : null,
    section(t("Shown fields"), shown.length > 0 && fieldList(shown.map((field) => [value(field.name), value(field.value)]))),
    shown.length > 0
      ? fieldChanges(
          app,
          id,
          shown.map(({ name }) => name),
          redraw,
        )
      : null,
    section(t("On disk"), disk !== null && value(disk)),
    earlier_records > 0
      ? html`<p class="muted">${t("The disk also has {n} earlier {n|record|records}.", { n: earlier_records })}</p>`
      : null,
    section(t("Latest log lines"), logLines(lines)),
  ];
}

/** The body of the selected message, also after its delivery or loss. */
export function programMessage(app: App) {
  const message = app.run.need().programMessage(app.look.selected ?? "");
  if (!message) return null;
  const { body, line } = message;
  return [section(t("Body"), value(body)), line === null ? null : toCode(app, t("Show line {n}, which sent it", { n: line }))];
}
