// The editor's code as a program under `netsplit test`, and that test's recording in the page.
import assert from "node:assert/strict";
import { execFile, spawnSync } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { BINARY, laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { showCode } from "../../support/programs.mjs";
import { caption, cursor, go, opens, settled, twin } from "../../support/reading.mjs";
import { dropRun } from "../../support/recordings.mjs";

const lab = laboratory();
const folder = await mkdtemp(join(tmpdir(), "recording-"));
after(() => rm(folder, { recursive: true }));

/** A broadcast that never reaches n2. */
const FORGETFUL = `const seen = new Set();
node.on("broadcast", ({ message }) => {
  console.log("<b>accepts</b>", message);
  seen.add(message);
  for (const peer of node.peers) if (peer !== "n2") node.send(peer, { type: "tell", message });
});
node.on("tell", ({ message }) => void seen.add(message));
node.on("read", () => ({ messages: seen }));`;

const COUNTER = `let count = node.saved ?? 0;
const neighbors = [...node.neighbors];
node.on("visit", async () => {
  console.log("visited");
  await node.save(++count);
  return { count, neighbors };
});
node.on("fail", async () => nothing);`;

const button = (page, name) => page.getByRole("button", { name, exact: true });
const inApp = async (page, read, argument) =>
  (await page.evaluateHandle(() => document.querySelector("netsplit-lab").app)).evaluate(read, argument);

/** Downloads code as `broadcast.mjs`. */
async function download(t, code) {
  const visit = await lab.visit(t, { path: "#own/broadcast", calm: true });
  const { page } = visit;
  await showCode(page);
  await inApp(page, (app, code) => app.code.edit(code), code);
  await button(page, "File").click();
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("menuitem", { name: "as a Maelstrom program" }).click(),
  ]);
  await file.saveAs(join(folder, file.suggestedFilename()));
  return visit;
}

/** Runs the commands that the page names, with a shorter test. */
async function record(t) {
  const { page } = await download(t, FORGETFUL);
  const told = await page.getByRole("textbox", { name: "Commands" }).inputValue();
  const commands = told.replace(
    "--time-limit 20",
    "--time-limit 2 --recovery-time 0.5 --node-count 3 --init-timeout 60 --seed 1 --json",
  );
  const env = { ...process.env, PATH: `${dirname(BINARY)}:${process.env.PATH}` };
  const [error, stdout] = await new Promise((done) =>
    execFile("sh", ["-ec", commands], { cwd: folder, env }, (...all) => done(all)),
  );
  assert.equal(error?.code, 1, error?.message);
  return { result: JSON.parse(stdout), text: await readFile(join(folder, "out/run.json"), "utf8") };
}

let recorded;

async function openRecording(t, options = {}) {
  const { result, text } = await (recorded ??= record(t));
  const visit = await lab.visit(t, { size: sizes.laptop, calm: true, ...options });
  await dropRun(visit.page, text);
  return { visit, page: visit.page, sentence: result.checks[0].sentence };
}

/** Runs a file as n0 for one request. */
function ask(file, type) {
  const bodies = [
    { type: "init", node_id: "n0", node_ids: ["n0", "n1", "n2"] },
    { type: "topology", topology: { n0: ["n2"] } },
    { type },
  ];
  const input = bodies.map((body, n) => `${JSON.stringify({ src: "c1", dest: "n0", body: { ...body, msg_id: n } })}\n`).join("");
  return spawnSync(process.execPath, [join(folder, file)], { input, encoding: "utf8", env: { NETSPLIT_DATA: folder } });
}

test("downloaded code keeps its saved value as either kind of module, and opens in the editor again", async (t) => {
  const visit = await download(t, COUNTER);
  const { page } = visit;
  await visit.assertAccessible();
  const text = await readFile(join(folder, "broadcast.mjs"), "utf8");
  await writeFile(join(folder, "node.js"), text);
  for (const [n, type] of ["module", "commonjs"].entries()) {
    await writeFile(join(folder, "package.json"), JSON.stringify({ type }));
    const { stdout, stderr } = ask("node.js", "visit");
    assert.equal(stderr, "visited\n");
    assert.deepEqual(JSON.parse(stdout.split("\n")[2]).body, {
      type: "visit_ok",
      count: n + 1,
      neighbors: ["n2"],
      in_reply_to: 2,
    });
  }
  const { status, stderr } = ask("node.js", "fail");
  const line = text.split("\n").findIndex((line) => line.includes("=> nothing")) + 1;
  assert.equal(status, 1);
  assert.match(stderr, new RegExp(`nothing is not defined\\n.*node.js:${line}:`));

  await page.keyboard.press("Escape");
  await inApp(page, (app) => app.code.edit(""));
  await button(page, "File").click();
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    page.getByRole("menuitem", { name: "Open a file" }).click(),
  ]);
  await chooser.setFiles(join(folder, "node.js"));
  await page.locator(".cm-content").getByText("visited").waitFor();
  assert.equal(await inApp(page, (app) => app.code.text), COUNTER);
});

test("a recording opens at its violation, with bodies and logs up to the cursor, and loads no engine", async (t) => {
  const { visit, page, sentence } = await openRecording(t);
  assert.equal(await caption(page), sentence);
  assert.doesNotMatch((await twin(page)).join(), /lin-kv/);
  await button(page, "Details").click();
  const inspected = async (id) => {
    await inApp(page, (app, id) => app.look.select(id), id);
    await settled(page);
    return page.locator("netsplit-inspect").innerText();
  };
  const { id, from } = await inApp(page, ({ lab }) =>
    lab
      .events(0, 1000)
      .map(({ n }) => lab.programMessage(`event:${n}`))
      .find((message) => message?.type === "tell"),
  );
  assert.match(await inspected(`message:${id}`), /\{"type":"tell","message":\d+\}/);
  assert.match(await inspected(`node:${from[1]}`), /<b>accepts<\/b> \d/);
  await visit.assertAccessible();
  await inApp(page, (app) => app.time.seekTime(0));
  assert.doesNotMatch(await inspected(`node:${from[1]}`), /accepts/);
  assert.doesNotMatch(visit.requests.join(), /quickjs|code\.css/);
});

test("a recording offers nothing that would change it, and the next run does again", async (t) => {
  const { page } = await openRecording(t);
  await button(page, "Show evidence").click();
  await page.locator(".verdicts").waitFor();
  assert.deepEqual(await page.locator("netsplit-panel [role=tab]").allInnerTexts(), ["Cause", "Inspect", "Events", "Checks"]);
  assert.deepEqual(await page.getByRole("button", { name: /Crash|Heal|Undo|Search|Shortest|Side by/ }).allInnerTexts(), []);
  await page.keyboard.press("f");
  await settled(page);
  assert.match(await caption(page), /cannot be changed/);
  const done = await inApp(page, ({ lab }) => [lab.fork().ok, lab.act({ crash: 0 }).ok, lab.explore({}).ok]);
  assert.deepEqual(done, [false, false, false]);
  await go(page, "#raft/even-majority");
  await opens(page, "raft/even-majority");
  await button(page, "Partition…").waitFor();
});

test("a recording survives a reload and a link, or says why not", async (t) => {
  const { text } = await (recorded ??= record(t));
  const visit = await lab.visit(t, { calm: true });
  const { page } = visit;
  await button(page, "Course").click();
  await page.locator(".open-file input").setInputFiles(join(folder, "out/run.json"));
  await button(page, "Show evidence").focus();
  await page.keyboard.press("ArrowLeft");
  await settled(page);
  const { event, events } = await cursor(page);
  await page.reload();
  await visit.started();
  await settled(page);
  assert.deepEqual([(await cursor(page)).event, (await cursor(page)).events], [event, events]);

  await button(page, "Share").click();
  const shared = await lab.visit(t, { path: await page.getByRole("textbox", { name: "Link" }).inputValue(), calm: true });
  await settled(shared.page);
  assert.equal((await cursor(shared.page)).event, event);

  // Spaces make the design too large for a link, for the storage, and for any other plan.
  const plan = JSON.parse(text);
  await dropRun(page, JSON.stringify({ ...plan, design: plan.design + " ".repeat(17 << 20) }));
  await button(page, "Share").click();
  await page.getByText("too large for a link. Share its file").waitFor();
  await page.reload();
  await page.getByText("could not keep run.json").waitFor();
});

test("all views of a recording fit a phone, in German", async (t) => {
  const { page } = await openRecording(t, { size: sizes.phone, theme: "dark", locale: "de-DE" });
  for (const view of ["cluster", "space-time", "history"]) {
    await page.locator(`#view-${view}`).click();
    await settled(page);
    assert.deepEqual(await misplaced(page), [], view);
  }
});

test("an anomaly among operations opens in History, and keeps its evidence while one rewinds", async (t) => {
  await download(t, `node.on("txn", ({ txn }) => ({ txn: txn.map(([f, key, value]) => [f, key, value ?? 999]) }));`);
  const flags = "test -w txn-rw-register --nodes n1 --rate 50 --time-limit 2 --init-timeout 60 --seed 1 --save txn --bin";
  await new Promise((done) => execFile(BINARY, [...flags.split(" "), process.execPath, "broadcast.mjs"], { cwd: folder }, done));
  const { page } = await lab.visit(t, { size: sizes.laptop, calm: true });
  await dropRun(page, await readFile(join(folder, "txn/run.json"), "utf8"));
  const [view, end_us] = await inApp(page, ({ look, run }) => [look.view, run.recording.recorded_until_us]);
  assert.equal(view, "history");
  const opened = await inApp(page, ({ lab }) => lab.cursor());
  assert.ok(opened.at_us < end_us - 500_000);
  await page.locator("netsplit-caption").getByRole("button", { name: "Show evidence" }).click();
  const evidence = page.locator(".violated .evidence");
  const listed = await evidence.innerText();
  assert.match(listed, /\[r \d+ 999\]/);
  await evidence.getByRole("button").first().click();
  await settled(page);
  assert.ok((await inApp(page, ({ lab }) => lab.cursor())).event < opened.event);
  assert.equal(await evidence.innerText(), listed);
});
