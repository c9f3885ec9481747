/** A recording of `netsplit test`: its texts, its opening position, and its return after a reload. */

import { t } from "../../base/language.ts";
import { duration } from "../../base/words.ts";
import type { ProgramRow } from "../../netsplit.js";
import type { Left } from "../address/reload.ts";
import type { Parts } from "../app.ts";

type App = Parts<"run" | "caption" | "time" | "look" | "address" | "runs">;

export const unchangeable = () => t("A recording cannot be changed. Run netsplit test again for another run.");

/** The texts that replace those of a custom run. */
export function recordingTexts(program: ProgramRow) {
  const args = { workload: program.workload, n: program.servers, time: duration(program.recorded_until_us ?? 0) };
  return {
    title: t("Recording of {workload}", args),
    question: t("What did the program do?"),
    sentences: t(
      "netsplit test recorded {n} {n|server|servers} for {time}. Rewind, then inspect a message to read its body, or a server to read its log. A recording cannot be changed.",
      args,
    ),
  };
}

export type Recording = ProgramRow & { recorded_until_us: number };

export const isRecorded = (program: ProgramRow | null): program is Recording => typeof program?.recorded_until_us === "number";

/**
 * Replays the open recording, and returns to its first violation if it has one.
 * @param at another place to return to
 */
export async function showRecording(app: App, at?: { event: number; at_us: number }) {
  const { lab, recording } = app.run;
  if (!lab || !recording) return;
  app.caption.say(t("Replaying the recording…"));
  if (!(await lab.seekTime(recording.recorded_until_us)).ok || lab !== app.lab) return;
  const verdicts = lab.verdicts();
  const first = Math.min(lab.cursor().event, ...verdicts.map(({ witness }) => (witness?.event_n ?? Infinity) + 1));
  await app.time.seekEvent(at?.event ?? first, at?.at_us);
  if (lab !== app.lab || lab.cursor().event !== first) return;
  app.caption.say(
    verdicts.find(({ status }) => status === "unknown")?.text ?? t("The recording ends here, and no check has failed."),
  );
  const violation = verdicts.find(({ witness }) => witness?.event_n === first - 1);
  app.caption.tell("violation", { property: violation?.property });
  if (violation && !at) app.look.chooseViewFor(violation);
}

/** Opens the recording from before a reload. Returns false if it was not stored. */
export async function reopenRecording(app: App, left: Left) {
  const { file = "", plan } = left.recording ?? {};
  if (plan && (await app.runs.openPlan(plan, file)) === null) {
    await showRecording(app, left);
    return true;
  }
  const value = t("The browser could not keep {file} across the reload. Open the file again.", { file });
  app.address.problems.push({ name: "file", value });
  return false;
}
