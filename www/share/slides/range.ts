/** The form that asks for a shorter range of a run with too many slides. */

import { html, type TemplateResult } from "lit-html";
import { live } from "lit-html/directives/live.js";
import { t } from "../../base/language.ts";
import type { Deck } from "../../netsplit.js";

export type Range = { from_us: number; to_us: number };

/** The lab makes no larger deck. */
export const SLIDES_MAX = 60;

/** The longest start of a deck that fits. It ends on a whole millisecond if it can. */
export function rangeThatFits({ from_us, to_us, moments_us }: Deck): Range {
  // The shorter range gets a last slide of its own.
  const last_us = (moments_us[SLIDES_MAX - 1] ?? to_us) - 1;
  const rounded_us = last_us - (last_us % 1000);
  return { from_us, to_us: rounded_us > from_us ? rounded_us : Math.max(last_us, from_us) };
}

/** Typing changes `range`. */
export function rangeForm(range: Range, apply: () => void): TemplateResult {
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    apply();
  };
  return html`
    <form @submit=${submit}>
      <div class="row slides-range">
        ${timeField(t("Earliest time (s)"), range, "from_us")}
        ${timeField(t("Latest time (s)"), range, "to_us")}
        <button type="submit">${t("Show the slides")}</button>
      </div>
    </form>`;
}

function timeField(label: string, range: Range, end: keyof Range): TemplateResult {
  const read = (event: Event) => {
    range[end] = Math.round((event.target as HTMLInputElement).valueAsNumber * 1e6);
  };
  return html`
    <label class="field">
      <span>${label}</span>
      <input type="number" required min="0" step="any" .valueAsNumber=${live(range[end] / 1e6)} @input=${read} />
    </label>`;
}
