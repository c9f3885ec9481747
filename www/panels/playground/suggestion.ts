/** `<netsplit-suggestion>`: the things to try in a playground. One press shows a failure, and another one its remedy. */

import { html, nothing, render } from "lit-html";
import { live } from "lit-html/directives/live.js";
import { linkTo } from "../../app/address/address.ts";
import { Part } from "../../app/elements/part.ts";
import { t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { Lab, Suggestion } from "../../netsplit.js";
import { Showing } from "./showing.ts";

class Suggestions extends Part {
  #system = "";
  #chosen = 0;
  #showing: Showing | null = null;
  /** What the chosen suggestion has shown: first without its remedy, and then with it. */
  #results: string[] = [];
  /** The lab of the latest film. */
  #labOfResults: Lab | null = null;

  setUp() {
    this.on(["open"], () => this.#opened());
    this.on(["moment"], () => this.#follow());
    this.#opened();
  }

  tearDown() {
    this.#showing?.leave();
  }

  #opened() {
    const system = this.app.run.playground?.system ?? "";
    if (system !== this.#system) this.#choose(0);
    // Results describe the film on screen, and no later run.
    else if (this.app.lab !== this.#labOfResults) this.#results = [];
    this.#system = system;
    this.#draw();
  }

  #choose(index: number) {
    this.#showing?.leave();
    this.#showing = null;
    this.#chosen = index;
    this.#results = [];
    this.#draw();
  }

  #follow() {
    const showing = this.#showing;
    if (!showing || !this.app.lab) return;
    showing.follow();
    if (showing.state === "done") {
      this.#results.push(showing.rehearsal.result);
      if (this.app.run.playground?.demonstrations[this.#chosen]?.remedy) this.dispatchEvent(new Event("needs-panel"));
    }
    if (showing.state === "done" || showing.state === "left") this.#showing = null;
    this.#draw();
  }

  /** The label of the remedy, once the failure has been shown. */
  #dueRemedy({ remedy }: Suggestion) {
    return this.#results.length === 1 ? remedy : null;
  }

  #show(suggestion: Suggestion) {
    const remedy = this.#dueRemedy(suggestion);
    const rehearsal = this.app.caption.accept(this.app.run.need().rehearse(suggestion.id, remedy !== null));
    if (!rehearsal) return;
    if (!remedy) this.#results = [];
    this.#showing?.leave();
    this.#showing = new Showing(this.app, rehearsal.value);
    void this.#showing.start(remedy ? `${remedy}.` : suggestion.question);
    this.#labOfResults = this.app.lab;
    this.dispatchEvent(new Event("needs-picture"));
  }

  #draw() {
    const all = this.app.run.playground?.demonstrations ?? [];
    const suggestion = all[this.#chosen];
    this.hidden = !suggestion || !this.app.run.limits.isFree;
    if (!suggestion) return;
    const label = this.#dueRemedy(suggestion) ?? t("Show me");
    render(
      html`
        <h3>${t("Try this")}</h3>
        ${all.length > 1 ? this.#menu(all) : nothing}
        <div class="suggestion-text">${this.#sentences(suggestion).map((text) => html`<p>${unbroken(text)}</p>`)}</div>
        <button type="button" class="primary" @click=${() => this.#show(suggestion)}>${label}</button>
        ${this.#lessonLink(suggestion.lesson)}`,
      this,
    );
  }

  #menu(all: Suggestion[]) {
    const choose = ({ target }: Event) => this.#choose((target as HTMLSelectElement).selectedIndex);
    const options = all.map(({ title }, n) => html`<option .selected=${live(n === this.#chosen)}>${title}</option>`);
    return html`<select aria-label=${t("Try this")} @change=${choose}>${options}</select>`;
  }

  #sentences({ question }: Suggestion) {
    const step = this.#showing?.state === "playing" && this.#showing.step;
    if (step) return [step];
    const [first, second] = this.#results;
    if (this.#showing || !first) return [question];
    return second ? [t("Before: {result}", { result: first }), t("Now: {result}", { result: second })] : [first];
  }

  #lessonLink(id: string) {
    const { run, wasm } = this.app;
    const card = wasm.catalogue.find((each) => each.id === id);
    return card && run.offersLinks ? html`<a href=${linkTo(id)} title=${card.title}>${t("The lesson")}</a>` : nothing;
  }
}
customElements.define("netsplit-suggestion", Suggestions);
