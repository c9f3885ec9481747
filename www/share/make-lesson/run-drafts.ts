/** Finds the draft of a lesson by its run. A run inherits texts only from its own past. */

import { textNow } from "../../app/address/link.ts";
import type { Parts } from "../../app/app.ts";
import { checksum } from "../../base/checksum.ts";
import { Draft } from "../../base/draft.ts";
import { Store } from "../../base/storage.ts";
import type { Plan } from "../../netsplit.js";

type App = Parts<"run">;

/** `link` opens the draft's run. It is empty if it would take too much of the storage. */
type Entry = { editedMs: number; link: string };

const LINK_MAX = 20_000;

/** By the name of the draft. */
const entries = new Store("localStorage", "netsplit.lesson-run.");
/** The draft that was open last in each run of this visit, by the run's serial number. */
const lastOpened = new Map<number, string>();

/** It names the plan with its first actions, whose numbers a link may change. */
function nameOf({ engine: _, interventions, ...plan }: Plan, count: number) {
  const actions = interventions.slice(0, count).map(({ at, action }) => [at.at_us, action]);
  return `lesson ${plan.system} ${checksum(JSON.stringify(plan))} ${checksum(JSON.stringify(actions))}`;
}

/** Each sequence of actions has a draft of its own, which begins as a copy of the previous one. */
export function draftOfRun(app: App, plan: Plan) {
  const draft = new Draft(nameOf(plan, plan.interventions.length));
  const earlier = entries.get(draft.name) === null ? earlierDraft(app, plan) : null;
  lastOpened.set(app.run.n, draft.name);
  if (earlier && !earlier.isEmpty) {
    draft.replace(earlier.texts);
    noteEdit(app, draft);
  }
  return draft;
}

/** A run without actions is no past of a particular run, because every new one begins like that. */
function earlierDraft({ run }: App, plan: Plan) {
  const last = lastOpened.get(run.n);
  if (last !== undefined) return new Draft(last);
  for (let count = plan.interventions.length - 1; count > 0; count--) {
    const name = nameOf(plan, count);
    if (entries.get(name) !== null) return new Draft(name);
  }
  return null;
}

export function noteEdit({ run }: App, { name }: Draft) {
  const packed = entryOf(name).link ? null : run.need().link();
  const link = packed?.ok ? textNow(packed.value) : entryOf(name).link;
  entries.set(name, JSON.stringify({ editedMs: Date.now(), link: link.length > LINK_MAX ? "" : link }));
}

function entryOf(name: string): Entry {
  try {
    const { editedMs, link } = JSON.parse(entries.get(name) ?? "");
    return { editedMs: Number(editedMs) || 0, link: /^#v\d/.test(link) ? link : "" };
  } catch {
    return { editedMs: 0, link: "" };
  }
}

/** The drafts whose texts differ from this one's, with the latest first. Of equal ones, only the latest is listed. */
export function otherDrafts(own: Draft) {
  const all = entries.keys().map((name) => ({ draft: new Draft(name), ...entryOf(name) }));
  const seen = new Set([JSON.stringify(own.texts)]);
  const others = [];
  for (const other of all.sort((a, b) => b.editedMs - a.editedMs)) {
    const texts = JSON.stringify(other.draft.texts);
    if (other.draft.name !== own.name && !other.draft.isEmpty && !seen.has(texts)) others.push(other);
    seen.add(texts);
  }
  return others;
}
