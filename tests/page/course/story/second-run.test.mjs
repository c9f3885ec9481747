// A lesson's second run, and a partition of the reader's in place of a planned one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hurry, main, playToNext } from "../../support/course.mjs";
import { playToEnding } from "../../support/drag.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { caption, settled } from "../../support/reading.mjs";

const lab = laboratory();

/** Presses the main button until it starts the second run. */
async function finishFirstRun(page) {
  while (!(await page.locator("button.fix").isVisible())) {
    await main(page).click();
    await hurry(page);
    await settled(page);
  }
}

test("the second run says what changed, and starts shortly before that", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/minority-partition", calm: true });
  await finishFirstRun(page);
  // The run stays where it would begin to play.
  await page.evaluate(() => Object.assign(document.querySelector("netsplit-lab").app.time, { playUntilStep() {} }));
  await page.locator("button.fix").click();
  await page.locator(".caption-text", { hasText: "This time the partition heals" }).waitFor();
  await page.locator("netsplit-story").getByText("This time the partition heals").waitFor();
  assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor().at_us), 1_375_000);
});

test("a phone's explanation keeps the way on in sight", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/pause-unfenced", calm: true, size: sizes.phone });
  await playToEnding(page);
  await page.getByRole("button", { name: "What happened" }).click();
  const [story, button] = [await page.locator("netsplit-story").boundingBox(), await page.locator("button.fix").boundingBox()];
  assert.ok(button.y > 0 && button.y + button.height <= story.y + story.height);
});

test("a cure's chip has only its verdict, and Checks still lists the checks that fail", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/pause-unfenced", calm: true });
  await finishFirstRun(page);
  const measured = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.story().ending.measured);
  assert.equal(await caption(page), measured);
  await playToNext(page);
  assert.equal(await page.locator(".kept button").count(), 0);
  const chip = page.locator("netsplit-views .chip");
  assert.doesNotMatch(await chip.innerText(), /checks failed/);
  await chip.click();
  await page.locator("netsplit-properties li.violated").waitFor();
});

test("the reader's own split replaces the one that the plan would add", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/even-majority", calm: true });
  await page.getByRole("button", { name: "Partition…" }).click();
  for (const node of [1, 3]) await page.locator(`netsplit-cut-bar [data-key=side${node}]`).click();
  await page.getByRole("button", { name: "Apply" }).click();
  await settled(page);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await settled(page);
  const links = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.links());
  const cut = links.filter(({ cut, from, to }) => cut && from < to).map(({ from, to }) => `S${from + 1} S${to + 1}`);
  assert.deepEqual(cut.sort(), ["S1 S2", "S1 S3", "S2 S4", "S3 S4"]);
  await page.getByText("Two halves share no server").waitFor();
});
