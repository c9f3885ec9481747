/** `<netsplit-famous-failures>`: a playground's famous failures. One press shows a failure, and another one its remedy. */

import { html, nothing, render } from "lit-html";
import { guard } from "lit-html/directives/guard.js";
import { linkTo } from "../../app/address/address.ts";
import { Part } from "../../app/elements/part.ts";
import { famousFailureOf } from "../../app/run/famous-failure.ts";
import { playFamousFailure } from "../../app/run/run-again.ts";
import { language, t } from "../../base/language.ts";
import { requestFrame } from "../../base/settled.ts";
import { unbroken } from "../../base/words.ts";
import type { FamousFailure, Lab, Lang } from "../../netsplit.js";
import { icon } from "../../ui/icons.ts";
import { Showing } from "./showing.ts";

type State = {
  system: string;
  /** The index of the famous failure that the run came from, or `NONE`. */
  chosen: number;
  showing: Showing | null;
  /** The result of that famous failure: first without its remedy and then, if the run has it, with it. */
  results: string[];
  /** Whether the run has reached that result at the cursor. */
  hasEnded: boolean;
  /** The lab that all this describes. */
  lab: Lab | null;
  /** The language of the results and of the famous failure that is showing. */
  language: Lang;
};

const NONE = -1;

const emptyState = (): State => ({
  system: "",
  chosen: NONE,
  showing: null,
  results: [],
  hasEnded: false,
  lab: null,
  language: language(),
});

/** This outlives the element, which a change of language replaces. */
let state = emptyState();

function forgetUnlessShown() {
  if (document.querySelector("netsplit-famous-failures")) return;
  state.showing?.leave();
  state = emptyState();
}

export class FamousFailures extends Part<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson"
> {
  /** The chosen failure's question, result and remedy, for where the list is out of sight. */
  readonly banner = Object.assign(document.createElement("div"), { className: "failure-banner" });

  setUp() {
    this.on(["open"], () => this.#opened());
    this.on(["moment"], () => this.#follow());
    this.on(["look", "caption"], () => this.#draw());
    this.#opened();
  }

  tearDown() {
    queueMicrotask(forgetUnlessShown);
  }

  #opened() {
    const system = this.app.run.playground?.system ?? "";
    if (system !== state.system) this.#choose(NONE);
    state.system = system;
    if (state.language !== language()) this.#translate();
    this.#follow();
    this.#draw();
  }

  /** Takes up the famous failure that the open run came from, be it by a press, an address, a link or a reload. */
  #adopt(lab: Lab) {
    const all = this.app.run.playground?.famous_failures ?? [];
    this.#choose(all.findIndex(({ id }) => id === lab.origin()?.film));
    state.lab = lab;
    const computed = this.#readFamousFailure();
    if (computed && lab.famousFailurePhase() && lab.cursor().at_us <= computed.end_us)
      state.showing = new Showing(this.app, computed);
    this.#draw();
  }

  /** Notes the results of the famous failure with which the run opened, and returns its computed run. */
  #readFamousFailure() {
    const famousFailure = this.app.run.playground?.famous_failure;
    const computed = famousFailure && this.#compute(...famousFailure);
    if (!famousFailure || !computed) return null;
    const [id, hasRemedy] = famousFailure;
    // A run with other settings has no result.
    if (computed.result === "") state.results = [];
    else state.results = hasRemedy ? [this.#compute(id, false)?.result ?? "", computed.result] : [computed.result];
    return computed;
  }

  #compute(id: string, hasRemedy: boolean) {
    return this.app.caption.accept(this.app.run.need().rehearse(id, hasRemedy))?.value;
  }

  /** Only its computed run has a famous failure's texts, so that run is computed again. */
  #translate() {
    state.language = language();
    const computed = this.#readFamousFailure();
    if (computed && state.showing) state.showing.computed = computed;
  }

  #choose(index: number) {
    state.showing?.leave();
    state.showing = null;
    state.chosen = index;
    state.results = [];
    state.hasEnded = false;
    this.#draw();
  }

  #follow() {
    const { lab, run } = this.app;
    if (!lab || run.failure || run.busy) return;
    if (lab !== state.lab) this.#adopt(lab);
    const { showing, hasEnded } = state;
    state.hasEnded = lab.famousFailurePhase() === "ended";
    if (state.hasEnded !== hasEnded) this.#draw();
    if (!showing) return;
    showing.follow();
    if (showing.state === "done") requestFrame(() => this.querySelector("button.strong")?.scrollIntoView({ block: "nearest" }));
    if (showing.state === "done" || showing.state === "left") state.showing = null;
    this.#draw();
  }

  /** The label of the remedy, once the failure has been shown. */
  #dueRemedy({ remedy }: FamousFailure) {
    return state.hasEnded && state.results.length === 1 ? remedy : null;
  }

  #show({ id }: FamousFailure, remedy: boolean) {
    const pressed = this.app.actions.press({ famous_failure: id, remedy });
    if (!pressed) return;
    void playFamousFailure(this.app, pressed);
    this.dispatchEvent(new Event("needs-picture"));
  }

  #draw() {
    const all = this.app.run.playground?.famous_failures ?? [];
    this.hidden = all.length === 0 || !this.app.run.limits.isFree;
    // One that only an address opens is listed while it is the chosen one.
    const listed = all.filter(({ is_listed }, n) => is_listed || n === state.chosen);
    const tabStop = all[state.chosen] ?? listed[0];
    const items = listed.map((famousFailure) => this.#item(famousFailure, all.indexOf(famousFailure), famousFailure === tabStop));
    render(
      html`
        <h3 id="famous-failures">${t("Watch a famous failure")}</h3>
        <div role="toolbar" aria-orientation="vertical" aria-labelledby="famous-failures" @keydown=${(event: KeyboardEvent) => this.#key(event)}>
          <ul>${items}</ul>
        </div>`,
      this,
    );
    const shown = famousFailureOf(this.app.run);
    render(shown ? this.#bannerOf(shown) : nothing, this.banner);
  }

  #bannerOf(famousFailure: FamousFailure) {
    const result = this.app.caption.ending !== null && !this.app.run.hidesAnswers && state.results.at(-1);
    return html`
      <p class="failure-question">${unbroken(famousFailure.question)}</p>
      ${result ? html`<div class="failure-outcome"><p>${unbroken(result)}</p>${this.#remedyButton(famousFailure)}</div>` : nothing}`;
  }

  #remedyButton(famousFailure: FamousFailure) {
    const remedy = this.#dueRemedy(famousFailure);
    if (!remedy || !this.app.run.limits.isFree) return nothing;
    return html`<button type="button" class="strong" @click=${() => this.#showRemedy(famousFailure)}>${remedy}</button>`;
  }

  /** The famous failures are one Tab stop. */
  #key(event: KeyboardEvent) {
    const buttons = [...this.querySelectorAll<HTMLElement>(".famous-failure")];
    const at = buttons.indexOf(event.target as HTMLElement);
    const to = { ArrowDown: (at + 1) % buttons.length, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
    if (at < 0 || to === undefined) return;
    buttons.at(to)?.focus();
    event.preventDefault();
  }

  #item(famousFailure: FamousFailure, index: number, isTabStop: boolean) {
    const isChosen = index === state.chosen;
    return html`
      <li>
        <button type="button" class="famous-failure" data-key="famous-failure-${index}" aria-current=${isChosen ? "true" : nothing}
          tabindex=${isTabStop ? 0 : -1} @click=${() => this.#show(famousFailure, false)}>${guard([], () => icon("play"))}${famousFailure.title}</button>
        ${isChosen ? this.#account(famousFailure) : nothing}
      </li>`;
  }

  /** The chosen famous failure's question with its step, or its result, and after the result its remedy and its lesson. */
  #account(famousFailure: FamousFailure) {
    return html`
      <div class="famous-failure-account" ?data-playing=${!state.hasEnded}>
        <div class="famous-failure-text">${this.#sentences(famousFailure).map((text) => html`<p>${unbroken(text)}</p>`)}</div>
        ${this.#remedyButton(famousFailure)}
        ${state.hasEnded ? this.#lessonLink(famousFailure.lesson) : nothing}
      </div>`;
  }

  /** The remedy's button disappears, so the famous failure's own takes the focus, or else Play. */
  #showRemedy(famousFailure: FamousFailure) {
    const own = this.querySelector<HTMLElement>("[aria-current]");
    (own?.checkVisibility() ? own : document.querySelector<HTMLElement>("netsplit-time .play"))?.focus();
    this.#show(famousFailure, true);
  }

  #sentences({ question }: FamousFailure) {
    const step = state.showing?.state === "playing" && state.showing.step;
    if (step) return [question, step];
    const [first, second] = state.results;
    if (!state.hasEnded || !first || this.app.run.hidesAnswers) return [question];
    return second ? [t("Before: {result}", { result: first }), t("Now: {result}", { result: second })] : [first];
  }

  #lessonLink(id: string) {
    const { run, wasm } = this.app;
    const card = wasm.catalogue.find((each) => each.id === id);
    return card && run.offersLinks ? html`<a href=${linkTo(id)} title=${card.title}>${t("The lesson")}</a>` : nothing;
  }
}
customElements.define("netsplit-famous-failures", FamousFailures);
