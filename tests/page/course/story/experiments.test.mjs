// The story answers a reader who leaves the lesson's path.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { reachPrediction, settled } from "../../support/reading.mjs";

const lab = laboratory();

const LAPTOP = { size: { width: 1366, height: 650 }, calm: true };

const text = async (page, part) => (await page.locator(part).innerText()).replaceAll("\u00a0", " ");
const act = (page, action) => page.evaluate((it) => document.querySelector("netsplit-lab").app.actions.act(it), action);

async function press(page, selector = ".steps [data-key=step]") {
  await page.locator(selector).click();
  await settled(page);
}

async function finish(page) {
  await settled(page);
  while ((await page.locator(".steps [aria-current]").count()) > 0) await press(page);
}

test("an extra crash is named, and Undo leads back to the written ending", async (t) => {
  const { page } = await lab.visit(t, { ...LAPTOP, path: "#paxos/one-value" });
  await act(page, { crash: 0 });
  await settled(page);
  assert.match(await text(page, ".experiment"), /You also crashed A1\.\s+Undo and rewind\s+Restart A1/);
  await press(page);
  assert.match(await text(page, ".stuck"), /You also crashed A1\.\s+Paris is chosen.*Undo and rewind\s+Restart A1/s);
  await press(page);
  await finish(page);
  assert.match(await text(page, ".story-end"), /A value is chosen before any node knows it/);
});

test("a phone names an extra crash at once", async (t) => {
  const { page } = await lab.visit(t, { size: { width: 360, height: 740 }, calm: true, path: "#paxos/one-value" });
  await act(page, { crash: 0 });
  await settled(page);
  assert.match(await text(page, ".steps [aria-current]"), /You also crashed A1\.$/);
});

test("an embed names an extra fault at once, and a repair that leads on is its main button", async (t) => {
  const path = "embed.html?story=1#paxos/one-value";
  const embed = await lab.visit(t, { path, size: { width: 640, height: 420 }, calm: true, started: false });
  const { page } = embed;
  await page.locator(".poster-play").click();
  await embed.started();
  await act(page, { pause: 0 });
  await settled(page);
  assert.match(await text(page, ".steps [aria-current]"), /You also paused A1\.\s+Undo and rewind$/);
  await press(page);
  assert.match(await text(page, ".stuck"), /^You also paused A1\.\s+Resume A1$/);
  await press(page);
  assert.equal(await page.locator(".steps .done").count(), 1);
});

test("an action after the ending dates it, and the present outcome stands above it", async (t) => {
  const { page } = await lab.visit(t, { ...LAPTOP, path: "#commit/coordinator-crashes" });
  await finish(page);
  await act(page, { restart: { node: 0, empty: false } });
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(1_200_000));
  await settled(page);
  assert.match(
    await text(page, ".story-end"),
    /You also restarted C\.\s+Now, at 1\.20* s: All participants have committed.*When the lesson ended, at .*neither commit nor abort/s,
  );
});

test("a switch moved before the first step keeps the setup, also over a reload, and leads to the first run", async (t) => {
  const visit = await lab.visit(t, { ...LAPTOP, path: "#rpc/reply-lost" });
  const { page } = visit;
  await settled(page);
  const setup = await text(page, ".story-head > p");
  const { question } = await page.evaluate(() => document.querySelector("netsplit-lab").app.run.scenario.prediction);
  await page.locator("netsplit-actions [data-key=more]").click();
  await page.getByRole("menuitem", { name: /^Request id/ }).click();
  await page.getByRole("menuitem", { disabled: false }).first().click();
  await page.locator(".story-head", { hasText: "Your change:" }).waitFor();
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  await page.reload();
  await visit.started();
  await page.locator(".story-head", { hasText: "Your change:" }).waitFor();
  assert.ok((await text(page, ".story-head > p")).startsWith(setup));
  await reachPrediction(page);
  await page.getByRole("group", { name: question }).waitFor();
  await finish(page);
  assert.equal(await page.locator(".predicted").count(), 0);
  await press(page, "[data-key=first]");
  await finish(page);
  await press(page, "[data-key=fix]:visible");
  assert.match(
    await text(page, ".before-now"),
    /First run\s+Duplicate charge\s+Now · Run again with a request id\s+No duplicate charge/,
  );
});
