/** The catalog's search: finds scenarios and interview questions by the starts of their words, and names the topics that the lab lacks. */

import type { App } from "../app/app.ts";
import type { ScenarioCard as Card, InterviewQuestion } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { kinds, trackName } from "./cards.ts";
import { matchOf, NO_MATCH, termsOf, WHOLE_TEXT, WHOLE_WORDS, WORD_STARTS, withoutTypos } from "./matching.ts";
import { searchPlaygrounds } from "./playgrounds.ts";

/** Topics that people seek and the lab lacks: a name, and the English phrases that mean it. */
const gaps = (): [string, string][] => [
  [t("sharding"), "sharding, shard, data partitioning, range partitioning, partition key, rebalancing"],
  [t("consistent hashing"), "consistent hashing, hash ring, virtual node, distributed hash table, dht, chord"],
  [t("caching strategies"), "caching strategy, cache eviction, cache-aside, write-through, lru, cdn, memcached"],
  [t("isolation levels"), "isolation level, snapshot isolation, serializability, serializable, mvcc, two-phase locking, 2pl"],
  [t("three-phase commit"), "three-phase commit, 3pc"],
  [t("distributed snapshots"), "distributed snapshot, chandy-lamport"],
  [t("the bully algorithm"), "bully"],
  [t("proof of work"), "proof of work, bitcoin"],
  [t("load balancers"), "load balancer, elb, alb"],
  [t("service discovery"), "service discovery"],
  [t("container orchestration"), "container orchestration, kubernetes, k8s, docker, service mesh"],
  [t("stream processing"), "stream processing, kafka, kinesis, flink"],
  [t("batch processing"), "batch processing, mapreduce, hadoop, spark"],
  [t("event sourcing"), "event sourcing, cqrs"],
];

const mentions = (query: string, phrase: string) => matchOf(termsOf(phrase), query) >= WHOLE_WORDS;

/** The name of the missing topic that a query mentions, if any. */
const gapIn = (query: string) =>
  gaps().find(([name, phrases]) => [name, ...phrases.split(", ")].some((phrase) => mentions(query, phrase)))?.[0];

/** What to say when a search finds nothing. */
export function notCovered(query: string): string {
  const topic = gapIn(query);
  return topic
    ? t("The lab does not cover {topic}.", { topic })
    : t("The lab does not cover every topic. For example, it has nothing on sharding, consistent hashing or stream processing.");
}

/** Whether a query asks for the interview questions, which are not scenarios. */
export const seeksInterview = (query: string) =>
  ["interview", "system design", ...t("job interview, red flag").split(", ")].some((phrase) => mentions(query, phrase));

/** A card's searched texts, by their weight. */
function textsOf(app: App, card: Card, labels: string[]) {
  return {
    title: [card.title],
    groups: [card.kind === "lesson" ? trackName(app, card.track) : "", card.system_name, card.kind, kinds()[card.kind] ?? ""],
    keywords: [...card.keywords, ...card.local_keywords],
    others: [card.question, card.looks_for, card.id, ...card.mutants, ...labels],
  };
}

type Texts = ReturnType<typeof textsOf>;

const bestMatch = (terms: string[], texts: string[]) => Math.max(NO_MATCH, ...texts.map((text) => matchOf(terms, text)));

/** A card's rank, as numbers to compare in order. Higher is better. */
function rankOf(terms: string[], card: Card, texts: Texts): number[] {
  const title = bestMatch(terms, texts.title);
  const group = bestMatch(terms, texts.groups);
  const keyword = bestMatch(terms, texts.keywords);
  const lesson = Number(card.kind === "lesson");
  // The name of a track, a system or a kind lists its scenarios in their own order.
  if (group === WHOLE_TEXT) return [WHOLE_TEXT, lesson, 0, 0, 0, 0];
  // A card is about the phrase if its title, group or keywords have it. Otherwise it only has the words somewhere.
  const subject = Math.min(Math.max(title, group, keyword), WHOLE_WORDS);
  const termsInSubject = terms.filter((term) => bestMatch([term], [...texts.title, ...texts.keywords]) > NO_MATCH).length;
  return [subject, lesson, title, group, keyword, subject > NO_MATCH ? 0 : termsInSubject];
}

/** The greatest length of a short word. */
const SHORT = 3;

/** The cards that have every term, best first. */
function cardsWith(app: App, cards: Card[], terms: string[], labelsOf: (card: Card) => string[]): Card[] {
  const entries = cards.map((card) => ({ card, texts: textsOf(app, card, labelsOf(card)) }));
  const having = (sought: string[], least: number) =>
    entries.filter(({ texts }) => bestMatch(sought, Object.values(texts).flat()) >= least);
  // A short word such as "AP" starts many others, so it counts as a start only while it is no word itself.
  const byTerm = terms.map((term) => {
    const whole = term.length <= SHORT ? having([term], WHOLE_WORDS) : [];
    return whole.length > 0 ? whole : having([term], WORD_STARTS);
  });
  const byPhrase = having(terms, WHOLE_WORDS);
  return entries
    .filter((entry) => byPhrase.includes(entry) || byTerm.every((found) => found.includes(entry)))
    .map(({ card, texts }) => ({ card, rank: rankOf(terms, card, texts) }))
    .sort((a, b) => b.rank.map((value, i) => value - (a.rank[i] ?? 0)).find((difference) => difference !== 0) ?? 0)
    .map(({ card }) => card);
}

/** Words that people add to a topic, as in "circuit breaker pattern". They count only where a card has them. */
const GENERIC =
  /\b(distributed systems?|verteilten? system\w*|algorithm\w*|proto[ck]oll?[se]?|patterns?|muster|problems?|theorem)\b/gi;

/** The cards that match a query, best first. Ties keep their order. */
function searchCards(app: App, cards: Card[], query: string, labelsOf: (card: Card) => string[]): Card[] {
  const terms = termsOf(query);
  // On its own, "CAP" means the theorem and not an upper limit.
  const found = cardsWith(app, cards, terms.join() === "cap" ? ["cap", "theorem"] : terms, labelsOf);
  return found.length > 0 ? found : cardsWith(app, cards, termsOf(query.replace(GENERIC, "")), labelsOf);
}

function searchQuestions(questions: InterviewQuestion[], query: string) {
  const terms = termsOf(query.replace(GENERIC, ""));
  const has = (text: string, term: string) => matchOf([term], text) >= (term.length <= SHORT ? WHOLE_WORDS : WORD_STARTS);
  return questions.filter(({ question }) => terms.length > 0 && terms.every((term) => has(question, term)));
}

/** The query without one word, if a card is about the rest. A word that no card has goes first. */
function withoutOneWord(query: string, cards: Texts[]): string {
  const subjects = cards.flatMap(({ title, groups, keywords }) => [...title, ...groups, ...keywords]);
  const all = cards.flatMap((texts) => Object.values(texts).flat());
  const words = query.split(/\s+/);
  const candidates = words
    .map((word, at) => ({ rest: words.toSpliced(at, 1).join(" "), isKnown: bestMatch(termsOf(word), all) > NO_MATCH }))
    .filter(({ rest }) => termsOf(rest).length > 0 && bestMatch(termsOf(rest), subjects) >= WHOLE_WORDS);
  return (candidates.find(({ isKnown }) => !isKnown) ?? candidates[0])?.rest ?? query;
}

/**
 * The cards and interview questions that match what the reader typed. If there are none, `query` is that text without its typos, and
 * then also without one word. A topic that the lab lacks finds nothing, even if some card has its words.
 * @param labelsOf the labels under which the filters list a card
 */
export function search(app: App, cards: Card[], typed: string, labelsOf: (card: Card) => string[]) {
  const questions = app.wasm.tools?.interview()?.flatMap((group) => group.questions) ?? [];
  const find = (query: string) =>
    gapIn(query)
      ? { query, cards: [], questions: [] }
      : { query, cards: searchCards(app, cards, query, labelsOf), questions: searchQuestions(questions, query) };
  const isEmpty = (result: ReturnType<typeof find>) => result.cards.length + result.questions.length === 0;
  const found = find(typed);
  if (!isEmpty(found)) return found;
  const catalog = app.wasm.catalogue.map((card) => textsOf(app, card, labelsOf(card)));
  const texts = catalog.flatMap((each) => Object.values(each).flat());
  const corrected = withoutTypos(typed, [...texts, ...questions.map(({ question }) => question), ...gaps().flat()]);
  const whole = corrected === typed ? found : find(corrected);
  if (!isEmpty(whole) || gapIn(corrected) || seeksInterview(corrected)) return whole;
  if (searchPlaygrounds(app, typed).length > 0) return found;
  // A filter may hide the cards that have every word.
  if (searchCards(app, app.wasm.catalogue, corrected, labelsOf).length > 0) return whole;
  return find(withoutOneWord(corrected, catalog));
}
