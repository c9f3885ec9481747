// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { caption, drawn, placeOf, pressAction, twin, until } from "../../support/reading.mjs";

/** @typedef {import("playwright-core").Page} Page */

const lab = laboratory();

/** @param {Page} page @param {number} seconds */
const seek = (page, seconds) =>
  page.evaluate((us) => /** @type {any} */ (document.querySelector("netsplit-lab")).app.time.seekTime(us), seconds * 1e6);

/** @param {Page} page @param {RegExp} wanted */
const mapSays = (page, wanted) =>
  until(
    page,
    () => twin(page),
    (texts) => texts.some((text) => wanted.test(text.replaceAll("\u00a0", " "))),
  );

test("switches break regions, links and checkers by keyboard on a phone", async (t) => {
  const visit = await lab.visit(t, { path: "#router/region-down", size: sizes.phone, calm: true });
  const { page } = visit;
  for (const [board, group, name] of [
    ["Fail a region…", "Oregon", "Drained"],
    ["Break a link…", "Ireland", "Tokyo"],
    ["Blind a checker…", "checker Sydney", "Blind"],
    ["Fail a region…", "Virginia", "Crashed"],
  ]) {
    await page.locator("dialog").waitFor({ state: "detached" });
    const opener = page.getByRole("button", { name: board }).or(page.getByRole("menuitem", { name: board }));
    if (await opener.isHidden()) await page.getByRole("button", { name: "More", exact: true }).press("Enter");
    await opener.press("Enter");
    await page.getByRole("group", { name: group, exact: true }).getByRole("button", { name, pressed: false }).press("Space");
    assert.equal(await page.locator("[aria-pressed=true]:focus").innerText(), name);
    if (name === "Crashed") await visit.assertAccessible();
    await page.keyboard.press("Escape");
  }
  await seek(page, 250);
  await mapSays(page, /us-west-2.*It is drained/);
  await mapSays(page, /eu-west-1.*13 of 16 checkers/);
  await mapSays(page, /us-east-1.* 0 of 16 checkers/);
});

test("the map moves between two events, and is still while paused", async (t) => {
  const { page } = await lab.visit(t, { path: "#router/play" });
  await mapSays(page, /us-east-1/);
  const look = () =>
    page.evaluate(() => {
      const { app } = /** @type {any} */ (document.querySelector("netsplit-lab"));
      const canvas = /** @type {HTMLCanvasElement} */ (document.querySelector("netsplit-stage canvas"));
      return { event: app.lab.cursor().event, picture: canvas.toDataURL() };
    });
  // At this speed, minutes pass between two events.
  await page.evaluate(() => /** @type {any} */ (document.querySelector("netsplit-lab")).app.lab.setSpeed(0.01));
  let earlier = await look();
  for (let frames = 0; frames < 3; frames++) {
    const { picture } = earlier;
    const later = await until(page, look, (now) => now.picture !== picture);
    if (frames > 0) assert.equal(later.event, earlier.event);
    earlier = later;
  }
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await drawn(page);
  const paused = await look();
  await drawn(page);
  assert.ok((await look()).picture === paused.picture);
});

test("a region is added on the map and removed in the list", async (t) => {
  const { page } = await lab.visit(t, { path: "#router/region-down", calm: true });
  const { x, y } = await placeOf(page, /from users in Mumbai:/);
  await page.mouse.click(x, y, { button: "right" });
  await page.getByRole("menuitem", { name: "Add a region in Mumbai" }).click();
  await mapSays(page, /ap-south-1\) gets [1-9]/);
  await pressAction(page, "Choose regions…");
  await page.getByRole("button", { name: "Virginia", pressed: true }).click();
  await mapSays(page, /users in Ohio: \d+ to Oregon/);
});

test("the request form offers the regions for a weight", async (t) => {
  const { page } = await lab.visit(t, { path: "#router/canary", calm: true });
  await page.keyboard.press("c");
  await page.locator("[name=verb]").selectOption("weigh");
  assert.deepEqual(await page.locator("[name=server] option").allTextContents(), ["Ireland", "Frankfurt"]);
  await page.locator("[name=number]").fill("95");
  await page.keyboard.press("Enter");
  assert.match(
    await until(
      page,
      () => caption(page),
      (text) => text.includes("weigh"),
    ),
    /"weigh Frankfurt 95"/,
  );
  await seek(page, 20);
  await mapSays(page, /eu-central-1.*should get 50/);
});

test("Settings explains a refusal and changes one region", async (t) => {
  const { page } = await lab.visit(t, { path: "#router/canary", calm: true });
  await page.getByRole("button", { name: "Details" }).click();
  await page.getByRole("tab", { name: "Settings" }).click();
  const form = page.locator("netsplit-settings");
  await form.getByLabel("Health check interval").fill("1");
  await page.keyboard.press("Enter");
  assert.match(await form.getByRole("alert").innerText(), /^The health check timeout must not be longer/);
  assert.equal(await form.locator(":focus").inputValue(), "30");
  await form.getByLabel("Applies to").selectOption("Frankfurt (own values)");
  assert.equal(await form.getByLabel("Health check interval").count(), 0);
  assert.equal(await form.getByLabel("Weight").inputValue(), "5");
  await form.getByLabel("Weight").fill("95");
  await page.keyboard.press("Enter");
  await mapSays(page, /eu-central-1.*should get 50/);
});
