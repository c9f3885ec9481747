/** What executions of traces are called, and which of their events is selected. */

import type { App } from "../app/app.ts";
import type { OpenTrace } from "../app/runs.ts";
import { t } from "../ui/language.ts";

/** @param seen from where: of another file, the file's name stands before it */
export function executionName(trace: OpenTrace, execution = trace.execution, seen: OpenTrace = trace) {
  const { executions } = trace.file.about();
  const own =
    executions[execution]?.name || (executions.length > 1 || seen === trace ? t("execution {n}", { n: execution + 1 }) : "");
  return seen === trace ? own : [trace.name, own].filter((part) => part !== "").join(": ");
}

/** What a trace can be compared with: its other executions, and those of the other files. */
export const others = (trace: OpenTrace, traces: OpenTrace[]) =>
  [trace, ...traces.filter((other) => other !== trace)].flatMap((other) =>
    other.file
      .about()
      .executions.flatMap((_, execution) =>
        other === trace && execution === trace.execution ? [] : [{ trace: other, execution }],
      ),
  );

/** Whose event is selected: the execution's, or that of the one beside it. */
export const selectedOf = (trace: OpenTrace) =>
  trace.side === 1 && trace.beside
    ? { file: trace.beside.trace.file, execution: trace.beside.execution }
    : { file: trace.file, execution: trace.execution };

/** @param event of the trace that is shown */
export function selectEvent(app: App, event: number | null) {
  if (!app.runs.trace) return;
  app.runs.trace.event = event;
  app.changed("look");
}
