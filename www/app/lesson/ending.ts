import { t } from "../../base/language.ts";
import type { Ending, Lab } from "../../netsplit.js";
import type { Parts } from "../app.ts";

type App = Parts<"look" | "searchLesson">;

/** The ending of the open lesson. A search that finds nothing ends its lesson without a run. */
export function currentEnding({ lab, look, searchLesson }: App): Ending | null {
  if (look.hidesAnswers) return null;
  const ending = lab?.story()?.ending ?? null;
  if (!lab || !searchLesson.isOn) return ending;
  if (!searchLesson.isComplete) return null;
  if (ending && !lab.missed()) return ending;
  const as_written = lab.changes().length === 0;
  const takeaway = (as_written && lab.lessonParts()?.takeaway) || "";
  const measured = t("The search is over. Its result is under Details.");
  return {
    event: 0,
    at_us: 0,
    as_written,
    result: null,
    off_path: false,
    summary: [],
    takeaway,
    verdict: "",
    harm: false,
    measured,
    figure: null,
    moved: "",
    warning: false,
  };
}

/** Whether the reader has earned a lesson: its steps came true, and their own actions have not led away from its explanation. */
export function isEarned(lab: Lab) {
  const ending = lab.goal() && !lab.missed() ? lab.story()?.ending : null;
  if (!ending) return false;
  return ending.as_written || ending.result !== null || (!ending.off_path && ending.moved === "");
}
