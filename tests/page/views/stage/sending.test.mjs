// The clocks' playground on its time lines: a drag sends a message, and clicks reach faults, rifts and events.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { caption, centerOf, placeOf, settled } from "../../support/reading.mjs";

const lab = laboratory();

const actions = (page) =>
  page.evaluate(() => {
    const { interventions } = document.querySelector("netsplit-lab").app.lab.plan();
    return (interventions ?? []).map(({ action }) => action);
  });

async function open(t, options) {
  const { page } = await lab.visit(t, { path: "#clock/play", size: sizes.laptop, calm: true, ...options });
  await placeOf(page, /^S3:/);
  return page;
}

/** Playback would go on after an action, and move the events. */
async function pause(page) {
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.pause());
  await settled(page);
}

async function dragFromS1(page, to) {
  const from = await placeOf(page, /^S1:/);
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 4 });
}

async function click(page, { x, y }) {
  await page.mouse.click(x, y);
}

test("a drag to another process sends a message, unless it ends elsewhere or with Escape", async (t) => {
  const page = await open(t);
  const [s2, s3] = [await placeOf(page, /^S2:/), await placeOf(page, /^S3:/)];
  await dragFromS1(page, { x: s3.x - 300, y: (s2.y + s3.y) / 2 });
  await page.mouse.up();
  await settled(page);
  assert.match(await caption(page), /Nothing was sent/);
  await dragFromS1(page, s3);
  await page.keyboard.press("Escape");
  await page.mouse.up();
  assert.deepEqual(await actions(page), []);
  await dragFromS1(page, s3);
  await page.mouse.up();
  assert.deepEqual(await actions(page), [{ system: { verb: "send", node: 0, args: [3] } }]);
});

test("a finger drags a message down to another process", async (t) => {
  const page = await open(t, { size: sizes.phone, touch: true });
  const [from, to] = [await placeOf(page, /^S1:/), await placeOf(page, /^S2:/)];
  const session = await page.context().newCDPSession(page);
  const touch = (type, touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
  await touch("touchStart", [from]);
  for (const part of [0.25, 0.5, 0.75, 1]) await touch("touchMove", [{ x: from.x, y: from.y + part * (to.y - from.y) }]);
  await touch("touchEnd", []);
  await pause(page);
  assert.deepEqual(await actions(page), [{ system: { verb: "send", node: 0, args: [2] } }]);
});

test("a process is cut off where it stands, and a click on the rift heals it", async (t) => {
  const page = await open(t);
  await click(page, await placeOf(page, /^S3:/));
  await page.getByRole("menuitem", { name: "Cut off", exact: true }).click();
  await pause(page);
  await click(page, await placeOf(page, /^The partition/));
  await pause(page);
  assert.deepEqual((await actions(page)).flatMap(Object.keys), ["cut", "heal"]);
});

test("two clicks compare two events, and the first one pauses playback", async (t) => {
  const page = await open(t);
  const first = await centerOf(page.locator("netsplit-stage [role=option][id*=pick_]").last());
  await page.mouse.move(first.x, first.y);
  await page.mouse.down();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.play());
  await page.mouse.up();
  assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing), false);
  await settled(page);
  await click(page, await placeOf(page, /^S\d at .*: performs a local event/));
  await placeOf(page, /^B: S\d at .* (Concurrent|[AB] before [AB])\./);
});
