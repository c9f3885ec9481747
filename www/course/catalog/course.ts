/** The course: one row for each track. One row at a time is unfolded and shows its lessons. */

import { html } from "lit-html";
import { repeat } from "lit-html/directives/repeat.js";
import { linkTo } from "../../app/address/address.ts";
import { openableIds, openedTrack } from "../../app/progress/own-track.ts";
import { followTrack } from "../../app/progress/path.ts";
import { isFinished } from "../../app/progress/progress.ts";
import { t } from "../../base/language.ts";
import type { ScenarioCard as Card } from "../../netsplit.js";
import { cardNote, cardsOf, courseCardLink, type Host, scenarioLink, star, tick, variantList, variantsOf } from "./cards.ts";

type Row = {
  id: string;
  number: number;
  name: string;
  question: string;
  /** The lessons, then the challenge. */
  cards: Card[];
};

const lessonsOf = ({ cards }: Row) => cards.filter(({ kind }) => kind !== "challenge");
const countFinished = (cards: Card[]) => cards.filter(({ id }) => isFinished(id)).length;
const nextOf = ({ cards }: Row) => cards.find(({ id }) => !isFinished(id));
const isStarted = ({ cards }: Row) => countFinished(cards) > 0;

function actionOf(row: Row) {
  if (!nextOf(row)) return t("Review");
  return isStarted(row) ? t("Continue") : t("Start#track");
}

function progressOf(row: Row) {
  const lessons = lessonsOf(row);
  const n = countFinished(lessons);
  if (!nextOf(row)) return t("Finished");
  if (n > 0) return t("{n} of {all}", { n, all: lessons.length });
  const all = { n: lessons.length };
  return lessons[0]?.kind === "exercise" ? t("{n} {n|exercise|exercises}", all) : t("{n} {n|lesson|lessons}", all);
}

/** One dot for each lesson and a star for the challenge. The count beside them says the same in words. */
function dots(row: Row) {
  const next = isStarted(row) && nextOf(row);
  const dot = (card: Card) => {
    if (card.kind === "challenge") return star(isFinished(card.id));
    return isFinished(card.id) ? tick() : html`<span class="dot ${card === next ? "next" : ""}"></span>`;
  };
  return html`<span class="track-dots" aria-hidden="true">${row.cards.map((card) => html`<span>${dot(card)}</span>`)}</span>`;
}

export class Course {
  /** The unfolded row's id, or null if all are folded. Undefined until the course is first drawn with an open run. */
  #unfolded: string | null | undefined;
  /** The id of the lesson whose variants are listed. */
  #listed: string | null = null;

  constructor(private readonly host: Host) {}

  summary() {
    const tracks = this.#tracks();
    const lessons = tracks.flatMap(lessonsOf).filter(({ kind }) => kind !== "exercise");
    const counts = { n: countFinished(lessons), all: lessons.length };
    const exercises = tracks.flatMap(lessonsOf).length - lessons.length;
    if (counts.n === 0) return t("{all} lessons and {exercises} coding exercises.", { ...counts, exercises });
    return t("You have finished {n} of {all} lessons.", counts);
  }

  template() {
    const tracks = this.#tracks();
    const unfolded = this.#unfolded === undefined ? this.#firstUnfolded(tracks) : this.#unfolded;
    if (this.host.app.run.scenario) this.#unfolded = unfolded;
    return repeat(
      tracks,
      ({ id }) => id,
      (row) => this.#row(row, row.id === unfolded),
    );
  }

  #tracks(): Row[] {
    const { app } = this.host;
    return app.wasm.course.tracks.map(({ id, name, question, lessons, challenge }, n) => ({
      id,
      number: n + 1,
      name,
      question,
      cards: cardsOf(app, [...lessons, challenge]),
    }));
  }

  /** The open scenario's track, or else the first unfinished one. None while a lecturer's track is unfinished. */
  #firstUnfolded(tracks: Row[]) {
    const { app } = this.host;
    const own = openedTrack();
    if (own && !openableIds(app.wasm, own).every(isFinished)) return null;
    const [open] = cardsOf(app, [app.run.scenario?.id ?? null]);
    return open?.track ?? tracks.find(nextOf)?.id ?? null;
  }

  #row(row: Row, unfolded: boolean) {
    const toggle = ({ currentTarget }: Event) => {
      this.#unfolded = unfolded ? null : row.id;
      this.#listed = null;
      this.host.draw();
      // Folding the previous row moves this one. If not all of it fits, its heading matters most.
      const button = currentTarget as HTMLElement;
      for (const part of [button.closest(".track"), button]) part?.scrollIntoView({ block: "nearest" });
    };
    // Next stays in the row from which the reader opens a scenario.
    const follow = ({ target }: Event) => (target as Element).closest("a") && followTrack(row.id);
    return html`
      <div class="track ${unfolded ? "unfolded" : ""}" @click=${{ handleEvent: follow, capture: true }}>
        <div class="track-row">
          <h3>
            <button type="button" aria-expanded=${unfolded} @click=${toggle}>
              <span class="track-number">${row.number}</span> <span>${row.name}</span>
            </button>
          </h3>
          <p class="track-question">${row.question}</p>
          ${dots(row)}
          <p class="track-count ${isStarted(row) ? "started" : ""}">${progressOf(row)}</p>
          ${unfolded ? null : this.#action(row)}
        </div>
        ${unfolded ? html`<ul class="track-cards" .style=${`--cards: ${row.cards.length}`}>${row.cards.map((card, n) => this.#card(row, card, n + 1))}</ul>` : null}
        ${unfolded ? this.#freeExercises(row) : null}
      </div>`;
  }

  /** The track's exercises that have no place in its order, such as a blank one. */
  #freeExercises({ id, cards }: Row) {
    return this.host.app.wasm.catalogue
      .filter((card) => card.track === id && card.kind === "exercise" && !cards.includes(card))
      .map(
        (card) => html`<p class="track-more">${t("Or write without a task:")} ${scenarioLink(this.host, card, card.title)}</p>`,
      );
  }

  /** Opens the row's next scenario, or its first one if all are finished. */
  #action(row: Row) {
    const id = (nextOf(row) ?? row.cards[0])?.id ?? "";
    return html`<a class="track-action" href=${linkTo(id)} aria-label="${actionOf(row)}: ${row.name}"
      @click=${(event: MouseEvent) => this.host.choose(event, id)}>${actionOf(row)}</a>`;
  }

  #card(row: Row, card: Card, number: number) {
    const finished = isFinished(card.id);
    const next = card === nextOf(row);
    return html`
      <li class="card ${card.kind}-card ${finished ? "finished" : ""} ${next ? "next" : ""}">
        ${courseCardLink(this.host, card, card.kind === "challenge" ? null : number, next ? actionOf(row) : null)}
        <div class="card-foot">${cardNote(this.host.app, card)}${this.#variantsButton(card)}</div>
      </li>
      ${card.id === this.#listed ? html`<li class="track-variants"><h4>${t('Variants of "{title}"', { title: card.title })}</h4>${variantList(this.host, card)}</li>` : null}`;
  }

  #variantsButton(card: Card) {
    const n = variantsOf(this.host.app, card).length;
    if (n === 0) return null;
    const listed = card.id === this.#listed;
    const toggle = ({ currentTarget }: Event) => {
      this.#listed = listed ? null : card.id;
      this.host.draw();
      const button = currentTarget as HTMLElement;
      for (const part of [button.closest("ul")?.querySelector(".track-variants"), button])
        part?.scrollIntoView({ block: "nearest" });
    };
    const label = t("{n} {n|variant|variants}", { n });
    return html`<button type="button" class="quiet" aria-expanded=${listed} aria-label="${label}: ${card.title}" @click=${toggle}>${label}</button>`;
  }
}
