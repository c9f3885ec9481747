/** The part of an entry's text that a list of results shows. */

import { type Child, h } from "../../base/dom.ts";
import { type Entry, isInManual } from "./entries.ts";
import { sentencesOf, type Word, type Words } from "./words.ts";

const EXCERPT_WORDS = 36;

/** The text with the sought words marked. A section of the manual is cut, and begins at the sentence that has most of them. */
export function excerpt(entry: Entry, sought: Word[], words: Words): Child[] {
  const countIn = (text: string) => {
    const present = words.all(text);
    return sought.filter(({ stem }) => present.some((word) => word.stem === stem)).length;
  };
  const shown = isInManual(entry) ? bestPassage(entry.text, countIn) : entry.text.split(" ");
  return shown.flatMap((word) => [countIn(word) > 0 ? h("mark", null, word) : word, " "]);
}

function bestPassage(text: string, countIn: (text: string) => number) {
  const sentences = sentencesOf(text);
  const counts = sentences.map(countIn);
  const start = counts.indexOf(Math.max(...counts));
  const rest = sentences.slice(start).join(" ").split(" ");
  return rest.length > EXCERPT_WORDS ? [...rest.slice(0, EXCERPT_WORDS), "…"] : rest;
}
