/** The router in the page, with 21 regions and 21,000 requests per second: a simulated hour, and the map's frame rate with 200 bands. */
import { plan } from "../../tests/page/support/crowd.mjs";
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { figure, frameRate, seek } from "./measure.mjs";

const WEIGHTED = 3;

const site = await serve();
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: sizes.desktop, serviceWorkers: "block" });
  await page.goto(site.url);
  await page.waitForSelector(":root[data-lab=ready]", { state: "attached", timeout: 60_000 });
  await open(page, { policy: WEIGHTED, resolvers: 14 });
  await seek(page, 20);
  figure("page: router map, 21 regions and 200 bands, frames", await frameRate(page, 10_000), "1/s");
  await open(page, {});
  figure("page: router, 21 regions, a simulated hour", await seek(page, 3_600), "ms");
} finally {
  await browser.close();
  await site.stop();
}

/** @param more further settings */
async function open(page, more) {
  const settings = Object.entries({ regions: 21, requests: 1_000, capacity: 2_000, ...more }).map(([name, value]) => ({
    name,
    value,
  }));
  const world = { ...plan(39, 21), system: "router", workload: { operations: [], generator: null }, settings };
  const refused = await page.evaluate(
    (world) => document.querySelector("netsplit-lab").app.runs.openPlan(world, "21 regions"),
    world,
  );
  if (refused !== null) throw new Error(refused);
  await page.locator("#view-map").click();
}
