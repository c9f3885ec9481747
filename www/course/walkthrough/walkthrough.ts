/**
 * `<netsplit-walkthrough>`: the text of the current stop, Back, Next and *Break it here*, below the picture. The lab marks the stop's
 * subjects. While the run is on its route, `walkthrough.css` hides the lab's other controls.
 */

import { html, nothing, render } from "lit-html";
import { openDialog } from "../../app/elements/dialog.ts";
import { Part } from "../../app/elements/part.ts";
import { whereNext } from "../../app/progress/next.ts";
import { onProgress } from "../../app/progress/progress.ts";
import { redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { ScenarioText, Walkthrough } from "../../netsplit.js";
import { mayTakeOver, reopen, takeOver } from "../../panels/playground/take-over.ts";
import { tighten } from "../../ui/fit.ts";
import { openMenu } from "../../ui/menu.ts";
import { button, fragment } from "../../ui/templates.ts";
import { leftOut } from "../story/incident.ts";
import { nextLink, related } from "../story/onward.ts";

/** More stops than this are shown only as a count. */
const DOTS_MAX = 30;

const headingsOf = ({ steps }: ScenarioText) => [t("The problem"), ...steps];
const leftText = () => t("This run has left the walkthrough, so its texts no longer apply.");

/** The first sentence, and the rest. An abbreviation such as "e.g." or "z. B." does not end a sentence. */
function sentencesOf(text: string) {
  const end = text.search(/(?<!(e\.g|i\.e|\b[zd]|z\. B|d\. h)\.)(?<=[.?]) /);
  return end < 0 ? [text] : [text.slice(0, end), text.slice(end + 1)];
}

class WalkthroughPart extends Part<
  | "settings"
  | "wasm"
  | "run"
  | "caption"
  | "time"
  | "actions"
  | "walk"
  | "presenter"
  | "look"
  | "runs"
  | "navigation"
  | "searchLesson"
> {
  /** The glossary adds its links to this element, so no template may own its content. */
  #text = Object.assign(document.createElement("div"), { className: "walk-text" });
  #steering = Object.assign(document.createElement("div"), { className: "walk-steering" });
  /** The view that the walkthrough last asked for. A view from the address stays until that changes. */
  #view = "";
  /** The number of actions that the run had at the previous look. */
  #knownActions = 0;

  setUp() {
    const { app } = this;
    app.walk.reopen = () => reopen(app);
    this.setAttribute("aria-labelledby", "walk-title");
    this.on(["open"], () => this.#opened());
    this.on(["moment"], () => this.#draw(), { slow: true });
    this.on(["branches", "caption", "settings", "panel"], () => this.#draw());
    this.on(["branches"], () => this.#followAction());
    this.onWindow("resize", () => this.#fit());
    this.whileConnected(() => onProgress(() => this.#draw()));
    this.#opened();
    // The control that led here has left the page.
    const isFocusLost = document.activeElement?.matches("body, [hidden] *") && navigator.userActivation?.isActive;
    if (isFocusLost && document.hasFocus()) this.querySelector("h2")?.focus();
  }

  #opened() {
    const { run, look, actions } = this.app;
    this.#view = run.hasNoAddress ? look.view : (run.scenario?.view ?? "");
    this.#knownActions = actions.doneUntil(Infinity).length;
    this.#draw();
  }

  /** An action in the picture counts as *Break it here*. A host page that acts expects its run to stay. */
  #followAction() {
    const { walk, run, actions } = this.app;
    if (!walk.place || run.busy) return;
    const count = actions.doneUntil(Infinity).length;
    const isNew = count !== this.#knownActions || (run.playing && !run.provenance);
    this.#knownActions = count;
    if (isNew && walk.place.off_route && !actions.isLatestByHost && mayTakeOver(this.app)) void takeOver(this.app);
  }

  #draw() {
    const { walk, run, caption, time, presenter } = this.app;
    const { place } = walk;
    if (!place || !run.scenario) return;
    const isUnderWay = run.playing && time.watched !== null && !place.off_route;
    const shown = Math.min(place.stop + Number(isUnderWay), place.stops_us.length - 1);
    // Such as the refusal of an action.
    const hasMessage = !caption.current.event && !["", place.text].includes(caption.current.text);
    this.toggleAttribute("data-guided", !place.off_route && presenter.mayPerform);
    this.toggleAttribute("data-telling", isUnderWay || (place.text !== null && !hasMessage));
    this.#followView(place, shown);
    this.#drawSteering(run.scenario, place);
    render(this.#template(run.scenario, place, shown, isUnderWay), this);
    if (isUnderWay) this.#drawText(headingsOf(run.scenario)[shown] ?? "", "passing");
    else if (place.off_route) this.#drawText(leftText(), "aside");
    else if (place.text === null) this.#drawText(t("The run is not at a stop. Back and Next lead to one."), "aside");
    else this.#drawText(place.text, "stop");
  }

  #template(scenario: ScenarioText, place: Walkthrough, shown: number, isUnderWay: boolean) {
    const progress = t("{n} of {all}", { n: shown + 1, all: place.stops_us.length });
    const dots = place.stops_us.map((_, stop) => html`<i ?data-current=${stop === shown}></i>`);
    const said = place.text && !isUnderWay ? `${progress}: ${place.text}` : "";
    const isOver = place.stop === scenario.steps.length && !place.off_route;
    return html`
      <h2 id="walk-title" class="hidden" tabindex="-1">${scenario.title}</h2>
      ${this.#text}
      <div class="walk-bar">
        <button type="button" class="walk-place" aria-haspopup="menu" aria-label="${progress}: ${t("All stops")}"
          @click=${(event: Event) => this.#offerStops(scenario, shown, event)}>
          <span class="walk-dots">${dots.length <= DOTS_MAX ? dots : nothing}</span>${progress}
        </button>
        ${this.#steering}
        <div class="walk-other">
          ${isOver ? button(t("Summary"), () => this.#summarize(scenario), { class: "quiet" }) : this.#algorithmButton(place)}
          ${mayTakeOver(this.app) ? button(t("Break it here"), () => takeOver(this.app), { key: "break" }) : nothing}
        </div>
      </div>
      <p role="status" class="hidden">${place.off_route ? leftText() : said}</p>`;
  }

  /** The row with *Details* is hidden here. At the first stop, nothing has been decided yet. */
  #algorithmButton({ stop }: Walkthrough) {
    const { lab, look } = this.app;
    if (stop === 0 || !lab?.hasAlgorithm() || this.closest("[data-embed]")) return nothing;
    const isOpen = look.tab === "algorithm";
    return html`<button type="button" class="quiet" data-key="algorithm" aria-expanded=${isOpen}
      @click=${() => look.openPanel(isOpen ? null : "algorithm")}>${t("Why?")}</button>`;
  }

  #followView({ views, off_route }: Walkthrough, shown: number) {
    const view = views[shown];
    if (!view || off_route || view === this.#view) return;
    this.#view = view;
    this.app.look.setView(view);
  }

  #drawText(text: string, kind: "stop" | "passing" | "aside") {
    this.#text.dataset.kind = kind;
    const paragraph = (sentence: string) => fragment(html`<p ?data-terms=${kind === "stop"}>${unbroken(sentence)}</p>`);
    if (redraw(this.#text, text, () => sentencesOf(text).map(paragraph))) this.#fit();
  }

  /** A long text gets smaller type before it takes room from the picture. */
  #fit() {
    tighten(this.#text, () => this.#text.offsetHeight > Number.parseFloat(getComputedStyle(this.#text).minHeight) + 1);
  }

  /** `redraw` keeps the focus when Next turns from a button into a link. */
  #drawSteering(scenario: ScenarioText, place: Walkthrough) {
    const { walk, run } = this.app;
    const hasPrevious = walk.has(walk.previous);
    const hasNext = walk.has(place.stop + 1);
    const back = html`<button type="button" data-key="back" aria-disabled=${!hasPrevious} aria-keyshortcuts="ArrowLeft"
      @click=${() => walk.back()}>${t("Back")}</button>`;
    redraw(this.#steering, [hasPrevious, hasNext || whereNext(this.app), place.off_route && place.stop, run.n], () => [
      fragment([place.off_route ? null : back, this.#mainControl(scenario, place, hasNext)]),
    ]);
  }

  /** Next, the way back to the route, or the link to what follows the last stop. */
  #mainControl(scenario: ScenarioText, { off_route, stop }: Walkthrough, hasNext: boolean) {
    const forward = () => this.app.walk.forward();
    if (off_route) return button(t("Return to stop {n}", { n: stop + 1 }), forward, { class: "primary", key: "next" });
    const link = stop === scenario.steps.length && nextLink(this.app, scenario);
    if (!link)
      return html`<button type="button" class="primary" data-key="next" aria-disabled=${!hasNext} aria-keyshortcuts="ArrowRight"
        @click=${forward}>${t("Next")}</button>`;
    link.title = link.textContent ?? "";
    link.textContent = t("Next lesson");
    link.classList.add("primary");
    return link;
  }

  #offerStops(scenario: ScenarioText, shown: number, { currentTarget }: Event) {
    const { walk } = this.app;
    const items = headingsOf(scenario).map((heading, stop) => ({
      label: `${stop + 1}. ${heading}`,
      ...(stop === shown && { note: t("Current#scenario") }),
      disabled: !walk.has(stop),
      run: () => void walk.goTo(stop),
    }));
    openMenu(t("All stops"), items, currentTarget as Element);
  }

  #summarize(scenario: ScenarioText) {
    const parts = this.app.lab?.lessonParts();
    if (!parts) return;
    const content = html`<p><b>${unbroken(parts.takeaway)}</b></p>${leftOut(parts) || nothing}${related(this.app, scenario)}`;
    openDialog(scenario.title, () => content);
  }
}
customElements.define("netsplit-walkthrough", WalkthroughPart);
