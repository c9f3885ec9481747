/** The addresses of the works that the built-in scenarios cite. */

import ADDRESSES from "./bibliography.json";

const wordsOf = (citation: string) => citation.split(/[\s,]+/);

/**
 * The address of a citation, in any language. A key of the bibliography fits if the citation begins with its first word and
 * has all its others. The longest key wins.
 */
export function addressOf(citation: string): string | undefined {
  const words = wordsOf(citation);
  const fits = (key: string[]) => key[0] === words[0] && key.every((word) => words.includes(word));
  const fitting = Object.entries(ADDRESSES).filter(([key]) => fits(wordsOf(key)));
  return fitting.sort(([a], [b]) => b.length - a.length)[0]?.[1];
}
