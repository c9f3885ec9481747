import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { headless } from "../../support/headless.mjs";
import { placeOf, until } from "../../support/reading.mjs";

const lab = laboratory();
const SERVERS = ["S1", "S2", "S3", "S4", "S5"];

/** @typedef {import("playwright-core").Page} Page */

/** @param {Page} page */
const cursor = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor());

/** @param {Page} page */
const placesOf = (page) => Promise.all(SERVERS.map((name) => placeOf(page, new RegExp(`^${name}\\b`))));

/** Waits until the first server is cut off from exactly these servers. @param {Page} page @param {number[]} expected */
async function cutsOff(page, expected) {
  const read = () =>
    page.evaluate(() => {
      const links = document.querySelector("netsplit-lab").app.lab.links();
      return links.filter(({ cut, from, to }) => cut && from === 0 && to < 5).map(({ to }) => to);
    });
  await until(page, read, (nodes) => nodes.join() === expected.join());
}

/** A level line between the first server and its two neighbors. @param {Page} page */
async function lineBelowFirst(page) {
  const [first, second] = await placesOf(page);
  const y = (first.y + second.y) / 2;
  return { from: { x: first.x - 120, y }, to: { x: first.x + 120, y } };
}

/** @param {Page} page */
async function holdLine(page) {
  const { from, to } = await lineBelowFirst(page);
  await page.mouse.move(to.x, to.y);
  await page.mouse.down();
  await page.mouse.move(from.x, from.y, { steps: 4 });
}

/** A point at which the picture has its rift. @param {Page} page */
function pointOnRift(page) {
  return page.evaluate(() => {
    const stage = document.querySelector("netsplit-stage");
    const box = stage.getBoundingClientRect();
    const { x, y, width, height } = stage.targets().find(({ id }) => id === "rift");
    for (let down = 0; down < height; down += 2) {
      const at = { x: x + width / 4, y: y + down };
      if (stage.app.lab.hit("cluster", at.x, at.y, stage.options()) === "rift") return { x: box.x + at.x, y: box.y + at.y + 3 };
    }
  });
}

test("a dragged line cuts on release and moves no server, and a click on the rift heals it", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.laptop, calm: true });
  const before = await placesOf(page);
  await holdLine(page);
  await cutsOff(page, []);
  await page.mouse.up();
  await cutsOff(page, [1, 2, 3, 4]);
  await page.locator("#stage-rift").waitFor({ state: "attached" });
  assert.deepEqual(await placesOf(page), before);

  const { x, y } = await pointOnRift(page);
  await page.mouse.click(x, y);
  await cutsOff(page, []);
  await page.keyboard.press("ControlOrMeta+z");
  await cutsOff(page, [1, 2, 3, 4]);
  await page.keyboard.press("ControlOrMeta+z");
  await cutsOff(page, []);
});

test("a dragged line and a click on its rift leave a one-way cut alone", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.laptop, calm: true });
  const isCutOneWay = () =>
    page.evaluate(() => {
      const links = document.querySelector("netsplit-lab").app.lab.links();
      return links.some(({ cut, from, to }) => cut && from === 1 && to === 2);
    });
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ cut: { links: [[1, 2]] } }));
  await holdLine(page);
  await page.mouse.up();
  await cutsOff(page, [1, 2, 3, 4]);
  assert.ok(await isCutOneWay());
  await page.locator("#stage-rift").waitFor({ state: "attached" });
  const { x, y } = await pointOnRift(page);
  await page.mouse.click(x, y);
  await cutsOff(page, []);
  assert.ok(await isCutOneWay());
  await page.locator(".caption-text", { hasText: "The other cuts stay." }).waitFor();
});

test("a line that begins on a node cuts too, and does not move that node", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.laptop, calm: true });
  const before = await placesOf(page);
  await page.mouse.move(before[0].x, before[0].y + 15);
  await page.mouse.down();
  await page.mouse.move(before[0].x + 200, before[0].y + 15, { steps: 4 });
  await page.mouse.up();
  await cutsOff(page, [1, 2, 3, 4]);
  assert.deepEqual(await placesOf(page), before);
});

test("the run is paused while a line is held, and Escape gives the line up", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.laptop });
  const frames = () => page.evaluate(() => new Promise((done) => setTimeout(() => requestAnimationFrame(done), 300)));
  await holdLine(page);
  const { at_us, playing } = await cursor(page);
  assert.ok(playing);
  await frames();
  assert.equal((await cursor(page)).at_us, at_us);
  await page.keyboard.press("Escape");
  await page.mouse.up();
  await page.waitForFunction((held) => document.querySelector("netsplit-lab").app.lab.cursor().at_us > held, at_us);
  await cutsOff(page, []);
});

test("the keyboard splits and heals", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.laptop, calm: true });
  await page.getByRole("button", { name: "Split the network" }).press("Enter");
  await cutsOff(page, [2, 3, 4]);
  const twin = page.locator("netsplit-stage [role=listbox]");
  await twin.focus();
  const selected = () => page.evaluate(() => document.querySelector("netsplit-lab").app.look.selected);
  for (let n = 0; n < 40 && (await selected()) !== "rift"; n++) await twin.press("ArrowDown");
  await twin.press("Enter");
  await cutsOff(page, []);
});

test("a finger cuts sideways, and a swipe up does not", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.phone, touch: true, calm: true });
  const session = await page.context().newCDPSession(page);
  const swipe = async (from, to) => {
    await session.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [from] });
    for (const part of [0.2, 0.4, 0.6, 0.8, 1]) {
      const at = { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
      await session.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [at] });
    }
    await session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  };
  const [first, second, third] = await placesOf(page);
  const x = (third.x + first.x) / 2;
  await swipe({ x, y: second.y }, { x, y: second.y - 90 });
  assert.deepEqual(await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan().interventions), []);
  const { from, to } = await lineBelowFirst(page);
  await swipe({ x: Math.min(to.x, 350), y: to.y }, from);
  await cutsOff(page, [1, 2, 3, 4]);
});

test("a line that passes between no two nodes cuts nothing", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.laptop, calm: true });
  const { to } = await lineBelowFirst(page);
  await page.mouse.move(to.x + 500, to.y);
  await page.mouse.down();
  await page.mouse.move(to.x + 400, to.y, { steps: 4 });
  await page.mouse.up();
  await page.locator(".caption-text", { hasText: "drag the line between its nodes" }).waitFor();
  await cutsOff(page, []);
});

test("the election storm after a split of 200 servers is a swarm of small dots", async () => {
  const { Lab } = await headless();
  const plan = Lab.open({ scenario: "raft/play" }).value.plan();
  const run = Lab.open({ plan: { ...plan, cluster: { ...plan.cluster, servers: 200 } } }).value;
  await run.seekTime(1_850_000);
  run.press("split");
  await run.seekTime(1_990_000);
  const svg = run.svg("cluster", { width: 1026, height: 434 }).value;
  const radii = [...svg.matchAll(/M[-\d., ]+a([\d.]+) /g)].map(([, radius]) => Number(radius));
  assert(radii.length > 2_000, `${radii.length} dots`);
  assert.equal(Math.max(...radii), 2);
});
