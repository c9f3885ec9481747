/** `<netsplit-switches>`: the settings and rules that matter to a lesson. Choosing a value replays the reader's actions with it. */

import { HOME } from "../app/address.ts";
import { moveSwitch } from "../app/run-again.ts";
import { requestFrame } from "../app/settled.ts";
import type { LessonSwitch } from "../netsplit.js";
import { h, redraw } from "../ui/dom.ts";
import { overflows } from "../ui/fit.ts";
import { Part } from "../ui/part.ts";

class Switches extends Part {
  #switches: LessonSwitch[] = [];
  /** Whether the opening page still shows only its question and steps. */
  #isBare = true;

  setUp() {
    this.on(["open"], () => {
      const parts = this.app.lab?.lessonParts();
      this.#switches = parts?.switches ?? [];
      this.#isBare = this.app.run.scenario?.id === HOME && !parts?.is_fix && this.app.lab?.changes().length === 0;
      this.#draw();
    });
    this.on(["moment"], () => this.#isBare && this.app.lab?.goal() && this.#draw(), { slow: true });
    this.onResize(() => requestFrame(() => this.isConnected && this.#draw()), this.#room);
  }

  /** The element whose width limits the switches. An embed's tray has no width until it opens. */
  get #room(): Element {
    return this.closest(".embed-tray, main") ?? this;
  }

  /** Draws radio buttons, or selects where those are too wide. */
  #draw() {
    this.#isBare &&= !this.app.lab?.goal();
    const switches = this.#isBare ? [] : this.#switches;
    const focused = [...this.children].findIndex((each) => each.contains(document.activeElement));
    const state = [switches, this.#room.clientWidth];
    if (!redraw(this, state, () => switches.map((each, index) => this.#group(each, index)))) return;
    if (overflows(this)) this.replaceChildren(...switches.map((each, index) => this.#select(each, index)));
    this.children[focused]?.querySelector<HTMLElement>("select, :checked")?.focus();
  }

  #choose(index: number, option: number) {
    const each = this.#switches[index];
    if (each) void moveSwitch(this.app, index, option, `${each.label}: ${each.options[option]}`);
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
