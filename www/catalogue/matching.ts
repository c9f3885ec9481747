/** Compares sought words with an English or German text, regardless of case, hyphens, umlauts, plurals and filler words. */

/** Grades of a match, from worst to best. */
export const NO_MATCH = 0;
export const WORD_STARTS = 1;
export const WHOLE_WORDS = 2;
export const WHOLE_TEXT = 3;

/** Lower case, with "ü", "ue" and "u" spelled alike, and "ß" as "ss". */
const fold = (text: string) =>
  text
    .toLowerCase()
    .normalize("NFD")
    .replace(/\p{M}|['’]s\b/gu, "")
    .replaceAll("ß", "ss")
    .replace(/([aou])e/g, "$1");

const FILLERS = new Set(
  fold(`a about an and are between can difference do does explain for how i in is me of on or show the to versus vs what when why with work works
  das dem den der des die ein eine einem einen einer erkläre funktioniert für im ist mit oder sind und unterschied von warum was wie
  zu zwischen`).split(/\s+/),
);

const WORD = /[\p{L}\p{N}]+/gu;

/** The folded words of a text, without fillers. */
export const termsOf = (text: string): string[] => (fold(text).match(WORD) ?? []).filter((word) => !FILLERS.has(word));

/** The part of a word that its singular and its plural share: "retr" of "retries", "uhr" of "Uhren". */
const stem = (word: string) => word.replace(/^(.{3,}?)(?:ies|ys?|ens?|es?|(?<!s)s)$/, "$1");

/** A sought word as the start of others: "locks" starts "locked". */
const start = (term: string) => term.replace(/^(.{3,}[^s])s$/, "$1");

/** Each text's words. A key press compares thousands of texts. */
const known = new Map<string, string[]>();

/** How well a text matches the terms as one phrase. Word breaks do not count, so "prevote" matches "pre-vote". */
export function matchOf(terms: string[], text: string): number {
  const words = known.get(text) ?? termsOf(text);
  known.set(text, words);
  const sought = terms.join("");
  let best = NO_MATCH;
  for (const [from, word] of words.entries()) {
    if (word[0] !== sought[0]) continue;
    const rest = words.slice(from);
    const last = rest.findIndex((_, i) => stem(rest.slice(0, i + 1).join("")) === stem(sought));
    if (last >= 0) return last === words.length - 1 ? WHOLE_TEXT : WHOLE_WORDS;
    if (terms.every((term, i) => rest[i]?.startsWith(start(term)))) best = WORD_STARTS;
  }
  return best;
}

/** A shorter word is one edit away from too many others. */
const TYPO_LENGTH_MIN = 5;

/** Whether one added, missing or wrong letter, or two swapped ones, turn `a` into `b`. */
function isOneEditApart(a: string, b: string) {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  const agreeAfter = (inA: number, inB: number) => a.slice(at + inA) === b.slice(at + inB);
  const isSwapped = a[at] === b[at + 1] && a[at + 1] === b[at] && agreeAfter(2, 2);
  return agreeAfter(1, 0) || agreeAfter(0, 1) || agreeAfter(1, 1) || isSwapped;
}

/** Replaces each word that the texts lack by their most frequent word that is one edit away and has the same first letter. */
export function withoutTypos(query: string, texts: string[]): string {
  const counts = new Map<string, number>();
  for (const word of texts.join(" ").toLowerCase().match(WORD) ?? []) counts.set(word, (counts.get(word) ?? 0) + 1);
  const words = [...counts].sort((a, b) => b[1] - a[1]).map(([word]) => ({ word, folded: fold(word) }));
  return query.replace(WORD, (typed) => {
    const [term = ""] = termsOf(typed);
    if (term.length < TYPO_LENGTH_MIN || words.some(({ folded }) => folded.startsWith(start(term)))) return typed;
    return words.find(({ folded }) => folded[0] === term[0] && isOneEditApart(term, folded))?.word ?? typed;
  });
}
