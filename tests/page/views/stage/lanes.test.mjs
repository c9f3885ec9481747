// Selecting in the lane view.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { settled } from "../../support/reading.mjs";

const lab = laboratory();

test("a click on a band, or beside an arrow, selects its event or message", async (t) => {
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
    await page.locator("netsplit-inspect").getByRole("button", { name: "Go to that event" }).waitFor();
  }

  // Virginia's last band begins when Bob's booking replaces Ann's.
  const band = await page.locator("#stage").evaluate((stage) => {
    const { id } = stage.targets().findLast(({ id }) => id.startsWith("item:band-0-"));
    document.querySelector("netsplit-lab").app.look.select(id);
    return id;
  });
  await settled(page);
  await page.getByRole("button", { name: "Go to that event" }).click();
  await settled(page);
  const event = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.recentEvents("everything", 1)[0]);
  assert.equal(`item:band-0-0-${event.at_us}@${event.id}`, band);
  await page.locator("netsplit-inspect").getByText(event.text).waitFor();
});
