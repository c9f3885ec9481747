// The space-time diagram on the page: found, walked, asked, searched and compared, by hand and by keyboard.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { centerOf, cursor, cursorWhere, flipSwitch, pause, until } from "../../support/reading.mjs";

const lab = laboratory();
const there = { calm: true, path: "?view=space-time#raft/leader-crash" };

const diagram = (page) => page.locator("netsplit-space-time");
const ready = (page) => page.locator("netsplit-space-time[data-ready]").waitFor();
const events = (page) => diagram(page).getByRole("option");
const note = (page) => diagram(page).locator(".st-note");

/** @returns what the canvas shows */
const pixels = (page) => diagram(page).locator("canvas").screenshot();

test("it is a view of the stage", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.getByRole("tab", { name: "Space-time" }).click();
  await ready(page);
  assert.match(page.url(), /view=space-time/);
  assert.ok((await events(page).count()) > 50);
  await page.getByRole("tab", { name: "Cluster" }).click();
  await diagram(page).waitFor({ state: "detached" });
  await page.locator("netsplit-stage > [role=listbox]").waitFor();
});

test("a long run opens at its cursor, not where its events begin to be read", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "#rpc/metastable" });
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(25_000_000));
  // While it plays, the diagram is read a slice at a time: its first picture comes long before the cursor's events.
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.getByRole("tab", { name: "Space-time" }).click();
  await ready(page);
  await pause(page);
  const count = await events(page).count();
  assert.ok(count > 60, `${count} events in view`);
});

test("with the keyboard: along a lane, along a message, and to the event", async (t) => {
  const { page } = await lab.visit(t, there);
  await ready(page);
  await diagram(page).getByRole("listbox").focus();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowLeft");
  const active = () => diagram(page).getByRole("listbox").getAttribute("aria-activedescendant");
  const first = await active();
  assert.ok(first);
  await page.keyboard.press("Shift+ArrowLeft");
  const cause = await active();
  assert.notEqual(cause, first);
  await page.keyboard.press("Shift+ArrowRight");
  assert.match(await note(page).innerText(), /S\d \d+/, "the vector stamp");
  const { event } = await cursor(page);
  await page.keyboard.press("Enter");
  await cursorWhere(page, (at) => at.event !== event);
  await diagram(page).getByRole("button", { name: "Before or after…" }).waitFor();
  await page.keyboard.press("Escape");
  await diagram(page).getByRole("button", { name: "Before or after…" }).waitFor({ state: "detached" });
});

test("a selected event dims what is concurrent with it; two have a chain between them", async (t) => {
  const { page } = await lab.visit(t, there);
  await ready(page);
  const before = await pixels(page);
  await events(page)
    .nth(5)
    .evaluate((option) => option.scrollIntoView());
  const { x, y } = await centerOf(events(page).nth(5));
  await page.mouse.click(x, y);
  await diagram(page).getByRole("button", { name: "Before or after…" }).waitFor();
  const status = diagram(page).locator("p[role=status]");
  await status.filter({ hasText: /events before it, [\d,]+ after it/ }).waitFor({ state: "attached" });
  assert.notDeepEqual(await pixels(page), before);
  await diagram(page).getByRole("button", { name: "Before or after…" }).click();
  await diagram(page).getByRole("listbox").focus();
  for (let n = 0; n < 9; n++) await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Shift+Enter");
  await status.filter({ hasText: /“.+” happened before “.+”/ }).waitFor({ state: "attached" });
});

const isBeside = (at, box) => at.x < box.x || at.x > box.x + box.width || at.y < box.y || at.y > box.y + box.height;

test("the note hides neither the event that it is about nor the selected one, on any side, on any screen", async (t) => {
  // In a taller window the note has room above the first lane, and need not move.
  for (const size of [{ width: 1366, height: 650 }, sizes.phone]) {
    const { page } = await lab.visit(t, { ...there, size });
    await ready(page);
    const plot = await diagram(page).locator(".st-plot").boundingBox();
    assert.ok(plot);
    const boxes = await events(page).evaluateAll((all) =>
      all
        .map((option) => option.getBoundingClientRect())
        .map(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 })),
    );
    const inside = boxes.filter(
      ({ x, y }) => x > plot.x + 70 && x < plot.x + plot.width - 20 && y > plot.y && y < plot.y + plot.height,
    );
    const corners = new Set();
    const spread = inside.filter((_, n) => n % Math.ceil(inside.length / 12) === 0);
    assert.ok(spread.length >= 8);
    for (const at of spread) {
      await page.mouse.move(plot.x + plot.width / 2, plot.y + plot.height - 5);
      await page.mouse.move(at.x, at.y);
      // The note of the place before may still be there for a frame or two.
      await until(
        page,
        () => note(page).boundingBox(),
        (box) => box !== null && isBeside(at, box),
      );
      corners.add(await note(page).getAttribute("data-corner"));
    }
    assert.ok(corners.size > 1, "it has gone out of the way");
  }
});

test("words are found, one match after the other; so is a drawn pattern", async (t) => {
  const { page } = await lab.visit(t, there);
  await ready(page);
  await diagram(page).getByRole("button", { name: "Find…" }).click();
  await page.keyboard.type("becomes leader");
  const matches = diagram(page).locator("output");
  await matches.filter({ hasText: /^1 of 1$/ }).waitFor();
  const [field, above, below] = await Promise.all(
    [
      diagram(page).getByRole("searchbox"),
      diagram(page).getByRole("button", { name: "Time" }),
      diagram(page).locator(".st-plot"),
    ].map((each) => each.boundingBox()),
  );
  assert.ok(field && above && below);
  assert.ok(field.y - (above.y + above.height) >= 6 && below.y - (field.y + field.height) >= 4, "there is room for the focus");
  await page.getByRole("searchbox", { name: "Search event text" }).fill("no such words");
  await matches.filter({ hasText: /^0 matches$/ }).waitFor();
  await diagram(page).getByRole("button", { name: "Pattern…" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("button", { name: "Broadcast" }).click();
  await dialog.getByRole("button", { name: /^Find/ }).click();
  await matches.filter({ hasText: /^\d+ of [1-9]/ }).waitFor();
});

test("what is looked for is looked for in what happens later, too, and nothing jumps there", async (t) => {
  const { page } = await lab.visit(t, there);
  await ready(page);
  await diagram(page).getByRole("button", { name: "Find…" }).click();
  await page.keyboard.type("becomes leader");
  const matches = diagram(page).locator("output");
  await matches.filter({ hasText: /^1 of 1$/ }).waitFor();
  const told = await note(page).innerText();
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  const play = page.getByRole("button", { name: "Play", exact: true });
  if (await play.isVisible()) await play.click();
  await matches.filter({ hasText: /^1 of 2$/ }).waitFor();
  assert.equal(await note(page).innerText(), told);
});

test("lanes are hidden, local events collapsed, order is an axis", async (t) => {
  const { page } = await lab.visit(t, there);
  await ready(page);
  const whole = await pixels(page);
  await diagram(page).getByRole("button", { name: "Tools…" }).click();
  await page.getByRole("menuitem", { name: "Lanes…" }).click();
  await page.getByRole("checkbox", { name: /^S2/ }).uncheck();
  await page.keyboard.press("Escape");
  const without = await until(
    page,
    () => pixels(page),
    (now) => !now.equals(whole),
  );
  await diagram(page).getByRole("button", { name: "Order" }).click();
  await until(
    page,
    () => pixels(page),
    (now) => !now.equals(without),
  );
});

test("two branches are compared, and where they part is said", async (t) => {
  const { page } = await lab.visit(t, there);
  await ready(page);
  await page.getByRole("button", { name: "One event back" }).click();
  await flipSwitch(page, "S2: Crashed");
  await diagram(page).getByRole("button", { name: "Tools…" }).click();
  await page.getByRole("menuitem", { name: /^Compare with/ }).click();
  await page
    .locator(".caption-text, [role=status]")
    .filter({ hasText: /The branches diverge at event [\d,]+/ })
    .first()
    .waitFor({ state: "attached" });
});

test("while branches are compared the page says how far it is, and shows what it has", async (t) => {
  const { page } = await lab.visit(t, there);
  await ready(page);
  const painted = await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    const all = app.lab.eventCount();
    let painted = 0;
    app.lab.spaceTimeRead = () => ({ ok: true, value: { read: all, all, drawn: all, compared: 407 } });
    const { spaceTimePaint } = app.lab;
    app.lab.spaceTimePaint = (...args) => {
      painted++;
      return spaceTimePaint.apply(app.lab, args);
    };
    app.changed("look");
    while (painted < 2) await new Promise(requestAnimationFrame);
    return painted;
  });
  assert.ok(painted > 1, `${painted} pictures`);
  await page.locator(".st-note", { hasText: "Comparing the branches: 40%." }).waitFor();
  await page.evaluate(() => {
    const { lab } = document.querySelector("netsplit-lab").app;
    for (const stubbed of ["spaceTimeRead", "spaceTimePaint"]) delete lab[stubbed];
  });
  await page.locator(".st-note", { hasText: "Comparing" }).waitFor({ state: "hidden" });
});

async function svgSavedBy(page, role) {
  const download = page.waitForEvent("download");
  await page.getByRole(role, { name: "Save a picture (SVG)" }).click();
  const stream = await (await download).createReadStream();
  let svg = "";
  for await (const chunk of stream) svg += chunk;
  assert.match(svg, /^<svg/);
  assert.match(svg, /client 1/);
  return svg;
}

test("Tools saves its picture with the events' names, and Share saves a still with a description", async (t) => {
  const { page } = await lab.visit(t, there);
  await ready(page);
  await diagram(page).getByRole("button", { name: "Tools…" }).click();
  const picture = await svgSavedBy(page, "menuitem");
  assert.ok((picture.match(/<title|aria-label/g) ?? []).length > 20, "events have names");
  await page.getByRole("button", { name: "Share" }).click();
  assert.match(await svgSavedBy(page, "button"), /<title>[^<]*space-time diagram/i);
});
