/** *Try it*: opens a made lesson in the lab, and returns to the run that it was made from, even after a reload. */

import type { Parts } from "../../app/app.ts";
import { h } from "../../base/dom.ts";
import { loadStyles } from "../../base/download/files.ts";
import { t } from "../../base/language.ts";
import { trials } from "../on-demand.ts";

type App = Parts<"run" | "caption" | "time" | "look" | "runs">;

/** The lesson's text, and the author's run. */
type Trial = { lesson: string; plan: object; scenario: string; event: number; at_us: number; speed: number; view: string };

/** The serial number of the author's run. Until a reload, it is among the saved runs, with all its branches. */
let authorsRun: number | null = null;

/** @returns an error message, or null */
export async function tryLesson(app: App, lesson: object, name: string, onReturn: () => void) {
  const lab = app.run.need();
  const { event, at_us, speed } = lab.cursor();
  const source = { plan: lab.plan(), scenario: lab.scenario()?.id ?? "", event, at_us, speed, view: app.look.view };
  authorsRun = app.run.n;
  const wrong = await app.runs.openPlan(lesson, name);
  if (wrong !== null) return wrong;
  trials.set("trial", JSON.stringify({ ...source, lesson: app.run.need().plan().lesson }));
  app.caption.say("");
  showWayBack(app, onReturn);
  return null;
}

export async function resumeTrial(app: App, onReturn: () => void) {
  await loadStyles("styles/make-lesson.css");
  if (openTrial(app) && !document.querySelector(".lesson-trial")) showWayBack(app, onReturn);
}

/** The trial whose lesson is open, if there is one. */
function openTrial(app: App): Trial | null {
  try {
    const trial: Trial = JSON.parse(trials.get("trial") ?? "");
    return trial.lesson === app.lab?.plan().lesson ? trial : null;
  } catch {
    return null;
  }
}

function showWayBack(app: App, onReturn: () => void) {
  const sentence = h("p");
  const back = h("button", { type: "button", onclick: onReturn });
  const bar = h("div", { class: "lesson-trial" }, sentence, back);
  const draw = () => {
    sentence.textContent = t("You are trying your lesson as a student.");
    back.textContent = t("Back to the form");
  };
  draw();
  document.querySelector("netsplit-caption")?.before(bar);
  const stop = app.on(["open"], () => {
    if (openTrial(app)) return draw();
    bar.remove();
    stop();
  });
}

/** Reopens the author's run at its cursor, if a lesson is being tried. */
export async function leaveTrial(app: App) {
  const trial = openTrial(app);
  if (!trial) return;
  // The author's run may be this very lesson, if it is being revised.
  trials.set("trial", null);
  const { plan, scenario, event, at_us, speed, view } = trial;
  const saved = app.runs.saved.find(({ n }) => n === authorsRun);
  if (saved) app.runs.backTo(saved);
  else await app.runs.openWithoutAddress({ plan, ...(scenario && { scenario }) });
  await app.time.seekEvent(event, at_us);
  app.run.need().setSpeed(speed);
  app.look.setView(view);
}
