/** Opens the run of code that the reader has allowed, and goes to its result. */

import { t } from "../../base/language.ts";
import { count, time } from "../../base/words.ts";
import type { FailingRun, Plan } from "../../netsplit.js";
import type { Parts } from "../app.ts";
import { nameOf } from "../run/limits.ts";
import type { Source } from "../wasm/instance.ts";

type App = Parts<"wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "code">;

/** The time that the checks need after the last fault or request. */
const SETTLE_US = 6e6;
/** The longest that requests and planned faults count toward the end of a run without a scenario. */
const PLANNED_US_MAX = 30e6;
/** The requests after a workload that had none. */
const GENERATOR = { start_us: 0, end_us: 4e6, every_us_min: 200e3, every_us_max: 400e3, keys: 1 };

/** The limit of a design in `src/engine/contract/design.rs`, less room for its other keys. */
const BYTES_MAX = 65_000;

/** The reason that a plan cannot hold this code, or null. */
export function whyTooLong(code: string) {
  const bytes = new Blob([JSON.stringify(code)]).size;
  if (bytes <= BYTES_MAX) return null;
  return t("The code has {n} bytes, and the limit is {max}.", { n: count(bytes), max: count(BYTES_MAX) });
}

/** Returns false after reporting an error. */
export async function runCode(app: App, code: string, workload: string): Promise<boolean> {
  const { program } = app.run;
  if (program?.waits && program.code === code && program.workload === workload) return wake(app);
  const lab = app.run.need();
  const plan = lab.plan();
  const design = JSON.stringify({ ...JSON.parse(plan.design ?? "{}"), code, workload });
  const changed = workload === program?.workload ? { ...plan, design } : withNewRequests(app, { ...plan, design });
  // The new run has only this branch, and only the link could bring back a shared run.
  const saves = lab.branches().length > 1 || app.run.hasSharedActions;
  if (!open(app, sourceOf(app, changed), saves)) return false;
  await showResult(app);
  return true;
}

export async function openFailure(app: App, { plan, event, at_us, reason }: FailingRun) {
  const saves = app.run.need().branches().length > 1 || app.actions.doneUntil(Infinity).length > 0;
  // The failing run comes without its exercise, in which the reader goes on working.
  const { lesson } = app.run.need().plan();
  if (!open(app, sourceOf(app, { ...plan, lesson }), saves)) return;
  const { lab } = app;
  const view = app.run.views.find((each) => each === app.run.scenario?.view);
  if (view && !app.look.viewFixed) app.look.setView(view);
  await app.time.seekEvent(event, at_us);
  if (lab === app.lab) await seekFirstViolation(app);
  if (lab !== app.lab) return;
  app.caption.say(reason);
  app.caption.tell("violation");
}

/** Opens a waiting run again, now that its code may run. */
async function wake(app: App) {
  const { provenance, postponed, hasNoAddress } = app.run;
  const link = provenance && app.run.need().link();
  if (!open(app, link?.ok ? { link: link.value } : sourceOf(app, app.run.need().plan()), false)) return false;
  app.run.hasNoAddress = hasNoAddress;
  const lab = app.run.need();
  const opening_us = provenance ? 0 : (app.run.scenario?.start_us ?? 0);
  await app.navigation.arrive();
  for (const work of postponed) if (lab === app.lab) await work();
  if (lab !== app.lab || app.run.comparing || app.run.provenance?.text) return true;
  // A link to the very start names no moment to look at.
  if (lab.cursor().at_us <= opening_us) await showResult(app);
  else await judgeHere(app);
  return true;
}

/** Tells the violation at the cursor. A test finds too few successes only at its end, and then shows them at the failed request. */
async function judgeHere(app: App) {
  const lab = app.run.need();
  const { event, at_us } = lab.cursor();
  const { test } = JSON.parse(lab.plan().design ?? "{}");
  if (test?.success_ppm && (await lab.seekTime(test.end_us)).ok && lab === app.lab) await app.time.seekEvent(event, at_us);
  if (lab === app.lab) app.caption.tell("violation");
}

async function seekFirstViolation({ run, time }: App) {
  const first = Math.min(...run.verdicts().map(({ witness }) => witness?.event_n ?? Infinity));
  if (first < Infinity) await time.seekEvent(first + 1);
}

const sourceOf = ({ run: { scenario } }: App, plan: object) => (scenario?.id ? { scenario: scenario.id, plan } : { plan });

/** @param saves whether to save the previous run */
function open(app: App, source: Source, saves: boolean) {
  const { selected } = app.look;
  const keepsSelection = app.run.awaitsRun || app.look.selectedNode !== null;
  app.time.pause();
  if (!app.runs.openBeside(source, saves)) return false;
  if (keepsSelection) app.look.select(selected);
  app.code.keepText();
  return true;
}

/** Replaces the requests of a plan whose workload has changed with an even mix of that workload's. */
function withNewRequests(app: App, plan: Plan): Plan {
  const interventions = plan.interventions.filter(({ action }) => nameOf(action) !== "request");
  const bare = { ...plan, workload: { generator: null, operations: [] }, interventions };
  const tried = app.wasm.instance?.open({ plan: bare });
  if (!tried?.ok) return bare;
  const mix = tried.value.asks().map(({ verb }): [string, number] => [verb, 1]);
  tried.value.free();
  const generator = { ...(plan.workload.generator ?? GENERATOR), mix };
  return mix.length > 0 ? { ...bare, workload: { generator, operations: [] } } : bare;
}

/** Plays the whole run, and returns to its first violation if it has one. */
async function showResult(app: App) {
  const lab = app.run.need();
  const end_us = app.run.embedLimits.clamp(endOf(lab.plan(), lab.scenario()?.end_us));
  app.caption.say(t("The code is running."));
  if (!(await lab.seekTime(end_us)).ok || lab !== app.lab) return;
  await seekFirstViolation(app);
  if (lab !== app.lab) return;
  const open = app.run.verdicts().find(({ status }) => status === "unknown");
  app.caption.say(open?.text ?? t("The code has run for {time}, and all checks pass.", { time: time(end_us) }));
  app.caption.tell("violation");
  app.run.moved();
  app.run.keepPlan();
  app.changed("branches");
}

function endOf({ faults, interventions, workload }: Plan, scenarioEnd_us?: number) {
  const last = (items: { at_us: number }[]) => items.reduce((latest, { at_us }) => Math.max(latest, at_us), 0);
  const planned_us = Math.max(last(faults), last(workload.operations), workload.generator?.end_us ?? 0);
  const acted_us = interventions.length > 0 ? last(interventions.map(({ at }) => at)) + SETTLE_US : 0;
  return Math.max(scenarioEnd_us ?? Math.min(planned_us, PLANNED_US_MAX) + SETTLE_US, acted_us);
}
