// Picking two items of a view to compare them, by pointer and by keyboard.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { centerOf, go, opens, selected, twin, until } from "../../support/reading.mjs";

const lab = laboratory();

/** Opens a run in which S1 has sent to S2, and S2 to S3. */
async function fourEvents(t) {
  const visit = await lab.visit(t, { calm: true });
  const { page } = visit;
  await go(page, "#clock/vectors-tell");
  await opens(page, "clock/vectors-tell");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(400_000));
  const events = page.locator("netsplit-stage [role=option][id*=pick_]");
  await events.nth(3).waitFor();
  return { visit, page, events };
}

const says = (page, wanted) =>
  until(
    page,
    () => twin(page),
    (texts) => texts.some((text) => wanted.test(text)),
  );

test("two clicks compare two events, a third starts again, and the URL keeps the pair", async (t) => {
  const { visit, page, events } = await fourEvents(t);
  const click = async (n) => {
    const { x, y } = await centerOf(events.nth(n));
    await page.mouse.click(x, y);
  };
  await click(3);
  await says(page, /^A: S3 .*Select a second event/);
  await click(0);
  await says(page, /^B: S1 .* B before A\./);
  assert.equal(await selected(page).count(), 2);
  await page.waitForURL(/select=pick:[^,]+,pick:/);
  await visit.assertAccessible();
  await click(1);
  await says(page, /^A: S2 .*Select a second event/);
});

test("Enter picks the event that the keyboard is on, and Escape returns to the default pair", async (t) => {
  const { page } = await fourEvents(t);
  await page.locator("netsplit-stage [role=listbox]").focus();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.look.select("node:2"));
  for (const key of ["ArrowDown", "Enter", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  await says(page, /^B: S2 .*receives.* A: S1, event 1.* A before B\./);
  await page.keyboard.press("Escape");
  await says(page, /^B: S3 /);
  assert.equal(await selected(page).count(), 0);
});
