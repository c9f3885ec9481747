/**
 * `<netsplit-time>`: transport, speed, the time played so far with its marks, and the branches when there is more than one.
 * Arrow keys on the scrubber step by events, as everywhere.
 */

import { branchesOf, currentBranchOf } from "../app/branches.ts";
import { singleKey } from "../app/preferences.ts";
import type { Mark } from "../netsplit.js";
import { h, redraw, s, setText } from "../ui/dom.ts";
import { icon } from "../ui/icons.ts";
import { t } from "../ui/language.ts";
import { Part } from "../ui/part.ts";
import { count, speed, speeds, time } from "../ui/words.ts";
import "./branch-tree.ts";

/** The speed that is none. */
const BY_EVENT = "event";

class TimeBar extends Part {
  #play = h("button", {
    type: "button",
    class: "play",
    "aria-keyshortcuts": singleKey("k Space"),
    onclick: () => this.app.time.togglePlay(),
  });
  #speed = h("select", { "aria-label": t("Speed"), onchange: () => this.#choose() });
  #now = h("output", { class: "now", "aria-label": t("Time"), "aria-live": "off" });
  #range = h("input", {
    type: "range",
    min: 0,
    step: 1,
    "aria-label": t("Time played so far"),
    oninput: () => void this.app.time.seekTime(Number(this.#range.value)),
    onkeydown: (event: KeyboardEvent) => this.#key(event),
  });
  #marks = s("svg", { class: "marks", "aria-hidden": "true", preserveAspectRatio: "none" });
  #fork = h(
    "button",
    { type: "button", class: "quiet fork", "aria-keyshortcuts": singleKey("f"), onclick: () => this.app.actions.fork() },
    t("Fork"),
  );
  #undo = h(
    "button",
    { type: "button", class: "quiet", key: "undo", "aria-keyshortcuts": "Control+Z", onclick: () => this.app.actions.undo() },
    t("Undo"),
  );
  /** The runs before. */
  #kept = h("div", { class: "kept" });
  #branches = h("div", { class: "branches", role: "group", "aria-label": t("Branches") }, this.#undo, this.#kept);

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
      h("div", { class: "scrubber" }, this.#marks, this.#range),
      this.#fork,
      this.#branches,
    );
    this.on(["open", "moment"], () => this.#drawTime());
    this.#drawTime();
    this.on(["open", "moment"], () => this.#drawMarks(), { slow: true });
    this.on(["open", "branches"], () => this.#drawBranches());
    this.onResize(() => this.#drawMarks(), this.#marks);
  }

  #choose() {
    const { value } = this.#speed;
    if (value === BY_EVENT) this.app.time.playByEvent();
    else this.app.time.setSpeed(Number(value));
  }

  #drawTime() {
    const { lab } = this.app;
    const { playing } = this.app.run;
    redraw(this.#play, playing, () => [icon(playing ? "pause" : "play"), playing ? t("Pause") : t("Play")]);
    if (!lab) return;
    const cursor = lab.cursor();
    const pace = this.app.run.scenario?.pace ?? cursor.speed;
    redraw(this.#speed, [cursor.speed, cursor.by_event, pace], () => [
      h("option", { value: BY_EVENT, selected: cursor.by_event }, t("event by event")),
      ...speeds(cursor.speed, pace).map((value) =>
        h("option", { value, selected: value === cursor.speed && !cursor.by_event }, speed(value)),
      ),
    ]);
    setText(this.#now, time(cursor.at_us));
    // Offered where it makes a difference: in the past. Its place stays free, so that nothing jumps.
    this.#fork.classList.toggle("away", cursor.at_end);
    this.#range.max = String(Math.max(1, cursor.end_us));
    this.#range.value = String(cursor.at_us);
  }

  #drawMarks() {
    const { lab } = this.app;
    if (!lab) return;
    const { end_us, at_us, event, events } = lab.cursor();
    this.#range.setAttribute(
      "aria-valuetext",
      `${t("event {n} of {all}", { n: count(event), all: count(events) })}, ${time(at_us)}, ${this.app.actions.forks?.here() || this.app.caption.current.text}`,
    );
    const width = this.#marks.clientWidth;
    if (width === 0) return;
    const marks = lab.marks();
    redraw(this.#marks, [width, end_us, marks.length], () => {
      const thumb = 8;
      const x = (us: number) => thumb + (us / Math.max(1, end_us)) * (width - 2 * thumb);
      return marks.map((mark) => shape(mark, x(mark.at_us)));
    });
  }

  #drawBranches() {
    const { lab } = this.app;
    if (!lab) return;
    const branches = branchesOf(lab);
    const focused = this.querySelector(":focus");
    this.#undo.hidden = !currentBranchOf(lab)?.interventions.length;
    const runs = this.app.runs.saved;
    this.#branches.classList.toggle("away", branches.length < 2 && this.#undo.hidden && runs.length === 0);
    if (branches.length < 2) this.#tree?.remove();
    else if (!this.#tree) this.#branches.prepend(document.createElement("netsplit-branches"));
    redraw(
      this.#kept,
      runs.map(({ n, name }) => [n, name]),
      () =>
        runs.map((run, n) =>
          h(
            "button",
            {
              type: "button",
              class: "quiet",
              key: `run${n}`,
              title: run.scenario.title,
              onclick: () => this.app.runs.backTo(run),
            },
            t("Back to {run}", { run: run.name }),
          ),
        ),
    );
    // What was pressed may be gone with what it did: Fork, Undo, the way back.
    if (focused && !this.querySelector(":focus")?.checkVisibility({ visibilityProperty: true })) this.#play.focus();
  }

  get #tree() {
    return this.#branches.querySelector("netsplit-branches");
  }

  /** Page keys jump from story event to story event; the arrows are left to the lab's keys. */
  #key(event: KeyboardEvent) {
    if (event.key === "PageUp") this.app.time.stepBack("story");
    else if (event.key === "PageDown") this.app.time.step("story");
    else if (event.key === "ArrowUp") this.app.time.step("event");
    else if (event.key === "ArrowDown") this.app.time.stepBack("event");
    else return;
    event.preventDefault();
  }
}
customElements.define("netsplit-time", TimeBar);

/** Diamond: new epoch. Tick: commit. Cross: fault. Octagon: violation. Flag: intervention. */
export function shape(mark: Pick<Mark, "shape" | "label">, x: number) {
  const title = s("title", null, mark.label);
  const at = { class: mark.shape, transform: `translate(${x.toFixed(1)} 0)` };
  const d = {
    epoch: "M0 3 4 8 0 13-4 8Z",
    commit: "M0 5V11",
    fault: "M-4 4 4 12M4 4-4 12",
    violation: "M-2 3h4l3 3v4l-3 3h-4l-3-3v-4Z",
    intervention: "M-1 14V2h7l-2 3 2 3h-6V14Z",
  }[mark.shape];
  return s("g", at, s("path", { d }), title);
}
