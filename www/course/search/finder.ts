/**
 * The search of both the course and the manual.
 *
 * A query that names a subject, such as "quorum", first gets its definition and its lessons. All other entries
 * are ranked by how much of the query they have, where rare words count most. The reference and the pages for
 * contributors come last, unless the query contains one of their titles or is one of their identifiers.
 */

import { type Entry, isInManual } from "./entries.ts";
import { gapIn, gapWords } from "./gaps.ts";
import { Names, TIER } from "./names.ts";
import { GENERIC } from "./vocabulary.ts";
import { type Matches, SYNONYM, WordIndex } from "./word-index.ts";
import { sentencesOf, type Word, Words } from "./words.ts";

export type Hit = {
  entry: Entry;
  /** It comes from `Names`, and goes before `score`. */
  rank: number[];
  score: number;
  comesLast: boolean;
  /** Whether the entry may have the query's words only by chance. This has no effect on the order. */
  isWeak: boolean;
};

/** How the search understands what the reader typed. */
export type Query = {
  /** Without typos. */
  text: string;
  /** The subjects that some entry has. */
  words: Word[];
  /** The subjects that no entry has. */
  unknown: string[];
  gap: ReturnType<typeof gapIn>;
};

/** A word of a query. The shares of all its words add up to 1. */
type Sought = { word: Word; completed: Word; synonyms: Word[]; matches: Matches; share: number };

const WEIGHTS: Record<Entry["kind"], number> = {
  lesson: 1,
  // A guide has no keywords to score with.
  guide: 1.25,
  term: 0.95,
  question: 0.8,
  scenario: 0.7,
  page: 0.75,
  section: 0.65,
  playground: 0.5,
  reference: 0.45,
  row: 0.3,
};
/** The manual is in English, so it counts less for readers of another language. */
const FOREIGN_WEIGHT = 0.6;
/** Words in fewer entries count about the same, because the rarest word of a question is often just an unusual one. */
const RARE = 30;
/** A word that no keyword or glossary term has is less likely to be a question's subject. A system's name is most likely. */
const EVERYDAY_WORD = 0.6;
const SYSTEM_NAME = 1.8;
/** The most that an entry gains if the query quotes its names, and if one of its sentences has the whole query. */
const QUOTE_BONUS = 0.3;
const SENTENCE_BONUS = 1;
/** An entry needs this share of the query, and this share of the best entry's score. */
const COVERAGE_MIN = 0.35;
const SCORE_MIN = 0.15;
/** A hit is weak unless the query names it, or one of its sentences has this share of the query. */
const SENTENCE_MIN = 0.6;
/** The limit for hits that the query does not name. */
const SCORED_MAX = 24;

export class Finder {
  readonly words: Words;
  readonly #index: WordIndex;
  readonly #names: Names[];
  readonly #sentences = new Map<Entry, Set<string>[]>();
  /** The weights of the field's own words, by stem. */
  readonly #topics = new Map<string, number>();

  /** @param entries in the order that decides between equal ranks */
  static async of(entries: Entry[], lang = "en", translate = (english: string) => english) {
    const finder = new Finder(entries, lang, translate);
    await finder.#index.add(entries);
    return finder;
  }

  private constructor(
    private readonly entries: Entry[],
    private readonly lang: string,
    private readonly translate: (english: string) => string,
  ) {
    this.words = new Words(lang);
    this.#index = new WordIndex(this.words);
    this.#names = entries.map((entry) => new Names(entry, this.words));
    const terms = entries.flatMap(({ kind, title, keywords = [] }) => (kind === "term" ? title : keywords));
    for (const { stem } of this.words.all(terms.join(" "))) this.#topics.set(stem, 1);
    for (const { within } of entries.filter(({ kind }) => kind === "playground"))
      this.#topics.set(this.words.one(within.toLowerCase()).stem, SYSTEM_NAME);
  }

  read(typed: string): Query {
    const gapOf = (text: string) => gapIn(text, this.words, this.translate);
    const text = gapOf(typed) ? typed : typed.replace(/[\p{L}\p{N}]+/gu, (word) => this.#corrected(word));
    const subjects = this.#subjectsOf(text);
    const words = subjects.filter((word) => this.#isKnown(word));
    const unknown = subjects.filter((word) => !words.includes(word)).map(({ written }) => written);
    return { text, words, unknown, gap: gapOf(text) };
  }

  #corrected(typed: string) {
    const word = this.words.one(typed.toLowerCase());
    if (word.isFiller || this.#isKnown(word)) return typed;
    return this.#index.correct(word, gapWords(this.words, this.translate)) ?? typed;
  }

  #isKnown(word: Word) {
    return this.#index.matches(word).size > 0;
  }

  /** Generic words count only as part of a name, as in "consensus algorithm". */
  #subjectsOf(text: string) {
    // On its own, "CAP" means the theorem and not an upper limit.
    const isCap = this.words.subjects(text).every(({ form }) => form === "cap");
    const all = [...new Set(this.words.subjects(isCap ? text.replace(/cap/i, "CAP theorem") : text))];
    const specific = this.words.all(text.replace(GENERIC, ""));
    const rest = all.filter((word) => specific.includes(word));
    if (rest.length === 0 || rest.length === all.length) return all;
    return this.#names.some((names) => names.isTitle(all) || names.rank(all).length > 0) ? all : rest;
  }

  /** The best entries among those that `accepts` lets through, best first. */
  find(typed: string, accepts = (_: Entry) => true): Hit[] {
    const query = this.read(typed);
    if (!this.#isOnTopic(query)) return [];
    const sought = this.#weigh(query.words);
    const hits = [];
    for (const [at, entry] of this.entries.entries()) {
      const hit = accepts(entry) ? this.#hit(at, query, sought) : null;
      if (hit) hits.push(hit);
    }
    const least = SCORE_MIN * Math.max(...hits.map(({ score }) => score));
    const isNamed = ({ entry, rank }: Hit) => rank.length > 0 || entry.kind === "playground";
    const scored = hits.filter((hit) => !isNamed(hit) && hit.score >= least).sort(bestFirst);
    // Entries that come last must not crowd out the others.
    const first = scored.filter((hit) => !hit.comesLast).slice(0, SCORED_MAX);
    const last = scored.slice(0, SCORED_MAX).filter((hit) => hit.comesLast);
    const best = withoutRepeatedTerms([...hits.filter(isNamed), ...first, ...last].sort(bestFirst));
    return [...best.filter((hit) => !hit.comesLast), ...best.filter((hit) => hit.comesLast)];
  }

  /** Beside unknown words, the others must be about the field. Otherwise they would match only by chance. */
  #isOnTopic({ words, unknown }: Query) {
    const topical = words.filter(({ stem }) => stem.length > 1 && this.#topics.has(stem));
    return topical.length >= unknown.length || words.length > 2 * unknown.length;
  }

  #weigh(words: Word[]): Sought[] {
    const total = sum(words.map((word) => this.#importance(word)));
    return words.map((word) => ({
      word,
      completed: this.#index.complete(word),
      synonyms: this.words.synonymsOf(word),
      matches: this.#index.matches(word),
      share: this.#importance(word) / total,
    }));
  }

  #importance(word: Word) {
    const rarity = Math.log(1 + this.entries.length / (RARE + this.#index.frequency(word)));
    return rarity * (this.#topics.get(word.stem) ?? EVERYDAY_WORD);
  }

  #hit(at: number, { text, words, gap }: Query, sought: Sought[]): Hit | null {
    const entry = this.entries[at] as Entry;
    const names = this.#names[at] as Names;
    const found = sought.filter(({ matches }) => matches.has(at));
    const coverage = shareOf(words, found);
    if (coverage < COVERAGE_MIN) return null;
    if (entry.kind === "playground" && found.length < sought.length) return null;
    // A lesson can have the words of a missing topic only by chance, whereas the manual may say that it is left out.
    if (gap && !(isInManual(entry) && this.words.mentions(entry.text, gap.phrase))) return null;
    const strength = sum(found.map(({ matches, share }) => share * (matches.get(at) ?? 0)));
    const inOneSentence = this.#bestSentence(entry, found);
    const bonus = QUOTE_BONUS * shareOf(names.quotedIn(words), found) + SENTENCE_BONUS * inOneSentence ** 2;
    const score = strength * coverage * (1 + bonus) * this.#weightOf(entry);
    const completed = sought.map((each) => each.completed);
    if (isIdentifierOf(entry, text)) return { entry, score, rank: [TIER.identifier], comesLast: false, isWeak: false };
    const comesLast = entry.kind === "row" || (entry.kind === "reference" && names.quotedIn(completed).length === 0);
    const rank = names.rank(completed);
    return { entry, score, rank, comesLast, isWeak: rank.length === 0 && inOneSentence < SENTENCE_MIN };
  }

  /** The greatest share of the query that stands in one sentence or name. */
  #bestSentence(entry: Entry, sought: Sought[]) {
    const sentences = this.#sentences.get(entry) ?? this.#stemsBySentence(entry);
    this.#sentences.set(entry, sentences);
    const shareIn = (stems: Set<string>) => sum(sought.map((each) => each.share * presence(each, stems)));
    return Math.max(...sentences.map(shareIn));
  }

  /** Every sentence is also about the entry's system or page. */
  #stemsBySentence({ title, within, keywords = [], text, answer = "" }: Entry) {
    const sentences = [title, ...keywords, ...sentencesOf(text), ...sentencesOf(answer)];
    return sentences.map((sentence) => new Set(this.words.all(`${within} ${sentence}`).map(({ stem }) => stem)));
  }

  #weightOf(entry: Entry) {
    const isForeign = this.lang !== "en" && isInManual(entry);
    return WEIGHTS[entry.kind] * (isForeign ? FOREIGN_WEIGHT : 1);
  }
}

const sum = (numbers: number[]) => numbers.reduce((total, each) => total + each, 0);

const shareOf = (words: Word[], sought: Sought[]) =>
  sum(sought.filter(({ word }) => words.includes(word)).map(({ share }) => share));

function presence({ word, synonyms }: Sought, stems: Set<string>) {
  if (stems.has(word.stem)) return 1;
  return synonyms.some(({ stem }) => stems.has(stem)) ? SYNONYM : 0;
}

/** A plain word, such as "quorum", asks for its explanation even if it also names a field. */
function isIdentifierOf({ kind, id, title }: Entry, text: string) {
  if (kind === "row") return title === text && /[_.]|^-/.test(text);
  return id === text && text.includes("/");
}

/** Hits of the same rank keep their order. */
function bestFirst(a: Hit, b: Hit) {
  const length = Math.max(a.rank.length, b.rank.length);
  if (length === 0) return b.score - a.score;
  for (let n = 0; n < length; n++) {
    const difference = (b.rank[n] ?? 0) - (a.rank[n] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Several systems define a term such as "quorum". */
function withoutRepeatedTerms(hits: Hit[]) {
  const terms = hits.filter(({ entry }) => entry.kind === "term");
  return hits.filter((hit) => !terms.includes(hit) || hit === terms.find(({ entry }) => entry.title === hit.entry.title));
}
