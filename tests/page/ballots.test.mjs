// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "./harness.mjs";
import { drawn, placeOf, twin, until } from "./reading.mjs";

const lab = laboratory();

/** @param {import("playwright-core").Page} page @param {RegExp} wanted */
const tableSays = (page, wanted) =>
  until(
    page,
    () => twin(page),
    (texts) => texts.some((text) => wanted.test(text)),
  );

test("messages are delivered and dropped by hand above the table of ballots", async (t) => {
  const visit = await lab.visit(t, { path: "#paxos/proposer-crashes", calm: true });
  const { page } = visit;
  const step = page.locator("netsplit-story [data-key=step]");
  await page.getByLabel("Speed").selectOption({ label: "full speed" });
  for (let steps = 0; steps < 4; steps += 1) {
    await step.click();
    await page.waitForFunction(() => !(/** @type {any} */ (document.querySelector("netsplit-lab")).app.run.playing));
    await drawn(page);
  }
  for (const [message, command] of /** @type {const} */ ([
    [/Accept from P2 to A4/, "Drop"],
    [/Accept from P2 to A5/, "Deliver now"],
  ])) {
    const { x, y } = await placeOf(page, message);
    await page.mouse.click(x, y, { button: "right" });
    await page.getByRole("menuitem", { name: command }).click();
    await page.keyboard.press("ArrowRight");
    await drawn(page);
  }
  const texts = await tableSays(page, /Ballot 2 of P2, A4: promised, reported no vote, Accept lost/);
  assert.deepEqual(
    texts.flatMap((text) => /^Accept from P2 to (A\d)/.exec(text)?.[1] ?? []),
    ["A3"],
  );
  assert.ok((await page.locator(".marks text").allTextContents()).includes("Paris is chosen"));
  await visit.assertAccessible();
});
