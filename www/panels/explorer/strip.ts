/**
 * `<netsplit-found-steps>`: the cursor's place among the steps of a search's result. Many steps share one instant, so the time bar
 * cannot show them.
 */

import { html, nothing, render } from "lit-html";
import { guard } from "lit-html/directives/guard.js";
import { Part } from "../../app/elements/part.ts";
import type { Explorer } from "../../app/explorer/explorer.ts";
import { t } from "../../base/language.ts";
import { icon } from "../../ui/icons.ts";

/** The greatest number of steps that get a mark each. */
const MARKS_MAX = 12;

class FoundSteps extends Part<"runs" | "explorer"> {
  setUp() {
    this.hidden = true;
    this.on(["open", "moment", "search"], () => this.#draw(), { slow: true });
  }

  #draw() {
    const { explorer, runs } = this.app;
    const { place, finding } = explorer;
    this.hidden = !place || place.all === 0 || runs.trace !== null;
    if (!place || !finding) return;
    const { n, all, isExact } = place;
    const move = (label: string, name: "back" | "forward", to: number) => html`
      <button type="button" class="quiet" aria-label=${label} title=${label} aria-disabled=${to < 1 || to > all}
        @click=${() => to >= 1 && to <= all && explorer.show(to)}>${guard([], () => icon(name))}</button>`;
    // The two arrows and the panel's list serve the keyboard.
    const mark = ({ text }: { text: string }, index: number) => html`
      <button type="button" tabindex="-1" title=${text} aria-label=${t("Step {n}", { n: index + 1 })}
        aria-current=${isExact && n === index + 1 ? "step" : nothing} @click=${() => explorer.show(index + 1)}>
        <b class="step-number">${index + 1}</b>
      </button>`;
    const name = finding.property ? t("Counterexample") : t("Example");
    render(
      html`
        <p>${name}: ${placeInWords(place)}</p>
        ${move(t("Previous step"), "back", n - Number(isExact))}
        <div ?data-violated=${finding.property !== null}>${all <= MARKS_MAX ? finding.steps.map(mark) : null}</div>
        ${move(t("Next step"), "forward", n + 1)}`,
      this,
    );
  }
}
customElements.define("netsplit-found-steps", FoundSteps);

function placeInWords({ n, all, isExact }: NonNullable<Explorer["place"]>) {
  if (n === 0) return t("before step 1");
  return isExact ? t("step {n} of {all}", { n, all }) : t("after step {n} of {all}", { n, all });
}
