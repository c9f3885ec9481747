// The browser's Back button closes a menu or dialog, and returns from a playground to its walkthrough.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { laboratory, sizes } from "../support/harness.mjs";
import { frame, hostPage } from "../support/host-page.mjs";
import { boxOf, go, historyAtRest, opens, pressInHeader, settled } from "../support/reading.mjs";

const lab = laboratory();

const [FIRST, SECOND] = ["raft/split-vote", "raft/leader-crash"];
const SLOW_SERVER_MS = 500;

const button = (page, name) => page.getByRole("button", { name, exact: true });
const layers = (page) => page.locator("dialog[open], :popover-open");
const runNumber = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.run.n);

/** The number of entries to which Back can lead. */
async function entriesBefore(page) {
  await settled(page);
  await historyAtRest(page);
  return page.evaluate(() => navigation.currentEntry.index);
}

/** Opens two runs, one after the other. */
async function visitBoth(t, options = {}) {
  const visit = await lab.visit(t, { path: `#${FIRST}`, calm: true, ...options });
  await go(visit.page, `#${SECOND}`);
  await opens(visit.page, SECOND);
  return visit;
}

async function open(page, name) {
  await pressInHeader(page, name);
  await layers(page).waitFor();
  await settled(page);
}

test("Back closes a dialog or menu and keeps the run, and Escape leaves no entry behind", async (t) => {
  const { page } = await visitBoth(t);
  const [run, entries] = [await runNumber(page), await entriesBefore(page)];
  for (const name of ["Share", "Help", "Display", "Course", "More systems"]) {
    for (const close of [() => page.goBack(), () => page.keyboard.press("Escape")]) {
      await open(page, name);
      await close();
      await layers(page).waitFor({ state: "detached" });
      assert.equal(await entriesBefore(page), entries, name);
      assert.equal(await runNumber(page), run, name);
    }
  }
  await page.goForward();
  assert.equal(await entriesBefore(page), entries, "Forward finds no entry to stay on");
  await page.goBack();
  await opens(page, FIRST);
});

test("Back closes only the dialog over the course, and a dialog that took the place of another", async (t) => {
  const { page } = await visitBoth(t);
  const entries = await entriesBefore(page);
  await open(page, "Course");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Import…").click()]);
  await chooser.setFiles({ name: "progress.json", mimeType: "application/json", buffer: Buffer.from("{}") });
  await layers(page).nth(1).waitFor();
  await page.goBack();
  await layers(page).nth(1).waitFor({ state: "detached" });
  // This dialog takes the course's place.
  await button(page.getByRole("dialog", { name: "Course" }), "Paste a trace…").click();
  await page.getByRole("dialog", { name: "Paste a trace" }).waitFor();
  await settled(page);
  await page.goBack();
  await layers(page).waitFor({ state: "detached" });
  assert.equal(await entriesBefore(page), entries);

  await open(page, "Share");
  await page.getByRole("button", { name: /slides/ }).click();
  await page.getByRole("dialog", { name: "Save as slides" }).waitFor();
  await settled(page);
  await page.goBack();
  await layers(page).waitFor({ state: "detached" });
  assert.equal(await entriesBefore(page), entries);
});

test("what a dialog writes into the address survives Back, and a reload leaves no entry behind", async (t) => {
  const visit = await visitBoth(t);
  const { page } = visit;
  const entries = await entriesBefore(page);
  await open(page, "Display");
  await page.getByLabel("Dark").check();
  await page.waitForURL(/theme=dark/);
  await page.goBack();
  await layers(page).waitFor({ state: "detached" });
  assert.match(await page.evaluate(() => location.search), /theme=dark/);

  await open(page, "Help");
  await page.reload();
  await visit.started();
  assert.equal(await entriesBefore(page), entries);
  await page.goBack();
  await opens(page, FIRST);
});

test("a menu's item that leads elsewhere adds one entry, and a typed address closes a menu", async (t) => {
  const { page } = await visitBoth(t, { size: sizes.phone });
  const entries = await entriesBefore(page);
  await open(page, "Course");
  assert.equal(await entriesBefore(page), entries + 1);
  assert.match(page.url(), /#scenarios$/);
  await page.goBack();
  await layers(page).waitFor({ state: "detached" });

  await page.locator("[data-key=systems]").click();
  await page.getByRole("menuitem", { name: "Locks", exact: true }).click();
  await opens(page, "lock/play");
  assert.equal(await entriesBefore(page), entries + 1);
  await page.goBack();
  await opens(page, SECOND);

  await page.locator("[data-key=systems]").click();
  await go(page, "#raft/lessons");
  await layers(page).waitFor({ state: "detached" });
});

test("Back returns from Break it here to the stop, and Forward to the playground", async (t) => {
  const visit = await lab.visit(t, { path: "#lock/step-by-step", calm: true });
  const { page } = visit;
  const seventhStop = page.locator(".walk-place", { hasText: /^\s*7 of/ });
  await page.locator(".walk-place").click();
  await page.getByRole("menuitem", { name: /^7\. / }).click();
  await button(page, "Break it here").click();
  await button(page, "Return to stop 7").waitFor();
  await page.goBack();
  await seventhStop.waitFor();
  await page.goForward();
  await button(page, "Return to stop 7").waitFor();
  await page.reload();
  await visit.started();
  await page.goBack();
  await seventhStop.waitFor();

  await button(page, "Break it here").click();
  await button(page, "Return to stop 7").click();
  await seventhStop.waitFor();
  await page.goBack();
  await button(page, "Return to stop 7").waitFor();
});

test("an embed's menus, runs and links leave the history of its host page alone", async (t) => {
  const { page } = await hostPage(lab, t, (at) => frame(`${at.lab}embed.html?picture=none#lock/step-by-step`));
  const embed = page.frameLocator("iframe");
  const length = () => page.evaluate(() => history.length);
  const before = await length();
  await embed.getByRole("button", { name: /Play/ }).first().click();
  await embed.locator(".walk-place").click();
  await embed.getByRole("menuitem", { name: /^7\. / }).click();
  await button(embed, "Break it here").click();
  await button(embed, "Return to stop 7").click();
  await embed.locator(".walk-place").click();
  await embed.getByRole("menuitem").last().click();
  await embed.getByRole("link", { name: "Next lesson" }).click();
  await embed.locator("netsplit-walkthrough").waitFor({ state: "detached" });
  assert.equal(await length(), before);
});

test("a dialog's close button stays in sight while the dialog scrolls", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  for (const width of [740, 1000]) {
    await page.setViewportSize({ width, height: 360 });
    for (const name of ["Help", "Share", "Course"]) {
      await open(page, name);
      const dialog = page.getByRole("dialog");
      assert.ok(await dialog.evaluate((element) => (element.scrollTop = element.scrollHeight) && element.scrollTop > 0), name);
      const { x, y, height } = await boxOf(button(dialog, "Close"));
      assert.ok(y >= 0, name);
      await page.mouse.click(x + height / 2, y + height / 2);
      await dialog.waitFor({ state: "detached" });
    }
  }
});

test("a pasted link with a query opens from a slow server too, and Back and Forward go between it and the course", async (t) => {
  const { page } = await lab.visit(t, { path: "#scenarios", calm: true });
  await page.route(/\?view=log$/, async (route) => {
    // A step back that closes the dialog would cancel the request that is waiting here.
    await setTimeout(SLOW_SERVER_MS);
    await route.continue();
  });
  await button(page, "Open a link…").click();
  await page.getByRole("textbox", { name: "Link", exact: true }).fill(`https://elsewhere.example/?view=log#${SECOND}`);
  await page.keyboard.press("Enter");
  const log = page.getByRole("tab", { name: "Log", selected: true });
  await log.waitFor();
  await page.goBack();
  await button(page, "Open a link…").waitFor();
  await historyAtRest(page);
  assert.equal(new URL(page.url()).search, "");
  await page.goForward();
  await log.waitFor();
});
