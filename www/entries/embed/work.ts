/** A reader's work on an assignment. It leaves out the assignment itself, so that it also opens in a corrected one. */

import { checksum } from "../../base/checksum.ts";
import type { Lab, Plan } from "../../netsplit.js";

export type Work = {
  run?: Run | undefined;
  /** The editor's text, unless it is the starting code. */
  code?: string | undefined;
  /** The time of its last edit, since 1970. A link does not tell it. */
  editedMs?: number | undefined;
  /** The code that the File menu can restore, if the browser does not store it. */
  replaced?: string | undefined;
  /** The text of the predicted answer, which survives another order of the answers. */
  answer?: string | undefined;
};

type Run = {
  /** The scenario's id. That of a lesson file is empty. */
  scenario: string;
  system: string;
  /** The `version` of the start that `changes` and `event` refer to. */
  version: number | null;
  /** The parts of the plan that the reader has changed, as with a switch or the lesson's fix. */
  changes: Partial<Plan>;
  actions: Plan["interventions"];
  event: number;
  at_us: number;
};

/** An assignment before any work. Its `version` changes with its plans, but not with its texts. */
export type Start = { scenario: string; plan: Plan; version: number; code: string | undefined };

export function startOf(lab: Lab): Start {
  const plans = [lab.plan(), lab.fixPlan()].map((plan) => ({ ...plan, lesson: undefined }));
  return {
    scenario: lab.scenario()?.id ?? "",
    plan: lab.plan(),
    version: checksum(JSON.stringify(plans)),
    code: lab.exercise()?.code ?? lab.program()?.code,
  };
}

/** Undefined for the run of a failed test, whose plan is part of the assignment. */
export function runOf(lab: Lab, start: Start): Run | undefined {
  const plan = lab.plan();
  const hasCode = lab.program() !== null;
  if (hasCode && JSON.parse(plan.design ?? "{}").test) return undefined;
  const changes: Record<string, unknown> = {};
  for (const key of Object.keys({ ...start.plan, ...plan }) as (keyof Plan)[]) {
    if (["lesson", "engine", "interventions"].includes(key) || (hasCode && key === "design")) continue;
    if (JSON.stringify(plan[key]) !== JSON.stringify(start.plan[key])) changes[key] = plan[key] ?? null;
  }
  // Code waits for Run, which chooses the moment to show.
  const { event, at_us } = hasCode ? { event: 0, at_us: 0 } : lab.cursor();
  const version = plan.lesson === start.plan.lesson ? start.version : null;
  return { scenario: lab.scenario()?.id ?? "", system: plan.system, version, changes, actions: plan.interventions, event, at_us };
}

/** The reader's actions in today's assignment. Null if they belong to another scenario. */
export function planOf(run: Run, start: Start): object | null {
  const areBuiltIn = run.scenario !== "" && start.scenario !== "";
  if (run.system !== start.plan.system || (areBuiltIn && run.scenario !== start.scenario)) return null;
  // Changes to an earlier plan would undo its correction.
  const changes = run.version === start.version ? run.changes : {};
  const plan = { ...start.plan, ...changes, interventions: run.actions, lesson: start.plan.lesson };
  return Object.fromEntries(Object.entries(plan).filter(([, value]) => value !== null));
}

/** The work in a run that was opened from a link. */
export async function workInLink(lab: Lab, start: Start): Promise<Work> {
  const code = lab.program()?.code;
  if (code === undefined) await lab.arrive();
  return { run: runOf(lab, start), code: code === lab.exercise()?.code ? undefined : code };
}
