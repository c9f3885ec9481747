// A walkthrough's buttons and keys. The native tests check its stops and their pictures.
import assert from "node:assert/strict";
import { test } from "node:test";
import { finished, follow, openId } from "../../support/course.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { settled, unfoldBoard } from "../../support/reading.mjs";

const lab = laboratory();

const LOCK = "lock/step-by-step";

const button = (page, name) => page.getByRole("button", { name, exact: true });
const place = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.walk.place);
const cursor = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor());
const plain = (text) => text.replaceAll(/\s+/g, " ").replaceAll("\u2060", "");

/** Asserts that the run rests at the stop with this number, and that its text is shown once and read out. */
async function assertAt(page, n) {
  await settled(page);
  const { stop, text, stops_us } = await place(page);
  assert.equal(stop + 1, n);
  assert.equal(plain(await page.locator(".walk-text").innerText()), plain(text));
  assert.equal(await page.locator("netsplit-walkthrough [role=status]").textContent(), `${n} of ${stops_us.length}: ${text}`);
  assert.equal(await page.locator("netsplit-caption:visible, netsplit-time:visible, #stage-callout").count(), 0);
}

async function choose(page, n) {
  await page.locator(".walk-place").click();
  await page.getByRole("menuitem", { name: new RegExp(`^${n}\\. `) }).click();
  await assertAt(page, n);
}

test("a newcomer walks through Raft with four controls or the keys, and arrives at a lesson", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/acknowledged-write" });
  const { page } = visit;
  await follow(page, page.getByRole("link", { name: "How it works" }));
  await assertAt(page, 1);
  assert.equal(await page.locator(":is(main, .walk-bar) :is(button, a, input, select):visible").count(), 4);
  const size = await page.locator("#stage").boundingBox();
  await button(page, "Next").focus();
  for (const [key, n] of Object.entries({ ArrowRight: 2, PageDown: 3, Enter: 4, ArrowLeft: 3, PageUp: 2, Home: 1 })) {
    await page.keyboard.press(key);
    await assertAt(page, n);
    assert.deepEqual(await page.locator("#stage").boundingBox(), size);
  }
  await visit.assertAccessible();

  const last = (await place(page)).stops_us.length;
  await choose(page, last - 1);
  assert.deepEqual(await finished(page), []);
  await button(page, "Next").click();
  await assertAt(page, last);
  assert.deepEqual(await finished(page), [await openId(page)]);
  assert.match(await page.getByRole("link", { name: "Next lesson" }).getAttribute("href"), /#raft\/acknowledged-write$/);
  await button(page, "Summary").click();
  await page.getByRole("dialog").getByText("Sources").waitFor();
});

test("Break it here opens the board at the same moment, survives a reload, and leads back", async (t) => {
  const visit = await lab.visit(t, { path: `#${LOCK}` });
  const { page } = visit;
  await choose(page, 7);
  const before = await cursor(page);
  await button(page, "Break it here").click();
  await unfoldBoard(page);
  await page.locator(".board-switches button").first().waitFor();
  await settled(page);
  const { event, at_us, playing } = await cursor(page);
  assert.deepEqual({ event, at_us, playing }, { event: before.event, at_us: before.at_us, playing: false });
  assert.notEqual(await page.evaluate(() => document.activeElement.localName), "body");
  await visit.assertAccessible();
  await page.locator("netsplit-board .board-switches button").first().click();
  assert.equal((await cursor(page)).playing, true);
  await page.reload();
  await button(page, "Return to stop 7").click();
  await assertAt(page, 7);
  assert.equal((await cursor(page)).speed, before.speed);

  // An action in the picture does the same.
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ crash: 0 }));
  await page.locator("netsplit-playground").getByRole("button", { name: "Return to stop 7" }).waitFor();
  await page.keyboard.press("PageDown");
  await assertAt(page, 7);
  assert.deepEqual(await finished(page), []);
});

test("a run with another plan has the lab's controls, and a way back", async (t) => {
  const { page } = await lab.visit(t, { path: `#${LOCK}` });
  await page.evaluate(() => {
    const { runs, lab } = document.querySelector("netsplit-lab").app;
    runs.openBeside({ scenario: lab.scenario().id, plan: { ...lab.plan(), seed: 99 } });
  });
  await page.locator(".walk-text").getByText("This run has left the walkthrough").waitFor();
  assert.ok(await page.locator("netsplit-time").isVisible());
  await button(page, "Return to stop 1").click();
  await assertAt(page, 1);
});

test("an embed on a phone waits at the first stop, and can be broken", async (t) => {
  const visit = await lab.visit(t, { path: `embed.html?picture=none#${LOCK}`, size: sizes.phone, touch: true, started: false });
  const { page } = visit;
  await page.getByRole("button", { name: /Play/ }).first().tap();
  await button(page, "Next").waitFor();
  await assertAt(page, 1);
  await choose(page, 12);
  await button(page, "Back").tap();
  await assertAt(page, 11);
  assert.deepEqual(await misplaced(page), []);
  await visit.assertAccessible();
  await button(page, "Break it here").tap();
  await button(page, "Faults").waitFor();
  await button(page, "Return to stop 11").tap();
  await assertAt(page, 11);
});
