/**
 * `<netsplit-space-time>`: the space-time diagram. The lab draws it, and this element handles input.
 *
 * Dragging and the wheel pan and zoom. Clicking an event seeks to it and highlights its causal past and future. Shift-click or
 * "Before or after…" compares it with a second event. Left and Right move along a lane, or along messages with Shift. Up and
 * Down change lanes.
 */

import type { Parts } from "../../app/app.ts";
import { Part } from "../../app/elements/part.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { requestFrame } from "../../base/settled.ts";
import { count } from "../../base/words.ts";
import type {
  SpaceTimeHit as Hit,
  SpaceTimeLook as Look,
  SpaceTimeFound,
  SpaceTimePainted,
  TraceDiagram,
} from "../../netsplit.js";
import { TimeWindow, timeWindow } from "../time-bar/window.ts";
import { Bar, chooseLanes, type State, save } from "./bar.ts";
import { CompareBranch } from "./branch.ts";
import { Choice } from "./choice.ts";
import { Differences } from "./differences.ts";
import { Find } from "./find.ts";
import { pressed } from "./keys.ts";
import { Pointer } from "./pointer.ts";
import { busyWith, Reading } from "./reading.ts";
import { Run } from "./run.ts";
import type { Subject } from "./subject.ts";
import { Telling } from "./telling.ts";
import { Trace } from "./trace.ts";
import { Twin } from "./twin.ts";
import { FIRST, Window } from "./window.ts";

type App = Parts<"settings" | "run" | "caption" | "time" | "look" | "runs">;

class SpaceTime extends Part<keyof App> {
  #canvas = h("canvas", { "aria-hidden": "true" });
  #twin = new Twin({
    onkeydown: (event) => this.#key(event),
    onfocus: () =>
      void (
        this.matches(":has(:focus-visible)") &&
        this.#choice.hover === null &&
        this.#focusEvent(this.#choice.selected ?? this.#latest())
      ),
  });
  #telling = new Telling({
    event: (n) => this.#source?.spaceTimeEvent(n, this.#look()),
    lanes: () => this.#source?.spaceTimeLanes() ?? [],
    marks: (pointed) => this.#marks(pointed),
  });
  #plot = h("div", { class: "st-plot" }, this.#canvas, this.#twin.element, ...this.#telling.elements);
  #choice = new Choice({
    subject: () => this.#subject,
    look: () => this.#look(),
    changed: () => this.#bar.draw(),
    ask: () => this.#ask(),
    telling: () => this.#telling,
  });

  /** The diagram's own window, or the time bar's when the axis is the run's time. */
  #window = new Window();
  #pointer = new Pointer(this.#plot, {
    window: () => this.#window,
    zoom: () => this.app.settings.zoom,
    hit: (x, y) => this.#hit(x, y),
    moved: () => this.#ask(),
    point: (hit) => this.#point(hit),
    choose: (hit, second) => (hit ? this.#choose(hit, second) : this.#drawTwin()),
  });
  #find = new Find({
    source: () => this.#source,
    isConnected: () => this.isConnected,
    from: () => this.#choice.hover ?? this.#choice.selected,
    found: (found) => this.#found(found),
    changed: () => {
      this.#bar.draw();
      this.#ask();
    },
    closed: () => {
      this.#bar.draw();
      this.#twin.element.focus();
    },
  });
  #differences = new Differences(({ event }) => void (event !== null && this.#choice.select(event)));
  #branch = new CompareBranch({
    app: () => this.app,
    isConnected: () => this.isConnected,
    found: (event) => this.#window.show(this.#placeOf(event)),
    ask: () => this.#ask(),
  });
  #reading = new Reading();
  #bar = new Bar(() => this.#controls(), {
    setAxis: (axis) => this.#setAxis(axis),
    zoom: (factor) => this.#zoom(factor),
    all: () => this.#all(),
    find: () => this.#find.open(),
    findPattern: () => void this.#find.drawPattern(),
    chainTo: () => this.#choice.chainTo(),
    collapse: () => this.#collapse(),
    chooseLanes: () => void chooseLanes(this.#source?.spaceTimeLanes() ?? [], this.#hidden, () => this.#lanesChanged()),
    compare: (branch) => this.#branch.compare(branch),
    save: () => this.#save(),
  });

  #size = { width: 0, height: 0, dpr: 1 };
  #axis: "time" | "order" = "time";
  /** Whether events have times: without them, there is only one axis. */
  #timed = true;
  #hidden: Set<number> = new Set();
  #collapsed = false;
  /** The events of the current match. */
  #match: number[] = [];
  #frame = 0;
  #of = "";
  #cursor = -1;
  #place = "";

  setUp() {
    this.#subject = this.closest("netsplit-foreign") ? new Trace(this.app, this) : new Run(this.app);
    this.#window = this.#windowOf("time");
    this.append(this.#bar.element, this.#find.element, this.#differences.element, this.#plot);
    this.#bar.draw();
    this.onResize(() => this.#resized(), this.#plot);
    this.on(["open", "moment", "look", "settings", "branches"], () => this.#ask());
    this.on(["open", "branches"], () => this.#bar.draw());
    this.#resized();
  }

  tearDown() {
    cancelAnimationFrame(this.#frame);
    this.#subject?.free();
    if (this.#window instanceof TimeWindow) this.#window.leave();
    if (this.#root?.look.diagram === this.#picture) this.#root.look.diagram = null;
  }

  /** The run or trace that the diagram shows. */
  #subject: Subject | null = null;

  get #source() {
    return this.#subject?.source ?? null;
  }

  #root: App | null = null;
  #picture = () => ({
    source: this.#source,
    look: { ...this.#look(), dpr: 1, theme: "light" as const, hover: null, chips: true },
  });

  // ---- painting

  #resized() {
    this.#root = this.app;
    const shown = this.getBoundingClientRect().width > 0;
    // Print styles hide this element, but the printout still needs its diagram.
    if (!shown && matchMedia("print").matches) return;
    // Only the main view is exported.
    if (shown && !this.closest("[data-beside]")) this.app.look.diagram = this.#picture;
    else if (this.app.look.diagram === this.#picture) this.app.look.diagram = null;
    const { width, height } = this.#plot.getBoundingClientRect();
    const { zoom } = this.app.settings;
    this.#size = { width: Math.round(width / zoom), height: Math.round(height / zoom), dpr: devicePixelRatio * zoom };
    this.#ask();
  }

  #ask() {
    if (this.#frame === 0) this.#frame = requestFrame(() => this.#paint());
  }

  #look(): Look {
    // Show all loaded events until the initial range is set.
    const range = this.#window.begun ? this.#window.range : null;
    return {
      ...this.#size,
      theme: this.app.look.theme,
      axis: this.#axis,
      from: range?.from ?? 0,
      to: range?.to ?? 0,
      scroll: this.#pointer.scroll,
      hidden: [...this.#hidden],
      collapsed: this.#collapsed,
      selected: this.#choice.selected,
      other: this.#choice.other,
      hover: this.#choice.hover,
      ...this.#subject?.look(),
      ...(this.#match.length > 0 ? { found: this.#match } : {}),
    };
  }

  #paint() {
    this.#frame = 0;
    const source = this.#source;
    const { width, height } = this.#size;
    if (!source || width === 0 || height === 0) return;
    const read = this.#reading.on(source, this.app.run.playing);
    if (!read.ok) return this.#telling.tell(read.error.message);
    const { read: upTo, all, drawn } = read.value;
    this.#forget();
    if (this.#subject instanceof Run)
      this.#branch.follow(this.app.run.comparing ? (this.app.lab?.compared()?.branch ?? null) : null);
    const busy = busyWith(read.value);
    this.#find.follow(`${this.#of} ${all}`);
    if (busy !== "" || (this.#telling.tells && !this.#find.searching)) this.#telling.tell(busy);
    if (busy !== "") this.#ask();
    if (upTo < all && (this.#window.painted === null ? drawn <= FIRST : !this.#reading.isDue)) return;
    if (this.#reading.putsOff()) return this.#ask();
    if (!this.#window.begun) this.#first(upTo, all);
    this.#follow();
    const painted = source.spaceTimePaint(this.#canvas, this.#look());
    this.#reading.painted();
    if (painted.ok) {
      this.#window.painted = painted.value;
      this.#stands(painted.value);
      // Paths through hidden lanes are computed over several frames.
      if (!painted.value.whole) this.#ask();
      this.dataset.whole = String(painted.value.whole);
      this.#plot.style.setProperty("--left", `${Math.round(painted.value.left * this.app.settings.zoom)}px`);
    }
    if (this.#axis === "time" && painted.ok && this.#timed !== painted.value.by_time) {
      this.#timed = painted.value.by_time;
      this.#bar.draw();
    }
    this.dataset.read = String(upTo);
    this.dataset.detail = this.#window.painted?.detail ?? "";
    if (upTo < all) return;
    if ("ready" in this.dataset) return this.#twin.soon(() => this.isConnected && this.#drawTwin(), this.app.run.playing);
    this.dataset.ready = "";
    this.#compared();
    this.#drawTwin();
  }

  /** Publishes the axis position so that the time bar can align with it. */
  #stands({ by_time, left, right }: SpaceTimePainted) {
    const place = `${by_time} ${left} ${right}`;
    if (place === this.#place) return;
    this.#place = place;
    this.app.changed("look");
  }

  /** Reports the first difference between two executions and brings it into view. */
  #compared() {
    const source = this.#source;
    this.#differences.show(source && "traceDiff" in source ? (source as TraceDiagram) : null);
    if (!this.#differences.isOpen) return;
    this.#bar.draw();
    this.#resized();
    this.dispatchEvent(new Event("compared", { bubbles: true }));
    const first = this.diagram?.traceDifference(0)?.event ?? null;
    if (first !== null) this.#window.show(this.#placeOf(first));
  }

  /** The diagram of a trace, for its page. */
  get diagram(): TraceDiagram | null {
    const source = this.#source;
    return source && "traceDiff" in source ? (source as TraceDiagram) : null;
  }

  /** @param number zero-based index of the difference */
  showDifference(number: number) {
    this.#differences.to(number);
  }

  /** Clears the selection when the run, branch or trace changes. */
  #forget() {
    const subject = this.#subject;
    if (!subject || subject.key === this.#of) return;
    const other = this.#of !== "" && subject.isAnother(this.#of);
    this.#of = subject.key;
    this.#choice.forget();
    this.#find.forget();
    this.#branch.forget();
    this.#cursor = -1;
    if (other) {
      this.#window.reset();
      this.#hidden.clear();
      this.#differences.show(null);
      delete this.dataset.ready;
    }
    for (const lane of subject.unused ?? []) this.#hidden.add(lane);
    this.#bar.draw();
  }

  /** Sets the initial window to end just after the cursor, once events are loaded that far. */
  #first(upTo: number, all: number) {
    const event = this.#subject?.begins() ?? null;
    if (event !== null && upTo < Math.min(event, all)) return;
    this.#window.begun = true;
    if (event === null || all <= FIRST) return;
    this.#window.begin(this.#placeOf(Math.max(0, event - FIRST)), this.#placeOf(Math.min(all - 1, event)));
  }

  /** An event's position on the axis. */
  #placeOf(event: number): number {
    return this.#source?.spaceTimeWhere(event, this.#look())?.place ?? 0;
  }

  /** Keeps the cursor, and selections from other views, in the window. */
  #follow() {
    const selection = this.#subject?.selection();
    if (selection !== undefined && selection !== this.#choice.selected) {
      this.#choice.follow(selection);
      if (selection !== null) this.#window.show(this.#placeOf(selection));
    }
    const cursor = this.#subject?.cursor();
    if (!cursor || cursor.event === this.#cursor) return;
    const moved = this.#cursor >= 0;
    this.#cursor = cursor.event;
    if (!moved) return;
    this.#window.follow(this.#axis === "time" ? cursor.at : cursor.event === 0 ? 0 : this.#placeOf(cursor.event - 1) + 0.5);
  }

  // ---- hover and selection

  #hit(x: number, y: number): Hit | null {
    const hit = this.#source?.spaceTimeHit(x, y, this.#look());
    return hit?.ok ? hit.value : null;
  }

  #choose(hit: Hit, second: boolean) {
    if (hit.event !== null) return this.#choice.select(hit.event, second);
    if (hit.kind === "lane" && hit.lane !== null) return this.#subject?.chooseLane(hit.lane);
    if (hit.place === null) return;
    if (hit.kind === "minimap") {
      this.#window.center(hit.place);
      return this.#ask();
    }
    if (this.#choice.selected !== null) return this.#choice.nothing();
    this.#subject?.choosePlace(this.#axis, hit.place, hit.n ?? 0);
  }

  #point(hit: Hit | null) {
    this.#plot.style.cursor = hit?.event !== null && hit?.event !== undefined ? "pointer" : "";
    this.#choice.point(hit);
  }

  /** Page positions of the items in focus, which notes must not cover. */
  #marks(pointed: number | null) {
    const box = this.#plot.getBoundingClientRect();
    const { zoom } = this.app.settings;
    return [pointed, this.#choice.selected, this.#choice.other].flatMap((event) => {
      const at = event === null ? null : this.#source?.spaceTimeWhere(event, this.#look());
      return at?.x == null || at.y === null ? [] : [{ x: box.x + at.x * zoom, y: box.y + at.y * zoom }];
    });
  }

  // ---- keyboard and accessible twin

  #latest() {
    return this.#subject?.latest() ?? 0;
  }

  #key(event: KeyboardEvent) {
    const choice = this.#choice;
    const from = choice.hover ?? choice.selected ?? this.#latest();
    const known = pressed(event, {
      walk: (way, alongMessages) => {
        const to = this.#source?.spaceTimeWalk(from, way, this.#look()) ?? null;
        if (to !== null) this.#focusEvent(to);
        else this.#telling.say(alongMessages ? t("There is no message to follow.") : t("The lane ends here."));
      },
      choose: (second) => choice.select(from, second),
      pan: (part) => this.#window.pan(part),
      zoom: (factor) => this.#zoom(factor),
      all: () => this.#all(),
      next: (back) => (this.#find.isOpen ? this.#find : this.#differences).next(back),
      find: () => this.#find.open(),
      leave: () => {
        const leaves = choice.selected !== null || choice.chaining;
        if (leaves) choice.nothing();
        return leaves;
      },
    });
    if (!known) return;
    event.preventDefault();
    event.stopPropagation();
    this.#ask();
  }

  #focusEvent(event: number) {
    if (!this.#source) return;
    this.#choice.hover = event;
    this.#window.show(this.#placeOf(event));
    this.#telling.point(null, event);
    this.#drawTwin();
    this.#ask();
  }

  #drawTwin() {
    const source = this.#source;
    if (!source || this.#size.width === 0 || this.dataset.read === undefined) return;
    this.#twin.draw(source, this.#look(), this.app.settings.zoom, (event) => this.#subject?.timeOf(event));
  }

  // ---- the controls

  #controls(): State {
    return {
      timed: this.#timed,
      axis: this.#axis,
      finding: this.#find.isOpen,
      chaining: this.#choice.chaining,
      chosen: this.#choice.selected !== null,
      collapsed: this.#collapsed,
      compared: this.#branch.branch,
      others: this.#subject?.others() ?? [],
    };
  }

  /** @param factor below 1 zooms in, around the focused or selected event if visible */
  #zoom(factor: number) {
    const event = this.#choice.hover ?? this.#choice.selected;
    this.#window.zoom(factor, event === null ? undefined : this.#placeOf(event));
    this.#ask();
  }

  /** Hiding or showing lanes or events shifts all positions on the order axis. */
  #lanesChanged() {
    if (this.#axis === "order") this.#window.reset();
    this.#ask();
  }

  #all() {
    this.#window.all();
    this.#ask();
  }

  #windowOf(axis: "time" | "order") {
    return axis === "time" && this.#subject instanceof Run ? timeWindow(this.app) : new Window();
  }

  #setAxis(axis: "time" | "order") {
    if (axis === this.#axis) return;
    this.#axis = axis;
    if (this.#window instanceof TimeWindow) this.#window.leave();
    this.#window = this.#windowOf(axis);
    this.#bar.draw();
    this.#ask();
  }

  #collapse() {
    this.#collapsed = !this.#collapsed;
    this.#lanesChanged();
  }

  #save() {
    const { source, look } = this.#picture();
    const svg = source?.spaceTimeSvg({
      ...look,
      width: Math.max(720, this.#size.width),
      height: Math.max(400, this.#size.height),
    });
    if (svg?.ok) save(svg.value, this.#subject?.name ?? "run");
  }

  /** @param found the current match */
  #found(found: SpaceTimeFound | null) {
    this.#match = found?.events ?? [];
    if (!found) return;
    const first = found.events[0];
    // Selecting an event of a run would move its cursor.
    if (first !== undefined && this.#subject instanceof Trace && !this.#choice.chaining) this.#choice.select(first);
    if (first !== undefined) this.#focusEvent(first);
    this.#telling.say(`${count(found.index + 1)}: ${found.text}`);
    this.#ask();
  }
}
customElements.define("netsplit-space-time", SpaceTime);
