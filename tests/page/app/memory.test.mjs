// What a reader has reached outlasts a change of language, a reload and Back.
import assert from "node:assert/strict";
import { test } from "node:test";
import { finished, hurry } from "../support/course.mjs";
import { flags, playToEnding } from "../support/drag.mjs";
import { laboratory, sizes } from "../support/harness.mjs";
import { historyAtRest, opens, pressInHeader, settled, until } from "../support/reading.mjs";

const lab = laboratory();

const button = (page, name) => page.getByRole("button", { name, exact: true });

async function speakGerman(page) {
  await pressInHeader(page, "Display");
  await page.getByRole("dialog").getByRole("combobox").first().selectOption("de");
  await page.getByRole("dialog", { name: "Darstellung" }).waitFor();
  await page.keyboard.press("Escape");
  await settled(page);
}

async function reload(visit) {
  await settled(visit.page);
  await visit.page.waitForFunction(() => location.hash.startsWith("#v1."));
  await visit.page.reload();
  await visit.started();
  await settled(visit.page);
}

test("a lesson's before-and-after card outlasts a reload and a change of language", async (t) => {
  const visit = await lab.visit(t, { path: "#lock/pause-unfenced", calm: true, size: sizes.wide });
  const { page } = visit;
  const story = page.locator("netsplit-story");
  await playToEnding(page);
  await page.locator("button.fix").click();
  await hurry(page);
  await playToEnding(page);
  await story.locator(".before-now", { hasText: "First run" }).waitFor();
  await reload(visit);
  await story.locator(".before-now", { hasText: "First run" }).waitFor();
  await speakGerman(page);
  await story.locator(".before-now", { hasText: "Erster Lauf" }).waitFor();
});

test("a change of language keeps an exercise's results", async (t) => {
  const { page } = await lab.visit(t, { path: "#own/echo", calm: true, size: sizes.wide });
  await button(page, "Run the tests").click();
  const failed = page.locator(".code-tests .failed");
  await failed.first().waitFor();
  await settled(page);
  const [count, english] = [await failed.count(), await failed.first().innerText()];
  await speakGerman(page);
  await failed.first().waitFor();
  assert.equal(await failed.count(), count);
  assert.notEqual(await failed.first().innerText(), english);
});

test("open hints outlast a change of language", async (t) => {
  const { page } = await lab.visit(t, { path: "#store/challenge-quorums", calm: true, size: sizes.wide });
  await page.locator(".hints summary").first().click();
  await speakGerman(page);
  assert.equal(await page.locator(".hints details[open]").count(), 1);
});

test("a shown solution earns nothing after a switch moves and returns", async (t) => {
  const { page } = await lab.visit(t, { path: "#store/challenge-quorums", calm: true, size: sizes.wide });
  await page.locator(".hints").waitFor();
  for (const hint of await page.locator(".hints summary").elementHandles()) await hint.click();
  await button(page, "Show a solution").click();
  await hurry(page);
  await page.getByText("It does not count as yours").waitFor();
  for (const w of ["3", "2"]) {
    await page.getByRole("radiogroup", { name: "A write waits for (W)" }).getByText(w, { exact: true }).click();
    await settled(page);
    if (await button(page, "Run and check").isVisible()) await button(page, "Run and check").click();
    await hurry(page);
    await settled(page);
  }
  await page.getByText("It does not count as yours").waitFor();
  assert.deepEqual(await finished(page), []);
});

test("Help on a list of lessons has the terms of that list's system", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/lessons", calm: true });
  await settled(page);
  await pressInHeader(page, "Help");
  const terms = page.getByRole("dialog").locator("dl.glossary").first().locator("dt");
  await terms.first().waitFor();
  assert.match((await terms.allInnerTexts()).join(), /fencing token/i);
});

test("a saved run opens at its last action, with a flag for each press", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", calm: true, size: sizes.wide });
  const [plan, at_us] = await page.evaluate(async () => {
    const { actions, time, lab } = document.querySelector("netsplit-lab").app;
    actions.press("crash S2");
    await time.seekTime(lab.cursor().at_us + 2_000_000);
    actions.press("crash S3");
    return [JSON.stringify(lab.plan()), lab.cursor().at_us];
  });
  await pressInHeader(page, "Course");
  await page
    .locator("dialog input[type=file]")
    .first()
    .setInputFiles({ name: "run.json", mimeType: "application/json", buffer: Buffer.from(plan) });
  await page.locator(".caption-text", { hasText: "Opened run.json at its last action." }).waitFor();
  assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor().at_us), at_us);
  await until(
    page,
    () => flags(page).count(),
    (count) => count === 2,
  );
});

test("Back from a search hit returns to the search", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  await pressInHeader(page, "Course");
  await page.getByRole("searchbox").fill("split vote");
  await page.locator('dialog .cards a[href$="#raft/split-vote"]').click();
  await opens(page, "raft/split-vote");
  await page.goBack();
  assert.equal(await page.getByRole("searchbox").inputValue(), "split vote");
  await page.locator('dialog .cards a[href$="#raft/split-vote"]').waitFor();
  await page.goBack();
  await opens(page, "raft/leader-crash");
});

// After a new entry without a click before it, Chrome's next Back would skip the whole page.
test("Back closes two layers in turn, and adds no entry between them", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  await button(page, "Partition…").click();
  await pressInHeader(page, "Help");
  await page.getByRole("dialog").waitFor();
  await historyAtRest(page);
  await page.evaluate(() => {
    const push = history.pushState.bind(history);
    Object.assign(window, { pushes: 0 });
    history.pushState = (...entry) => {
      window.pushes += 1;
      push(...entry);
    };
  });
  await page.goBack();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await settled(page);
  await historyAtRest(page);
  assert.ok(await button(page, "Apply").isVisible());
  await page.goBack();
  await button(page, "Apply").waitFor({ state: "hidden" });
  assert.equal(await page.evaluate(() => Reflect.get(window, "pushes")), 0);
  await opens(page, "raft/leader-crash");
});

test("after a reload, Undo moves a moved flag back", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/play", calm: true });
  const { page } = visit;
  const was_us = await page.evaluate(async () => {
    const { actions, time, lab } = document.querySelector("netsplit-lab").app;
    const { at_us } = actions.press("crash S2").cued.cursor;
    await time.seekTime(at_us + 1_000_000);
    await actions.keepMove(lab.movable()[0], at_us + 500_000);
    return at_us;
  });
  await reload(visit);
  const state = () =>
    page.evaluate(() => {
      const { lab } = document.querySelector("netsplit-lab").app;
      return { branches: lab.branches().length, times: lab.movable().map(({ at_us }) => at_us) };
    });
  await until(page, state, ({ branches }) => branches === 2);
  await page.keyboard.press("Control+z");
  await settled(page);
  assert.deepEqual(await state(), { branches: 2, times: [was_us] });
});
