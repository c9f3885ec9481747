/** The frame rate of PBFT with 31 busy replicas, at 1/25 speed. Hundreds of messages are in flight in every frame. */
import { plan } from "../../tests/page/support/crowd.mjs";
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { figure, frameRate } from "./measure.mjs";

const world = { ...plan(31, 2), system: "pbft", settings: [] };
Object.assign(world.workload.generator, { start_us: 0, every_us_min: 20_000, every_us_max: 40_000 });

const site = await serve();
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: sizes.desktop, serviceWorkers: "block" });
  await page.goto(site.url);
  await page.waitForSelector(":root[data-lab=ready]", { state: "attached", timeout: 60_000 });
  for (const view of ["replicas", "cluster"]) {
    const refused = await page.evaluate(
      (world) => document.querySelector("netsplit-lab").app.runs.openPlan(world, "31 replicas"),
      world,
    );
    if (refused !== null) throw new Error(refused);
    await page.locator(`#view-${view}`).click();
    figure(`page: PBFT, 31 replicas, ${view} view, frames`, await frameRate(page, 40), "1/s");
  }
} finally {
  await browser.close();
  await site.stop();
}
