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
  /** The result of that film: first without its remedy and then, if the run has it, with it. */
  results: string[];
  /** Whether the run has reached that result at the cursor. */
  hasEnded: boolean;
  /** The lab that all this describes. */
  lab: Lab | null;
  /** The language of the results and of the film that is showing. */
  language: Lang;
};

const NONE = -1;

const noFilms = (): Films => ({
  system: "",
  chosen: NONE,
  showing: null,
  results: [],
  hasEnded: false,
  lab: null,
  language: language(),
});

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
    this.on(["look"], () => this.#draw());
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
    const { demonstrations = [] } = this.app.run.playground ?? {};
    this.#choose(demonstrations.findIndex(({ id }) => id === lab.origin()?.film));
    films.lab = lab;
    const rehearsal = this.#readFilm();
    if (rehearsal && lab.filmPhase() && lab.cursor().at_us <= rehearsal.end_us) films.showing = new Showing(this.app, rehearsal);
    this.#draw();
  }

  /** Notes the results of the film with which the run opened, and returns its rehearsal. */
  #readFilm() {
    const film = this.app.run.playground?.film;
    const rehearsal = film && this.#rehearse(...film);
    if (!film || !rehearsal) return null;
    const [id, hasRemedy] = film;
    films.results = hasRemedy ? [this.#rehearse(id, false)?.result ?? "", rehearsal.result] : [rehearsal.result];
    return rehearsal;
  }

  #rehearse(id: string, hasRemedy: boolean) {
    return this.app.caption.accept(this.app.run.need().rehearse(id, hasRemedy))?.value;
  }

  /** Only a rehearsal has a film's texts, so each film is rehearsed again. */
  #translate() {
    films.language = language();
    const rehearsal = this.#readFilm();
    if (rehearsal && films.showing) films.showing.rehearsal = rehearsal;
  }

  #choose(index: number) {
    films.showing?.leave();
    films.showing = null;
    films.chosen = index;
    films.results = [];
    films.hasEnded = false;
    this.#draw();
  }

  #follow() {
    const { lab, run } = this.app;
    if (!lab || run.failure || run.busy) return;
    if (lab !== films.lab) this.#adopt(lab);
    const { showing, hasEnded } = films;
    films.hasEnded = lab.filmPhase() === "ended";
    if (films.hasEnded !== hasEnded) this.#draw();
    if (!showing) return;
    showing.follow();
    const hasRemedy = run.playground?.demonstrations[films.chosen]?.remedy;
    if (showing.state === "done" && hasRemedy) this.dispatchEvent(new Event("needs-panel"));
    if (showing.state === "done" || showing.state === "left") films.showing = null;
    this.#draw();
  }

  /** The label of the remedy, once the failure has been shown. */
  #dueRemedy({ remedy }: Suggestion) {
    return films.hasEnded && films.results.length === 1 ? remedy : null;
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
        ${films.hasEnded ? this.#lessonLink(suggestion.lesson) : nothing}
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
    if (!films.hasEnded || !first || this.app.run.hidesAnswers) return [question];
    return second ? [t("Before: {result}", { result: first }), t("Now: {result}", { result: second })] : [first];
  }

  #lessonLink(id: string) {
    const { run, wasm } = this.app;
    const card = wasm.catalogue.find((each) => each.id === id);
    return card && run.offersLinks ? html`<a href=${linkTo(id)} title=${card.title}>${t("The lesson")}</a>` : nothing;
  }
}
customElements.define("netsplit-suggestion", Suggestions);
