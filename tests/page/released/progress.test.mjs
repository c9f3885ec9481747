// A learner's work from 4c4cfcd still opens: a progress file, and what a SCORM platform has saved.
import assert from "node:assert/strict";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { unzipSync } from "fflate";
import { DIST, laboratory, ROOT, serve } from "../support/harness.mjs";
import { importFromPage } from "../support/in-node.mjs";
import { showCode } from "../support/programs.mjs";
import { released } from "./files.mjs";

const lab = laboratory();

const SCORM = JSON.parse(released("4c4cfcd/scorm.json"));

test("a progress file restores its finished scenarios and every version of its code", async () => {
  const modules = ["course/progress-file.ts", "course/progress.ts", "course/imported-code.ts", "app/drafts.ts"];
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
 * @param {{ scenario: string, cmi: object, storage?: Record<string, string> }} attempt
 */
async function resume(t, { scenario, cmi, storage = {} }) {
  const { PACKED, scormPackage } = await importFromPage(["share/scorm-package.ts"]);
  const files = unzipSync(scormPackage({ title: "Homework", address: `#${scenario}`, scenario, language: "en" }, {}));
  for (const path of PACKED) files[path] = await readFile(join(DIST, path));
  files["api.js"] = await readFile(join(ROOT, "node_modules/scorm-again/dist/scorm12.min.js"));
  files["platform.html"] = '<!doctype html><link rel="icon" href="data:,"><script src="api.js"></script><body>';

  const folder = await mkdtemp(join(tmpdir(), "platform-"));
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  const site = await serve(folder, "/", "no-store", { compresses: false });
  t.after(() => site.stop().then(() => rm(folder, { recursive: true })));

  const sites = [new URL(site.url).origin];
  const { page } = await lab.visit(t, { path: `${site.url}platform.html`, started: false, calm: true, sites });
  await page.evaluate((storage) => void Object.assign(localStorage, storage), storage);
  await page.evaluate((cmi) => {
    window.API = new Scorm12API({ logLevel: 5 });
    API.loadFromJSON(cmi);
    document.body.innerHTML = '<iframe src="index.html" width="990" height="700"></iframe>';
  }, cmi);
  const sco = page.frameLocator("iframe");
  return { page, sco, embed: sco.frameLocator("iframe") };
}

test("a lesson's SCORM record resumes the learner's run", async (t) => {
  const { sco, embed } = await resume(t, SCORM.lesson);
  await sco.getByText(/^Not passed yet\./).waitFor();
  await embed.locator(":root[data-lab=ready][data-settled]").waitFor({ state: "attached" });
  const run = await embed.locator("netsplit-lab").evaluate(({ app }) => ({
    fingerprint: app.lab.fingerprint(),
    event: app.lab.cursor().event,
  }));
  assert.deepEqual(run, SCORM.lesson.run);
});

test("an exercise's SCORM record keeps its grade and its code, and the learner's stored draft is found", async (t) => {
  const { page, sco, embed } = await resume(t, SCORM.exercise);
  const editor = embed.locator(".cm-content");
  await showCode(embed);
  await editor.getByText("// Handed in: Grüße.").waitFor();
  await embed.getByRole("button", { name: "Back to my code" }).click();
  await editor.getByText("// A later draft.").waitFor();

  await sco.getByText(/^Passed\./).waitFor();
  const grade = await page.evaluate(() => [API.cmi.core.lesson_status, API.cmi.core.score.raw]);
  assert.deepEqual(grade, ["passed", "100"]);
});
