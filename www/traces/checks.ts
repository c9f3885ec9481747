/** The verdicts on an imported log. Each line of evidence selects its event. */

import { html } from "lit-html";
import type { App } from "../app/app.ts";
import type { OpenTrace } from "../app/runs.ts";
import type { TraceCheckRow, TraceEventRow } from "../netsplit.js";
import { language, t } from "../ui/language.ts";
import { fragment } from "../ui/templates.ts";
import { selectEvent } from "./names.ts";

/** Null if the trace has nothing to check. */
export function checks(app: App, trace: OpenTrace) {
  const rows = trace.file.checks(trace.execution, language());
  if (rows.length === 0) return null;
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
  return fragment(html`<ul class="findings foreign-checks">${rows.map(verdict)}</ul>`);
}
