// SCORM packages in a browser. `scorm-attempt.test.mjs` has the platform's outages and limits.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { strFromU8, unzipSync } from "fflate";
import { laboratory, ROOT } from "../../support/harness.mjs";
import { openPlatform, packageOf, SCORE, STATUS, STUDENT } from "../../support/platform.mjs";
import { pressInEditor, showCode } from "../../support/programs.mjs";
import { answerNumbered, until } from "../../support/reading.mjs";
import { solution } from "../../support/solutions.mjs";

const lab = laboratory();

const OTHER_THAN_MANUAL = 'a[href]:not([href*="?manual="])';

/** @param {Record<string, string>} values */
const gradeIn = (values) => [values[STATUS], values[SCORE]];

test("an exercise starts at once without links, scores its gain over the starting code, resumes, and reports an offline pass", async (t) => {
  const files = await packageOf({ scenario: "own/unique-ids" });
  const { page, launch, goOffline, values, sco, embed } = await openPlatform(lab, t, files);
  const editor = embed.getByRole("textbox", { name: "The code of every server" });
  const tryOut = async (code) => {
    await showCode(embed);
    await pressInEditor(embed, "ControlOrMeta+a");
    await page.keyboard.insertText(code);
    await embed.getByRole("button", { name: "Run the tests" }).click();
  };
  await launch({ [STUDENT]: "ann" }, { width: 714 });
  await embed.getByText("Your goal").waitFor();
  assert.equal(await embed.locator(OTHER_THAN_MANUAL).count(), 0);
  await sco.getByRole("button", { name: "Full screen" }).click();
  await sco.getByRole("button", { name: "Exit full screen" }).click();
  await embed.getByRole("button", { name: "Run the tests" }).click();
  await sco.getByText("Best score: 0 of 100.").waitFor();
  const open = await embed.locator(".code-tests li.failed").count();
  await tryOut('let firstTry = 0; const start = Date.now(); node.on("generate", () => ({ id: [node.id, start, firstTry++] }));');
  await sco.getByText(/^Not passed yet\. Best score: [1-9].*Your work is saved/).waitFor();
  const partial = await values();
  const all = await embed.locator(".code-tests li").count();
  const failed = await embed.locator(".code-tests li.failed").count();
  assert.ok(failed > 0 && failed < open && open < all);
  assert.deepEqual(gradeIn(partial), ["incomplete", String(Math.round((100 * (open - failed)) / open))]);

  await launch({ [STUDENT]: "bob" }, { storage: null });
  await showCode(embed);
  assert.doesNotMatch(await editor.innerText(), /firstTry/);

  await launch(partial);
  await editor.getByText("firstTry").first().waitFor();
  await goOffline();
  await tryOut(solution("unique-ids"));
  await sco.getByText("Solved. The platform does not have this result yet.").waitFor();
  assert.deepEqual(gradeIn(await values()), gradeIn(partial));
  await page.context().setOffline(false);
  await sco.getByText("Passed. Your work is saved.").waitFor();
  assert.deepEqual(gradeIn(await values()), ["passed", "100"]);
  assert.equal(await embed.locator(OTHER_THAN_MANUAL).count(), 0);
});

test("a later stage has the earlier stages' rules, and its manual does not lead to the lab", async (t) => {
  const { page, launch, embed } = await openPlatform(lab, t, await packageOf({ scenario: "own/raft-persistence" }));
  await launch({});
  await embed.locator("summary", { hasText: "Build Raft 1" }).waitFor();
  assert.equal(await embed.locator(".fold .exercise-rules").count(), 2);
  await page.goto(await embed.locator("a[href]").getAttribute("href"));
  const waysToLab = page.locator('a[href]:not([href^="#"], [href*="links=0"])');
  await page.locator("code", { hasText: "own/blank" }).first().waitFor();
  assert.equal(await waysToLab.count(), 0);
  await page.getByRole("link", { name: "Run your own code", exact: true }).first().click();
  await page.locator("code", { hasText: "own/raft-persistence" }).first().waitFor();
  assert.equal(await waysToLab.count(), 0);
});

test("a prediction is reported and resumes, but not for another learner", async (t) => {
  const { page, launch, values, embed } = await openPlatform(lab, t, await packageOf({ scenario: "raft/leader-crash" }));
  const answer = answerNumbered(embed, 1);
  await launch({ [STUDENT]: "ann" });
  await answer.check();
  const predicted = await until(page, values, (each) => each["cmi.interactions.0.student_response"] === "b");
  await launch({ [STUDENT]: "bob" }, { storage: null });
  assert.equal(await answer.isChecked(), false);
  await launch(predicted);
  await answer.and(embed.locator(":checked")).waitFor();
});

test("a challenge outlasts the upload of a wrong package, and passes on a platform that blocks requests", async (t) => {
  const files = await packageOf({ scenario: "store/challenge-quorums" });
  const { page, launch, upload, values, sco, embed } = await openPlatform(lab, t, files);
  const quorum = (name, size) => embed.getByRole("radiogroup", { name }).getByRole("radio", { name: size });
  const leave = async () => {
    await page.evaluate(() => document.querySelector("iframe").remove());
    return values();
  };
  // In a narrower frame, the switches may become menus.
  const wide = { width: 1300 };
  await launch({ [STUDENT]: "ann" }, wide);
  await quorum("(W)", "2").click();
  await embed.getByRole("button", { name: "Run and check" }).click();
  await embed.getByRole("button", { name: "Try again" }).waitFor();
  await sco.getByText("Not passed yet. Your work is saved.").waitFor();
  const missed = await leave();
  assert.deepEqual(gradeIn(missed), ["incomplete", undefined]);

  await upload(await packageOf({ scenario: "raft/leader-crash" }));
  await launch(missed);
  await sco.getByText("Your saved run does not open").waitFor();
  const visited = await leave();

  await upload(files);
  await page.addInitScript(() => {
    if (location.pathname.endsWith("/index.html")) window.fetch = () => Promise.reject(new TypeError("Failed to fetch"));
  });
  await launch(visited, wide);
  await quorum("(W)", "2").and(embed.locator(":checked")).waitFor();
  await embed.getByRole("button", { name: "Try again" }).waitFor();
  await quorum("(R)", "4").click();
  await sco.getByText("Passed.", { exact: true }).waitFor();
  assert.deepEqual(gradeIn(await values()), ["passed", "100"]);
  assert.equal(await embed.locator(OTHER_THAN_MANUAL).count(), 0);
});

test("a lesson file keeps its title as text, only that lesson scores, and its correction reaches a learner who has begun", async (t) => {
  const title = `</title><b a="1">&amp; $& ü`;
  const lesson = await readFile(join(ROOT, "examples/mkdocs/docs/raft/two-crashes.toml"), "utf8");
  const visit = await lab.visit(t, { calm: true });
  await visit.page.evaluate(
    (text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "own.toml"));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    },
    lesson.replace('"Two crashes"', () => `'${title}'`),
  );
  await visit.page.getByRole("button", { name: "Crash S2 and S3" }).waitFor();
  await visit.page.getByRole("button", { name: "Share", exact: true }).click();
  const [download] = await Promise.all([
    visit.page.waitForEvent("download"),
    visit.page.getByRole("button", { name: "SCORM" }).click(),
  ]);
  assert.equal(download.suggestedFilename(), "title-b-a-1-amp-ü-scorm.zip");
  const files = unzipSync(await readFile(await download.path()));
  const { page, launch, upload, values, sco, embed } = await openPlatform(lab, t, files);
  const manifest = await page.evaluate((xml) => {
    const all = (name) => [...new DOMParser().parseFromString(xml, "text/xml").querySelectorAll(name)];
    return { titles: all("title").map((each) => each.textContent), files: all("file").map((each) => each.getAttribute("href")) };
  }, strFromU8(files["imsmanifest.xml"]));
  assert.deepEqual(manifest.titles, [title, title]);
  assert.deepEqual(["imsmanifest.xml", ...manifest.files], Object.keys(files));

  await launch({ "cmi.suspend_data": "#v1.AAAA" });
  await sco.getByText("Your saved run does not open").waitFor();
  assert.equal(await page.frames()[1].title(), title);
  await embed.locator("netsplit-lab").evaluate(async ({ app }) => {
    await app.runs.open({ scenario: "raft/leader-crash", steps: true });
    await app.time.seekTime(app.run.scenario.end_us);
  });
  await sco.getByText("This run is not your assignment.").waitFor();
  await sco.getByRole("button", { name: "Start over" }).click();
  await sco.getByRole("button", { name: "Discard your run" }).click();
  await embed.getByRole("button", { name: "Crash S2 and S3" }).click();
  await embed.getByRole("button", { name: "Write x = 7" }).waitFor();
  await page.evaluate(() => document.querySelector("iframe").remove());
  const begun = await values();
  assert.deepEqual(gradeIn(begun), ["incomplete", undefined]);

  await upload(await packageOf({ lesson: lesson.replace("Write x = 7", "Write x = 8").replace("put x 7", "put x 8") }));
  await launch(begun);
  await embed.getByRole("button", { name: "Write x = 8" }).click();
  await embed.locator(":root[data-settled]").waitFor({ state: "attached" });
  await page.evaluate(() => (window.server.replies = [503]));
  await embed.getByRole("button", { name: "Play to the next step" }).click();
  await sco.getByText("Passed.", { exact: true }).waitFor();
  assert.deepEqual(gradeIn(await values()), ["passed", "100"]);
});
