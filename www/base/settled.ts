/**
 * The signal that tests wait for: `<html data-settled>`. The attribute goes at once with an input or a change. It returns when
 * playback, jobs and drawing are over. It does not wait for timers, such as the one that updates the URL.
 */

const INPUTS = ["click", "pointerup", "keydown", "input", "change", "drop", "popstate", "resize"];

/** The number of unfinished jobs. */
let jobs = 0;
let frame = 0;

/** Reports work for the next frame. The frame after that settles the page, unless more work is reported by then. */
function unsettle() {
  document.documentElement.removeAttribute("data-settled");
  cancelAnimationFrame(frame);
  frame = requestAnimationFrame(() => {
    frame = requestAnimationFrame(() => document.documentElement.toggleAttribute("data-settled", jobs === 0));
  });
}

/** Requests a frame, and keeps the page unsettled until it is drawn. */
export function requestFrame(draw: FrameRequestCallback): number {
  unsettle();
  return requestAnimationFrame(draw);
}

/** Keeps the page unsettled until the job ends. */
export function tracked<T>(job: Promise<T>): Promise<T> {
  jobs += 1;
  unsettle();
  return job.finally(() => {
    jobs -= 1;
    unsettle();
  });
}

/** An input may start its work a moment later, as a dialog does when it closes. */
export function unsettleOnInput() {
  for (const type of INPUTS) addEventListener(type, unsettle, { capture: true });
}
