// In short windows the picture keeps one sufficient height from a lesson's opening to the ending of its fix.
// The page is in German, whose texts are longer. `tests/course/legibility/` checks what is drawn at these sizes.
// `course/catalog/course-walk.test.mjs` checks the same for every lesson on a laptop.
import assert from "node:assert/strict";
import { test } from "node:test";
import { follow, hurry } from "../support/course.mjs";
import { laboratory } from "../support/harness.mjs";
import { isComplete, isInReach, layoutFaults } from "../support/lesson-layout.mjs";
import { oneLessonPerView } from "../support/lesson-sample.mjs";
import { go, settled } from "../support/reading.mjs";

const lab = laboratory();

/** A traitor's form, a search and an incident's report also take room. */
const LESSONS = await oneLessonPerView("pbft/you-are-the-traitor", "raft/search-for-two-leaders", "lock/jepsen-etcd");

/** Opens each of those lessons, lets `read` play it, and returns one line per fault. */
async function walk(page, leastHeight, read) {
  const faults = [];
  for (const { id } of LESSONS) {
    await follow(page, null, () => go(page, `#${id}`));
    await settled(page);
    faults.push(...(await layoutFaults(page, id, leastHeight, read)));
  }
  return faults;
}

/** Makes moves until the lesson has its ending. */
async function finish(page, move) {
  for (let moves = 0; moves < 30; moves++) {
    await hurry(page);
    await settled(page);
    if (await isComplete(page)) return;
    await move();
  }
}

const visit = (t, path, width, height, started = true) =>
  lab.visit(t, { path: `${path}#raft/ack-before-fsync`, size: { width, height }, locale: "de-DE", calm: true, started });

test("a projector gives every view 480 px", async (t) => {
  const { page } = await visit(t, "?present=1", 1280, 720);
  const [forward, fix] = [() => page.keyboard.press("PageDown"), page.locator("netsplit-step [data-key=fix]")];
  const read = async () => {
    await finish(page, forward);
    if ((await fix.count()) === 0) return;
    await follow(page, fix, (button) => button.dispatchEvent("click"));
    await finish(page, forward);
  };
  assert.deepEqual(await walk(page, 480, read), []);
});

test("an embed with question and steps gives every view 260 px, and its main button without scrolling", async (t) => {
  const embed = await visit(t, "embed.html?story=1&actions=1&views=1", 640, 420, false);
  const { page } = embed;
  await page.locator(".poster-play").click();
  await embed.started();
  const step = page.locator("[data-key=step], netsplit-turn .primary").filter({ visible: true }).last();
  const fix = page.locator("netsplit-story [data-key=fix]").filter({ visible: true });
  const predict = page.locator("netsplit-predict button");
  const predictOrStep = async (press) => {
    if (!(await predict.isVisible())) return press(step);
    await press(predict);
    // The step's own button folds the prediction, which hides a traitor's form.
    await press(page.locator("netsplit-story [data-key=step]"));
  };
  const read = async (press) => {
    await finish(page, () => predictOrStep(press));
    if (await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.lessonParts().fix === null)) return;
    await follow(page, fix, press);
    await finish(page, () => press(step));
  };
  assert.deepEqual(await walk(page, 260, read), []);
});

test("a traitor's form leaves the picture its height while Details is open", async (t) => {
  const { page } = await lab.visit(t, { path: "#pbft/you-are-the-traitor", size: { width: 1366, height: 650 }, calm: true });
  await page.getByRole("button", { name: "Details", exact: true }).click();
  await settled(page);
  assert.ok((await page.locator("#stage > canvas").boundingBox()).height >= 400);
  assert.ok(await isInReach(page.getByRole("button", { name: "Send and continue" })));
});
