/**
 * The failure search tries continuations from the cursor until one violates a property (`src/timeline/futures.rs`). The
 * shortest run drops the user actions that a violation does not need (`src/timeline/shortest.rs`).
 */

import type { App } from "../app/app.ts";
import type { Failure, Lab, Searched, VerdictRow } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { count, list } from "../ui/words.ts";

/** How often it is told how far a search has got, milliseconds. */
const TOLD_MS = 200;
/** From when on it is said that the shortest run is looked for, milliseconds. */
const SLOW_MS = 300;
/** The most changes that the result lists by name. */
const NAMED_MAX = 3;

/**
 * Searches from the cursor; from the same place again, it goes on where it was.
 * @param goOn is told how far it has got, and says whether it is still wanted
 * @returns the cursor stands at the failure, if one was found
 */
export async function searchFrom(app: App, goOn: (searched: Searched) => boolean): Promise<Searched> {
  const lab = app.run.need();
  const stop = new AbortController();
  const soFar = () => lab.searched() ?? { runs: 0, events: 0, found: null };
  const timer = setInterval(() => goOn(soFar()) || stop.abort(), TOLD_MS);
  const from = lab.cursor();
  const ended = await lab.searchFailure({ signal: stop.signal }).finally(() => clearInterval(timer));
  if (lab !== app.lab) return { runs: 0, events: 0, found: null };
  if (!ended.ok) {
    if (ended.error.code !== "aborted") app.caption.accept(ended);
    return soFar();
  }
  if (ended.value.found && isAt(lab, from)) await lead(app, ended.value.found);
  else if (ended.value.found) app.changed("branches");
  return ended.value;
}

/** Whether the cursor is still where the search began. If the user moved it, it stays there. */
function isAt(lab: Lab, from: { branch: number; event: number }) {
  const { branch, event } = lab.cursor();
  return branch === from.branch && event === from.event;
}

/**
 * Goes to a failure.
 * @param said beside the verdict
 */
async function lead(app: App, failure: Failure, said?: string) {
  const { lab } = app;
  if (failure.branch !== lab?.cursor().branch) app.actions.switchBranch(failure.branch);
  await app.time.seekEvent(failure.event);
  if (!lab || lab !== app.lab) return;
  const verdict = lab.verdicts().find(({ property, status }) => property === failure.property && status === "violated");
  app.caption.countViolations();
  if (verdict) tell(app, verdict, said);
}

function tell(app: App, verdict: VerdictRow, more?: string) {
  app.caption.show({ text: [verdict.text, more].filter(Boolean).join(" "), event: null, verdict });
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
