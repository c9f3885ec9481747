/** What the code has printed up to the cursor, and the errors that have halted it. */

import { html } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { time } from "../../base/words.ts";
import type { ProgramError } from "../../netsplit.js";
import { button } from "../../ui/templates.ts";
import { errorText, lineInEditor } from "./marks.ts";

type App = Parts<"run" | "look" | "code">;

/** The log of the selected server, or else of all: its number of lines, and the content of the Console tab. */
export function consoleOf(app: App) {
  const lab = app.run.need();
  const { selectedNode } = app.look;
  const name = selectedNode === null ? undefined : lab.node(selectedNode)?.name;
  const server = name && lab.programNode(name) ? name : undefined;
  const { lines, earlier } = lab.programLog(server);
  const counts = { n: lines.length + earlier, node: server ?? "" };
  const about = server
    ? t("{n} {n|line|lines} from console.log on {node} so far", counts)
    : t("{n} {n|line|lines} from console.log so far", counts);
  const content = () => html`
    <p class="code-log-about"><small>${about}</small> ${server ? button(t("Show all servers"), () => app.look.select(null), { class: "quiet" }) : null}</p>
    <div class="code-log" role="group" aria-label=${t("Console")} tabindex="0">
      <ol>${lines.map(({ at_us, node, text }) => html`<li><small>${time(at_us)}</small> <b>${node}</b> <span>${text}</span></li>`)}</ol>
      ${earlier > 0 ? html`<small>${t("Rewind to see earlier lines.")}</small>` : null}
    </div>`;
  return { lines: counts.n, content };
}

/**
 * The run's first error. It stays while the reader edits, and is there for errors without a line.
 * @param goTo moves the caret to a line
 */
export function errorLine(app: App, error: ProgramError, goTo: (line: number) => void) {
  const line = lineInEditor(app, error.line);
  return html`<p><b>${t("Last run:")}</b> ${errorText(error)}</p>
    ${line === null ? null : button(t("Go to line {n}", { n: line }), () => goTo(line), { class: "quiet" })}`;
}
