// The playground in each kind of window, and the controls that start a new run.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import {
  boxOf,
  drawn,
  endFamousFailure,
  go,
  opens,
  pressAction,
  settled,
  unfoldBoard,
  watchFailure,
} from "../../support/reading.mjs";

/** @typedef {import("playwright-core").Page} Page */

const lab = laboratory();
const MAIN_SYSTEMS = ["raft/play", "lock/play", "clock/play", "router/play"];

/** @type {(page: Page, name: string) => import("playwright-core").Locator} */
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** @param {Page} page */
const planOf = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan());

/** @type {(page: Page, selector: string) => Promise<DOMRect>} */
const box = (page, selector) => boxOf(page.locator(selector));

test("another size starts a clean run and saves the earlier one, from the playground and from Details", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=settings#raft/play", calm: true });
  await unfoldBoard(page);
  await button(page, "S1: Crashed").click();
  await page.locator("netsplit-setup > details").evaluate((details) => details.setAttribute("open", ""));
  await button(page, "Increase").press("Enter");
  await settled(page);
  assert.equal((await planOf(page)).cluster.servers, 6);
  assert.deepEqual((await planOf(page)).interventions, []);
  assert.equal(await page.evaluate(() => document.activeElement.ariaLabel), "Increase");

  await button(page, "S6: Cut off").click();
  await page.getByRole("spinbutton", { name: "Servers", exact: true }).fill("7");
  await page.keyboard.press("Enter");
  await button(page, "S7: Crashed").waitFor();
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

test("a laptop shows the famous failures and both folds of the four main systems without scrolling", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/play", size: sizes.laptop, calm: true });
  const { page } = visit;
  for (const id of MAIN_SYSTEMS) {
    await go(page, id);
    await opens(page, id);
    await settled(page);
    assert.ok((await box(page, "netsplit-setup")).bottom <= (await box(page, "netsplit-time")).top, id);
    assert.deepEqual(await misplaced(page), [], id);
  }
  await visit.assertAccessible();
});

test("a laptop has room for each playground's famous failures, also with the results before and after a remedy", async (t) => {
  const { page } = await lab.visit(t, { path: "?lang=de#raft/play", size: sizes.laptop, calm: true });
  const playgrounds = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.course.playgrounds);
  for (const { id } of playgrounds) {
    await go(page, id);
    await opens(page, id);
    await settled(page);
    const all = await page.evaluate(() => document.querySelector("netsplit-lab").app.run.playground.famous_failures);
    const remedied = all.find(({ remedy, is_listed }) => remedy && is_listed);
    if (remedied) {
      await watchFailure(page, remedied.title);
      await endFamousFailure(page);
      await page.locator(".famous-failure-account > button").click();
      await endFamousFailure(page);
    }
    assert.ok((await box(page, "netsplit-famous-failures ul")).bottom <= (await box(page, "netsplit-time")).top, id);
  }
});

test("a phone keeps the card and the picture in sight, with the buttons or with the board", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/play", size: sizes.phone, touch: true, theme: "dark", calm: true });
  const { page } = visit;
  await settled(page);
  assert.ok((await box(page, "netsplit-actions")).bottom <= (await box(page, "netsplit-time")).top);
  await button(page, "Faults").tap();
  await unfoldBoard(page);
  await button(page, "S1: Crashed").tap();
  await settled(page);
  const stage = await box(page, "#stage");
  assert.ok((await box(page, "netsplit-service")).top >= 0);
  assert.ok(stage.height >= 360);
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
  const { page } = await lab.visit(t, { path: "#raft/acknowledged-write", size: sizes.phone, touch: true, calm: true });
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
  const main = ["Cluster", "Map", "Load"];
  await page.getByRole("tab", { name: "Health check", selected: true }).waitFor();
  await button(page, "More views").click();
  await page.getByRole("menuitem", { name: "Regions" }).click();
  await page.getByRole("tab", { name: "Regions", selected: true }).press("ArrowRight");
  await page.getByRole("tab", { name: "Cluster", selected: true }).waitFor();
  assert.deepEqual(await tabs.allTextContents(), main);
  await visit.assertAccessible();
});

test("a playground offers only the views and buttons that it needs, and an address opens the other views", async (t) => {
  const { page } = await lab.visit(t, { path: "?view=members#raft/play", size: sizes.laptop, calm: true });
  const tabs = page.locator("netsplit-views").getByRole("tab");
  await page.getByRole("tab", { name: "Members", selected: true }).press("ArrowRight");
  assert.deepEqual(await tabs.allTextContents(), ["Cluster", "Log", "Space-time"]);
  await button(page, "More views").click();
  const items = await page.getByRole("menuitem").allTextContents();
  assert.deepEqual(
    items.map((item) => item.split(" ")[0]),
    ["Snapshot", "Lanes", "History"],
  );
  await page.keyboard.press("Escape");

  await go(page, "router/play");
  await button(page, "Crash a region").waitFor();
  await page.getByRole("tab", { name: "Cluster" }).click();
  await settled(page);
  assert.doesNotMatch(await page.locator("netsplit-actions").textContent(), /Pay|Fail a region|Cut off checkers/);

  await go(page, "clock/play");
  await page.getByRole("tab", { name: "Clocks" }).waitFor();
  assert.deepEqual(await tabs.allTextContents(), ["Clocks", "Cluster", "Space-time"]);
  await page.locator("netsplit-setup > details > summary").click();
  await page.getByRole("radio", { name: "hybrid" }).click();
  await page.getByRole("tab", { name: "Intervals" }).waitFor();
});

test("a projector gives the picture half of the screen beside the open board, and folds the setup", async (t) => {
  const visit = await lab.visit(t, { path: "?present=1#raft/play", calm: true });
  const { page } = visit;
  await button(page, "Faults").click();
  for (const size of [
    { width: 1920, height: 1080 },
    { width: 1024, height: 768 },
    { width: 1280, height: 720 },
  ]) {
    await page.setViewportSize(size);
    await drawn(page);
    const stage = await box(page, "#stage");
    assert.ok(2 * stage.width * stage.height >= size.width * size.height, `${stage.width} x ${stage.height}`);
  }
  assert.equal(await button(page, "Increase").isVisible(), false);
  await page.locator("netsplit-setup > details > summary").press("Enter");
  await button(page, "Increase").click();
  await unfoldBoard(page);
  await button(page, "S6: Crashed").waitFor();
  assert.ok(await button(page, "Increase").isVisible());
  await visit.assertAccessible();
});

test("a phone shows the card, the picture, the caption, the buttons and Play together", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.phone, touch: true, calm: true });
  await settled(page);
  // The grid of logs and the timers need this height.
  assert.ok((await box(page, "#stage")).height >= 460);
  for (const id of MAIN_SYSTEMS) {
    await go(page, id);
    await opens(page, id);
    for (const height of [740, 664, 640]) {
      await page.setViewportSize({ width: 360, height });
      await drawn(page);
      let bottom = 0;
      for (const part of ["netsplit-service", "#stage", ".caption-line", "netsplit-actions", "netsplit-time .play"]) {
        const next = await box(page, part);
        assert.ok(next.top >= bottom && next.bottom <= height, `${id} at ${height}: ${part}`);
        bottom = next.bottom;
      }
      assert.ok((await box(page, "#stage")).height >= height - 280);
    }
  }
});

test("the partition editor's picture names no side that its text calls empty", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.phone, touch: true, calm: true });
  await pressAction(page, "Partition…");
  await settled(page);
  const picture = () => page.locator("#stage").evaluate((stage) => stage.app.lab.svg("cluster", stage.options()).value);
  assert.match(await picture(), /Side A: S1/);
  await page.locator("[data-key=side0]").tap();
  await page.locator("[data-key=side1]").tap();
  await page.getByText("Side A: no nodes").waitFor();
  await settled(page);
  assert.doesNotMatch(await picture(), /Side A/);
});

test("a laptop's presentation has the famous failures in sight, and gives the buttons' row to the picture", async (t) => {
  const { page } = await lab.visit(t, { path: "?present=1#raft/play", size: sizes.laptop, calm: true });
  await button(page, "Faults").click();
  for (const id of MAIN_SYSTEMS) {
    await go(page, id);
    await opens(page, id);
    await settled(page);
    assert.ok((await boxOf(page.locator(".famous-failure").first())).bottom <= (await box(page, ".play-controls")).bottom, id);
    assert.equal((await box(page, "#stage")).bottom, (await box(page, "netsplit-caption")).top, id);
  }
  await page.waitForFunction(() => getComputedStyle(document.querySelector(".action-row")).opacity === "0");
});

test("an embed in a text column shows the card's reason", async (t) => {
  const { page } = await lab.visit(t, { path: "embed.html?from=1s#raft/play", size: { width: 640, height: 420 }, calm: true });
  const reason = await box(page, ".service-reason");
  assert.ok(reason.width > 100 && reason.bottom <= (await box(page, ".service-card")).bottom);
});
