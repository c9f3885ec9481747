// On small screens a lesson's words and its picture are in view together.
import assert from "node:assert/strict";
import { test } from "node:test";
import { follow, hurry, main } from "../support/course.mjs";
import { laboratory, sizes } from "../support/harness.mjs";
import { isComplete, isInReach } from "../support/lesson-layout.mjs";
import { boxOf, go, reachPrediction, settled } from "../support/reading.mjs";

const lab = laboratory();

const LESSON = "#rpc/reply-lost";
const SMALL_EMBED = { width: 640, height: 420 };

const box = (page, selector) => boxOf(page.locator(selector));

async function openEmbed(t, query) {
  const visit = await lab.visit(t, { path: `embed.html${query}${LESSON}`, size: SMALL_EMBED, calm: true, started: false });
  await visit.page.locator(".poster-play").click();
  await visit.started();
  return visit;
}

async function finish(page, move = () => main(page).click()) {
  for (;;) {
    await hurry(page);
    await settled(page);
    if (await isComplete(page)) return;
    await move();
  }
}

/** Fails unless the words are in the window, and the whole picture is beside or below them and above the time bar. */
async function assertTogether(page, selector, leastHeight) {
  await settled(page);
  const [words, picture, time] = await Promise.all([selector, "#stage", "netsplit-time"].map((each) => box(page, each)));
  const sizes = JSON.stringify({ words, picture, time });
  assert.ok(words.top >= -1 && words.height >= 90 && words.bottom <= time.top, sizes);
  assert.ok(words.right <= picture.left + 1 || words.bottom <= picture.top + 1, sizes);
  assert.ok(picture.height >= leastHeight && picture.width >= 340 && picture.bottom <= time.top, sizes);
}

/** In the smallest frames the explanation stands above the picture, and the time bar makes way for it. */
async function assertAboveInSmallest(page, selector) {
  await page.setViewportSize({ width: 360, height: 320 });
  await settled(page);
  const [words, picture] = await Promise.all([selector, "#stage"].map((each) => box(page, each)));
  assert.ok(words.height >= 90 && words.bottom <= picture.top + 1 && picture.height >= 130, JSON.stringify({ words, picture }));
}

test("an embed asks for the prediction before its step, and explains its ending beside the picture", async (t) => {
  const visit = await openEmbed(t, "?story=1");
  const { page } = visit;
  await reachPrediction(page);
  assert.deepEqual(await main(page).allInnerTexts(), ["Make a prediction"]);
  await main(page).press("Enter");
  assert.ok(await isInReach(page.locator(".story-guess input:focus")));
  await assertTogether(page, "netsplit-story", 288);
  await page.keyboard.press("Space");
  await page.keyboard.press("Escape");
  assert.equal(await main(page).getAttribute("data-key"), "step");
  await finish(page);
  await page.getByRole("button", { name: "What happened" }).click();
  await assertTogether(page, "netsplit-story", 288);
  await visit.assertAccessible();
  await page.setViewportSize({ width: 360, height: 560 });
  await assertTogether(page, "netsplit-story", 220);
  await assertAboveInSmallest(page, "netsplit-story");
});

test("an embed without a story also explains its ending beside the picture", async (t) => {
  const { page } = await openEmbed(t, "");
  await finish(page, () => page.locator(".play").click());
  await page.getByRole("button", { name: "What happened" }).click();
  await assertTogether(page, ".step-explanation", 288);
  await assertAboveInSmallest(page, ".step-explanation");
});

test("a phone keeps the picture below the explanation, and has the switch before the faults", async (t) => {
  const { page } = await lab.visit(t, { path: LESSON, size: sizes.phone, touch: true, calm: true });
  await finish(page);
  const [switches, faults] = await Promise.all(["switches", "actions"].map((each) => box(page, `netsplit-${each}`)));
  assert.ok(switches.height > 0 && switches.bottom <= faults.top, `${switches.bottom}, ${faults.top}`);
  await page.getByRole("button", { name: "What happened" }).tap();
  await assertTogether(page, "netsplit-story", 280);

  // This lesson also has titles above its picture.
  await follow(page, null, () => go(page, "#store/one-partition"));
  await finish(page);
  await page.getByRole("button", { name: "What happened" }).tap();
  await assertTogether(page, "netsplit-story", 280);
});

test("a phone marks an explanation that goes on, and a short phone shows all of it", async (t) => {
  const { page } = await lab.visit(t, { path: LESSON, size: sizes.phone, touch: true, calm: true });
  await finish(page);
  await page.getByRole("button", { name: "What happened" }).tap();
  await settled(page);
  const story = page.locator("netsplit-story");
  const hasArrow = (wanted) => {
    const { content, opacity } = getComputedStyle(document.querySelector(".story-foot > .primary"), "::before");
    return (content !== "none" && opacity === "1") === wanted;
  };
  assert.ok(await page.evaluate(hasArrow, true));
  await story.evaluate((pane) => pane.scrollTo(0, pane.scrollHeight));
  await page.waitForFunction(hasArrow, false);

  await page.setViewportSize({ width: 360, height: 640 });
  await settled(page);
  assert.equal(await story.evaluate((pane) => pane.scrollHeight - pane.clientHeight), 0);
  await page.waitForFunction(hasArrow, false);
});
