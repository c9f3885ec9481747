// @ts-check
/** The router in the page, with 21 regions and 21,000 requests per second: a simulated hour, and the map's frame rate with 200 bands. */
import { plan } from "./crowd.mjs";
import { launch, serve, sizes } from "./harness.mjs";

const SECONDS = Number(process.env.SECONDS ?? 6);
const WEIGHTED = 3;

const site = await serve();
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: sizes.desktop });
  await page.goto(site.url);
  await page.waitForSelector(":root[data-lab=ready]", { state: "attached", timeout: 60_000 });
  await open(page, { policy: WEIGHTED, resolvers: 14 });
  await seek(page, 20);
  figure("page: router map, 21 regions and 200 bands, frames", await frameRate(page), "1/s");
  await open(page, {});
  figure("page: router, 21 regions, a simulated hour", await seek(page, 3_600), "ms");
} finally {
  await browser.close();
  await site.stop();
}

/** @param {import("playwright-core").Page} page @param {Record<string, number>} more further settings */
async function open(page, more) {
  const settings = Object.entries({ regions: 21, requests: 1_000, capacity: 2_000, ...more }).map(([name, value]) => ({ name, value }));
  const world = { ...plan(39, 21), system: "router", workload: { operations: [], generator: null }, settings };
  const refused = await page.evaluate((world) => /** @type {any} */ (document.querySelector("netsplit-lab")).app.openPlan(world, "21 regions"), world);
  if (refused !== null) throw new Error(refused);
  await page.locator("#view-map").click();
}

/** @param {import("playwright-core").Page} page @param {number} seconds of virtual time @returns {Promise<number>} milliseconds taken */
function seek(page, seconds) {
  return page.evaluate(async (seconds) => {
    const begin = performance.now();
    await /** @type {any} */ (document.querySelector("netsplit-lab")).app.seekTime(seconds * 1e6);
    return performance.now() - begin;
  }, seconds);
}

/** Plays at ten times real time, as the scenarios do. @param {import("playwright-core").Page} page */
function frameRate(page) {
  return page.evaluate(async (seconds) => {
    const { app } = /** @type {any} */ (document.querySelector("netsplit-lab"));
    app.setSpeed(10_000);
    app.play();
    // The first second is for warming up.
    await new Promise((resolve) => setTimeout(resolve, 1000));
    const begin = performance.now();
    let frames = 0;
    for (; performance.now() - begin < seconds * 1000; frames++) await new Promise(requestAnimationFrame);
    app.pause();
    return (frames * 1000) / (performance.now() - begin);
  }, SECONDS);
}

/** @param {string} name @param {number} value @param {string} unit */
function figure(name, value, unit) {
  console.log(JSON.stringify({ name, value: Number(value.toFixed(2)), unit, peer: null, peer_value: null }));
}
