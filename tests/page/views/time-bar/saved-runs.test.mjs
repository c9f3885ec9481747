// The time bar's way back to a saved run.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { headless } from "../../support/headless.mjs";
import { misplaced } from "../../support/layout.mjs";
import { go, opens, pause, settled, watchFailure } from "../../support/reading.mjs";

const lab = laboratory();

test("after each system's famous failure, no control is covered in any view", async (t) => {
  const { course } = await headless();
  const { page } = await lab.visit(t, { calm: true });
  const covered = [];
  for (const { id } of course().playgrounds) {
    await go(page, `#${id}`);
    await opens(page, id);
    await settled(page);
    if ((await page.locator("netsplit-famous-failures .famous-failure").count()) === 0) continue;
    await watchFailure(page);
    await page.locator(".kept > button").waitFor();
    await pause(page);
    // The zoom's buttons appear in a long run.
    await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(30_000_000));
    for (const view of await page.evaluate(() => document.querySelector("netsplit-lab").app.run.views)) {
      await page.evaluate((view) => document.querySelector("netsplit-lab").app.look.setView(view), view);
      await settled(page);
      const faults = (await misplaced(page)).filter((fault) => /lies under|cannot be reached/.test(fault));
      covered.push(...faults.map((fault) => `${id}, ${view}: ${fault}`));
    }
  }
  assert.deepEqual(covered, []);
});
