/** Watches the picture and the buttons of a lesson while a test plays it. */
import { measure } from "./reading.mjs";

/** Runs in the page. It records the visible height of the canvas whenever its size changes. */
function recordHeights() {
  window.recorder?.disconnect();
  window.heights = new Set();
  const canvas = document.querySelector("#stage > canvas");
  window.recorder = new ResizeObserver(() => {
    const { top, bottom } = canvas.getBoundingClientRect();
    heights.add(Math.round(Math.min(bottom, innerHeight) - Math.max(top, 0)));
  });
  recorder.observe(canvas);
}

/** Whether an element can be clicked without scrolling. */
export const isInReach = (locator) =>
  measure(locator, (element) => {
    const { left, top, bottom, width } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
  });

/** Runs in the page. Whether a prediction is shown without the setup above it. */
function asksBeforeSetup() {
  const [setup, guess] = [".story-head > p", ".story-guess input"].map((each) => document.querySelector(each));
  if (!guess?.checkVisibility()) return false;
  return !setup.checkVisibility() || setup.getBoundingClientRect().bottom > guess.getBoundingClientRect().top;
}

export const isComplete = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.presenter.isComplete);

/**
 * Lets `read` play the open lesson, and returns one line per fault.
 * @param {string} id the lesson
 * @param {number} leastHeight of the picture, in pixels
 * @param read gets a function that presses a button
 */
export async function layoutFaults(page, id, leastHeight, read) {
  const faults = [];
  await page.evaluate(recordHeights);
  if (await page.evaluate(asksBeforeSetup)) faults.push(`${id}: the prediction comes before the setup`);
  await read(async (button) => {
    if (!(await isInReach(button))) faults.push(`${id}: "${await button.innerText()}" is out of reach`);
    await button.dispatchEvent("click");
  });
  const heights = await page.evaluate(() => [...window.heights]);
  if (heights.length !== 1 || heights[0] < leastHeight) faults.push(`${id}: ${heights.join(", ")} px`);
  if (!(await isComplete(page))) faults.push(`${id}: no ending`);
  return faults;
}
