/** The catalog's search. */

import type { App } from "../app/app.ts";
import type { ScenarioCard as Card } from "../netsplit.js";
import { t } from "../ui/language.ts";

/** Its words in lower case, separated by single spaces. */
const normalize = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[\s\p{P}]+/gu, " ")
    .trim();

/**
 * The cards that contain every word; those with the whole phrase in their title or a keyword come first.
 * @param labels the labels under which the filters list a card
 */
export function searchCards(_app: App, cards: Card[], query: string, labels: (card: Card) => string[]): Card[] {
  const phrase = normalize(query);
  const words = phrase.split(" ");
  const found = cards.filter((card) => {
    const text = [card.id, card.title, card.question, card.looks_for, ...card.mutants, ...card.keywords, ...labels(card)].join(
      " ",
    );
    // Also without hyphens, so that "prevote" finds "pre-vote".
    const searched = normalize(`${text} ${text.replaceAll("-", "")}`);
    return words.every((word) => searched.includes(word));
  });
  const hasPhrase = (card: Card) => [card.title, ...card.keywords].some((text) => normalize(text).includes(phrase));
  return [...found.filter(hasPhrase), ...found.filter((card) => !hasPhrase(card))];
}

/** What to say when a search finds nothing. */
export function notCovered(_query: string): string {
  return t("The lab does not cover sharding, consistent hashing or caching.");
}
