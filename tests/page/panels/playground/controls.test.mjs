// Each job has one control, and a label explains itself.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { openFaultsTab, pressInHeader, settled, unfoldBoard } from "../../support/reading.mjs";

const lab = laboratory();

const open = async (t, path, size = sizes.laptop) => (await lab.visit(t, { path, size, calm: true })).page;
const button = (page, name) => page.getByRole("button", { name, exact: true });
const countControls = (page) => page.locator("button, a[href], select, input, summary").filter({ visible: true }).count();

test("the first lesson has at most 24 controls, and Raft's playground 36", async (t) => {
  const lesson = await open(t, "#raft/acknowledged-write");
  await settled(lesson);
  assert.ok((await countControls(lesson)) <= 24);
  const page = await open(t, "#raft/play");
  await page.getByText("All faults").waitFor();
  const count = await countControls(page);
  t.diagnostic(`${count} controls`);
  assert.ok(count <= 36, `${count} controls`);
  assert.ok((await page.getByLabel("Speed").locator("option").count()) <= 6);
});

test("a playground has one board, one Repair everything and one place for settings", async (t) => {
  const page = await open(t, "#raft/play");
  await page.getByText("All faults").click();
  await button(page, "S2: Crashed").click();
  await openFaultsTab(page);
  await page.locator("netsplit-faults summary").first().waitFor();
  assert.equal(await page.locator("netsplit-board").count(), 1);
  assert.equal(await page.getByRole("tab", { name: "Settings" }).count(), 0);
  await button(page, "Repair everything").click();
  await button(page, "Repair everything").waitFor({ state: "hidden" });

  await page.getByText("Setup", { exact: true }).click();
  await page.getByText("All settings").click();
  await page.getByLabel("Clients", { exact: true }).fill("3");
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "client 3: Crashed" }).waitFor();
});

test("on a phone, Repair everything is in reach with the board open and closed", async (t) => {
  const page = await open(t, "#lock/play", sizes.phone);
  await button(page, "Faults").click();
  await button(page, "S2: Crashed").click();
  assert.equal(await button(page, "Repair everything").count(), 1);
  await button(page, "Faults").click();
  await page.locator("netsplit-actions").getByRole("button", { name: "Repair everything" }).click();
});

test("a switch and a setting explain themselves on hover and on focus, until Esc", async (t) => {
  const page = await open(t, "#raft/play");
  const line = page.locator(".description");
  await unfoldBoard(page);
  await button(page, "S3: Skewed").hover();
  await line.getByText("clock is wrong").waitFor();
  await page.getByText("Setup", { exact: true }).click();
  await page.getByRole("radiogroup", { name: "Pre-vote" }).getByLabel("on").focus();
  await page.keyboard.press("Tab");
  await line.getByText("A leader that loses contact with a majority").waitFor();
  await page.keyboard.press("Escape");
  await line.waitFor({ state: "detached" });
});

test("one switch turns off the slowing down at key events", async (t) => {
  const page = await open(t, "#raft/play");
  const isPaced = () => page.evaluate(() => document.querySelector("netsplit-lab").app.time.isPaced);
  assert.equal(await isPaced(), true);
  await pressInHeader(page, "Display");
  await page.getByLabel("Slow down at key events").uncheck();
  assert.equal(await isPaced(), false);
});

for (const system of ["raft", "clock"]) {
  test(`a random question of ${system} fills the form, and hides its answers until they are asked for`, async (t) => {
    const page = await open(t, `#${system}/play`);
    await page.getByText("Setup", { exact: true }).click();
    await page.getByRole("button", { name: /^Start from/ }).click();
    const field = page.locator("#given-text");
    const example = await field.inputValue();
    await button(page, "Random question").click();
    await settled(page);
    assert.notEqual(await field.inputValue(), example);
    assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.run.given.text), await field.inputValue());
    assert.match(await page.locator(".service-headline").innerText(), /\?$/);
    await page.locator("netsplit-given").getByLabel("Hide the answers").uncheck();
    await page.locator(".service-headline", { hasText: /can win|concurrent\b[^?]*$/ }).waitFor();
  });
}
