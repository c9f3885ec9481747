/** The frame rate of the views with a time axis, in runs with 50 clients and at least 10,000 events. */
import { plan } from "../../tests/page/support/crowd.mjs";
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { figure, frameRate } from "./measure.mjs";

const CLIENTS = 50;
const EVENTS = 10_000;

/** For each view: its system, number of servers, settings and verbs. */
const VIEWS = {
  leases: ["lock", 6, { ttl_us: 1_000_000 }, ["use"]],
  requests: ["rpc", 1, {}, ["charge", "read"]],
  plot: ["rpc", 1, {}, ["charge", "read"]],
  clocks: ["clock", 5, { lamport: 1, vector: 1 }, ["event", "send"]],
  intervals: ["clock", 3, { truetime: 1, epsilon_us: 7_000 }, ["commit"]],
};

const site = await serve();
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: sizes.desktop, serviceWorkers: "block" });
  await page.goto(site.url);
  await page.waitForSelector(":root[data-lab=ready]", { state: "attached", timeout: 60_000 });
  for (const [view, run] of Object.entries(VIEWS)) {
    await open(page, run);
    await page.locator(`#view-${view}`).click();
    figure(`page: ${view} view, frames`, await frameRate(page, 1_000), "1/s");
  }
} finally {
  await browser.close();
  await site.stop();
}

/** Opens a run in which each client sends about one request per second, and goes to its 10,000th event. */
async function open(page, [system, servers, settings, verbs]) {
  const world = {
    ...plan(servers, CLIENTS),
    system,
    settings: Object.entries(settings).map(([name, value]) => ({ name, value })),
  };
  Object.assign(world.workload.generator, {
    every_us_min: 500_000,
    every_us_max: 1_500_000,
    mix: verbs.map((verb) => [verb, 1]),
  });
  const refused = await page.evaluate(
    async ({ world, events }) => {
      const { app } = document.querySelector("netsplit-lab");
      const refused = await app.runs.openPlan(world, "50 clients");
      for (let seconds = 1; refused === null && app.lab.cursor().event < events; seconds++)
        await app.time.seekTime(seconds * 1e6);
      return refused;
    },
    { world, events: EVENTS },
  );
  if (refused !== null) throw new Error(refused);
}
