// The Code tab and the story of an exercise.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { finished, header } from "../support/course.mjs";
import { laboratory, sizes } from "../support/harness.mjs";
import { misplaced } from "../support/layout.mjs";
import { cursor, go, opens, placeOf, settled } from "../support/reading.mjs";

const lab = laboratory();

/** What a student adds to the starting code of the broadcast exercise. */
const REPAIR = `
node.on("all", ({ values }) => values.forEach((value) => seen.add(value)));
setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: "all", values: [...seen] })), 1500);
`;

const button = (page, name) => page.getByRole("button", { name, exact: true });
const editor = (page) => page.getByRole("textbox", { name: "The code of every server" });
const code = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.code.text);

async function open(t, path = "#own/broadcast", options = {}) {
  const visit = await lab.visit(t, { path, size: sizes.laptop, calm: true, ...options });
  await settled(visit.page);
  return visit;
}

/** @param key selects the place or the text to replace */
async function write(page, key, text) {
  await editor(page).press(key);
  await page.keyboard.insertText(text);
  await settled(page);
}

async function press(page, name) {
  await button(page, name).click();
  await settled(page);
}

async function fromFileMenu(page, name) {
  await button(page, "File").click();
  await page.getByRole("menuitem", { name }).click();
  await settled(page);
}

test("a student finds the lost message and its line, repairs the code and solves the broadcast exercise", async (t) => {
  const visit = await open(t, "#scenarios");
  const { page } = visit;
  await page.getByRole("button", { name: "Write it yourself" }).click();
  await page.locator('.card a[href$="#own/broadcast"]').click();
  await press(page, "Run the tests");
  assert.match(await header(page), /^Write it yourself, \d of \d \/ /);
  assert.ok((await page.locator("netsplit-stage").boundingBox()).height >= 400);
  assert.ok(await page.locator(".panel-body").evaluate((body) => body.scrollHeight <= body.clientHeight), "all is in sight");

  await page.locator(".code-tests li button").last().click();
  await settled(page);
  const { x, y } = await placeOf(page, /\blost\b/i);
  await page.mouse.click(x, y);
  const sender = page.locator(".cm-line.sent", { hasText: "node.send" });
  await sender.waitFor();
  await visit.assertAccessible();

  // The mark moves with its line, and goes when it is no longer certain.
  await write(page, "Control+Home", "// Mine.\n");
  await sender.waitFor();
  await write(page, "Control+End", REPAIR);
  assert.equal(await page.locator(".cm-line.sent").count(), 0);
  await page.getByText("These results are for earlier code.").waitFor();
  assert.deepEqual(await finished(page), []);

  await press(page, "Run the tests");
  assert.match(await page.locator(".code-tests").innerText(), /All tests pass/);
  assert.deepEqual(await finished(page), ["own/broadcast"]);
  await page.getByRole("link", { name: /^Next: / }).click();
  await page.locator(".exercise-goal.solved, .code-tests li b").first().waitFor({ state: "detached" });
});

test("the time bar leads to the loss, Esc keeps the editor open, and a run that passes says so", async (t) => {
  const { page } = await open(t);
  await press(page, "Run");
  assert.doesNotMatch(await page.locator(".code-bar").innerText(), /passes/);
  const labels = page.locator(".scrubber text");
  await labels.getByText("partition").waitFor();
  const { x, y } = await placeOf(page, /\blost\b/i);
  await page.mouse.click(x, y);
  await button(page, "Go to when it was lost").waitFor();
  await page.keyboard.press("Escape");
  await page.locator(".code-tip").waitFor();

  await labels.getByText("is lost").click({ force: true });
  await settled(page);
  const now = await page.locator("output.now").innerText();
  assert.ok(await page.getByRole("option", { name: `lost at ${now}` }).count(), `no message is lost at ${now}`);

  await write(page, "Control+End", REPAIR);
  await press(page, "Run");
  await page.getByText("This run passes.").waitFor();
});

test("a shortest run has its failure in History, and keeps its exercise in a file", async (t) => {
  const visit = await open(t);
  const { page } = visit;
  await press(page, "Run the tests");
  await page.locator(".code-tests li button").last().click();
  await settled(page);
  await page.getByRole("tab", { name: "History" }).click();
  await page.locator(".history-verdict", { hasText: /Every value everywhere: fails\. Value.\d+ is missing/ }).waitFor();
  assert.ok(await page.locator(".history-models").isHidden());
  await visit.assertAccessible();

  await press(page, "Share");
  const [saved] = await Promise.all([page.waitForEvent("download"), button(page, "Save the run (JSON)").click()]);
  const { page: other } = await open(t, "#scenarios");
  await other.locator("input[type=file]").setInputFiles(await saved.path());
  await press(other, "Run");
  await button(other, "Run the tests").waitFor();
  assert.equal((await cursor(other)).event, (await cursor(page)).event);
});

test("folded tests leave their room to the code, until they run", async (t) => {
  const { page } = await open(t);
  const height = async () => (await page.locator(".code-editor").boundingBox()).height;
  const before = await height();
  await press(page, "Tests");
  assert.ok((await height()) > before + 60);
  await write(page, "Control+a", "let a = ;");
  await press(page, "Run the tests");
  assert.ok(await page.locator(".code-tests ul").isVisible());
  assert.match(await page.locator(".note.error").innerText(), /has a syntax error: Unexpected/);
});

test("an error shows at its line until the next edit, and the log follows the cursor", async (t) => {
  const visit = await open(t, "#own/broadcast", { theme: "dark" });
  const { page } = visit;
  await write(page, "Control+a", 'console.log("<b>hello</b>");\nsetTimeout(() => {\n  nothing();\n}, 1);');
  await page.keyboard.press("Control+Enter");
  await page.locator(".note.error", { hasText: "ReferenceError" }).waitFor();
  await settled(page);
  assert.match(await page.locator(".cm-line.error").innerText(), /nothing/);
  assert.match(await page.locator(".code-log li").first().innerText(), /n0 <b>hello<\/b>/);
  await visit.assertAccessible();
  await write(page, "Control+Home", "const nothing = () => {};\n");
  assert.equal(await page.locator(".cm-line.error").count(), 0);
  await press(page, "Go to line 4");
  await page.locator(".scrubber input").press("Home");
  await page.getByText("0 lines from console.log so far").waitFor();
});

test("keys in the editor only edit, Tab can leave it, and Undo survives runs, tabs and other scenarios", async (t) => {
  const { page } = await open(t);
  const starting = await code(page);
  await press(page, "Run");
  const before = await cursor(page);
  const hasFocus = (target) => target.evaluate((each) => each.matches(":focus"));
  for (const key of ["Shift+Tab", "Tab"]) await page.keyboard.press(key);
  assert.ok(await hasFocus(button(page, "Run")), "Tab passes through");
  await editor(page).press("Control+End");
  await page.keyboard.type("// kdf?");
  for (const key of ["ArrowLeft", "Tab", "Escape", "Tab"]) await page.keyboard.press(key);
  await settled(page);
  assert.ok(await hasFocus(button(page, "Run")), "Esc, then Tab leaves");
  assert.equal(await code(page), `${starting}  // kdf?`);
  assert.deepEqual(await cursor(page), before);

  await press(page, "Run");
  await page.getByRole("tab", { name: "Events" }).click();
  for (const id of ["own/blank", "raft/split-vote", "own/broadcast"]) {
    await go(page, `#${id}`);
    await opens(page, id);
    assert.equal(await page.locator("netsplit-panel").isVisible(), id.startsWith("own/"));
  }
  for (let n = 0; n < 9; n++) await editor(page).press("Control+z");
  assert.equal(await code(page), starting);
});

test("code is saved and opened as a file, and the starting code loses nothing", async (t) => {
  const { page } = await open(t);
  const starting = await code(page);
  const choose = async (text) => {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), fromFileMenu(page, "Open a file…")]);
    await chooser.setFiles({ name: "mine.js", mimeType: "text/javascript", buffer: Buffer.from(text) });
  };
  await choose("\0");
  await page.getByText("mine.js is too large, or is not a text file.").waitFor();
  await choose("// Grüße\r\n");
  await editor(page).getByText("Grüße").waitFor();
  await fromFileMenu(page, "Back to the starting code");
  assert.equal(await code(page), starting);
  await page.reload();
  await fromFileMenu(page, "Restore the replaced code");
  const [download] = await Promise.all([page.waitForEvent("download"), fromFileMenu(page, "Save as a file")]);
  assert.equal(await readFile(await download.path(), "utf8"), "// Grüße\n");
});

test("tests can be stopped, and the blank exercise has a choice of workloads instead", async (t) => {
  const { page } = await open(t);
  await write(page, "Control+End", "setInterval(() => {}, 20);");
  await button(page, "Run the tests").click();
  await page.locator(".code-tests li b").first().waitFor();
  await page.keyboard.press("Enter");
  await page.getByText(/^Stopped after run \d+ of/).waitFor();

  await go(page, "#own/blank");
  await page.getByLabel("Workload").selectOption("unique-ids");
  await write(page, "Control+a", 'node.on("generate", () => ({ id: node.id + Math.random() }));');
  await press(page, "Run");
  await page.locator(".caption-text", { hasText: "all checks pass" }).waitFor();
});

test("a phone and an embed show the task first, and can run the code", async (t) => {
  for (const [path, options] of [
    ["", { size: sizes.phone, touch: true }],
    ["embed.html?from=0", { size: { width: 640, height: 420 } }],
  ]) {
    const { page, requests } = await open(t, `${path}#own/broadcast`, options);
    assert.ok(!requests.some((url) => url.includes("/lab/tab-")), "the editor loads on demand");
    await press(page, "Open the editor");
    await editor(page).waitFor();
    await press(page, "Run");
    await page.locator(".chip.violated").waitFor();
    assert.deepEqual(await misplaced(page, options), []);
  }
});
