// The window of time that the time bar shares with every view along it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { flags, xOf } from "../../support/drag.mjs";
import { laboratory } from "../../support/harness.mjs";
import { cursor, cursorWhere, go, pause, settled, until } from "../../support/reading.mjs";

const lab = laboratory();

const bar = (page) =>
  page.locator(".scrubber input").evaluate((element) => {
    const range = element;
    const [from, to, at] = [range.min, range.max, range.value].map(Number);
    const { left, width } = range.getBoundingClientRect();
    return { from, to, at, x: left + 8 + ((at - from) / (to - from)) * (width - 16) };
  });

const barWhere = (page, wanted) => until(page, () => bar(page), wanted);

async function playLong(page) {
  await page.locator("netsplit-zoom").waitFor({ state: "attached" });
  await page.getByLabel("Speed").selectOption({ label: "full speed" });
  const play = page.getByRole("button", { name: "Play", exact: true });
  if (await play.isVisible()) await play.click();
  await cursorWhere(page, (at) => at.events > 6000);
  await pause(page);
}

const whole = (page) => page.locator(".time-whole");
const buttons = (page) => page.getByRole("group", { name: "Visible time range" });

test("a short run is seen as a whole, and nothing offers to zoom", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const before = await bar(page);
  await page.locator("netsplit-zoom").waitFor({ state: "attached" });
  assert.deepEqual(await bar(page), before);
  assert.equal(before.from, 0);
  assert.equal(await whole(page).isVisible(), false);
  assert.equal(await buttons(page).isVisible(), false);
});

test("after a long fast play one steps back to what just happened; the window goes along with the cursor, and stands still while the time is dragged", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await playLong(page);
  const end = await barWhere(page, ({ from }) => from > 0);
  assert.ok(end.at === end.to && end.at - end.from < 5e6, `a few seconds are in view: ${JSON.stringify(end)}`);
  // One event is a step that can be seen.
  const { event } = await cursor(page);
  for (let n = 0; n < 20; n++) await page.keyboard.press("ArrowLeft");
  await cursorWhere(page, (at) => at.event === event - 20);
  const back = await bar(page);
  assert.equal(back.from, end.from, "the window stands still while the cursor is in it");
  assert.ok(end.x - back.x > 2, `${end.x} ${back.x}`);

  await page.keyboard.press("Home");
  const start = await barWhere(page, ({ at }) => at === 0);
  assert.equal(start.from, 0);
  assert.ok(start.to < end.from);
  const box = await page.locator(".scrubber input").boundingBox();
  assert(box);
  const y = box.y + box.height / 2;
  await page.mouse.move(start.x, y);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width - 4, y, { steps: 8 });
  const edge = await barWhere(page, ({ at }) => at === start.to);
  for (const x of [3, 2, 1, 0]) await page.mouse.move(box.x + box.width - x, y);
  assert.deepEqual(await bar(page), edge);
  await page.mouse.up();
  const on = await barWhere(page, ({ to }) => to > start.to);
  assert.equal(on.at, start.to, "let go, it shows what comes next");
  await page.keyboard.press("End");
  await barWhere(page, ({ from, to }) => from > start.to && to === end.to);

  // The line above tells where the window lies, and moves it.
  const line = await whole(page).boundingBox();
  assert(line);
  await page.mouse.move(line.x + line.width - 2, line.y + line.height / 2);
  await page.mouse.down();
  await page.mouse.move(line.x + line.width / 2, line.y + line.height / 2, { steps: 4 });
  await page.mouse.up();
  const middle = await barWhere(page, ({ to }) => to < end.from);
  assert.ok(Math.abs((middle.from + middle.to) / end.to - 1) < 0.02, JSON.stringify([middle, end]));
  assert.equal((await cursor(page)).event, (await cursor(page)).events, "to look elsewhere moves no cursor");
  await page.mouse.dblclick(line.x + 20, line.y + line.height / 2);
  await barWhere(page, ({ from, to }) => from === 0 && to === end.to);
  await whole(page).waitFor({ state: "hidden" });
  await buttons(page).getByRole("button", { name: "All", exact: true }).click();
  await barWhere(page, ({ from }) => from > 0);
});

test("what is gone once it was pressed leaves the focus at the time", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.locator("netsplit-zoom").waitFor({ state: "attached" });
  await page.locator(".scrubber input").press("+");
  await barWhere(page, ({ from }) => from > 0);
  await buttons(page).getByRole("button", { name: "Zoom out" }).press("Enter");
  await barWhere(page, ({ from }) => from === 0);
  await buttons(page).waitFor({ state: "hidden" });
  assert.equal(await page.locator(".scrubber input").evaluate((slider) => slider === document.activeElement), true);
});

test("on the scrubber keys zoom around the cursor, and so does the wheel with Ctrl", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.locator("netsplit-zoom").waitFor({ state: "attached" });
  const speed = await page.getByLabel("Speed").inputValue();
  const slider = page.locator(".scrubber input");
  await slider.focus();
  const before = await bar(page);
  await page.keyboard.press("+");
  const near = await barWhere(page, ({ from }) => from > 0);
  assert.ok(Math.abs(near.x - before.x) < 1, "the cursor stays in its place");
  assert.ok(Math.abs((near.to - near.from) * 2 - before.to) < 4);
  assert.match(await page.locator("netsplit-zoom [role=status]").innerText(), /^From .* to .* s$/);
  await page.keyboard.press("0");
  await barWhere(page, ({ from }) => from === 0);
  const box = await slider.boundingBox();
  assert(box);
  await page.mouse.move(box.x + box.width - 8, box.y + box.height / 2);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -200);
  await page.keyboard.up("Control");
  await barWhere(page, ({ from }) => from > 0);
  assert.equal(await page.getByLabel("Speed").inputValue(), speed, "elsewhere these keys change the speed");
});

test("marks and forks outside of the window are not drawn", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.locator("netsplit-zoom").waitFor({ state: "attached" });
  const start = await cursor(page);
  await page.keyboard.press("Shift+ArrowLeft");
  await cursorWhere(page, (at) => at.event < start.event);
  await page.keyboard.press("f");
  const forks = page.locator("netsplit-forks text");
  await forks.waitFor();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ clock: { node: 0, act: { jump: 1 } } }));
  const flag = page.locator(".scrubber g.intervention");
  await flag.waitFor();
  await playLong(page);
  await barWhere(page, ({ from }) => from > 0);
  await flag.waitFor({ state: "detached" });
  assert.equal(await forks.count(), 0);
  await page.keyboard.press("Home");
  await flag.waitFor({ state: "attached" });
  await forks.waitFor();
});

test("the space-time diagram has the time bar's window, and one cursor line runs through both", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await playLong(page);
  const before = await barWhere(page, ({ from }) => from > 0);
  await page.getByRole("tab", { name: "Space-time" }).click();
  const diagram = page.locator("netsplit-space-time[data-ready]");
  await diagram.waitFor();
  const fitting = await barWhere(page, ({ from }) => from > before.from);
  /** Where the diagram has the cursor's time, in the page. */
  const line = () =>
    diagram.evaluate((element) => {
      const { app } = document.querySelector("netsplit-lab");
      const [from, to] = app.look.viewport.span;
      const plot = element.querySelector(".st-plot");
      const { left, width } = plot.getBoundingClientRect();
      const axis = parseFloat(plot.style.getPropertyValue("--left"));
      return left + axis + ((app.lab.cursor().at_us - from) / (to - from)) * (width - 12 - axis);
    });
  const apart = async () => Math.abs((await line()) - (await bar(page)).x);
  await until(page, apart, (pixels) => pixels < 1.5);
  await page.getByRole("toolbar", { name: "Space-time diagram" }).getByRole("button", { name: "Zoom out" }).click();
  await barWhere(page, ({ from }) => from < fitting.from);
  await until(page, apart, (pixels) => pixels < 1.5);
  // The order of events is no time: there the bar stands by itself, as it does after the diagram.
  await page.getByRole("button", { name: "Order", exact: true }).click();
  await page.getByRole("tab", { name: "Cluster" }).click();
  await barWhere(page, ({ from, to }) => to - from > fitting.to - fitting.from);
});

test("a diagram that opens with the page shows so much that its events can be told apart", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "?view=space-time#raft/leader-crash" });
  await page.locator("netsplit-space-time[data-ready]").waitFor();
  await page.locator("netsplit-zoom").waitFor({ state: "attached" });
  const opened = await barWhere(page, ({ from }) => from > 0);
  await page.getByRole("tab", { name: "Cluster" }).click();
  await barWhere(page, ({ from }) => from === 0);
  await page.getByRole("tab", { name: "Space-time" }).click();
  await barWhere(page, ({ from }) => from === opened.from);
});

test("a window that somebody has chosen is the diagram's, too, and the time bar stands beneath it", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.locator("netsplit-zoom").waitFor({ state: "attached" });
  await page.locator(".scrubber input").press("+");
  const chosen = await barWhere(page, ({ from }) => from > 0);
  await page.getByRole("tab", { name: "Space-time" }).click();
  await page.locator("netsplit-time[data-axis]").waitFor();
  const [scrubber, diagram] = await Promise.all(
    [".scrubber input", ".st-plot"].map((each) =>
      page.locator(each).evaluate((element) => element.getBoundingClientRect().toJSON()),
    ),
  );
  assert.ok(scrubber.left > diagram.left && scrubber.right <= diagram.right, JSON.stringify([scrubber, diagram]));
  assert.equal((await bar(page)).from, chosen.from);
});

test("a plot and leases show the time bar's window", async (t) => {
  const { page } = await lab.visit(t, { path: "#rpc/metastable", calm: true });
  await page.locator("netsplit-zoom").waitFor({ state: "attached" });
  /** Where the picture has its cursor, in the page. */
  const line = (view) =>
    page.locator("#stage").evaluate((element, view) => {
      const stage = element;
      const svg = stage.app.lab.svg(view, stage.options()).value;
      const lines = [...new DOMParser().parseFromString(svg, "image/svg+xml").querySelectorAll("polyline[stroke-width='1.5']")];
      const [x] = lines.map((line) => line.getAttribute("points")?.split(" ") ?? []).find(([from, , to]) => from === to) ?? [];
      return stage.getBoundingClientRect().left + Number(x);
    }, view);
  const same = () =>
    until(
      page,
      async () => Math.abs((await line("plot")) - (await bar(page)).x),
      (pixels) => pixels < 2,
    );
  await same();
  await page.locator(".scrubber input").focus();
  await page.keyboard.press("+");
  await barWhere(page, ({ from }) => from > 0);
  await same();

  await go(page, "#lock/clock-jump");
  await page.locator("#view-leases[aria-selected=true]").waitFor();
  const usual = await line("leases");
  await page.locator(".scrubber input").focus();
  await page.keyboard.press("+");
  await barWhere(page, ({ from }) => from > 0);
  const zoomed = await page.evaluate(() => document.querySelector("netsplit-lab").app.look.viewport.span);
  assert.ok(Math.abs(zoomed[0] - (await bar(page)).from) <= 1);
  assert.ok(Math.abs((await line("leases")) - usual) < 2, "the cursor stays in its place");
});

test("a lesson keeps one axis from its opening to its ending, and the time bar has the same", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/holder-crash", calm: true });
  await page.locator("netsplit-zoom").waitFor({ state: "attached" });
  const span = () => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.lessonSpan("leases"));
  const [from, to] = await span();
  const { x, width } = await page.locator(".scrubber").boundingBox();
  const assertPlaced = async () => {
    await settled(page);
    assert.deepEqual(await span(), [from, to]);
    const cursor = await bar(page);
    // With its first flag, the track moves right below the picture's axis.
    const own = x + 8 + ((cursor.at - from) / (to - from)) * (width - 16);
    const expected = (await flags(page).count()) > 0 ? await xOf(page, cursor.at) : own;
    assert.ok(Math.abs(cursor.x - expected) < 0.02 * width, JSON.stringify(cursor));
    return cursor.at;
  };
  assert.ok((await assertPlaced()) < to / 10);
  while (!(await page.locator("button.fix").isVisible())) {
    await page.locator(".steps button.primary").click();
    await assertPlaced();
  }
  assert.ok((await assertPlaced()) > to * 0.9);
  assert.equal(await buttons(page).isVisible(), false);
});

test("a story that is played fast ends with its answer, once", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.locator("netsplit-zoom").waitFor({ state: "attached" });
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.getByLabel("Speed").selectOption({ label: "full speed" });
  const play = page.getByRole("button", { name: "Play", exact: true });
  if (await play.isVisible()) await play.click();
  await page.getByRole("heading", { name: "What happened" }).waitFor();
  await play.waitFor();
  const { at } = await bar(page);
  assert.ok(at < 4e6, `it stands where the question is answered: ${at}`);
  await play.click();
  await barWhere(page, (bar) => bar.at > 20e6);
  await pause(page);
});
