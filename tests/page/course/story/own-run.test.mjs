// Experiments without a script: free play, broken rules, the search, and how the result is shown.
import assert from "node:assert/strict";
import { test } from "node:test";
import { breakRule, cardLink, pinLineOf, pressUnderCard } from "../../support/algorithm.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";

const lab = laboratory();

const planOf = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan());

test("break a rule in free play, find a failure, and run the same faults with the correct rule", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=algorithm#raft", calm: true });
  await breakRule(page, "no_self_vote");
  await page.locator("netsplit-algorithm :focus").waitFor();
  await page.waitForURL(/#v\d/);
  await page.reload();
  await pinLineOf(page, "no_self_vote");
  await pressUnderCard(page, "Search for a failure");
  assert.equal(await page.getByLabel("Look for").inputValue(), "election-safety");
  await page.getByRole("button", { name: /^Open as a/ }).click();
  await page
    .locator(".evidence dd", { hasText: /becomes leader .* votes \(S\d(, S\d)* and S\d\)/ })
    .nth(1)
    .waitFor();
  const failed = await planOf(page);

  const sign = page.getByRole("button", { name: /^Broken rule: Own vote not recorded/ });
  await sign.click();
  await page.locator(".algorithm-line[data-broken][aria-selected=true]").waitFor();
  await page.getByRole("tab", { name: "Space-time" }).click();
  await page.getByRole("tab", { name: "Events" }).click();
  await sign.click();
  await cardLink(page, "Restore").click();
  await sign.waitFor({ state: "hidden" });
  assert.deepEqual(await planOf(page), { ...failed, mutants: [] });
});

test("playing to a step passes a violation on the way", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/even-majority", calm: true });
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    await app.wasm.useFull();
    // This story waits for a crash that the plan does not have, so its step lasts until the time is up.
    const lesson = `system = "raft"
      steps = [{ text = "Wait for a crash", until = "event world.crashed" }]
      plan = { cluster = { servers = 4 }, end = "2 s" }`;
    app.runs.openBeside({ plan: { ...app.lab.plan(), lesson } });
    return app.time.seekEvent(0).then(() => {
      app.time.setSpeed(5000);
      app.time.playUntilStep(0);
    });
  });
  await page.locator(".caption-text", { hasText: "Step 1 ended without" }).waitFor();
  await page.getByRole("button", { name: /of \d+ checks failed/ }).waitFor();
});

test("the time bar names leaders in one row, and explains its marks on hover", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/fig8", calm: true });
  await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    return app.time.seekTime(app.run.scenario.end_us);
  });
  const labels = page.locator(".scrubber .marks text");
  await labels
    .getByText(/term \d/)
    .first()
    .waitFor();
  assert.equal(await labels.evaluateAll((all) => new Set(all.map((label) => label.getAttribute("y"))).size), 1);
  await page.locator(".scrubber .marks g.violation").first().hover({ force: true });
  await page.locator(".description", { hasText: /^Violated: / }).waitFor();
  for (const size of [{ width: 1440, height: 900 }, sizes.phone]) {
    await page.setViewportSize(size);
    await page.waitForFunction(() => {
      const boxes = [...document.querySelectorAll(".scrubber .marks :is(text, g[transform])")].map((each) =>
        each.getBoundingClientRect(),
      );
      const apart = (a, b) => a.right <= b.left + 0.2 || a.bottom <= b.top;
      return (
        boxes.length > 2 && boxes.every((a) => a.right <= innerWidth && boxes.every((b) => a === b || apart(a, b) || apart(b, a)))
      );
    });
  }
});
