// The lesson in which the reader is the lying primary, on its suggested path and off it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { settled } from "../support/reading.mjs";

const lab = laboratory();

const [A, B] = [/^The truth/, /^Another request/];
const open = async (t) => (await lab.visit(t, { path: "#pbft/you-are-the-traitor", calm: true })).page;
const button = (page, name) => page.getByRole("button", { name, exact: true });
const ended = (page) => settled(page).then(() => page.getByRole("heading", { name: "What happened" }).waitFor());
const sameOrder = (page) =>
  page.evaluate(() => {
    const verdicts = document.querySelector("netsplit-lab").app.lab.verdicts();
    return verdicts.find(({ property }) => property === "same-order").status;
  });

/** Answers the turn with this subject: one choice each for R1, R2 and R3. */
async function tell(page, subject, choices) {
  const form = page.getByRole("form", { name: /^Your turn/ });
  await settled(page);
  await form.getByText(subject).waitFor();
  for (const [n, name] of choices.entries()) await form.getByRole("radiogroup").nth(n).getByRole("radio", { name }).check();
  await button(page, "Send and continue").click();
}

test("each ending describes the reader's own lie, and offers another try", async (t) => {
  const page = await open(t);
  const attempt = async (choices, summary) => {
    await tell(page, "PRE-PREPARE", choices);
    await tell(page, "COMMIT", choices);
    await ended(page);
    await page.getByText(summary).first().waitFor();
    return page.getByText("Keep replicas waiting").first().isVisible();
  };
  assert.equal(await attempt([A, A, A], "You told no lie"), false);
  await button(page, "Try another lie").click();
  assert.equal(await attempt([A, B, B], "0 replicas executed A, and 2 executed B"), true);
});

test("the time bar's legend shows the primary in the color of its band", async (t) => {
  const page = await open(t);
  await settled(page);
  const fill = (selector) => page.locator(selector).evaluate((shape) => getComputedStyle(shape).fill);
  assert.equal(await fill("netsplit-zoom li .epoch"), await fill(".scrubber .epoch"));
});

test("the form suggests the step's lie, so that its main button alone splits the replicas with a quorum of 2", async (t) => {
  const page = await open(t);
  for (const expected of ["holds", "violated"]) {
    if (expected === "violated") await button(page, "Try again with a quorum of 2").click();
    for (const subject of ["PRE-PREPARE", "COMMIT"]) await tell(page, subject, []);
    await ended(page);
    await page.getByText("Your proposals: A, A, B. Your COMMITs: A, A, B.").first().waitFor();
    assert.equal(await sameOrder(page), expected);
  }
});
