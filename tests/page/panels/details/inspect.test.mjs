import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { caption, cursor, cursorWhere, drawn, inspectFromBar, placeOf, selected, still } from "../../support/reading.mjs";

const lab = laboratory();
const calm = { calm: true };
const phone = { calm: true, touch: true, size: sizes.phone };

/** @param name waits until Inspect shows it */
const inspects = (page, name) => page.locator("netsplit-inspect h3", { hasText: name }).waitFor();

/** @returns how the pointer looks on the stage */
const pointer = (page) => page.locator("netsplit-stage").evaluate((stage) => getComputedStyle(stage).cursor);

test("Inspect opens from the bar, and then follows the selection; a click leaves another tab open", async (t) => {
  const { page } = await lab.visit(t, calm);
  const one = await placeOf(page, /^S1\b/);
  await page.mouse.move(one.x, one.y);
  await drawn(page);
  assert.equal(await page.locator("netsplit-panel").isVisible(), false, "nothing opens by hovering");
  await page.mouse.click(one.x, one.y);
  await inspectFromBar(page);
  await inspects(page, "S1");
  await page.locator("netsplit-inspect .actions").getByRole("button", { name: "Crash", exact: true }).waitFor();

  const { event } = await cursor(page);
  await page.locator(".twin").press("ArrowRight");
  await page.waitForFunction(
    (event) =>
      !document.querySelector("[role=slider], input[type=range]")?.getAttribute("aria-valuetext")?.startsWith(`event ${event} `),
    event,
  );
  await inspects(page, "S1");

  const two = await still(page, /^S2\b/);
  await page.mouse.click(two.x, two.y);
  await inspects(page, "S2");
  await page.getByRole("tab", { name: "Events", exact: true }).click();
  await page.mouse.click(two.x, two.y);
  await page.getByRole("menu", { name: "S2" }).waitFor();
  await page.getByRole("tab", { name: "Events", selected: true }).waitFor();

  await page.keyboard.press("Escape");
  await page.getByRole("menu").waitFor({ state: "hidden" });
  await page.keyboard.press("Escape");
  await page.locator("netsplit-panel").waitFor({ state: "hidden" });
  assert.equal(await selected(page).count(), 1);
  await page.keyboard.press("Escape");
  await selected(page).waitFor({ state: "detached" });
});

test("of several nodes Inspect says who they are and how they differ; what is done is done to all, and taken back at once", async (t) => {
  const { page } = await lab.visit(t, calm);
  const inspect = page.locator("netsplit-inspect");
  const one = await placeOf(page, /^S1\b/);
  await page.mouse.click(one.x, one.y);
  await inspectFromBar(page);
  await inspects(page, "S1");
  await page.keyboard.down("Shift");
  for (const name of [/^S2\b/, /^S4\b/]) {
    const { x, y } = await still(page, name);
    await page.mouse.click(x, y);
  }
  await page.keyboard.up("Shift");
  await inspects(page, "3 nodes: S1, S2 and S4");
  const field = async (label) => (await inspect.locator(`dt:text-is("${label}") + dd`).innerText()).replaceAll("\n", "; ");
  const leader = await page.evaluate(() =>
    document
      .querySelector("netsplit-lab")
      .app.lab.nodes()
      .findIndex((node) => node.role.letter === "L"),
  );
  assert.equal(leader, 0);
  assert.equal(await field("role"), "leader S1; follower S2 and S4");
  assert.equal(await field("term"), "1");
  assert.equal(await field("state"), "running");

  const before = await cursor(page);
  await inspect.getByRole("button", { name: "Crash (3)" }).click();
  await inspect.getByRole("button", { name: "Restart (3)" }).waitFor();
  assert.equal(await field("state"), "crashed");
  assert.match(await caption(page), /S4.* Also applied to S1 and S2\. /);
  await page.keyboard.press("ControlOrMeta+z");
  await inspect.getByRole("button", { name: "Crash (3)" }).waitFor();
  await cursorWhere(page, ({ event }) => event === before.event);

  await inspect.getByRole("button", { name: "Cut off from the others" }).click();
  await cursorWhere(page, ({ event }) => event === before.event + 1);
  assert.match(await caption(page), /S1, S2.* S4/);
});

test("several nodes that were moved are put back together", async (t) => {
  const { page } = await lab.visit(t, calm);
  const places = [await placeOf(page, /^S1\b/), await placeOf(page, /^S2\b/)];
  await page.mouse.click(places[0]?.x ?? 0, places[0]?.y ?? 0);
  await inspectFromBar(page);
  await inspects(page, "S1");
  await page.keyboard.down("Shift");
  const second = await still(page, /^S2\b/);
  await page.mouse.click(second.x, second.y);
  await page.keyboard.up("Shift");
  await inspects(page, "2 nodes: S1 and S2");
  const home = [await still(page, /^S1\b/), await still(page, /^S2\b/)];
  for (const { x, y } of home) {
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x + 30, y + 40, { steps: 4 });
    await page.mouse.up();
  }
  const back = page
    .locator("netsplit-inspect")
    .getByRole("button", { name: /^Reset (position|all positions)/ })
    .first();
  await back.click();
  for (const [at, name] of [/^S1\b/, /^S2\b/].entries()) {
    const { x, y } = await still(page, name);
    assert.ok(
      Math.abs(x - (home[at]?.x ?? 0)) < 1 && Math.abs(y - (home[at]?.y ?? 0)) < 1,
      `${name}: ${JSON.stringify([home[at], { x, y }])}`,
    );
  }
});

test("Inspect leads to the events of what is selected alone", async (t) => {
  const { page } = await lab.visit(t, calm);
  const { x, y } = await placeOf(page, /^S3\b/);
  await page.mouse.click(x, y);
  await inspectFromBar(page);
  await page.locator("netsplit-inspect").getByRole("button", { name: "Only events on S3" }).click();
  const events = page.locator("netsplit-events");
  await events.getByRole("button", { name: "Protocol" }).click();
  await events.getByRole("status").filter({ hasText: "hidden by the filter" }).waitFor();
  const texts = await events.locator("li:not(.fold) > button:not(.why)").allInnerTexts();
  assert.ok(texts.length > 2 && texts.every((text) => /^[\d.]+ s S3 /.test(text)), texts.join("\n"));
});

test("a click on a message shows it; one on an empty place selects nothing, and opens nothing", async (t) => {
  const { page } = await lab.visit(t, calm);
  const box = await page.locator("netsplit-stage").boundingBox();
  assert(box);
  await page.mouse.click(box.x + 6, box.y + 6);
  await drawn(page);
  assert.equal(await page.locator("netsplit-panel").isVisible(), false);
  const { x, y } = await placeOf(page, /^\w+ from S\d to S\d/);
  await page.mouse.click(x, y);
  await inspectFromBar(page);
  await page.locator("netsplit-inspect .actions").getByRole("button", { name: "Drop", exact: true }).waitFor();
});

test("a click on a link shows it, and its actions cut and mend it", async (t) => {
  const { page } = await lab.visit(t, calm);
  const { x, y } = await placeOf(page, /^Link between S3 and S4/);
  await page.mouse.click(x, y);
  await inspectFromBar(page);
  await inspects(page, "S3 and S4");
  const inspect = page.locator("netsplit-inspect");
  await inspect.getByText("This link is healthy.").waitFor();
  await inspect.getByRole("button", { name: "Cut this link" }).click();
  await inspect.getByText("S3 to S4").first().waitFor();
  await inspect.getByRole("button", { name: "Heal this link" }).click();
  await inspect.getByText("This link is healthy.").waitFor();
  const link = await still(page, /^Link between S3 and S4/);
  await page.mouse.click(link.x, link.y);
  await page.getByRole("menuitem", { name: "Cut this link" }).waitFor();
  await page.getByRole("menuitem", { name: "More" }).click();
  await page.getByRole("menu", { name: "S3 and S4" }).getByRole("menuitem", { name: "Cut from S3 to S4" }).waitFor();
});

test("what a click does something with has the pointer of what can be pressed", async (t) => {
  const { page } = await lab.visit(t, calm);
  const box = await page.locator("netsplit-stage").boundingBox();
  assert(box);
  const { x, y } = await placeOf(page, /^S1\b/);
  await page.mouse.move(box.x + 8, box.y + 8);
  await page.mouse.move(x, y, { steps: 3 });
  await page.waitForFunction(() => getComputedStyle(document.querySelector("netsplit-stage")).cursor === "pointer");
  await page.mouse.move(box.x + 8, box.y + 8, { steps: 3 });
  await page.waitForFunction(() => getComputedStyle(document.querySelector("netsplit-stage")).cursor === "crosshair");
  // Only the selected node moves.
  await page.mouse.click(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 40, y + 40, { steps: 4 });
  assert.equal(await pointer(page), "grabbing");
  await page.mouse.up();
  assert.equal(await pointer(page), "pointer");
  assert.equal(await page.locator("netsplit-panel").isVisible(), false, "dragging is not clicking");
});

test("a phone inspects a node in half a sheet, the stage in view", async (t) => {
  const { page } = await lab.visit(t, phone);
  const one = await placeOf(page, /^S1\b/);
  await page.touchscreen.tap(one.x, one.y);
  await inspectFromBar(page);
  await inspects(page, "S1");
  const node = await still(page, /^S1\b/);
  const sheet = await page.locator("netsplit-panel").boundingBox();
  assert(sheet);
  assert.ok(node.y > 0 && node.y < sheet.y, "the node stands above the sheet");
});

test("without a pointer: Enter opens the actions, Inspect among them takes the focus along, and Esc brings it back", async (t) => {
  const { page } = await lab.visit(t, calm);
  const list = page.getByRole("listbox", { name: /^Cluster/ });
  await list.focus();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  for (const key of ["End", "Enter"]) await page.keyboard.press(key);
  await page.getByRole("menuitem", { name: "Inspect", exact: true }).press("Enter");
  const name = /^\S+?(?=:)/.exec(await selected(page).innerText())?.[0] ?? "?";
  await inspects(page, name);
  await page.waitForFunction(() => document.activeElement?.id === "tab-inspect");
  await page.keyboard.press("Escape");
  await page.waitForFunction(() => document.activeElement?.matches("[role=listbox]"));
});

test("in an embed, which has no room beside its stage, a click selects, and a second one opens the actions", async (t) => {
  const { page } = await lab.visit(t, {
    path: "embed.html#raft/leader-crash",
    size: { width: 640, height: 400 },
    started: false,
    ...calm,
  });
  await page.locator(".poster-play").click();
  await page.waitForSelector(":root[data-lab=ready]", { state: "attached" });
  // While it plays, a message can pass under the pointer.
  await page.locator("netsplit-time").getByRole("button", { name: "Pause" }).click();
  const { x, y } = await still(page, /^S1\b/);
  await page.mouse.click(x, y);
  await selected(page).filter({ hasText: /^S1\b/ }).waitFor({ state: "attached" });
  await drawn(page);
  assert.equal(await page.locator("netsplit-panel").isVisible(), false);
  await page.getByRole("menu", { name: "S1" }).waitFor();
});

test("what the last event changed is told, also to somebody who comes after it", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/first-election", ...calm });
  // Who has just become a leader was none, and knew of none.
  const leader = await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    for (let n = 0; n < 40 && app.caption.current.event?.key !== "raft.becomes-leader"; n++) await app.time.step("story");
    return app.caption.current.event.node;
  });
  await page.evaluate((leader) => {
    const { app } = document.querySelector("netsplit-lab");
    app.look.select(`node:${leader}`);
    app.look.openPanel("inspect");
  }, leader);
  await page.locator("netsplit-inspect dt", { hasText: /^leader$/ }).waitFor();
  await page.locator("netsplit-inspect dt:text-is('leader') + dd small", { hasText: /^ \(was .+\)$/ }).waitFor();
  await page.getByRole("columnheader", { name: "term" }).waitFor();
  // Not what stood there when somebody looked from later on.
  const [at, told] = await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    const { event } = app.lab.cursor();
    const told = document.querySelector("netsplit-inspect")?.textContent ?? "";
    await app.time.seekEvent(event + 300);
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
    await app.time.seekEvent(event);
    return [event, told];
  });
  await page.waitForFunction((told) => document.querySelector("netsplit-inspect")?.textContent === told, told);
  assert.ok(at > 0);
});
