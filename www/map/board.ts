/** A dialog that lists the map's state, with a switch for each change. */

import type { App } from "../app/app.ts";
import type { Board, Switch, SwitchGroup } from "../netsplit.js";
import { openDialog } from "../ui/dialog.ts";
import { h, redraw } from "../ui/dom.ts";
import { flip, switchesOf } from "./switches.ts";

export function openBoard(app: App, { id, title, about }: Board) {
  const sheet = openDialog(title, (close) => {
    const list = h("div", { class: "board" });
    const draw = () => {
      const groups = switchesOf(app, id);
      redraw(list, groups, () => groups.map((group) => row(group, press)));
    };
    const press = (pressed: Switch) => {
      const restarts = pressed.change && "plan" in pressed.change;
      if (restarts) close();
      void flip(app, pressed);
      if (restarts) return;
      draw();
      // A switch that works only once is disabled now.
      if (!list.querySelector(":focus:enabled")) list.querySelector<HTMLElement>("button:enabled")?.focus();
    };
    draw();
    return [h("p", { class: "muted" }, about), list];
  });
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
    h(
      "button",
      {
        type: "button",
        key: `${name}:${each.label}`,
        "aria-pressed": String(each.on),
        disabled: !each.change,
        onclick: () => press(each),
      },
      each.label,
    );
  return h(
    "div",
    { role: "group", "aria-label": name },
    h("div", null, h("h3", null, name), h("p", { class: "muted" }, status)),
    h("div", { class: "row" }, switches.map(button)),
  );
}
