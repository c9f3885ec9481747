/** Dragging a flag at a lesson's ending: the frames of the picture, and the time until the strip of outcomes is complete. */
import { flags, playToEnding, xOf } from "../../tests/page/support/drag.mjs";
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { settled } from "../../tests/page/support/reading.mjs";
import { figure, SECONDS } from "./measure.mjs";

/** By the time that a replay takes. */
const LESSONS = { median: "lock/pause-unfenced", slowest: "rpc/metastable" };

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
    await page.evaluate(() => addEventListener("pointerdown", () => (window.graspedAt = Date.now()), { capture: true }));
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
  return Date.now() - window.graspedAt;
}

/** Moves the mouse to and fro over the flag's range. Returns how many new runs and new places of the flag are drawn in a second. */
async function drag(page, flag) {
  const left = await xOf(page, Number(await flag.getAttribute("aria-valuemin")));
  const right = await xOf(page, Number(await flag.getAttribute("aria-valuemax")));
  const { y, height } = await flag.boundingBox();
  const drawn = await flag.evaluateHandle(countDrawings);
  const begin = performance.now();
  let seconds = 0;
  while (seconds < SECONDS) {
    const share = Math.abs(1 - (seconds % 2));
    await page.mouse.move(left + (right - left) * share, y + height / 2);
    seconds = (performance.now() - begin) / 1000;
  }
  const { pictures, places } = await drawn.jsonValue();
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
