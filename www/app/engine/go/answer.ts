/** Collects the effects of a Go program's step, and writes them as the answer of a program file. */

import type { Failure } from "../limits.ts";
import { memberOf, partsOf } from "./raw.ts";

/** The characters that are kept of a printed line. */
const LINE_MAX = 1_000;

/** All values are JSON texts, which the lab checks. */
export class Answer {
  readonly send: string[] = [];
  show: string | undefined;
  wakeUs: number | null = null;
  failure: Failure | null = null;
  readonly #log: string[] = [];
  readonly #persist: string[] = [];
  readonly #reached: string[] = [];
  #snapshot: string | undefined;
  #entries: { from: number; list: string[] } | undefined;

  print(line: string) {
    this.#log.push(JSON.stringify({ text: line.length > LINE_MAX ? `${line.slice(0, LINE_MAX)}…` : line }));
  }

  /** Adds the body of a line to `lab`. */
  addForLab(body: string) {
    this.show = memberOf(body, "show") ?? this.show;
    for (const write of partsOf(memberOf(body, "persist") ?? "")) this.#persist.push(write);
    for (const line of partsOf(memberOf(body, "log") ?? "")) this.#log.push(line);
    for (const name of partsOf(memberOf(body, "reached") ?? "")) this.#reached.push(name);
    this.#snapshot = memberOf(body, "snapshot") ?? this.#snapshot;
    const entries = memberOf(body, "entries");
    if (entries) this.#addEntries(Number(memberOf(entries, "from")), partsOf(memberOf(entries, "list") ?? ""));
  }

  /** An answer has one change of the shown log, so this joins the changes of a step. */
  #addEntries(from: number, list: string[]) {
    const earlier = this.#entries;
    if (!earlier || from <= earlier.from || from > earlier.from + earlier.list.length) this.#entries = { from, list };
    else earlier.list = earlier.list.slice(0, from - earlier.from).concat(list);
  }

  toString() {
    const members = [];
    if (this.send.length > 0) members.push(`"send":[${this.send}]`);
    if (this.#persist.length > 0) members.push(`"persist":[${this.#persist}]`);
    if (this.#log.length > 0) members.push(`"log":[${this.#log}]`);
    if (this.show) members.push(`"show":${this.show}`);
    if (this.#entries) members.push(`"entries":{"from":${JSON.stringify(this.#entries.from)},"list":[${this.#entries.list}]}`);
    if (this.#snapshot) members.push(`"snapshot":${this.#snapshot}`);
    if (this.#reached.length > 0) members.push(`"reached":[${this.#reached}]`);
    if (this.wakeUs !== null) members.push(`"wake_us":${this.wakeUs}`);
    if (this.failure) members.push(`"error":${JSON.stringify(this.failure)}`);
    return `{${members}}`;
  }
}
