// An embed in the text column of a course page, which is narrow and may show only a part of the frame.
import assert from "node:assert/strict";
import { test } from "node:test";
import { main } from "../../support/course.mjs";
import { laboratory } from "../../support/harness.mjs";
import { frame, hostPage } from "../../support/host-page.mjs";
import { isComplete, isInReach } from "../../support/lesson-layout.mjs";
import { answerNumbered, boxOf, settled } from "../../support/reading.mjs";

/** @typedef {import("playwright-core").Page} Page */

const lab = laboratory();

const MKDOCS = { width: 688, height: 560 };
const MOODLE = { width: 714, height: 560 };
const NARROW = { width: 640, height: 420 };
const PHONE = { width: 360, height: 560 };

/** With a time range, an embed loads at once and stays paused. */
const EMBED = "embed.html?to=1000s";
const LESSON = `${EMBED}&story=1#raft/leader-crash`;

/** @param {Page} page @param {string} selector */
const box = (page, selector) => boxOf(page.locator(selector));

/** @param {Page} page */
async function finish(page) {
  while (!(await isComplete(page))) {
    await main(page).click();
    await settled(page);
  }
}

for (const { locale, isRight, result } of [
  { locale: "en-US", isRight: false, result: /^Your prediction was wrong\. Answer: All are kept\s+\w/ },
  { locale: "de-DE", isRight: true, result: /^Ihre Vorhersage stimmt\. Antwort: Alle bleiben erhalten\s+\w/ },
]) {
  test(`a prediction leaves the picture in view, and its result stands with the takeaway (${locale})`, async (t) => {
    const visit = await lab.visit(t, { path: LESSON, size: MKDOCS, locale, calm: true });
    const { page } = visit;
    for (const size of [MKDOCS, MOODLE, NARROW, { ...PHONE, height: 420 }, PHONE]) {
      await page.setViewportSize(size);
      await page.locator("netsplit-predict button").click();
      await settled(page);
      const words = await box(page, "netsplit-story");
      const picture = await box(page, "#stage");
      const boxes = JSON.stringify({ size, words, picture });
      assert.ok(words.right <= picture.left + 1 || words.bottom <= picture.top + 1, boxes);
      assert.ok(picture.width >= 340 && picture.height >= size.height / 3, boxes);
      for (const part of await page.locator(".story-guess :is(legend, input)").all()) assert.ok(await isInReach(part), boxes);
      await page.keyboard.press("Escape");
    }
    await main(page).click();
    await visit.assertAccessible();
    const right = await page.evaluate(() => document.querySelector("netsplit-lab").app.run.scenario.prediction.right);
    await answerNumbered(page, isRight ? right : (right + 1) % 3).check();
    await finish(page);
    assert.match(await page.locator("netsplit-takeaway").innerText(), result);
    assert.ok((await box(page, "#stage")).bottom <= (await box(page, "netsplit-takeaway")).top + 1);
  });

  test(`a small playground offers the partition, and no two of its buttons share a name (${locale})`, async (t) => {
    const { page } = await lab.visit(t, { path: `${EMBED}#raft/play`, size: NARROW, locale, calm: true });
    await settled(page);
    assert.ok(await page.locator("netsplit-actions [data-key=split]").isVisible());
    const names = await page.locator("netsplit-actions, .embed-foot").getByRole("button").allTextContents();
    assert.deepEqual(names, [...new Set(names)]);
  });
}

test("the course page scrolls to a control that gets the focus above its window", async (t) => {
  const { page } = await hostPage(lab, t, ({ lab }) => `${frame(lab + LESSON)}<div style="height: 300vh"></div>`);
  const embed = page.frameLocator("iframe");
  const button = embed.locator("netsplit-predict button");
  await button.waitFor();
  await embed.locator("html[data-settled]").waitFor();
  await button.press("Tab");
  await page.evaluate(() => scrollTo(0, 100));
  await page.keyboard.press("Shift+Tab");
  await button.and(embed.locator(":focus")).waitFor();
  await page.waitForFunction(() => scrollY < 20);
});

test("an exercise has Run the tests directly below Run", async (t) => {
  const { page } = await lab.visit(t, { path: `${EMBED}#own/unique-ids`, size: MOODLE, calm: true });
  for (const size of [MOODLE, PHONE]) {
    await page.setViewportSize(size);
    await settled(page);
    const run = await box(page, "#workbench [data-key=run]");
    const tests = await box(page, "#workbench [data-key=test]");
    assert.ok(Math.abs(tests.top - run.bottom) < 16 && tests.left < run.right, JSON.stringify({ run, tests }));
  }
});

/** @param {Page} page */
async function defaultOpening(page) {
  await settled(page);
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.getByText("Embed", { exact: true }).click();
  const opening = await page.getByLabel("Opens with").inputValue();
  await page.keyboard.press("Escape");
  return opening;
}

test("Share embeds the start of an untouched playground, and otherwise the run", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", calm: true });
  assert.equal(await defaultOpening(page), "start");
  await page.getByRole("button", { name: "Crash the leader" }).click();
  assert.equal(await defaultOpening(page), "here");
  await page.locator("netsplit-setup > details").evaluate((details) => details.toggleAttribute("open", true));
  await page.locator("netsplit-setup button[aria-disabled=false]").first().click();
  assert.equal(await defaultOpening(page), "here", "a changed setting without an action");
});
