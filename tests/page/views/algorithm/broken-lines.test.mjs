// Breaking and restoring a line of the algorithm, and what a lesson keeps to itself.
import assert from "node:assert/strict";
import { test } from "node:test";
import { breakRule, cardLink, cardOf, cardText, lineOf, litLines, pinLineOf, restoreRule } from "../../support/algorithm.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { headless } from "../../support/headless.mjs";
import { cursor, cursorWhere, settled } from "../../support/reading.mjs";

const lab = laboratory();

const read = (page, call) => page.evaluate((call) => document.querySelector("netsplit-lab").app.lab[call](), call);

test("a broken line repeats the run up to the same moment, its violation points back at it, and Restore undoes it", async (t) => {
  const visit = await lab.visit(t, { path: "?tab=algorithm#raft/play?show=stale", size: sizes.laptop, calm: true });
  const { page } = visit;
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.run.playing);
  await settled(page);
  const [{ at_us }, fingerprint] = [await read(page, "cursor"), await read(page, "fingerprint")];

  await breakRule(page, "no_up_to_date_check");
  assert.equal((await read(page, "cursor")).at_us, at_us);
  assert.equal(await lineOf(page, "log_behind").locator("del").innerText(), "refuse if the candidate's log is behind its own");
  await page.locator("netsplit-caption.violated").waitFor();
  assert.deepEqual(await litLines(page), ["log_behind"]);
  assert.match(
    await cardText(page),
    /Yes, but it supports the candidate\.\s+The right line would have decided otherwise at S2, S4 and S5\./,
  );
  await visit.assertAccessible();

  const { event } = await cursor(page);
  await cardLink(page, "Go to the first mistake").click();
  await cursorWhere(page, (at) => at.event < event);
  await cardOf(page)
    .getByText(/^S2: is entry\s4/)
    .waitFor();
  await cardLink(page, "In Rust").click();
  assert.equal((await page.locator(".rust-code ins").innerText()).trim(), "return true;");

  await page.evaluate((at_us) => document.querySelector("netsplit-lab").app.time.seekTime(at_us), at_us);
  await restoreRule(page, "no_up_to_date_check");
  assert.equal(await read(page, "fingerprint"), fingerprint);
});

test("Show what goes wrong plays the rule's scenario to its violation, and Checks leads back to the line", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=algorithm#raft/play", calm: true });
  await breakRule(page, "even_majority");
  await cardLink(page, "Show what goes wrong").click();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.run.playing);
  await settled(page);
  assert.equal((await read(page, "scenario")).id, "raft/even-majority");
  assert.deepEqual(await litLines(page), ["win"]);

  await page.getByRole("tab", { name: "Checks" }).click();
  await page.getByRole("button", { name: "Show the broken line" }).first().click();
  await cardOf(page).getByText("is 2 of 4 a majority? No, but it becomes the leader.").waitFor();
});

test("a broken rule's chip leads to its line, also to a folded one, and a rule without effect says so", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=algorithm#raft/play", calm: true });
  await breakRule(page, "joint_as_union");
  await page.getByRole("button", { name: "Close the details" }).click();
  await page.getByRole("button", { name: /^Broken rule: .*Show the line$/ }).click();
  await lineOf(page, "joint").and(page.locator("[aria-selected=true]")).waitFor();
  assert.match(await page.locator(".algorithm-notice").innerText(), /no effect/);
});

test("an open prediction is not given away", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=algorithm#raft/even-majority", calm: true });
  await pinLineOf(page, "even_majority");
  assert.deepEqual(await cardOf(page).locator(".algorithm-links button").allInnerTexts(), ["In Rust", "Restore", ""]);
  await pinLineOf(page, "no_self_vote");
  assert.equal(await cardLink(page, "Next use").count(), 0);
  await cardLink(page, "Break this line").click();
  assert.doesNotMatch(await page.getByRole("menu").innerText(), /violate|progress/);
});

test("with hidden answers, no line is lit", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=algorithm&answers=0#raft/own-write-missing", calm: true });
  await page.keyboard.press("Shift+ArrowRight");
  await lineOf(page, "win").click();
  await cardOf(page).getByText("The answers are hidden.").waitFor();
  assert.deepEqual(await litLines(page), []);
});

test("every broken rule of every playground has a line", async () => {
  const { Lab, course, unwrap } = await headless();
  for (const { id } of course().playgrounds.filter(({ system }) => system !== "own")) {
    const run = unwrap(Lab.open({ scenario: id }));
    const { handlers, folded } = run.algorithm();
    const offered = [...handlers, ...folded]
      .flatMap(({ lines }) => lines)
      .flatMap(({ broken }) => broken.map(({ mutant }) => mutant));
    const missing = run.rules().mutants.filter((mutant) => !offered.includes(mutant.id));
    assert.deepEqual(missing, [], id);
  }
});
