import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { cursorWhere, drawn, go } from "../../support/reading.mjs";

const lab = laboratory();

/** @param t a run played to 4 s, its list of events open */
async function list(t) {
  const visit = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  const { page } = visit;
  await page.getByRole("button", { name: "Details" }).click();
  await page.getByRole("tab", { name: "Events", exact: true }).click();
  return { visit, page, events: page.locator("netsplit-events") };
}

test("equal neighbours are one entry that can be opened", async (t) => {
  const { events } = await list(t);
  await events.getByRole("button", { name: "Everything" }).click();
  const folds = events.getByRole("button", { name: /^and \d+ more like it, until/ });
  await folds.first().waitFor();
  const fold = folds.first();
  const more = Number(/\d+/.exec(await fold.innerText())?.[0]);
  assert.ok(more >= 2);
  const rows = await events.locator("li").count();
  assert.equal(await fold.getAttribute("aria-expanded"), "false");
  await fold.click();
  assert.equal(await fold.getAttribute("aria-expanded"), "true");
  assert.equal(await events.locator("li").count(), rows + more);
  assert.ok(await fold.evaluate((button) => button === document.activeElement), "the focus stays");
  await fold.click();
  assert.equal(await events.locator("li").count(), rows);
  await events.getByRole("button", { name: "Key events" }).click();
  assert.equal(await folds.count(), 0, "story events are told one by one");
});

/** @returns all events of the branch */
const all = (page) =>
  page.evaluate(() => {
    const { lab } = document.querySelector("netsplit-lab").app;
    return lab.events(0, lab.eventCount());
  });

test("the search marks what it finds and hides nothing; Enter and Shift+Enter go from match to match, also into a fold", async (t) => {
  const { page, events } = await list(t);
  await events.getByRole("button", { name: "Everything" }).click();
  const search = events.getByRole("searchbox", { name: "Search" });
  await search.fill("has saved");
  const matches = (await all(page)).filter(({ text }) => text.includes("has saved")).map(({ n }) => n);
  assert.ok(matches.length > 5);
  await events.getByText(`1 of ${matches.length}`, { exact: true }).waitFor();
  const rows = await events.locator(".event").allInnerTexts();
  const previous = (await all(page))[matches[0] - 1];
  assert.ok(rows.length >= 60 && rows.some((row) => row.endsWith(previous.text)), "the rest is there still");

  await page.keyboard.press("Shift+Enter");
  await events.getByText(`${matches.length} of ${matches.length}`, { exact: true }).waitFor();
  await cursorWhere(page, ({ event }) => event - 1 === matches.at(-1));
  // After the last one comes the first.
  for (let n = 0; n < matches.length; n++) {
    await page.keyboard.press("Enter");
    await cursorWhere(page, ({ event }) => event - 1 === matches[n]);
    await events.locator("li[aria-current=true] mark", { hasText: "has saved" }).waitFor();
  }
  await events.getByRole("button", { name: "Previous match" }).click();
  await cursorWhere(page, ({ event }) => event - 1 === matches.at(-2));
  const inView = () =>
    events.locator("li[aria-current=true] mark").evaluate((mark) => {
      const { x, y, height } = mark.getBoundingClientRect();
      return mark.contains(document.elementFromPoint(x + 2, y + height / 2));
    });
  assert.ok(await inView(), "nothing lies over it");

  await search.fill("S9");
  await events
    .getByRole("status")
    .filter({ hasText: /^No event matches S9\.$/ })
    .waitFor();
  assert.equal(await events.locator("mark").count(), 0);
});

test("the filter shows events of some nodes and kinds, offers what occurs, says what it hides, and is searched within", async (t) => {
  const { visit, page, events } = await list(t);
  const filter = events.getByRole("button", { name: /^Filter/ });
  const kinds = events.getByRole("group", { name: "Event types" }).getByRole("button");
  assert.equal(await kinds.first().isVisible(), false, "quiet until it is wanted");
  await filter.click();
  assert.ok(!(await kinds.allInnerTexts()).includes("Disk"), "no write belongs to the story");
  await events.getByRole("button", { name: "Everything" }).click();
  await kinds.filter({ hasText: "Disk" }).click();
  await events.getByRole("group", { name: "Nodes" }).getByRole("button", { name: "S2" }).click();
  await events.getByRole("group", { name: "Nodes" }).getByRole("button", { name: "S4" }).click();
  const rows = await all(page);
  const writes = rows.filter(({ kind, node }) => kind === "persisted" && (node === 1 || node === 3));
  await events
    .getByRole("status")
    .filter({ hasText: `${rows.length - writes.length} hidden by the filter.` })
    .waitFor();
  const texts = await events.locator("li:not(.fold) > button:not(.why)").allInnerTexts();
  assert.ok(texts.length > 0 && texts.every((text) => /S[24] has saved (its vote|entries)/.test(text)), texts.join());

  const search = events.getByRole("searchbox", { name: "Search" });
  await search.fill("S4");
  await events.getByText(`1 of ${writes.filter(({ node }) => node === 3).length}`, { exact: true }).waitFor();
  await search.fill("becomes leader");
  await events
    .getByRole("status")
    .filter({ hasText: /^No event matches becomes leader; \d+ are hidden by the filter\.$/ })
    .waitFor();

  // The browser hears of a new address a little after the page has it.
  await page.waitForURL(/becomes/);
  await page.reload();
  await visit.started();
  await events
    .getByRole("status")
    .filter({ hasText: /hidden by the filter/ })
    .waitFor();
  assert.equal(await search.inputValue(), "becomes leader");
  assert.equal(await filter.getAttribute("aria-label"), "Filter: 3 active");
  await events.getByRole("button", { name: "Clear the filter" }).click();
  await events.getByText("1 match", { exact: true }).waitFor();
  assert.equal(await events.getByRole("button", { name: "Clear the filter" }).isVisible(), false);
});

test("of a run with faults one sees what was done alone, and of one node what was done to the network, too", async (t) => {
  const { page, events } = await list(t);
  await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    for (const action of [{ crash: 0 }, { cut: { isolate: 1 } }, { restart: { node: 0, empty: false } }]) app.actions.act(action);
  });
  await cursorWhere(page, ({ text }) => /restart/.test(text));
  const rows = events.locator("li > button:not(.why)");
  await events.getByRole("button", { name: /^Filter/ }).click();
  await events.getByRole("button", { name: "Faults and your actions" }).click();
  await page.waitForFunction(() => document.querySelectorAll("netsplit-events li > button:not(.why)").length === 3);
  assert.match((await rows.allInnerTexts()).join(), /You crash S1.*You isolate S2.*S1 restarts/s);
  await events.getByRole("button", { name: "S3" }).click();
  await page.waitForFunction(() => document.querySelectorAll("netsplit-events li > button:not(.why)").length === 1);
  assert.match(await rows.innerText(), /You isolate S2/);
});

test("a filter that comes from the stage is there at once, and stays with its scenario", async (t) => {
  const { page, events } = await list(t);
  await events.getByRole("button", { name: "Protocol" }).click();
  await page.locator("netsplit-stage [role=listbox]").focus();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Shift+F10");
  await page.getByRole("menuitem", { name: /^Only events on S\d$/ }).click();
  await events.getByRole("status").filter({ hasText: "hidden by the filter" }).waitFor();
  await go(page, "#raft/minority-partition");
  await events.getByRole("button", { name: "Filter", exact: true }).waitFor();
  await page.waitForFunction(() => !location.search.includes("filter"));
});

test("whoever chooses kinds of events keeps the focus, however much there is to read", async (t) => {
  const { page, events } = await list(t);
  await events.getByRole("button", { name: "Everything" }).click();
  await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    app.actions.act({ crash: 0 });
    const { lab } = app;
    /** As slow as with many more events: at most 16 in one look. */
    const slow = lab.events.bind(lab);
    lab.events = (from, to) => {
      const until = performance.now() + 9;
      while (performance.now() < until);
      return slow(from, to);
    };
  });
  await events.getByRole("button", { name: /^Filter/ }).click();
  const faults = events.getByRole("button", { name: "Faults and your actions" });
  await faults.focus();
  for (const pressed of ["true", "false"]) {
    await page.keyboard.press("Enter");
    for (let frame = 0; frame < 5; frame++) {
      assert.equal(await page.evaluate(() => document.activeElement?.textContent), "Faults and your actions");
      await drawn(page);
    }
    assert.equal(await faults.getAttribute("aria-pressed"), pressed);
  }
});

test("an address with words alone, as it was written once, searches for them", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=events&filter=becomes+leader#raft/leader-crash", calm: true });
  const events = page.locator("netsplit-events");
  await events.getByText("1 match", { exact: true }).waitFor();
  assert.ok((await events.locator("li").count()) > 1);
  assert.equal(await events.locator("mark").innerText(), "becomes leader");
});

test("a list that events come to faster than it reads them reads once in a frame, and few at a time", async (t) => {
  const { page } = await list(t);
  const seen = await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    const { lab } = app;
    const read = lab.events;
    const frames = new Map();
    let most = 0;
    lab.eventCount = () => 1_000_000;
    // As slow as for a thousand servers.
    lab.events = (from, to) => {
      const until = performance.now() + 3;
      while (performance.now() < until);
      const frame = document.timeline.currentTime;
      frames.set(frame, (frames.get(frame) ?? 0) + 1);
      most = Math.max(most, to - from);
      return read(from, to);
    };
    const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    for (let n = 0; n < 30; n++) {
      app.changed("moment");
      await frame();
    }
    frames.clear();
    most = 0;
    for (let n = 0; n < 20; n++) await frame();
    delete lab.events;
    delete lab.eventCount;
    return { calls: Math.max(...frames.values()), frames: frames.size, most };
  });
  assert.ok(seen.frames > 5, "it reads on");
  // 8 ms in one go, perhaps two goes.
  assert.ok(seen.calls <= 8, `${seen.calls} calls in a frame`);
  assert.ok(seen.most <= 64, `${seen.most} events at a time`);
});

test("a search through many events reads few at a time, too", async (t) => {
  const { page, events } = await list(t);
  await page.evaluate(() => {
    const { lab } = document.querySelector("netsplit-lab").app;
    const [row] = lab.events(0, 1);
    const slices = new Map();
    Object.assign(window, { slices });
    lab.eventCount = () => 2000;
    lab.events = (from, to) => {
      const until = performance.now() + 3;
      while (performance.now() < until);
      const frame = document.timeline.currentTime;
      slices.set(frame, (slices.get(frame) ?? 0) + 1);
      return Array.from({ length: Math.min(to, 2000) - from }, (_, k) => ({
        ...row,
        n: from + k,
        id: `event:${from + k}`,
        level: "protocol",
        key: "same",
        text: `row ${from + k}`,
      }));
    };
  });
  await events.getByRole("button", { name: "Protocol" }).click();
  await events.getByRole("button", { name: /^and 1,999 more like it/ }).waitFor();
  await page.evaluate(() => window.slices.clear());
  await events.getByRole("searchbox").fill("row 15");
  // 15, 150 to 159, 1500 to 1599.
  await events.getByText(/^\d+ of 111$/).waitFor();
  const calls = await page.evaluate(() => [...window.slices.values()]);
  assert.ok(calls.length > 5 && Math.max(...calls) <= 8, `${calls} calls in a frame`);
});

test("an open fold of thousands has a window of rows in the page, which are read together", async (t) => {
  const { page, events } = await list(t);
  await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    const { lab } = app;
    const [row] = lab.events(0, 1);
    Reflect.set(window, "calls", 0);
    lab.eventCount = () => 5000;
    lab.events = (from, to) => {
      Reflect.set(window, "calls", Reflect.get(window, "calls") + 1);
      return Array.from({ length: Math.min(to, 5000) - from }, (_, k) => ({
        ...row,
        n: from + k,
        id: `event:${from + k}`,
        level: "protocol",
        key: "same",
        text: `row ${from + k}`,
      }));
    };
  });
  await events.getByRole("button", { name: "Protocol" }).click();
  const fold = events.getByRole("button", { name: /^and 4,999 more like it, until/ });
  await fold.waitFor();
  await page.evaluate(() => Reflect.set(window, "calls", 0));
  await fold.click();
  await events
    .getByRole("button", { name: "Earlier events" })
    .or(events.getByRole("button", { name: "Later events" }))
    .first()
    .waitFor();
  const rows = await events.locator("li").count();
  assert.ok(rows > 50 && rows < 70, `${rows} rows`);
  const calls = await page.evaluate(() => Reflect.get(window, "calls"));
  assert.ok(calls <= 3, `${calls} calls`);
  const texts = async () => (await events.locator("li").allInnerTexts()).filter((text) => text.includes("row"));
  const before = await texts();
  await events.getByRole("button", { name: "Later events" }).click();
  const after = await texts();
  assert.equal(after[0], before[0], "the first one stays");
  assert.equal(after.filter((text) => before.includes(text)).length, 1);
});

test("typing scrolls to a match and leaves the cursor where it is", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=events#raft/acknowledged-write", calm: true });
  const events = page.locator("netsplit-events");
  await events.getByRole("button", { name: "Everything" }).click();
  const before = await page.locator(".now").innerText();
  await events.getByRole("searchbox").fill("becomes leader");
  await events.getByText("1 of 1", { exact: true }).waitFor();
  const [match, panel] = [await events.locator("mark").boundingBox(), await page.locator(".panel-body").boundingBox()];
  assert.ok(match.y > panel.y && match.y < panel.y + panel.height);
  assert.equal(await page.locator(".now").innerText(), before);
});
