/** The explorer in the page: the time to two leaders under "Vote not saved to disk", the rate of states, and the frame rate meanwhile. */
import assert from "node:assert/strict";
import { ENDLESS, start } from "../../tests/page/support/explorer.mjs";
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { figure } from "./measure.mjs";

/** Each figure is the median of this many visits. */
const VISITS = Number(process.env.VISITS ?? 5);
const SECONDS = Number(process.env.SECONDS ?? 6);

/** The run that each search starts from. The lesson has the broken rule and its own bounds. */
const SEARCHES = {
  guided: { id: "raft", prepare: chooseGuided },
  "systematic, 3 servers, 1 term, 1 crash": { id: "raft/search-for-two-leaders" },
};

const site = await serve();
const browser = await launch();
try {
  for (const [name, { id, prepare }] of Object.entries(SEARCHES)) {
    const { ms } = await medians(id, (page) => findTwoLeaders(page, prepare));
    figure(`page: explorer, from the click to two leaders, ${name}`, Math.round(ms), "ms");
  }
  for (const [where, hasWorkers] of [
    ["in workers", true],
    ["in slices", false],
  ]) {
    const { states, frames } = await medians("raft", (page) => keepSearching(page, hasWorkers));
    figure(`page: explorer, systematic search of 5 Raft servers ${where}`, Math.round(states), "states/s");
    figure(`page: explorer, frames during that search ${where}`, frames, "1/s");
  }
} finally {
  await browser.close();
  await site.stop();
}

/** Measures in fresh profiles, from the run `id` with the search's controls open. */
async function medians(id, measure) {
  const visits = [];
  for (let n = 0; n < VISITS; n++) {
    const page = await browser.newPage({ viewport: sizes.desktop, serviceWorkers: "block" });
    await page.goto(`${site.url}?tab=properties#${id}`);
    await page.waitForSelector(":root[data-lab=ready]", { state: "attached" });
    await page.locator("netsplit-explorer summary").click();
    visits.push(await measure(page));
    await page.close();
  }
  const median = (key) => visits.map((visit) => visit[key]).sort((a, b) => a - b)[VISITS >> 1];
  return Object.fromEntries(Object.keys(visits[0]).map((key) => [key, median(key)]));
}

async function chooseGuided(page) {
  await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    app.runs.openBeside({ plan: { ...app.lab.plan(), mutants: ["no_persist_vote"] } });
  });
  const choices = { goal: "election-safety", from: "start", method: "guided" };
  await page.evaluate((choices) => document.querySelector("netsplit-lab").app.explorer.choose(choices), choices);
}

async function findTwoLeaders(page, prepare) {
  await prepare?.(page);
  const button = await page.getByRole("button", { name: "Start the search" }).elementHandle();
  const ms = await button.evaluate(async (button) => {
    const begin = performance.now();
    button.click();
    while (!document.querySelector(".search-result, .search-conclusion") || button.textContent.includes("Stop"))
      await new Promise(requestAnimationFrame);
    return performance.now() - begin;
  });
  assert.match(await page.locator(".search-result h3").innerText(), /Election Safety is violated/);
  return { ms };
}

async function keepSearching(page, hasWorkers) {
  if (!hasWorkers) await page.evaluate(() => Reflect.deleteProperty(window, "Worker"));
  await start(page, ENDLESS);
  return page.evaluate(async (seconds) => {
    const { search } = document.querySelector("netsplit-lab").app.explorer;
    const begin = performance.now();
    let frames = 0;
    for (; performance.now() - begin < seconds * 1000; frames++) await new Promise(requestAnimationFrame);
    if (search.state !== "running") throw new Error("the search ended during the measurement");
    search.stop();
    return { states: search.progress.rate, frames: (frames * 1000) / (performance.now() - begin) };
  }, SECONDS);
}
