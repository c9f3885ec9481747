// Every state of the page in three windows: nothing is out of place or faint, and axe finds nothing.
import assert from "node:assert/strict";
import { test } from "node:test";
import { faintControls } from "../support/contrast.mjs";
import { laboratory, sizes } from "../support/harness.mjs";
import { misplaced } from "../support/layout.mjs";
import { drawn } from "../support/reading.mjs";
import { states, violate } from "../support/states.mjs";

const lab = laboratory();

const WINDOWS = [
  { name: "a desktop", size: sizes.desktop, axe: true },
  { name: "a small telephone", size: { width: 320, height: 640 }, touch: true, theme: "dark", axe: true },
  { name: "a desktop with text of 200 %", size: sizes.desktop, text: "200%" },
];

for (const { name, text = "", axe, ...window } of WINDOWS) {
  test(`nothing is out of place in any state: ${name}`, async (t) => {
    const visit = await lab.visit(t, { ...window, calm: true });
    const { page } = visit;
    await page.evaluate((text) => (document.documentElement.style.fontSize = text), text);
    const found = [];
    const look = async (state) => {
      // What follows the size of another element takes a frame more.
      await drawn(page);
      found.push(...(await misplaced(page, window)).map((fault) => `${state}: ${fault}`));
      if (axe) found.push(...(await faintControls(page)).map((fault) => `${state}: ${fault}`));
      if (axe) await visit.assertAccessible().catch((error) => found.push(`${state}: ${error.actual ?? error.message}`));
    };
    for (const state of states) {
      await state.enter(page);
      await look(state.name);
      await state.leave?.(page);
      // Whatever was open: the focus is somewhere, and what has it is there.
      const lost = await page.evaluate(
        () => document.activeElement !== document.body && !document.activeElement?.checkVisibility(),
      );
      if (lost) found.push(`${state.name}: the focus is on something that is gone`);
    }
    await violate(page);
    await look("violation");
    assert.deepEqual(found, []);
  });
}

test("whatever can be pressed looks so, also in a theme that was chosen against the system, and in forced colours", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const paper = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const light = await paper();
  await page.getByRole("button", { name: "Display" }).click();
  await page.getByLabel("Dark").check();
  assert.notEqual(await paper(), light);
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });

  await page.evaluate(() => document.activeElement.blur());
  for (const key of ["Right", "Right", "Left"]) await page.keyboard.press(`Arrow${key}`);
  await page.locator("button.primary").click();
  await page.locator(".branches .branch").nth(1).waitFor();
  // It has a frame, or is underlined, or stands in a row of nothing else.
  const plain = await page.locator("button").evaluateAll((all) =>
    all
      .filter(
        (each) =>
          each.checkVisibility({ visibilityProperty: true }) &&
          each.textContent?.trim() !== "" &&
          !each.closest("nav, netsplit-views, [role=tablist], [role=toolbar]"),
      )
      .filter((each) => {
        const { borderTopColor, textDecorationLine } = getComputedStyle(each);
        return textDecorationLine !== "underline" && /, 0\)$|transparent/.test(borderTopColor);
      })
      .map((each) => each.textContent),
  );
  assert.deepEqual(plain, []);

  await page.emulateMedia({ forcedColors: "active" });
  assert.equal(await page.locator("button.primary").evaluate((button) => getComputedStyle(button).borderTopWidth), "3px");
});
