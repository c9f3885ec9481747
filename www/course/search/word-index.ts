/** Finds the entries that have one word, with MiniSearch. */

import MiniSearch, { type SearchOptions } from "minisearch";
import { type Entry, isInManual } from "./entries.ts";
import { SHORT, type Word, type Words } from "./words.ts";

const FIELD_WEIGHTS = { title: 2, keywords: 2, within: 1, summary: 1.5, body: 1.5 };
/** The weights of other matches, where the word itself has 1. */
const STEM = 0.8;
export const SYNONYM = 0.6;
const PREFIX = 0.4;
/** A shorter word is one edit away from too many others. */
const TYPO_LENGTH_MIN = 5;

/** The strength of a match, up to 1, by the entry's position. */
export type Matches = Map<number, number>;

/** Marks a stem, so that it is taken neither for a word nor for the start of one. */
const stemKey = ({ stem }: Word) => `~${stem}`;

export class WordIndex {
  readonly #words: Words;
  #byFrequency: string[] = [];
  readonly #counts = new Map<string, number>();
  /** Each key press asks again for all earlier words. */
  readonly #searched = new Map<string, Matches>();
  readonly #index = new MiniSearch({
    fields: Object.keys(FIELD_WEIGHTS),
    tokenize: (text) => this.#keysOf(text),
    processTerm: (key) => key,
    searchOptions: { tokenize: (key) => [key], boost: FIELD_WEIGHTS },
  });

  constructor(words: Words) {
    this.#words = words;
  }

  /** Works in slices, so that the reader can type meanwhile. */
  async add(entries: Entry[]) {
    await this.#index.addAllAsync(entries.map(fieldsOf), { chunkSize: 150 });
    this.#byFrequency = [...this.#counts].sort((a, b) => b[1] - a[1]).map(([word]) => word);
  }

  #keysOf(text: string) {
    const keys = [];
    for (const word of this.#words.subjects(text)) {
      this.#counts.set(word.written, (this.#counts.get(word.written) ?? 0) + 1);
      keys.push(word.form, stemKey(word));
    }
    return keys;
  }

  /** The number of entries with the word's stem. */
  frequency(word: Word) {
    return this.#search(stemKey(word)).size;
  }

  matches(word: Word): Matches {
    const exact = this.#search(word.form);
    const matches = new Map(this.#search(stemKey(word)));
    for (const [at, strength] of matches) if (!exact.has(at)) matches.set(at, strength * STEM);
    // An acronym such as "AP" starts many other words.
    const isAcronym = word.form.length <= SHORT && exact.size > 0;
    if (!isAcronym) merge(matches, this.#search(word.form, { prefix: true }), PREFIX);
    for (const synonym of this.#words.synonymsOf(word)) merge(matches, this.#search(stemKey(synonym)), SYNONYM);
    return matches;
  }

  /** The root keeps many mentions of one word from outweighing the query's other words. */
  #search(key: string, options?: SearchOptions): Matches {
    const request = JSON.stringify([key, options]);
    const earlier = this.#searched.get(request);
    if (earlier) return earlier;
    const results = this.#index.search(key, options);
    const best = results[0]?.score ?? 1;
    const matches = new Map(results.map(({ id, score }) => [id, Math.sqrt(score / best)]));
    this.#searched.set(request, matches);
    return matches;
  }

  /** The likeliest whole word, for a reader who is still typing. */
  complete(word: Word): Word {
    if (this.frequency(word) > 0) return word;
    return this.#words.one(this.#byFrequency.find((each) => each.startsWith(word.written)) ?? word.written);
  }

  /**
   * What the reader may have meant by a word that no entry has: the most frequent similar word, or the two parts of a compound.
   * @param preferred words that go before those of the entries
   */
  correct({ written }: Word, preferred: string[]): string | null {
    if (written.length < TYPO_LENGTH_MIN) return null;
    const similar = [...preferred, ...this.#byFrequency].find((word) => word[0] === written[0] && isOneEditApart(written, word));
    if (similar) return similar;
    for (let at = written.length - 2; at >= SHORT; at--) {
      const parts = [written.slice(0, at), written.slice(at)];
      if (parts.every((part) => this.#isPart(part))) return parts.join(" ");
    }
    return null;
  }

  #isPart(written: string) {
    return /^(.{3,}|\d+)$/.test(written) && this.#search(this.#words.one(written).form).size > 0;
  }
}

/** Short and long texts have separate fields, because a match is scored by the field's average length. */
function fieldsOf(entry: Entry, id: number) {
  const { kind, title, within, text, keywords, groups = [], answer } = entry;
  const texts = isInManual(entry) && kind !== "row" ? { body: text } : { summary: text, body: answer };
  return { id, title, keywords: keywords?.join(" "), within: [within, ...groups].join(" "), ...texts };
}

function merge(matches: Matches, others: Matches, weight: number) {
  for (const [at, strength] of others) matches.set(at, Math.max(matches.get(at) ?? 0, strength * weight));
}

/** Whether one added, missing or wrong letter, or two swapped ones, turn `a` into `b`. */
function isOneEditApart(a: string, b: string) {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  const agreeAfter = (inA: number, inB: number) => a.slice(at + inA) === b.slice(at + inB);
  const isSwapped = a[at] === b[at + 1] && a[at + 1] === b[at] && agreeAfter(2, 2);
  return agreeAfter(1, 0) || agreeAfter(0, 1) || agreeAfter(1, 1) || isSwapped;
}
