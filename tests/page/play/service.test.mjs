// The card that says whether the service works, its announcements, and the outages on the time bar.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";

const lab = laboratory();

/**
 * @param {import("playwright-core").Page} page
 * @param {string[]} names
 */
async function toggleDown(page, ...names) {
  for (const name of names) await page.getByLabel(`${name}: Down`, { exact: true }).click();
}

test("a cluster without a majority looks and sounds dead, also without traffic", async (t) => {
  const visit = await lab.visit(t, { calm: true, path: "#raft" });
  const { page } = visit;
  await page.locator(".service-card:not([data-harm])").waitFor();
  const board = await page.locator("netsplit-board").boundingBox();
  await toggleDown(page, "S1", "S2", "S3");
  await page.locator("[data-harm] > .service-headline", { hasText: "No client can write" }).waitFor();
  const status = page.locator("netsplit-service [role=status]", { hasText: "No client can write." });
  const announced = await status.textContent();
  await toggleDown(page, "S4", "S5");
  await page.locator(".service-reason", { hasText: "No server is running." }).waitFor();
  await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    return app.time.seekTime(app.lab.cursor().at_us + 2_000_000);
  });
  await page.locator(".outage text", { hasText: "no writes for 2 s so far" }).waitFor();
  assert.equal(await page.locator(".chip-words").textContent(), "No check violated");
  assert.equal((await page.locator("netsplit-board").boundingBox()).y, board.y);
  await visit.assertAccessible();
  assert.equal(await status.textContent(), announced, "the state has not changed");
});

test("each run of a pair has a card with its name", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "#store" });
  await toggleDown(page, "R1", "R2");
  await page.locator("[data-harm] > .service-headline", { hasText: "CP: No client is served" }).waitFor();
  await page.locator(".service-card:not([data-harm])", { hasText: /^AP: .*R1 and R2 are down/ }).waitFor();
});
