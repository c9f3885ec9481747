/** The playground's buttons and their keys. Each acts at once, on a target that the lab chooses. */

import type { Parts } from "../../app/app.ts";
import { givenAnswer } from "../../app/run/given.ts";
import { nameOf } from "../../app/run/limits.ts";
import { startPlaygroundOver } from "../../app/run/run-again.ts";
import { t } from "../../base/language.ts";
import type { QuickAction } from "../../netsplit.js";
import type { IconName } from "../../ui/icons.ts";
import { skipValues } from "./request.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

export type QuickButton = {
  id: string;
  label: string;
  icon?: IconName | undefined;
  shortcut: string;
  /** Why it cannot be used at the cursor. A press then says so. */
  obstacle: string | null;
  run: () => void;
};

const SHORTCUTS = { fault: "x", request: "c", demonstration: "v", repair: "r" };
/** The icon of the repair, and that of a main fault by its action. */
const ICONS: Record<string, IconName> = { repair: "tick", crash: "crash", pause: "pause", cut: "bolt" };

/** The buttons that the limits leave. Only a playground has any. */
export function quickButtons(app: App): QuickButton[] {
  const { lab, run } = app;
  if (!lab || !run.traits.hasQuickButtons) return [];
  const offered = lab.quickActions().filter((action) => isOffered(app, action));
  let buttons = offered.map((action) => buttonFor(app, action));
  const trial = trialButton(app);
  if (trial) buttons = [trial, ...buttons.filter(({ id }) => id === "repair")];
  // A run that began as a walkthrough has the way back to its stop instead.
  if (run.limits.actions?.length !== 0 && run.playground?.from_stop === null)
    buttons.push({ id: "over", label: t("Start over"), obstacle: null, shortcut: "s", run: () => startPlaygroundOver(app) });
  return buttons;
}

/** While the question about a starting point is open, the test of its answer replaces the usual buttons. */
function trialButton(app: App): QuickButton | null {
  const [label, action] = givenAnswer(app)?.trial ?? [];
  if (!label || !action || !app.run.allows([action])) return null;
  return { id: "trial", label, shortcut: SHORTCUTS.demonstration, obstacle: null, run: () => pressTrial(app) };
}

function pressTrial(app: App) {
  const [, action] = givenAnswer(app)?.trial ?? [];
  if (!action) return;
  app.actions.act(action);
  if (!app.run.playing) app.time.play();
}

/** The last action of a fault is the fault itself, which an embed may allow without the preparations. */
function isOffered({ run }: App, { id, needs }: QuickAction) {
  if (id === "repair") return run.offersRepairs;
  const required = id === "fault" ? needs.slice(-1) : needs;
  return !run.omits(id) && required.every((name) => run.limits.offers(name));
}

function buttonFor(app: App, { id, label, needs, obstacle, waiting }: QuickAction): QuickButton {
  const run = () => (id === "fault" ? pressWhenDue(app, id) : pressQuick(app, id));
  const icon = id === "fault" ? ICONS[needs.at(-1) ?? ""] : ICONS[id];
  return { id, label, icon, shortcut: SHORTCUTS[id], obstacle: waiting && app.run.playing ? null : obstacle, run };
}

let stopWaiting = () => {};

/**
 * A fault's moment may come and go within a second, so a press during playback waits for it. Another run, the end of playback or
 * any action but a request cancels the wait.
 */
function pressWhenDue(app: App, id: QuickAction["id"]) {
  stopWaiting();
  if (!pressQuick(app, id)?.is_early) return;
  const waiting = () => app.lab?.quickActions().find((action) => action.id === id)?.waiting;
  const { lab } = app;
  const stopCanceling = app.on(["open", "branches"], () => {
    const latest = app.actions.doneUntil(Infinity).at(-1);
    if (app.lab !== lab || !latest || nameOf(latest.action) !== "request") stopWaiting();
  });
  const stopWatching = app.on(["moment"], () => {
    if (app.run.playing && waiting()) return;
    stopWaiting();
    if (app.run.playing) pressQuick(app, id);
  });
  stopWaiting = () => {
    stopCanceling();
    stopWatching();
  };
}

export function pressQuick(app: App, id: QuickAction["id"]) {
  const pressed = app.actions.press({ button: id }, app.look.selectedNode);
  const [action] = pressed?.actions ?? [];
  if (typeof action === "object" && "request" in action) skipValues(action.request.operation.args);
  return pressed;
}
