// After `make package`, run `npm install && npm test` in this folder.
import assert from "node:assert/strict";
import { test } from "node:test";
import init, { Lab, linkOf, openLink } from "netsplit";

await init();

test("Raft survives the crash of its leader, and a link repeats the run", async () => {
  const { value: lab } = Lab.open({ scenario: "raft/leader-crash", steps: true });
  await lab.seekTime(lab.scenario().end_us);
  const { value: link } = await linkOf(lab);

  // If an assertion fails, append the link to the lab's URL to watch the run.
  assert.ok(lab.goal(), link);
  for (const { property, status } of lab.verdicts()) assert.equal(status, "holds", `${property} in ${link}`);

  const { value: replay } = await openLink(link);
  assert.equal(replay.fingerprint(), lab.fingerprint());
});
