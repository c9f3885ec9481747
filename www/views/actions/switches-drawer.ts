/** A drawer that lists the map's state, with a switch for each change. */

import { html, render } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { openDrawer } from "../../app/elements/drawer.ts";
import type { Board, Switch, SwitchGroup } from "../../netsplit.js";
import { flip, switchesOf } from "./declared-switches.ts";

type App = Parts<"run" | "caption" | "time" | "actions" | "look" | "runs">;

export function openBoard(app: App, { id, title, about }: Board) {
  const list = Object.assign(document.createElement("div"), { className: "board" });
  const rows = () => switchesOf(app, id).map((group) => row(group, press));
  const draw = () => void render(rows(), list);
  const press = (pressed: Switch) => {
    const restarts = pressed.change && "plan" in pressed.change;
    if (restarts) sheet.close();
    void flip(app, pressed);
    if (restarts) return;
    draw();
    // A switch that works only once is disabled now.
    if (!list.querySelector(":focus:enabled")) list.querySelector<HTMLElement>("button:enabled")?.focus();
  };
  const sheet = openDrawer(app, title, html`<p class="muted">${about}</p>${list}`, draw);
  uncoverStage(sheet);
}

/** Scrolls the stage out from under a sheet at the bottom of the window, as far as the page allows. */
function uncoverStage(sheet: HTMLElement) {
  const stage = document.querySelector("netsplit-stage")?.getBoundingClientRect();
  const { top } = sheet.getBoundingClientRect();
  if (stage && top > 0 && stage.bottom > top) scrollBy(0, Math.min(stage.top, stage.bottom - top));
}

function row({ name, status, switches }: SwitchGroup, press: (pressed: Switch) => void) {
  const button = (each: Switch) =>
    html`<button type="button" aria-pressed=${each.on} ?disabled=${!each.change} @click=${() => press(each)}>${each.label}</button>`;
  return html`
    <div role="group" aria-label=${name}>
      <div><h3>${name}</h3><p class="muted">${status}</p></div>
      <div class="row">${switches.map(button)}</div>
    </div>`;
}
