/** The header's ways to the playgrounds: a row where there is room, and otherwise one menu. `header.css` shows one of them. */

import { html, nothing } from "lit-html";
import { linkTo } from "../app/address.ts";
import type { App } from "../app/app.ts";
import type { PlaygroundEntry } from "../netsplit.js";
import { icon } from "./icons.ts";
import { t } from "./language.ts";
import { openMenu } from "./menu.ts";
import { moveInRow, moveTabStop } from "./one-tab-stop.ts";

/** The playground on screen, if any. */
export function shownPlayground({ run, runs, wasm }: App) {
  return runs.trace ? undefined : wasm.course.playgrounds.find(({ system }) => system === run.playground?.system);
}

/** The featured playgrounds, and a menu of the others. */
export function playgroundRow(app: App) {
  const { playgrounds } = app.wasm.course;
  if (playgrounds.length === 0) return null;
  const shown = shownPlayground(app);
  const featured = playgrounds.filter((each) => each.featured);
  const others = playgrounds.filter((each) => !each.featured);
  const link = ({ id, name }: PlaygroundEntry, n: number) =>
    html`<a href=${linkTo(id)} tabindex=${n === 0 ? 0 : -1} aria-current=${id === shown?.id ? "page" : nothing}>${name}</a>`;
  return html`
    <div class="play-with" role="toolbar" aria-labelledby="play-with" @keydown=${moveInRow} @focusin=${moveTabStop}>
      <span id="play-with">${t("Play with")}</span>
      ${featured.map(link)}
      <button type="button" class="quiet" tabindex="-1" aria-haspopup="menu" aria-label=${t("More systems")}
        aria-current=${shown?.featured === false ? "true" : nothing}
        @click=${(event: Event) => offer(app, others, event)}>${t("More")}${icon("down")}</button>
    </div>`;
}

/** A menu of all playgrounds. */
export function playgroundButton(app: App) {
  return html`<button type="button" class="quiet" data-key="playgrounds" aria-haspopup="menu"
    @click=${(event: Event) => offer(app, app.wasm.course.playgrounds, event)}><span>${t("Playground")}</span>${icon("down")}</button>`;
}

function offer(app: App, playgrounds: PlaygroundEntry[], { currentTarget }: Event) {
  const shown = shownPlayground(app);
  const items = playgrounds.map(({ id, name }) => ({
    label: name,
    ...(id === shown?.id && { note: t("Current#scenario") }),
    run: () => app.navigation.visit(id),
  }));
  openMenu(t("Playgrounds"), items, currentTarget as Element);
}
