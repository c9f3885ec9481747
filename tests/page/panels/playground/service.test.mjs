// The card that says whether the service works, its announcements, and the outages on the time bar.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { caption, unfoldBoard } from "../../support/reading.mjs";

const lab = laboratory();

/** @param {import("playwright-core").Page} page */
const cursor = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor());

/**
 * @param {import("playwright-core").Page} page
 * @param {string[]} names
 */
async function toggleDown(page, ...names) {
  await unfoldBoard(page);
  for (const name of names) await page.getByLabel(`${name}: Crashed`, { exact: true }).click();
}

test("a cluster without a majority looks and sounds dead, also without traffic", async (t) => {
  const visit = await lab.visit(t, { calm: true, path: "#raft" });
  const { page } = visit;
  await page.locator(".service-card:not([data-harm])").waitFor();
  await unfoldBoard(page);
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
  assert.equal(await page.locator(".chip-words").textContent(), "No check failed");
  assert.equal((await page.locator("netsplit-board").boundingBox()).y, board.y);
  await visit.assertAccessible();
  assert.equal(await status.textContent(), announced, "the state has not changed");
});

test("each run of a pair has a card with its name", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "#store" });
  await toggleDown(page, "R1", "R2");
  await page.locator("[data-harm] > .service-headline", { hasText: "CP: No client is served" }).waitFor();
  await page.locator(".service-card:not([data-harm])", { hasText: /^AP: .*R1 and R2 have crashed/ }).waitFor();
});

test("a pause outlasts faults and writes, and Space plays and pauses after a click", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play" });
  await page.locator("button.play", { hasText: "Pause" }).waitFor();
  await toggleDown(page, "S5");
  await page.keyboard.press("Space");
  const paused = await cursor(page);
  assert.equal(paused.playing, false);
  await toggleDown(page, "S4", "S3");
  await page.getByRole("button", { name: "Write", exact: true }).click({ clickCount: 3 });
  const arranged = await cursor(page);
  assert.deepEqual([arranged.playing, arranged.at_us, arranged.event], [false, paused.at_us, paused.event + 5]);
  await page.keyboard.press("Space");
  assert.equal((await cursor(page)).playing, true);
  assert.equal(await page.locator("netsplit-board [aria-pressed=true]").count(), 3);
});

test("card, caption, callout and speed tell a leader's crash together, until a constant speed is chosen", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play" });
  await page.locator(".service-reason", { hasText: "S1 leads" }).waitFor();
  const cardInNextFrame = await page.evaluate(async () => {
    document.querySelector("netsplit-lab").app.actions.act({ crash: 0 });
    await new Promise(requestAnimationFrame);
    return document.querySelector(".service-card").dataset.state;
  });
  assert.equal(cardInNextFrame, "down");
  const callout = page.locator("#stage-callout", { hasText: "for votes" });
  await callout.waitFor({ state: "attached" });
  assert.match(await caption(page), /starts an election/);
  const speed = page.locator("netsplit-time option:checked");
  assert.equal(await speed.textContent(), "1/13, slowed");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.settings.set("pacing", false));
  await callout.waitFor({ state: "detached" });
  await page.locator(".caption-text", { hasText: "becomes leader" }).waitFor({ timeout: 30_000 });
  assert.equal(await speed.textContent(), "1/13 speed");
});
