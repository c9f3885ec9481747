// Data in many regions: the toolbar's switches, the request form, and two modes side by side.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { chooseView, placeOf, pressAction, twin, until } from "../support/reading.mjs";

const lab = laboratory();
const freePlay = { calm: true, path: "#region" };

const button = (within, name) => within.getByRole("button", { name, exact: true });
const seek = (page, seconds) =>
  page.evaluate((us) => document.querySelector("netsplit-lab").app.time.seekTime(us), seconds * 1e6);
const toggle = (page, region, name) => button(page.getByRole("dialog").getByRole("group", { name: region, exact: true }), name);
const stageSays = (page, wanted) =>
  until(
    page,
    () => twin(page),
    (texts) => texts.some((text) => wanted.test(text.replaceAll("\u00a0", " "))),
  );

async function book(page, user) {
  await pressAction(page, "Send a request…");
  const form = page.getByRole("dialog");
  await form.getByLabel("Operation").selectOption("book");
  await form.getByLabel("From").selectOption({ label: user });
  assert.equal(await form.getByLabel("Key").inputValue(), "14A");
  assert.deepEqual((await form.locator("[name=target] option").allTextContents()).slice(1), ["Virginia", "Ireland", "Tokyo"]);
  await button(form, "Send").click();
}

test("a region that is cut off from the toolbar sells a seat again, and healing loses one booking", async (t) => {
  const visit = await lab.visit(t, { ...freePlay, size: sizes.phone });
  const { page } = visit;
  await seek(page, 1);
  await pressAction(page, "Fail a region…");
  await toggle(page, "Ireland", "Cut off").press("Space");
  assert.equal(await page.locator("[aria-pressed=true]:focus").innerText(), "Cut off");
  await visit.assertAccessible();
  await page.keyboard.press("Escape");
  await book(page, "Bob");
  await seek(page, 2);
  await book(page, "Ann");
  await seek(page, 6);
  await stageSays(page, /^Ireland since .*Bob/);
  await pressAction(page, "Repair everything");
  await seek(page, 10);
  await stageSays(page, /^Seat 14A: Ann.*Sold twice/);
  await chooseView(page, "Map");
  await stageSays(page, /^Ireland$/);
  await page.locator("netsplit-time .curve").waitFor();
  await page.getByRole("listbox", { name: /^Map\. / }).waitFor();
  await page.locator("netsplit-views .chip", { hasText: "Data lost, but no check fails" }).waitFor();
  await chooseView(page, "Replicas");
  await stageSays(page, /^Ireland: x = 1 .*14A = Ann .*Bob \(lost/);
});

test("a failover from a region's menu survives a link, and can be undone", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "#region/writer-fails" });
  await seek(page, 5);
  const { x, y } = await placeOf(page, /^Ireland/);
  await page.mouse.click(x, y, { button: "right" });
  await page.getByRole("menuitem", { name: "Fail over to Ireland" }).click();
  await seek(page, 40);
  await stageSays(page, /^Ireland at .*Failover, takes 30/);
  await page.waitForFunction(() => location.hash !== "#region/writer-fails");
  const linked = await lab.visit(t, { calm: true, path: new URL(page.url()).hash });
  await seek(linked.page, 40);
  await stageSays(linked.page, /^Ireland at .*Failover, takes 30/);
  await page.keyboard.press("ControlOrMeta+z");
  await seek(page, 41);
  await stageSays(page, /^Virginia since .*\d{3} writes/);
});

test("a second mode runs beside the first, and only the run with one writer fails over", async (t) => {
  const { page } = await lab.visit(t, freePlay);
  await seek(page, 1);
  await page.getByRole("tab", { name: "Map" }).click();
  assert.equal(await button(page, "Change the writer…").count(), 0);
  await page.locator("netsplit-titles select").first().selectOption({ index: 1 });
  await button(page, "Side by side…").click();
  await page.getByRole("menuitem").nth(1).click();
  await page.getByRole("group", { name: "Results of Single-writer" }).waitFor();
  await pressAction(page, "Change the writer…");
  await toggle(page, "Tokyo", "Fail over").click();
  await page.keyboard.press("Escape");
  await seek(page, 40);
  const writers = (run) => page.getByRole("listbox", { name: `${run}. ` }).getByRole("option", { name: /(?<!old )writer/ });
  assert.match(await writers("Single-writer").innerText(), /^Tokyo/);
  assert.equal(await writers("Quorum").count(), 0);
});

test("settings that cannot work are refused with the reason", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: "?tab=settings#region" });
  const set = async (name, value) => {
    await page.locator(`#setting-${name}`).fill(value);
    await page.keyboard.press("Enter");
  };
  await set("regions", "4");
  await page
    .getByRole("alert")
    .getByText(/three more servers than regions/)
    .waitFor();
  await set("regions", "2");
  await page.locator("#setting-mode").selectOption("1");
  await page
    .getByRole("alert")
    .getByText(/Add a witness or a third region/)
    .waitFor();
  await page.locator("#setting-witness").selectOption("1");
  await page.locator("#setting-mode").selectOption("1");
  await page.getByRole("tab", { name: "Map" }).click();
  await stageSays(page, /^Tokyo.*witness/);
});
