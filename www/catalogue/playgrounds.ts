/** The catalog's row of playgrounds, and the search among them. */

import { html } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";
import { linkTo } from "../app/address.ts";
import type { App } from "../app/app.ts";
import type { PlaygroundEntry } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { moveInRow, moveTabStop } from "../ui/one-tab-stop.ts";
import type { Host } from "./cards.ts";
import { matchOf, termsOf, WORD_STARTS, withoutTypos } from "./matching.ts";

export function playgroundLinks(host: Host, playgrounds = host.app.wasm.course.playgrounds) {
  if (playgrounds.length === 0) return null;
  const link = ({ id, name, featured }: PlaygroundEntry, n: number) =>
    html`<a href=${linkTo(id)} tabindex=${n === 0 ? 0 : -1} ?data-featured=${featured} aria-label=${t("Playground: {name}", { name })}
      @click=${(event: MouseEvent) => host.choose(event, id)}>${name}</a>`;
  const row = html`
    <div class="playground-links" role="toolbar" aria-labelledby="playground-links" @keydown=${moveInRow} @focusin=${moveTabStop}>
      <strong id="playground-links">${t("Playgrounds")}</strong>${playgrounds.map(link)}
    </div>`;
  // A shorter row might lack the link that has the Tab stop.
  return keyed(playgrounds.length, row);
}

/** The playgrounds that have every word of a query in their system's names, or among the words for a playground. */
export function searchPlaygrounds({ wasm }: App, typed: string): PlaygroundEntry[] {
  const synonyms = ["playground", "free play", "sandbox", t("Playground"), "freies Spiel", t("Sandbox")];
  const textsOf = ({ system, name }: PlaygroundEntry) => {
    const card = wasm.catalogue.find((each) => each.system === system);
    return [name, system, card?.system_name ?? "", ...synonyms];
  };
  const { playgrounds } = wasm.course;
  const terms = termsOf(withoutTypos(typed, playgrounds.flatMap(textsOf)));
  if (terms.length === 0) return [];
  return playgrounds.filter((playground) => hasAll(textsOf(playground), terms));
}

const hasAll = (texts: string[], terms: string[]) =>
  terms.every((term) => texts.some((text) => matchOf([term], text) >= WORD_STARTS));
