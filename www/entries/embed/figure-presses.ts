/** What the words of a page's buttons do to its figure, and which of them are possible. */

import type { App } from "../../app/app.ts";
import { playFamousFailure, runWithFix } from "../../app/run/run-again.ts";
import { t } from "../../base/language.ts";
import { refusal } from "../../base/words.ts";
import type { Intent } from "../../netsplit.js";
import type { Figure } from "./figure.ts";
import { mistakeInPress, mistakeInRemedy, normalized, speedIn } from "./figure-names.ts";

/** Why words are refused. Wrong ones are a mistake of the page's author, and others may be possible at another moment. */
export type Obstacle = { message: string; isWrong: boolean };

/** The refusals that another moment of the run may change. */
const PASSING = ["cannot-now", "nothing-to-do", "not-enabled", "refused", "nothing-to-undo", "code-waits"];
const REMEDY = ["remedy", "fix"];

const obstacleFrom = (error: { code: string; message: string; hint?: string }): Obstacle => ({
  message: refusal(error),
  isWrong: !PASSING.includes(error.code),
});

type OwnAction = (app: App, figure: Figure) => unknown;

/** The words that act on the figure itself. All others are intents for the lab. */
const OWN = new Map<string, OwnAction>([
  ["play", (_, figure) => figure.play()],
  ["pause", (_, figure) => figure.pause()],
  ["start over", (_, figure) => figure.restart()],
  ["faster", ({ time }) => time.changeSpeed(1)],
  ["slower", ({ time }) => time.changeSpeed(-1)],
  ["step", (app, figure) => stepOn(app, figure, "event")],
  ["next event", (app, figure) => stepOn(app, figure, "event")],
  ["next key event", (app, figure) => stepOn(app, figure, "story")],
  ["previous event", stepBack],
]);

/** In a lesson that performs itself, a due step comes next. */
async function stepOn({ actions, presenter, time }: App, figure: Figure, kind: "event" | "story") {
  const due = presenter.hidesStory && presenter.hasSteps ? actions.due : null;
  const hasActed = due && !due.is_late && actions.pressForHost({ step: due.step }).ok;
  figure.pause();
  if (!hasActed) await time.step(kind);
}

async function stepBack({ time }: App, figure: Figure) {
  figure.pause();
  await time.stepBack("event");
}

function ownAction({ run }: App, words: string): OwnAction | undefined {
  const multiple = speedIn(words);
  if (multiple !== null) return ({ time }) => time.setSpeed(multiple * (run.scenario?.pace ?? run.need().cursor().speed));
  const view = run.views.find((id) => words === `view ${id}`);
  if (view) return ({ look }) => look.setView(view);
  if (REMEDY.includes(words) && !run.playground) return playFix;
  return OWN.get(words);
}

/** Does what the words ask for, and plays on to show the effect. Returns the reason of a refusal, or else null. */
export async function press(app: App, figure: Figure, written: string): Promise<string | null> {
  const words = normalized(written);
  const mistake = mistakeInPress(words, app.run.need().names()) || obstacleOfRemedy(app, words, [])?.message;
  if (mistake) return mistake;
  const own = ownAction(app, words);
  if (own) {
    await own(app, figure);
    return null;
  }
  const result = app.actions.pressForHost(intentOf(app, written));
  if (!result.ok) return refusal(result.error);
  await playFamousFailure(app, result.value, false);
  figure.play();
  playOnAfterLastStep(app, figure);
  return null;
}

/** A remedy without an id is that of the famous failure on show. */
function intentOf({ run }: App, written: string): Intent {
  const [id] = run.playground?.famous_failure ?? [];
  return id && REMEDY.includes(normalized(written)) ? { famous_failure: id, remedy: true } : written;
}

async function playFix(app: App, figure: Figure) {
  await runWithFix(app);
  figure.play();
}

/** Playback stops at a step's result. After the last step, the page has no button that leads on to the lesson's goal. */
function playOnAfterLastStep(app: App, figure: Figure) {
  const stop = app.on(["moment"], () => {
    if (app.run.playing || app.run.busy) return;
    stop();
    const steps = app.lab?.steps() ?? [];
    const areAllDone = steps.length > 0 && steps.every(({ done }) => done);
    if (areAllDone && !app.lab?.goal() && !app.time.isPausedByReader) figure.play();
  });
}

/**
 * Why a button whose names are right cannot act now.
 * @param all the words of all of the figure's buttons
 */
export function obstacleOf(app: App, written: string, all: string[]): Obstacle | null {
  const words = normalized(written);
  const obstacle = obstacleOfRemedy(app, words, all);
  if (obstacle || ownAction(app, words)) return obstacle;
  const options = { ...app.run.embedLimits.options, is_by_host: true, keeps_step_order: true };
  const result = app.run.need().checkPress(intentOf(app, written), options);
  return result.ok ? null : obstacleFrom(result.error);
}

/** Why `remedy` or `fix` alone cannot act. Null for all other words. */
function obstacleOfRemedy({ run }: App, words: string, all: string[]): Obstacle | null {
  if (!REMEDY.includes(words)) return null;
  if (!run.playground) {
    const parts = run.need().lessonParts();
    if (parts?.is_fix) return { message: t("This run has the fix already."), isWrong: false };
    return parts?.fix ? null : { message: t("This run has no fix."), isWrong: true };
  }
  const [id] = run.playground.famous_failure ?? [];
  const message = id ? mistakeInRemedy(id, run.need().names()) : t("The figure shows no famous failure.");
  const canShowAnother = all.some((other) => /^(show|remedy) /.test(normalized(other)));
  return message ? { message, isWrong: !canShowAnother } : null;
}
