import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "./harness.mjs";
import { drawn, pause, twin, until } from "./reading.mjs";

const lab = laboratory();

test("take a region down by keyboard on a small screen, and read when its last user left", async (t) => {
  const { page } = await lab.visit(t, { path: "#router/region-down", size: sizes.phone, calm: true });
  await pause(page);
  const list = page.locator("netsplit-stage [role=listbox]");
  const active = () =>
    list.evaluate((list) => document.getElementById(list.getAttribute("aria-activedescendant") ?? "")?.textContent ?? "");
  await list.focus();
  for (let presses = 0; !(await active()).includes("us-east-1"); presses++) {
    assert(presses < 60, "the arrow key reaches Virginia");
    await page.keyboard.press("ArrowDown");
    await drawn(page);
  }
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Crash", exact: true }).press("Enter");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(900e6));
  const said = await until(
    page,
    async () => (await twin(page)).find((text) => text.includes("us-east-1"))?.replaceAll("\u00a0", " ") ?? "",
    (text) => text.includes("gets 0 requests"),
  );
  assert.match(said, /The last user left after 1\d\d s: \d+ s for health checks and \d+ s for DNS caches\. .* 162 s\./);
});
