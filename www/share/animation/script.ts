/** Decides what the animation of a run shows: a famous failure, a lesson's steps, a walkthrough's stops, or what was played. */

import { unwrap } from "../../base/result.ts";
import type { Lab, LabSource, ViewName, Which } from "../../netsplit.js";

/** How long a played run is shown before its first action, in milliseconds on screen. */
const LEAD_MS = 1_500;
/** How long a run goes on after an action whose effects nobody has played, in milliseconds on screen. */
const UNPLAYED_MS = 15_000;

export type Script = {
  kind: "famous-failure" | "lesson" | "walkthrough" | "played";
  /** Opens a copy of the run, so that the reader's own stays as it is. */
  source: LabSource;
  title: string;
  /** The first caption. */
  opening: string;
  /** A famous failure's result, which its last frame tells. */
  result: string;
  /** Null if each step has its own. */
  view: ViewName | null;
  focus: Which | null;
  /** Virtual microseconds for each real millisecond; null for the run's usual speed. */
  speed: number | null;
  from_us: number;
  /** Infinity if the steps decide the end. */
  to_us: number;
  /** The hash of a short address that opens the same run, if there is one. */
  hash: string | null;
};

/** The id of the famous failure that a run shows unchanged, and whether it has its remedy. */
export const famousFailureIn = (lab: Lab) => (lab.isFamousFailure() ? (lab.playground()?.famous_failure ?? null) : null);

/** Whether the run is a lesson that has nothing to show until its search has found a run. */
export const awaitsSearch = (lab: Lab) => Boolean(lab.lessonParts()?.search) && actionTimes(lab).length === 0;

/**
 * It only reads the lab.
 * @param withRemedy whether a famous failure has its remedy; by default as in the run
 */
export function scriptOf(lab: Lab, withRemedy?: boolean): Script {
  const famousFailure = famousFailureIn(lab);
  if (famousFailure) return famousFailureScript(lab, famousFailure[0], withRemedy ?? famousFailure[1]);
  const played = playedScript(lab);
  const { start_us = 0, steps = [] } = lab.scenario() ?? {};
  const scripted = { ...played, opening: "", view: null, speed: null, from_us: start_us, to_us: Infinity };
  const walkthrough = lab.walkthrough();
  if (walkthrough && !walkthrough.off_route && !walkthrough.other_plan) return { ...scripted, kind: "walkthrough" };
  const followsSteps = lab.kind().name === "lesson" && steps.length > 0 && !lab.lessonParts()?.search && !lab.experiment();
  return followsSteps ? { ...scripted, kind: "lesson" } : played;
}

function famousFailureScript(lab: Lab, id: string, withRemedy: boolean): Script {
  const { plan, view, start_us, end_us, result } = unwrap(lab.rehearse(id, withRemedy));
  const { title = "", question = "", remedy = "" } = lab.playground()?.famous_failures.find((each) => each.id === id) ?? {};
  const scenario = lab.scenario()?.id ?? "";
  // A run with other settings has no result. The address and the remedy's label would name another run.
  const isChanged = result === "";
  const namesRemedy = withRemedy && !isChanged;
  return {
    kind: "famous-failure",
    source: { scenario, plan },
    title: namesRemedy ? `${title}: ${remedy}` : title,
    opening: namesRemedy ? `${remedy}.` : question,
    result,
    view,
    focus: null,
    speed: null,
    from_us: start_us,
    to_us: end_us,
    hash: withRemedy || isChanged ? null : `#${scenario}?show=${id}`,
  };
}

function playedScript(lab: Lab): Script {
  const scenario = lab.scenario();
  const cursor = lab.cursor();
  const speed = cursor.by_event ? (scenario?.pace ?? cursor.speed) : cursor.speed;
  const start_us = scenario?.start_us ?? 0;
  const actions_us = actionTimes(lab).filter((at_us) => at_us >= start_us);
  const played_us = Math.max(cursor.end_us, cursor.at_us);
  const lastAction_us = actions_us.at(-1) ?? start_us;
  const plan = lab.plan();
  return {
    kind: "played",
    source: scenario?.id ? { scenario: scenario.id, plan } : { plan },
    title: lab.playground()?.title ?? scenario?.title ?? lab.system().name,
    opening: "",
    result: "",
    view: scenario?.view ?? "cluster",
    focus: lab.focus(),
    speed,
    from_us: Math.max(start_us, Math.round((actions_us[0] ?? 0) - LEAD_MS * speed)),
    to_us: played_us > lastAction_us ? played_us : Math.round(lastAction_us + UNPLAYED_MS * speed),
    hash: null,
  };
}

/** The times of the actions on the current branch, also of those after the cursor. */
export const actionTimes = (lab: Lab): number[] => lab.plan().interventions.map(({ at }) => at.at_us);

/** A part of a script. A famous failure that ends at another time has no result to tell. */
export function within(script: Script, from_us = script.from_us, to_us = script.to_us): Script {
  return { ...script, from_us, to_us, result: to_us === script.to_us ? script.result : "" };
}
