// A lesson from its prediction to its run with the fix.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { caption, drawn, reachPrediction } from "../../support/reading.mjs";

const lab = laboratory();

const LESSON = `
system = "raft"
question = "Mine?"
goal = "verdict election-safety = violated"
happened = "Both halves [<i>voted</i>](2).\\n\\nEach has a leader."
takeaway = "Half is too few."
prediction = { question = "How many leaders?", answers = ["One", "Two"], right = 2 }
switches = [{ label = "Votes needed", options = [{ label = "2", mutants = ["even_majority"] }, { label = "3" }] }]
plan = { cluster = { servers = 4 }, end = "3 s", mutants = ["even_majority"] }

[[steps]]
text = "Split the cluster"
do = [{ cut = { islands = [["S1", "S2"]] } }, { clock-jump = { node = "S1", by = "1 ms" } }]
until = "500 ms after verdict election-safety = violated"

[fix]
label = "Run again with a majority"
happened = "Nobody leads."
plan = { mutants = [] }
steps = [{ text = "Split it again", do = { cut = { islands = [["S1", "S2"]] } }, until = "after 1 s" }]
`;

const story = (page) => page.locator("netsplit-story");
const filled = (page) => page.locator(".primary").filter({ visible: true });
const actions = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.actions.doneUntil(Infinity).length);

async function openLesson(t, options) {
  const visit = await lab.visit(t, { calm: true, ...options });
  await visit.page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "lesson.toml"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, LESSON);
  await visit.page.getByText("How many leaders?").waitFor();
  return visit;
}

test("a prediction is still there after a reload", async (t) => {
  const visit = await lab.visit(t, { path: "#lock/pause-unfenced" });
  const { page } = visit;
  assert.match(await page.locator(".crumb").innerText(), /lesson 4 of 6/);
  assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing), false);
  await reachPrediction(page);
  const answer = story(page).getByRole("radio").nth(1);
  await answer.check();
  await page.reload();
  await visit.started();
  await reachPrediction(page);
  assert.ok(await answer.isChecked());
  await visit.assertAccessible();
});

test("one press takes a step's actions and plays through its violation; the fix has its own explanation", async (t) => {
  const visit = await openLesson(t);
  const { page } = visit;
  await page.getByRole("radio", { name: "One" }).check();
  await filled(page).click();
  await page.locator(".takeaway").waitFor();
  assert.equal(await actions(page), 2);
  assert.match(await caption(page), /both lead term 1/, "the file has no outcome of its own");
  assert.equal(await page.locator("netsplit-caption [role=alert]").innerText(), await caption(page));
  assert.ok(await page.locator("netsplit-caption").getByRole("button", { name: "Show evidence" }).isVisible());
  assert.deepEqual(await page.locator(".predicted dd").allInnerTexts(), ["One", "Two"]);
  assert.deepEqual(
    (await page.locator(".story-end > p").allTextContents()).map((text) => text.replaceAll("\u00a0", " ")),
    ["Both halves <i>voted</i>.", "Each has a leader.", "Half is too few."],
  );
  assert.equal(await page.locator(".story-end b").evaluate((term) => getComputedStyle(term).color), "rgb(154, 106, 18)");
  await visit.assertAccessible();

  assert.deepEqual(await filled(page).allInnerTexts(), ["Run again with a majority"]);
  await filled(page).click();
  for (const reloaded of [false, true]) {
    if (reloaded) await page.reload();
    await story(page).getByText("Nobody leads.").waitFor();
    assert.doesNotMatch(await story(page).innerText(), /Both halves|predicted/);
    assert.ok(await page.getByRole("radio", { name: "3" }).isChecked());
    await page.waitForFunction(() => /^#v\d/.test(location.hash));
  }
});

test("a switch takes the steps again, and keeps the focus", async (t) => {
  const { page } = await openLesson(t);
  await filled(page).click();
  await page.locator(".takeaway").waitFor();
  await page.getByRole("radio", { name: "2" }).focus();
  await page.keyboard.press("ArrowRight");
  await story(page).getByText("Nobody leads.").waitFor();
  assert.equal(await actions(page), 1, "the fix's own step");
  await page.keyboard.press("ArrowLeft");
  await story(page).getByText("Each has a leader.").waitFor();
  assert.equal(await actions(page), 2);
});

test("a phone shows the prediction until the first step is taken", async (t) => {
  const { page } = await openLesson(t, { size: sizes.phone, touch: true });
  await page.getByRole("radio", { name: "Two" }).tap();
  await drawn(page);
  assert.deepEqual(await misplaced(page), []);
  await filled(page).tap();
  await page.getByText("How many leaders?").waitFor({ state: "hidden" });
  await page.getByRole("button", { name: "What happened" }).tap();
  await story(page).getByText("You predicted correctly").waitFor();
});

test("a variant offers its correct rule and leads back to its lesson, which lists it", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/no-self-vote", calm: true });
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(3_000_000));
  await story(page).getByRole("button", { name: "Run again with the correct rule" }).waitFor();
  const fold = story(page).getByText("Setup, steps, variants and sources");
  await fold.click();
  await story(page).locator("p", { hasText: "A variant of:" }).getByRole("link").click();
  await page.locator(".crumb", { hasText: "lesson" }).waitFor();
  await page.getByLabel("Speed").selectOption({ label: "full speed" });
  await filled(page).click();
  await page.getByRole("button", { name: "Play to the next step" }).click();
  await fold.click();
  const variants = story(page).getByRole("list", { name: /variants of this lesson/ });
  await variants.getByRole("link", { name: "A candidate that votes twice" }).waitFor();
});
