/**
 * `<netsplit-time>`: transport, speed, the time played so far with its marks, and the branches when there is more than one.
 * Arrow keys on the scrubber step by events, as everywhere.
 */

import { Part } from "../../app/elements/part.ts";
import { branchesOf } from "../../app/run/branches.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { singleKey } from "../../base/preferences.ts";
import { count, time } from "../../base/words.ts";
import { itemFor } from "../../ui/fit.ts";
import { icon } from "../../ui/icons.ts";
import { openMenu } from "../../ui/menu.ts";
import { flags, viewParts } from "../on-demand.ts";
import { drawSavedRuns } from "./saved-runs.ts";
import { chooseSpeed, drawSpeeds, speedItem } from "./speed-menu.ts";
import { timeWindow } from "./window.ts";

/** The buttons that a small window has in a menu. */
const FOLDED = "netsplit-zoom button, netsplit-branches > [data-key=unfold], .kept > button";

class TimeBar extends Part<"run" | "caption" | "time" | "actions" | "presenter" | "look" | "runs"> {
  #play = h("button", {
    type: "button",
    class: "play",
    "aria-keyshortcuts": singleKey("k Space"),
    onclick: () => this.app.presenter.togglePlay(),
  });
  #speed: HTMLSelectElement = h("select", { "aria-label": t("Speed"), onchange: () => chooseSpeed(this.app, this.#speed) });
  /** The time changes in every frame. A new node for it would make the browser apply the page's `:has()` rules again each time. */
  #nowText = new Text();
  #now = h("output", { class: "now", "aria-label": t("Time"), "aria-live": "off" }, this.#nowText);
  #range = h("input", {
    type: "range",
    step: 1,
    "aria-label": t("Time played so far"),
    oninput: () => void this.app.time.seekTime(timeWindow(this.app).timeOfValue(Number(this.#range.value))),
    onkeydown: (event: KeyboardEvent) => this.#key(event),
  });
  #undo = h(
    "button",
    { type: "button", key: "undo", "aria-keyshortcuts": "Control+Z", onclick: () => this.app.actions.press("undo") },
    icon("undo"),
    h("span", null, t("Undo")),
  );
  #more = h(
    "button",
    {
      type: "button",
      class: "time-more",
      "aria-label": t("More time controls"),
      "aria-haspopup": "menu",
      onclick: () => this.#openMore(),
    },
    icon("more"),
  );
  /** Saved runs. */
  #kept = h("div", { class: "kept" });
  #branches = h("div", { class: "branches", role: "group", "aria-label": t("Branches") }, this.#kept, this.#undo);

  setUp() {
    const step = (label: string, name: "back" | "forward", run: () => void) =>
      h("button", { type: "button", class: "quiet", "aria-label": label, title: label, onclick: run }, icon(name));
    this.append(
      h(
        "div",
        { class: "transport" },
        step(t("One event back"), "back", () => this.app.time.stepBack("event")),
        this.#play,
        step(t("One event forward"), "forward", () => this.app.time.step("event")),
      ),
      this.#speed,
      this.#now,
      h("div", { class: "scrubber", onmousedown: (event: MouseEvent) => this.#seekLabel(event) }, this.#range),
      this.#branches,
      this.#more,
    );
    this.on(["open", "moment"], () => this.#drawTime());
    this.#drawTime();
    this.on(["open", "moment"], () => this.#describe(), { slow: true });
    this.on(["open", "branches"], () => this.#drawBranches());
    const stop = this.on(["open", "branches"], () => {
      if (this.app.actions.movable.length === 0) return;
      stop();
      void this.#addFlags();
    });
    this.onResize(() => drawSavedRuns(this.app, this.#kept));
  }

  /** If their code cannot be loaded, the flags stay plain marks. */
  async #addFlags() {
    if ((await flags.load()) && this.isConnected) this.#range.after(document.createElement("netsplit-flags"));
  }

  /** A press on a moment's label goes to that moment, not to the time below the pointer. */
  #seekLabel(event: MouseEvent) {
    const label = [...this.querySelectorAll<SVGElement>(".scrubber [data-us]")].find((each) => {
      const { left, right, top, bottom } = each.getBoundingClientRect();
      return left <= event.x && event.x <= right && top <= event.y && event.y <= bottom;
    });
    if (!label || event.button !== 0 || (event.target !== event.currentTarget && event.target !== this.#range)) return;
    event.preventDefault();
    this.#range.focus();
    void this.app.time.seekTime(Number(label.dataset.us));
  }

  #openMore() {
    const items = [...this.querySelectorAll<HTMLButtonElement>(FOLDED)].map(itemFor);
    // A phone's playground has neither the speed nor the steps in the bar.
    if (!this.#speed.checkVisibility()) {
      const steps = [...this.querySelectorAll<HTMLButtonElement>(".transport > .quiet")].map(itemFor);
      items.unshift(speedItem(this.app, this.#speed), ...steps);
    }
    openMenu(t("Time"), items, this.#more);
  }

  #drawTime() {
    const { lab } = this.app;
    const { playing } = this.app.run;
    redraw(this.#play, playing, () => [icon(playing ? "pause" : "play"), playing ? t("Pause") : t("Play")]);
    if (!lab) return;
    const cursor = lab.cursor();
    drawSpeeds(this.app, this.#speed);
    const now = time(cursor.at_us);
    if (this.#nowText.data !== now) this.#nowText.data = now;
    const { from_us, to_us } = this.app.run.limits;
    this.#range.min = String(from_us);
    this.#range.max = String(Math.max(1, Math.min(cursor.end_us, to_us)));
    this.#range.value = String(cursor.at_us);
  }

  #describe() {
    const { lab } = this.app;
    if (!lab) return;
    const { at_us, event, events } = lab.cursor();
    this.#range.setAttribute(
      "aria-valuetext",
      `${t("event {n} of {all}", { n: count(event), all: count(events) })}, ${time(at_us)}, ${this.app.actions.forks?.here() || this.app.caption.text}`,
    );
  }

  #drawBranches() {
    const { lab } = this.app;
    if (!lab) return;
    const branches = branchesOf(lab);
    const focused = this.querySelector(":focus");
    this.#undo.hidden = !this.app.run.traits.allowsActions;
    this.#undo.disabled = !this.app.actions.canUndo;
    if (branches.length < 2) this.#tree?.remove();
    else if (!this.#tree) this.#addTree();
    drawSavedRuns(this.app, this.#kept);
    // Back and Undo can disappear when pressed.
    if (focused && !this.querySelector(":focus")?.checkVisibility({ visibilityProperty: true })) this.#play.focus();
  }

  /** The element draws itself once the parts have defined it. */
  #addTree() {
    this.#branches.prepend(document.createElement("netsplit-branches"));
    void viewParts.need();
  }

  get #tree() {
    return this.#branches.querySelector("netsplit-branches");
  }

  /** Page keys jump from story event to story event, unless they are a clicker's. Left and Right are left to the lab's keys. */
  #key(event: KeyboardEvent) {
    if (this.app.presenter.takesPageKeys && /^Page/.test(event.key)) return;
    if (event.key === "PageUp") this.app.time.stepBack("story");
    else if (event.key === "PageDown") this.app.time.step("story");
    else if (event.key === "ArrowUp") this.app.time.step("event");
    else if (event.key === "ArrowDown") this.app.time.stepBack("event");
    else return;
    event.preventDefault();
  }
}
customElements.define("netsplit-time", TimeBar);
