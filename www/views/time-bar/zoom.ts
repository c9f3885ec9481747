/**
 * `<netsplit-zoom>`: zooms the time bar and draws its track. For a long or zoomed run, an overview line shows the visible range.
 * Dragging it pans, and a double click shows everything.
 *
 * On the scrubber, + and - zoom and 0 toggles the full range. Ctrl+wheel and pinching also zoom, and horizontal scrolling pans.
 */

import type { Parts } from "../../app/app.ts";
import { Part } from "../../app/elements/part.ts";
import { h, redraw, s, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { time } from "../../base/words.ts";
import type { Lab, TimeBar } from "../../netsplit.js";
import { hideHint, showHint } from "../../ui/hint.ts";
import type { Flags } from "./flags/flags.ts";
import { type Hint, shape, TOP, timeMarks, track } from "./track.ts";
import { isOverTime, timeScale, timeWindow } from "./window.ts";

type App = Parts<"settings" | "run" | "look" | "explorer">;

class Zoom extends Part<keyof App> {
  #marks = s("svg", { class: "marks", "aria-hidden": "true" });
  #part = h("i");
  #cursor = h("b");
  #whole = h(
    "div",
    { class: "time-whole", hidden: true, "aria-hidden": "true", ondblclick: () => this.#window.all() },
    this.#part,
    this.#cursor,
  );
  #said = h("span", { role: "status", class: "hidden" });
  /** The legend, shown if there is room. Screen readers use the scrubber's text. */
  #key = h("ul", { "aria-hidden": "true" });
  #switch = h("button", { type: "button", class: "quiet", title: t("Show the whole run"), onclick: () => this.#all() }, t("All"));
  #buttons = h(
    "div",
    { role: "group", hidden: true, "aria-label": t("Visible time range") },
    button("\u2212", t("Zoom out"), () => this.#zoom(2)),
    button("+", t("Zoom in"), () => this.#zoom(0.5)),
    this.#switch,
  );
  /** The track's width in pixels. Reading it from the element in every frame would force a second layout. */
  #width = 0;
  #hints: Hint[] = [];
  /** The window stays fixed while the user drags the scrubber. */
  #grasped = false;
  /** Removes the scrubber's listeners on disconnect. */
  #ends = new AbortController();

  setUp() {
    const { signal } = this.#ends;
    const scrubber = this.#scrubber;
    scrubber.prepend(this.#marks);
    scrubber.append(this.#whole);
    this.append(this.#buttons, this.#said, this.#key);
    scrubber.addEventListener("keydown", (event) => this.#press(event), { signal });
    scrubber.addEventListener("flags", () => this.#drawMarks(), { signal });
    scrubber.addEventListener("wheel", (event) => this.#wheel(event), { signal, passive: false });
    scrubber.addEventListener("pointerdown", ({ button }) => button === 0 && this.#grasp(true), { signal });
    scrubber.addEventListener("pointermove", (event) => this.#explain(event), { signal });
    for (const type of ["pointerup", "pointercancel"]) addEventListener(type, () => this.#grasp(false), { signal });
    this.#whole.addEventListener("pointerdown", (event) => this.#hold(event));
    this.#whole.addEventListener("pointermove", (event) => this.#whole.hasPointerCapture(event.pointerId) && this.#moveTo(event));
    this.on(["open", "moment", "look"], () => this.#draw());
    this.on(["open", "moment", "look"], () => this.#align(), { slow: true });
    this.on(["open", "moment", "search", "look", "hand"], () => this.#drawMarks(), { slow: true });
    this.onResize(() => this.#resized(), this.#marks);
  }

  tearDown() {
    this.#grasp(false);
    this.#ends.abort();
  }

  get #window() {
    return timeWindow(this.app);
  }

  get #scrubber() {
    return this.closest("netsplit-time")?.querySelector(".scrubber") as HTMLElement;
  }

  #resized() {
    this.#align();
    this.#width = this.#marks.clientWidth;
    this.#draw();
    this.#drawMarks();
  }

  #draw() {
    const { lab } = this.app;
    if (!lab || this.#width === 0) return;
    const window = this.#window;
    window.follow();
    const { at_us } = lab.cursor();
    const { isPart, end } = window;
    // A diagram has its own zoom controls.
    const elsewhere = this.app.look.diagram !== null;
    const idle = elsewhere || (!isPart && !window.isLong);
    // If one of these buttons had the focus, move it to the scrubber.
    if (idle && this.#buttons.contains(document.activeElement)) this.#scrubber.querySelector("input")?.focus();
    this.#buttons.hidden = idle;
    this.#whole.hidden = elsewhere || !isPart;
    this.#switch.setAttribute("aria-pressed", String(window.isAll));
    this.#drawRange(at_us, Math.max(end, this.app.run.limits.clamp(at_us)));
    if (this.#whole.hidden) return;
    const { from, to } = window.shown;
    const share = (us: number) => Math.min(1, Math.max(0, us / end));
    this.#part.style.left = `${100 * share(from)}%`;
    this.#part.style.width = `${100 * (share(to) - share(from))}%`;
    this.#cursor.style.left = `${100 * share(at_us)}%`;
  }

  /** Limits the scrubber to the played time. */
  #drawRange(at_us: number, end: number) {
    const range = this.#scrubber.querySelector("input") as HTMLInputElement;
    const { from, to, x, at, thumb } = timeScale(this.app, this.#width);
    const [first, last] = [Math.max(this.app.run.limits.from_us, Math.round(from)), Math.round(Math.min(to, end))];
    range.min = String(first);
    range.max = String(last);
    const { knots } = this.#window;
    const usPerPixel = (last - first) / (x(last) - x(first)) || 1;
    range.value = String(knots ? first + (x(at_us) - x(first)) * usPerPixel : at_us);
    this.#window.timeOfValue = (value) => (knots ? Math.round(at(x(first) + (value - first) / usPerPixel)) : value);
    const whole = from >= 0 && to <= end && !knots;
    range.style.marginLeft = whole ? "" : `${x(first) - thumb}px`;
    const width = x(last) - x(first) + 2 * thumb;
    range.style.width = whole ? "" : `${width}px`;
    // A finger must find the slider early in a lesson, too. The thumb does not enter the padding.
    range.style.paddingRight = whole ? "" : `max(0px, var(--target) - ${width}px)`;
  }

  /** One cursor line runs through the time bar and the view above it: the scrubber begins and ends where the view's axis does. */
  #align() {
    const bar = this.closest("netsplit-time") as HTMLElement;
    const axis = this.#axis();
    bar.toggleAttribute("data-axis", axis !== null);
    if (!axis) return;
    const { left, right } = bar.getBoundingClientRect();
    bar.style.setProperty("--axis-left", `${Math.round(axis.left - left)}px`);
    bar.style.setProperty("--axis-right", `${Math.round(right - axis.right)}px`);
  }

  /** The axis position on the page, or null unless there is exactly one axis. */
  #axis() {
    const { settings } = this.app;
    const { view } = this.app.look;
    const stage = this.closest("netsplit-lab")?.querySelector("netsplit-stage");
    if (!stage || stage.querySelector("netsplit-stage")) return null;
    // If the axis is in a part of the view, that part's id ends in the view's name.
    const part = document.getElementById(`${stage.id}-${view}`);
    if (part) return part.getBoundingClientRect();
    const { painted } = this.#window;
    const diagram = stage.querySelector(".st-plot")?.getBoundingClientRect();
    return painted && diagram
      ? { left: diagram.left + painted.left * settings.zoom, right: diagram.left + painted.right * settings.zoom }
      : null;
  }

  /** A view over time already shows what the bands and curves would. */
  #timeBar(lab: Lab): TimeBar {
    const bar = lab.timeBar();
    return isOverTime(this.app) ? { ...bar, roles: [], partitions: [], commits_us: [], overlay: null } : bar;
  }

  #drawMarks() {
    const { lab } = this.app;
    const width = this.#width;
    if (!lab || width === 0) return;
    const sliders = this.#scrubber.querySelector<Flags>("netsplit-flags");
    sliders?.followPicture(width);
    const { from, to, x } = timeScale(this.app, width);
    const whole = this.#timeBar(lab);
    const marked = { ...whole, marks: this.app.explorer.marked(whole.marks) };
    const { bar, flags } = sliders?.place(marked, width) ?? { bar: marked, flags: [] };
    const scale = { from, to: Math.min(to, this.#window.end), x };
    const hasCurve = Boolean(bar.overlay?.curve_label);
    this.#scrubber.classList.toggle("with-curve", hasCurve);
    const lift = hasCurve ? Number.parseFloat(getComputedStyle(this.#scrubber).getPropertyValue("--lift")) || 0 : 0;
    const outages = this.app.look.hidesAnswers ? [] : lab.outages(Math.max(0, Math.floor(from)), Math.ceil(scale.to));
    redraw(this.#marks, [width, to, scale, this.#window.knots, bar, lift, flags, outages], () => {
      const { shapes, hints } = track(bar, scale, width, lift, flags, outages);
      this.#hints = hints;
      return shapes;
    });
    sliders?.draw();
    // Each shape has the hue of its first mark on the track.
    const met = timeMarks(this.app.run).flatMap(([name, label]) => {
      const look = this.#marks.querySelector(`.${name}`)?.getAttribute("class");
      return look ? [{ name, label, look }] : [];
    });
    redraw(this.#key, met, () =>
      met.map(({ name, label, look }) =>
        h("li", null, s("svg", { class: "marks", viewBox: "-8 0 16 16" }, shape(name, 0, 0, look)), label),
      ),
    );
  }

  /** Names the mark or the band below the pointer. A flag has its own description. */
  #explain({ clientX, clientY, buttons, target }: PointerEvent) {
    if (buttons !== 0 || (target as Element).closest("netsplit-flags")) return;
    const box = this.#marks.getBoundingClientRect();
    // Presentation mode enlarges the track.
    const zoom = box.width / this.#width;
    const x = (clientX - box.left) / zoom;
    const isAbove = clientY < box.top + TOP * zoom;
    const hint = this.#hints.find((each) => each.isAbove === isAbove && each.left - 1 <= x && x <= each.right + 1);
    if (hint?.text) showHint(hint.text, new DOMRect(clientX, box.top, 0, box.height));
    else hideHint();
  }

  // ---- zooming and moving

  /**
   * @param factor below 1 zooms in
   * @param at the fixed point
   */
  #zoom(factor: number, at = this.app.lab?.cursor().at_us) {
    this.#window.zoom(factor, at);
    this.#say();
  }

  /** Toggles between the full and the automatic range. */
  #all() {
    if (this.#window.isAll) this.#window.free();
    else this.#window.all();
    this.#say();
  }

  #say() {
    const { from, to } = this.#window.shown;
    setText(this.#said, t("From {from} to {to}", { from: time(Math.max(0, from)), to: time(Math.min(to, this.#window.end)) }));
  }

  #press(event: KeyboardEvent) {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "+" || event.key === "=") this.#zoom(0.5);
    else if (event.key === "-") this.#zoom(2);
    else if (event.key === "0") this.#all();
    else return;
    event.preventDefault();
  }

  #wheel(event: WheelEvent) {
    const { left, width } = this.#marks.getBoundingClientRect();
    const unit = event.deltaMode === 1 ? 16 : 1;
    const window = this.#window;
    if (event.ctrlKey) {
      const { at } = timeScale(this.app, width);
      window.zoom(Math.exp(Math.max(-80, Math.min(80, event.deltaY * unit)) / 240), at(event.clientX - left));
    } else if (window.isPart && Math.abs(event.deltaX) > Math.abs(event.deltaY)) window.pan((event.deltaX * unit) / width);
    else return;
    event.preventDefault();
  }

  #grasp(held: boolean) {
    if (held === this.#grasped) return;
    this.#grasped = this.#window.held = held;
    if (!held) this.app.changed("moment");
  }

  #hold(event: PointerEvent) {
    if (event.button !== 0) return;
    this.#whole.setPointerCapture(event.pointerId);
    this.#moveTo(event);
  }

  /** Centers the window on the pointer. */
  #moveTo({ clientX }: PointerEvent) {
    const { left, width } = this.#whole.getBoundingClientRect();
    this.#window.center(((clientX - left) / width) * this.#window.end);
  }
}

const button = (text: string, label: string, onclick: () => void) =>
  h("button", { type: "button", class: "quiet", "aria-label": label, title: label, onclick }, text);

/** Adds zoom controls to the time bar, and again after a rebuild. */
function offerZoom(app: App) {
  const offer = () => {
    const bar = document.querySelector("netsplit-time");
    if (bar && !bar.querySelector("netsplit-zoom"))
      bar.querySelector(".scrubber")?.after(document.createElement("netsplit-zoom"));
  };
  app.on(["open"], offer);
}

export function prepareLongRuns(app: App) {
  app.on(["open", "settings"], () => pauseAtAnswer(app));
  pauseAtAnswer(app);
  offerZoom(app);
}

/**
 * Playback pauses at the scenario's goal at any speed, and Play continues from there. Turning off pausing at violations turns
 * this off too, because the goal is often a violation.
 */
const pauseAtAnswer = (app: App) => app.lab?.pauseOn("goal", app.settings.values.stopAtViolation);

// Last, because an element that is already in the page uses the helpers at once.
customElements.define("netsplit-zoom", Zoom);
