/**
 * `<netsplit-switches>`: the settings and rules that matter to a lesson. Choosing a value replays the reader's actions with it.
 * Until the lesson's first ending they are menus under More.
 */

import type { Parts } from "../../app/app.ts";
import { Part } from "../../app/elements/part.ts";
import { isQuiet } from "../../app/lesson/quiet.ts";
import { moveSwitch } from "../../app/run/run-again.ts";
import { h, redraw } from "../../base/dom.ts";
import { requestFrame } from "../../base/settled.ts";
import type { LessonSwitch } from "../../netsplit.js";
import { overflows } from "../../ui/fit.ts";
import { type Item, openMenu } from "../../ui/menu.ts";

type App = Parts<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "explorer" | "searchLesson"
>;

const move = (app: App, { label, options }: LessonSwitch, index: number, option: number) =>
  void moveSwitch(app, index, option, `${label}: ${options[option]}`);

/** An item for each switch that is not in view yet. An embed without a story has no switches. */
export function switchMenus(app: App): Item[] {
  const switches = isQuiet(app) && document.querySelector("netsplit-switches") ? app.lab?.lessonParts()?.switches : null;
  return (switches ?? []).map((each, index) => {
    const options = each.options.map((label, n) => ({
      label,
      disabled: n === each.chosen,
      run: () => move(app, each, index, n),
    }));
    return { label: `${each.label}…`, note: each.options[each.chosen ?? -1], run: (at) => openMenu(each.label, options, at) };
  });
}

class Switches extends Part<keyof App> {
  #switches: LessonSwitch[] = [];
  #isQuiet = true;

  setUp() {
    this.on(["open"], () => {
      this.#switches = this.app.lab?.lessonParts()?.switches ?? [];
      this.#draw();
    });
    this.on(["moment", "search"], () => this.#isQuiet && !isQuiet(this.app) && this.#draw(), { slow: true });
    this.onResize(() => requestFrame(() => this.isConnected && this.#draw()), this.#room);
  }

  /** The element whose width limits the switches. An embed's tray has no width until it opens. */
  get #room(): Element {
    return this.closest(".embed-tray, main") ?? this;
  }

  /** Draws radio buttons, or selects where those are too wide. */
  #draw() {
    this.#isQuiet = isQuiet(this.app);
    const switches = this.#isQuiet ? [] : this.#switches;
    const focused = [...this.children].findIndex((each) => each.contains(document.activeElement));
    const state = [switches, this.#room.clientWidth];
    if (!redraw(this, state, () => switches.map((each, index) => this.#group(each, index)))) return;
    if (overflows(this)) this.replaceChildren(...switches.map((each, index) => this.#select(each, index)));
    this.children[focused]?.querySelector<HTMLElement>("select, :checked")?.focus();
  }

  #choose(index: number, option: number) {
    const each = this.#switches[index];
    if (each) move(this.app, each, index, option);
  }

  #select({ label, options, chosen }: LessonSwitch, index: number) {
    const select: HTMLSelectElement = h(
      "select",
      { "aria-label": label, onchange: () => this.#choose(index, select.selectedIndex) },
      options.map((text) => h("option", null, text)),
    );
    select.selectedIndex = chosen ?? -1;
    return h("div", null, h("b", { "aria-hidden": "true" }, label), select);
  }

  #group({ label, options, chosen }: LessonSwitch, index: number) {
    const radio = (text: string, n: number) =>
      h(
        "label",
        null,
        h("input", {
          type: "radio",
          name: `switch${index}`,
          key: `${index}.${n}`,
          checked: n === chosen,
          onchange: () => this.#choose(index, n),
        }),
        text,
      );
    const id = `switch-name${index}`;
    return h("div", { role: "radiogroup", "aria-labelledby": id }, h("b", { id }, label), h("span", null, options.map(radio)));
  }
}
customElements.define("netsplit-switches", Switches);
