// A famous failure says its result once, and the time bar has one row of labels.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { boxOf, caption, endFamousFailure, settled, watchFailure } from "../../support/reading.mjs";

const lab = laboratory();

/** Opens a famous failure by its address, and plays its last moment unless it has opened there. */
async function endOf(t, path, options) {
  const { page } = await lab.visit(t, { path, calm: true, ...options });
  await endFamousFailure(page);
  return page;
}

test("only the callout and the panel tell a famous failure's result, until the cursor moves on", async (t) => {
  const page = await endOf(t, "#lock/play?show=paused-holder", { size: sizes.laptop });
  assert.match(await page.locator("#stage-callout").textContent(), /^The late x = 1 has overwritten/);
  assert.match(await page.locator(".famous-failure-text").innerText(), /^Without fencing/);
  assert.equal(await page.locator(".service-headline").innerText(), "A paused holder");
  assert.equal(await page.locator(".caption-text").textContent(), "");
  await page.getByRole("button", { name: "Show evidence" }).waitFor({ timeout: 8000 });

  await page.getByRole("tab", { name: "Space-time" }).click();
  await page.locator(".caption-text", { hasText: /^The late x/ }).waitFor();
  await page.getByRole("button", { name: "One event forward" }).click();
  await page.locator(".service-headline", { hasText: "Nobody holds the lock" }).waitFor();
});

test("the panel takes a famous failure's result back after a rewind and after Undo", async (t) => {
  const page = await endOf(t, "#lock/play?show=forgets", { size: sizes.laptop });
  const account = page.locator(".famous-failure-text");
  const result = await account.innerText();
  const question = account.getByText("How many clients hold the lock?");
  const seekBy = (us) =>
    page.evaluate((us) => {
      const { lab, time } = document.querySelector("netsplit-lab").app;
      return time.seekTime(lab.cursor().at_us + us);
    }, us);
  assert.equal(await question.count(), 0);
  await seekBy(-100_000);
  await question.waitFor();
  await seekBy(100_000);
  await account.getByText(result).waitFor();
  await page.keyboard.press("ControlOrMeta+z");
  await question.waitFor();
  assert.equal(await page.locator(".famous-failure-account :is(button, a)").count(), 0);
});

test("a phone has the callout in the caption's place", async (t) => {
  for (const [famousFailure, hasText] of [
    ["#raft/play?show=stale", "S3 could not win. Its log lacks committed writes"],
    ["#lock/play?show=crash", "blocked the lock"],
  ]) {
    const page = await endOf(t, famousFailure, { size: sizes.phone, touch: true });
    await page.locator(".caption-text", { hasText }).waitFor();
    assert.equal(await page.locator("netsplit-caption").evaluate((caption) => getComputedStyle(caption).opacity), "1");
    assert.equal(await page.locator("#stage-callout").count(), 0);
  }
});

test("the time bar has one row of labels, and a flag explains itself on hover and on focus", async (t) => {
  const page = await endOf(t, "#lock/play?show=forgets", { size: sizes.laptop });
  const labels = page.locator(".scrubber .marks text");
  await labels.getByText("client 1").first().waitFor();
  await page.locator(".scrubber .outage text").first().waitFor();
  assert.equal(await labels.evaluateAll((all) => new Set(all.map((label) => label.getAttribute("y"))).size), 1);
  await page.getByRole("slider", { name: "Crash S3" }).hover();
  await page.locator(".description", { hasText: "Crash S3" }).waitFor();
  await page.mouse.move(0, 0);
  await page.getByRole("slider", { name: "Crash S3" }).press("Tab");
  await page.locator(".description", { hasText: "Restart S3" }).waitFor();
});

test("a phone has the track and Undo in sight, also on the opening page", async (t) => {
  // The opening page has a row of buttons more.
  for (const [path, stageHeight] of [
    ["", 420],
    ["#raft/play", 460],
  ]) {
    const { page } = await lab.visit(t, { path, size: { width: 360, height: 740 }, touch: true, calm: true });
    await settled(page);
    await page.getByRole("button", { name: "Crash the leader" }).tap();
    await page.locator("netsplit-time [data-key=undo]:enabled").waitFor();
    assert.equal(await page.evaluate(() => scrollY), 0);
    for (const part of [".scrubber", ".time-more", "[data-key=undo]"])
      assert.ok((await boxOf(page.locator(`netsplit-time ${part}`))).bottom <= 740, `${path} ${part}`);
    assert.ok((await boxOf(page.locator("#stage"))).height >= stageHeight, path);
  }
});

const QUESTION = /How many clients hold the lock\?/;

test("a famous failure's question stays on screen while it plays", async (t) => {
  for (const [path, size, title] of [
    ["", sizes.laptop, ".famous-failure-text"],
    ["", sizes.phone, ".failure-question"],
    ["embed.html?from=0s", { width: 640, height: 420 }, ".failure-question"],
    ["?present=1", sizes.laptop, "netsplit-question"],
  ]) {
    const { page } = await lab.visit(t, { path: `${path}#lock/play?show=forgets`, size, calm: true });
    await page.locator(".famous-failure[aria-current]").waitFor({ state: "attached" });
    await page.evaluate(async () => {
      const { lab, time } = document.querySelector("netsplit-lab").app;
      await time.seekTime(lab.rehearse(...lab.playground().famous_failure).value.end_us - 1000);
    });
    await settled(page);
    await page.locator(title, { hasText: QUESTION }).waitFor();
  }
});

test("in a presentation, a famous failure waits for a press before its fault", async (t) => {
  const { page } = await lab.visit(t, { path: "?present=1#lock/play", size: sizes.laptop });
  const isPlaying = () => page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing);
  await page.getByRole("button", { name: "Faults", exact: true }).click();
  await watchFailure(page, "A node forgets its keys");
  await page.locator("netsplit-question", { hasText: QUESTION }).waitFor();
  await settled(page);
  assert.equal(await isPlaying(), false);
  assert.equal(await caption(page), "What do you expect? Page Down or Play starts the failure.");
  await page.keyboard.press("PageDown");
  assert.equal(await isPlaying(), true);
});
