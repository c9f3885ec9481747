// Rows keep their height in a short window, and their surplus stays reachable.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { boxOf, reachPrediction, settled, switchUnderMore } from "../support/reading.mjs";

const lab = laboratory();

const STORM = { path: "#rpc/metastable", calm: true };

const box = (page, selector) => boxOf(page.locator(selector));

test("surplus actions go under More until there is room again", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft", calm: true, size: { width: 768, height: 650 } });
  await page.getByRole("button", { name: "Details", exact: true }).click();
  const more = page.getByRole("button", { name: "More", exact: true });
  await settled(page);
  const before = await box(page, "#stage");
  const split = page.getByRole("button", { name: "Write", exact: true });
  assert.ok(await split.isHidden());
  await more.press("Enter");
  await page.getByRole("menuitem", { name: "Servers…" }).press("Enter");
  await page.keyboard.press("Escape");
  await page.locator("netsplit-actions :focus").waitFor();
  assert.deepEqual(await box(page, "#stage"), before);
  await page.setViewportSize(sizes.wide);
  await split.waitFor();
});

test("wide switches become selects until there is room again", async (t) => {
  const { page } = await lab.visit(t, { ...STORM, size: { width: 1024, height: 650 } });
  const before = await box(page, "#stage");
  await switchUnderMore(page, "Retry budget", "on");
  const budget = page.getByRole("combobox", { name: "Retry budget" });
  await budget.focus();
  await budget.selectOption("off");
  await settled(page);
  assert.deepEqual(await box(page, "#stage"), before);
  await page.setViewportSize(sizes.wide);
  const off = page.getByRole("radiogroup", { name: "Retry budget" }).getByRole("radio", { name: "off", checked: true });
  await off.and(page.locator(":focus")).waitFor();
});

test("setup, prediction and the step's button stand in this order above the time bar", async (t) => {
  const { page } = await lab.visit(t, { path: "#pbft/silent-primary", calm: true, locale: "de-DE" });
  await reachPrediction(page);
  for (const size of [sizes.laptop, { width: 960, height: 540 }, sizes.tablet, sizes.phone]) {
    await page.setViewportSize(size);
    await settled(page);
    const parts = [".story-head > p", ".story-guess", "netsplit-story [data-key=step]", "netsplit-time"];
    const [setup, guess, step, time] = await Promise.all(parts.map((each) => box(page, each)));
    // After the first step, a strip gives the room of the setup to the picture.
    assert.equal(setup.height > 0, size.width >= 960);
    assert.ok(guess.height > 0 && setup.bottom <= guess.top, `setup at ${size.width}`);
    assert.ok(guess.bottom <= step.top || guess.right <= step.left, `answers at ${size.width}`);
    assert.ok(step.bottom <= time.top, `button at ${size.width}`);
  }
});
