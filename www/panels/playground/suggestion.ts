/** `<netsplit-suggestion>`: a playground's famous failures. One press shows a failure, and another one its remedy. */

import { html, nothing, render } from "lit-html";
import { guard } from "lit-html/directives/guard.js";
import { linkTo } from "../../app/address/address.ts";
import { Part } from "../../app/elements/part.ts";
import { playFilm } from "../../app/run/run-again.ts";
import { language, t } from "../../base/language.ts";
import { unbroken } from "../../base/words.ts";
import type { Lab, Lang, Suggestion } from "../../netsplit.js";
import { icon } from "../../ui/icons.ts";
import { Showing } from "./showing.ts";

type Films = {
  system: string;
  /** The index of the film that the run came from, or `NONE`. */
  chosen: number;
  showing: Showing | null;
  /** What the chosen suggestion has shown: first without its remedy, and then with it. */
  results: string[];
  /** The lab that all this describes. */
  lab: Lab | null;
  /** The language of the results and of the film that is showing. */
  language: Lang;
};

const NONE = -1;

const noFilms = (): Films => ({ system: "", chosen: NONE, showing: null, results: [], lab: null, language: language() });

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
    if (system !== films.system) this.#choose(NONE);
    films.system = system;
    if (films.language !== language()) this.#translate();
    this.#follow();
    this.#draw();
  }

  /** Takes up the film that the open run came from, be it by a press, an address, a link or a reload. */
  #adopt(lab: Lab) {
    const { demonstrations = [], film = null } = this.app.run.playground ?? {};
    // Results describe the film on screen, and no later run.
    this.#choose(demonstrations.findIndex(({ id }) => id === lab.origin()?.film));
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

  #show({ id }: Suggestion, remedy: boolean) {
    const pressed = this.app.actions.press({ film: id, remedy });
    if (!pressed) return;
    void playFilm(this.app, pressed);
    this.dispatchEvent(new Event("needs-picture"));
  }

  #draw() {
    const all = this.app.run.playground?.demonstrations ?? [];
    this.hidden = all.length === 0 || !this.app.run.limits.isFree;
    const items = all.map((suggestion, n) => this.#item(suggestion, n));
    render(
      html`
        <h3 id="films">${t("Watch a famous failure")}</h3>
        <div role="toolbar" aria-orientation="vertical" aria-labelledby="films" @keydown=${(event: KeyboardEvent) => this.#key(event)}>
          <ul>${items}</ul>
        </div>`,
      this,
    );
  }

  /** The films are one Tab stop. */
  #key(event: KeyboardEvent) {
    const buttons = [...this.querySelectorAll<HTMLElement>(".film")];
    const at = buttons.indexOf(event.target as HTMLElement);
    const to = { ArrowDown: (at + 1) % buttons.length, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
    if (at < 0 || to === undefined) return;
    buttons.at(to)?.focus();
    event.preventDefault();
  }

  #item(suggestion: Suggestion, index: number) {
    const isChosen = index === films.chosen;
    return html`
      <li>
        <button type="button" class="film" data-key="film-${index}" aria-current=${isChosen ? "true" : nothing}
          tabindex=${index === Math.max(films.chosen, 0) ? 0 : -1} @click=${() => this.#show(suggestion, false)}>${guard([], () => icon("play"))}${suggestion.title}</button>
        ${isChosen ? this.#account(suggestion) : nothing}
      </li>`;
  }

  /** The chosen film's question, step or result, and after the result its remedy and its lesson. */
  #account(suggestion: Suggestion) {
    const remedy = this.#dueRemedy(suggestion);
    return html`
      <div class="suggestion-account">
        <div class="suggestion-text">${this.#sentences(suggestion).map((text) => html`<p>${unbroken(text)}</p>`)}</div>
        ${remedy ? html`<button type="button" class="strong" @click=${() => this.#showRemedy(suggestion)}>${remedy}</button>` : nothing}
        ${films.results.length > 0 ? this.#lessonLink(suggestion.lesson) : nothing}
      </div>`;
  }

  /** The remedy's button disappears, so the film's own takes the focus. */
  #showRemedy(suggestion: Suggestion) {
    this.querySelector<HTMLElement>("[aria-current]")?.focus();
    this.#show(suggestion, true);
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
