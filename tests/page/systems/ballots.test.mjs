// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { drawn, placeOf, settled, still, twin, until } from "../support/reading.mjs";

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
  const labels = [];
  for (let steps = 0; steps < 4; steps += 1) {
    await step.click();
    await settled(page);
    labels.push(...(await page.locator(".marks text").allTextContents()));
  }
  assert.ok(labels.includes("Paris is chosen"), "the time bar says so until a flag needs the room");
  for (const [message, command] of /** @type {const} */ ([
    [/Accept from P2 to A4/, "Drop"],
    [/Accept from P2 to A5/, "Deliver now"],
  ])) {
    const { x, y } = await still(page, message);
    await page.mouse.click(x, y, { button: "right" });
    await page.getByRole("menuitem", { name: command }).click();
    await page.getByRole("menu").waitFor({ state: "hidden" });
    await drawn(page);
    await page.keyboard.press("ArrowRight");
    await drawn(page);
  }
  const texts = await tableSays(page, /Ballot 2 of P2, A4: promised, reported no vote, Accept lost/);
  assert.deepEqual(
    texts.flatMap((text) => /^Accept from P2 to (A\d)/.exec(text)?.[1] ?? []),
    ["A3"],
  );
  await visit.assertAccessible();
});

test("Inspect describes a selected cell, and the address reopens it without a complaint", async (t) => {
  const { page } = await lab.visit(t, { path: "#paxos/one-value", calm: true });
  await page.getByLabel("Speed").selectOption({ label: "full speed" });
  await page.locator("netsplit-story [data-key=step]").click();
  await page.locator(".steps li.done").waitFor();
  const { x, y } = await placeOf(page, /Ballot 1 of P1, A2/);
  await page.mouse.click(x, y);
  await page.locator("netsplit-inspect", { hasText: "Ballot 1 of P1, A2: promised" }).waitFor();
  await page.waitForFunction(() => location.search.includes("select=cell"));
  const other = (await lab.visit(t, { path: page.url(), calm: true })).page;
  await other.locator("netsplit-inspect").waitFor();
  assert.equal(await other.getByText("The URL selects").count(), 0);
});
