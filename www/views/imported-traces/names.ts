/** Execution names and event selection for imported traces. */

import type { Parts } from "../../app/app.ts";
import type { OpenTrace } from "../../app/run/runs.ts";
import { t } from "../../base/language.ts";

type App = Parts<"runs">;

/** @param seen the trace on screen; executions from other files get their file name as a prefix */
export function executionName(trace: OpenTrace, execution = trace.execution, seen: OpenTrace = trace) {
  const { executions } = trace.file.about();
  const own =
    executions[execution]?.name || (executions.length > 1 || seen === trace ? t("execution {n}", { n: execution + 1 }) : "");
  return seen === trace ? own : [trace.name, own].filter((part) => part !== "").join(": ");
}

/** The candidates for comparison: all other executions, in any open file. */
export const others = (trace: OpenTrace, traces: OpenTrace[]) =>
  [trace, ...traces.filter((other) => other !== trace)].flatMap((other) =>
    other.file
      .about()
      .executions.flatMap((_, execution) =>
        other === trace && execution === trace.execution ? [] : [{ trace: other, execution }],
      ),
  );

/** The execution that the selected event belongs to. */
export const selectedOf = (trace: OpenTrace) =>
  trace.side === 1 && trace.beside
    ? { file: trace.beside.trace.file, execution: trace.beside.execution }
    : { file: trace.file, execution: trace.execution };

/** Selects an event in the open trace. */
export function selectEvent(app: App, event: number | null) {
  if (!app.runs.trace) return;
  app.runs.trace.event = event;
  app.changed("look");
}
