/** The catalog's row of playgrounds. */

import { html } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";
import { linkTo } from "../../app/address/address.ts";
import { t } from "../../base/language.ts";
import type { PlaygroundEntry } from "../../netsplit.js";
import { moveInRow, moveTabStop } from "../../ui/one-tab-stop.ts";
import type { Host } from "./cards.ts";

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
