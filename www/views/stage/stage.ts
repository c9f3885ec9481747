/**
 * `<netsplit-stage>`: the canvas and its accessible twin for keyboards and screen readers.
 *
 * Hovering previews an item, and a click selects it and shows its main faults. The stage is one tab stop: Up and Down
 * move between items, and Enter acts as a click. Other gestures are in `gestures.ts`.
 *
 * A prerendered opening frame is shown until the lab has loaded.
 */

import { asksToHideAnswers } from "../../app/address/address-bar.ts";
import { notLoaded } from "../../app/elements/on-demand.ts";
import { Part } from "../../app/elements/part.ts";
import { isPickable } from "../../app/run/look.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { Target, ViewName, Which } from "../../netsplit.js";
import { closeBar } from "../../ui/menu.ts";
import { openActions, openFaults } from "../actions/node-actions.ts";
import { picksOnStage, pickToSend } from "../actions/sending.ts";
import { diagrams } from "../on-demand.ts";
import { Gestures } from "./gestures.ts";
import "./rule-sign.ts";

/** Maximum items in the twin. A large cluster lists those around the selection. */
const TWIN_MAX = 300;
const TWIN_MAX_CROWD = 60;
const CROWD = 60;
/** Refresh interval of a large cluster's twin while it is unfocused during playback. */
const CROWD_MS = 2000;
const HANDS = [
  "pointerenter",
  "pointerdown",
  "pointermove",
  "pointerup",
  "pointercancel",
  "pointerleave",
  "click",
  "wheel",
  "contextmenu",
  "touchmove",
];

export class Stage extends Part<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson"
> {
  #canvas = h("canvas", { "aria-hidden": "true" });
  #label = t("Up and Down move through the picture. Enter opens the action menu.");
  #twin = h("ul", {
    role: "listbox",
    tabindex: 0,
    class: "twin",
    "aria-multiselectable": "true",
    "aria-label": this.#label,
    onkeydown: (event: KeyboardEvent) => this.#key(event),
    onfocus: (event: FocusEvent) => this.#focused(event),
  });
  #size = { width: 0, height: 0, dpr: 1 };
  #twinAt = 0;
  /** The ids of the items when the selected one was last among them. */
  #order: string[] = [];
  /** Created on first use. */
  #gestures: Gestures | null = null;

  /** Whether this stage shows the compared branch. */
  get #there() {
    return "there" in this.dataset;
  }

  /** The run that this stage shows. */
  get run(): Which {
    if (!this.app.look.showsBoth) return this.app.run.focus;
    return "second" in this.dataset ? "second" : "first";
  }

  get view(): ViewName {
    return (this.dataset.beside as ViewName | undefined) ?? this.app.look.view;
  }

  /** Whether the view can be zoomed. */
  get zooms() {
    return this.app.look.viewText(this.view)?.axis === "stage";
  }

  /** Whether the view shows scrollable logs. */
  get scrolls() {
    return this.app.look.viewText(this.view)?.axis === "positions";
  }

  setUp() {
    if (location.hash !== "" || asksToHideAnswers()) this.#dropOpening();
    // Another run may open with a diagram, which then loads beside the wasm.
    if (!this.querySelector(".opening") && !this.app.look.figure) void diagrams.load();
    this.id ||= "stage";
    this.append(this.#canvas, this.#twin);
    this.onResize(() => this.#resized());
    this.on(["settings"], () => this.#resized());
    this.on(["open", "look"], () => this.#drawDiagram());
    this.on(["open", "moment", "look", "mode", "settings"], () => this.#paint());
    this.on(["open", "moment", "look", "settings"], () => this.#drawTwin(), { slow: true });
    this.append(document.createElement("netsplit-rule-sign"));
    for (const type of ["pointerdown", "keydown"])
      this.addEventListener(type, (event) => this.#turnHere(event), { capture: true });
    for (const type of HANDS) this.addEventListener(type, (event) => this.#hand(event), { passive: false });
  }

  // ---- a view that draws itself

  get isDiagram() {
    return this.app.lab !== null && (this.view === "space-time" || this.view === "history");
  }

  #drawDiagram() {
    // The main stage is labeled by its tab. A nested stage gets its label in `split.ts`.
    if (this.id === "stage") {
      this.setAttribute("role", "tabpanel");
      this.setAttribute("aria-labelledby", `view-${this.view}`);
    }
    const own = this.isDiagram ? this.view : null;
    this.toggleAttribute("data-diagram", own === "space-time");
    this.toggleAttribute("data-history", own === "history");
    // One space-time diagram shows both compared branches.
    this.#toggleElement("netsplit-space-time", own === "space-time" && !this.#there);
    this.#toggleElement("netsplit-history", own === "history");
  }

  #toggleElement(name: string, wanted: boolean) {
    const element = this.querySelector(`:scope > ${name}`);
    if (!wanted) return element?.remove();
    if (element) return;
    this.#dropOpening();
    this.removeAttribute("data-loading");
    const added = this.appendChild(document.createElement(name));
    void diagrams.load().then((loaded) => loaded ?? added.append(notLoaded()));
  }

  // ---- painting

  #resized() {
    const { width, height } = this.getBoundingClientRect();
    const { zoom } = this.app.settings;
    this.#size = { width: Math.round(width / zoom), height: Math.round(height / zoom), dpr: devicePixelRatio * zoom };
    this.app.changed("look");
  }

  /** Options for the painter. */
  options() {
    const { look, run, caption } = this.app;
    const callout_elsewhere = (run.traits.panel === "walkthrough" && !look.figure) || caption.callout !== null;
    const deciding = this.run === run.focus && !this.#there ? look.deciding : null;
    const options = { ...look.paintOptions(this.#size), run: this.run, there: this.#there, callout_elsewhere, deciding };
    return look.selectedMessage && this.run !== run.focus ? { ...options, selected: null } : options;
  }

  #paint() {
    const { lab } = this.app;
    const { width, height, dpr } = this.#size;
    if (!lab || width === 0 || height === 0 || this.isDiagram) return;
    const [pixelsWide, pixelsHigh] = [Math.round(width * dpr), Math.round(height * dpr)];
    if (this.#canvas.width !== pixelsWide) this.#canvas.width = pixelsWide;
    if (this.#canvas.height !== pixelsHigh) this.#canvas.height = pixelsHigh;
    lab.paint(this.#canvas, this.view, this.options());
    this.#dropOpening();
    this.removeAttribute("data-loading");
  }

  /** Removes the prerendered frame once the canvas is ready or another run opens. */
  #dropOpening() {
    for (const picture of this.querySelectorAll(".opening")) picture.remove();
  }

  // ---- the twin

  get #crowd() {
    return (this.app.run.system?.nodes.length ?? 0) > CROWD;
  }

  /** The selectable items, in reading order. */
  targets(): Target[] {
    return this.#readTwin().targets;
  }

  #readTwin() {
    const { lab } = this.app;
    const { selected } = this.app.look;
    return lab?.twin(this.view, this.options(), selected, this.#crowd ? TWIN_MAX_CROWD : TWIN_MAX) ?? { targets: [], aside: "" };
  }

  #drawTwin() {
    const { selected, viewport } = this.app.look;
    const { playing } = this.app.run;
    const now = performance.now();
    // A diagram has no callouts.
    if (this.isDiagram) return this.#tellAside(this.app.run.isPair ? "" : (this.app.caption.ending ?? ""));
    if (this.#crowd && playing && now - this.#twinAt < CROWD_MS && !this.contains(document.activeElement)) return;
    this.#twinAt = now;
    const { targets, aside } = this.#readTwin();
    this.#tellAside(aside);
    const name = this.app.run.isPair && this.app.lab?.summaries().find(({ run }) => run === this.run)?.name;
    const view = this.app.look.viewText(this.view)?.name;
    this.#twin.ariaLabel = [name, view, this.#label].filter(Boolean).join(". ");
    const marked = (id: string) =>
      isPickable(id)
        ? viewport.picked.includes(id)
        : id === selected || (id.startsWith("node:") && viewport.chosen.has(Number(id.slice(5))));
    redraw(this.#twin, [targets.map(({ id, label }) => [id, label]), selected, [...viewport.chosen], viewport.picked], () =>
      targets.map(({ id, label }) =>
        h("li", { role: "option", id: this.#twinId(id), "aria-selected": String(marked(id)) }, label),
      ),
    );
    // Position each option over its drawing, for touch screen readers and magnifiers.
    for (const [n, target] of targets.entries()) place(this.#twin.children[n] as HTMLElement, target, this.app.settings.zoom);
    const active = targets.some(({ id }) => id === selected) ? selected : null;
    if (active) this.#order = targets.map(({ id }) => id);
    if (active) this.#twin.setAttribute("aria-activedescendant", this.#twinId(active));
    else this.#twin.removeAttribute("aria-activedescendant");
  }

  /** Hands to the caption a callout's reason, or a famous failure's last callout, that has no room on the picture. */
  #tellAside(text: string) {
    const { lab, run, caption } = this.app;
    if (this.#there || this.run !== run.focus || this.view !== this.app.look.view) return;
    const cursor = lab?.cursor();
    const picture = [run.n, run.focus, run.playing, this.view, cursor?.branch, cursor?.event, cursor?.at_us].join();
    caption.setAside(text, picture);
  }

  #twinId(id: string) {
    return `${this.id}-${id.replace(/[^\w-]/g, "_")}`;
  }

  /** The keyboard starts at the first item if none is selected, or if the selected message has left the picture. */
  #focused({ relatedTarget: from }: FocusEvent) {
    this.#withGestures();
    if (!this.matches(":has(:focus-visible)")) return;
    const { selected, selectedMessage } = this.app.look;
    // After an action from the menu, Inspect shows what happened to the message.
    const isFromControl = from instanceof Element && !from.closest("netsplit-menu, netsplit-stage");
    const isGone = selectedMessage !== null && isFromControl && !this.targets().some(({ id }) => id === selected);
    if (selected === null || isGone) this.walk(0);
  }

  /** @param way 1 goes to the next item, -1 to the previous one, and 0 to the first */
  walk(way: number) {
    const ids = this.targets().map(({ id }) => id);
    const to = way === 0 ? ids[0] : nextItem(ids, this.#order, this.app.look.selected ?? "", way);
    this.#order = ids;
    closeBar();
    this.app.look.select(to ?? null);
  }

  /** Cycles through the messages only, skipping nodes and links. */
  #walkMessages(way: 1 | -1) {
    const ids = this.targets().flatMap(({ id }) => (id.startsWith("message:") ? [id] : []));
    const to = ids[ids.indexOf(this.app.look.selected ?? "") + way] ?? ids.at(way === 1 ? 0 : -1);
    if (to) this.app.look.select(to);
  }

  #key(event: KeyboardEvent) {
    const command = event.altKey || event.ctrlKey || event.metaKey;
    const plain = !event.shiftKey && !command;
    const { selected } = this.app.look;
    const picks = plain && event.key === "Enter" && picksOnStage(this.app);
    if (picks && pickToSend(this.app, this.app.look.selectedNode)) return event.preventDefault();
    if (plain && event.key === "ArrowDown") this.walk(1);
    else if (plain && event.key === "ArrowUp") this.walk(-1);
    else if (!command && event.key.toLowerCase() === "m") this.#walkMessages(event.shiftKey ? -1 : 1);
    else if (selected && plain && event.key === "Enter") this.#enter(selected);
    else if (selected && (event.key === "ContextMenu" || (event.shiftKey && event.key === "F10")))
      openActions(this.app, selected, this.placeOf(selected));
    else if (isGesture(event)) this.#withGestures().key(event);
    else return;
    event.preventDefault();
  }

  #enter(id: string) {
    const first = this.showFaults(id);
    if (first) first.focus();
    else openActions(this.app, id, this.placeOf(id));
  }

  /**
   * Opens the small bar of a node, message or link. Returns its first button, or null for any other item.
   * @param at where it was clicked; by default its bounds
   */
  showFaults(id: string, at = this.placeOf(id)) {
    const nodes = this.targets().filter((target) => target.id.startsWith("node:"));
    const things = nodes.map((target) => this.#onPage(target));
    return openFaults(this.app, id, at, { bounds: this.getBoundingClientRect(), things });
  }

  /** An item's bounds on the page. */
  placeOf(id: string): DOMRect {
    const target = this.targets().find((each) => each.id === id);
    return target ? this.#onPage(target) : this.getBoundingClientRect();
  }

  #onPage(target: { x: number; y: number; width: number; height: number }) {
    const box = this.getBoundingClientRect();
    const { zoom } = this.app.settings;
    return new DOMRect(box.x + target.x * zoom, box.y + target.y * zoom, target.width * zoom, target.height * zoom);
  }

  // ---- input

  #withGestures() {
    return (this.#gestures ??= new Gestures(this));
  }

  /** Whether the event comes from the nested stage. */
  #isOthers({ target }: Event) {
    return target instanceof Element && target.closest("netsplit-stage") !== this;
  }

  /** Using a stage gives its run the focus. Tabbing past it does not. */
  #turnHere(event: Event) {
    const passing = event instanceof KeyboardEvent && /^(Tab|Shift)$/.test(event.key);
    if (!passing && !this.#isOthers(event)) this.app.look.focusOn(this.run);
  }

  #hand(event: Event) {
    if (this.isDiagram || this.#isOthers(event)) return;
    // Ctrl+wheel would also zoom the page.
    if (event.type === "wheel" && (event as WheelEvent).ctrlKey) event.preventDefault();
    this.#withGestures().handle(event);
  }
}
customElements.define("netsplit-stage", Stage);

/** The item after or before the selected one. If that has left the picture, the walk goes on from its place in the earlier order. */
function nextItem(ids: string[], earlier: string[], selected: string, way: number) {
  const order = ids.includes(selected) ? ids : earlier;
  const at = order.indexOf(selected);
  if (at < 0) return ids.at(way > 0 ? 0 : -1);
  const onward = way > 0 ? order.slice(at + 1) : order.slice(0, at).reverse();
  return onward.find((id) => ids.includes(id)) ?? ids.at(way > 0 ? -1 : 0);
}

/** Whether `gestures.ts` handles this key. */
function isGesture({ key, shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent) {
  if (metaKey) return false;
  const arrow = /^Arrow/.test(key);
  const vertical = key === "ArrowUp" || key === "ArrowDown";
  if (arrow) return altKey || ctrlKey || (shiftKey && vertical);
  return !altKey && !ctrlKey && ((key === " " && shiftKey) || key === "z" || key === "Z" || key === "0");
}

function place(
  element: HTMLElement,
  { x, y, width, height }: { x: number; y: number; width: number; height: number },
  zoom: number,
) {
  element.style.translate = `${Math.round(x * zoom)}px ${Math.round(y * zoom)}px`;
  element.style.width = `${Math.round(width * zoom)}px`;
  element.style.height = `${Math.round(height * zoom)}px`;
}
