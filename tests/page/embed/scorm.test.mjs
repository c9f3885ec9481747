// SCORM packages from Share, in a platform that is made of the npm package scorm-again.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { inflateSync, strFromU8, unzipSync } from "fflate";
import { laboratory, ROOT, serve } from "../support/harness.mjs";
import { showCode } from "../support/programs.mjs";
import { until } from "../support/reading.mjs";
import { solution } from "../support/solutions.mjs";

const lab = laboratory();

/** Saves the package of the open scenario and uploads it. `launch` starts a session with a learner's record. */
async function upload(t, visit) {
  const { page } = visit;
  await page.getByRole("button", { name: "Share", exact: true }).click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "SCORM" }).click()]);
  const files = unzipSync(await readFile(await download.path()));
  const folder = await mkdtemp(join(tmpdir(), "platform-"));
  const platform = {
    "api.js": await readFile(join(ROOT, "node_modules/scorm-again/dist/scorm12.min.js")),
    "platform.html": '<!doctype html><link rel="icon" href="data:,"><script src="api.js"></script><body>',
  };
  for (const [path, content] of Object.entries({ ...files, ...platform })) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  const site = await serve(folder, "/", "no-store", { compresses: false });
  t.after(() => site.stop().then(() => rm(folder, { recursive: true })));
  const learner = await lab.visit(t, { path: `${site.url}platform.html`, started: false, sites: [new URL(site.url).origin] });
  const launch = (record = {}, { onSameComputer = false } = {}) =>
    learner.page.evaluate(
      ([record, onSameComputer]) => {
        document.querySelector("iframe")?.remove();
        if (!onSameComputer) for (const storage of [localStorage, sessionStorage]) storage.clear();
        window.API = new Scorm12API({ logLevel: 5 });
        API.loadFromJSON(record);
        document.body.innerHTML = '<iframe src="index.html" width="990" height="700"></iframe>';
      },
      [record, onSameComputer],
    );
  const record = () =>
    learner.page.evaluate(() => {
      const { suspend_data, core } = API.cmi;
      return { suspend_data, core: { lesson_status: core.lesson_status, score: { raw: core.score.raw } } };
    });
  const sco = learner.page.frameLocator("iframe");
  return { files, page: learner.page, launch, record, sco, embed: sco.frameLocator("iframe") };
}

/** Whether a learner's saved link has this text. */
const hasCode = (text) => (record) =>
  record.suspend_data !== "" &&
  strFromU8(inflateSync(Buffer.from(record.suspend_data.slice("#v1.".length), "base64url"))).includes(text);

test("wrong code does not score, right code does, a learner resumes, and long work is refused aloud", async (t) => {
  const { page, launch, record, sco, embed } = await upload(t, await lab.visit(t, { path: "#own/echo", calm: true }));
  const editor = embed.getByRole("textbox", { name: "The code of every server" });
  const write = async (code, button) => {
    await editor.press("ControlOrMeta+a");
    await page.keyboard.insertText(code);
    await embed.getByRole("button", { name: button, exact: true }).click();
  };
  await launch();
  await embed.getByRole("button", { name: "Play", exact: true }).click();
  await showCode(embed);
  await write('node.on("echo", () => ({ echo: "my first try" }));', "Run the tests");
  await embed.locator(".code-tests li button").first().waitFor();
  await embed.locator(".scrubber input").press("End");
  await embed.locator(":root[data-settled]").waitFor({ state: "attached" });
  const wrong = await until(page, record, hasCode("my first try"));
  await sco.getByText("Not passed yet. Your last run is saved.").waitFor();
  assert.deepEqual(wrong.core, { lesson_status: "incomplete", score: { raw: "" } });

  await sco.getByRole("button", { name: "Start over" }).click();
  await sco.getByRole("button", { name: "Discard your run" }).waitFor();
  await launch({ core: { student_id: "another learner" } }, { onSameComputer: true });
  await embed.getByRole("button", { name: "Play", exact: true }).click();
  await showCode(embed);
  assert.doesNotMatch(await editor.innerText(), /my first try/);

  await launch(wrong);
  await showCode(embed);
  await editor.getByText("my first try").waitFor();
  await write(solution("echo"), "Run the tests");
  await sco.getByText(/^Passed\./).waitFor();
  const right = await until(page, record, (each) => !hasCode("my first try")(each));
  assert.deepEqual(right.core, { lesson_status: "passed", score: { raw: "100" } });

  await launch(right);
  await showCode(embed);
  await write(`// ${randomBytes(4000).toString("base64")}`, "Run");
  await sco.getByText(/^Passed\. Your last run is not saved/).waitFor();
  assert.ok((await sco.getByRole("link", { name: "Link to your work" }).getAttribute("href")).length > 4096);
  const long = await record();
  assert.deepEqual(long.core, right.core);
  assert.ok(long.suspend_data.length > 100 && long.suspend_data.length < 2000, long.suspend_data);
});

test("a lesson file keeps its title as text, and only that lesson scores", async (t) => {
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
  const { files, page, launch, record, sco, embed } = await upload(t, visit);
  const manifest = await page.evaluate((xml) => {
    const all = (name) => [...new DOMParser().parseFromString(xml, "text/xml").querySelectorAll(name)];
    return { titles: all("title").map((each) => each.textContent), files: all("file").map((each) => each.getAttribute("href")) };
  }, strFromU8(files["imsmanifest.xml"]));
  assert.deepEqual(manifest.titles, [title, title]);
  assert.deepEqual(["imsmanifest.xml", ...manifest.files], Object.keys(files));

  // Damaged work opens the default lesson.
  await launch({ suspend_data: "#v1.AAAA" });
  await embed.locator(".scrubber input").waitFor();
  assert.equal(await page.frames()[1].title(), title);
  const completed = { netsplit: 1, type: "completed", state: { loaded: true, scenario: "raft/leader-crash" } };
  await page.frames()[2].evaluate((message) => parent.postMessage(message, "*"), completed);
  await sco.getByText("This scenario is not your assignment.").waitFor();
  assert.equal((await record()).core.lesson_status, "incomplete");
  await sco.getByRole("button", { name: "Back to your assignment" }).click();
  await embed.getByRole("button", { name: "Crash S2 and S3" }).click();
  await embed.getByRole("button", { name: "Write x = 7" }).click();
  await embed.locator(":root[data-settled]").waitFor({ state: "attached" });
  await embed.getByRole("button", { name: "Play to the next step" }).click();
  await sco.getByText(/^Passed\./).waitFor();
  assert.equal((await record()).core.score.raw, "100");
});
