/**
 * The view state of the stage: viewport, zoom, dragged nodes and multiple selection. It is not part of the run, so links do
 * not carry it.
 */

/** x, y: what is in the middle, parts (0 to 1) of the whole. */
type Camera = { zoom: number; x: number; y: number };

type LogAt = {
  /** Position at the left; null for the newest. */
  first: number | null;
  row: number;
};

const WHOLE: Camera = { zoom: 1, x: 0.5, y: 0.5 };

export class Sight {
  camera: Camera = WHOLE;
  log: LogAt = { first: null, row: 0 };
  /** The part of the time that is in view, as `time/window.ts` has it; null: each view shows its own. */
  span: [number, number] | null = null;
  /** Nodes selected together. */
  chosen: Set<number> = new Set();
  /** A click adds to them. */
  choosing = false;
  /** Positions of dragged nodes, for each layout. */
  #moved: Record<string, Map<number, [number, number]>> = {};

  /** For another run: nothing is chosen, moved or enlarged. */
  reset() {
    this.camera = WHOLE;
    this.log = { first: null, row: 0 };
    this.chosen = new Set();
    this.choosing = false;
    this.#moved = {};
  }

  moved(layout: string): Map<number, [number, number]> {
    return (this.#moved[layout] ??= new Map());
  }

  /** What a painter needs to know. */
  options(layout: "ring" | "row" | "two-sites") {
    const { zoom, x, y } = this.camera;
    const moved = [...this.moved(layout)].map(([node, [left, top]]) => [node, left, top] as [number, number, number]);
    return {
      layout,
      ...(moved.length ? { moved } : {}),
      ...(this.chosen.size ? { chosen: [...this.chosen] } : {}),
      ...(zoom > 1 ? { camera: [zoom, x, y] as [number, number, number] } : {}),
      span: this.span,
      log_first: this.log.first,
      log_row: this.log.row,
    };
  }
}
