/** `<netsplit-switches>`: the settings and rules that matter to a lesson. Choosing a value replays the reader's actions with it. */

import { HOME } from "../app/address.ts";
import { moveSwitch } from "../app/run-again.ts";
import type { LessonSwitch } from "../netsplit.js";
import { h, redraw } from "../ui/dom.ts";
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
    this.on(["moment"], () => this.#isBare && this.#draw(), { slow: true });
  }

  #draw() {
    this.#isBare &&= !this.app.lab?.goal();
    const switches = this.#isBare ? [] : this.#switches;
    redraw(this, switches, () => switches.map((each, index) => this.#group(each, index)));
  }

  #group({ label, options, chosen }: LessonSwitch, index: number) {
    const choose = (option: number) => void moveSwitch(this.app, index, option, `${label}: ${options[option]}`);
    const radio = (text: string, n: number) =>
      h(
        "label",
        null,
        h("input", {
          type: "radio",
          name: `switch${index}`,
          key: `${index}.${n}`,
          checked: n === chosen,
          onchange: () => choose(n),
        }),
        text,
      );
    const id = `switch-name${index}`;
    return h("div", { role: "radiogroup", "aria-labelledby": id }, h("b", { id }, label), h("span", null, options.map(radio)));
  }
}
customElements.define("netsplit-switches", Switches);
