/**
 * The view state of the stage: viewport, zoom, dragged nodes and multiple selection. It is not part of the run, so links do
 * not carry it.
 */

import type { HistoryLook } from "../../netsplit.js";

/** `x` and `y` are the viewport's center, as fractions of the whole picture. */
type Camera = { zoom: number; x: number; y: number };

type LogAt = {
  /** The leftmost log position, or null to follow the newest. */
  first: number | null;
  row: number;
};

const WHOLE: Camera = { zoom: 1, x: 0.5, y: 0.5 };

export class Viewport {
  camera: Camera = WHOLE;
  log: LogAt = { first: null, row: 0 };
  history: HistoryLook = {};
  /** The visible time range from `views/time-bar/window.ts`. Null lets each view choose. */
  span: [number, number] | null = null;
  /** Nodes selected together. */
  chosen: Set<number> = new Set();
  /** The items to compare, at most two; see `Look.pick`. */
  picked: string[] = [];
  /** Whether a click adds to the selection. */
  choosing = false;
  /** The sender of a message whose receiver is not picked yet; see `views/actions/sending.ts`. */
  sender: number | null = null;
  /** The unsent choices of a traitor's turn: a lie for each receiver. */
  choices: Map<number, string> = new Map();
  /** Positions of dragged nodes. */
  moved: Map<number, [number, number]> = new Map();
  /** The line along which the reader last cut the network, in fractions of the stage. */
  cutLine: [x1: number, y1: number, x2: number, y2: number] | null = null;
  /** The two sides of the line that the reader is dragging. */
  aimed: number[][] | null = null;

  /** Clears selection, dragged positions and zoom for a new run. */
  reset() {
    this.camera = WHOLE;
    this.log = { first: null, row: 0 };
    this.history = {};
    this.chosen = new Set();
    this.picked = [];
    this.choosing = false;
    this.sender = null;
    this.moved = new Map();
    this.cutLine = null;
  }

  /** Options for the painter. */
  options() {
    const { zoom, x, y } = this.camera;
    const moved = [...this.moved].map(([node, [left, top]]) => [node, left, top] as [number, number, number]);
    return {
      ...(moved.length ? { moved } : {}),
      ...(this.cutLine ? { cut_line: this.cutLine } : {}),
      ...(this.chosen.size ? { chosen: [...this.chosen] } : {}),
      ...(this.choices.size ? { choices: [...this.choices] } : {}),
      ...(zoom > 1 ? { camera: [zoom, x, y] as [number, number, number] } : {}),
      span: this.span,
      log_first: this.log.first,
      log_row: this.log.row,
      history: this.history,
    };
  }
}
