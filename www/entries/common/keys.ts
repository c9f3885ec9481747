/**
 * Global keyboard shortcuts. They are disabled in fields, menus and dialogs, and a button that the keyboard has reached keeps
 * Space and Enter.
 * Single-key shortcuts can be turned off under Display.
 */

import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { closeBar } from "../../ui/menu.ts";
import { quickButtons } from "../../views/actions/quick.ts";
import { openRequest } from "../../views/actions/request.ts";
import { cancelSending } from "../../views/actions/sending.ts";
import { dialogs } from "./on-demand.ts";

type App = Parts<
  | "settings"
  | "wasm"
  | "run"
  | "caption"
  | "time"
  | "actions"
  | "walk"
  | "presenter"
  | "look"
  | "runs"
  | "navigation"
  | "searchLesson"
>;

export function listenToKeys(app: App) {
  const focus = watchFocus();
  addEventListener("keydown", (event) => {
    const target = event.target as HTMLElement;
    if (event.defaultPrevented || !app.lab || app.run.failure) return;
    if (isClicker(app, event)) return click(app, event);
    if (focus.isFromPointer && isPlaybackSpace(app, event)) {
      if (!event.repeat) app.presenter.togglePlay();
      return event.preventDefault();
    }
    const fields = "dialog, [popover], textarea, select, [contenteditable], input:not([type=range], [type=checkbox])";
    // The form of a turn takes the focus by itself, and a playground's choice keeps it. They leave all keys but their own to the lab.
    const sharesKeys = target.matches("netsplit-turn input, netsplit-setup [type=radio]");
    if (sharesKeys ? /^(Arrow| )/.test(event.key) : target.closest(fields)) return;
    const done = event.key === "Escape" ? leave(app) : holdsOn(app, event) || shortcut(app, event, target);
    if (done) event.preventDefault();
  });
}

/** Tracks what has put the focus where it is. `:focus-visible` cannot tell, because any key turns it on. */
function watchFocus() {
  const focus = { isFromPointer: false };
  let navigatesByKeys = true;
  const onPointer = () => {
    navigatesByKeys = false;
    focus.isFromPointer = true;
  };
  const onKey = ({ key }: KeyboardEvent) => {
    navigatesByKeys ||= /^(Tab|Enter|Home|End|Arrow)/.test(key);
  };
  addEventListener("pointerdown", onPointer, { capture: true });
  addEventListener("keydown", onKey, { capture: true });
  addEventListener("focusin", () => {
    if (navigatesByKeys) focus.isFromPointer = false;
  });
  return focus;
}

/** Whether Space belongs to playback, and not to the control that was clicked. A paused lesson leaves it to its main button. */
function isPlaybackSpace({ run, runs, settings }: App, event: KeyboardEvent) {
  if (event.key !== " " || event.shiftKey || event.ctrlKey || event.metaKey || event.altKey) return false;
  const target = event.target as Element;
  const isControl = target.matches("button, a, summary, select, [type=checkbox], [type=radio]");
  if (!isControl || target.closest("dialog, [popover], netsplit-turn")) return false;
  return settings.values.shortcuts && !runs.trace && (run.traits.isLive || run.playing);
}

/** Clickers send Page Up and Page Down. They must also work after the mouse has left the focus on the speed or the time bar. */
const isClicker = (app: App, { key, target, ctrlKey, metaKey, altKey }: KeyboardEvent) =>
  app.presenter.takesPageKeys &&
  /^Page(Up|Down)$/.test(key) &&
  !(
    ctrlKey ||
    metaKey ||
    altKey ||
    app.runs.trace ||
    (target as Element).closest("dialog, [popover], textarea, [data-embed] netsplit-panel")
  );

/** In presentation mode, the explanation follows the last step. An embed leaves a key that it has no use for to its page. */
function click({ presenter, settings }: App, event: KeyboardEvent) {
  const { present } = settings.values;
  const isForward = event.key === "PageDown";
  if (event.repeat && presenter.hasSteps) return event.preventDefault();
  if (presenter.explains && !isForward) presenter.explain(false);
  else if (!(isForward ? presenter.forward() : presenter.back())) {
    if (!present) return;
    if (isForward && presenter.isComplete) presenter.explain(true);
  }
  event.preventDefault();
}

/** Key repeat stops at a violation, as playback does. */
const holdsOn = (app: App, event: KeyboardEvent) =>
  event.repeat && app.caption.current.verdict !== null && ["Enter", " ", "ArrowRight"].includes(event.key);

function shortcut(app: App, event: KeyboardEvent, target: HTMLElement) {
  if (event.altKey) return false;
  // An imported trace cannot be played or changed.
  if (app.runs.trace && !["d", "?"].includes(event.key.toLowerCase())) return false;
  if (event.ctrlKey || event.metaKey) {
    if (event.key.toLowerCase() !== "z" || event.shiftKey) return false;
    app.actions.press("undo");
    return true;
  }
  const inTabs = target.closest("[role=tablist], [role=toolbar], [role=radiogroup]") !== null;
  if (!inTabs && changesStop(app, event)) return true;
  switch (event.key) {
    case "ArrowLeft":
    case "ArrowRight":
      if (inTabs) return false;
      if (event.key === "ArrowLeft") app.time.stepBack(event.shiftKey ? "story" : "event");
      else app.time.step(event.shiftKey ? "story" : "event");
      return true;
    case "Home":
    case "End":
      if (inTabs) return false;
      // Several events may happen at time 0: the start is before the first.
      void (event.key === "Home" ? app.time.seekEvent(0) : app.time.seekTime(app.lab?.cursor().end_us ?? 0));
      return true;
  }
  if (!app.settings.values.shortcuts) return false;
  if (pressesQuickButton(app, event)) return true;
  switch (event.key.toLowerCase()) {
    case " ":
      if (target.closest("button, a, summary, [type=checkbox], [role=option]")) return false;
      app.presenter.togglePlay();
      return true;
    case "k":
      app.presenter.togglePlay();
      return true;
    case "+":
    case "=":
      app.time.changeSpeed(1);
      return true;
    case "-":
      app.time.changeSpeed(-1);
      return true;
    case "f":
      app.actions.fork();
      return true;
    case "b":
      if (app.actions.forks) void app.actions.forks.jump(event.shiftKey ? -1 : 1);
      else app.caption.say(t("This run has only one branch."));
      return true;
    case "c":
      if (!app.run.limits.offers("request")) return false;
      openRequest(app);
      return true;
    case "d":
      app.look.togglePanel();
      return true;
    case "w":
      toEvidence(app);
      return true;
    case "?":
      dialogs.use(({ openHelp }) => openHelp(app));
      return true;
  }
  return false;
}

/** In a walkthrough, the keys of the time bar move between the stops. */
function changesStop({ walk, presenter }: App, { key, shiftKey }: KeyboardEvent) {
  const { place } = walk;
  if (!place || place.off_route || shiftKey || !presenter.mayPerform) return false;
  if (key === "ArrowRight") walk.forward();
  else if (key === "ArrowLeft") walk.back();
  else if (key === "Home") walk.goTo(0);
  else if (key === "End") walk.goTo(place.stops_us.length - 1);
  else return false;
  return true;
}

/** A key that is held down acts only once. Shift + C is left to the request form. */
function pressesQuickButton(app: App, { key, shiftKey, repeat }: KeyboardEvent) {
  // An embed without a toolbar has none of its keys.
  if (shiftKey || app.look.cut || !document.querySelector("netsplit-actions")) return false;
  const button = quickButtons(app).find(({ shortcut }) => shortcut === key.toLowerCase());
  if (!repeat) button?.run();
  return button !== undefined;
}

/** Shows the evidence of a violation, wherever the focus is. */
function toEvidence(app: App) {
  if (app.look.hidesAnswers) return app.caption.say(t("The answers are hidden."));
  const verdict = app.caption.current.verdict ?? app.run.verdicts().find((each) => each.status === "violated");
  if (verdict) void app.look.showEvidence(verdict);
  else app.caption.say(t("No check has failed at this moment."));
}

/** Each Esc dismisses one thing: bar, mode, multiple selection, panel, selection. Menus and dialogs close themselves. */
function leave(app: App) {
  if (closeBar() || cancelSending(app)) return true;
  if (app.look.cut) app.look.endCut();
  else if (app.presenter.explains) app.presenter.explain(false);
  else if (app.look.viewport.chosen.size > 0 || app.look.viewport.choosing) app.look.chooseNone();
  else if (app.run.comparing) app.run.comparing.end();
  else if (app.look.tab) app.look.openPanel(null);
  else if (app.look.selected) app.look.select(null);
  else return false;
  return true;
}
