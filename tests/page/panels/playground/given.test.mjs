// The forms for given logs and a given diagram, from the playground's setup to a played election and a lesson.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { headless } from "../../support/headless.mjs";
import { caption, placeOf, pressAction, settled } from "../../support/reading.mjs";

/** @typedef {import("playwright-core").Page} Page */

const lab = laboratory();
const LOGS = "S1 = [2, 3, 3]\n\nS2 = [2, 4]\nS3 = [2, 4]";

/** @param {Page} page */
const cursor = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor());

/** @param {Page} page @param {string} text */
const headline = (page, text) => page.locator(".service-headline", { hasText: new RegExp(`^${text}`) }).waitFor();

/** @param {Page} page */
async function openForm(page) {
  await page.locator("netsplit-setup > details").evaluate((details) => details.toggleAttribute("open", true));
  await page.getByRole("button", { name: /^Start from/ }).click();
  await page.locator("#given-text:focus").waitFor();
  return page.locator("#given-text");
}

/** @param {Page} page @param {RegExp} label */
async function select(page, label) {
  await settled(page);
  const { x, y } = await placeOf(page, label);
  await page.mouse.click(x, y);
  await settled(page);
}

test("typed logs open paused with their answer, and the election goes as announced", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/play" });
  const { page } = visit;
  const field = await openForm(page);
  await field.fill(LOGS);
  await headline(page, "S2 or S3 can win");
  await select(page, /^S3/);
  assert.match(await caption(page), /^S3 would get 3 of 3 votes.*entries 2 and 3 of S1/);
  assert.equal((await cursor(page)).at_us, 0);
  assert.equal(await page.locator("netsplit-panel:visible, .marks .outage").count(), 0);
  await visit.assertAccessible();
  await page.getByRole("button", { name: "Let S3 stand for election" }).click();
  await page.locator("netsplit-stage [role=option]", { hasText: /^S3, leader/ }).waitFor({ state: "attached" });
  await pressAction(page, "Start over");
  await headline(page, "S2 or S3 can win");
  assert.equal((await cursor(page)).playing, false);
  assert.equal(await field.inputValue(), LOGS);
});

test("an error keeps the text and the run, and withdraws the answer, also after a reload", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "#raft/play" });
  const field = await openForm(page);
  await field.fill(LOGS);
  await headline(page, "S2 or S3 can win");
  await field.fill("S1: 1\nS2: 2 1");
  for (const step of [() => settled(page), () => page.reload()]) {
    await step();
    await page.locator("#given-error", { hasText: /^Line 2: Entry 2 of S2/ }).waitFor();
    assert.equal(await field.inputValue(), "S1: 1\nS2: 2 1");
    await headline(page, "Your text has an error");
    await settled(page);
    assert.equal(await caption(page), "The picture still shows the previous question.");
  }
  await field.fill(LOGS);
  await headline(page, "S2 or S3 can win");
  await settled(page);
  assert.match(await caption(page), /^S1 would get 1 of 3 votes/);
  await page.getByRole("link", { name: "Back to the playground" }).click();
  await page.getByText("Watch a famous failure").waitFor();
});

test("a typed question comes back after random ones, and in a new tab", async (t) => {
  const visit = await lab.visit(t, { calm: true, path: "#raft/play" });
  const { page } = visit;
  const field = await openForm(page);
  const restore = page.getByRole("button", { name: "Restore the replaced text" });
  const askRandomly = () => page.getByRole("button", { name: "Random question" }).click();
  await askRandomly();
  assert.equal(await restore.count(), 0);
  await field.fill(LOGS);
  for (const undo of [() => restore.click(), () => page.keyboard.press("ControlOrMeta+z")]) {
    await askRandomly();
    await askRandomly();
    assert.notEqual(await field.inputValue(), LOGS);
    await visit.assertAccessible();
    await undo();
    assert.equal(await page.locator("#given-text:focus").inputValue(), LOGS);
  }

  const tab = await page.context().newPage();
  t.after(() => tab.close());
  await tab.goto(`${lab.url}#raft/play`);
  assert.equal(await (await openForm(tab)).inputValue(), LOGS);
  await headline(tab, "S2 or S3 can win");
});

test("hidden answers stay hidden after an edit and a reload", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "#raft/play" });
  const field = await openForm(page);
  const box = page.locator("netsplit-given").getByLabel("Hide the answers");
  await box.check();
  await field.fill(LOGS);
  for (const step of [() => settled(page), () => page.reload()]) {
    await step();
    await headline(page, "Which servers can win");
    assert.doesNotMatch(await page.locator("netsplit-lab").textContent(), /S3 can win|would get|of 3/);
  }
  await page.getByRole("button", { name: "Share" }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save a picture (SVG)" }).click();
  assert.match((await download).suggestedFilename(), /-question\.svg$/);
  await page.keyboard.press("Escape");
  await box.uncheck();
  await headline(page, "S2 or S3 can win");
});

test("a diagram typed on a phone names the events that are concurrent with the selected one", async (t) => {
  const visit = await lab.visit(t, { calm: true, path: "#clock/play", size: sizes.phone });
  const { page } = visit;
  await page.locator(".play-toggle").click();
  const field = await openForm(page);
  await field.fill("A:\tpay, ship\nB:\tlog, bill\npay → bill");
  await headline(page, "3 pairs of events are concurrent");
  await select(page, /^ship/);
  await headline(page, "ship is concurrent with bill, log");
  await visit.assertAccessible();
});

test("a lesson made of a starting point asks its question", async () => {
  const { Lab } = await headless();
  for (const system of ["raft", "clock"]) {
    const { value: empty } = Lab.open({ system });
    const { value: run } = Lab.open({ plan: empty.givenPlan(empty.given().example).value });
    await run.seekTime(run.given().start_us);
    const { trial } = run.givenAnswer();
    if (trial) assert.ok(run.act(trial[1]).ok);
    await run.seekTime(2_000_000);
    const { question, expected } = run.makeLesson({}).value;
    assert.match(expected, /^(S1, S2 or S3 can win|12 pairs)/);
    assert.match(question, /^Which (servers can win|events are concurrent)/);
    assert.equal(empty.givenPlan("1 ".repeat(10_001)).ok, false);
  }
  assert.equal(Lab.open({ system: "lock" }).value.givenPlan("S1: 1").error.code, "nothing-given");
});
