// The playground in each kind of window, and the controls that start a new run.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { misplaced } from "../support/layout.mjs";
import { boxOf, drawn, go, opens, pressAction, settled } from "../support/reading.mjs";

/** @typedef {import("playwright-core").Page} Page */

const lab = laboratory();

/** @type {(page: Page, name: string) => import("playwright-core").Locator} */
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** @param {Page} page */
const planOf = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan());

/** @type {(page: Page, selector: string) => Promise<DOMRect>} */
const box = (page, selector) => boxOf(page.locator(selector));

test("another size starts a clean run and saves the earlier one, from the playground and from Details", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=settings#raft/play", calm: true });
  await button(page, "S1: Down").click();
  await button(page, "Increase").press("Enter");
  await settled(page);
  assert.equal((await planOf(page)).cluster.servers, 6);
  assert.deepEqual((await planOf(page)).interventions, []);
  assert.equal(await page.evaluate(() => document.activeElement.ariaLabel), "Increase");

  await button(page, "S6: Cut off").click();
  await page.getByRole("spinbutton", { name: "Servers", exact: true }).fill("7");
  await page.keyboard.press("Enter");
  await button(page, "S7: Down").waitFor();
  assert.deepEqual((await planOf(page)).interventions, []);
  const saved = await page.evaluate(() => document.querySelector("netsplit-lab").app.runs.saved.map(({ kept }) => kept.plan));
  assert.deepEqual(saved[0].interventions[0].action, { crash: 0 });
  assert.equal(saved[1].cluster.servers, 6);

  // The lecture keys work while a choice has the focus.
  await page.getByRole("radio", { name: "by hand" }).click();
  await settled(page);
  await page.keyboard.press("c");
  assert.ok("request" in (await planOf(page)).interventions[0].action);
});

test("a laptop shows all controls of the four cores without scrolling", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/play", size: sizes.laptop, calm: true });
  const { page } = visit;
  for (const id of ["raft/play", "lock/play", "clock/play", "router/play"]) {
    await go(page, id);
    await opens(page, id);
    await settled(page);
    assert.ok((await box(page, "netsplit-suggestion")).bottom <= (await box(page, "netsplit-time")).top, id);
    assert.deepEqual(await misplaced(page), [], id);
  }
  await visit.assertAccessible();
});

test("a phone keeps the card and the picture in sight, with the buttons or with the board", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/play", size: sizes.phone, touch: true, theme: "dark", calm: true });
  const { page } = visit;
  await settled(page);
  assert.ok((await box(page, "netsplit-actions")).bottom <= (await box(page, "netsplit-time")).top);
  await button(page, "Faults").tap();
  await button(page, "S1: Down").tap();
  await settled(page);
  const stage = await box(page, "#stage");
  assert.ok((await box(page, "netsplit-service")).top >= 0);
  assert.ok(stage.height >= 280);
  assert.ok(stage.bottom <= (await box(page, ".play-controls")).top);
  assert.deepEqual(await misplaced(page, { touch: true }), []);
  await visit.assertAccessible();
});

test("neither the buttons nor the board cover the picture in a lecture hall or an embed", async (t) => {
  for (const window of [
    { path: "?present=1#raft/play", size: { width: 1280, height: 720 } },
    { path: "embed.html?from=1s#raft/play", size: { width: 640, height: 420 } },
  ]) {
    const { page } = await lab.visit(t, { ...window, calm: true });
    await button(page, "Faults").click();
    await settled(page);
    const stage = await box(page, "#stage");
    assert.ok(stage.bottom <= (await box(page, "netsplit-actions")).top, window.path);
    assert.ok(stage.left >= (await box(page, ".play-controls")).right, window.path);
  }
});

test("on a phone, a lesson's toolbar stays in sight after the reader's own actions, and its stage after a rotation", async (t) => {
  const { page } = await lab.visit(t, { path: "", size: sizes.phone, touch: true, calm: true });
  await pressAction(page, "Partition…");
  await button(page, "Apply").tap();
  await pressAction(page, "Send a request…");
  await button(page, "Send").tap();
  await settled(page);
  await page.evaluate(() => scrollTo(0, 0));
  assert.ok((await box(page, "netsplit-actions")).bottom <= (await box(page, "netsplit-time")).top);

  await button(page, "Details").tap();
  for (const size of [{ width: 740, height: 360 }, sizes.phone]) {
    await page.setViewportSize(size);
    await drawn(page);
  }
  assert.ok((await box(page, "#stage")).bottom <= (await box(page, "netsplit-panel")).top);
});

test("a tablet gives a step's text the width of its button", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/ack-before-fsync", size: { width: 800, height: 900 }, calm: true });
  assert.ok((await box(page, ".steps [aria-current] p")).width >= (await box(page, "[data-key=step]")).width);
});

test("the router's playground keeps two views under a menu, and an address still opens them", async (t) => {
  const visit = await lab.visit(t, { path: "?view=health#router/play", size: sizes.laptop, calm: true });
  const { page } = visit;
  const tabs = page.locator("netsplit-views").getByRole("tab");
  const main = ["Cluster", "Map", "Load", "Space-time"];
  await page.getByRole("tab", { name: "Health check", selected: true }).waitFor();
  await button(page, "More views").click();
  await page.getByRole("menuitem", { name: "Regions" }).click();
  await page.getByRole("tab", { name: "Regions", selected: true }).press("ArrowRight");
  await page.getByRole("tab", { name: "Cluster", selected: true }).waitFor();
  assert.deepEqual(await tabs.allTextContents(), main);
  await visit.assertAccessible();
});
