/** Pointer input for a diagram: pan, zoom, click and hover. */

import type { SpaceTimeHit as Hit } from "../../netsplit.js";
import type { Window } from "./window.ts";

/** `moved` is called after each pan or zoom. `choose` is called on release, with null after a drag. */
type Target = {
  window: () => Window;
  zoom: () => number;
  hit: (x: number, y: number) => Hit | null;
  moved: () => void;
  point: (hit: Hit | null) => void;
  choose: (hit: Hit | null, second: boolean) => void;
};

/** Drag threshold in pixels. */
const DRAG_MIN = 5;

export class Pointer {
  /** How far the lanes are scrolled, pixels. */
  scroll = 0;
  #down: Map<number, { x: number; y: number }> = new Map();
  #press: {
    x: number;
    y: number;
    range: { from: number; to: number };
    scroll: number;
    hit: Hit | null;
    dragging: boolean;
    distance: number;
  } | null = null;
  #plot;
  #target;

  constructor(plot: HTMLElement, target: Target) {
    this.#plot = plot;
    this.#target = target;
    plot.addEventListener("pointerdown", (event) => this.#pressed(event));
    plot.addEventListener("pointermove", (event) => this.#moved(event));
    plot.addEventListener("pointerup", (event) => this.#released(event));
    plot.addEventListener("pointercancel", (event) => this.#letGo(event));
    plot.addEventListener("pointerleave", () => target.point(null));
    plot.addEventListener("wheel", (event) => this.#wheel(event), { passive: false });
  }

  #letGo({ pointerId }: PointerEvent) {
    this.#down.delete(pointerId);
    this.#target.window().held = this.#down.size > 0;
  }

  #at(event: { clientX: number; clientY: number }) {
    const box = this.#plot.getBoundingClientRect();
    const zoom = this.#target.zoom();
    return { x: (event.clientX - box.x) / zoom, y: (event.clientY - box.y) / zoom };
  }

  #pressed(event: PointerEvent) {
    if (event.button !== 0) return;
    event.stopPropagation();
    const at = this.#at(event);
    this.#down.set(event.pointerId, at);
    this.#plot.setPointerCapture(event.pointerId);
    this.#target.window().held = true;
    const [a, b] = [...this.#down.values()];
    const distance = a && b ? Math.abs(a.x - b.x) : 0;
    this.#press = {
      ...at,
      range: this.#target.window().shown,
      scroll: this.scroll,
      hit: this.#target.hit(at.x, at.y),
      dragging: distance > 0,
      distance,
    };
  }

  #moved(event: PointerEvent) {
    const at = this.#at(event);
    const press = this.#press;
    if (!press || !this.#down.has(event.pointerId)) {
      if (event.pointerType !== "touch") this.#target.point(this.#target.hit(at.x, at.y));
      return;
    }
    event.stopPropagation();
    this.#down.set(event.pointerId, at);
    if (!press.dragging && Math.hypot(at.x - press.x, at.y - press.y) < DRAG_MIN) return;
    press.dragging = true;
    const window = this.#target.window();
    const [a, b] = [...this.#down.values()];
    if (a && b && press.distance > 0) {
      window.pinch(press.range, window.placeAt(press.x, press.range), press.distance / Math.max(8, Math.abs(a.x - b.x)));
    } else if (press.hit?.kind === "minimap") {
      const hit = this.#target.hit(at.x, press.y);
      if (hit?.place !== undefined && hit.place !== null) window.center(hit.place, press.range);
    } else {
      window.pan((press.x - at.x) / window.width, press.range);
      this.scroll = Math.max(0, press.scroll + press.y - at.y);
    }
    this.#target.moved();
  }

  #released(event: PointerEvent) {
    this.#letGo(event);
    const press = this.#press;
    if (this.#down.size > 0) return;
    this.#press = null;
    if (!press) return;
    event.stopPropagation();
    this.#target.choose(press.dragging ? null : press.hit, event.shiftKey);
  }

  #wheel(event: WheelEvent) {
    event.preventDefault();
    const window = this.#target.window();
    const unit = event.deltaMode === 1 ? 16 : 1;
    if (Math.abs(event.deltaX) > Math.abs(event.deltaY) || event.shiftKey) {
      window.pan(((event.deltaX || event.deltaY) * unit) / window.width);
    } else if (event.altKey) {
      this.scroll = Math.max(0, this.scroll + event.deltaY * unit);
    } else {
      window.zoom(Math.exp(Math.max(-80, Math.min(80, event.deltaY * unit)) / 240), window.placeAt(this.#at(event).x));
    }
    this.#target.moved();
  }
}
