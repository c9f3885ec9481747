// Show a solution: it follows a built-in challenge's last hint, and earns nothing.
import assert from "node:assert/strict";
import { test } from "node:test";
import { finished, hurry } from "../../support/course.mjs";
import { laboratory } from "../../support/harness.mjs";
import { go, opens, settled } from "../../support/reading.mjs";

const lab = laboratory();

const solution = (page) => page.getByRole("button", { name: "Show a solution" });

async function openHints(page) {
  await page.locator(".hints").waitFor();
  for (const hint of await page.locator(".hints details:not([open]) > summary").elementHandles()) {
    assert.equal(await solution(page).count(), 0);
    await hint.click();
  }
}

async function showSolution(page) {
  await openHints(page);
  await solution(page).click();
  await hurry(page);
  await page.getByText("It does not count as yours").waitFor();
  await settled(page);
}

test("every built-in challenge plays its solution, and none earns progress, even after a reload", async (t) => {
  const visit = await lab.visit(t, { calm: true });
  const { page } = visit;
  const cards = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.catalogue);
  const ids = cards.filter(({ kind }) => kind === "challenge").map(({ id }) => id);
  assert.ok(ids.length >= 10);
  for (const id of ids) {
    await go(page, `#${id}`);
    await opens(page, id);
    await showSolution(page);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${id} scrolls sideways`);
  }
  await page.reload();
  await visit.started();
  await settled(page);
  assert.deepEqual(await finished(page), []);
});

test("the address of a solution that is not played yet earns no progress", async (t) => {
  const visit = await lab.visit(t, { path: "#lock/challenge-two-holders", calm: true });
  const { page } = visit;
  await openHints(page);
  await solution(page).click();
  await page.keyboard.press("Home");
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  await settled(page);
  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
  await visit.started();
  await page.getByRole("button", { name: "Run and check" }).click();
  await hurry(page);
  await page.getByText("It does not count as yours").waitFor();
  await settled(page);
  assert.deepEqual(await finished(page), []);
});

test("the reader's own attempt after a solution counts", async (t) => {
  const id = "router/challenge-fail-over";
  const { page } = await lab.visit(t, { path: `#${id}`, calm: true });
  await showSolution(page);
  await page.getByRole("button", { name: "Try it yourself" }).click();
  await page.getByRole("button", { name: "Run and check" }).waitFor();
  await settled(page);
  await page.evaluate((scenario) => {
    const { app } = document.querySelector("netsplit-lab");
    app.runs.openBeside({ scenario, plan: { ...app.lab.solutionPlan(), origin: undefined } });
  }, id);
  await page.getByRole("button", { name: "Run and check" }).click();
  await hurry(page);
  await page.getByRole("button", { name: "Share your solution as a link" }).waitFor();
  await settled(page);
  assert.deepEqual(await finished(page), [id]);
});

test("an embed does not offer it", async (t) => {
  const { page } = await lab.visit(t, { path: "embed.html?story=1#router/challenge-fail-over", calm: true, started: false });
  await page.locator(".poster-play").click();
  await page.locator(".hints").waitFor({ state: "attached" });
  assert.equal(await page.locator(".hints button").count(), 0);
});
