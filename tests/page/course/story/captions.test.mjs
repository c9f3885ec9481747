// A lesson's own captions.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { caption, go, opens, settled } from "../../support/reading.mjs";

const lab = laboratory();

test("a lesson opens with its own caption, also if the previous run is saved", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/holder-crash", calm: true });
  await page.locator(".steps button.primary").click();
  await settled(page);
  await go(page, "#rpc/reply-lost");
  await opens(page, "rpc/reply-lost");
  await settled(page);
  const { written, saved } = await page.evaluate(() => {
    const { lab, runs } = document.querySelector("netsplit-lab").app;
    return { written: lab.story().caption, saved: runs.saved.length };
  });
  assert.equal(saved, 1);
  assert.equal(await caption(page), written);
});
