/**
 * `<netsplit-board>`: the faults at the cursor. A switch or a slider shows its fault and also repairs it, and any other fault is a
 * line with its repair. With `data-complete`, every fault has a line.
 */

import { html, nothing, render } from "lit-html";
import { Part } from "../../app/elements/part.ts";
import { t } from "../../base/language.ts";
import { singleKey } from "../../base/preferences.ts";
import type { ActiveFault, FaultBoard, FaultSwitch, FaultSwitchRow, Press } from "../../netsplit.js";
import "../../ui/hint.ts";
import { pressQuick } from "../../views/actions/quick.ts";
import { BoardFocus } from "./board-focus.ts";
import { BoardSlider } from "./board-slider.ts";

/** The most letters of a node's name for which the switches share one width. */
const SHORT_NAME_MAX = 3;

class Board extends Part<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson"
> {
  #focus = new BoardFocus(this);
  #sliders: BoardSlider[] = [];

  setUp() {
    this.setAttribute("role", "toolbar");
    this.setAttribute("aria-label", t("Faults"));
    this.on(["open", "moment", "look", "settings"], () => this.#draw(), { slow: true });
    this.on(["branches"], () => this.#draw());
    this.#draw();
  }

  #read() {
    return this.app.lab?.faultBoard(this.app.look.selectedNode) ?? null;
  }

  #draw() {
    const board = this.#read();
    this.hidden = board === null;
    if (!board) return;
    const rows = this.#offered(board.rows);
    this.toggleAttribute("data-by-node", board.by_node);
    const columns = Math.max(1, ...rows.map(({ switches }) => switches.length));
    this.style.setProperty("--columns", String(columns));
    this.toggleAttribute(
      "data-long-names",
      !board.by_node && Boolean(rows[0]?.switches.some(({ label }) => label.length > SHORT_NAME_MAX)),
    );
    const content = html`
      ${this.#head(board)}
      <div class="board-rows">${rows.map((row) => this.#row(row))}</div>
      ${board.is_partial && rows.length > 0 ? html`<p class="muted">${t("Select a node in the picture to get its switches.")}</p>` : null}
      ${this.#sliderRows(board)}
      ${this.#lines(board)}`;
    this.#focus.keepDuring(() => render(content, this));
  }

  /** Leaves out the kinds of fault that are neither allowed nor active. */
  #offered(rows: FaultSwitchRow[]): FaultSwitchRow[] {
    const all = rows.flatMap(({ switches }) => switches);
    const kinds = new Set(all.filter(({ on, needs }) => on || this.app.run.limits.offers(needs)).map(({ kind }) => kind));
    return rows
      .map(({ name, switches }) => ({ name, switches: switches.filter(({ kind }) => kinds.has(kind)) }))
      .filter(({ switches }) => switches.length > 0);
  }

  #allows({ actions }: Press) {
    return actions.length > 0 && this.app.run.allows(actions);
  }

  #head({ faults }: FaultBoard) {
    const { offersRepairs, traits } = this.app.run;
    const repair = html`
      <button type="button" class="quiet" aria-disabled=${faults.length === 0}
        aria-keyshortcuts=${(traits.hasQuickButtons && singleKey("r")) || nothing}
        @click=${() => pressQuick(this.app, "repair")}>${t("Repair everything")}</button>`;
    return html`<div class="board-head" data-row><h3>${t("Faults")}</h3>${offersRepairs ? repair : null}</div>`;
  }

  #row({ name, switches }: FaultSwitchRow) {
    const about = this.hasAttribute("data-by-node") ? "" : switches[0]?.about;
    return html`
      <div class="board-row" data-row>
        <span aria-hidden="true" aria-description=${about || nothing}>${name}</span>
        <div class="board-switches">${switches.map((each) => this.#switch(each))}</div>
      </div>`;
  }

  #switch(shown: FaultSwitch) {
    // Voice control finds a button by its visible text, which may be an abbreviation.
    const name = shown.spoken.includes(shown.label) ? shown.spoken : `${shown.label}, ${shown.spoken}`;
    return html`
      <button type="button" aria-label=${name} aria-description=${shown.about || nothing} aria-pressed=${shown.on}
        aria-disabled=${!this.#allows(shown.press)} @click=${() => this.#flip(shown)}>${shown.label}</button>`;
  }

  /** Reads the switch again, because the run may have moved on since it was drawn. */
  #flip(shown: FaultSwitch) {
    const all = this.#read()?.rows.flatMap(({ switches }) => switches);
    const now = all?.find(({ kind, node }) => kind === shown.kind && node === shown.node);
    this.#press(now?.on === shown.on ? now.press : undefined);
  }

  #sliderRows({ sliders }: FaultBoard) {
    if (!this.app.run.limits.offers("channel")) return null;
    return sliders.map((slider, n) => {
      this.#sliders[n] ??= new BoardSlider((press) => this.#press(press));
      return this.#sliders[n].show(slider);
    });
  }

  #lines({ faults, unlisted }: FaultBoard) {
    // Limits may have removed the slider that would show a fault.
    const listsAll = this.hasAttribute("data-complete") || !this.app.run.limits.offers("channel");
    const listed = faults.filter(({ has_control }) => listsAll || !has_control);
    return html`
      <ul aria-label=${t("Active faults")} ?hidden=${listed.length === 0}>${listed.map((fault) => this.#line(fault))}</ul>
      ${unlisted > 0 ? html`<p class="muted">${t("{n} more {n|fault is|faults are} active.", { n: unlisted })}</p>` : null}`;
  }

  #line({ id, text, repair }: ActiveFault) {
    const press = () => this.#press(this.#read()?.faults.find((fault) => fault.id === id)?.repair);
    const button = html`<button type="button" class="quiet" aria-label=${`${t("Repair")}: ${text}`} @click=${press}>${t("Repair")}</button>`;
    return html`<li data-row><span>${text}</span>${this.#allows(repair) ? button : null}</li>`;
  }

  #press(press: Press | undefined) {
    if (press) this.app.actions.press(press);
    this.#draw();
  }
}
customElements.define("netsplit-board", Board);
