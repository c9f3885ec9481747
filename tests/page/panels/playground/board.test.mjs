// The board of faults, and the playground's buttons and keys.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { boxOf, caption, go, opens, pressAction, settled, unfoldBoard, watchFailure } from "../../support/reading.mjs";

/** @typedef {import("playwright-core").Page} Page */

const lab = laboratory();

/** @type {(page: Page, name: string) => import("playwright-core").Locator} */
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** @param {Page} page */
const actionCount = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan().interventions.length);

/** @param {Page} page */
const switchedOn = (page) =>
  page.locator("netsplit-board [aria-pressed=true]").evaluateAll((all) => all.map((each) => each.ariaLabel));

/** @type {(page: Page, ...keys: string[]) => Promise<void>} */
async function type(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
  await settled(page);
}

test("the board and the toolbar break and repair a cluster by keyboard, and keep the focus", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.laptop, calm: true });
  await unfoldBoard(page);
  await page.locator("netsplit-board [tabindex='0']").focus();
  await type(page, "ArrowRight", "Space", "ArrowDown", "ArrowDown", "ArrowLeft", "Enter", "ArrowDown", "ArrowDown", "ArrowDown");
  assert.deepEqual(await switchedOn(page), ["S2: Crashed", "S1: Cut off"]);
  for (const _ of [1, 2, 3]) await page.keyboard.down("ArrowRight");
  await page.keyboard.up("ArrowRight");
  assert.equal(await actionCount(page), 3, "a slider acts once");
  const loss = page.getByRole("slider", { name: "Message loss" });
  assert.equal(await loss.getAttribute("aria-valuetext"), "20 %");

  await type(page, "r");
  assert.deepEqual(await switchedOn(page), []);
  assert.equal(await loss.getAttribute("aria-valuetext"), "0 %");
  await type(page, "ControlOrMeta+z");
  assert.deepEqual(await switchedOn(page), ["S2: Crashed", "S1: Cut off"]);
  await type(page, "s", "c");
  assert.equal(await actionCount(page), 1);

  const before = await boxOf(button(page, "Write"));
  await button(page, "Crash the leader").focus();
  await type(page, "x");
  await type(page, "Enter");
  assert.equal(await caption(page), "There is no leader to crash.");
  assert.deepEqual(await boxOf(button(page, "Write")), before);

  await go(page, "lock/play");
  await opens(page, "lock/play");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(0));
  await type(page, "c");
  await page.keyboard.press("k");
  await page.keyboard.press("x");
  await page.getByRole("button", { name: /client \d: Paused/, pressed: true }).waitFor();
  await button(page, "S1: Crashed").click();
  assert.ok(await page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing));
});

test("an embed has only the switches, buttons and keys of its actions", async (t) => {
  const { page } = await lab.visit(t, { path: "embed.html?actions=pause,resume&from=1s#raft/play", calm: true });
  await button(page, "Faults").click();
  assert.deepEqual(await page.locator(".board-row > span, .board-slider").allInnerTexts(), ["Paused"]);
  await type(page, "x", "c", "v");
  assert.equal(await actionCount(page), 0);
  await button(page, "S1: Paused").click();
  await page.locator("netsplit-actions").getByRole("button", { name: "Repair everything" }).click();
  assert.equal(await actionCount(page), 2);
});

test("one press plays a failure and then its remedy by keyboard, and the reader can take over", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/play", size: sizes.laptop, calm: true });
  const results = page.locator(".famous-failure-text");
  const hurry = () => page.evaluate(() => document.querySelector("netsplit-lab").app.time.setSpeed(20_000));
  await button(page, "The holder crashes").press("ArrowUp");
  await page.keyboard.press("Enter");
  await hurry();
  await button(page, "Again with fencing").waitFor();
  assert.match(await results.innerText(), /overwrote the newer value/);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await hurry();
  await results.getByText(/^Now:/).waitFor();
  assert.equal(await page.locator(":focus").innerText(), "A paused holder");
  assert.match(await results.innerText(), /overwrote the newer value.*rejected the old token/s);

  await page.getByLabel("Speed").selectOption("1000");
  await watchFailure(page, "A node forgets its keys");
  await unfoldBoard(page);
  await page.locator("[aria-label='S4: Cut off'][aria-pressed=true]").waitFor();
  await page.keyboard.press("Space");
  await button(page, "S1: Crashed").click();
  assert.equal(await actionCount(page), 3, "the later steps are dropped");
  await results.getByText("How many clients hold the lock?").waitFor();
  await type(page, "s");
  assert.deepEqual(await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan().mutants), []);
});

test("a change of language during or after a famous failure keeps its result and its remedy", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/play", size: sizes.laptop, calm: true });
  const results = page.locator(".famous-failure-text");
  const speak = async (code) => {
    await page.locator("netsplit-header [data-key=display]").click();
    await page.getByRole("dialog").getByRole("combobox").selectOption(code);
    await page.locator(`:root[lang=${code}]`).waitFor();
    await page.getByRole("dialog", { name: code === "en" ? "Display" : /^(?!Display)/ }).waitFor();
    await page.keyboard.press("Escape");
  };
  await watchFailure(page);
  await speak("de");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.setSpeed(20_000));
  await page.locator("netsplit-famous-failures button", { hasText: "Fencing" }).waitFor();
  assert.doesNotMatch(await results.innerText(), /overwrote/);
  await speak("en");
  await button(page, "Again with fencing").waitFor();
  assert.match(await results.innerText(), /overwrote the newer value/);
});

test("changed settings offer to repeat the reader's faults, and another clock keeps them", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.laptop, calm: true });
  await unfoldBoard(page);
  await button(page, "S3: Crashed").click();
  await page.locator("netsplit-setup > details > summary").click();
  for (const name of ["Pre-vote", "Check quorum"]) await page.getByRole("radiogroup", { name }).getByLabel("on").check();
  assert.equal(await actionCount(page), 0);
  await button(page, "Repeat my actions").click();
  await page.locator("[aria-label='S3: Crashed'][aria-pressed=true]").waitFor();

  await go(page, "clock/play");
  await opens(page, "clock/play");
  await button(page, "S2: Cut off").click();
  await page.getByRole("radio", { name: "Lamport" }).check();
  await settled(page);
  assert.deepEqual(await switchedOn(page), ["S2: Cut off"]);
});

test("a famous failure opens with its question, holds its last frame, and Start over clears its result", async (t) => {
  const { page } = await lab.visit(t, { path: "#clock/play", size: sizes.laptop, calm: true });
  const results = page.locator(".famous-failure-text");
  await watchFailure(page);
  await page.locator("netsplit-caption", { hasText: "Which came first" }).waitFor();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.setSpeed(20_000));
  await results.getByText("No process could tell").waitFor();
  await page.waitForFunction(() => !document.querySelector("netsplit-lab").app.run.playing);
  const { at_us, end_us } = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor());
  assert.deepEqual([at_us, end_us], [1_370_000, 1_370_000]);
  await pressAction(page, "Start over");
  await results.waitFor({ state: "detached" });
});
