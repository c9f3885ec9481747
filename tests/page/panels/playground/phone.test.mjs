// A playground on a phone: the picture gets the room, and all else stays in reach.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { boxOf, drawn, endFamousFailure, go, opens, pressInHeader, settled, watchFailure } from "../../support/reading.mjs";

const lab = laboratory();

const TURNED = { width: 740, height: 360 };

const visit = (t, path, size = sizes.phone) => lab.visit(t, { path, size, touch: true, calm: true });
const button = (page, name) => page.getByRole("button", { name, exact: true });
const box = (page, selector) => boxOf(page.locator(selector));

/** The rectangle around the stage or, for a pair, around both stages and their titles. */
const pictureOf = (page) =>
  page.locator("netsplit-stage, [data-both] > netsplit-titles").evaluateAll((parts) => {
    const edges = (side) => parts.map((part) => part.getBoundingClientRect()[side]);
    const [left, top] = [Math.min(...edges("left")), Math.min(...edges("top"))];
    const [right, bottom] = [Math.max(...edges("right")), Math.max(...edges("bottom"))];
    return { width: right - left, height: bottom - top, bottom };
  });

for (const lang of ["en", "de"])
  test(`each playground has a large picture and its famous failures in sight, held either way, in "${lang}"`, async (t) => {
    const { page } = await visit(t, `?lang=${lang}#raft/play`);
    const playgrounds = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.course.playgrounds);
    assert.equal(playgrounds.length, 12);
    for (const { id } of playgrounds) {
      await go(page, id);
      await opens(page, id);
      for (const [size, least] of [
        [sizes.phone, { width: 360, height: 420 }],
        [TURNED, { width: 470, height: 350 }],
      ]) {
        await page.setViewportSize(size);
        await drawn(page);
        await settled(page);
        const { width, height } = await pictureOf(page);
        assert.ok(width >= least.width && height >= least.height, `${id}: ${width} x ${height}`);
        assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), size.height, id);
        assert.ok(await page.locator(".failures-button").isVisible(), id);
        assert.deepEqual(await misplaced(page, { touch: true }), [], id);
      }
    }
  });

test("the opening has the same room, also before the lab has loaded", async (t) => {
  for (const size of [sizes.phone, TURNED]) {
    const prepare = (page) => page.route("**/*.wasm", () => {});
    const early = await lab.visit(t, { path: "", size, touch: true, started: false, prepare });
    early.expectComplaint(/request failed/);
    await early.page.locator(".caption-text", { hasText: "Loading the lab" }).waitFor();
    const { page } = await visit(t, "", size);
    await button(page, "Famous failures").waitFor();
    await settled(page);
    const stage = await box(page, "#stage");
    assert.ok(stage.height >= Math.min(420, size.height));
    assert.deepEqual(await box(early.page, "#stage"), stage);
  }
});

test("the header starts a famous failure, whose question stays until its result and remedy come", async (t) => {
  const phone = await visit(t, "#lock/play");
  const { page } = phone;
  await button(page, "Famous failures").tap();
  await phone.assertAccessible();
  await watchFailure(page, "A paused holder");
  await page.locator(".failure-question").waitFor();
  await page.locator("netsplit-famous-failures").waitFor({ state: "hidden" });
  const stage = await box(page, "#stage");
  assert.ok(stage.height >= 420);
  await endFamousFailure(page);
  await page.locator(".failure-outcome p", { hasText: /^Without fencing/ }).waitFor();
  assert.match(await page.locator(".chip-words").innerText(), /^Violated: /);
  assert.ok((await box(page, ".chip-words")).width > 40);
  assert.deepEqual(await misplaced(page, { touch: true }), []);
  await phone.assertAccessible();
  await button(page, "Again with fencing").tap();
  await page.locator(".failure-question").waitFor();
});

test("both stores are in sight, also above the board", async (t) => {
  const { page } = await visit(t, "#store/play?show=partition");
  await endFamousFailure(page);
  const [first, second] = [await box(page, "#stage"), await box(page, "#stage-second")];
  assert.ok(first.width === 360 && first.height >= 190 && first.bottom <= second.top);
  assert.match(await page.locator(".chip-words").innerText(), /^AP lost data/);
  await button(page, "Faults").tap();
  await page.locator("netsplit-board").waitFor();
  const { height, bottom } = await pictureOf(page);
  assert.ok(height >= 320 && bottom <= (await box(page, ".play-controls")).top);
});

test("two stores are stacked below a browser's bars too", async (t) => {
  const { page } = await visit(t, "#store/play", { width: 360, height: 640 });
  await page.locator("#stage-second").waitFor();
  await settled(page);
  const first = await box(page, "#stage");
  assert.ok(first.height >= 166 && first.bottom <= (await box(page, "#stage-second")).top);
  assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 640);
});

for (const lang of ["en", "de"])
  test(`a violation leaves the picture 400 px, in "${lang}"`, async (t) => {
    for (const failure of ["lock/play?show=paused-holder", "pbft/play?show=two-faced", "paxos/play?show=adopt"]) {
      const { page } = await visit(t, `?lang=${lang}#${failure}`);
      await endFamousFailure(page);
      await page.locator("netsplit-caption.violated [data-key=evidence]").waitFor();
      const { height } = await box(page, "#stage");
      assert.ok(height >= 400, `${failure}: ${height}`);
    }
  });

test("a turned phone has its callouts in the column beside the picture", async (t) => {
  const { page } = await visit(t, "#paxos/play?show=leader", TURNED);
  await endFamousFailure(page);
  await page.locator(".caption-text", { hasText: /^A new leader serves the clients/ }).waitFor();
  assert.equal(await page.locator("#stage-callout").count(), 0);
  const caption = await box(page, "netsplit-caption");
  assert.ok(caption.top >= (await box(page, ".play-head")).bottom && caption.right <= (await box(page, "#stage")).left);
});

test("a famous failure's last picture has all the room above the algorithm", async (t) => {
  const { page } = await visit(t, "?tab=algorithm#commit/play?show=timeout");
  await endFamousFailure(page);
  const stage = await box(page, "#stage");
  assert.ok(stage.height >= 280 && (await box(page, "netsplit-panel")).top - stage.bottom <= 2);
});

test("the menus have the tabs, the views, Details and the speed", async (t) => {
  const { page } = await visit(t, "#raft/play");
  const choose = (name) => page.getByRole("menuitem", { name }).click();
  await pressInHeader(page, "More views");
  await choose(/^Log/);
  await page.locator("#stage[aria-labelledby=view-log]").waitFor();
  await button(page, "More time controls").tap();
  await choose(/^Speed/);
  await choose("event by event");
  assert.ok(await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor().by_event));
  await pressInHeader(page, "Details");
  await button(page, "Close the details").tap();
  await pressInHeader(page, "How it works");
  await page.locator("netsplit-walkthrough .walk-text").waitFor();
});
