// Free play and moved actions are as in 4c4cfcd, playgrounds and walkthroughs as in 1ceee99, and presses and program files as in 541399db.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { headless } from "../support/headless.mjs";
import { linesOf, rowsOf } from "./files.mjs";

/**
 * Replays a link, and checks its fingerprint and that all its actions take effect at their released times.
 * @param {string} table
 * @param {string[]} row
 */
async function replay(table, [name, times_us, link]) {
  const { openLink } = await headless();
  const { value: lab, error } = await openLink(link);
  assert.ok(lab, `${name}: ${error?.message}`);
  const isCorrected = linesOf("corrected.txt").includes(`${table} ${name}`);
  assert.equal(lab.provenance().matches, !isCorrected, name);
  const taken = lab.branches()[0].interventions.filter(({ missed }) => !missed);
  assert.equal(taken.map(({ at_us }) => at_us).join(), times_us, name);
  return lab;
}

test("each system's free play keeps its fingerprint", async () => {
  const { Lab } = await headless();
  const rows = rowsOf("4c4cfcd/free-play.txt");
  assert.equal(rows.length, 13);
  for (const [system, at_us, fingerprint] of rows) {
    const { value: lab } = Lab.open({ system, free_play: true });
    await lab.seekTime(Number(at_us));
    assert.equal(lab.fingerprint(), fingerprint, system);
    lab.free();
  }
});

test("a link from free play opens as free play, with all its actions", async () => {
  const table = "4c4cfcd/free-play-links.txt";
  const rows = rowsOf(table);
  assert.equal(rows.length, 13);
  for (const row of rows) {
    const lab = await replay(table, row);
    assert.ok(lab.kind().introduction, row[0]);
    lab.free();
  }
});

test("a link with a moved action opens its lesson, with the action at its new time", async () => {
  const table = "4c4cfcd/moved-links.txt";
  const rows = rowsOf(table);
  assert.equal(rows.length, 2);
  for (const row of rows) {
    const lab = await replay(table, row);
    assert.equal(lab.scenario().id, row[0]);
    lab.free();
  }
});

test("a link from a playground opens as that playground, and misses no action", async () => {
  const { openLink, unwrap } = await headless();
  const rows = rowsOf("1ceee99/playground-links.txt");
  assert.equal(rows.length, 12);
  for (const [id, , , link] of rows) {
    const lab = unwrap(await openLink(link));
    assert.equal(`${lab.playground().system}/play`, id);
    assert.equal(lab.branches()[0].interventions.filter(({ missed }) => !missed).length, 4, id);
    lab.free();
  }
});

test("the link of a user's walkthrough opens at its stop, and keeps the name of its key", async () => {
  const { openLink, unwrap } = await headless();
  const [, , link] = rowsOf("1ceee99/lessons.txt").find(([file]) => file === "walkthrough.toml");
  const lab = unwrap(await openLink(link));
  const { stop, text } = lab.walkthrough();
  assert.deepEqual([stop, text], [3, "The write is acknowledged."]);
  assert.equal(lab.plan().interventions[0].action.request.operation.key, "balance");
  lab.free();
});

test("a link keeps its presses, so one Undo takes back a whole repair", async () => {
  const { openLink, unwrap } = await headless();
  const [, , , link] = rowsOf("541399db/playground-links.txt").find(([id]) => id === "raft/play");
  const lab = unwrap(await openLink(link));
  const actions = () => lab.plan().interventions.map(({ action }) => Object.keys(action)[0]);
  assert.deepEqual(actions(), ["crash", "cut", "request", "heal", "restart"]);
  unwrap(await lab.press("undo"));
  assert.deepEqual(actions(), ["crash", "cut", "request"]);
  lab.free();
});

test("a program file of version 1 gives its run, in the playground and from its link", async () => {
  const { Lab, loadProgram, openLink, unwrap } = await headless();
  const [[file, fingerprint, link]] = rowsOf("541399db/program-files.txt");
  const plan = await loadProgram("node.wasm", await readFile(new URL(`../../released/541399db/${file}`, import.meta.url)));
  const played = unwrap(Lab.open({ plan }));
  await played.seekTime(3_000_000);
  const followed = unwrap(await openLink(link));
  assert.deepEqual([played.fingerprint(), followed.fingerprint()], [fingerprint, fingerprint]);
  played.free();
  followed.free();
});

test("the Lab has every member that the manual named", async () => {
  const { Lab } = await headless();
  const members = linesOf("541399db/members.txt");
  assert.equal(members.length, 72);
  assert.deepEqual(
    members.filter((name) => !(name in Lab.prototype || name in Lab)),
    [],
  );
});
