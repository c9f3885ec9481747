/** The words of an English or German text, regardless of case, punctuation, umlauts and plurals. */

import { stemmer } from "stemmer";
import { FILLERS, SYNONYMS } from "./vocabulary.ts";

export type Word = {
  /** As in the text, but in lower case. */
  written: string;
  /** What its spellings and its plural share. */
  form: string;
  /** What it shares with related words, as "grade" does with "grading". */
  stem: string;
  isFiller: boolean;
};

/** Splits at all punctuation, so that "pre-vote" finds `pre_vote`. */
const WORD = /[\p{L}\p{N}]+/gu;
const CONTRACTION = /['’](s|t|d|m|re|ve|ll)\b/g;
/** A word of this length may be an acronym, such as CAS or AP. */
export const SHORT = 3;

/** Spells "ü", "ue" and "u" alike, and "ß" as "ss". */
function fold(word: string) {
  const plain = word.normalize("NFD").replace(/\p{M}/gu, "");
  return plain.replaceAll("ß", "ss").replace(/([aou])e/g, "$1");
}

function singular(word: string) {
  return word.replace(/^(.{2,})ies$/, "$1y").replace(/^(.+(?:sh|ss|tch|x))es$|^(.{2,}[^s])s$/, "$1$2");
}

export class Words {
  readonly #isGerman: boolean;
  readonly #fillers: Set<string>;
  /** The texts repeat a few thousand words. */
  readonly #known = new Map<string, Word>();
  readonly #synonyms: Word[][];

  /** Every language also has English words, from keywords and the manual. */
  constructor(lang: string) {
    this.#isGerman = lang === "de";
    this.#fillers = new Set(fold(`${FILLERS.en} ${FILLERS[lang] ?? ""}`).split(/\s+/));
    this.#synonyms = (SYNONYMS[lang] ?? []).map((group) => this.all(group));
  }

  all(text: string): Word[] {
    const written = text.normalize().toLowerCase().replace(CONTRACTION, "").match(WORD) ?? [];
    return written.map((word) => this.one(word));
  }

  /** Fillers count only if a text has nothing else, as the key `do`. */
  subjects(text: string): Word[] {
    const all = this.all(text);
    const subjects = all.filter((word) => !word.isFiller);
    return subjects.length > 0 ? subjects : all;
  }

  one(written: string): Word {
    const word = this.#known.get(written) ?? this.#analyze(written);
    this.#known.set(written, word);
    return word;
  }

  synonymsOf(word: Word): Word[] {
    return this.#synonyms.filter((group) => group.some(({ stem }) => stem === word.stem)).flat();
  }

  /** Whether a text has the words of a phrase in a row. */
  mentions(text: string, phrase: string) {
    const spaced = (each: string) => ` ${formsOf(this.subjects(each)).join(" ")} `;
    return spaced(text).includes(spaced(phrase));
  }

  #analyze(written: string): Word {
    const isFiller = this.#fillers.has(fold(written));
    if (this.#isGerman) {
      const form = fold(singular(written)).replace(/^(.{3,}?)en?$/, "$1");
      const stem = form.replace(/^(?:ge)?(.{4,}?)(?:ung|ern?|em|e?t|ing|ed)?$/, "$1");
      return { written, form, stem, isFiller };
    }
    const form = singular(written);
    return { written, form, stem: form.length <= SHORT ? form : stemmer(form), isFiller };
  }
}

export const formsOf = (words: Word[]) => words.map(({ form }) => form);

/** The cells of a table count as sentences. */
export const sentencesOf = (text: string) => text.replaceAll(/([.?·])\s+/g, "$1\0").split("\0");
