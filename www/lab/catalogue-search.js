// @ts-check
/**
 * Text search over the scenario cards. Case, hyphens and other punctuation do not matter.
 *
 * @typedef {import("../netsplit.js").ScenarioCard} Card
 */

/** @param {string} text @returns {string} its words in lower case, separated by single spaces */
const normalize = (text) => text.toLowerCase().replace(/[\s\p{P}]+/gu, " ").trim();

/**
 * @param {Card[]} cards
 * @param {string} query
 * @param {(card: Card) => string[]} labels the labels under which the filters list a card
 * @returns {Card[]} the cards that contain every word; those with the whole phrase in their title or a keyword come first
 */
export function searchCards(cards, query, labels) {
  const phrase = normalize(query);
  const words = phrase.split(" ");
  const found = cards.filter((card) => {
    const text = [card.id, card.title, card.question, card.looks_for, ...card.mutants, ...card.keywords, ...labels(card)].join(" ");
    // Also without hyphens, so that "prevote" finds "pre-vote".
    const searched = normalize(`${text} ${text.replaceAll("-", "")}`);
    return words.every((word) => searched.includes(word));
  });
  const hasPhrase = (/** @type {Card} */ card) => [card.title, ...card.keywords].some((text) => normalize(text).includes(phrase));
  return [...found.filter(hasPhrase), ...found.filter((card) => !hasPhrase(card))];
}
