/** The sentences that tell a learner what the platform has. */

import type { Attempt } from "./scorm-attempt.ts";
import { t } from "./words.ts";

export function gradeStatus(attempt: Attempt | null) {
  if (!attempt) return t("No learning platform was found, so neither your result nor your work is saved.");
  if (attempt.mode === "preview") return t("This is a preview, so the platform gets neither your result nor your work.");
  const { score, hasPassed } = attempt.result;
  if (!attempt.isGradeReceived) {
    const earned = score === 100 ? t("Solved.") : t("Best score: {score} of 100.", { score: score ?? 0 });
    return `${earned} ${attempt.hasFailed ? adviceAfterFailure(attempt) : t("Sending the result…")}`;
  }
  const sentences = [hasPassed ? t("Passed.") : t("Not passed yet.")];
  if (score !== null && score < 100) sentences.push(t("Best score: {score} of 100.", { score }));
  if (attempt.mode === "review" && !attempt.hadFullScore)
    sentences.push(t("In review mode, the platform may not count a new result."));
  return sentences.join(" ");
}

function adviceAfterFailure({ copy }: Attempt) {
  if (copy.survivesLogin)
    return t("The platform does not have this result yet. Keep this page open, or return later in this browser.");
  return t("The platform does not have this result yet. Keep this page open.");
}

function placeOfWork({ copy }: Attempt) {
  if (copy.survivesLogin) return t("It is saved only in this browser.");
  if (copy.lastsUntilLogout) return t("It is saved only in this browser, and logging out may erase it.");
  return t("It is lost if you leave this page.");
}

/** Empty unless the work is at risk. */
export function workWarning(attempt: Attempt) {
  if (attempt.isWorkReceived) return "";
  const place = placeOfWork(attempt);
  if (attempt.isTooLong) return `${t("Your latest work is too long for the platform.")} ${place}`;
  if (attempt.hasFailed && attempt.isGradeReceived) return `${t("The platform does not have your latest work yet.")} ${place}`;
  return "";
}

/** It changes with every edit, so a screen reader should not announce it. */
export function savingStatus(attempt: Attempt) {
  if (attempt.mode === "preview" || !attempt.work?.savedMs || attempt.hasFailed || attempt.isTooLong) return "";
  return attempt.isWorkReceived ? t("Your work is saved.") : t("Saving…");
}
