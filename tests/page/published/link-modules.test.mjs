// The module that a shared link waits for, and the moment that the link shows.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { laboratory, ROOT } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { ask, frame, hostPage } from "../support/host-page.mjs";
import { go, opens, settled } from "../support/reading.mjs";

const lab = laboratory();
const { Lab, linkOf, readScenario } = await headless();

const FULL = "netsplit_bg.wasm";
const small = (system) => `modules/${system}_bg.wasm`;
const read = (path) => readFileSync(join(ROOT, path), "utf8");
const textOf = async (run) => (await linkOf(run)).value;
const modulesOf = ({ requests }) => requests.filter((url) => url.endsWith(".wasm")).map((url) => url.slice(lab.url.length));

async function runOf(source) {
  const opened = Lab.open(source);
  assert.ok(opened.ok, opened.error?.message);
  await opened.value.arrive();
  return opened.value;
}

/** A run just after an action. */
async function played(source) {
  const run = await runOf(source);
  await run.seekTime(3_000_000);
  assert.ok(run.act({ crash: 1 }).ok);
  return run;
}

async function atEnding(scenario) {
  const run = await runOf({ scenario, steps: true });
  await run.seekTime(run.scenario().end_us);
  await run.seekEvent(run.story().ending.event);
  return run;
}

async function shownIn(page) {
  await settled(page);
  return page.evaluate(() => {
    const { lab, run, look, caption } = document.querySelector("netsplit-lab").app;
    const { module, playing, hidesAnswers } = run;
    return { module, playing, hidesAnswers, view: look.view, caption: caption.text, fingerprint: lab.fingerprint() };
  });
}

/** Opens a run's link, which must show the run's moment, paused. The full module never arrives. */
async function assertShows(t, page, run, expected) {
  const prepare = (page) => page.route(`**/${FULL}`, () => {});
  const visit = await lab.visit(t, { path: page + (await textOf(run)), prepare });
  const shown = await shownIn(visit.page);
  const module = run.plan().system;
  assert.deepEqual(shown, { ...shown, module, playing: false, fingerprint: run.fingerprint(), ...expected });
  assert.equal(modulesOf(visit)[0], small(module));
  return visit;
}

test("a playground's link shows its event in the address's view", async (t) => {
  const run = await played({ scenario: "lock/play" });
  const view = run.system().views[1];
  await assertShows(t, `?view=${view}`, run, { view, caption: run.recentEvents("story", 1)[0].text });
});

test("a walkthrough's link shows its stop", async (t) => {
  const run = await runOf({ scenario: "raft/how-it-works" });
  run.goToStop(11);
  await assertShows(t, "", run, { caption: run.walkthrough().text });
});

test("a lesson's link shows the lesson's caption", async (t) => {
  const run = await atEnding("raft/acknowledged-write");
  await assertShows(t, "", run, { caption: run.story().caption });
});

test("a link to a violation tells it", async (t) => {
  const lesson = await atEnding("lock/pause-unfenced");
  const run = await runOf({ plan: lesson.plan() });
  const violationOf = (run) => run.verdicts().find(({ status }) => status === "violated");
  await run.seekEvent(violationOf(lesson).witness.event_n + 1);
  await assertShows(t, "", run, { caption: violationOf(run).text });
});

test("an embed of a run without a scenario loads one module and its texts, and hides the answers", async (t) => {
  const run = await played({ system: "clock", free_play: true });
  const visit = await assertShows(t, "embed.html?lang=de&answers=0", run, { hidesAnswers: true });
  assert.deepEqual(modulesOf(visit), [small("clock")]);
  const place = (path) => visit.requests.indexOf(lab.url + path);
  assert.ok(place(small("clock")) < place("styles/embed-lab.css"), "the module does not wait for the lab's scripts");
  assert.ok(visit.requests.includes(`${lab.url}modules/clock.de.json`));
  assert.ok(!visit.requests.includes(`${lab.url}data/words/de.json`));
});

test("a link that a host opens needs only its system's module", async (t) => {
  const { page, visit } = await hostPage(lab, t, (at) => frame(`${at.lab}embed.html?parent=${at.host}`));
  await page.waitForFunction(() => window.got.length > 0);
  const { state } = await ask(page, { type: "open", address: await textOf(await played({ scenario: "lock/play" })) });
  assert.equal(state.scenario, "lock/play");
  assert.deepEqual(modulesOf(visit), [small("raft"), small("lock")]);
});

const raft = await runOf({ scenario: "raft/leader-crash" });
const givenLogs = await runOf({ plan: raft.givenPlan(raft.given().example).value });

test("the download starts before the page's scripts arrive, with the full module if a small one would not do", async (t) => {
  const linkTo = async (source) => textOf(await runOf(source));
  const empty = (await runOf({ system: "raft" })).plan();
  const pairWith = (second) => linkTo({ plan: { ...empty, second: { settings: [], mutants: [], ...second } } });
  const plain = await textOf(raft);
  const lesson = readScenario("lesson", read("tests/released/1ceee99/lesson-lock.toml")).value.plan;
  const cases = [
    ["a lesson", plain, small("raft")],
    ["two branches", `${plain}*${plain.slice(1)}`, small("raft")],
    ["a pair of one system", await pairWith({}), small("raft")],
    ["a pair of two systems", await pairWith({ system: "paxos" }), FULL],
    ["an own lesson", await linkTo({ plan: lesson }), FULL],
    ["given logs", await textOf(givenLogs), FULL],
    ["a recording", await linkTo({ plan: JSON.parse(read("tests/released/1b2b049/saved-run-recording.json")) }), FULL],
    ["an old format", /#v1\.[\w-]+/.exec(read("tests/tools/links/v2.txt"))[0], FULL],
    ["a truncated link", plain.slice(0, -20), FULL],
  ];
  const prepare = (page) => page.route(/\.(js|wasm)$/, () => {});
  const { page } = await lab.visit(t, { path: "about:blank", started: false, prepare });
  for (const [name, link, module] of cases) {
    await page.goto("about:blank");
    const requested = page.waitForRequest(/\.wasm$/);
    await page.goto(lab.url + link, { waitUntil: "commit" });
    assert.equal((await requested).url(), lab.url + module, name);
  }
});

test("a link with given logs keeps its question in a tab that has a small module", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await go(page, await textOf(givenLogs));
  await opens(page, "");
  const answer = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.givenAnswer(null));
  assert.equal(answer.headline, givenLogs.givenAnswer(null).headline);
});
