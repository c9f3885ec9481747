/** Dragging a flag at a lesson's ending: the frames of the picture, and the time until the strip of outcomes is complete. */
import { setTimeout } from "node:timers/promises";
import { flags, playToEnding, xOf } from "../../tests/page/support/drag.mjs";
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { settled } from "../../tests/page/support/reading.mjs";
import { figure, SECONDS } from "./measure.mjs";

/** By the time that a replay takes. */
const LESSONS = { median: "lock/pause-unfenced", slowest: "rpc/metastable" };
/** A common mouse reports its position 125 times a second. */
const MOUSE_MS = 8;

const site = await serve();
const browser = await launch();
try {
  for (const [name, id] of Object.entries(LESSONS)) {
    const page = await browser.newPage({ viewport: sizes.desktop, serviceWorkers: "block", reducedMotion: "reduce" });
    await page.goto(`${site.url}#${id}`);
    await page.waitForSelector(":root[data-lab=ready]", { state: "attached", timeout: 60_000 });
    await page.evaluate(() =>
      document
        .querySelector("netsplit-lab")
        .app.wasm.useFull()
        .then(() => {}),
    );
    await playToEnding(page);
    const flag = flags(page).last();
    await page.evaluate(() =>
      addEventListener("pointerdown", ({ x, y }) => (window.grasped = { x, y, at: Date.now() }), { capture: true }),
    );
    await flag.hover();
    await page.mouse.down();
    figure(`page: drag, ${name} lesson, strip`, await page.evaluate(timeToStrip), "ms");
    const { pictures, places } = await drag(page, flag);
    figure(`page: drag, ${name} lesson, frames`, pictures, "1/s");
    figure(`page: drag, ${name} lesson, frames of the flag`, places, "1/s");
    await page.mouse.up();
    await settled(page);
    await page.close();
  }
} finally {
  await browser.close();
  await site.stop();
}

/** Runs in the page. Returns the milliseconds since the flag was grasped. */
async function timeToStrip() {
  while (!document.querySelector(".outcome-strip:not([hidden], .sampling)")) await new Promise(requestAnimationFrame);
  return Date.now() - window.grasped.at;
}

/** Moves the mouse to and fro over the flag's range. Returns how many new runs and new places of the flag are drawn in a second. */
async function drag(page, flag) {
  const place = async (name) => xOf(page, Number(await flag.getAttribute(`aria-value${name}`)));
  const [min, max, now] = await Promise.all(["min", "max", "now"].map(place));
  const { x, y } = await page.evaluate(() => window.grasped);
  const devtools = await page.context().newCDPSession(page);
  const drawn = await flag.evaluateHandle(countDrawings);
  const begin = performance.now();
  const moves = [];
  let seconds = 0;
  while (seconds < SECONDS) {
    const target = min + (max - min) * Math.abs(1 - (seconds % 2));
    // Unlike Playwright's mouse, a real one does not wait for the page.
    moves.push(devtools.send("Input.dispatchMouseEvent", { type: "mouseMoved", button: "left", x: x + target - now, y }));
    await setTimeout(MOUSE_MS);
    seconds = (performance.now() - begin) / 1000;
  }
  const { pictures, places } = await drawn.jsonValue();
  await Promise.all(moves);
  return { pictures: pictures / seconds, places: places / seconds };
}

/** Runs in the page. The counts that it returns keep growing. A replay counts only if a frame draws it. */
function countDrawings(flag) {
  const { app } = document.querySelector("netsplit-lab");
  const drawn = { pictures: 0, places: 0 };
  let preview = app.run.previews;
  app.on(["moment"], () => {
    if (app.run.previews !== preview) drawn.pictures += 1;
    preview = app.run.previews;
  });
  let place = flag.ariaValueNow;
  requestAnimationFrame(function look() {
    if (flag.ariaValueNow !== place) drawn.places += 1;
    place = flag.ariaValueNow;
    requestAnimationFrame(look);
  });
  return drawn;
}
