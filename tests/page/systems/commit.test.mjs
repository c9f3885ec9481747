// Two-phase commit: its lesson, and a transaction from the request form.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { misplaced } from "../support/layout.mjs";
import { pressAction, settled, twin, until } from "../support/reading.mjs";

const lab = laboratory();
const lesson = { calm: true, path: "#commit/coordinator-crashes" };

const button = (within, name) => within.getByRole("button", { name, exact: true });
const stageSays = (page, wanted) =>
  until(
    page,
    () => twin(page),
    (texts) => texts.some((text) => wanted.test(text.replaceAll("\u00a0", " "))),
  );

async function doSteps(page) {
  await page.getByLabel("Speed").selectOption({ label: "full speed" });
  const step = page.locator("netsplit-story [data-key=step]");
  for (let n = 0; n < 3 && (await step.count()); n++) {
    await step.click();
    await settled(page);
  }
  await page.getByRole("heading", { name: "What happened" }).waitFor();
}

test("a crash of the coordinator blocks all participants, and its restart ends the doubt", async (t) => {
  const visit = await lab.visit(t, lesson);
  const { page } = visit;
  assert.match(await page.locator(".crumb").innerText(), /lesson 5 of 5/);
  await page.getByRole("radio", { name: "Wait and keep their locks" }).check();
  await doSteps(page);
  await stageSays(page, /^T1 in doubt for .*3 of 3 must wait/);
  await stageSays(page, /^On C's disk: commit, point of no return/);
  await stageSays(page, /^P2.*Decision: in doubt.*Lock: x locked/);
  await page.locator("netsplit-time", { hasText: "T1 in doubt" }).waitFor();
  await visit.assertAccessible();
  await button(page, "Run again and restart C").click();
  await page.getByText("C restarted, found the commit on its disk").waitFor();
  await stageSays(page, /^P2.*Decision: commit, on disk. Lock: x free/);
});

test("the switch that lets participants abort violates atomic commit", async (t) => {
  const { page } = await lab.visit(t, lesson);
  await doSteps(page);
  await page.locator("netsplit-switches").getByText("broken", { exact: true }).click();
  await stageSays(page, /decisions differ/);
  await page.locator("netsplit-views .chip", { hasText: /1 of 4 checks failed|Atomic commit/ }).waitFor();
});

test("the request form makes a participant vote no, on a phone", async (t) => {
  const visit = await lab.visit(t, { calm: true, path: "#commit", size: sizes.phone });
  const { page } = visit;
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(2e6));
  await pressAction(page, "Send a request…");
  const form = page.getByRole("dialog");
  await form.getByLabel("Operation").selectOption("veto");
  await form.getByLabel("Participant that votes no").fill("3");
  await button(form, "Send").click();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(5e6));
  await stageSays(page, /^P3.*Vote: no, on disk/);
  await stageSays(page, /^P1.*Vote: yes, on disk. Decision: abort/);
  assert.deepEqual(await misplaced(page), []);
  await visit.assertAccessible();
});
