/** What the words of a page's buttons do to its figure, and which of them are possible. */

import type { App } from "../../app/app.ts";
import { playFamousFailure } from "../../app/run/run-again.ts";
import { refusal } from "../../base/words.ts";
import type { Figure } from "./figure.ts";

/** Why words are refused. Wrong ones are a mistake of the page's author, and others may be possible at another moment. */
export type Obstacle = { message: string; isWrong: boolean };

/** The refusals that another moment of the run may change. */
const PASSING = ["cannot-now", "nothing-to-do", "not-enabled", "refused", "nothing-to-undo", "code-waits"];

const obstacleFrom = (error: { code: string; message: string; hint?: string }): Obstacle => ({
  message: refusal(error),
  isWrong: !PASSING.includes(error.code),
});

/** The words that act on the figure itself. All others are intents for the lab. */
const OWN = new Map<string, (figure: Figure) => unknown>([
  ["play", (figure) => figure.play()],
  ["pause", (figure) => figure.pause()],
  ["start over", (figure) => figure.restart()],
]);

const ownAction = (words: string) => OWN.get(words.trim().replace(/\s+/g, " ").toLowerCase());

/** Does what the words ask for, and plays on to show the effect. Returns the reason of a refusal, or else null. */
export async function press(app: App, figure: Figure, words: string): Promise<string | null> {
  const own = ownAction(words);
  if (own) {
    await own(figure);
    return null;
  }
  const result = app.actions.pressForHost(words);
  if (!result.ok) return refusal(result.error);
  await playFamousFailure(app, result.value, false);
  figure.play();
  playOnAfterLastStep(app, figure);
  return null;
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

function obstacleOf({ run }: App, words: string): Obstacle | null {
  if (ownAction(words)) return null;
  const result = run.need().checkPress(words, { ...run.embedLimits.options, is_by_host: true, keeps_step_order: true });
  return result.ok ? null : obstacleFrom(result.error);
}

/** Tells the obstacle of each of the page's intents, and again whenever one changes. Returns the function that names the intents. */
export function watchIntents(app: App, tell: (obstacles: Record<string, Obstacle | null>) => void) {
  let intents: string[] = [];
  let told = "";
  const look = () => {
    if (!app.lab || app.run.failure || app.run.busy) return;
    const obstacles = Object.fromEntries(intents.map((words) => [words, obstacleOf(app, words)]));
    if (JSON.stringify(obstacles) === told) return;
    told = JSON.stringify(obstacles);
    tell(obstacles);
  };
  app.on(["open", "moment", "branches"], look, { slow: true });
  return (named: string[]) => {
    intents = named;
    look();
  };
}
