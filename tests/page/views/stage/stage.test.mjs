import assert from "node:assert/strict";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { openCrowd } from "../../support/crowd.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { branches, caption, cursor, cursorWhere, placeOf, pressAction, settled, twin, until } from "../../support/reading.mjs";

const lab = laboratory();

/** @returns the middle of a node, on the page */
async function middle(page, name) {
  return placeOf(page, new RegExp(`^${name}:`));
}

/** @returns the names of the nodes that are marked as selected */
async function marked(page) {
  const texts = await page.locator("netsplit-stage [role=option][aria-selected=true]").allInnerTexts();
  return texts.map((text) => text.split(":")[0] ?? "").sort();
}

/** @param wanted waits until that is read */
const becomes = (page, read, wanted) => until(page, read, (value) => isDeepStrictEqual(value, wanted));

test("several nodes are selected with Shift and done to as one, and Undo takes back all of it", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.mouse.click(...xy(await middle(page, "S1")));
  await becomes(page, () => marked(page), ["S1"]);
  await page.keyboard.down("Shift");
  for (const name of ["S2", "S4"]) await page.mouse.click(...xy(await middle(page, name)));
  await page.keyboard.up("Shift");
  await becomes(page, () => marked(page), ["S1", "S2", "S4"]);
  await page.getByRole("status").filter({ hasText: "3 nodes selected: S1, S2 and S4" }).waitFor({ state: "attached" });

  await page.mouse.click(...xy(await middle(page, "S2")), { button: "right" });
  await page.getByRole("menuitem", { name: "Crash (3)" }).click();
  await becomes(page, async () => (await twin(page)).filter((text) => /crashed/.test(text)).length, 3);
  assert.match(await caption(page), /You crash S4.* Also applied to S1 and S2\. Undo reverts them all\./);
  const crashed = await cursor(page);
  await page.keyboard.press("ControlOrMeta+z");
  await cursorWhere(page, (at) => at.event === crashed.event - 3);
  await becomes(page, async () => (await twin(page)).filter((text) => /crashed/.test(text)).length, 0);
  await becomes(page, async () => (await branches(page)).length, 2);

  await page.keyboard.press("Escape");
  await becomes(page, () => marked(page), ["S2"]);
});

test("a band drawn with Shift selects the nodes within; a line without it cuts", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const box = await page.locator("netsplit-stage").boundingBox();
  assert(box);
  await page.mouse.move(box.x + 4, box.y + 4);
  await page.keyboard.down("Shift");
  await page.mouse.down();
  await page.mouse.move(box.x + 50, box.y + 50, { steps: 3 });
  await page.mouse.move(box.x + box.width - 4, box.y + box.height - 4, { steps: 3 });
  await page.mouse.up();
  await page.keyboard.up("Shift");
  await becomes(page, async () => (await marked(page)).length, 6);
  await page.getByRole("button", { name: "6 selected…" }).click();
  await page.getByRole("menuitem", { name: "Pause (6)" }).waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Clear" }).click();
  await becomes(page, async () => (await marked(page)).length, 1);

  await page.mouse.move(box.x + 4, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width - 4, box.y + box.height / 2, { steps: 5 });
  await page.mouse.up();
  await page.locator(".caption-text", { hasText: "You partition the network" }).waitFor();
});

test("Apply and a reload keep a partition's sides where its preview had them", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const columns = async () => {
    await settled(page);
    const places = await Promise.all(["S1", "S2", "S3", "S4", "S5"].map((name) => middle(page, name)));
    return places.map(({ x }) => Math.round(x / 10));
  };
  const bar = page.locator("netsplit-cut-bar");
  const undivided = await columns();
  await pressAction(page, "Partition…");
  await bar.getByRole("button", { name: /^S1/ }).click();
  const preview = await columns();
  assert.deepEqual(preview, undivided, "a rift passes S2, so no server moves");
  await bar.getByRole("button", { name: "Apply" }).click();
  assert.deepEqual(await columns(), preview);
  await page.waitForURL(/#v\d/);
  await page.reload();
  await page.locator("netsplit-actions").getByRole("button", { name: "Heal the network" }).waitFor();
  assert.deepEqual(await columns(), preview);

  await page.mouse.click(...xy(await middle(page, "S3")));
  await pressAction(page, "Partition…");
  await bar.getByRole("button", { name: "Isolate" }).click();
  const isolated = await columns();
  await bar.getByRole("button", { name: "Apply" }).click();
  assert.deepEqual(await columns(), isolated);
  await page.locator(".caption-text", { hasText: "You isolate S3" }).waitFor();
});

test("a selected node stays where it is dragged, until it is put back", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const from = await middle(page, "S1");
  await page.mouse.click(from.x, from.y);
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + 60, from.y + 90, { steps: 4 });
  await page.mouse.up();
  await becomes(page, () => near(page, "S1", { x: from.x + 60, y: from.y + 90 }), true);
  assert.deepEqual(await marked(page), ["S1"]);

  await page.mouse.click(...xy(await middle(page, "S1")), { button: "right" });
  await page.getByRole("menuitem", { name: "Reset position" }).click();
  await becomes(page, () => near(page, "S1", { x: from.x, y: from.y }), true);
});

test("without a pointer: several selected, moved, looked at closely", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.locator("netsplit-stage [role=listbox]").focus();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowUp");
  await becomes(page, () => marked(page), ["S1"]);
  await page.keyboard.press("Shift+ArrowDown");
  await becomes(page, () => marked(page), ["S1", "S2"]);
  await page.keyboard.press("Shift+ArrowDown");
  await becomes(page, () => marked(page), ["S1", "S2", "S3"]);
  await page.keyboard.press("Shift+Space");
  await becomes(page, () => marked(page), ["S1", "S2"]);
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Crash (2)" }).waitFor();
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");

  const before = await middle(page, "S1");
  await page.keyboard.press("Alt+ArrowRight");
  await becomes(page, async () => (await middle(page, "S1")).x > before.x + 10, true);
  await page.keyboard.press("z");
  await page.getByRole("button", { name: "Show all" }).waitFor();
  await page.keyboard.press("0");
  await page.getByRole("button", { name: "Show all" }).waitFor({ state: "detached" });
});

test("on a touch screen: a long press opens the actions, Select more adds, a finger drags", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/acknowledged-write", calm: true, touch: true, size: sizes.phone });
  const touch = await page.context().newCDPSession(page);
  const send = (type, touchPoints) => touch.send("Input.dispatchTouchEvent", { type, touchPoints });
  const at = await middle(page, "S2");
  await send("touchStart", [at]);
  await becomes(page, () => marked(page), ["S2"]);
  await send("touchEnd", []);
  await page.getByRole("menuitem", { name: "Select more" }).tap();
  await page.touchscreen.tap(...xy(await middle(page, "S3")));
  await becomes(page, () => marked(page), ["S2", "S3"]);
  const tools = await page.locator(".stage-tools").evaluate((element) => element.getBoundingClientRect().toJSON());
  for (const name of ["S1", "S2", "S3", "S4", "S5"]) {
    const { x, y } = await middle(page, name);
    assert.ok(x + 28 < tools.left || y + 28 < tools.top || y - 28 > tools.bottom, `${name} is covered: ${x}, ${y}`);
  }
  await page.getByRole("button", { name: "Clear" }).tap();

  // The taps may have scrolled the page.
  const from = await middle(page, "S2");
  await page.touchscreen.tap(from.x, from.y);
  await becomes(page, () => marked(page), ["S2"]);
  await send("touchStart", [from]);
  for (let step = 1; step <= 5; step++) await send("touchMove", [{ x: from.x - 6 * step, y: from.y + 8 * step }]);
  await send("touchEnd", []);
  await becomes(page, () => near(page, "S2", { x: from.x - 30, y: from.y + 40 }), true);
});

test("Ctrl and the wheel come closer; then the picture moves under the hand", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const at = await middle(page, "S3");
  await page.mouse.move(at.x, at.y);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -200);
  await page.keyboard.up("Control");
  await page.getByRole("button", { name: "Show all" }).waitFor();
  await becomes(page, () => near(page, "S3", { x: at.x, y: at.y }), true);
  await page.mouse.wheel(0, 60);
  await becomes(page, async () => (await middle(page, "S3")).y < at.y - 20, true);
  await page.getByRole("button", { name: "Show all" }).click();
  await becomes(page, () => near(page, "S3", { x: at.x, y: at.y }), true);
});

test("logs are looked at from the first entry to the newest", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await openCrowd(page, 200);
  await page.getByRole("tab", { name: "Log" }).click();
  const first = async () => (await twin(page)).find((text) => /, entry \d+/.test(text)) ?? "";
  await becomes(page, async () => /^S1, entry/.test(await first()), true);
  await page.locator("netsplit-stage [role=listbox]").focus();
  for (let n = 0; n < 20; n++) await page.keyboard.press("Control+ArrowDown");
  await becomes(page, async () => /^S21, entry/.test(await first()), true);
  const box = await page.locator("netsplit-stage").boundingBox();
  assert(box);
  await page.mouse.move(box.x + 300, box.y + 100);
  await page.mouse.wheel(-4_000, 0);
  await becomes(page, async () => /, entry 1, /.test(await first()), true);
});

test("fifty clients are a group that opens by pointer and by keyboard", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "#lock/raft-herd" });
  const grouped = async () => near(page, "Client 50", await middle(page, "Client 1"));
  await becomes(page, grouped, true);
  await page.mouse.click(...xy(await middle(page, "Client 1")));
  await becomes(page, grouped, false);
  await page.locator("netsplit-stage [role=listbox]").focus();
  await page.keyboard.press("ArrowUp");
  await becomes(page, grouped, true);
  await page.keyboard.press("ArrowDown");
  await becomes(page, grouped, false);
});

test("two hundred servers can be seen, selected and cut by keyboard and pointer", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await openCrowd(page, 200);
  await becomes(page, async () => (await twin(page)).length, 60);
  await page.locator("netsplit-stage [role=listbox]").focus();
  // The twin holds those around the selected one: all can be walked to.
  for (let n = 0; n < 70; n++) await page.keyboard.press("ArrowDown");
  await becomes(
    page,
    async () => /^S\d+$/.test((await marked(page))[0] ?? "") && Number((await marked(page))[0]?.slice(1)) > 65,
    true,
  );
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Partition…" }).click();
  await page
    .locator("netsplit-cut-bar")
    .getByText(/Side A: S1, S2, S3 and 97 others/)
    .waitFor();
  await page.locator("netsplit-cut-bar").getByRole("button", { name: "Apply" }).click();
  await page.locator("netsplit-actions").getByRole("button", { name: "Heal the network" }).waitFor();
});

const xy = ({ x, y }) => [x, y];
/** @param at whether a node stands there, to three pixels */
async function near(page, name, at) {
  const { x, y } = await middle(page, name);
  return Math.hypot(x - at.x, y - at.y) <= 3;
}
