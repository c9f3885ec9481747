// @ts-check
/**
 * The view state of the stage: viewport, zoom, dragged nodes and multiple selection. It is not part of the run, so links do
 * not carry it.
 *
 * @typedef {{ zoom: number, x: number, y: number }} Camera   x, y: what is in the middle, parts (0 to 1) of the whole
 * @typedef {{ first: number | null, row: number }} LogAt   first: position at the left; null for the newest
 */

/** @type {Camera} */
const WHOLE = { zoom: 1, x: 0.5, y: 0.5 };

export class Sight {
  /** @type {Camera} */
  camera = WHOLE;
  /** @type {LogAt} */
  log = { first: null, row: 0 };
  /** The part of the time that is in view, as `time-window.js` has it; null: each view shows its own. @type {[number, number] | null} */
  span = null;
  /** Nodes selected together. @type {Set<number>} */
  chosen = new Set();
  /** A click adds to them. */
  choosing = false;
  /** Positions of dragged nodes, for each layout. @type {Record<string, Map<number, [number, number]>>} */
  #moved = {};

  /** For another run: nothing is chosen, moved or enlarged. */
  reset() {
    this.camera = WHOLE;
    this.log = { first: null, row: 0 };
    this.chosen = new Set();
    this.choosing = false;
    this.#moved = {};
  }

  /** @param {string} layout @returns {Map<number, [number, number]>} */
  moved(layout) {
    return (this.#moved[layout] ??= new Map());
  }

  /** What a painter needs to know. @param {"ring" | "row" | "two-sites"} layout */
  options(layout) {
    const { zoom, x, y } = this.camera;
    const moved = [...this.moved(layout)].map(([node, [left, top]]) => /** @type {[number, number, number]} */ ([node, left, top]));
    return {
      layout,
      ...(moved.length ? { moved } : {}),
      ...(this.chosen.size ? { chosen: [...this.chosen] } : {}),
      ...(zoom > 1 ? { camera: /** @type {[number, number, number]} */ ([zoom, x, y]) } : {}),
      span: this.span,
      log_first: this.log.first,
      log_row: this.log.row,
    };
  }
}
