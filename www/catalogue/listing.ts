/** *All scenarios*, and the results of a search or a filter. */

import { html } from "lit-html";
import { linkTo, linkToSection } from "../app/address.ts";
import type { ScenarioCard as Card } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { button } from "../ui/templates.ts";
import { list } from "../ui/words.ts";
import { cardGrid, cardsOf, fullCard, type Host, variantList } from "./cards.ts";
import { type Filters, inTeachingOrder, systemsOf } from "./filters.ts";
import { notCovered, searchCards, seeksInterview } from "./search.ts";

/** The scenarios that the URL's search and filters select, and their number. */
export function listing(host: Host, filters: Filters, query: URLSearchParams) {
  const { app } = host;
  const text = query.get("search")?.trim() ?? "";
  const chosen = filters.chosen(query);
  const all = query.get("track") === "tour" ? cardsOf(app, app.wasm.course.tour) : inTeachingOrder(app);
  const search = (cards: Card[]) => (text ? searchCards(app, cards, text, (card) => filters.labelsOf(card)) : cards);
  const found = search(all.filter((card) => chosen.every(({ matches }) => matches(card))));
  const sought = [...(text ? [t('"{text}"', { text })] : []), ...chosen.map(({ word }) => word)];

  const results = () => {
    if (sought.length === 0) return html`${emptyClusters(host)}${byTrack(host, found)}`;
    if (found.length > 0) return cardGrid(host, found);
    if (seeksInterview(text)) return null;
    const isCovered = search(app.wasm.catalogue).length > 0;
    return html`
      <div class="nothing-found">
        <p role="status">${t("No scenario matches {sought}.", { sought: list(sought) })} ${isCovered ? null : notCovered(text)}</p>
        ${button(chosen.length > 0 ? t("Clear the filter") : t("Clear the search"), () => host.clearSearch())}
      </div>`;
  };
  const content = html`
    <section class="scenario-list">
      <h3>${text ? t("Search results") : t("All scenarios")}</h3>
      ${filters.template(query)}
      ${seeksInterview(text) ? interviewLink(host) : null}
      ${results()}
    </section>`;
  return { count: found.length, content };
}

function interviewLink(host: Host) {
  return html`<p><a href=${linkToSection("interview")} @click=${(event: MouseEvent) => host.enter(event, "interview")}
    >${t("Practice with the interview questions")}</a></p>`;
}

function emptyClusters(host: Host) {
  const link = ([id, name]: [string, string]) =>
    html`<li><a href=${linkTo(id)} aria-label=${t("Empty cluster: {name}", { name })}
      @click=${(event: MouseEvent) => host.choose(event, id)}>${name}</a></li>`;
  return html`<section><h4>${t("Start with an empty cluster")}</h4><ul class="empty-clusters">${systemsOf(host.app).map(link)}</ul></section>`;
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
