// Each system's tabs How it works, Lessons and Play.
import assert from "node:assert/strict";
import { test } from "node:test";
import { course, finishBefore, follow } from "../../support/course.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { boxOf, drawn, go, opens, pressInHeader, unfoldBoard } from "../../support/reading.mjs";

const lab = laboratory();

const tab = (page, name) => page.locator("netsplit-doors").getByRole("link", { name });
const isCurrent = (page, name) => page.locator("netsplit-doors [aria-current]", { hasText: name }).waitFor();
const list = (page) => page.locator("#lessons");
const runState = (page) =>
  page.locator("netsplit-lab").evaluate(({ app }) => ({ n: app.run.n, playing: app.run.playing, plan: app.lab.plan() }));

test("the tabs lead through a system and keep their place, and Back retraces the way", async (t) => {
  const visit = await lab.visit(t, { path: "#lock/play", size: sizes.laptop, calm: true });
  const { page } = visit;
  const { lessons } = (await course(page)).tracks.find(({ id }) => id === "lock");
  await finishBefore(page, lessons.slice(0, 2));
  await isCurrent(page, "Play");
  const place = await tab(page, "How it works").boundingBox();
  await tab(page, "Play").press("ArrowRight");
  await page.keyboard.press("Enter");
  await page.locator("netsplit-walkthrough [data-key=next]:focus").waitFor();
  await opens(page, lessons[0]);
  await isCurrent(page, "How it works");

  await tab(page, "Lessons").click();
  await list(page).getByText(`You have finished 2 of ${lessons.length} lessons.`).waitFor();
  assert.match(page.url(), /#lock\/lessons$/);
  assert.deepEqual(await tab(page, "How it works").boundingBox(), place);
  assert.equal(await page.getByRole("link", { name: "in the manual" }).getAttribute("href"), `${lab.url}docs/systems/lock.html`);
  await visit.assertAccessible();
  await list(page).getByRole("link", { name: "Continue" }).press("Enter");
  await opens(page, lessons[2]);
  await page.locator("netsplit-story h2:focus").waitFor();
  await isCurrent(page, "Lessons");

  await page.goBack();
  await list(page).waitFor();
  await page.goBack();
  await isCurrent(page, "How it works");
  assert.equal(await list(page).count(), 0);
});

test("a playground waits behind the list, takes no keys there, and goes on as it was left", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play" });
  await unfoldBoard(page);
  await page.getByRole("button", { name: "S1: Crashed" }).click();
  await page.waitForURL(/#v\d/);
  const before = await runState(page);
  await tab(page, "Lessons").click();
  await list(page).getByRole("heading", { name: "Practice" }).waitFor();
  for (const key of ["k", "c"]) await page.keyboard.press(key);
  await tab(page, "Lessons").click();
  await pressInHeader(page, "Course");
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  await page.waitForURL(/#raft\/lessons$/);
  assert.deepEqual(await runState(page), { ...before, playing: false });
  await tab(page, "Play").click();
  await isCurrent(page, "Play");
  await tab(page, "Play").click();
  await drawn(page);
  assert.deepEqual(await runState(page), { ...before, playing: true });
});

test("a list opens by its address, and an unknown system is reported", async (t) => {
  const { page } = await lab.visit(t, { path: "#paxos/lessons" });
  await list(page).getByRole("heading", { name: "Paxos", exact: true }).waitFor();
  assert.equal((await runState(page)).playing, false);
  await page.getByRole("button", { name: "More systems" }).click();
  await follow(page, page.getByRole("menuitem", { name: "PBFT" }));
  await isCurrent(page, "Play");
  await go(page, "#chord/lessons");
  await page.locator(".caption-text", { hasText: 'The course has no system "chord".' }).waitFor();
  assert.match(page.url(), /#pbft\/play$/);
});

test("on a phone the tabs share the header's row, in both languages", async (t) => {
  for (const path of ["#region/lessons", "?lang=de#commit/play"]) {
    const { page } = await lab.visit(t, { path, size: { width: 320, height: 740 }, touch: true, calm: true });
    await drawn(page);
    const systems = await boxOf(page.locator("[data-key=systems]"));
    const menu = await boxOf(page.locator("[data-key=menu]"));
    for (const each of await tab(page).all()) {
      const { left, right, bottom } = await boxOf(each);
      assert.ok(left >= systems.right && right <= menu.left + 0.5 && bottom <= 48, `${path}: ${left} to ${right}, ${bottom}`);
    }
    assert.deepEqual(await misplaced(page, { touch: true }), []);
  }
});

test("presentation mode and the reader's own code have no tabs", async (t) => {
  for (const path of ["?present=1#raft/play", "#own/echo"]) {
    const { page } = await lab.visit(t, { path, calm: true });
    await page.locator("netsplit-doors").waitFor({ state: "hidden" });
  }
});

test("a walkthrough that the reader breaks stays under How it works, and Play leads to the real playground", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/lessons", calm: true });
  await follow(page, tab(page, "How it works"));
  await page.getByRole("button", { name: "Break it here" }).click();
  await page.getByText("All faults").waitFor();
  await isCurrent(page, "How it works");
  await tab(page, "Play").click();
  await opens(page, "lock/play");
  await isCurrent(page, "Play");
});
