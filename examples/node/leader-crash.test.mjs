// After `make package`, run `npm install && npm test` in this folder.
import assert from "node:assert/strict";
import { test } from "node:test";
import init, { Lab, linkOf, openLink, unwrap } from "netsplit";

await init();

test("Raft survives the crash of its leader, and a link repeats the run", async () => {
  const lab = unwrap(Lab.open({ scenario: "raft/leader-crash", steps: true }));
  await lab.seekTime(lab.scenario().end_us);
  const link = unwrap(await linkOf(lab));

  // If an assertion fails, append the link to the lab's URL to watch the run.
  assert.ok(lab.goal(), link);
  for (const { property, status } of lab.verdicts()) assert.equal(status, "holds", `${property} in ${link}`);

  const replay = unwrap(await openLink(link));
  assert.equal(replay.fingerprint(), lab.fingerprint());
});
