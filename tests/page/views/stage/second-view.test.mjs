// Two views of one run beside each other, where the window is wide enough.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { placeOf } from "../../support/reading.mjs";

const lab = laboratory();
const wide = { width: 1600, height: 900 };

/** @param shows waits for the second half */
const second = (page, shows) => page.locator(`#stage > [data-beside="${shows}"]`).waitFor();

const halves = (page) =>
  page.locator("netsplit-stage").evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));

test("another view stands beside the first, at the same moment, with the same selection", async (t) => {
  const { page } = await lab.visit(t, { size: wide, calm: true });
  const whole = (await halves(page))[0]?.width ?? 0;
  await page.getByRole("combobox", { name: "Second view" }).selectOption("Log");
  await second(page, "log");
  const [left, right] = await halves(page);
  assert.ok(
    left &&
      right &&
      Math.abs(left.width - whole / 2) <= 1 &&
      right.left >= left.right - 0.5 &&
      right.right <= wide.width &&
      right.height === left.height,
    JSON.stringify([left, right]),
  );

  // A node that is chosen at the left is chosen at the right; the cursor moves both.
  const entries = () => page.locator("[data-beside] [role=option]").allInnerTexts();
  const there = page.getByRole("group", { name: "Second view: Log" });
  await there.locator("[role=option]").first().waitFor({ state: "attached" });
  const before = (await entries()).join();
  const { x, y } = await placeOf(page, /^S2\b/);
  await page.mouse.click(x, y);
  await there.locator("[role=option][aria-selected=true]", { hasText: /^S2\b/ }).waitFor({ state: "attached" });
  await page.locator(".scrubber input").focus();
  for (let n = 0; n < 4; n++) await page.keyboard.press("PageDown");
  await page.waitForFunction(
    (before) => [...document.querySelectorAll("[data-beside] [role=option]")].map((each) => each.innerText).join() !== before,
    before,
  );
});

test("the keyboard walks either half, and what is done in one is done to the run", async (t) => {
  const { page } = await lab.visit(t, { size: wide, calm: true, path: "?view=log&beside=cluster#raft/acknowledged-write" });
  await second(page, "cluster");
  await page.locator("[data-beside] [role=option]").first().waitFor({ state: "attached" });
  await page.locator("[data-beside] [role=listbox]").focus();
  await page.locator("[data-beside] [aria-selected=true]", { hasText: /^S1\b/ }).waitFor({ state: "attached" });
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Crash", exact: true }).click();
  await page.locator("[data-beside] [role=option]", { hasText: /^S1.*crashed/ }).waitFor({ state: "attached" });
});

test("the address keeps it; what comes to the left changes places with it; it ends with none", async (t) => {
  const { page } = await lab.visit(t, { size: sizes.wide, calm: true });
  await page.getByRole("combobox", { name: "Second view" }).selectOption("Space-time");
  await page.locator("[data-beside] netsplit-space-time canvas").waitFor();
  assert.equal(new URL(page.url()).searchParams.get("beside"), "space-time");
  await page.reload();
  await page.locator("[data-beside] netsplit-space-time canvas").waitFor();
  await page.getByRole("tab", { name: "Space-time" }).click();
  await second(page, "cluster");
  await page.locator("#stage > netsplit-space-time canvas").waitFor();
  assert.equal(new URL(page.url()).searchParams.get("beside"), "cluster");
  await page.getByRole("combobox", { name: "Second view" }).selectOption("none");
  await page.locator("[data-beside]").waitFor({ state: "detached" });
  assert.equal(new URL(page.url()).searchParams.get("beside"), null);
});

test("two branches that are compared have the stage; a narrow window has one view, and a wide one again both", async (t) => {
  const { page } = await lab.visit(t, { size: wide, calm: true, path: "?beside=log#raft/acknowledged-write" });
  await second(page, "log");
  for (const key of ["Right", "Right", "Left"]) await page.keyboard.press(`Arrow${key}`);
  await page.locator("button.primary").click();
  await page.locator("netsplit-branches [data-key=compare]").click();
  await page.getByRole("menuitem", { name: "Compare with original" }).click();
  await page.locator("[data-beside]").waitFor({ state: "detached" });
  assert.equal(await page.locator("netsplit-second-view").isVisible(), false);
  await page.getByRole("button", { name: "End the comparison" }).first().click();
  await second(page, "log");
  await page.setViewportSize(sizes.desktop);
  await page.locator("[data-beside]").waitFor({ state: "detached" });
  await page.setViewportSize(wide);
  await second(page, "log");
});

test("another language leaves both views where they are", async (t) => {
  const { page } = await lab.visit(t, { size: wide, calm: true, path: "?beside=log#raft/acknowledged-write" });
  await second(page, "log");
  await page.evaluate(async () => {
    const root = document.querySelector("netsplit-lab");
    await root.app.speak("de");
    root.rebuild();
  });
  await page.getByRole("group", { name: "Zweite Ansicht: Log" }).locator("canvas").waitFor();
  await page.getByRole("combobox", { name: "Zweite Ansicht" }).waitFor();
});
