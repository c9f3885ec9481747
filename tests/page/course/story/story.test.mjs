// How the story leads through a scenario: something to press until its question is answered, and then the answer and where to go on.
import assert from "node:assert/strict";
import { test } from "node:test";
import { restoreRule } from "../../support/algorithm.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { caption, cursor, cursorWhere, pressAction, settled } from "../../support/reading.mjs";

const lab = laboratory();

const filled = (page) => page.locator("button.primary").filter({ visible: true });

test("a variant opens paused, whether its first step is to watch or to act", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/ack-before-fsync" });
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing), false);
  assert.equal(await filled(page).innerText(), "Play to the next step");
  await page.evaluate(() => void (location.hash = "#raft/asymmetric-partition"));
  await page.getByRole("button", { name: "Block the followers' messages to the leader" }).waitFor();
  await page.locator(":root[data-lab=ready]").waitFor();
  assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing), false);
});

test("what has done a step is told, though the story leaves it out", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/pre-vote-hides-term", calm: true });
  for (let step = 1; step <= 3; step++) {
    await filled(page).click();
    await settled(page);
    await page
      .locator(".steps li.done")
      .nth(step - 1)
      .waitFor({ state: "attached" });
  }
  assert.match(await caption(page), /^S[12] .*rejects S[12]'s pre-vote.*\.$/);
});

test("a step's action is offered once; until the step is met, one can play on, and undo it", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/minority-partition", calm: true });
  await page.getByLabel("Speed").selectOption({ index: 1 });
  await filled(page).click();
  await page.getByRole("button", { name: "Stop", exact: true }).click();
  await page.getByRole("button", { name: "Play to the next step" }).waitFor();
  assert.equal(await page.locator(".steps li.done").count(), 0);
  assert.equal(await page.getByRole("button", { name: "Cut off S1, S2 and client 1" }).count(), 0);
  await page.getByRole("button", { name: "Undo", exact: true }).click();
  await page.getByRole("button", { name: "Cut off S1, S2 and client 1" }).waitFor();
});

test("after the last step there is something to press until the question is answered", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/raft-semaphore", calm: true });
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  for (let pressed = 0; await filled(page).count(); pressed++) {
    assert.ok(pressed < 12, "it comes to an end");
    await filled(page).click();
    await settled(page);
  }
  await page.getByRole("heading", { name: "What happened" }).waitFor();
  assert.equal(await page.locator(".steps li:not(.done)").count(), 0);
});

test("while it plays, the caption says who takes over, and stays with it until the ending", async (t) => {
  const { page } = await lab.visit(t);
  const captions = await page.locator("netsplit-caption").evaluateHandle((element) => {
    const seen = new Set();
    const note = () => seen.add(element.querySelector(".caption-text").textContent);
    new MutationObserver(note).observe(element, { subtree: true, childList: true, characterData: true });
    return seen;
  });
  await filled(page).click();
  await page.locator(".caption-text", { hasText: "The newest leader has every acknowledged write." }).waitFor();
  assert.match(await captions.evaluate((seen) => [...seen].at(-2)), /becomes leader of term\s[2-9]/);
});

test("who takes over is said also where the next commit comes within the same frame", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/raft-leader-crash", calm: true });
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  // The step's button would stop with a caption of the lesson's own.
  await page.evaluate(async () => {
    const { actions, caption, time } = document.querySelector("netsplit-lab").app;
    await actions.act({ crash: 2 });
    caption.say("");
    const follow = caption.follow.bind(caption);
    window.said = [];
    caption.follow = (cued) => said.push(cued.caption?.text ?? "") && follow(cued);
    time.play();
  });
  await page.waitForFunction(() => said.some((text) => /becomes leader of term\s2/.test(text)));
});

test("whoever has a dialog before them misses nothing: the run stands still, and goes on if it played", async (t) => {
  const { page } = await lab.visit(t);
  const plays = () => page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing);
  for (const name of ["Send a request…", "Display", "Share", "Help", "Course"]) {
    if (name.endsWith("…")) await pressAction(page, name);
    else await page.getByRole("button", { name, exact: true }).click();
    await page.locator("dialog[open]").waitFor();
    assert.equal(await plays(), false, name);
    await page.keyboard.press("Escape");
    await page.locator("dialog").waitFor({ state: "detached" });
    await page.waitForFunction(() => document.querySelector("netsplit-lab").app.run.playing);
  }
  // What pauses by itself does so, too; and what stood still stays so.
  await page.getByRole("button", { name: "Why?" }).click();
  await page.getByRole("button", { name: "Its cause" }).click();
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  await page.getByRole("button", { name: "Help" }).click();
  await page.locator("dialog[open]").waitFor();
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  assert.equal(await plays(), false);
});

test("the ending keeps the focus after rewinding, and has one thing to press", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/no-self-vote", calm: true, size: sizes.phone });
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  const end = page.locator("netsplit-story :is(h3, .told)", { hasText: "What happened" }).filter({ visible: true });
  for (let pressed = 0; !(await end.count()); pressed++) {
    assert.ok(pressed < 8, "it comes to an end");
    await filled(page).focus();
    await page.keyboard.press("Enter");
    await settled(page);
  }
  assert.ok(await end.evaluate((element) => element === document.activeElement), "the focus is on it");
  const { event } = await cursor(page);
  await page.keyboard.press("ArrowLeft");
  await cursorWhere(page, (at) => at.event < event);
  await settled(page);
  assert.ok(await end.evaluate((element) => element === document.activeElement), "the focus stays on it");
  assert.deepEqual(await filled(page).allInnerTexts(), ["What happened"]);
});

test("a story whose broken rule was put right comes to its end and tells what the checks say", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=algorithm#raft/count-dup-votes", calm: true });
  await restoreRule(page, "count_dup_votes");
  await page.getByText("You changed the rules of this run.").waitFor();
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  for (let n = 1; n <= 2; n++) {
    await filled(page).click();
    await settled(page);
    await page
      .locator(".steps li.done")
      .nth(n - 1)
      .waitFor({ state: "attached" });
  }
  await page.getByRole("heading", { name: "What happened" }).waitFor();
  const told = await page.locator("netsplit-story").innerText();
  assert.match(told, /No check failed in this run\./);
  assert.doesNotMatch(told, /became leader in the same term as S3/);
});
