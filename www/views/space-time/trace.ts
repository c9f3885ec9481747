/**
 * Adapts an imported trace, or two compared executions, for the space-time diagram. The selection is shared with the trace's list
 * and inspector.
 */

import type { Parts } from "../../app/app.ts";
import type { OpenTrace } from "../../app/run/runs.ts";
import { language } from "../../base/language.ts";
import type { SpaceTimeLook, TraceDiagram } from "../../netsplit.js";
import { executionName, selectEvent } from "../imported-traces/names.ts";
import type { Subject } from "./subject.ts";
import { FIRST } from "./window.ts";

type App = Parts<"run" | "runs">;

/** The event at which a trace opens. A Raft log opens at its violation, or else as a whole (null). */
function firstShown({ file, execution, wording }: OpenTrace) {
  const judged = file.verdict(execution, wording ?? {});
  if (!judged) return 0;
  const violated = judged.verdict.rows.find(({ status }) => status === "violated");
  return violated?.evidence.at(-1)?.n ?? null;
}

export class Trace implements Subject {
  #app;
  #element;
  #made: { of: unknown[]; diagram: TraceDiagram; opensAt: number | null } | null = null;

  constructor(app: App, element: Element) {
    this.#element = element;
    this.#app = app;
  }

  get #trace() {
    return this.#app.runs.trace;
  }

  get source(): TraceDiagram | null {
    const trace = this.#trace;
    if (!trace) return null;
    const { execution, beside } = trace;
    const of = [trace, execution, beside?.trace, beside?.execution];
    if (this.#made?.of.every((part, n) => part === of[n])) return this.#made.diagram;
    this.free();
    const made = beside
      ? trace.file.beside(
          execution,
          beside.trace.file.share(),
          beside.execution,
          [executionName(trace), executionName(beside.trace, beside.execution, trace)],
          language(),
        )
      : trace.file.diagram(execution, language());
    if (!made.ok) return null;
    this.#made = { of, diagram: made.value, opensAt: beside ? 0 : firstShown(trace) };
    return made.value;
  }

  get key() {
    const trace = this.#trace;
    if (!trace) return "";
    const beside = trace.beside ? `${trace.beside.trace.n} ${trace.beside.execution}` : "";
    return `${this.#app.run.n} ${trace.n} ${trace.execution} ${beside}`;
  }

  get name() {
    return this.#trace?.name ?? "trace";
  }

  isAnother() {
    return true;
  }

  /** The trace's header already shows its name. */
  look(): Partial<SpaceTimeLook> {
    return { level: "everything", lane: null, chips: false };
  }

  begins() {
    const event = this.selection() ?? (this.#made ? this.#made.opensAt : 0);
    return event === null ? null : Math.max(FIRST, event + FIRST / 2);
  }

  latest() {
    return 0;
  }

  cursor() {
    return null;
  }

  selection(): number | null {
    const trace = this.#trace;
    return trace?.event == null ? null : (this.#made?.diagram.diagramEvent(trace.event, trace.side) ?? null);
  }

  select(event: number) {
    const origin = this.#made?.diagram.traceEvent(event);
    const trace = this.#trace;
    if (trace) trace.side = origin?.side ?? 0;
    selectEvent(this.#app, origin?.n ?? null);
  }

  unselect() {
    selectEvent(this.#app, null);
  }

  chooseLane() {}

  choosePlace() {}

  hover() {}

  tell(text: string) {
    this.#element.dispatchEvent(new CustomEvent("told", { bubbles: true, detail: text }));
  }

  timeOf() {
    return undefined;
  }

  others() {
    return [];
  }

  free() {
    this.#made?.diagram.free();
    this.#made = null;
  }
}
