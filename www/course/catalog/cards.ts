/** The catalog's cards and their parts. */

import { html, nothing } from "lit-html";
import { repeat } from "lit-html/directives/repeat.js";
import { linkTo } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { isFinished } from "../../app/progress/progress.ts";
import { t } from "../../base/language.ts";
import { list, unbroken, unchecked } from "../../base/words.ts";
import type { ScenarioCard as Card } from "../../netsplit.js";
import { icon } from "../../ui/icons.ts";
import { drawnPicture } from "./pictures.ts";

type App = Parts<"frames" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "address" | "runs" | "code">;

/** The catalog's dialog, as its parts see it. */
export type Host = {
  app: App;
  draw(): void;
  close(): void;
  /** Opens a scenario after a click on its link. */
  choose(event: MouseEvent, id: string): void;
  /** Shows a section after a click on its link. */
  enter(event: MouseEvent, section: string): void;
  /** Sets URL parameters. An empty value removes one. */
  change(parameters: Record<string, string>): void;
  /** Clears the search and the filters. */
  clearSearch(): void;
};

/** What a single card needs of the list that it is in. */
export type CardHost = Pick<Host, "app" | "choose">;

export const levels = (): Record<string, string> => ({ first: t("beginner"), second: t("intermediate"), deep: t("advanced") });

export const kinds = (): Record<string, string> => ({
  lesson: t("Lesson"),
  variant: t("Variant"),
  challenge: t("Challenge"),
  incident: t("Incident"),
  exercise: t("Exercise"),
});

export const trackName = ({ wasm }: App, id: string) => wasm.course.tracks.find((track) => track.id === id)?.name ?? id;

/** The cards of the given scenarios, in that order. */
export const cardsOf = ({ wasm }: App, ids: (string | null)[]) =>
  ids.flatMap((id) => wasm.catalogue.find((card) => card.id === id) ?? []);

export const variantsOf = ({ wasm }: App, { id }: Card) => wasm.listed.filter(({ parent }) => parent === id);

const finishedWord = ({ kind }: Card) => (kind === "challenge" || kind === "exercise" ? t("Solved") : t("Finished"));

export const minutesOf = ({ minutes }: Card) => t("{n} min", { n: minutes });

export const tick = () => html`<span class="dot finished" aria-hidden="true">${icon("tick")}</span>`;

export const star = (filled: boolean) =>
  html`<svg class="star ${filled ? "finished" : ""}" viewBox="0 0 24 24" aria-hidden="true">
    <path d="m12 1.8 2.7 7.3 7.8.3-6.1 4.8 2.1 7.5-6.5-4.3-6.5 4.3 2.1-7.5L1.5 9.4l7.8-.3Z" />
  </svg>`;

export const isOpen = ({ run }: App, { id }: Card) => id === run.scenario?.id;

export const scenarioLink = (host: CardHost, card: Card, content: unknown) =>
  html`<a href=${linkTo(card.id)} aria-current=${isOpen(host.app, card) ? "page" : nothing}
    @click=${(event: MouseEvent) => host.choose(event, card.id)}>${content}</a>`;

/** A challenge shows a star, because a picture could give away the solution. */
export function picture(host: CardHost, card: Card) {
  if (card.kind === "challenge") return html`<span class="card-picture">${star(isFinished(card.id))}</span>`;
  return drawnPicture(host.app.wasm, card.id, "teaser", host.app.look.theme === "dark" ? "dark" : "light");
}

/**
 * The link that fills a card among its track's or system's.
 * @param number its place among the lessons; a card without one names its kind
 * @param action the label of the button on the card that is due next
 */
export function courseCardLink(host: CardHost, card: Card, number: number | null, action: string | null) {
  const finished = isFinished(card.id);
  const mark = finished ? tick() : html`<span class="dot ${action ? "next" : ""}" aria-hidden="true">${number}</span>`;
  const content = html`${picture(host, card)}
    <strong>${number === null ? html`<small>${kinds()[card.kind]}</small> ` : mark}${unbroken(card.title)}</strong>
    <span class="card-text">${unbroken((finished && card.takeaway) || card.question)}</span>
    ${finished ? html`<span class="hidden">${finishedWord(card)}</span>` : null}
    ${action ? html`<span class="card-action">${action}</span>` : null}`;
  return scenarioLink(host, card, content);
}

/** The line below that link. */
export function cardNote(app: App, card: Card) {
  if (isFinished(card.id)) return html`<small aria-hidden="true">${finishedWord(card)}</small>`;
  if (isOpen(app, card)) return html`<small>${t("Current#scenario")}</small>`;
  return html`<small>${card.kind === "challenge" ? t("The lab checks your run") : minutesOf(card)}</small>`;
}

/** A card that stands outside its track, so it names its kind and track. */
export function fullCard(host: Host, card: Card) {
  const { app } = host;
  const finished = isFinished(card.id);
  const kind = card.lesson === null || card.kind === "exercise" ? kinds()[card.kind] : t("Lesson {n}", { n: card.lesson });
  const [parent] = cardsOf(app, [card.parent]);
  const notes = [
    parent && `${t("A variant of:")} ${parent.title}`,
    // The violated properties would answer the card's question.
    finished &&
      card.falls.length > 0 &&
      (unchecked()[card.falls[0] ?? ""] ?? t("Violates: {properties}", { properties: list(card.falls_names) })),
    `${card.system_name}, ${minutesOf(card)}, ${levels()[card.level] ?? card.level}`,
  ];
  const state = [finished && finishedWord(card), isOpen(app, card) && t("Currently open")].filter(Boolean).join(" · ");
  return scenarioLink(
    host,
    card,
    html`${picture(host, card)}
      <strong>${finished ? tick() : null}${unbroken(card.title)}</strong>
      <span class="card-text">${unbroken(card.question)}</span>
      <small class="card-place">${kind} · ${trackName(app, card.track)}</small>
      ${notes.map((note) => (note ? html`<small>${unbroken(note)}</small>` : null))}
      ${state ? html`<small class="card-state">${state}</small>` : null}`,
  );
}

export const cardGrid = (host: Host, cards: Card[]) =>
  html`<ul class="cards">${repeat(
    cards,
    ({ id }) => id,
    (card) => html`<li class="card ${card.kind}-card">${fullCard(host, card)}</li>`,
  )}</ul>`;

/** A lesson's variants, without pictures. */
export function variantList(host: Host, lesson: Card) {
  const item = (card: Card) => {
    const finished = isFinished(card.id);
    const content = html`${finished ? tick() : html`<span class="dot"></span>`}
      <strong>${unbroken(card.title)}</strong>
      <span class="card-text">${unbroken(card.question)}</span>
      ${finished ? html`<span class="hidden">${finishedWord(card)}</span>` : null}`;
    return html`<li>${scenarioLink(host, card, content)}</li>`;
  };
  const variants = variantsOf(host.app, lesson);
  if (variants.length === 0) return null;
  return html`<ul class="variant-list" aria-label=${t('Variants of "{title}"', { title: lesson.title })}>${variants.map(item)}</ul>`;
}
