/** *All scenarios*, and the results of a search or a filter. */

import { html } from "lit-html";
import { linkToSection } from "../app/address.ts";
import type { ScenarioCard as Card } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { button } from "../ui/templates.ts";
import { list } from "../ui/words.ts";
import { cardGrid, cardsOf, fullCard, type Host, variantList } from "./cards.ts";
import { type Filters, inTeachingOrder } from "./filters.ts";
import { questionList } from "./interview.ts";
import { playgroundLinks, searchPlaygrounds } from "./playgrounds.ts";
import { notCovered, search, seeksInterview } from "./search.ts";

/** What the URL's search and filters select, and a status that counts it. */
export function listing(host: Host, filters: Filters, query: URLSearchParams) {
  const { app } = host;
  const text = query.get("search")?.trim() ?? "";
  const chosen = filters.chosen(query);
  const all = query.get("track") === "tour" ? cardsOf(app, app.wasm.course.tour) : inTeachingOrder(app);
  const among = (cards: Card[]) =>
    text ? search(app, cards, text, (card) => filters.labelsOf(card)) : { query: text, cards, questions: [] };
  const result = among(all.filter((card) => chosen.every(({ matches }) => matches(card))));
  const found = result.cards;
  // The filters describe only scenarios.
  const playgrounds = chosen.length > 0 ? [] : searchPlaygrounds(app, text);
  const questions = chosen.length > 0 ? [] : result.questions;
  const isCorrected = result.query !== text && found.length + questions.length > 0;
  const sought = [...(text ? [t('"{text}"', { text })] : []), ...chosen.map(({ word }) => word)];

  const results = () => {
    if (sought.length === 0) return html`${playgroundLinks(host)}${byTrack(host, found)}`;
    if (found.length > 0) return cardGrid(host, found);
    if (playgrounds.length + questions.length > 0 || seeksInterview(text)) return null;
    const isCovered = chosen.length > 0 && among(app.wasm.catalogue).cards.length > 0;
    return html`
      <div class="nothing-found">
        <p role="status">${t("No scenario matches {sought}.", { sought: list(sought) })} ${isCovered ? null : notCovered(result.query)}</p>
        ${button(chosen.length > 0 ? t("Clear the filter") : t("Clear the search"), () => host.clearSearch())}
      </div>`;
  };
  const content = html`
    <section class="scenario-list" ?data-searched=${text !== ""}>
      <h3>${isCorrected ? t('Results for "{text}"', { text: result.query }) : text ? t("Search results") : t("All scenarios")}</h3>
      ${filters.template(query)}
      ${playgroundLinks(host, playgrounds)}
      ${seeksInterview(text) ? interviewLink(host) : null}
      ${results()}
      ${questions.length > 0 ? html`<section class="interview"><h4>${t("Interview questions")}</h4>${questionList(host, questions)}</section>` : null}
    </section>`;
  const counts = [t("{n} {n|scenario|scenarios}", { n: found.length })];
  if (playgrounds.length > 0) counts.push(t("{n} {n|playground|playgrounds}", { n: playgrounds.length }));
  if (questions.length > 0) counts.push(t("{n} interview {n|question|questions}", { n: questions.length }));
  return { status: list(counts), content };
}

function interviewLink(host: Host) {
  return html`<p><a href=${linkToSection("interview")} @click=${(event: MouseEvent) => host.enter(event, "interview")}
    >${t("Practice with the interview questions")}</a></p>`;
}

/** Each lesson beside its variants. The track's challenge and incidents follow. */
function byTrack(host: Host, cards: Card[]) {
  const family = (card: Card) =>
    html`<li class="family"><div class="card ${card.kind}-card">${fullCard(host, card)}</div>${variantList(host, card)}</li>`;
  return host.app.wasm.course.tracks.map(({ id, name }, n) => {
    const heads = cards.filter(({ track, parent }) => track === id && parent === null);
    const hasFamily = (head: Card) => head.kind === "lesson" || cards.some(({ parent }) => parent === head.id);
    const others = heads.filter((head) => !hasFamily(head));
    return html`
      <section>
        <h4><span class="track-number">${n + 1}</span> ${name}</h4>
        <ul>${heads.filter(hasFamily).map(family)}</ul>
        ${others.length > 0 ? cardGrid(host, others) : null}
      </section>`;
  });
}
