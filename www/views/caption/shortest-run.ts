/** The shortest run drops the user actions that a violation does not need (`src/app/timeline/shrink.rs`). */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { count, list } from "../../base/words.ts";
import type { Failure, Lab, VerdictRow } from "../../netsplit.js";

type App = Parts<"run" | "caption" | "time" | "actions" | "look">;

/** Delay before the search for the shortest run shows a message. */
const SLOW_MS = 300;
/** The most changes that the result lists by name. */
const NAMED_MAX = 3;

/** Whether the cursor is still where the search began. If the user moved it, it stays there. */
function isAt(lab: Lab, from: { branch: number; event: number }) {
  const { branch, event } = lab.cursor();
  return branch === from.branch && event === from.event;
}

/**
 * Goes to a failure.
 * @param said text to show with the verdict
 */
async function lead(app: App, failure: Failure, said: string) {
  const { lab } = app;
  if (failure.branch !== lab?.cursor().branch) app.actions.switchBranch(failure.branch);
  await app.time.seekEvent(failure.event);
  if (!lab || lab !== app.lab) return;
  const verdict = app.run.verdicts().find(({ property, status }) => property === failure.property && status === "violated");
  app.caption.tell("skip-violations");
  if (verdict?.run) app.look.focusOn(verdict.run);
  if (verdict) tell(app, verdict, said);
}

function tell(app: App, verdict: VerdictRow, more: string) {
  app.caption.show({ text: `${verdict.text} ${more}`, verdict });
}

/** Drops the user actions that a violation does not need. */
export async function shortestRun(app: App, verdict: VerdictRow) {
  const { lab } = app;
  if (!lab) return;
  if (app.run.playing) app.time.pause();
  const slow = setTimeout(() => app.caption.say(t("Looking for the shortest run…")), SLOW_MS);
  const from = lab.cursor();
  const made = await lab.shortest(verdict.property).finally(() => clearTimeout(slow));
  if (lab !== app.lab) return;
  const done = app.caption.accept(made);
  if (!done) return;
  const { failure, kept, left_out } = done.value;
  const all = kept.length + left_out.length;
  if (left_out.length === 0) return tell(app, verdict, t("No single change can be left out ({n} tried).", { n: count(all) }));
  const more = kept.length - NAMED_MAX;
  const named = list([...kept.slice(0, NAMED_MAX), ...(more > 0 ? [t("{n} more", { n: count(more) })] : [])]);
  const said =
    kept.length === 0
      ? t("This run reaches a violation without any changes.")
      : t("{kept} of {all} changes {kept|is|are} enough: {named}.", { kept: kept.length, all: count(all), named });
  if (isAt(lab, from)) await lead(app, failure, said);
  else {
    app.changed("branches");
    app.caption.say(said);
  }
}
