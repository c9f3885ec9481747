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
    await flags(page).last().hover();
    await page.evaluate(() =>
      addEventListener("pointerdown", (down) => Object.assign(window, { grasped: down, graspedAt: Date.now() }), {
        capture: true,
      }),
    );
    await page.mouse.down();
    figure(`page: drag, ${name} lesson, strip`, await page.evaluate(timeToStrip), "ms");
    const place = async (name) => xOf(page, Number(await flags(page).last().getAttribute(`aria-value${name}`)));
    const [min, max, now] = await Promise.all(["min", "max", "now"].map(place));
    const { pictures, places } = await page.evaluate(drag, { seconds: SECONDS, left: min - now, right: max - now });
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

/** Runs in the page. Moves the pointer to and fro, and counts the frames that show a new run, and a new place of the flag. */
async function drag({ seconds, left, right }) {
  const { run } = document.querySelector("netsplit-lab").app;
  const { pointerId, clientX } = window.grasped;
  const flag = document.querySelector("netsplit-flags > .handle");
  const pictures = new Set();
  const begin = Date.now();
  let [last, moves] = [flag.ariaValueNow, 0];
  while (Date.now() - begin < seconds * 1000) {
    const phase = ((Date.now() - begin) / 1000) % 2;
    const by = left + (right - left) * Math.abs(1 - phase);
    dispatchEvent(new PointerEvent("pointermove", { pointerId, clientX: clientX + by }));
    await new Promise(requestAnimationFrame);
    pictures.add(run.previews);
    if (flag.ariaValueNow !== last) moves += 1;
    last = flag.ariaValueNow;
  }
  const perSecond = (count) => (count * 1000) / (Date.now() - begin);
  return { pictures: perSecond(pictures.size - 1), places: perSecond(moves) };
}
