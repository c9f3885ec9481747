// Two-phase commit: a transaction from the request form.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { misplaced } from "../support/layout.mjs";
import { pressAction, twin, until } from "../support/reading.mjs";

const lab = laboratory();

const button = (within, name) => within.getByRole("button", { name, exact: true });
const stageSays = (page, wanted) =>
  until(
    page,
    () => twin(page),
    (texts) => texts.some((text) => wanted.test(text.replaceAll("\u00a0", " "))),
  );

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
