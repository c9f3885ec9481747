// What the page tells of a log: verdicts, times, names and the order of two events.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";

const lab = laboratory();

async function open(page, ...contents) {
  await page.evaluate((contents) => {
    const dataTransfer = new DataTransfer();
    for (const [n, content] of contents.entries()) dataTransfer.items.add(new File([content], `${n}.log`));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, contents);
  await page.locator("netsplit-foreign [data-ready]").waitFor();
  return page.locator("netsplit-foreign");
}

test("a Raft log shows its verdicts, and two of its events are ordered by pointer and keyboard", async (t) => {
  for (const size of [sizes.desktop, sizes.phone]) {
    const visit = await lab.visit(t, { calm: true, size });
    const { page } = visit;
    const log = await open(page, await readFile("examples/traces/raft-homework.log", "utf8"));
    await log.getByText("Election safety: violated").waitFor();
    await log.getByRole("button", { name: /Line 7,/ }).click();
    await log.getByRole("button", { name: "Before or after…" }).click();
    await log.getByRole("button", { name: /Line 19,/ }).click();
    await log.locator(".foreign-order", { hasText: /S0: becomes leader.*happened before.*S2: becomes leader/ }).waitFor();
    await visit.assertAccessible();
    await log.getByRole("button", { name: "Before or after…" }).press("Enter");
    await log.getByRole("listbox").press("ArrowLeft");
    await page.keyboard.press("Enter");
    await log.locator(".foreign-order", { hasText: "happened after" }).waitFor();
  }
});

test("a Raft log in unknown words is unknown until a pattern explains it", async (t) => {
  for (const size of [sizes.desktop, sizes.phone]) {
    const visit = await lab.visit(t, { calm: true, size });
    const log = await open(visit.page, "003150 LEAD S0 rules term 1\n003162 LEAD S2 rules term 1\n");
    await log.getByText("Result: unknown. No line was recognized as a new leader.").waitFor();
    await log.getByRole("button", { name: /Line 1,.*rules term 1/ }).waitFor();
    const field = log.getByRole("textbox", { name: /^New leader/ });
    for (const [pattern, shown] of [
      ["(rules", "This group is not closed."],
      ["reigns", "matches no line."],
      ["rules term", "Election safety: violated"],
    ]) {
      await field.fill(pattern);
      await field.press("Enter");
      await log.getByText(shown).waitFor();
      assert.equal(await field.getAttribute("aria-invalid"), String(pattern === "(rules"));
      assert.equal(await log.getByText("A pattern above has an error").count(), Number(pattern === "(rules"));
      assert.ok(await field.evaluate((input) => input === document.activeElement));
      await visit.assertAccessible();
    }
    await log.locator(".foreign-wording").getByText("Result: 1 of 7 properties is violated.").waitFor();
  }
});

test("times count from the first event, and a right-to-left host stays before its text", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const line = (us) => JSON.stringify({ host: "אב", event: "3 wait", at_us: 1.8e15 + us });
  const log = await open(page, `${line(0)}\n${line(170)}`);
  await log.getByRole("button", { name: "Details" }).click();
  const row = page.locator("netsplit-foreign-events li", { hasText: "170 µs" });
  const [host, text] = [await row.getByText("אב").boundingBox(), await row.getByText("3 wait").boundingBox()];
  assert.ok(host.x + host.width <= text.x);
});

test("logs that are dropped together are one execution", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const log = await open(page, 'a {"a":1}\nsends\n', 'b {"a":1,"b":1}\nreceives\n');
  assert.match(await log.innerText(), /2 events, 2 hosts/);
});
