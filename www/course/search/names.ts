/** Compares a query with an entry's names: its title, keywords and groups. */

import { type Entry, isInManual } from "./entries.ts";
import { formsOf, type Word, type Words } from "./words.ts";

/** How a name fits a query: not at all, by having all of its words, or by having no others. */
const NONE = 0;
const PART = 1;
const WHOLE = 2;

/** The first number of a rank. Higher is better. */
export const TIER = { identifier: 6, definition: 5, lessonOfGroup: 4, scenarioOfGroup: 3, lesson: 2, scenario: 1 };

export class Names {
  readonly #entry: Entry;
  /** "TTL (time to live)" is two titles. */
  readonly #titles: Word[][];
  readonly #keywords: Word[][];
  readonly #groups: Word[][];

  constructor(entry: Entry, words: Words) {
    const split = (names: string[] = []) => names.map((name) => [...new Set(words.subjects(name))]);
    this.#entry = entry;
    this.#titles = split(entry.title.split(" ("));
    this.#keywords = split(entry.keywords);
    this.#groups = split(entry.groups);
  }

  isTitle(query: Word[]) {
    return fit(query, this.#titles) === WHOLE;
  }

  /** The query's words that spell out a whole title or keyword, as "fencing token" does in a longer question. */
  quotedIn(query: Word[]): Word[] {
    const quoted = [...this.#titles, ...this.#keywords].filter((name) => name.every((word) => has(query, word)));
    return query.filter((word) => has(quoted.flat(), word));
  }

  /** The rank of an entry of the course whose subject is the query, as numbers to compare in order. Empty for any other entry. */
  rank(query: Word[]): number[] {
    const { kind } = this.#entry;
    if (isInManual(this.#entry)) return [];
    const title = fit(query, this.#titles);
    if (kind === "term" || kind === "question") return title === WHOLE ? [TIER.definition] : [];
    const group = fit(query, this.#groups);
    const keyword = fit(query, this.#keywords);
    const isLesson = kind === "lesson";
    if (group === WHOLE) return [isLesson ? TIER.lessonOfGroup : TIER.scenarioOfGroup];
    if (!isLesson) return title === WHOLE ? [TIER.scenario] : [];
    return Math.max(title, group, keyword) === NONE ? [] : [TIER.lesson, title, group, keyword];
  }
}

const has = (words: Word[], { stem }: Word) => words.some((word) => word.stem === stem);

function fit(query: Word[], names: Word[][]) {
  const having = names.filter((name) => query.every(({ form }) => formsOf(name).includes(form)));
  if (having.length === 0) return NONE;
  return having.some((name) => name.length === query.length) ? WHOLE : PART;
}
