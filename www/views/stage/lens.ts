/** Zooming and panning the cluster, and scrolling the logs. Touch, wheel, keys and buttons all move the same viewport. */

import type { Stage } from "./stage.ts";

type Point = { x: number; y: number };

const ZOOM_MAX = 24;
const ZOOM_STEP = 1.4;
/** How far a key press pans, as a fraction of the viewport. */
const KEY_STEP = 0.12;
/** Wheel pixels per log row or column. */
const WHEEL_STEP = 40;

export class Lens {
  #stage: Stage;
  /** Leftover scroll distance, less than one row or column. */
  #rest = { x: 0, y: 0 };

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  get #app() {
    return this.#stage.app;
  }

  get #viewport() {
    return this.#app.look.viewport;
  }

  /** At 1, the whole cluster fits. */
  get zoom() {
    return this.#viewport.camera.zoom;
  }

  /** Converts stage coordinates to fractions of the whole picture. */
  whole({ x, y }: Point): Point {
    const { width, height } = this.#stage.options();
    const { zoom, x: left, y: top } = this.#viewport.camera;
    return { x: (x / width - 0.5) / zoom + left, y: (y / height - 0.5) / zoom + top };
  }

  /** @param about the fixed point, in stage coordinates */
  zoomTo(zoom: number, about?: Point) {
    const { width, height } = this.#stage.options();
    const at = about ?? { x: width / 2, y: height / 2 };
    const held = this.whole(at);
    const to = Math.min(ZOOM_MAX, Math.max(1, zoom));
    this.#lookAt(to, held.x - (at.x / width - 0.5) / to, held.y - (at.y / height - 0.5) / to);
  }

  /** Zooms in or out by one step. */
  zoomBy(way: 1 | -1, about?: Point) {
    this.zoomTo(this.zoom * ZOOM_STEP ** way, about);
  }

  /** Pans by a drag distance in pixels. */
  move(dx: number, dy: number) {
    if (this.#stage.scrolls) return this.#scroll(-dx, -dy);
    const { width, height } = this.#stage.options();
    const { zoom, x, y } = this.#viewport.camera;
    this.#lookAt(zoom, x - dx / width / zoom, y - dy / height / zoom);
  }

  /** Pans by one key press. */
  step([dx, dy]: [number, number]) {
    if (this.#stage.scrolls) return this.#scrollBy(dx, dy);
    const { zoom, x, y } = this.#viewport.camera;
    this.#lookAt(zoom, x + (dx * KEY_STEP) / zoom, y + (dy * KEY_STEP) / zoom);
  }

  /** @param at in stage coordinates */
  wheel(event: WheelEvent, at: Point) {
    const { scrolls, zooms } = this.#stage;
    if (scrolls) {
      const part = this.#app.lab?.logPart(this.#stage.options());
      const sideways = event.shiftKey || !part || part.rows >= part.of;
      this.#scroll(event.deltaX + (sideways ? event.deltaY : 0), sideways ? 0 : event.deltaY);
    } else if (zooms && event.ctrlKey) {
      this.zoomTo(this.zoom * Math.exp(-event.deltaY / 300), at);
    } else if (zooms && this.zoom > 1) {
      this.move(-event.deltaX, -event.deltaY);
    } else return;
    event.preventDefault();
  }

  /** Shows the whole cluster, or the newest log entries. */
  showAll() {
    this.#viewport.camera = { zoom: 1, x: 0.5, y: 0.5 };
    this.#viewport.log = { first: null, row: this.#viewport.log.row };
    this.#app.changed("look");
  }

  #lookAt(zoom: number, x: number, y: number) {
    const half = 0.5 / zoom;
    const inside = (part: number) => Math.min(1 - half, Math.max(half, part));
    this.#viewport.camera = { zoom, x: inside(x), y: inside(y) };
    this.#app.changed("look");
  }

  /** Scrolls the logs right and down, in pixels. */
  #scroll(dx: number, dy: number) {
    const rest = this.#rest;
    rest.x += dx;
    rest.y += dy;
    const [columns, rows] = [Math.trunc(rest.x / WHEEL_STEP), Math.trunc(rest.y / WHEEL_STEP)];
    rest.x -= columns * WHEEL_STEP;
    rest.y -= rows * WHEEL_STEP;
    this.#scrollBy(columns, rows);
  }

  #scrollBy(columns: number, rows: number) {
    if (columns === 0 && rows === 0) return;
    const part = this.#app.lab?.logPart(this.#stage.options());
    if (!part) return;
    const first = Math.max(1, part.first + columns);
    const row = Math.max(0, Math.min(part.of - part.rows, part.row + rows));
    // At the end of the log, follow new entries.
    this.#viewport.log = { first: first >= part.newest ? null : first, row };
    this.#app.changed("look");
  }
}
