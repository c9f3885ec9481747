// The small bar with the faults of a node, message or link.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { boxOf, inspectFromBar, placeOf, settled } from "../../support/reading.mjs";

const lab = laboratory();

const item = (page, name) => page.getByRole("menuitem", { name, exact: true });
const labels = (page) => page.getByRole("menuitem").allInnerTexts();
const read = (page, call) => page.locator("netsplit-lab").evaluate(({ app }, call) => app.lab[call](), call);

async function click(page, what) {
  const { x, y } = await placeOf(page, what);
  await page.mouse.click(x, y);
  await settled(page);
}

test("a click shows a node's faults or their repairs beside it, and moves nothing", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/play", size: sizes.laptop, calm: true });
  const { page } = visit;
  await settled(page);
  const node = await placeOf(page, /^S2/);
  await click(page, /^S2/);
  assert.deepEqual(await labels(page), ["Crash", "Pause", "Cut off", ""]);
  assert.deepEqual(await placeOf(page, /^S2/), node);
  assert.ok(await page.locator("netsplit-panel").isHidden());
  const bar = await boxOf(page.getByRole("menu", { name: "S2" }));
  assert.ok(
    bar.left < node.x && node.x < bar.right && Math.abs(bar.y - node.y) < 120 && (bar.bottom < node.y || bar.top > node.y),
  );
  await visit.assertAccessible();
  for (const [fault, repair] of [
    ["Crash", "Restart"],
    ["Pause S2", "Resume"],
    ["Cut off", "Reconnect"],
  ]) {
    await item(page, fault).click();
    await settled(page);
    assert.equal((await read(page, "faultBoard")).faults.length, 1, fault);
    await click(page, /^S2/);
    await item(page, repair).click();
    await settled(page);
    assert.deepEqual((await read(page, "faultBoard")).faults, [], repair);
    await click(page, /^S2/);
  }
  await inspectFromBar(page);
  await page.locator("netsplit-panel").getByRole("heading", { name: "S2" }).waitFor();
});

test("after a click the keys still belong to playback, and Enter leads the keyboard into the bar and back", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", calm: true });
  await click(page, /^S2/);
  await page.keyboard.press("Space");
  assert.equal((await read(page, "cursor")).playing, true);
  await page.keyboard.press("Space");
  await page.keyboard.press("Escape");
  await page.getByRole("menu").waitFor({ state: "hidden" });
  await page.locator(".twin").focus();
  for (const key of ["Enter", "ArrowRight", "Enter"]) await page.keyboard.press(key);
  assert.deepEqual((await read(page, "plan")).interventions[0].action, { pause: 1 });
  await page.locator(".twin:focus").waitFor({ state: "attached" });
});

test("a message waits while its bar is open, and playback goes on after the choice", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play" });
  await page.getByRole("button", { name: "Pause", exact: true }).waitFor();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.setSpeed(0.1));
  await page.locator(".twin").focus();
  for (const key of ["m", "Enter"]) await page.keyboard.press(key);
  assert.deepEqual(await labels(page), ["Deliver now", "Drop", "Duplicate", ""]);
  assert.equal((await read(page, "cursor")).playing, false);
  await item(page, "Drop").click();
  assert.equal((await read(page, "plan")).interventions[0].action.message.act, "drop");
  assert.equal((await read(page, "cursor")).playing, true);
});

test("a phone has the bar in one row, in German too", async (t) => {
  const { page } = await lab.visit(t, { path: "?lang=de#raft/play", size: sizes.phone, touch: true, calm: true });
  await settled(page);
  const { x, y } = await placeOf(page, /^S2/);
  await page.touchscreen.tap(x, y);
  const bar = await boxOf(page.getByRole("menu", { name: "S2" }));
  assert.ok(bar.left >= 0 && bar.right <= sizes.phone.width && bar.height < 60, JSON.stringify(bar));
});

test("an embed's bar has only the faults that it allows", async (t) => {
  const { page } = await lab.visit(t, { path: "embed.html?actions=pause,resume&from=1s#raft/play", calm: true });
  await settled(page);
  await click(page, /^S2/);
  assert.deepEqual(await labels(page), ["Pause", ""]);
});
