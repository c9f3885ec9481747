// A walkthrough's buttons and keys. The native tests check its stops and their pictures.
import assert from "node:assert/strict";
import { test } from "node:test";
import { finished, follow, openId } from "../support/course.mjs";
import { laboratory, sizes } from "../support/harness.mjs";
import { misplaced } from "../support/layout.mjs";
import { settled } from "../support/reading.mjs";

const lab = laboratory();

const RAFT = "raft/how-it-works";

const button = (page, name) => page.locator("netsplit-walkthrough").getByRole("button", { name, exact: true });
const place = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.walk.place);

/** Asserts that the run rests at the stop with this number, and that a screen reader is told so. */
async function assertAt(page, n) {
  await settled(page);
  const { stop, text, stops_us } = await place(page);
  assert.equal(stop + 1, n);
  assert.match(
    await page.locator("netsplit-walkthrough [role=status]").textContent(),
    new RegExp(`^${n} of ${stops_us.length}: `),
  );
  assert.equal(await page.locator("netsplit-caption [role=status]").textContent(), text);
}

test("a newcomer walks from the opening page through Raft, breaks it, returns, and arrives at the first lesson", async (t) => {
  const visit = await lab.visit(t, { path: "" });
  const { page } = visit;
  await follow(page, page.getByRole("link", { name: "New to Raft?" }));
  await assertAt(page, 1);
  for (const n of [2, 3, 4, 5]) {
    await page.keyboard.press("PageDown");
    await assertAt(page, n);
  }
  await page.keyboard.press("PageUp");
  await assertAt(page, 4);
  await visit.assertAccessible();

  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ crash: 0 }));
  await page.getByText("This run has left the walkthrough").waitFor();
  await button(page, "Return to stop 4").click();
  await assertAt(page, 4);
  await button(page, "Next").click();
  await assertAt(page, 5);

  await page.evaluate(() => {
    const { runs, lab } = document.querySelector("netsplit-lab").app;
    runs.openBeside({ scenario: lab.scenario().id, plan: { ...lab.plan(), mutants: ["fig8"] } });
  });
  await button(page, "Return to stop 1").waitFor();
  await page.keyboard.press("PageDown");
  await assertAt(page, 1);

  await page.locator(".walk-stops button").nth(-2).click();
  assert.deepEqual(await finished(page), []);
  await button(page, "Next").click();
  await assertAt(page, 20);
  assert.deepEqual(await finished(page), [RAFT]);
  assert.match(await page.getByRole("link", { name: "Next lesson" }).getAttribute("href"), /#raft\/write-at-risk$/);
  await follow(page, page.getByRole("link", { name: "Open the playground" }));
  assert.notEqual(await page.evaluate(() => document.activeElement.localName), "body");
  await follow(page, page.getByRole("link", { name: "How it works" }));
  assert.equal(await openId(page), RAFT);
});

test("an embed on a phone waits at the first stop, and unfolds the list of stops", async (t) => {
  const visit = await lab.visit(t, { path: `embed.html?picture=none#${RAFT}`, size: sizes.phone, touch: true, started: false });
  const { page } = visit;
  await page.getByRole("button", { name: /Play/ }).first().tap();
  await button(page, "Next").waitFor();
  await assertAt(page, 1);
  await page.locator(".walk-place").tap();
  await page.locator(".walk-stops button").nth(11).tap();
  await assertAt(page, 12);
  await button(page, "Back").tap();
  await assertAt(page, 11);
  assert.deepEqual(await misplaced(page), []);
  await visit.assertAccessible();
});
