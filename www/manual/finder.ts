/** Ranks the manual's pages, sections and table rows for a query. */

import MiniSearch from "minisearch";
import { stemmer } from "stemmer";

/** An item of `docs/search.json`. */
export type Entry = {
  kind: "page" | "section" | "row";
  /** The page's path in the site. */
  file: string;
  /** The anchor in that page. */
  id: string;
  /** The titles of the page and, for a row, of its section. */
  within: string;
  title: string;
  text: string;
};

/** `terms` are those of `termsOf` that matched. */
export type Hit = { entry: Entry; terms: string[] };

/** Short texts score high, so without these weights the reference tables would bury the explanations. */
const WEIGHTS = { page: 1.5, section: 1, row: 0.2 };
/** The weight of an entry whose title is the query, such as a setting's name. */
const EXACT_WEIGHT = 2;
/** The share of a word's letters that may be mistyped. */
const TYPOS = 0.25;

/** The words of a typed question that say nothing about its subject. */
const FILLERS = new Set("a an and are can do does how i in is my of the to what why".split(" "));

/** Splits at all punctuation, so that "pre-vote" finds `pre_vote`. */
const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/** What a text is found by: its stems, so that "grade" finds "grading", and its whole words, for a reader who is still typing. */
export function termsOf(text: string): string[] {
  return wordsOf(text).flatMap((word) => [word, stemmer(word)]);
}

/** The stems of a query. Fillers count only if it has nothing else, as for the key `do`. */
function soughtTerms(query: string): string[] {
  const words = wordsOf(query);
  const subjects = words.filter((word) => !FILLERS.has(word));
  return (subjects.length > 0 ? subjects : words).map(stemmer);
}

export class Finder {
  readonly #entries: Entry[];
  readonly #index = new MiniSearch({
    fields: ["title", "within", "text"],
    tokenize: termsOf,
    searchOptions: { tokenize: soughtTerms, boost: { title: 3 }, prefix: true, combineWith: "AND" },
  });

  /** Builds the index in slices, so that the reader can type meanwhile. */
  static async of(entries: Entry[]) {
    const finder = new Finder(entries);
    const numbered = entries.map((entry, id) => ({ ...entry, id }));
    await finder.#index.addAllAsync(numbered, { chunkSize: 100 });
    return finder;
  }

  private constructor(entries: Entry[]) {
    this.#entries = entries;
  }

  /** The entries with all of the query's words, best first. Typos are forgiven only if nothing matches as typed. */
  find(query: string): Hit[] {
    const boostDocument = (id: number) => weightOf(this.#entries[id] as Entry, query);
    let results = this.#index.search(query, { boostDocument });
    if (results.length === 0) results = this.#index.search(query, { boostDocument, fuzzy: TYPOS });
    return results.map(({ id, terms }) => ({ entry: this.#entries[id] as Entry, terms }));
  }
}

function weightOf({ kind, title }: Entry, query: string) {
  const isExact = title.toLowerCase() === query.toLowerCase();
  if (!isExact) return WEIGHTS[kind];
  // A plain word, such as "quorum", asks for its explanation even if it also names a field.
  const isIdentifier = /[_.-]/.test(query);
  return isIdentifier ? EXACT_WEIGHT : EXACT_WEIGHT * WEIGHTS[kind];
}
