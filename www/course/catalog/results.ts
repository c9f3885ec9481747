/** The results of a search: scenarios, glossary terms and sections of the manual in one grid, best first. */

import { html, nothing } from "lit-html";
import { repeat } from "lit-html/directives/repeat.js";
import { linkToSection } from "../../app/address/address.ts";
import { pageUrl } from "../../base/download/files.ts";
import { t } from "../../base/language.ts";
import { list } from "../../base/words.ts";
import type { ScenarioCard as Card } from "../../netsplit.js";
import { type Entry, isInManual } from "../search/entries.ts";
import { excerpt } from "../search/excerpt.ts";
import type { Finder, Query } from "../search/finder.ts";
import { fullCard, type Host } from "./cards.ts";
import { questionList } from "./interview.ts";
import { playgroundLinks } from "./playgrounds.ts";

/** The scenarios that the filters leave. `labeled` are those with a filter's label that equals the query. */
type Scope = { cards: Card[]; labeled: Card[]; isFiltered: boolean };

const isText = (entry: Entry) => entry.kind === "term" || isInManual(entry);

/** `content` is null if nothing was found. */
export function results(host: Host, finder: Finder, query: Query, { cards, labeled, isFiltered }: Scope) {
  const { wasm } = host.app;
  const cardsById = new Map(cards.map((card) => [card.id, card]));
  // The filters describe only scenarios.
  const hits = finder.find(query.text, ({ id }) => !isFiltered || cardsById.has(id));
  const entries = hits.map(({ entry }) => entry);
  const found = entries.flatMap<Card | Entry>((entry) => (isText(entry) ? entry : (cardsById.get(entry.id) ?? [])));
  const items = [...new Set([...found, ...labeled])];
  const playgrounds = wasm.course.playgrounds.filter(({ id }) => entries.some((entry) => entry.id === id));
  const allQuestions = wasm.tools?.interview()?.flatMap((group) => group.questions) ?? [];
  const questions = entries.flatMap(({ title }) => allQuestions.filter(({ question }) => question === title));
  const count = items.length + playgrounds.length + questions.length;
  const link = seeksInterview(finder, query) ? interviewLink(host) : null;
  if (count === 0) return { count, content: link };

  const item = (each: Card | Entry) =>
    "file" in each
      ? textCard(each, excerpt(each, query.words, finder.words))
      : html`<li class="card ${each.kind}-card">${fullCard(host, each)}</li>`;
  const grid = html`<ul class="cards">${repeat(items, (each) => ("file" in each ? each : each.id), item)}</ul>`;
  const interview =
    questions.length > 0
      ? html`<section class="interview"><h4>${t("Interview questions")}</h4>${questionList(host, questions)}</section>`
      : null;
  const lists = entries[0]?.kind === "question" ? [interview, grid] : [grid, interview];
  const isWeak = labeled.length === 0 && hits[0]?.isWeak === true;
  return {
    count,
    content: html`${caveat(query) ?? (isWeak ? weakMatch() : null)}${playgroundLinks(host, playgrounds)}${link}${lists}`,
  };
}

/** What to say about a topic without a lesson. */
export function notCovered({ gap }: Query): string {
  return gap
    ? t("The lab does not cover {topic}.", { topic: gap.topic })
    : t("The lab does not cover every topic. For example, it has nothing on sharding, consistent hashing or stream processing.");
}

/** Says which part of the query the results do not answer. */
function caveat(query: Query) {
  if (query.gap) return html`<p role="status">${notCovered(query)}</p>`;
  if (query.unknown.length === 0) return null;
  const words = list(query.unknown.map((text) => t('"{text}"', { text })));
  return html`<p role="status">${t("Nothing was found for {words}. These results match the other words.", { words })}</p>`;
}

const weakMatch = () => html`<p role="status">${t("No close match was found. These results may not answer your question.")}</p>`;

/** A term's card has its whole definition. A section opens in another tab, so that the run stays. */
function textCard(entry: Entry, text: unknown) {
  const isTerm = entry.kind === "term";
  const lang = isTerm ? nothing : "en";
  const content = html`
    <small class="card-place">${isTerm ? t("Glossary") : t("Manual")}${entry.within && " · "}<span lang=${lang}>${entry.within}</span></small>
    <strong lang=${lang}>${entry.title}</strong>
    <span lang=${lang}>${text}</span>`;
  if (isTerm) return html`<li class="card text-card"><div>${content}</div></li>`;
  const href = `${pageUrl(entry.file)}#${entry.id}`;
  return html`<li class="card text-card"><a href=${href} hreflang="en" target="_blank" rel="noopener">${content}</a></li>`;
}

/** Whether a query asks for all interview questions. */
function seeksInterview({ words }: Finder, { text }: Query) {
  const phrases = ["interview", "system design", ...t("job interview, red flag").split(", ")];
  return phrases.some((phrase) => words.mentions(text, phrase));
}

function interviewLink(host: Host) {
  return html`<p><a href=${linkToSection("interview")} @click=${(event: MouseEvent) => host.enter(event, "interview")}
    >${t("Practice with the interview questions")}</a></p>`;
}
