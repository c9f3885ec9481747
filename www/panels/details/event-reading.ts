/** Reads a branch's events in batches and keeps only their indices, because there may be a million. */

import { type Filter, isOf, KINDS } from "../../app/run/event-filter.ts";
import type { EventRow, Lab, Level } from "../../netsplit.js";

/** Batch size limits. Batches start small until their cost is measured. */
const SLICE = { least: 16, most: 512 };
/** Time budgets per pass and per batch. */
const BUDGET_MS = 8;
const SLICE_MS = 2;

/** Adapts the batch size so that reading fits in a frame. */
export class Slices {
  #size = SLICE.least;
  #until = 0;

  begin() {
    this.#until = performance.now() + BUDGET_MS;
  }

  get over() {
    return performance.now() >= this.#until;
  }

  /** The end of the batch that starts at `from`. */
  end(from: number, total: number): number {
    return Math.min(total, from + this.#size);
  }

  read(lab: Lab, from: number, to: number) {
    const start = performance.now();
    const rows = lab.events(from, to);
    const took = performance.now() - start;
    if (took > SLICE_MS) this.#size = Math.max(SLICE.least, this.#size >> 1);
    else if (took < SLICE_MS / 2) this.#size = Math.min(SLICE.most, this.#size << 1);
    return rows;
  }
}

/** The events read so far that pass the filter. */
export class Reading {
  readonly occurring: Set<string>;
  readonly of: string;
  #level;
  #nodes;
  #kinds;
  #clients;
  #latest = "";

  /**
   * @param of a key for run, branch, level and filter
   * @param clients the client nodes
   * @param occurring collects all event kinds seen, including filtered ones
   */
  constructor(of: string, level: Level, { nodes, kinds }: Filter, clients: Set<number>, occurring: Set<string>) {
    this.occurring = occurring;
    this.of = of;
    this.#level = level;
    this.#nodes = new Set(nodes);
    this.#kinds = KINDS.filter(({ id }) => kinds.includes(id));
    this.#clients = clients;
  }

  /** The number of events read. */
  upTo = 0;
  /** Indices of the listed events. */
  found: number[] = [];
  /** Positions in `found` at which an entry of the list begins. */
  entries: number[] = [];
  /** The number of events filtered out. */
  hidden = 0;

  add(rows: EventRow[], upTo: number) {
    for (const row of rows) {
      if (this.#level !== "everything" && row.level !== "story" && row.level !== this.#level) continue;
      for (const { id, has } of KINDS) if (!this.occurring.has(id) && has(row, this.#clients)) this.occurring.add(id);
      if (!this.#shows(row)) {
        this.hidden += 1;
        continue;
      }
      // Story events are never grouped.
      const alike = row.level === "story" ? "" : `${row.key} ${row.node}`;
      if (alike === "" || alike !== this.#latest) this.entries.push(this.found.length);
      this.#latest = alike;
      this.found.push(row.n);
    }
    this.upTo = upTo;
  }

  #shows(row: EventRow) {
    return (
      (this.#nodes.size === 0 || isOf(row, this.#nodes)) &&
      (this.#kinds.length === 0 || this.#kinds.some(({ has }) => has(row, this.#clients)))
    );
  }

  /** The position in `found` after its last event. */
  end(entry: number): number {
    return this.entries[entry + 1] ?? this.found.length;
  }
}

/** The listed events that contain the search text. */
export class Matches {
  readonly list: Reading;
  readonly sought: string;
  /** @param sought in lower case */
  constructor(list: Reading, sought: string) {
    this.list = list;
    this.sought = sought;
  }

  /** How far the list has been searched. */
  #at = 0;
  /** Indices of the matching events. */
  found: number[] = [];

  /**
   * Continues searching within the time budget.
   * @returns whether the search is complete
   */
  readOn(lab: Lab, slices: Slices): boolean {
    const { found: listed } = this.list;
    while (this.#at < listed.length && !slices.over) {
      const from = listed[this.#at] ?? 0;
      const to = slices.end(from, (listed.at(-1) ?? 0) + 1);
      const texts = new Map(slices.read(lab, from, to).map(({ n, text }) => [n, text]));
      for (let n: number | undefined; (n = listed[this.#at]) !== undefined && n < to; this.#at += 1) {
        if (texts.get(n)?.toLowerCase().includes(this.sought)) this.found.push(n);
      }
    }
    return this.#at >= listed.length;
  }
}

/** Index of the last element <= `value`, or -1. */
export function last(ascending: number[], value: number): number {
  let [low, high] = [0, ascending.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ascending[middle] ?? 0) <= value) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
