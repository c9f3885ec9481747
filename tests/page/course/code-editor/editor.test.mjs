// The workbench: its tabs, the editor, the row of tests and the links to a failure's lines.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { finished, header } from "../../support/course.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { pressInEditor, showCode } from "../../support/programs.mjs";
import { caption, cursor, go, opens, placeOf, settled } from "../../support/reading.mjs";

const lab = laboratory();

/** What a student adds to the starting code of the broadcast exercise. */
const REPAIR = `
node.on("all", ({ values }) => values.forEach((value) => seen.add(value)));
setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: "all", values: [...seen] })), 1500);
`;

/** It passes the echo exercise's own run, which has no test's demand for successes. */
const LATE = 'node.on("echo", async ({ echo }) => {\n  if (echo === 3) await node.sleep(1500);\n  return { echo };\n});';

const button = (page, name) => page.getByRole("button", { name, exact: true });
const editor = (page) => page.getByRole("textbox", { name: "The code of every server" });
const tab = (page, name) => page.getByRole("tab", { name });
const isOpen = async (page, name) => (await tab(page, name).getAttribute("aria-selected")) === "true";
const failedTest = (page) => page.locator(".code-tests .failed button").last();
const code = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.code.text);

async function open(t, path = "#own/broadcast", options = {}) {
  const visit = await lab.visit(t, { path, size: sizes.laptop, calm: true, ...options });
  await settled(visit.page);
  return visit;
}

/** @param key selects the place or the text to replace */
async function write(page, key, text) {
  await showCode(page);
  await pressInEditor(page, key);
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

test("the first exercise has German comments in German, which count as an edit only once the reader types", async (t) => {
  const { page } = await open(t, "?lang=de#own/echo");
  await page.getByRole("tab", { name: "Code", exact: true }).last().click();
  const text = page.locator("[role=tabpanel]:not([inert]) .cm-content");
  await text.waitFor();
  const starting = await code(page);
  const comments = (await text.innerText()).match(/\/\/.*/g);
  assert.equal(comments[0], "// Jeder Server führt diesen Code aus.");
  assert.deepEqual(
    comments.filter((comment) => starting.includes(comment)),
    [],
  );
  assert.match(starting, /^\/\/ Every server/);
  await text.press("Control+End");
  await page.keyboard.insertText("// meins");
  assert.match(await code(page), /^\/\/ Jeder Server.*meins$/s);
});

test("a student finds the lost message and its line, repairs the code and solves the broadcast exercise", async (t) => {
  const visit = await open(t, "#scenarios");
  const { page } = visit;
  await page.getByRole("button", { name: "Write it yourself" }).click();
  await page.locator('.card a[href$="#own/broadcast"]').click();
  await page.locator(".exercise-goal").waitFor();
  await press(page, "Run the tests");
  assert.match(await header(page), /^Write it yourself, \d of \d+ \/ /);
  const [picture, links] = await Promise.all(["#stage", ".code-clues"].map((part) => page.locator(part).boundingBox()));
  assert.ok(picture.height + links.height >= 400);

  await tab(page, "Space-time").click();
  await failedTest(page).click();
  await settled(page);
  assert.ok((await isOpen(page, "Code")) && (await isOpen(page, "Cluster")));
  const { x, y } = await placeOf(page, /\blost\b/i);
  await page.mouse.click(x, y);
  const sender = page.locator(".cm-line.sent", { hasText: "node.send" });
  await sender.waitFor();
  await visit.assertAccessible();

  // The mark moves with its line, and goes when it is no longer certain.
  await write(page, "ControlOrMeta+Home", "// Mine.\n");
  await sender.waitFor();
  await write(page, "ControlOrMeta+End", REPAIR);
  assert.equal(await page.locator(".cm-line.sent").count(), 0);
  await page.getByText("These results are for earlier code.").waitFor();
  assert.deepEqual(await finished(page), []);

  await press(page, "Run the tests");
  assert.match(await page.locator(".code-tests").innerText(), /Solved\s+Not a proof/);
  assert.deepEqual(await finished(page), ["own/broadcast"]);
  await page.getByRole("link", { name: /^Next: / }).click();
  await opens(page, "own/counter");
  await page.locator(".exercise-goal:not(.solved)").waitFor();
  assert.equal(await page.locator(".test-solved").count(), 0);
});

test("a failure's link and the time bar lead to the loss, and a run that passes says so", async (t) => {
  const { page } = await open(t);
  await press(page, "Run");
  const toLoss = page.getByRole("group", { name: "Steps to the failure" }).getByRole("button").first();
  const [, line, at] = /^Go to line (\d+), at (.*)/.exec(await toLoss.innerText());
  await toLoss.press("Enter");
  await settled(page);
  assert.equal(await page.locator("output.now").innerText(), at);
  assert.equal(await page.locator(".cm-gutterElement.clue").innerText(), line);
  assert.match(await page.locator(".cm-line.clue").innerText(), /node\.send.*n\d sent gossip/s);
  await page.getByRole("option", { name: `lost at ${at}`, selected: true }).waitFor({ state: "attached" });
  assert.ok(await toLoss.isVisible(), "the link stays before the failure");
  await page.getByRole("button", { name: /^Back to \d/ }).click();
  await page.keyboard.press("Escape");
  await settled(page);

  const labels = page.locator(".scrubber text");
  await labels.getByText("partition").waitFor();
  const { x, y } = await placeOf(page, /\blost\b/i);
  await page.mouse.click(x, y);
  await button(page, "Go to when it was lost").waitFor();
  await page.keyboard.press("Escape");
  await button(page, "Go to when it was lost").waitFor({ state: "detached" });

  await labels.getByText("is lost").click({ force: true });
  await settled(page);
  const now = await page.locator("output.now").innerText();
  assert.ok(await page.getByRole("option", { name: `lost at ${now}` }).count(), `no message is lost at ${now}`);

  await write(page, "ControlOrMeta+End", REPAIR);
  await press(page, "Run");
  await page.locator(".caption-text", { hasText: "all checks pass" }).waitFor();
  assert.ok(await page.locator(".code-clues").isHidden());
});

test("the Log tab appears once the code has saved a log, and stays after seeking back and a change of language", async (t) => {
  const { page } = await open(t, "#own/replicated-log");
  await page.locator("#view-cluster").waitFor();
  assert.equal(await page.locator("#view-log").count(), 0);
  await press(page, "Run");
  await page.locator("#view-log").waitFor();

  await page.locator("#view-cluster").click();
  await page.evaluate(async () => {
    const root = document.querySelector("netsplit-lab");
    await root.app.time.seekTime(0);
    await root.app.speak("de");
    root.rebuild();
  });
  await settled(page);
  assert.equal(await page.locator("#view-log").count(), 1);
});

test("a Raft stage links its rules to lessons, and the callout in the Log view leads to the line", async (t) => {
  const visit = await open(t, "#own/raft-log");
  const { page } = visit;
  await page.locator('.exercise-rules a[href*="#raft/"]').first().waitFor();
  assert.doesNotMatch(await page.locator(".exercise-rules").innerText(), /`|\]\(#/);
  await press(page, "Run");
  assert.ok((await isOpen(page, "Code")) && (await isOpen(page, "Log")));
  await visit.assertAccessible();

  const link = page.locator(".code-clues.drawn button").first();
  const [text, line, at] = /^Go to line (\d+), at (.*)/.exec(await link.textContent());
  const { x, y, width, height } = await page.locator("#stage-step_0").boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
  await page.locator(".code-clues [aria-current=true]", { hasText: text }).waitFor();
  await settled(page);
  assert.equal(await page.locator("output.now").innerText(), at);
  assert.equal(await page.locator(".cm-gutterElement.clue").innerText(), line);
});

test("a phone lists the steps of a Raft failure below the picture, and the caption repeats nothing", async (t) => {
  const { page } = await lab.visit(t, { path: "#own/raft-log", size: sizes.phone, calm: true });
  await press(page, "Run");
  assert.match(await page.locator(".code-clues:not(.drawn)").innerText(), /that the write was done\.\s+Go to line 14/);
  assert.match(await caption(page), /^n\d acknowledges a write that is not committed\. [^.]+\.$/);
});

test("a test with late replies opens at the first one, also after Run and as a link in another tab", async (t) => {
  const { page } = await open(t, "#own/echo");
  await write(page, "ControlOrMeta+a", `// One reply is late.\n${LATE}`);
  await press(page, "Run the tests");
  await failedTest(page).click();
  await settled(page);
  const { event } = await cursor(page);
  const assertFailure = async (page) => {
    assert.match(await caption(page), /n\d replies too late, after 1\.\d s\. Only \d+ of \d+ requests succeed/);
    assert.match(await page.locator(".cm-line.clue").innerText(), /node\.on\("echo"/);
    assert.equal((await cursor(page)).event, event);
  };
  await assertFailure(page);
  assert.ok(event < (await cursor(page)).events);
  await press(page, "Run");
  await assertFailure(page);

  await press(page, "Share");
  const { page: other } = await open(t, new URL(await page.getByRole("textbox", { name: "Link" }).inputValue()).hash);
  await press(other, "Run");
  await assertFailure(other);
});

test("a failed test replaces a run that passes, unless the reader has moved on", async (t) => {
  const { page } = await open(t, "#own/echo");
  await write(page, "ControlOrMeta+a", LATE);
  // The reader turns to the API with the first report, and stays there.
  await page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    const changed = app.changed.bind(app);
    app.changed = (...topics) => {
      if (app.code.tests.report) app.look.codeTab = "api";
      changed(...topics);
    };
  });
  await press(page, "Run the tests");
  assert.match(await caption(page), /A test has failed in another run/);
  assert.equal(await page.locator(".code-tests [aria-current=true]").count(), 0);
  await press(page, "Run the tests");
  assert.match(await caption(page), /replies too late/);
  assert.equal(await page.locator(".code-tests .failed button").first().getAttribute("aria-current"), "true");
});

test("a German phone shows a failed test's whole chip, which leads to the picture", async (t) => {
  const { page } = await open(t, "?lang=de#own/broadcast", { size: sizes.phone, touch: true });
  await press(page, "Tests starten");
  const chip = page.locator(".code-tests .failed button").first();
  const { x, width } = await chip.boundingBox();
  assert.ok(x + width <= sizes.phone.width - 16, "it ends before the faded edge");
  await chip.tap();
  await settled(page);
  const { y, height } = await page.locator("#stage").boundingBox();
  assert.ok(y >= 0 && y + height <= sizes.phone.height, `${y}, ${height}`);
});

test("a shortest run has its failure in History, and keeps its exercise in a file", async (t) => {
  const visit = await open(t);
  const { page } = visit;
  await press(page, "Run the tests");
  await failedTest(page).click();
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

/** The whole lines and the columns of code that the editor shows, beside a scroll bar of 15 px. */
const roomForCode = (page) =>
  page.locator(".cm-scroller").evaluate((scroller) => {
    const line = scroller.querySelector(".cm-line");
    const character = new Range();
    const text = document.createTreeWalker(line, NodeFilter.SHOW_TEXT).nextNode();
    character.setStart(text, 0);
    character.setEnd(text, 1);
    const { left, width } = character.getBoundingClientRect();
    const { right, height } = scroller.getBoundingClientRect();
    return { lines: Math.floor(height / line.offsetHeight), columns: Math.floor((right - 15 - left) / width) };
  });

test("a laptop shows 26 lines of 80 columns beside the picture, also with failed tests, a log and a selected message", async (t) => {
  const { page } = await open(t);
  await write(page, "ControlOrMeta+End", `console.log("started");\n${"// More code.\n".repeat(150)}`);
  await press(page, "Run the tests");
  await failedTest(page).click();
  await settled(page);
  const { x, y } = await placeOf(page, /\blost\b/i);
  await page.mouse.click(x, y);
  await button(page, "Go to when it was lost").waitFor();
  assert.match(await tab(page, "Console").innerText(), /\d/);
  for (const size of [sizes.laptop, { width: 1280, height: 720 }]) {
    await page.setViewportSize(size);
    await settled(page);
    const { lines, columns } = await roomForCode(page);
    assert.ok(lines >= 26 && columns >= 80, `${lines} lines of ${columns} columns`);
    const [code, picture] = await Promise.all([".code-editor", "#stage"].map((part) => page.locator(part).boundingBox()));
    assert.ok(picture.x >= code.x + code.width && picture.width >= 580 && picture.height >= 340, JSON.stringify(picture));
  }
});

test("the task stands beside the code, makes way for a run, and stands above the code on a phone", async (t) => {
  const { page } = await open(t);
  const boxOf = (selector) => page.locator(selector).boundingBox();
  await press(page, "Show with the code");
  await page.locator(".cm-content").click();
  await page.keyboard.insertText(" ");
  await settled(page);
  const wide = await boxOf(".code-editor");
  assert.ok((await boxOf(".task-pane")).x >= wide.x + wide.width);
  await press(page, "Run");
  assert.deepEqual([await page.locator(".task-pane").isVisible(), await page.locator("#stage").isVisible()], [false, true]);

  await tab(page, "Task").click();
  await page.locator("main .exercise-goal").waitFor();
  await page.setViewportSize({ width: 360, height: 740 });
  await page.locator("#workbench .exercise-goal").waitFor();
  const task = await boxOf(".task-pane");
  assert.ok(task.y + task.height <= (await boxOf(".code-editor")).y);
  await press(page, "Close the task");
  assert.equal(await page.evaluate(() => document.activeElement.id), "code-tab-code");
});

test("a first visit opens on the task and a draft on the code, and a visit to a lesson loses nothing", async (t) => {
  const visit = await open(t);
  const { page } = visit;
  assert.ok(await isOpen(page, "Task"));
  await write(page, "ControlOrMeta+End", "// Tested.");
  await press(page, "Run the tests");
  await write(page, "ControlOrMeta+End", " Edited.");
  const [draft, results] = [await code(page), await page.locator(".code-tests").innerText()];
  await tab(page, "Task").click();
  await page.getByText("Background").click();
  await page.getByText("The lesson on this topic:").getByRole("link").click();
  await opens(page, "store/one-partition");
  await page.goBack();
  await page.locator(".exercise-goal").waitFor();
  await settled(page);
  assert.deepEqual([await code(page), await page.locator(".code-tests").innerText()], [draft, results]);

  await page.goto("about:blank");
  await page.goto(`${lab.url}#own/broadcast`);
  await editor(page).getByText("Edited.").waitFor();
});

test("the editor closes brackets, searches and replaces, and completes the members of the real node object", async (t) => {
  const visit = await open(t, "?lang=de#own/blank");
  const { page } = visit;
  await showCode(page);
  for (const key of ["ControlOrMeta+a", "Delete"]) await pressInEditor(page, key);
  await page.keyboard.type("console.log(Object.keys(self).sort().join(");
  assert.equal(await code(page), "console.log(Object.keys(self).sort().join())");

  await page.keyboard.press("ControlOrMeta+f");
  await page.getByRole("textbox", { name: "Suchen" }).pressSequentially("self");
  await page.getByRole("textbox", { name: "Ersetzen durch" }).pressSequentially("node");
  await button(page, "Alle ersetzen").click();
  await visit.assertAccessible();
  await page.keyboard.press("Escape");
  await page.locator(".cm-search").waitFor({ state: "detached" });

  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.type(";node.");
  await page.locator(".cm-completionInfo", { hasText: "Sendet eine Anfrage" }).waitFor();
  const completed = await page.locator(".cm-completionLabel").allInnerTexts();
  await page.getByRole("option", { name: "peers" }).click();
  assert.match(await code(page), /;node\.peers$/);

  await press(page, "Ausführen");
  await tab(page, "Konsole").click();
  const real = (await page.locator(".code-log li span").first().innerText()).split(",");
  await tab(page, "API").click();
  const listed = (await page.locator("#code-panel-api dt").allTextContents()).flatMap(
    (term) => /node\.(\w+)/.exec(term)?.[1] ?? [],
  );
  assert.deepEqual([completed.sort(), listed.sort()], [real, real]);
});

test("tests that do not fit their row open below it, and a syntax error shows at its line", async (t) => {
  const options = { size: sizes.phone, touch: true };
  const { page } = await open(t, "#own/broadcast", options);
  await write(page, "ControlOrMeta+a", "let a = ;");
  await press(page, "Run the tests");
  assert.match(await page.locator(".note.error").innerText(), /has a syntax error: Unexpected/);
  await page.getByRole("button", { name: /^0 of \d+ pass$/ }).click();
  await settled(page);
  const { x, width } = await failedTest(page).boundingBox();
  assert.ok(x + width <= sizes.phone.width);
  assert.deepEqual(await misplaced(page, options), []);
});

test("an error shows at its line until the next edit, and the log follows the cursor", async (t) => {
  const visit = await open(t, "#own/broadcast", { theme: "dark" });
  const { page } = visit;
  await write(page, "ControlOrMeta+a", 'console.log("<b>hello</b>");\nsetTimeout(() => {\n  nothing();\n}, 1);');
  await page.keyboard.press("ControlOrMeta+Enter");
  await page.locator(".note.error", { hasText: "ReferenceError" }).waitFor();
  await settled(page);
  assert.match(await page.locator(".cm-line.error").innerText(), /nothing/);
  await visit.assertAccessible();
  await write(page, "ControlOrMeta+Home", "const nothing = () => {};\n");
  assert.equal(await page.locator(".cm-line.error").count(), 0);
  await press(page, "Go to line 4");
  await tab(page, "Console").click();
  assert.match(await page.locator(".code-log li").first().innerText(), /n0 <b>hello<\/b>/);
  await visit.assertAccessible();
  await page.locator(".scrubber input").press("Home");
  await page.getByText("0 lines from console.log so far").waitFor();
});

test("keys in the editor only edit, Tab can leave it, and Undo survives runs, tabs and other scenarios", async (t) => {
  const { page } = await open(t);
  const starting = await code(page);
  await press(page, "Run");
  const before = await cursor(page);
  const hasFocus = (target) => target.evaluate((each) => each.matches(":focus"));
  await tab(page, "Task").click();
  await settled(page);
  await tab(page, "Task").press("ArrowLeft");
  assert.ok((await isOpen(page, "Code")) && (await hasFocus(tab(page, "Code"))));
  for (let n = 0; n < 4; n++) await page.keyboard.press("Tab");
  assert.ok(await hasFocus(button(page, "Run the tests")), "Tab passes through");
  await pressInEditor(page, "ControlOrMeta+End");
  await page.keyboard.type("// kdf?");
  for (const key of ["ArrowLeft", "Tab", "Escape", "Tab"]) await page.keyboard.press(key);
  await settled(page);
  assert.ok(await hasFocus(button(page, "Run the tests")), "Esc, then Tab leaves");
  assert.equal(await code(page), `${starting}  // kdf?`);
  assert.deepEqual(await cursor(page), before);

  await press(page, "Run");
  await press(page, "Details");
  await tab(page, "Events").click();
  assert.ok(await editor(page).isVisible());
  for (const id of ["own/blank", "raft/split-vote", "own/broadcast"]) {
    await go(page, `#${id}`);
    await opens(page, id);
    await settled(page);
    assert.equal(await page.locator("netsplit-code").isVisible(), id.startsWith("own/"));
    assert.equal(await page.locator("netsplit-story").isVisible(), !id.startsWith("own/"));
  }
  for (let n = 0; n < 9; n++) await pressInEditor(page, "ControlOrMeta+z");
  assert.equal(await code(page), starting);
});

test("code is saved and opened as a file, and the starting code loses nothing", async (t) => {
  const { page } = await open(t);
  const starting = await code(page);
  await showCode(page);
  const choose = async (text) => {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), fromFileMenu(page, "Open a file…")]);
    await chooser.setFiles({ name: "mine.js", mimeType: "text/javascript", buffer: Buffer.from(text) });
  };
  await choose("\0");
  await page.getByText("mine.js is not UTF-8 at line 1, column 1.").waitFor();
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
  await write(page, "ControlOrMeta+End", "setInterval(() => {}, 20);");
  await button(page, "Run the tests").click();
  await page.locator(".code-tests progress[value]").waitFor();
  await page.keyboard.press("Enter");
  await page.getByText(/^Stopped after run \d+ of/).waitFor();

  await go(page, "#own/blank");
  await page.getByLabel("Workload").selectOption("unique-ids");
  await write(page, "ControlOrMeta+a", 'node.on("generate", () => ({ id: node.id + Math.random() }));');
  await press(page, "Run");
  await page.locator(".caption-text", { hasText: "all checks pass" }).waitFor();
});

test("a phone and a small embed show the task first, and go between the code and the picture", async (t) => {
  for (const [path, options] of [
    ["", { size: sizes.phone, touch: true }],
    ["embed.html?from=0", { size: { width: 640, height: 420 } }],
  ]) {
    const { page } = await open(t, `${path}#own/broadcast`, options);
    const assertInSight = async (part) => {
      const box = await page.locator(part).boundingBox();
      assert.ok(box.y >= 0 && box.y + box.height <= options.size.height, `${path} ${part}: ${JSON.stringify(box)}`);
    };
    await page.locator(".exercise-goal").waitFor();
    await press(page, "Run");
    await page.locator("netsplit-views .chip.violated").waitFor();
    await assertInSight("#stage");
    assert.deepEqual(await misplaced(page, options), []);
    await page
      .getByRole("button", { name: /^Go to line/ })
      .first()
      .click();
    await settled(page);
    await assertInSight(".cm-line.clue");
    assert.deepEqual(await misplaced(page, options), []);
  }
});

test("a lesson loads neither the workbench nor its styles", async (t) => {
  const { page, requests } = await open(t, "#raft/split-vote");
  const loaded = () => requests.filter((url) => /\/workbench-|\/code\.css/.test(url)).length;
  assert.equal(loaded(), 0);
  await go(page, "#own/echo");
  await page.locator(".exercise-goal").waitFor();
  assert.equal(loaded(), 2);
});
