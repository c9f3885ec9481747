// The check `logs-agree` on program files. tests/protocols/programs/agreement.rs has its cases.
import assert from "node:assert/strict";
import { test } from "node:test";
import { headless } from "../../support/headless.mjs";
import { dissenting, program } from "../../support/program-files.mjs";

const { Lab, loadProgram, unwrap } = await headless();

const entries = { from: 6, list: [{ term: 1, request: { type: "write", key: 0, value: 7 } }] };

/** @param {Uint8Array} file */
async function played(file) {
  const lab = unwrap(Lab.open({ plan: await loadProgram("node.wasm", file) }));
  await lab.seekTime(100_000);
  const result = { verdicts: lab.verdicts(), printed: lab.programLog().lines.map(({ text }) => text) };
  lab.free();
  return result;
}

/** @param {Uint8Array} file */
const statusOf = async (file, id = "logs-agree") => (await played(file)).verdicts.find(({ property }) => property === id)?.status;

test("committed entries and the states of snapshots must agree", async () => {
  const logged = { show: { commit: 6 }, entries };
  const compacted = { snapshot: { index: 5, state: { x: 7 } } };
  for (const answer of [logged, compacted]) {
    assert.equal(await statusOf(program({ answer, workload: "g-set" })), "holds");
    assert.equal(await statusOf(dissenting(answer, { workload: "g-set" })), "violated");
  }
});

test("a log without a commit index is not checked, and one printed line says so", async () => {
  const { verdicts, printed } = await played(dissenting({ show: { commitIndex: 6 }, entries }));
  assert.ok(verdicts.every(({ property }) => property !== "logs-agree"));
  assert.equal(printed.length, 1);
  assert.match(printed[0], /no number in the field `commit`/);
});

test("a Raft may begin with a snapshot", async () => {
  const answer = { show: { role: "follower", term: 1, vote: null, commit: 5 }, entries };
  assert.equal(await statusOf(program({ answer, raft: true }), "raft-state"), "holds");
});
