/** The verdicts on an imported log. Each line of evidence selects its event. */

import { html } from "lit-html";
import type { Parts } from "../../app/app.ts";
import type { OpenTrace } from "../../app/run/runs.ts";
import { Draft } from "../../base/draft.ts";
import { language, t } from "../../base/language.ts";
import type { PatternField, TraceCheckRow, TraceEventRow } from "../../netsplit.js";
import { fragment } from "../../ui/templates.ts";
import { selectEvent } from "./names.ts";

type App = Parts<"runs">;

/** Null if the trace has nothing to check. */
export function checks(app: App, trace: OpenTrace) {
  const judged = trace.file.verdict(trace.execution, trace.wording ?? {}, language());
  if (!judged) return null;
  const select = (n: number) => {
    trace.side = 0;
    selectEvent(app, n);
  };
  const line = ({ n, file, line, host, text }: TraceEventRow) => html`
    <li><button type="button" @click=${() => select(n)}><span class="muted"><bdi>${file}</bdi> ${t("Line")} ${line},
      <bdi>${host}</bdi></span> <bdi>${text}</bdi></button></li>`;
  const verdict = ({ status, title, text, evidence }: TraceCheckRow) => html`
    <li data-status=${status}>
      <p><strong>${title}.</strong> ${text}</p>
      ${evidence.length > 0 ? html`<ol class="events">${evidence.map(line)}</ol>` : null}
    </li>`;
  const { status, text, rows, needs_wording } = judged.verdict;
  const open = trace.wording !== undefined || (needs_wording && status === "unknown");
  const hasError = judged.fields.some(({ problem }) => problem?.weight === "error");
  return fragment(html`
    <p id="result-${++drawn}"><strong>${text}</strong></p>
    <ul class="findings foreign-checks">${folded(rows).map(verdict)}</ul>
    <details class="foreign-wording" ?open=${open}>
      <summary>${t("Your own wording")}</summary>
      ${wordingForm(app, trace, judged.fields)}
      ${trace.wording && html`<p>${hasError ? t("A pattern above has an error and was not used.") : text}</p>`}
    </details>`);
}

/** Joins the properties that are unknown for the same reason. */
function folded(rows: TraceCheckRow[]) {
  const joined: TraceCheckRow[] = [];
  for (const row of rows) {
    const last = joined.at(-1);
    if (row.status === "unknown" && row.evidence.length === 0 && last?.text === row.text) last.title += `. ${row.title}`;
    else joined.push({ ...row });
  }
  return joined;
}

/** Makes ids unique, because the stage and the panel both show the verdicts. */
let drawn = 0;

/** The fields for the user's patterns. The button keeps the focus, and is described by the new result. */
function wordingForm(app: App, trace: OpenTrace, fields: PatternField[]) {
  const draft = new Draft("log-wording");
  const type = ({ target }: { target: HTMLInputElement }) => draft.set(target.name, target.value);
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const values = new FormData(event.target as HTMLFormElement);
    trace.wording = Object.fromEntries(fields.map(({ key }) => [key, String(values.get(key))]));
    app.changed("look");
  };
  const field = ({ key: name, label, example, problem }: PatternField) => {
    const column = problem?.column ? html`<strong>${t("Column {column}:", { column: problem.column })}</strong> ` : null;
    return html`
      <label class="field">${label}<input name=${name} data-key=${name} .value=${trace.wording?.[name] ?? draft.texts[name] ?? ""}
        placeholder=${example} spellcheck="false" autocapitalize="off" autocomplete="off"
        aria-invalid=${problem?.weight === "error"} aria-describedby="${name}-${drawn} result-${drawn}"></label>
      <div id="${name}-${drawn}">
        ${problem && html`<p>${column}${problem.message} <span class="muted">${problem.hint}</span></p>`}
      </div>`;
  };
  return html`
    <form class="patterns" @submit=${submit} @input=${type}>
      <p>${t("Give a phrase or a regular expression for lines that were not understood.")}</p>
      ${fields.map(field)}
      <div class="row"><button type="submit" data-key="check"
        aria-describedby="result-${drawn} ${fields.map(({ key }) => `${key}-${drawn}`).join(" ")}">${t("Check again")}</button></div>
    </form>`;
}
