// Selecting in the lane view.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { settled } from "../support/reading.mjs";

const lab = laboratory();

test("a click on a band, or beside an arrow, selects it and opens Inspect", async (t) => {
  const { page } = await lab.visit(t, { path: "#region/same-seat", calm: true });
  while (!(await page.locator("button.fix").isVisible())) {
    await page.locator(".steps button.primary").click();
    await settled(page);
  }
  for (const kind of ["item:band-", "message:|item:copy-"]) {
    const { id, x, y } = await page.locator("#stage").evaluate((stage, kind) => {
      const area = ({ width, height }) => width * height;
      const [{ id }] = stage
        .targets()
        .filter(({ id }) => new RegExp(`^(${kind})`).test(id))
        .sort((a, b) => (kind.includes("band") ? area(b) - area(a) : b.height - a.height));
      const box = stage.placeOf(id);
      return { id, x: box.x + box.width / 2 + 3, y: box.y + box.height / 2 };
    }, kind);
    await page.mouse.click(x, y);
    await settled(page);
    assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.look.selected), id);
    await page.locator("netsplit-inspect").waitFor();
  }
});
