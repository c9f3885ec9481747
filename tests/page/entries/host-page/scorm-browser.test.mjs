// What the browser keeps of a SCORM package's work: in a hidden tab, after a new login, and for several learners and lessons.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { laboratory, ROOT } from "../../support/harness.mjs";
import { openPlatform, packageOf, RECORD, SCORE, STATUS, STUDENT } from "../../support/platform.mjs";
import { pressInEditor, showCode } from "../../support/programs.mjs";
import { answerNumbered, until } from "../../support/reading.mjs";
import { solution } from "../../support/solutions.mjs";

const lab = laboratory();

const ANN = { [STUDENT]: "ann" };
const BOB = { [STUDENT]: "bob" };
const SAME_BROWSER = { storage: null };
const RESPONSE = "cmi.interactions.0.student_response";
const LESSON = `${await readFile(join(ROOT, "examples/mkdocs/docs/raft/two-crashes.toml"), "utf8")}
[prediction]
question = "Is the write acknowledged?"
answers = ["No", "Yes"]
right = 1
`;

/** @typedef {Awaited<ReturnType<typeof openPlatform>>} Platform */

/** @param {Platform} platform */
async function writeDuringOutage({ page, embed, launch }) {
  await launch(ANN);
  await page.evaluate(() => (window.server.replies = Array(1000).fill(503)));
  await showCode(embed);
  await pressInEditor(embed, "ControlOrMeta+a");
  await page.keyboard.insertText(`// By Ann.\n${solution("echo")}`);
}

/**
 * Starts a visit in the same browser, and returns the platform's values once the work has resumed.
 * @param {Platform} platform
 * @param {Record<string, string>} learner
 */
async function returnAs({ page, launch, values }, learner) {
  await launch(learner, SAME_BROWSER);
  return until(page, values, (saved) => saved[RECORD]);
}

/**
 * A headless browser hides no tab. A hidden one also draws no frames.
 * @param {boolean} hidden
 */
function setHidden(hidden) {
  const embed = frames[0].frames[0];
  embed.requestAnimationFrame = hidden ? () => 0 : requestAnimationFrame.bind(window);
  for (const { document } of [window, frames[0], embed]) {
    Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }
}

test("a missed pass and its code survive a new login, and reach no other learner before or after it", async (t) => {
  const platform = await openPlatform(lab, t, await packageOf({ scenario: "own/echo" }));
  const { sco, embed, logIn } = platform;
  await writeDuringOutage(platform);
  await embed.getByRole("button", { name: "Run the tests" }).click();
  await sco.getByText(/^Solved\..*return later in this browser/).waitFor();

  for (const when of ["before the login", "after the login"]) {
    const saved = await returnAs(platform, BOB);
    assert.deepEqual([saved[STATUS], saved[SCORE]], ["incomplete", undefined], when);
    const texts = await embed.locator("netsplit-lab").evaluate(({ app }) => [app.code.text, app.code.drafts.replaced]);
    assert.doesNotMatch(texts.join(), /By Ann/, when);
    await logIn();
  }
  const saved = await returnAs(platform, ANN);
  assert.deepEqual([saved[STATUS], saved[SCORE]], ["passed", "100"]);
  await embed.locator(".cm-content").getByText("// By Ann.").waitFor();
});

/** The keys of all that the package has stored. */
async function storedKeys() {
  const resultOf = (request) => new Promise((done) => (request.onsuccess = () => done(request.result)));
  const database = await resultOf(indexedDB.open("netsplit.scorm"));
  const rows = await resultOf(database.transaction("records").objectStore("records").getAllKeys());
  database.close();
  return [...Object.keys(localStorage), ...Object.keys(sessionStorage), ...rows].filter((key) => /scorm|reader/.test(key));
}

test("confirmed code leaves the computer, replaced code returns from the platform, and a deleted attempt stays deleted", async (t) => {
  const platform = await openPlatform(lab, t, await packageOf({ scenario: "own/echo" }));
  const { page, sco, embed, launch, values } = platform;
  const chooseInFileMenu = async (name) => {
    await showCode(embed);
    await embed.getByRole("button", { name: "File", exact: true }).click();
    await embed.getByRole("menuitem", { name }).click();
  };
  const stored = () => page.evaluate(storedKeys);
  await writeDuringOutage(platform);
  await embed.getByRole("button", { name: "Run the tests" }).click();
  await sco.getByText(/^Solved\..*return later in this browser/).waitFor();
  assert.equal((await stored()).length, 2);
  await chooseInFileMenu("Back to the starting code");
  await embed.locator(":root[data-settled]").waitFor({ state: "attached" });
  await page.evaluate(() => (window.server.replies = []));
  await sco.getByText("Passed. Your work is saved.").waitFor();
  await until(page, stored, (keys) => keys.length === 0);
  await page.evaluate(() => document.querySelector("iframe").remove());
  assert.deepEqual(await stored(), []);
  const passed = await values();

  const reset = await returnAs(platform, ANN);
  assert.deepEqual([reset[STATUS], reset[SCORE]], ["incomplete", undefined]);
  const texts = await embed.locator("netsplit-lab").evaluate(({ app }) => [app.code.text, app.code.drafts.replaced]);
  assert.doesNotMatch(texts.join(), /By Ann/);

  await launch(passed);
  await sco.getByText("Passed. Your work is saved.").waitFor();
  await chooseInFileMenu("Restore the replaced code");
  await embed.locator(".cm-content").getByText("// By Ann.").waitFor();
});

test("a browser without IndexedDB is promised nothing, and tests that end in a hidden tab still earn the pass", async (t) => {
  const platform = await openPlatform(lab, t, await packageOf({ scenario: "own/echo" }));
  const { page, sco, embed, values } = platform;
  await page.addInitScript(() => delete window.indexedDB);
  await writeDuringOutage(platform);
  await sco.getByText("logging out may erase it").waitFor();
  await embed.locator("netsplit-lab").evaluate(({ app }) => app.code.run());
  await embed.locator(":root[data-settled]").waitFor({ state: "attached" });

  await page.evaluate(setHidden, true);
  await embed.getByRole("button", { name: "Run the tests" }).dispatchEvent("click");
  await sco.getByText("Solved. The platform does not have this result yet. Keep this page open.").waitFor();
  await page.evaluate(() => (window.server.replies = []));
  await page.evaluate(setHidden, false);
  await sco.getByText("Passed. Your work is saved.").waitFor();
  assert.equal((await values())[STATUS], "passed");
});

test("a missed prediction survives a new login, and reaches no other learner", async (t) => {
  const platform = await openPlatform(lab, t, await packageOf({ lesson: LESSON }));
  const { page, sco, embed, launch, logIn } = platform;
  await launch(ANN);
  await page.evaluate(() => (window.server.replies = Array(1000).fill(503)));
  await answerNumbered(embed, 1).check();
  await sco.getByText(/The platform does not have your latest work yet\. It is saved only in this browser\./).waitFor();
  await logIn();
  assert.equal((await returnAs(platform, BOB))[RESPONSE], undefined);
  assert.equal((await returnAs(platform, ANN))[RESPONSE], "b");
  assert.ok(await answerNumbered(embed, 1).isChecked());
});

test("two lessons that differ only in their plans do not share an answer, even one from an earlier release", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const oldKey = JSON.stringify({ question: "Is the write acknowledged?", answers: ["No", "Yes"], right: 0 });
  await page.evaluate((text) => localStorage.setItem("netsplit.predictions", text), JSON.stringify({ [oldKey]: 1 }));
  const checked = page.locator("input[name=guess]:checked");
  await openLesson(page, LESSON);
  assert.equal(await checked.inputValue(), "1");
  await openLesson(page, LESSON.replace("450 ms", "460 ms"));
  assert.equal(await checked.count(), 0);
  await answerNumbered(page, 0).check();
  await openLesson(page, LESSON);
  assert.equal(await checked.inputValue(), "1");
});

/**
 * @param {import("playwright-core").Page} page
 * @param {string} lesson
 */
async function openLesson(page, lesson) {
  await page.locator("netsplit-lab").evaluate(async ({ app }, text) => {
    const tools = await app.wasm.loadTools();
    await app.runs.openWithoutAddress({ plan: tools.readScenario("lesson.toml", text).value.plan });
  }, lesson);
  await page.locator(":root[data-settled]").waitFor({ state: "attached" });
}
