// A learner's work from 4c4cfcd and 1ceee99 still opens: a progress file, and what a SCORM platform has saved.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { importFromPage } from "../support/in-node.mjs";
import { openPlatform, packageOf, RECORD, SCORE, STATUS, STUDENT } from "../support/platform.mjs";
import { until } from "../support/reading.mjs";
import { released } from "./files.mjs";

const lab = laboratory();

const SCORM = JSON.parse(released("4c4cfcd/scorm.json"));
const SCORM_2 = JSON.parse(released("1ceee99/scorm.json"));

test("a progress file restores its finished scenarios and every version of its code", async () => {
  const modules = [
    "app/progress/progress-file.ts",
    "app/progress/progress.ts",
    "app/progress/imported-code.ts",
    "app/code/drafts.ts",
  ];
  const { readProgress, mergeProgress, finishedIds, allTexts, importedCode } = await importFromPage(modules);
  const text = released("4c4cfcd/progress.json");
  mergeProgress(readProgress("progress.json", text));

  const { finished, code } = JSON.parse(text);
  assert.deepEqual(finishedIds().sort(), finished);
  for (const [exercise, versions] of Object.entries(code)) {
    assert.deepEqual([...allTexts(exercise), ...importedCode(exercise)], versions);
  }
});

/**
 * Packs an assignment with today's lab, and launches it in a platform that has a learner's record.
 * @param {import("node:test").TestContext} t
 * @param {{ scenario?: string, lesson?: string, cmi: object, storage?: Record<string, string> }} attempt
 */
async function resume(t, { scenario, lesson, cmi: { core, suspend_data }, storage }) {
  const platform = await openPlatform(lab, t, await packageOf({ scenario, lesson }));
  const values = { [STUDENT]: core.student_id, [STATUS]: core.lesson_status, [SCORE]: core.score.raw, [RECORD]: suspend_data };
  await platform.launch(values, { storage });
  // The work has resumed once it is saved in today's format.
  await until(platform.page, platform.values, (saved) => saved[RECORD] !== suspend_data);
  return platform;
}

test("a lesson's SCORM record resumes the learner's run", async (t) => {
  const { sco, embed } = await resume(t, SCORM.lesson);
  await sco.getByText("Not passed yet.", { exact: true }).waitFor();
  await embed.locator(":root[data-lab=ready][data-settled]").waitFor({ state: "attached" });
  const run = await embed.locator("netsplit-lab").evaluate(({ app }) => ({
    fingerprint: app.lab.fingerprint(),
    event: app.lab.cursor().event,
  }));
  assert.deepEqual(run, SCORM.lesson.run);
});

test("an exercise's SCORM record keeps its grade and its code, and the learner's stored draft is found", async (t) => {
  const { values, sco, embed } = await resume(t, SCORM.exercise);
  const editor = embed.locator(".cm-content");
  await editor.getByText("// Handed in: Grüße.").waitFor();
  await embed.getByRole("button", { name: "Restore the replaced code" }).click();
  await editor.getByText("// A later draft.").waitFor();

  await sco.getByText("Passed.", { exact: true }).waitFor();
  const saved = await values();
  assert.deepEqual([saved[STATUS], saved[SCORE]], ["passed", "100"]);
});

test("a finished lesson file resumes in its corrected package, and gets the grade that an outage had lost", async (t) => {
  const { lesson, cmi } = SCORM.lesson_file;
  const { values, sco, embed } = await resume(t, { cmi, lesson: lesson.replace("A cluster accepts", "Raft accepts") });
  await embed.locator("netsplit-story").getByText("Raft accepts writes only").waitFor();
  await sco.getByText("Passed.", { exact: true }).waitFor();
  assert.equal((await values())[SCORE], "100");
});

test("the code for an exercise file resumes in its corrected package, with the new tests", async (t) => {
  const { lesson, cmi } = SCORM.exercise_file;
  const { embed } = await resume(t, {
    cmi,
    lesson: lesson.replace("Calm", "Corrected").replace("// Your code.", "// Begin here."),
  });
  await embed.locator(".cm-content").getByText("// My attempt.").waitFor();
  await embed.locator(".code-tests").getByText("Corrected").waitFor();
});

test("a SCORM record of version 2 resumes the learner's run", async (t) => {
  const { scenario, values, run } = SCORM_2.lesson;
  const { page, embed, launch } = await openPlatform(lab, t, await packageOf({ scenario }));
  await launch(values);
  const fingerprint = () => embed.locator("netsplit-lab").evaluate(({ app }) => app.lab.fingerprint());
  await until(page, fingerprint, (found) => found === run.fingerprint);
});

test("a SCORM record of version 2 has the learner's code and grade", async (t) => {
  const { scenario, values } = SCORM_2.exercise;
  const { sco, embed, launch } = await openPlatform(lab, t, await packageOf({ scenario }));
  // Without the platform's status and score, the grade can only come from the record.
  await launch({ [STUDENT]: values[STUDENT], [RECORD]: values[RECORD] });
  await embed.locator(".cm-content").getByText("// Edited in version 2.").waitFor();
  await sco.getByText("Passed.", { exact: true }).waitFor();
});

test("a pass and code that only localStorage has are reported, and then leave the browser", async (t) => {
  const { scenario, values: missed, storage } = SCORM_2.outage;
  const { page, sco, embed, launch, values } = await openPlatform(lab, t, await packageOf({ scenario }));
  await launch(missed, { storage });
  await embed.locator(".cm-content").getByText("// Solved during an outage.").waitFor();
  await sco.getByText("Passed. Your work is saved.").waitFor();
  assert.equal((await values())[SCORE], "100");
  const left = () => page.evaluate((keys) => keys.filter((key) => key in localStorage), Object.keys(storage));
  await until(page, left, (keys) => keys.length === 0);
  await launch(await values());
  await embed.locator(".cm-content").getByText("// Solved during an outage.").waitFor();
});
