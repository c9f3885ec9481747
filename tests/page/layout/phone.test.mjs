// What has to fit on a telephone held upright, and what may not move there.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { misplaced } from "../support/layout.mjs";
import { boxOf, chooseView, drawn, go, holdAtStep, opens, pressInHeader, pressInTimeBar, settled } from "../support/reading.mjs";

const lab = laboratory();

const box = (page, selector) => boxOf(page.locator(selector).first());

for (const locale of ["en-US", "de-DE"]) {
  test(`the smallest telephone has room for every view, the speed, tabs, actions and a verdict, in ${locale}`, async (t) => {
    const { page } = await lab.visit(t, {
      size: { width: 320, height: 640 },
      touch: true,
      calm: true,
      locale,
      path: "#rpc/reply-lost",
    });
    const fits = async () => assert.deepEqual(await misplaced(page, { touch: true }), []);
    await page.locator("netsplit-views [role=tab]").nth(3).waitFor({ state: "attached" });
    await page.locator(".chip-words", { hasText: /No check failed|verletzt/ }).waitFor({ state: "attached" });
    for (const name of await page.locator("netsplit-views [role=tab]").allTextContents()) {
      await chooseView(page, name);
      await settled(page);
      const list = await box(page, "netsplit-views [role=tablist]");
      const tab = page.getByRole("tab", { name, exact: true, selected: true });
      const { left, right } = await tab.evaluate((element) => element.getBoundingClientRect().toJSON());
      assert.ok(left >= list.left - 0.5 && right <= list.right + 0.5, `${await tab.innerText()}: ${left} to ${right}`);
    }
    const speed = page.locator("netsplit-time select");
    for (const fastest of [false, true]) {
      if (fastest) await speed.selectOption({ index: (await speed.locator("option").count()) - 1 });
      const [is, needs] = await speed.evaluate((select) => {
        const copy = select.cloneNode(true);
        copy.selectedIndex = select.selectedIndex;
        copy.style.cssText = "position: absolute; width: auto; min-width: 0; field-sizing: content";
        select.parentElement?.append(copy);
        const widths = [select, copy].map((each) => each.getBoundingClientRect().width);
        copy.remove();
        return widths;
      });
      assert.ok((is ?? 0) >= (needs ?? Infinity) - 0.5, `the speed is read whole: ${is} of ${needs}`);
    }
    await page.setViewportSize(sizes.phone);
    await go(page, "#rpc/play");
    await opens(page, "rpc/play");
    await pressInHeader(page, "Details");
    const tabs = page.locator("netsplit-panel [role=tab]");
    await tabs.first().waitFor();
    for (const tab of await tabs.all()) {
      await tab.tap();
      const tops = await tabs.evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
      assert.equal(new Set(tops).size, 1, `${await tab.innerText()}: ${tops}`);
    }
    await page.keyboard.press("Escape");
    await page.locator("netsplit-panel").waitFor({ state: "hidden" });
    await page.setViewportSize({ width: 320, height: 640 });

    await go(page, "#raft/leader-crash");
    await opens(page, "raft/leader-crash");
    await page.evaluate(async () => {
      const { app } = document.querySelector("netsplit-lab");
      await app.time.stepBack("story");
      app.actions.act({ cut: { isolate: 0 } });
    });
    await page.locator("netsplit-branches .branch").first().waitFor({ state: "attached" });
    await fits();

    await go(page, "#raft/even-majority");
    await opens(page, "raft/even-majority");
    // Something is done by hand that could be left out.
    await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ clog: { links: [[0, 1]], for_us: 1 } }));
    await speed.selectOption("1000");
    await holdAtStep(page);
    await page.keyboard.press("k");
    await page.locator("netsplit-caption.violated [data-key=shortest]").waitFor();
    const [stage, text, button] = [
      await box(page, "netsplit-stage"),
      await box(page, ".caption-text"),
      await box(page, "netsplit-caption [data-key=shortest]"),
    ];
    assert.ok(
      text.top >= stage.bottom && button.top >= text.bottom,
      `${stage.bottom}, ${text.top} to ${text.bottom}, ${button.top}`,
    );
    assert.ok(stage.height >= 280 && button.right <= 320, `${stage.height}, ${button.right}`);
    await fits();
  });
}

test("a caption of many lines grows over the stage: the actions stay where they are, above the time", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.phone, touch: true, calm: true });
  const before = await Promise.all(["netsplit-stage", "netsplit-actions"].map((selector) => box(page, selector)));
  const text =
    "Election Safety is violated at 3.210 s: S1 and S4 both lead term 2, and whoever asks one of them does not hear of the other.".repeat(
      4,
    );
  await page.evaluate((text) => document.querySelector("netsplit-lab").app.caption.say(text), text);
  await page.locator(".caption-text", { hasText: text }).waitFor();
  const line = await box(page, ".caption-line");
  assert.ok(line.height > 110, `more than three lines: ${line.height}`);
  assert.deepEqual(await Promise.all(["netsplit-stage", "netsplit-actions"].map((selector) => box(page, selector))), before);
  const [actions, time] = [await box(page, "netsplit-actions"), await box(page, "netsplit-time")];
  assert.ok(actions.bottom <= time.top && line.bottom <= actions.top, `${line.bottom}, ${actions.bottom}, ${time.top}`);
});

test("once there are branches, the time bar keeps its height, with Undo in view and the rest in a menu", async (t) => {
  const { page } = await lab.visit(t, { size: { width: 320, height: 640 }, touch: true, calm: true });
  const before = await box(page, "netsplit-time");
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    await app.time.stepBack("story");
    app.actions.act({
      cut: {
        islands: [
          [0, 1],
          [2, 3, 4, 5],
        ],
      },
    });
  });
  await page.getByRole("button", { name: "Undo", exact: true, disabled: false }).waitFor();
  await pressInTimeBar(page, "Zoom in");
  await page.locator(".time-whole").waitFor();
  assert.equal((await box(page, "netsplit-time")).height, before.height);
  assert.deepEqual(await misplaced(page, { touch: true }), []);
  await pressInTimeBar(page, "Branches");
  await page.getByRole("treeitem", { name: /^original/ }).waitFor();
  await page.getByRole("button", { name: "Compare…" }).click();
  await page.getByRole("menuitem", { name: "Compare with original" }).waitFor();
});

test("a verdict is read whole, whatever the stage shows; nothing of the stage or the actions is hidden by it", async (t) => {
  const { page } = await lab.visit(t, { size: sizes.phone, touch: true, calm: true, path: "#lock/raft-keep-alive-alone" });
  await page.locator("netsplit-time select").selectOption({ index: (await page.locator("netsplit-time option").count()) - 1 });
  await page.keyboard.press("k");
  await page.locator("netsplit-caption.violated [data-key=evidence]").waitFor();
  for (const view of ["space-time", "leases"]) {
    await page.evaluate((view) => document.querySelector("netsplit-lab").app.look.setView(view), view);
    await page.locator(`#view-${view}[aria-selected=true]`).waitFor();
    await drawn(page);
    const [stage, text, actions, time] = [
      await box(page, "netsplit-stage"),
      await box(page, ".caption-text"),
      await box(page, "netsplit-actions"),
      await box(page, "netsplit-time"),
    ];
    assert.ok(stage.bottom <= text.top + 0.5, `${view}: ${stage.bottom}, ${text.top}`);
    assert.ok(
      text.bottom <= actions.top && actions.bottom <= time.top + 0.5,
      `${view}: ${text.bottom}, ${JSON.stringify(actions)}, ${time.top}`,
    );
    assert.deepEqual(await misplaced(page, { touch: true }), [], view);
  }
});

test("with text twice as large nothing is out of place, and the stage keeps its height", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/acknowledged-write", size: sizes.phone, touch: true, calm: true });
  await page.evaluate(() => (document.documentElement.style.fontSize = "200%"));
  await page.waitForFunction(() => document.documentElement.scrollWidth === innerWidth);
  assert.deepEqual(await misplaced(page, { touch: true }), []);
  assert.ok((await box(page, "netsplit-stage")).height >= 280);
});

test("the catalogue opens without the telephone's keyboard over it; elsewhere one can type at once", async (t) => {
  for (const touch of [true, false]) {
    const { page } = await lab.visit(t, { size: sizes.phone, touch, calm: true });
    await pressInHeader(page, "Course");
    await page.getByRole("dialog", { name: "Course" }).getByRole("link").first().waitFor();
    assert.equal(await page.evaluate(() => document.activeElement?.matches("input")), !touch);
  }
});

test("on its side, with the panel open, a phone gives the stage the toolbar's width and keeps the tabs in one row", async (t) => {
  const { page } = await lab.visit(t, { size: { width: 740, height: 360 }, touch: true, calm: true });
  await page.getByRole("button", { name: "Details", exact: true }).tap();
  await page.locator("netsplit-actions").waitFor({ state: "hidden" });
  const stage = await box(page, "netsplit-stage");
  assert.ok(stage.width >= 360 && stage.height >= 160, `${stage.width} x ${stage.height}`);
  assert.deepEqual(await misplaced(page, { touch: true }), []);
});
