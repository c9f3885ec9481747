// @ts-check
/**
 * Support for long or fast runs: a stopping point and a time window.
 *
 * @typedef {import("./app.js").App} App
 */
import { offerZoom } from "./time-zoom.js";

/** @param {App} app */
export function prepareLongRuns(app) {
  app.on(["open", "settings"], () => pauseAtAnswer(app));
  pauseAtAnswer(app);
  offerZoom(app);
}

/**
 * Playback pauses at the scenario's goal at any speed, and Play continues from there. Turning off pausing at violations turns
 * this off too, because the goal is often a violation.
 *
 * @param {App} app
 */
const pauseAtAnswer = (app) => app.lab?.pauseOn("goal", app.settings.values.stopAtViolation);
