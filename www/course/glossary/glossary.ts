/** A system's glossary together with the shared one, and the search for their terms in a text. */

import type { GlossaryRow, Lang } from "../../netsplit.js";
import de from "./shared.de.json";
import en from "./shared.en.json";

/** `forms` are spellings that do not follow from the term. */
export type Entry = GlossaryRow & { forms?: string[] };

/** Each word of a term may have one of the `endings`. An `everyday` phrase uses a term's word in another sense. */
type Shared = { endings: string[]; everyday: string[]; entries: Entry[] };

const SHARED: Record<Lang, Shared> = { en, de };

/** A spelling of a term. An everyday phrase has no entry. */
type Name = { name: string; entry?: Entry };

/** A term's place in a text. */
export type Mention = { start: number; end: number; entry: Entry };

/** The names in a term such as "TTL (time to live)". A list, such as "N, R, W", names symbols. */
function namesIn(term: string) {
  const names = term.split(/[()]/).map((name) => name.trim());
  return names.filter((name) => name !== "" && !name.includes(","));
}

const isSame = (a: Entry, b: Entry) => namesIn(a.term)[0] === namesIn(b.term)[0];

/** A regular expression for a name with any endings, and with spaces or hyphens between its words. */
function patternOf(name: string, endings: string[]) {
  const words = name.split(/[ -]/).map((word) => word.replace(/[$*+./?[\\\]^{|}]/g, "\\$&"));
  return words.map((word) => `${word}(?:${endings.join("|")})?`).join("[\\s-]");
}

export class Glossary {
  /** The shared entries that the system does not define itself. */
  readonly general: Entry[];
  /** One for each group of the pattern. */
  readonly #names: Name[];
  readonly #pattern: RegExp;

  constructor(lang: Lang, own: Entry[]) {
    const { endings, everyday, entries } = SHARED[lang];
    this.general = entries.filter((shared) => !own.some((entry) => isSame(entry, shared)));
    const names: Name[] = everyday.map((name) => ({ name }));
    for (const listed of [...own, ...entries]) {
      const entry = own.find((each) => isSame(each, listed)) ?? listed;
      for (const name of [...namesIn(listed.term), ...(listed.forms ?? [])]) names.push({ name, entry });
    }
    // "Replication lag" must win over "replication".
    names.sort((a, b) => b.name.length - a.name.length);
    this.#names = names;
    const alternatives = names.map(({ name }) => `(${patternOf(name, endings)})`).join("|");
    this.#pattern = new RegExp(`(?<![\\p{L}\\d])(?:${alternatives})(?![\\p{L}\\d])`, "giu");
  }

  mentionsIn(text: string): Mention[] {
    const mentions: Mention[] = [];
    for (const match of text.matchAll(this.#pattern)) {
      const { name = "", entry } = this.#names[match.slice(1).findIndex(Boolean)] ?? {};
      // An acronym needs its capitals: a cap is not CAP.
      if (name === name.toUpperCase() && !match[0].startsWith(name)) continue;
      if (entry) mentions.push({ start: match.index, end: match.index + match[0].length, entry });
    }
    return mentions;
  }
}
