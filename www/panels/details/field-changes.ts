/** The part of Inspect that lists the changes of a field that a server shows, with a jump to each. */

import { html, nothing } from "lit-html";
import { live } from "lit-html/directives/live.js";
import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { count, time } from "../../base/words.ts";
import type { FieldChangeRow } from "../../netsplit.js";

type App = Parts<"run" | "time">;

/** The chosen field stays while the reader compares servers. */
let chosen = "";
/** A change on the page that the reader has turned to. It counts until the server, the field or the cursor's change is another. */
let turned = { of: "", index: 0 };

/**
 * @param id the server's shape
 * @param names those of its shown fields, at least one
 * @param redraw draws Inspect again
 */
export function fieldChanges(app: App, id: string, names: string[], redraw: () => void) {
  const lab = app.run.need();
  const field = chosen && lab.fieldChanges(id, chosen).total > 0 ? chosen : (names[0] ?? "");
  const atCursor = lab.fieldChanges(id, field);
  const of = JSON.stringify([id, field, atCursor.passed]);
  const { changes, earlier, total, passed } = turned.of === of ? lab.fieldChanges(id, field, turned.index) : atCursor;

  function choose({ target }: Event) {
    chosen = (target as HTMLSelectElement).value;
    redraw();
  }

  function turnButton(label: string, index: number) {
    const exists = index >= 0 && index < total;
    const turn = () => {
      if (exists) turned = { of, index };
      redraw();
    };
    return html`<button type="button" aria-disabled=${!exists} @click=${turn}>${label}</button>`;
  }

  function item({ at_us, event_n, value }: FieldChangeRow, n: number) {
    const jump = () => void (event_n === null ? app.time.seekTime(at_us) : app.time.lookUp(event_n + 1));
    return html`<li>
      <button type="button" class="quiet" aria-current=${earlier + n + 1 === passed ? "true" : nothing} @click=${jump}>
        <span>${time(at_us)}</span> ${value ? html`<code class="program-value">${value}</code>` : t("not shown")}
      </button>
    </li>`;
  }

  const option = (name: string) => html`<option value=${name} .selected=${live(name === field)}>${name}</option>`;
  const range = { from: count(earlier + 1), to: count(earlier + changes.length), all: count(total) };
  return html`<div class="field-changes">
    <h4><label>${t("Changes of")} <select @change=${choose}>${[...new Set([...names, field])].map(option)}</select></label></h4>
    ${
      total > changes.length
        ? html`<p class="row">
            ${turnButton(t("Earlier"), earlier - 1)} ${turnButton(t("Later"), earlier + changes.length)}
            <span class="muted">${t("{from} to {to} of {all}", range)}</span>
          </p>`
        : null
    }
    <ol>${changes.map(item)}</ol>
  </div>`;
}
