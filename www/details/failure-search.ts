/**
 * The failure search tries continuations from the cursor until one violates a property (`src/search/random.rs`). The
 * shortest run drops the user actions that a violation does not need (`src/search/shrink.rs`).
 */

import type { App } from "../app/app.ts";
import type { Failure, Lab, Searched, VerdictRow } from "../netsplit.js";
import { t } from "../ui/language.ts";
import { count, duration, list } from "../ui/words.ts";

/** Interval between progress reports. */
const TOLD_MS = 200;
/** Delay before the search for the shortest run shows a message. */
const SLOW_MS = 300;
/** The most changes that the result lists by name. */
const NAMED_MAX = 3;

/**
 * Searches from the cursor, resuming an earlier search from the same position. Moves the cursor to any failure found.
 * @param property the id of the property to violate; empty for any
 * @param goOn receives the progress; returns false to cancel
 */
export async function searchFrom(app: App, property: string, goOn: (searched: Searched) => boolean): Promise<Searched | null> {
  const lab = app.run.need();
  const stop = new AbortController();
  const timer = setInterval(() => {
    const soFar = lab.searched();
    if (!soFar || !goOn(soFar)) stop.abort();
  }, TOLD_MS);
  const from = lab.cursor();
  const ended = await lab
    .searchFailure({ signal: stop.signal, ...(property && { property }) })
    .finally(() => clearInterval(timer));
  if (lab !== app.lab) return null;
  if (!ended.ok) {
    if (ended.error.code !== "aborted") app.caption.accept(ended);
    return lab.searched();
  }
  if (ended.value.found && isAt(lab, from)) await lead(app, ended.value.found);
  else if (ended.value.found) app.changed("branches");
  return ended.value;
}

/** Describes the scope of a search, so that the user can judge an empty result. */
export function triedInWords({ tried }: Searched): string {
  const { crashes, pauses, partitions, link_faults, disk_faults, ahead_us } = tried;
  const kinds = [
    t("random timing"),
    crashes > 0 && t("{n} {n|crash|crashes}", { n: crashes }),
    pauses > 0 && t("{n} paused or slow {n|node|nodes}", { n: pauses }),
    partitions > 0 && t("{n} {n|partition|partitions}", { n: partitions }),
    link_faults > 0 && t("{n} {n|link fault|link faults}", { n: link_faults }),
    disk_faults > 0 && t("{n} {n|disk fault|disk faults}", { n: disk_faults }),
  ].filter((kind) => kind !== false);
  return t("The search tried {kinds}, up to {time} ahead. It adds no requests and no clock faults.", {
    kinds: list(kinds),
    time: duration(ahead_us),
  });
}

/** Whether the cursor is still where the search began. If the user moved it, it stays there. */
function isAt(lab: Lab, from: { branch: number; event: number }) {
  const { branch, event } = lab.cursor();
  return branch === from.branch && event === from.event;
}

/**
 * Goes to a failure.
 * @param said text to show with the verdict
 */
async function lead(app: App, failure: Failure, said?: string) {
  const { lab } = app;
  if (failure.branch !== lab?.cursor().branch) app.actions.switchBranch(failure.branch);
  await app.time.seekEvent(failure.event);
  if (!lab || lab !== app.lab) return;
  const verdict = app.run.verdicts().find(({ property, status }) => property === failure.property && status === "violated");
  app.caption.countViolations();
  if (verdict?.run) app.look.focusOn(verdict.run);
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
