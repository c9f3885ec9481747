// Scenario files in the page: opening them, keeping their lesson, and saving a run as one.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { breakRule } from "../support/algorithm.mjs";
import { laboratory } from "../support/harness.mjs";

const lab = laboratory();

const PLAN = `system = "raft"
[plan]
seed = 1
cluster = { servers = 3, clients = 1 }
end = "2 s"
`;
const QUESTION = "Is <b>{n}</b> &amp; <img src=x> text?";
// An edited copy of a built-in scenario often keeps its id.
const LESSON = `id = "raft/leader-crash"
title = "My drill"
question = "${QUESTION}"
start_at = "500 ms"
steps = [{ text = "Crash <i>S3</i>", do = { crash = "S3" }, until = "S3.status = crashed" }]
${PLAN}`;

/** @param files contents by name */
const drop = (page, files) =>
  page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, content] of Object.entries(files)) dataTransfer.items.add(new File([content], name));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, files);
const asks = (page, question) => page.locator(".question", { hasText: question }).waitFor({ state: "attached" });
const planOf = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan());

test("a dropped lesson survives a reload, another rule, another language and embedding", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=algorithm#raft/acknowledged-write", calm: true });
  await drop(page, { "drill.txt": LESSON });
  await asks(page, QUESTION);
  await page.waitForURL(/#v1\./);
  await page.reload();
  await asks(page, QUESTION);
  const { hash } = new URL(page.url());
  await breakRule(page, "no_self_vote");
  await page.getByRole("button", { name: /^Back to My drill/ }).waitFor();
  await asks(page, QUESTION);
  await page.goto(`${lab.url}?lang=de${hash}`);
  await asks(page, QUESTION);
  await page.goto(`${lab.url}embed.html?story=1${hash}`);
  await page.getByRole("button", { name: "Play" }).click();
  await asks(page, QUESTION);
});

test("both kinds of saved file keep the lesson and the user's actions", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.getByRole("button", { name: "Course" }).click();
  const buffer = Buffer.from(`\ufeff${LESSON.replaceAll("\n", "\r\n")}`, "utf16le");
  await page.locator(".open-file input").setInputFiles({ name: "drill.toml", mimeType: "text/plain", buffer });
  await page.waitForURL(/#v1\./);
  await page.getByRole("button", { name: "Crash <i>S3</i>" }).click();
  const { interventions } = await planOf(page);
  assert.equal(interventions.length, 1);
  for (const name of ["Save the run (JSON)", "Save without new steps (TOML)"]) {
    await page.getByRole("button", { name: "Share" }).click();
    if (name.includes("TOML")) await page.getByRole("button", { name: "Make a lesson" }).click();
    const [saved] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).click()]);
    await drop(page, { "plan.toml": PLAN });
    await asks(page, "What happens in this run?");
    await drop(page, { [saved.suggestedFilename()]: readFileSync(await saved.path(), "utf8") });
    await asks(page, QUESTION);
    assert.deepEqual((await planOf(page)).interventions, interventions);
  }
});

test("a lesson or a run that is no valid text is refused with its place, and the open run stays", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const before = await planOf(page);
  await page.getByRole("button", { name: "Course" }).click();
  const files = { "run.json": JSON.stringify({ ü: 1, ...before }), "drill.toml": `# ü\n${LESSON}` };
  for (const [name, text] of Object.entries(files)) {
    await page.locator(".open-file input").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text, "latin1") });
    await page.getByText(`${name} is not UTF-8 at line 1, column 3. It is probably Windows-1252 there.`).waitFor();
  }
  assert.deepEqual(await planOf(page), before);
});

test("all errors of a file are listed, and the open run stays; a failed check has its line too", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const before = await planOf(page);
  await drop(page, { "bad.toml": `${PLAN}mutants = ["nope"]\nfaults = [{ at = "1 s", do = { crash = "S9" } }]` });
  await page.getByText("The scenario file bad.toml has 2 errors.").waitFor();
  assert.deepEqual(await page.locator(".findings strong").allTextContents(), ["Line 6, column 12:", "Line 7, column 40:"]);
  await drop(page, { "a.log": "", "plan.toml": PLAN });
  await page.getByText("Open plan.toml by itself.").waitFor();
  assert.deepEqual(await planOf(page), before);
  await drop(page, { "false.toml": `${PLAN}[[expect]]\nthat = "S1.term = 99"` });
  await page.getByText("Line 7, column 8: expectation 1 at 2.000 s: not true: S1.term = 99").waitFor();
  await page.getByRole("button", { name: "Use it anyway" }).click();
  await asks(page, "What happens in this run?");
});

test("a claim about a field without a value fails", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await drop(page, { "empty.toml": `${PLAN}[[expect]]\nthat = "no server with write-pause > 1 s"` });
  await page.getByText("Line 7, column 8: This condition is true at 2 s, but no node has a value for").first().waitFor();
});

test("the first step can crash a node in a lesson that opens at 0 s", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await drop(page, { "drill.toml": LESSON.replace('start_at = "500 ms"\n', "") });
  await page.getByRole("button", { name: "Crash <i>S3</i>" }).click();
  await page.locator(".steps li.done").waitFor({ state: "attached" });
  assert.equal((await planOf(page)).interventions.length, 1);
});

test("the parts of a file that have no effect are named when it opens, and beside their settings", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=settings#raft/acknowledged-write", calm: true });
  const idle = `settings = { w = 2 }\nclocks = [{ node = "client 1", ahead = "1 s" }]\n`;
  await drop(page, { "idle.toml": `${PLAN.replace("raft", "store")}${idle}` });
  const notice = page.locator("netsplit-notice");
  await notice.getByText(/Write quorum \(W\)” has no effect here.*A clock skew at client 1 has no effect/).waitFor();
  const beside = page.locator("netsplit-settings").getByText(/An effect needs “Store: AP/);
  await beside.waitFor();
  await page.getByLabel("Store", { exact: true }).selectOption({ label: "AP (available)" });
  await beside.waitFor({ state: "detached" });
  await notice.waitFor({ state: "detached" });
  await page.getByRole("tab", { name: "Faults" }).click();
  await page
    .locator("netsplit-faults")
    .getByText(/client 1 has no effect.*Timestamps from clients/)
    .waitFor();
});

test("every action that a file skips is named with its reason", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const faults = ["S1", "S2", "S3"].map((node) => `{ at = "500 ms", do.restart = "${node}" }`);
  await drop(page, { "skips.toml": `${PLAN}faults = [${faults}]\n` });
  const notice = page.locator("netsplit-notice");
  await notice.getByText(/Restart S1.*The node is running/).waitFor();
  await notice.getByText("1 more part has no effect.").click();
  await notice.getByText(/Restart S3.*The node is running/).waitFor();
});
