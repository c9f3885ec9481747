/** The header's systems, each of which leads to its playground. `header.css` shows a row where there is room, and otherwise one menu. */

import { html, nothing } from "lit-html";
import { linkTo } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { shownSystem } from "../../course/system-tabs/place.ts";
import type { PlaygroundEntry } from "../../netsplit.js";
import { icon } from "../../ui/icons.ts";
import { openMenu } from "../../ui/menu.ts";
import { moveInRow, moveTabStop } from "../../ui/one-tab-stop.ts";

type App = Parts<"wasm" | "run" | "runs" | "navigation">;

/** The featured systems, and a menu of the others. */
export function systemRow(app: App) {
  const { playgrounds } = app.wasm.course;
  if (playgrounds.length === 0) return null;
  const shown = shownSystem(app);
  const featured = playgrounds.filter((each) => each.featured);
  const others = playgrounds.filter((each) => !each.featured);
  const link = ({ id, name }: PlaygroundEntry, n: number) =>
    html`<a href=${linkTo(id)} tabindex=${n === 0 ? 0 : -1} aria-current=${id === shown?.id ? "true" : nothing}>${name}</a>`;
  return html`
    <div class="systems" role="toolbar" aria-label=${t("Systems")} @keydown=${moveInRow} @focusin=${moveTabStop}>
      ${featured.map(link)}
      <button type="button" class="quiet" tabindex="-1" aria-haspopup="menu" ?hidden=${others.length === 0}
        aria-current=${shown?.featured === false ? "true" : nothing}
        @click=${(event: Event) => offer(app, others, event)}><span>${t("More systems")}</span>${icon("down")}</button>
    </div>`;
}

/** A menu of all systems, named after the one on screen. */
export function systemButton(app: App) {
  return html`<button type="button" class="quiet" data-key="systems" aria-haspopup="menu"
    @click=${(event: Event) => offer(app, app.wasm.course.playgrounds, event)}><span>${shownSystem(app)?.name ?? t("Systems")}</span>${icon("down")}</button>`;
}

function offer(app: App, playgrounds: PlaygroundEntry[], { currentTarget }: Event) {
  const shown = shownSystem(app);
  const items = playgrounds.map(({ id, name }) => ({
    label: name,
    ...(id === shown?.id && { note: t("Current#scenario") }),
    run: () => app.navigation.visit(id),
  }));
  openMenu(t("Systems"), items, currentTarget as Element);
}
