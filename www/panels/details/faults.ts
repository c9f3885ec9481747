/** `<netsplit-faults>`: forms for the faults that take numbers, below the board unless a playground shows that. */

import { html, render } from "lit-html";
import { notLoaded } from "../../app/elements/on-demand.ts";
import { TabPart } from "../../app/elements/part.ts";
import { BETRAYALS } from "../../app/run/limits.ts";
import { t } from "../../base/language.ts";
import type { Lab, SystemText } from "../../netsplit.js";
import { button, fragment } from "../../ui/templates.ts";
import { startCut } from "../../views/actions/cutting.ts";
import { offersGroup } from "../../views/actions/fault-offers.ts";
import { openTraitor } from "../../views/actions/traitor.ts";
import { playground } from "../on-demand.ts";
import { groups } from "./fault-groups.ts";

type GroupName = keyof typeof groups;

/** Faults without effect that are named; the latest come last. */
const IDLE_LISTED = 3;

const titles = (): [GroupName, string][] => [
  ["links", t("Links")],
  ["slowNodes", t("Slow nodes")],
  ["clockErrors", t("Clocks")],
  ["disks", t("Disks")],
  ["order", t("Pending events")],
];

class Faults extends TabPart<"run" | "caption" | "time" | "actions" | "look"> {
  #notices = document.createElement("div");
  #forms = document.createElement("div");
  /** Redraw callbacks of the built groups. */
  #groups = new Map<HTMLDetailsElement, (() => void) | undefined>();
  /** The system that the groups were built for. */
  #system: SystemText | null = null;
  /** The actions that a challenge offered then. */
  #offered: string | undefined;
  #hasBoard = true;
  #board = document.createElement("netsplit-board");

  setUp() {
    this.append(this.#notices, this.#forms);
    this.keep([], () => this.#draw());
  }

  async #placeBoard() {
    // A playground's strip folds its own board while the panel is open.
    if (document.querySelector("netsplit-playground:not([data-strip])")) return this.#board.remove();
    if (this.#board.isConnected) return;
    this.#board.toggleAttribute("data-complete", true);
    this.prepend(this.#board);
    if (!(await playground.load())) this.#board.replaceChildren(notLoaded());
  }

  /** Builds the buttons and the groups' headings for the open run. */
  #make() {
    const { app } = this;
    const { limits } = app.run;
    const open = [...this.querySelectorAll("details")].map((group) => group.open);
    const editors = html`
      <div class="row">
        ${limits.offers("cut") ? button(t("Partition…"), () => startCut(app)) : null}
        ${app.lab?.lies() && limits.offers(...BETRAYALS) ? button(t("Choose a traitor…"), () => openTraitor(app)) : null}
      </div>`;
    const group = ([name, title]: [GroupName, string], n: number) => html`
      <details class="group" ?hidden=${!offersGroup(app, name)} ?open=${open[n]}
        @toggle=${({ currentTarget }: Event) => this.#fill(currentTarget as HTMLDetailsElement, name)}><summary>${title}</summary></details>`;
    this.#groups.clear();
    this.#forms.replaceChildren(fragment([editors, titles().map(group)]));
  }

  /** A group's controls are built when it is first opened. */
  #fill(place: HTMLDetailsElement, name: GroupName) {
    if (!place.isConnected) return;
    if (!this.#groups.has(place)) {
      const { content, draw } = groups[name](this.app);
      place.append(...content);
      this.#groups.set(place, draw);
    }
    this.#groups.get(place)?.();
  }

  /** The traitors that tell the truth, and so need no repair. For a system without a board, all faults. */
  #besideBoard(lab: Lab) {
    return this.#hasBoard ? lab.traitors().filter(({ lie }) => lie === "truth") : lab.faults();
  }

  #draw() {
    const { lab } = this.app;
    const { system } = this.app.run;
    if (!lab) return;
    void this.#placeBoard();
    const offered = this.app.run.limits.challenge?.offers.names.join();
    if (system !== this.#system || offered !== this.#offered) {
      this.#offered = offered;
      this.#system = system;
      this.#hasBoard = lab.faultBoard(null) !== null;
      this.#make();
    }
    for (const [place, draw] of this.#groups) if (place.open) draw?.();
    const idle = [...new Set(lab.notices().flatMap(({ name, text }) => (name === null ? text : [])))].slice(-IDLE_LISTED);
    const others = this.#besideBoard(lab).map(({ spoken }) => html`<p class="muted">${spoken}</p>`);
    render([others, idle.map((text) => html`<p class="setting-refused" role="status">${text}</p>`)], this.#notices);
  }
}
customElements.define("netsplit-faults", Faults);
