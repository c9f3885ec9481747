import assert from "node:assert/strict";
import { test } from "node:test";
import { plan } from "../../support/crowd.mjs";
import { laboratory } from "../../support/harness.mjs";
import { branches, caption, cursor, cursorWhere, pause, until } from "../../support/reading.mjs";

const lab = laboratory();
const calm = { calm: true };

test("one event forward, one back: the same moment and the same state", async (t) => {
  const { page } = await lab.visit(t, calm);
  const start = await cursor(page);
  const picture = () => page.locator("netsplit-stage canvas").screenshot();
  await page.getByRole("button", { name: "One event back" }).click();
  await cursorWhere(page, (at) => at.event === start.event - 1);
  const there = await picture();
  await page.getByRole("button", { name: "One event forward" }).click();
  await cursorWhere(page, (at) => at.event === start.event);
  await page.getByRole("button", { name: "One event back" }).click();
  await cursorWhere(page, (at) => at.event === start.event - 1);
  assert.ok(there.equals(await picture()), "the picture is a function of the moment");
});

test("the time changes within its text node, because a new node would restyle the page in every frame", async (t) => {
  const { page } = await lab.visit(t, calm);
  const text = await page.locator("output.now").evaluateHandle((output) => output.firstChild);
  const start = await cursor(page);
  const before = await page.locator("output.now").innerText();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(0));
  await cursorWhere(page, (at) => at.event < start.event);
  assert.notEqual(await page.locator("output.now").innerText(), before);
  assert.ok(await text.evaluate((node) => node.isConnected));
});

test("the scrubber seeks as it is dragged, and by click", async (t) => {
  const { page } = await lab.visit(t, calm);
  const start = await cursor(page);
  const box = await page.locator(".scrubber input").boundingBox();
  assert(box);
  await page.mouse.move(box.x + box.width - 8, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2, { steps: 8 });
  await page.mouse.up();
  const middle = await cursorWhere(page, (at) => at.event < start.event);
  assert.ok(middle.event > 0);
  assert.equal(middle.events, start.events, "what was played is still there");
  await page.mouse.click(box.x + box.width - 9, box.y + box.height / 2);
  await cursorWhere(page, (at) => at.event > middle.event);
});

test("the speed is said in words, and keys change it", async (t) => {
  const { page } = await lab.visit(t, calm);
  const speed = page.getByLabel("Speed");
  const label = () => speed.evaluate((element) => element.selectedOptions[0]?.text ?? "");
  const before = await label();
  assert.match(before, /^1\/\d+ speed$/);
  await page.keyboard.press("+");
  await page.locator("netsplit-time option:checked", { hasNotText: before }).waitFor({ state: "attached" });
  assert.notEqual(await label(), before);
  await page.keyboard.press("-");
  await page.locator("netsplit-time option:checked", { hasText: before }).waitFor({ state: "attached" });
});

test("intervening in the past starts a branch and keeps the old future", async (t) => {
  const { page } = await lab.visit(t, calm);
  const start = await cursor(page);
  for (let n = 0; n < 5; n++) await page.keyboard.press("ArrowRight");
  await cursorWhere(page, (at) => at.event === start.event + 5);
  const furthest = await cursor(page);
  for (let n = 0; n < 3; n++) await page.keyboard.press("ArrowLeft");
  await cursorWhere(page, (at) => at.event === furthest.event - 3);
  await page.locator("button.primary").click();
  await page.locator(".branches .branch").nth(1).waitFor();
  const names = await branches(page);
  assert.equal(names.length, 2);
  assert.match(await caption(page), /The original timeline is saved as /);
  await page.locator(".branches .branch").first().click();
  await cursorWhere(page, (at) => at.events === furthest.events);
});

test("the event list has three levels, follows the cursor, and a click seeks", async (t) => {
  const { page } = await lab.visit(t, calm);
  await page.keyboard.press("d");
  await page.getByRole("tab", { name: "Events" }).click();
  const rows = page.locator("netsplit-events li button");
  await rows.first().waitFor();
  const story = await rows.count();
  await page.getByRole("button", { name: "Everything" }).click();
  await page.waitForFunction((few) => document.querySelectorAll("netsplit-events li button").length > few, story);
  const start = await cursor(page);
  await rows.nth(5).click();
  const there = await cursorWhere(page, (at) => at.event < start.event);
  assert.equal(there.events, start.events, "later events are still listed");
  assert.ok((await page.locator("netsplit-events li.future").count()) > 0);
  const text = await page.locator("netsplit-events [aria-current] button").first().innerText();
  assert.ok(text.includes(await caption(page)), "caption and row are the same sentence");
});

test("playing goes on from the past through what was played, then further", async (t) => {
  const { page } = await lab.visit(t, calm);
  const furthest = await cursor(page);
  for (let n = 0; n < 3; n++) await page.keyboard.press("ArrowLeft");
  await cursorWhere(page, (at) => at.event === furthest.event - 3);
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  await page.keyboard.press("k");
  await cursorWhere(page, (at) => at.events > furthest.events);
  await pause(page);
});

test("a run that goes on without a story is not said to have ended", async (t) => {
  const { page } = await lab.visit(t, calm);
  const crashed = await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    const client = app.lab.nodes().find((node) => /client/i.test(node.name));
    app.actions.act({ crash: client.id });
    return client.name;
  });
  await page.locator(".caption-text", { hasText: crashed }).waitFor();
  for (let n = 0; n < 12; n++) {
    const before = await caption(page);
    const { event } = await cursor(page);
    await page.keyboard.press("Shift+ArrowRight");
    await cursorWhere(page, (at) => at.event > event);
    const now = await until(
      page,
      () => caption(page),
      (text) => text !== before,
    );
    assert.doesNotMatch(now, /Nothing more will happen/);
    if (/No key event happens in the next/.test(now)) return;
  }
  assert.fail("heartbeats alone are no story");
});

test("the thumb runs along the leaders, and what the marks mean is said below", async (t) => {
  const { page } = await lab.visit(t, { calm: true, size: { width: 768, height: 1024 } });
  await page.locator("netsplit-zoom li", { hasText: /^leader$/ }).waitFor();
  const { marks, track, key, stage, bar } = await page.evaluate(() => {
    const box = (selector) => document.querySelector(selector)?.getBoundingClientRect().toJSON();
    return {
      marks: box(".scrubber .epoch path"),
      track: box(".scrubber input"),
      key: box("netsplit-zoom ul"),
      stage: box("netsplit-views > :last-child"),
      bar: box("netsplit-time"),
    };
  });
  const thumb = track.top + track.height / 2;
  assert.ok(Math.abs(marks.top + marks.height / 2 - thumb) <= 1, JSON.stringify({ marks, thumb }));
  assert.ok(key.top >= track.bottom && key.bottom <= bar.bottom, JSON.stringify({ key, track, bar }));
  assert.equal(Math.round(track.right), Math.round(stage.right), "the time reaches as far as what stands above it");
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.locator("netsplit-zoom li", { hasText: "your action" }).waitFor();
  assert.ok(await page.getByRole("button", { name: "Undo", exact: true, disabled: false }).isVisible());
});

test("the many holders of busy locks share a few paths on the track, and each gets its part of the height", async (t) => {
  const { page } = await lab.visit(t, calm);
  const world = { ...plan(6, 50), system: "lock", settings: [{ name: "ttl_us", value: 1_000_000 }] };
  world.workload.generator.mix = [["use", 1]];
  const holders = await page.evaluate(async (world) => {
    const { app } = document.querySelector("netsplit-lab");
    await app.runs.openPlan(world, "50 clients");
    app.look.setView("cluster");
    await app.time.seekTime(4_000_000);
    return app.lab.timeBar().roles.length;
  }, world);
  assert.ok(holders > 30, `${holders} holders`);
  await page.locator(".scrubber .epoch").nth(3).waitFor();
  const paths = await page
    .locator(".scrubber .epoch > :not(text, [fill-opacity])")
    .evaluateAll((all) => all.map((path) => path.getAttribute("d")));
  assert.equal(paths.length, 4, "one for each hue");
  assert.ok((await page.locator(".scrubber .epoch > [fill-opacity]").count()) <= 4, "and at most one for its pale pieces");
  const heights = new Set(paths.join("").match(/v[\d.]+/g));
  assert.ok(
    heights.has("v4") && [...heights].every((height) => ["v14", "v6.5", "v4"].includes(height)),
    `three locks: ${[...heights]}`,
  );
});
