// What a SCORM platform gets through outages, later visits and its own limits. These tests need no browser.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { Scorm12API } from "scorm-again";
import { importFromPage } from "../../support/in-node.mjs";
import { RECORD, SCORE, STATUS, STUDENT, standIn } from "../../support/platform.mjs";

const MODULES = ["entries/host-page/scorm-attempt.ts", "entries/host-page/scorm-copy.ts", "entries/host-page/scorm-platform.ts"];
const { Attempt, Platform, activityOf } = await importFromPage(MODULES);

/** @typedef {import("../../support/platform.mjs").Server} Server */

const PATH = "/pluginfile.php/17/mod_scorm/content/1/index.html";
const PASSED = ["passed", "100"];
const UNGRADED = ["incomplete", undefined];
const LONG = randomBytes(15_000).toString("base64");

let nowMs = 1e12;

/** @returns {Server} */
const newAttempt = (student = "ann", values = {}) => ({ values: { [STUDENT]: student, ...values } });
/** @param {Server} server */
const gradeIn = ({ values }) => [values[STATUS], values[SCORE]];

function newBrowser(items = new Map()) {
  return () => ({
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => items.set(key, value),
    removeItem: (key) => items.delete(key),
  });
}

/** @param {Map<string, string>} rows */
function databaseWith(rows) {
  const update = async (key, change) => {
    const text = change(rows.get(key) ?? "");
    if (text === "") rows.delete(key);
    else rows.set(key, text);
    return true;
  };
  return { found: new Map(rows), update };
}

/** The two ends of a channel between tabs. */
function newChannel() {
  const first = { postMessage: (data) => second.onmessage?.({ data }) };
  const second = { postMessage: (data) => first.onmessage?.({ data }) };
  return [first, second];
}

function blockedStorage() {
  throw new Error("The browser blocks its storage.");
}

/**
 * Starts a visit, up to the moment when the embed has resumed the work.
 * @param {Server} server
 */
async function enter(
  server,
  storage = newBrowser(),
  { api = standIn(server, Scorm12API), path = PATH, id = "own/echo", database, channel } = {},
) {
  const around = {
    activity: activityOf(path, id),
    storage,
    database,
    channel,
    isReachable: async () => !server.isOffline,
    nowMs: () => nowMs,
  };
  const attempt = new Attempt(Platform.connect(api), around);
  await attempt.report();
  await achieve(attempt, {});
  return attempt;
}

/** @param {Attempt} attempt */
async function achieve(attempt, { score = null, prediction = null, work = attempt.work?.text ?? "start" }) {
  attempt.record({ score, prediction, work });
  await attempt.report();
}

test("the stand-in claims success while offline, and does not send a value twice", () => {
  const server = { ...newAttempt(), isOffline: true };
  const api = standIn(server, Scorm12API);
  api.LMSSetValue(SCORE, "100");
  assert.equal(api.LMSCommit(""), "true");
  server.isOffline = false;
  api.LMSSetValue(SCORE, "100.0");
  api.LMSCommit("");
  assert.equal(server.values[SCORE], undefined);
});

for (const outage of [{ isOffline: true }, { replies: [503] }, { replies: [503, 503, 200] }, { replies: [503, 200, 503] }]) {
  test(`all values arrive after the outage ${JSON.stringify(outage)}, and nothing says so earlier`, async () => {
    const progress = { score: 100, prediction: { chosen: 1, right: 0 }, work: "solved" };
    const calm = newAttempt();
    await achieve(await enter(calm), progress);

    const server = newAttempt();
    const attempt = await enter(server, blockedStorage);
    Object.assign(server, outage);
    await achieve(attempt, progress);
    assert.deepEqual([gradeIn(server), attempt.isGradeReceived, attempt.isWorkReceived], [UNGRADED, false, false]);
    server.isOffline = false;
    await attempt.report();
    if (attempt.hasFailed) await attempt.report();
    assert.deepEqual([gradeIn(server), attempt.isGradeReceived, attempt.isWorkReceived], [PASSED, true, true]);
    assert.deepEqual(server.values, calm.values);
  });
}

test("a pass that was missed arrives at the next start, also in a corrected package or a reloaded frame", async () => {
  for (const isReloaded of [false, true]) {
    const server = newAttempt();
    const browser = isReloaded ? blockedStorage : newBrowser();
    const api = standIn(server, Scorm12API);
    const attempt = await enter(server, browser, { api });
    server.isOffline = true;
    await achieve(attempt, { score: 100, work: "solved" });
    attempt.finish();
    server.isOffline = false;
    await enter(server, browser, isReloaded ? { api } : { path: PATH.replace("/1/", "/2/") });
    assert.deepEqual(gradeIn(server), PASSED);
    assert.equal((await enter(server)).work.text, "solved");
  }
});

for (const ending of ["stays hidden", "is shown", "is closed"]) {
  test(`a hidden tab confirms nothing, and its pass arrives after an outage if it ${ending}`, async (t) => {
    const server = newAttempt();
    const attempt = await enter(server);
    globalThis.document = { hidden: true };
    t.after(() => delete globalThis.document);
    server.replies = [503, 503, 503];
    await achieve(attempt, { score: 100, work: "solved" });
    await attempt.report();
    assert.deepEqual([gradeIn(server), attempt.isGradeReceived, attempt.hasFailed], [UNGRADED, false, true]);

    document.hidden = ending !== "is shown";
    if (ending === "is closed") attempt.finish();
    else await attempt.report();
    assert.deepEqual([gradeIn(server), attempt.isGradeReceived], [PASSED, !document.hidden]);
    assert.equal((await enter(server)).work.text, "solved");
  });
}

test("a tab from an earlier login does not overwrite a missed pass or newer work in the database", async () => {
  const rows = new Map();
  const logIn = (server) => enter(server, newBrowser(), { database: databaseWith(rows) });
  const olderTab = await logIn(newAttempt());
  const server = newAttempt();
  const laterTab = await logIn(server);
  server.replies = [503];
  await achieve(laterTab, { score: 100, work: "solved" });
  await olderTab.report();
  olderTab.finish();
  const attempt = await logIn(server);
  assert.deepEqual([gradeIn(server), attempt.work.text], [PASSED, "solved"]);
});

test("half a repeat does not count as a received pass, and the next start completes it in any browser", async () => {
  const server = newAttempt();
  const attempt = await enter(server);
  server.replies = [503, 200, 503];
  await achieve(attempt, { score: 100 });
  await attempt.report();
  assert.deepEqual(gradeIn(server), ["completed", "99.99"]);

  server.isOffline = true;
  const next = await enter(server);
  assert.equal(next.isGradeReceived, false);
  server.isOffline = false;
  await next.report();
  assert.deepEqual([gradeIn(server), next.isGradeReceived], [PASSED, true]);
});

test("a pass in the record alone restores the grade in another browser", async () => {
  const server = newAttempt();
  await achieve(await enter(server), { score: 100 });
  const ungraded = newAttempt("ann", { [RECORD]: server.values[RECORD] });
  await enter(ungraded);
  assert.deepEqual(gradeIn(ungraded), PASSED);
});

test("a missed pass goes to no other learner, course or package in the same browser", async () => {
  const browser = newBrowser();
  for (const student of ["ann", "", "costarring"]) {
    const server = newAttempt(student);
    const attempt = await enter(server, browser);
    server.isOffline = true;
    await achieve(attempt, { score: 100, work: "solved" });
  }
  // "liquid" has the checksum of "costarring".
  const others = [["bob"], [""], ["liquid"], ["ann", { path: PATH.replace("17", "18") }], ["ann", { id: "own/lock" }]];
  for (const [student, activity] of others) {
    const server = newAttempt(student);
    const attempt = await enter(server, browser, activity);
    assert.deepEqual([gradeIn(server), attempt.work.text], [UNGRADED, "start"], student);
  }
});

test("a learner without an id is recognized by the platform's record", async () => {
  const server = newAttempt("");
  const browser = newBrowser();
  const attempt = await enter(server, browser);
  server.replies = [503];
  await achieve(attempt, { score: 100 });
  assert.notEqual((await enter(newAttempt(""), browser)).reader, attempt.reader);
  assert.equal((await enter(server, browser)).reader, attempt.reader);
  assert.deepEqual(gradeIn(server), PASSED);
});

test("worse code, an older tab and a later outage lower nothing", async () => {
  const server = newAttempt();
  const browser = newBrowser();
  const [olderEnd, newerEnd] = newChannel();
  const olderTab = await enter(server, browser, { channel: olderEnd });
  const attempt = await enter(server, browser, { channel: newerEnd });
  for (const score of [50, 17]) await achieve(attempt, { score });
  assert.deepEqual(gradeIn(server), ["incomplete", "50"]);
  await achieve(attempt, { score: 100 });
  await achieve(olderTab, { score: 67 });
  server.replies = [503, 200, 503];
  await achieve(attempt, { score: 0, work: "broken" });
  await attempt.report();
  assert.deepEqual(gradeIn(server), PASSED);
});

for (const [name, work] of Object.entries({ short: "solved", long: LONG })) {
  test(`confirmed ${name} work leaves the browser, and a deleted attempt stays deleted`, async () => {
    const [items, rows] = [new Map(), new Map()];
    const visit = (server) => enter(server, newBrowser(items), { database: databaseWith(rows) });
    const server = newAttempt();
    const attempt = await visit(server);
    server.isOffline = true;
    await achieve(attempt, { score: 100, prediction: { chosen: 1, right: 0 }, work });
    assert.deepEqual([items.size, rows.size], [1, 1]);
    server.isOffline = false;
    await attempt.report();
    attempt.finish();
    // A scrambled copy of long work stays until a visit has seen that the platform did not cut it.
    for (const [key, text] of [...items, ...rows]) {
      assert.ok(work === LONG && key.endsWith(" spare"), key);
      assert.ok(!server.values[RECORD].includes(text.slice(-40, -20)));
    }

    const reset = newAttempt();
    const fresh = await enter(reset, newBrowser(new Map(items)), { database: databaseWith(new Map(rows)) });
    assert.deepEqual([gradeIn(reset), fresh.work.text], [UNGRADED, "start"]);
    assert.ok((await visit(server)).work.text === work);
    assert.deepEqual([items.size, rows.size], [0, 0]);
  });
}

test("an edit that the platform has missed returns in a new attempt, but the confirmed pass does not", async () => {
  const browser = newBrowser();
  const server = newAttempt();
  const attempt = await enter(server, browser);
  await achieve(attempt, { score: 100, work: "solved" });
  attempt.record({ score: 100, prediction: null, work: "polished" });
  server.isOffline = true;
  attempt.finish();
  const reset = newAttempt();
  const fresh = await enter(reset, browser);
  assert.deepEqual([gradeIn(reset), fresh.work.text], [UNGRADED, "polished"]);
});

test("a mastery score decides the status but not the score, and work in the review that follows counts", async () => {
  for (const [score, status] of [
    [50, "failed"],
    [67, "passed"],
  ]) {
    const server = newAttempt("ann", { "cmi.student_data.mastery_score": "60" });
    const attempt = await enter(server);
    await achieve(attempt, { score });
    attempt.finish();
    server.values["cmi.core.lesson_mode"] = "review";
    const review = await enter(server);
    assert.deepEqual(gradeIn(server), [status, String(score)]);
    await achieve(review, { score: 100 });
    assert.deepEqual(gradeIn(server), PASSED);
  }
});

test("a preview earns nothing, now or later", async () => {
  const server = newAttempt("ann", { "cmi.core.lesson_mode": "browse" });
  const browser = newBrowser();
  const attempt = await enter(server, browser);
  await achieve(attempt, { score: 100 });
  attempt.finish();
  assert.deepEqual(gradeIn(server), ["browsed", undefined]);
  server.values["cmi.core.lesson_mode"] = "normal";
  await enter(server, browser);
  assert.deepEqual(gradeIn(server), UNGRADED);
});

test("the platform gets the time, and the last prediction before the pass", async () => {
  const server = newAttempt();
  const attempt = await enter(server);
  await achieve(attempt, { prediction: { chosen: 1, right: 0 } });
  await achieve(attempt, { prediction: { chosen: 2, right: 0 }, score: 100 });
  await achieve(attempt, { prediction: { chosen: 0, right: 0 } });
  nowMs += 3_725_000;
  attempt.finish();
  const names = ["id", "type", "student_response", "correct_responses.0.pattern", "result"];
  assert.deepEqual(
    names.map((name) => server.values[`cmi.interactions.0.${name}`]),
    ["prediction", "choice", "c", "a", "wrong"],
  );
  assert.equal(server.values["cmi.core.session_time"], "01:02:05");
});

test("long work uses the platform's room, also after an outage", async () => {
  for (const failures of [0, 1, 3, 5, 7]) {
    const server = newAttempt();
    const attempt = await enter(server);
    server.replies = Array(failures).fill(503);
    await achieve(attempt, { work: LONG });
    await attempt.report();
    await attempt.report();
    assert.ok((await enter(server)).work.text === LONG, `${failures} failures`);
  }
});

for (const beyond4096 of ["refuses", "cuts", "refuses later", "cuts later"]) {
  test(`a platform that ${beyond4096} keeps the grade and the earlier work, and the browser keeps the long work`, async () => {
    const server = { ...newAttempt(), beyond4096 };
    const browser = newBrowser();
    const attempt = await enter(server, browser);
    await achieve(attempt, { work: "short" });
    await achieve(attempt, { work: LONG, score: 100 });
    await attempt.report();
    const isHidden = beyond4096 === "cuts later";
    assert.deepEqual([gradeIn(server), attempt.isTooLong], [PASSED, !isHidden]);

    const elsewhere = await enter(server);
    assert.deepEqual([elsewhere.work.text, elsewhere.hasLostWork], ["short", isHidden]);
    const back = await enter(server, browser);
    await back.report();
    assert.deepEqual([back.work.text === LONG, back.isTooLong, back.isWorkReceived], [true, true, false]);
  });
}
