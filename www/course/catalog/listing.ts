/** *All scenarios*, and the results of a search or a filter. */

import { html } from "lit-html";
import { notLoaded } from "../../app/elements/on-demand.ts";
import { t } from "../../base/language.ts";
import { list } from "../../base/words.ts";
import type { ScenarioCard as Card } from "../../netsplit.js";
import { button } from "../../ui/templates.ts";
import { cardGrid, fullCard, type Host, variantList } from "./cards.ts";
import { type Filters, inTeachingOrder } from "./filters.ts";
import { playgroundLinks } from "./playgrounds.ts";
import { notCovered, results } from "./results.ts";
import { finderFor } from "./search.ts";

/** The scenarios that the filters leave, and the labels of those filters. */
type Selection = { cards: Card[]; labels: string[] };

/** What the URL's search and filters select, and a status that counts it. */
export function listing(host: Host, filters: Filters, query: URLSearchParams) {
  const text = query.get("search")?.trim() ?? "";
  const chosen = filters.chosen(query);
  const listed = inTeachingOrder(host.app);
  const cards = listed.filter((card) => chosen.every(({ matches }) => matches(card)));
  const selection = { cards, labels: chosen.map(({ word }) => word) };
  const { heading, status, body } = text ? searched(host, filters, selection, text) : filtered(host, selection);
  const content = html`
    <section class="scenario-list" ?data-searched=${text !== ""}>
      <h3>${heading}</h3>
      ${filters.template(query)}
      ${body}
    </section>`;
  return { status, content };
}

function filtered(host: Host, { cards, labels }: Selection) {
  const heading = t("All scenarios");
  const status = t("{n} {n|scenario|scenarios}", { n: cards.length });
  if (labels.length === 0) return { heading, status, body: html`${playgroundLinks(host)}${byTrack(host, cards)}` };
  return { heading, status, body: cards.length > 0 ? cardGrid(host, cards) : nothingFound(host, labels, t("Clear the filter")) };
}

function searched(host: Host, filters: Filters, { cards, labels }: Selection, text: string) {
  const finder = finderFor(host);
  if (finder === "loading") return { heading: t("Loading the search…"), status: "", body: null };
  if (finder === "failed") return { heading: t("Search results"), status: "", body: notLoaded() };
  const query = finder.read(text);
  const isFiltered = labels.length > 0;
  const labeled = cards.filter((card) => filters.labelsOf(card).some((label) => label.toLowerCase() === text.toLowerCase()));
  const { count, content } = results(host, finder, query, { cards, labeled, isFiltered });
  const heading = count > 0 && query.text !== text ? t('Results for "{text}"', { text: query.text }) : t("Search results");
  const status = t("{n} {n|result|results}", { n: count });
  if (content) return { heading, status, body: content };
  const isCovered = !query.gap && finder.find(text).length > 0;
  const sought = [t('"{text}"', { text }), ...labels];
  const action = isFiltered ? t("Clear the filter") : t("Clear the search");
  return { heading, status, body: nothingFound(host, sought, action, isCovered ? "" : notCovered(query)) };
}

function nothingFound(host: Host, sought: string[], action: string, reason = "") {
  return html`
    <div class="nothing-found">
      <p role="status">${t("No scenario matches {sought}.", { sought: list(sought) })} ${reason}</p>
      ${button(action, () => host.clearSearch())}
    </div>`;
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
