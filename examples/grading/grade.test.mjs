import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { loadEngine, openLink } from "netsplit";

test("only the right solution passes, and each other one gets a link to its failure", async () => {
  const report = execFileSync(process.execPath, ["grade.mjs", "own/echo", "solutions"], { encoding: "utf8" });
  assert.deepEqual(report.match(/^\S.*/gm), ["endless.js: failed", "right.js: passed", "wrong.js: failed"]);

  await loadEngine();
  const links = report.match(/#v1\.\S+/g);
  assert.equal(links.length, 2);
  for (const link of links) {
    const { value: lab } = await openLink(link);
    assert.ok(lab.verdicts().some(({ status }) => status === "violated"));
  }
});
