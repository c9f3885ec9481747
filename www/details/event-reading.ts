/** Reading the events of a branch, of which there may be a million: few at a time, and only their indices are kept. */

import type { EventRow, Lab, Level } from "../netsplit.js";
import { type Filter, isOf, KINDS } from "./event-filter.ts";

/** Events that are read from the lab at a time: few, until it is known how long they take. */
const SLICE = { least: 16, most: 512 };
/** Milliseconds in one go, and how long a slice of it may take. */
const BUDGET_MS = 8;
const SLICE_MS = 2;

/** As many events at a time as the lab is quick with, and in one go no more than a frame has time for. */
export class Slices {
  #size = SLICE.least;
  #until = 0;

  begin() {
    this.#until = performance.now() + BUDGET_MS;
  }

  get over() {
    return performance.now() >= this.#until;
  }

  /** Where the slice ends that begins there. */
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

/** What has been read of a branch: the events that its list shows. */
export class Reading {
  readonly occurring: Set<string>;
  readonly of: string;
  #level;
  #nodes;
  #kinds;
  #clients;
  #latest = "";

  /**
   * @param of run, branch, level and filter
   * @param clients the nodes that are clients
   * @param occurring kinds that are known to occur, whether they are in the list or not; more are added
   */
  constructor(of: string, level: Level, { nodes, kinds }: Filter, clients: Set<number>, occurring: Set<string>) {
    this.occurring = occurring;
    this.of = of;
    this.#level = level;
    this.#nodes = new Set(nodes);
    this.#kinds = KINDS.filter(({ id }) => kinds.includes(id));
    this.#clients = clients;
  }

  /** Events that have been read. */
  upTo = 0;
  /** Indices of those that are in the list. */
  found: number[] = [];
  /** Positions in `found` at which an entry of the list begins. */
  entries: number[] = [];
  /** How many the filter keeps out. */
  hidden = 0;

  add(rows: EventRow[], upTo: number) {
    for (const row of rows) {
      if (this.#level !== "everything" && row.level !== "story" && row.level !== this.#level) continue;
      for (const { id, has } of KINDS) if (!this.occurring.has(id) && has(row, this.#clients)) this.occurring.add(id);
      if (!this.#shows(row)) {
        this.hidden += 1;
        continue;
      }
      // Story events are told one by one.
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

/** The events of a list whose sentences contain what is sought. */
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
  /** Indices. */
  found: number[] = [];

  /**
   * Searches on, as long as there is time.
   * @returns whether all of the list is searched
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

/** Position of the last one that is not greater, or -1. */
export function last(ascending: number[], value: number): number {
  let [low, high] = [0, ascending.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ascending[middle] ?? 0) <= value) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
