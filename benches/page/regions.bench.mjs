/** Data in many regions in the page: ten minutes of writes with two outages, and the frame rates of the map and the lane view. */
import { plan } from "../../tests/page/support/crowd.mjs";
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { figure, frameRate, seek } from "./measure.mjs";

const site = await serve();
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: sizes.desktop, serviceWorkers: "block" });
  await page.goto(site.url);
  await page.waitForSelector(":root[data-lab=ready]", { state: "attached", timeout: 60_000 });
  await open(page, 5);
  figure("page: ten minutes in 5 regions", await seek(page, 600), "ms");
  await open(page, 21);
  await page.locator("#view-world").click();
  await seek(page, 20);
  figure("page: data in 21 regions, frames", await frameRate(page, 1_000), "1/s");
  await openOutage(page);
  figure("page: region-returns, lane view, frames", await frameRate(page, 4_000), "1/s");
} finally {
  await browser.close();
  await site.stop();
}

/** Opens the lesson `region/region-returns`, crashes Tokyo, and goes on until 20 s of writes are waiting for it. */
async function openOutage(page) {
  await page.evaluate(() => void (location.hash = "#region/region-returns"));
  await page.locator("#view-lanes[aria-selected=true]").waitFor();
  await page.getByRole("button", { name: "Crash Tokyo and wait a minute" }).click();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.run.playing);
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.pause());
  await seek(page, 25);
}

/** Opens a run with ten writes per second in each region. One region is down for a minute, and later another is cut off. */
async function open(page, regions) {
  const servers = regions + 5;
  const faults = [
    [120, { crash: 2 }],
    [180, { restart: { node: 2, empty: false } }],
    [360, { cut: { islands: [[3, servers + 1]] } }],
    [420, { heal: [] }],
  ].map(([seconds, action]) => ({ at_us: seconds * 1e6, action }));
  const world = { ...plan(servers, regions), system: "region", settings: [{ name: "regions", value: regions }], faults };
  Object.assign(world.workload.generator, { every_us_min: 50_000, every_us_max: 150_000, keys: 100 });
  const refused = await page.evaluate(
    (world) => document.querySelector("netsplit-lab").app.runs.openPlan(world, "regions"),
    world,
  );
  if (refused !== null) throw new Error(refused);
}
