/** What the reader has achieved, as the host page gets it. Each result is null for a run that has none. */

import type { Parts } from "../../app/app.ts";
import { isEarned } from "../../app/lesson/ending.ts";
import { answerTo } from "../../app/lesson/prediction.ts";

type App = Parts<"run" | "code">;

/** Each is a command that asks for the result, and a message that is sent when it changes. */
export const RESULTS = {
  /** At the cursor. */
  challenge({ lab }: App) {
    const challenge = lab?.challenge();
    if (!challenge) return null;
    const { status, sentence, solved_us, actions, changes } = challenge;
    return { status, sentence, solved_us, actions, changes };
  },

  /** Null until the tests have ended, and again after an edit. */
  tests({ code: { tests } }: App) {
    if (!tests?.report || tests.isStale || tests.report.done < tests.report.total) return null;
    const { passed, within_limit, tests: all } = tests.report;
    const results = all.map(({ name, seeds, passed, failure }) => ({ name, seeds, passed, reason: failure?.reason ?? null }));
    return { passed, within_limit, results };
  },

  /** Null until the reader has chosen. */
  prediction({ run: { scenario } }: App) {
    const chosen = scenario && answerTo(scenario);
    if (!scenario?.prediction || chosen === null) return null;
    const { question, answers, right } = scenario.prediction;
    return { question, answers, chosen, right };
  },
};

export function isComplete({ lab, code, run }: App) {
  const exercise = lab?.exercise();
  if (exercise?.tests.length) return code.tests?.pass ?? false;
  // The run of an exercise reaches its end with any code.
  if (exercise && run.verdicts().some(({ status }) => status === "violated")) return false;
  if (lab?.story()) return isEarned(lab);
  // A challenge also ends at its time limit or after a forbidden action.
  return Boolean(lab?.goal()) && (lab?.challenge()?.status ?? "solved") === "solved";
}
