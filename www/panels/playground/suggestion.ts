/** `<netsplit-suggestion>`: the things to try in a playground. One press shows a failure, and another one its remedy. */

import { html, nothing, render } from "lit-html";
import { live } from "lit-html/directives/live.js";
import { linkTo } from "../../app/address/address.ts";
import { Part } from "../../app/elements/part.ts";
import { playFilm } from "../../app/run/run-again.ts";
import { language, t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { Lab, Lang, Suggestion } from "../../netsplit.js";
import { Showing } from "./showing.ts";

type Films = {
  system: string;
  chosen: number;
  showing: Showing | null;
  /** What the chosen suggestion has shown: first without its remedy, and then with it. */
  results: string[];
  /** The lab that all this describes. */
  lab: Lab | null;
  /** The language of the results and of the film that is showing. */
  language: Lang;
};

const noFilms = (): Films => ({ system: "", chosen: 0, showing: null, results: [], lab: null, language: language() });

/** This outlives the element, which a change of language replaces. */
let films = noFilms();

function forgetFilmsUnlessShown() {
  if (document.querySelector("netsplit-suggestion")) return;
  films.showing?.leave();
  films = noFilms();
}

class Suggestions extends Part<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson"
> {
  setUp() {
    this.on(["open"], () => this.#opened());
    this.on(["moment"], () => this.#follow());
    this.#opened();
  }

  tearDown() {
    queueMicrotask(forgetFilmsUnlessShown);
  }

  #opened() {
    const system = this.app.run.playground?.system ?? "";
    if (system !== films.system) this.#choose(0);
    films.system = system;
    if (films.language !== language()) this.#translate();
    this.#follow();
    this.#draw();
  }

  /** Takes up the film that the open run came from, be it by a press, an address, a link or a reload. */
  #adopt(lab: Lab) {
    const { demonstrations = [], film = null } = this.app.run.playground ?? {};
    const index = demonstrations.findIndex(({ id }) => id === lab.origin()?.film);
    // Results describe the film on screen, and no later run.
    this.#choose(index < 0 ? films.chosen : index);
    films.lab = lab;
    if (!film) return;
    const [id, hasRemedy] = film;
    const rehearsal = this.#rehearse(id, hasRemedy);
    if (!rehearsal) return;
    if (hasRemedy) films.results.push(this.#rehearse(id, false)?.result ?? "");
    if (lab.cursor().at_us > rehearsal.end_us) films.results.push(rehearsal.result);
    else films.showing = new Showing(this.app, rehearsal);
    this.#draw();
  }

  #rehearse(id: string, hasRemedy: boolean) {
    return this.app.caption.accept(this.app.run.need().rehearse(id, hasRemedy))?.value;
  }

  /** Only a rehearsal has a film's texts, so each film is rehearsed again. */
  #translate() {
    const { run } = this.app;
    const { showing, results, chosen } = films;
    const suggestion = run.playground?.demonstrations[chosen];
    films.language = language();
    if (!suggestion) return;
    films.results = results.map((result, n) => this.#rehearse(suggestion.id, n > 0)?.result ?? result);
    if (showing) showing.rehearsal = this.#rehearse(suggestion.id, results.length > 0) ?? showing.rehearsal;
  }

  #choose(index: number) {
    films.showing?.leave();
    films.showing = null;
    films.chosen = index;
    films.results = [];
    this.#draw();
  }

  #follow() {
    const { lab, run } = this.app;
    if (!lab || run.failure || run.busy) return;
    if (lab !== films.lab) this.#adopt(lab);
    const showing = films.showing;
    if (!showing) return;
    showing.follow();
    if (showing.state === "done") {
      films.results.push(showing.rehearsal.result);
      if (this.app.run.playground?.demonstrations[films.chosen]?.remedy) this.dispatchEvent(new Event("needs-panel"));
    }
    if (showing.state === "done" || showing.state === "left") films.showing = null;
    this.#draw();
  }

  /** The label of the remedy, once the failure has been shown. */
  #dueRemedy({ remedy }: Suggestion) {
    return films.results.length === 1 ? remedy : null;
  }

  #show(suggestion: Suggestion) {
    const pressed = this.app.actions.press({ film: suggestion.id, remedy: this.#dueRemedy(suggestion) !== null });
    if (!pressed) return;
    void playFilm(this.app, pressed);
    this.dispatchEvent(new Event("needs-picture"));
  }

  #draw() {
    const all = this.app.run.playground?.demonstrations ?? [];
    const suggestion = all[films.chosen];
    this.hidden = !suggestion || !this.app.run.limits.isFree;
    if (!suggestion) return;
    const label = this.#dueRemedy(suggestion) ?? t("Show me");
    render(
      html`
        <h3>${t("Try this")}</h3>
        ${all.length > 1 ? this.#menu(all) : nothing}
        <div class="suggestion-text">${this.#sentences(suggestion).map((text) => html`<p>${unbroken(text)}</p>`)}</div>
        <button type="button" class="primary" @click=${() => this.#show(suggestion)}>${label}</button>
        ${films.results.length > 0 ? this.#lessonLink(suggestion.lesson) : nothing}`,
      this,
    );
  }

  #menu(all: Suggestion[]) {
    const choose = ({ target }: Event) => this.#choose((target as HTMLSelectElement).selectedIndex);
    const options = all.map(({ title }, n) => html`<option .selected=${live(n === films.chosen)}>${title}</option>`);
    return html`<select aria-label=${t("Try this")} @change=${choose}>${options}</select>`;
  }

  #sentences({ question }: Suggestion) {
    const step = films.showing?.state === "playing" && films.showing.step;
    if (step) return [step];
    const [first, second] = films.results;
    if (films.showing || !first) return [question];
    return second ? [t("Before: {result}", { result: first }), t("Now: {result}", { result: second })] : [first];
  }

  #lessonLink(id: string) {
    const { run, wasm } = this.app;
    const card = wasm.catalogue.find((each) => each.id === id);
    return card && run.offersLinks ? html`<a href=${linkTo(id)} title=${card.title}>${t("The lesson")}</a>` : nothing;
  }
}
customElements.define("netsplit-suggestion", Suggestions);
