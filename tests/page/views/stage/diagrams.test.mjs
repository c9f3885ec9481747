import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { boxOf, placeOf, pressAction, twin, unfoldBoard, until } from "../../support/reading.mjs";

const lab = laboratory();

/**
 * Opens a playground in its cluster view.
 * @param {import("node:test").TestContext} t
 * @param {string} system
 */
async function openDiagram(t, system) {
  const { page } = await lab.visit(t, { path: `#${system}/play`, size: sizes.laptop, calm: true });
  await page.getByRole("tab", { name: "Cluster" }).click();
  return page;
}

test("a line between two tiers cuts them apart, and a card can be dragged", async (t) => {
  const page = await openDiagram(t, "commit");
  const coordinator = await placeOf(page, /^C:/);
  const participant = await placeOf(page, /^P1:/);
  await page.mouse.click(coordinator.x, coordinator.y);
  await page.mouse.down();
  await page.mouse.move(coordinator.x, coordinator.y + 80, { steps: 3 });
  await page.mouse.up();
  await until(
    page,
    () => placeOf(page, /^C:/),
    ({ y }) => Math.abs(y - coordinator.y - 80) < 3,
  );

  const x = (coordinator.x + participant.x) / 2;
  await page.mouse.move(x, participant.y - 40);
  await page.mouse.down();
  await page.mouse.move(x, participant.y + 200, { steps: 3 });
  await page.mouse.up();
  const unreachable = () =>
    page.evaluate(() => {
      const links = document.querySelector("netsplit-lab").app.lab.links();
      return links.filter((link) => link.cut && link.from === 0).map((link) => link.to);
    });
  assert.deepEqual(await until(page, unreachable, (nodes) => nodes.length > 0), [1, 2, 3]);

  await pressAction(page, "Partition…");
  const editor = page.locator("netsplit-cut-bar");
  await editor.getByRole("button", { name: /^Participants \(3\)\s*both sides/ }).waitFor();
  await editor.getByRole("button", { name: /^P1/ }).click();
  await editor.getByRole("button", { name: /^Participants \(3\)\s*side B/ }).waitFor();
});

test("the router's checkers change sides and crash as one group", async (t) => {
  const page = await openDiagram(t, "router");
  await page.setViewportSize({ width: 1280, height: 650 });
  await unfoldBoard(page);
  assert.match(await page.locator(".play-controls").innerText(), /Oregon.*Virginia.*Ireland.*Tokyo/s, "the diagram's order");
  await pressAction(page, "Partition…");
  const editor = page.locator("netsplit-cut-bar");
  await editor.getByRole("button", { name: /checkers \(16\)\s*side B/i }).waitFor();
  assert.ok((await editor.locator(".switch").count()) <= 10);
  const stage = await boxOf(page.locator("#stage"));
  assert.ok((await boxOf(editor.locator(".switches"))).y >= stage.y + stage.height, "no switch covers the picture");
  const { x, y } = await placeOf(page, /^checker/i);
  await page.mouse.click(x, y);
  await editor.getByRole("button", { name: /checkers \(16\)\s*side A/i }).waitFor();
  await editor.getByRole("button", { name: "Each node" }).click();
  await editor.getByRole("button", { name: /^checker Tokyo 2\s*side A/i }).waitFor();
  await editor.getByRole("button", { name: "Cancel" }).click();

  await page.mouse.click(x, y, { button: "right" });
  await page.getByRole("menuitem", { name: "Crash (16)" }).click();
  await until(
    page,
    () => twin(page),
    (texts) => texts.filter((text) => /^checker.*crashed/i.test(text)).length === 16,
  );
});
