/**
 * Pointer and keyboard gestures on the stage.
 *
 * A click selects an item, and shows its main faults or else inspects it. A long press or right click lists all actions. Shift or
 * *Select more* adds to the selection. Dragging the selected node moves it. Any other drag splits the network, selects a
 * rectangle with Shift, or pans when zoomed in. Ctrl+wheel and pinching zoom. While editing a partition, a click moves a node to
 * the other side. In a view that compares two items, a click or Enter picks one of them. Outside the cluster
 * view, dragging from one server or its lane to another sends a message, if the system has such an action.
 *
 * Shift+Up/Down extends the selection, Shift+Space toggles a node, Alt+arrows move a node, Z and Shift+Z zoom, Ctrl+arrows pan,
 * and 0 shows everything.
 */

import { isPickable } from "../../app/run/look.ts";
import { s } from "../../base/dom.ts";
import { RIFT, switchSide } from "../actions/cutting.ts";
import { openActions } from "../actions/node-actions.ts";
import { canSend, picksOnStage, pickToSend, send } from "../actions/sending.ts";
import { Choosing, nodeOf } from "./choosing.ts";
import { Knife } from "./knife.ts";
import { Lens } from "./lens.ts";
import { laneAt, standsOf } from "./places.ts";
import type { Stage } from "./stage.ts";
import { stageTools } from "./tools.ts";

type Point = { x: number; y: number };

type Press = {
  id: string | null;
  what: "press" | "move" | "send" | "line" | "band" | "look" | "pinch" | "menu";
  shift: boolean;
  touch: boolean;
} & Point;

/** Pixels that a pointer must move before it draws a line. */
const LINE_MIN = 32;
/** Drag threshold in pixels. */
const DRAG_MIN = 5;
const DRAG_MIN_TOUCH = 12;
const LONG_MS = 500;
/** Pixels that a bar keeps free above and below the pointer. */
const POINTER_ROOM = 12;
/** How long to wait for a click event after a touch ends. */
const NO_CLICK_MS = 400;
/** How far a key press moves a node, as a fraction of the viewport. */
const KEY_STEP = 0.03;

export class Gestures {
  #stage: Stage;
  #lens;
  #choosing;
  #tools;
  #line = s("line", { class: "cut-line" });
  #band = s("rect", { class: "band" });
  #overlay = s("svg", { class: "overlay", "aria-hidden": "true", hidden: true }, this.#line, this.#band);
  #press: Press | null = null;
  #knife: Knife | null = null;
  /** Positions of the pressed pointers. */
  #pointers: Map<number, Point> = new Map();
  /** The pending click's target, and whether it was a long press. */
  #clicked: { id: string | null; shift: boolean; at: DOMRect; menu: boolean } | null = null;
  #long = 0;

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#lens = new Lens(stage);
    this.#choosing = new Choosing(stage);
    this.#tools = stageTools(stage, this.#lens, this.#choosing);
    stage.append(this.#overlay, this.#tools);
    stage.onWindow("keydown", (event) => this.#escape(event), true);
  }

  get #app() {
    return this.#stage.app;
  }

  get #viewport() {
    return this.#app.look.viewport;
  }

  handle(event: Event) {
    if (!this.#app.lab || this.#tools.contains(event.target as Node)) return;
    const pointer = event as PointerEvent;
    switch (event.type) {
      case "pointerdown":
        return this.#down(pointer);
      case "pointermove":
        return this.#move(pointer);
      case "pointerup":
        return this.#up(pointer);
      case "pointercancel":
        return this.#release(pointer);
      case "pointerleave":
        return this.#hover(null);
      case "click":
        return this.#click();
      case "wheel":
        return this.#lens.wheel(event as WheelEvent, this.#at(pointer));
      case "contextmenu":
        return this.#other(pointer);
      case "touchmove":
        // Prevent page scrolling during a gesture.
        if (this.#press && this.#press.what !== "press" && event.cancelable) event.preventDefault();
        else if (this.#press && this.#dragsNode(this.#press) && event.cancelable) event.preventDefault();
    }
  }

  /** Whether a drag from this press would move a node, or send its message. */
  #dragsNode({ id }: Press) {
    const node = nodeOf(id);
    if (node === null) return false;
    if (this.#app.look.cut) return false;
    return this.#stage.view === "cluster" ? this.#isMovable(id) : canSend(this.#app, node);
  }

  /** A line may begin on a node. So where lines cut, only the selected node moves. */
  #isMovable(id: string | null) {
    return id === this.#app.look.selected || !this.#cuts;
  }

  /** Converts to stage coordinates. */
  #at({ clientX, clientY }: { clientX: number; clientY: number }): Point {
    const box = this.#stage.getBoundingClientRect();
    const { zoom } = this.#app.settings;
    return { x: (clientX - box.x) / zoom, y: (clientY - box.y) / zoom };
  }

  #hit({ x, y }: Point) {
    return this.#app.lab?.hit(this.#stage.view, x, y, this.#stage.options()) ?? null;
  }

  // ---- pointer down

  #hover(id: string | null) {
    this.#app.look.hover(id);
    const clickable = this.#app.look.cut ? nodeOf(id) !== null : isInspected(id) || isPickable(id) || id === RIFT;
    const movable = this.#stage.zooms && this.#lens.zoom > 1;
    if (clickable || movable) this.#stage.style.cursor = clickable ? "pointer" : "grab";
    else this.#stage.style.cursor = this.#cuts ? "crosshair" : "";
  }

  /** Whether a line through the picture would split the network. */
  get #cuts() {
    if (!this.#app.run.limits.offers("cut")) return false;
    return this.#stage.view === "cluster" ? this.#lens.zoom === 1 : standsOf(this.#stage).length > 0;
  }

  #down(event: PointerEvent) {
    if (event.button !== 0) return;
    const at = this.#at(event);
    this.#pointers.set(event.pointerId, at);
    try {
      this.#stage.setPointerCapture(event.pointerId);
    } catch {
      // The pointer was already released.
    }
    if (this.#pointers.size === 2) return this.#pinch();
    if (this.#pointers.size > 2) return;
    const touch = event.pointerType === "touch";
    this.#press = { ...at, id: this.#hit(at), what: "press", shift: event.shiftKey, touch };
    clearTimeout(this.#long);
    if (touch) this.#long = window.setTimeout(() => this.#longPress(), LONG_MS);
  }

  #longPress() {
    const press = this.#press;
    // A finger that rests before it moves draws a line in any direction, where a swipe would scroll.
    if (press?.what === "press" && !press.id && this.#cuts) press.what = "line";
    if (press?.what !== "press" || !press.id || this.#app.look.cut) return;
    press.what = "menu";
    this.#select(press.id);
  }

  /** Handles a right click. */
  #other(event: PointerEvent) {
    event.preventDefault();
    // The menu key applies to the selection, not the event's position; see `stage.ts`.
    if (event.pointerType === "touch" || event.pointerType === "" || this.#app.look.cut) return;
    const id = this.#hit(this.#at(event));
    if (!id) return;
    this.#select(id);
    this.#menu(id);
  }

  /** A node among several selected ones keeps that selection, and a stack selects all its nodes. */
  #select(id: string | null) {
    const node = nodeOf(id);
    const isChosen = node !== null && this.#viewport.chosen.has(node);
    if (!isChosen) this.#choosing.choose([]);
    this.#app.look.select(id);
    const stack = node === null || isChosen ? [] : this.#choosing.drawnWith(node);
    if (stack.length > 1) this.#choosing.choose(stack);
  }

  // ---- pointer move

  #move(event: PointerEvent) {
    const at = this.#at(event);
    const before = this.#pointers.get(event.pointerId);
    if (before) this.#pointers.set(event.pointerId, at);
    const press = this.#press;
    if (!press || !before) {
      if (event.pointerType !== "touch") this.#hover(this.#hit(at));
      return;
    }
    if (press.what === "press") press.what = this.#meant(press, at);
    switch (press.what) {
      case "move":
        return this.#drag(press, at);
      case "send":
        return this.#aim(press, at);
      case "line":
        return this.#draw(press, at);
      case "band":
        return this.#frame(press, at);
      case "look":
        return this.#look(at.x - before.x, at.y - before.y);
      case "pinch":
        return this.#pinched(event.pointerId, before, at);
    }
  }

  /** Decides which gesture a drag is. */
  #meant(press: Press, at: Point): Press["what"] {
    const { view, scrolls, zooms } = this.#stage;
    const far = Math.hypot(at.x - press.x, at.y - press.y);
    if (far < (press.touch ? DRAG_MIN_TOUCH : DRAG_MIN)) return "press";
    clearTimeout(this.#long);
    if (scrolls) return "look";
    if (this.#dragsNode(press)) return view === "cluster" ? "move" : "send";
    if (view === "cluster" && press.shift && !press.touch) return "band";
    if (zooms && this.#lens.zoom > 1) return "look";
    if (far < LINE_MIN) return "press";
    const isSteep = Math.abs(at.y - press.y) > Math.abs(at.x - press.x);
    const sender = isSteep && !this.#app.look.cut ? this.#nodeAt(press, press.id) : null;
    if (view !== "cluster" && sender !== null && canSend(this.#app, sender)) {
      press.id = `node:${sender}`;
      return "send";
    }
    // In a view without places, the release says that a line cuts nothing there.
    return this.#app.run.limits.offers("cut") ? "line" : "press";
  }

  /** The node whose shape or lane is at a point. */
  #nodeAt(at: Point, id = this.#hit(at)) {
    return nodeOf(id) ?? laneAt(this.#stage, at);
  }

  #drag(press: Press, at: Point) {
    const node = nodeOf(press.id);
    if (node === null) return;
    this.#stage.style.cursor = "grabbing";
    const { x, y } = this.#lens.whole(at);
    this.#put(node, x, y);
  }

  /** Draws the way of a message, and outlines the server that would receive it. */
  #aim(press: Press, at: Point) {
    const node = this.#nodeAt(at);
    this.#app.look.hover(node === null ? null : `node:${node}`);
    this.#overlay.removeAttribute("hidden");
    this.#outline(this.#line, { x1: press.x, y1: press.y, x2: at.x, y2: at.y });
  }

  #look(dx: number, dy: number) {
    this.#stage.style.cursor = "grabbing";
    this.#lens.move(dx, dy);
  }

  #draw(press: Press, at: Point) {
    if (Math.hypot(at.x - press.x, at.y - press.y) < LINE_MIN && !this.#knife) return;
    this.#knife ??= new Knife(this.#stage, press);
    this.#app.look.hover(null);
    // Once the line parts two sides, the picture draws it.
    this.#overlay.toggleAttribute("hidden", this.#knife.aim(at));
    this.#outline(this.#line, { x1: press.x, y1: press.y, x2: at.x, y2: at.y });
  }

  #frame(press: Press, at: Point) {
    this.#overlay.removeAttribute("hidden");
    const [x, y] = [Math.min(press.x, at.x), Math.min(press.y, at.y)];
    const box = { x, y, width: Math.abs(press.x - at.x), height: Math.abs(press.y - at.y) };
    this.#outline(this.#band, box);
  }

  /** @param numbers attributes in stage coordinates */
  #outline(shape: Element, numbers: Record<string, number>) {
    for (const [name, value] of Object.entries(numbers)) shape.setAttribute(name, String(value * this.#app.settings.zoom));
  }

  #pinch() {
    clearTimeout(this.#long);
    if (this.#press && this.#stage.zooms) this.#press.what = "pinch";
  }

  #pinched(id: number, before: Point, at: Point) {
    const other = [...this.#pointers].find(([each]) => each !== id)?.[1];
    if (!other) return;
    const [was, is] = [Math.hypot(before.x - other.x, before.y - other.y), Math.hypot(at.x - other.x, at.y - other.y)];
    this.#lens.move((at.x - before.x) / 2, (at.y - before.y) / 2);
    if (was > 0) this.#lens.zoomTo((this.#lens.zoom * is) / was, { x: (at.x + other.x) / 2, y: (at.y + other.y) / 2 });
  }

  // ---- pointer up

  #up(event: PointerEvent) {
    const press = this.#press;
    const at = this.#at(event);
    if (press?.what === "line" && this.#pointers.size === 1) {
      this.#knife?.release(at, new DOMRect(event.clientX, event.clientY));
      this.#knife = null;
    }
    this.#release(event);
    if (!press || this.#pointers.size > 0) return;
    const sender = press.what === "send" ? nodeOf(press.id) : null;
    if (sender !== null) send(this.#app, sender, this.#nodeAt(at));
    if (press.what === "menu" || press.what === "press") {
      // A message or an event moves on between press and release.
      const isMoving = press.id?.startsWith("message:") || (isPickable(press.id) && this.#app.run.playing);
      const same = press.what === "menu" || isMoving || this.#hit(at) === press.id;
      const around = new DOMRect(event.clientX, event.clientY - POINTER_ROOM, 0, 2 * POINTER_ROOM);
      this.#clicked = { id: same ? press.id : null, shift: event.shiftKey, at: around, menu: press.what === "menu" };
    }
    // Some browsers fire no click after a long press.
    if (press.what === "menu") setTimeout(() => this.#clicked?.menu && this.#click(), NO_CLICK_MS);
    if (press.what === "band") this.#choosing.within(press, at);
    if (!press.touch) this.#hover(this.#hit(at));
  }

  /** Runs on the click event, which would close a menu opened any earlier. */
  #click() {
    const click = this.#clicked;
    this.#clicked = null;
    if (!click) return;
    if (click.menu && click.id) return this.#menu(click.id);
    const node = nodeOf(click.id);
    if (this.#app.look.cut) {
      if (node !== null) switchSide(this.#app, this.#choosing.drawnWith(node));
      return;
    }
    if (click.id === RIFT) return void this.#app.actions.press("heal");
    if (isPickable(click.id)) return this.#pick(click.id);
    if (node !== null && (click.shift || this.#viewport.choosing)) return this.#choosing.toggle(node);
    if (picksOnStage(this.#app) && pickToSend(this.#app, node)) return;
    const again = click.id !== null && click.id === this.#app.look.selected;
    if (again && this.#app.run.given && !isInspected(click.id)) return this.#select(null);
    this.#select(click.id);
    if (click.id === null) return;
    // The bounds of a link may span the whole picture.
    if (this.#stage.showFaults(click.id, node === null ? click.at : undefined)) return;
    if (again) this.#menu(click.id);
    else if (isInspected(click.id)) this.#inspect();
  }

  /** Playback pauses, or the item would glide out of the picture before the reader has picked the second one. */
  #pick(id: string) {
    if (this.#app.run.traits.isLive) this.#app.time.pause();
    this.#app.look.pick(id);
  }

  /** Opens Inspect without moving the focus. Embeds, comparisons and pairs have no room for it. */
  #inspect() {
    if (this.#app.look.hidesAnswers) return;
    const { tab, showsBoth } = this.#app.look;
    const { comparing } = this.#app.run;
    if (tab === null && (comparing || showsBoth || document.documentElement.hasAttribute("data-embed"))) return;
    // The picture of a typed question answers for the selection itself.
    if (tab === null && this.#app.look.view === this.#app.run.given?.view) return;
    // The workbench beside the picture needs the panel's room.
    if (tab === null && this.#app.run.program?.file === null && innerWidth >= 768 && innerHeight >= 500) return;
    // The algorithm follows a selected node itself.
    if (tab === "algorithm" && this.#app.look.selectedNode !== null) return;
    if (tab !== "inspect") this.#app.look.openPanel("inspect", false);
  }

  #release(event: PointerEvent) {
    clearTimeout(this.#long);
    this.#pointers.delete(event.pointerId);
    this.#endDrag();
  }

  /** Escape gives up the line that is being drawn. */
  #escape(event: KeyboardEvent) {
    if (event.key !== "Escape" || !(this.#knife || this.#press?.what === "send")) return;
    event.stopPropagation();
    this.#endDrag();
  }

  #endDrag() {
    this.#knife?.cancel();
    this.#knife = null;
    this.#press = null;
    this.#overlay.setAttribute("hidden", "");
    for (const name of ["x1", "y1", "x2", "y2"]) this.#line.setAttribute(name, "0");
    for (const name of ["width", "height"]) this.#band.setAttribute(name, "0");
  }

  #menu(id: string) {
    openActions(this.#app, id, this.#stage.placeOf(id));
  }

  /** `x` and `y` are fractions of the whole picture. */
  #put(node: number, x: number, y: number) {
    const inside = (part: number) => Math.min(1, Math.max(0, part));
    this.#viewport.moved.set(node, [inside(x), inside(y)]);
    this.#app.changed("look");
  }

  // ---- keys

  /** Handles a key that `isGesture` accepts. */
  key({ key, shiftKey, altKey, ctrlKey }: KeyboardEvent) {
    const selected = nodeOf(this.#app.look.selected);
    const ways: Record<string, [number, number] | undefined> = {
      ArrowLeft: [-1, 0],
      ArrowRight: [1, 0],
      ArrowUp: [0, -1],
      ArrowDown: [0, 1],
    };
    const way = ways[key];
    if (way && altKey) return selected === null ? undefined : this.#moveBy(selected, way);
    if (way && ctrlKey) return this.#lens.step(way);
    if (way && shiftKey) return this.#choosing.extend(way[1]);
    if (key === " " && selected !== null) return this.#choosing.toggle(selected);
    if (key === "z" || key === "Z") return this.#lens.zoomBy(shiftKey ? -1 : 1, this.#centreOf(selected));
    if (key === "0") this.#lens.showAll();
  }

  #centreOf(node: number | null) {
    return this.#choosing.centres().find((each) => each.node === node);
  }

  #moveBy(node: number, [dx, dy]: [number, number]) {
    if (this.#stage.view !== "cluster") return;
    const centre = this.#centreOf(node);
    if (!centre) return;
    const { x, y } = this.#lens.whole(centre);
    const step = KEY_STEP / this.#lens.zoom;
    this.#put(node, x + dx * step, y + dy * step);
  }
}

/** Whether Inspect can show this item. */
const isInspected = (id: string | null) => id !== null && /^((node|message|link|entry|cell):|item:[a-z]+-)/.test(id);
