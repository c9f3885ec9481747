/** Restarts the scenario with other settings or rules, and saves the previous run. */

import { t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import { list } from "../../base/words.ts";
import type { Plan, Pressed, SetupControl } from "../../netsplit.js";
import type { Parts } from "../app.ts";
import { variantOf, withVariant } from "./second-run.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

/** The time on screen before the first of the actions that are repeated. */
const LEAD_IN_MS = 1500;

/**
 * Opens a changed plan, or a saved run with that plan.
 * @param said a sentence describing the change
 */
export function runAgain(app: App, plan: Plan, said: string) {
  // A saved run with other actions would not show the effect of the change.
  const before = app.runs.saved.find(({ kept }) => JSON.stringify(kept.plan) === JSON.stringify(plan));
  if (before) app.runs.backTo(before);
  else restart(app, plan, said);
}

/**
 * Opens a changed plan at its start.
 * @param saves whether to save the previous run
 */
export function restart(app: App, changed: Plan, said: string, saves = true): boolean {
  const { scenario } = app.run;
  const origin = app.lab?.originOfChanged(changed);
  const plan = origin ? { ...changed, origin } : changed;
  const opened = app.runs.openBeside(scenario?.id ? { scenario: scenario.id, plan } : { plan }, saves);
  if (opened) app.caption.say(said);
  return opened;
}

/**
 * Replays a changed plan up to the cursor, so that the scenario's steps stay done.
 * @returns false after reporting an error
 */
export function replayWith(app: App, plan: Plan, change: string) {
  const hasActed = app.actions.doneUntil(Infinity).length > 0;
  const said = hasActed ? t("{change}. Your actions were replayed with this setting.", { change }) : `${change}.`;
  return replay(app, plan, said, replace);
}

async function replay(app: App, plan: Plan, said: string, open: typeof replace) {
  const { at_us, playing } = app.run.need().cursor();
  const wasFinished = app.run.need().goal();
  if (!open(app, plan, said)) return false;
  const { lab } = app;
  await app.time.seekTime(at_us);
  // A finished lesson stays finished: go on until the steps that this setting prevents are given up.
  const { start_us = 0, end_us = 0 } = app.run.scenario ?? {};
  // The fix's steps are never given up, so that run plays on to its own end.
  const isOpen = app.lab === lab && wasFinished && !lab?.goal();
  const isFix = lab?.lessonParts()?.is_fix && lab.changes().length === 0;
  if (isOpen && !isFix) await seekGoal(app, at_us, end_us - start_us);
  if (app.lab === lab) {
    app.caption.say(said);
    if (playing || (isOpen && isFix && !lab?.steps().some(({ due }) => due))) app.time.play();
  }
  return true;
}

/** Moves a lesson's switch. The steps so far are taken again, each when it is due in the new run. */
export async function moveSwitch(app: App, index: number, option: number, change: string) {
  const run = app.run.need().switchedRun(index, option);
  const replayed = !run && app.run.need().switchedPlan(index, option);
  if (replayed) await replayWith(app, replayed, change);
  // A link's actions and deliberately late ones would be lost.
  const isKept = app.run.hasSharedActions || app.lab?.story()?.marks.includes("different");
  if (!run || !(isKept ? restart : replace)(app, run.plan, `${change}.`)) return;
  const { lab } = app;
  await app.time.seekEvent(run.event, run.at_us);
  if (app.lab === lab) app.caption.tell("picture");
}

/** Like `restart`. Changing the setting back restores the previous run, so that is saved only for its other branches. */
export function replace(app: App, plan: Plan, said: string) {
  return restart(app, plan, said, app.run.need().branches().length > 1);
}

/** Seeks ahead in doubling strides until the lesson ends, so that the results are those of its end and not of a later time. */
async function seekGoal(app: App, from_us: number, longest_us: number) {
  const { lab } = app;
  for (let parts = 64; parts >= 1 && app.lab === lab && !lab?.goal(); parts /= 2)
    await app.time.seekTime(from_us + Math.ceil(longest_us / parts));
}

/** Like `replayWith`, with these broken rules in the focused run. The previous run is saved. */
export function replayWithRules(app: App, mutants: string[], said: string) {
  return replay(app, withVariant(app.run.need().plan(), app.run.focus, { mutants }), said, restart);
}

/** Plays the same faults and user actions from the start, with no rule broken. */
export function runWithCorrectRules(app: App) {
  const plan = withVariant({ ...app.run.need().plan(), mutants: [] }, "second", { mutants: [] });
  if (restart(app, plan, t("The run restarts with correct rules."))) app.time.play();
}

/** Starts the lesson's second run shortly before it differs from the first. It performs its steps by itself. */
export async function runWithFix(app: App) {
  const plan = app.run.need().fixPlan();
  if (!plan || !restart(app, plan, t("The second run starts."))) return;
  if (app.searchLesson.isOn) return app.searchLesson.press();
  const lab = app.run.need();
  const { sentences, start_us = 0 } = lab.scenario() ?? {};
  const from_us = lab.fixStart() ?? 0;
  if (from_us > start_us) await app.time.seekTime(from_us);
  if (lab !== app.lab) return;
  if (sentences) app.caption.say(sentences);
  app.time.setSpeed(app.run.scenario?.pace ?? app.run.need().cursor().speed);
  app.time.playUntilStep(app.run.need().steps().length);
}

/** Restarts a lesson without the reader's actions. */
export function startLessonOver(app: App) {
  app.time.pause();
  restart(app, { ...app.run.need().plan(), interventions: [] }, t("The scenario starts over."));
}

/** Restarts a playground with the reader's settings, and without the reader's actions. */
export function startPlaygroundOver(app: App) {
  const pressed = app.actions.press("start over");
  if (pressed?.opens) playClean(app, pressed.opens, pressed.caption);
}

/**
 * Opens a famous failure's run, and plays it from its start.
 * @param saves whether to save the previous run
 */
export async function playFamousFailure(app: App, { opens, famous_failure: computed }: Pressed, saves = true) {
  if (!opens || !computed) return;
  const famousFailure = app.run.playground?.famous_failures.find(({ id }) => id === opens.origin?.film);
  if (!restart(app, opens, "", saves)) return;
  // The first caption must be true before any step.
  const [, hasRemedy] = app.run.playground?.famous_failure ?? [];
  const opening = hasRemedy ? `${famousFailure?.remedy}.` : (famousFailure?.question ?? "");
  // A class needs time to answer the question, which is in the header.
  const waits = app.settings.values.present && !hasRemedy && !document.documentElement.hasAttribute("data-embed");
  app.caption.say(waits ? t("What do you expect? Page Down or Play starts the failure.") : opening);
  if (waits) app.time.pause();
  app.look.setView(computed.view);
  const { speed, by_event } = app.run.need().cursor();
  if (by_event || !app.time.allowsPacingAt(speed)) app.time.setSpeed(app.run.scenario?.pace ?? speed);
  await playFrom(app, computed.start_us, !waits && (saves || app.runs.opensPlaying));
}

/** Starts a clean run of a playground, with another option of one setup control. The network's sliders stay where they are. */
export function changePlayground(app: App, { id, label, options }: SetupControl, option: number) {
  const lab = app.run.need();
  const plan = app.caption.accept(lab.playgroundPlan(id, option))?.value;
  if (!plan) return;
  const moved = lab.faultBoard(null)?.sliders.filter(({ chosen }) => chosen > 0) ?? [];
  const actions = moved.flatMap(({ stops, chosen }) => stops[chosen]?.press.actions ?? []);
  plan.interventions = actions.map((action, n) => ({ at: { at_us: 0, executed: n }, n, action, press: 0 }));
  playClean(app, plan, t("A new run starts. {setting}: {value}.", { setting: label, value: options[option] ?? "" }));
}

/** Starts the open playground over with these actions, and plays from shortly before the first. */
export async function repeatActions(app: App, interventions: Plan["interventions"]) {
  const lab = app.run.need();
  const times = interventions.map(({ at }) => at.at_us);
  const from_us = Math.max(0, Math.round(Math.min(...times) - LEAD_IN_MS * lab.cursor().speed));
  if (replace(app, { ...lab.plan(), interventions }, "")) {
    app.caption.say(t("Your actions are repeated at their times."));
    // With all of them played unseen, an action of the reader forks a branch without the remaining ones.
    const repeating = app.run.need();
    repeating.pause();
    await tracked(repeating.seekTime(Math.max(...times)));
    if (repeating !== app.lab) return;
    await playFrom(app, from_us);
    const skipped = app.actions.doneUntil(Infinity).filter(({ missed }) => missed);
    if (skipped.length > 0)
      app.caption.say(t("These actions no longer apply: {actions}.", { actions: list(skipped.map(({ text }) => text)) }));
  }
}

/** Plays a run whose actions lie ahead, and keeps the caption until then. */
export async function playFrom(app: App, from_us: number, plays = true) {
  const lab = app.run.need();
  lab.pause();
  const reached = await tracked(lab.seekTime(from_us));
  if (!reached.ok || lab !== app.lab) return;
  app.run.moved();
  if (plays) app.time.play();
}

/** Opens a playground's plan where an embed begins, and plays it. */
export function playClean(app: App, plan: Plan, said: string) {
  if (app.run.given) app.time.pause();
  if (!restart(app, plan, said)) return;
  const { from_us } = app.run.limits;
  const waits = app.settings.reducedMotion || app.time.isPausedByReader || app.run.given !== null;
  if (from_us > 0) void app.time.seekTime(from_us);
  else if (!waits && !app.run.playing) app.time.play();
}

/** Restarts a challenge without the reader's actions or an old version. The switches stay, unless the plan breaks the rules. */
export function startOver(app: App) {
  const lab = app.run.need();
  let current = lab.plan();
  for (const run of ["first", "second"] as const) {
    const settings = variantOf(current, run).settings.filter(({ name }) => name !== "behaviour");
    current = withVariant(current, run, { settings });
  }
  const plan: Plan = { ...current, interventions: [] };
  // Of a shown solution, only its switches can remain.
  if (lab.changes().length === 0) delete plan.origin;
  const said = t("The challenge starts over.");
  if (!restart(app, plan, said) || app.lab?.challenge()?.status !== "forbidden") return;
  const own = plan.lesson === undefined ? null : app.wasm.tools?.readScenario("lesson", plan.lesson);
  if (own?.ok && own.value.plan) restart(app, own.value.plan as Plan, said);
  else app.navigation.visit(app.run.scenario?.id ?? "");
}
