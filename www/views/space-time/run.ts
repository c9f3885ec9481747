/** Adapts the open run for the space-time diagram. Cursor, detail level and hover are shared with the page. */

import type { Parts } from "../../app/app.ts";
import type { SpaceTimeLook } from "../../netsplit.js";
import type { Subject } from "./subject.ts";

type App = Parts<"run" | "caption" | "time" | "look">;

export class Run implements Subject {
  #app;

  constructor(app: App) {
    this.#app = app;
  }

  get source() {
    return this.#app.lab;
  }

  get key() {
    return `${this.#app.run.branchKey} ${this.#app.run.focus}`;
  }

  get name() {
    return this.#app.run.scenario?.id ?? "run";
  }

  isAnother(before: string) {
    return !before.startsWith(`${this.#app.run.n} `);
  }

  look(): Partial<SpaceTimeLook> {
    const { selected, hovered, level } = this.#app.look;
    const node = [hovered, selected].find((id) => id?.startsWith("node:"));
    const { run } = this.#app;
    const found = run.recording ? run.verdicts().flatMap(({ witness }) => witness?.events ?? []) : [];
    return { level, found, lane: node ? Number(node.slice("node:".length)) : null, chips: true };
  }

  get unused() {
    return this.#app.run.recording?.unused;
  }

  begins() {
    return this.cursor()?.event ?? 0;
  }

  /** The last event before the cursor. */
  latest() {
    return Math.max(0, (this.#app.lab?.cursor().event ?? 1) - 1);
  }

  cursor() {
    const cursor = this.#app.lab?.cursor();
    return cursor ? { event: cursor.event, at: cursor.at_us } : null;
  }

  selection() {
    return undefined;
  }

  /** The cursor goes to just after the event, as it does from the list of events. */
  select(event: number, lane: number | null) {
    if (!this.#app.look.selectMessageOf(event) && lane !== null) this.chooseLane(lane);
    void this.#app.time.lookUp(event + 1);
  }

  unselect() {}

  chooseLane(lane: number) {
    this.#app.look.select(`node:${lane}`);
  }

  /** Clicking the axis seeks, as on the time bar. */
  choosePlace(axis: "time" | "order", place: number, event: number) {
    if (axis === "time") void this.#app.time.seekTime(Math.max(0, Math.round(place)));
    else void this.#app.time.seekEvent(event);
  }

  hover(lane: number | null) {
    this.#app.look.hover(lane === null ? null : `node:${lane}`);
  }

  tell(text: string) {
    if (text !== "") this.#app.caption.say(text);
  }

  timeOf(event: number) {
    return this.#app.lab?.events(event, event + 1)[0]?.at_us;
  }

  /** The branches that it can be compared with. */
  others() {
    const { lab } = this.#app;
    const here = lab?.cursor().branch;
    return lab?.branchTree().filter(({ id }) => id !== here) ?? [];
  }

  free() {}
}
