import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { devNull } from "node:os";
import { test } from "node:test";
import { loadEngine, openLink } from "netsplit";

for (const [command, expected] of [
  [`npx --no -- netsplit-grade own/echo solutions --csv ${devNull}`, 1],
  ["node grade.mjs own/echo solutions", 0],
])
  test(`${command}: only the right solution passes, and each other one gets links to its failures`, async () => {
    const { stdout, status } = spawnSync(command, { shell: true, encoding: "utf8" });
    assert.equal(status, expected);
    assert.deepEqual(stdout.match(/^\S+: failed/gm), ["endless.js: failed", "wrong.js: failed"]);
    assert.match(stdout, /^right\.js +passed/m);
    assert.match(stdout, /To repeat this grading, pass --first-seed \d{7,}/);

    await loadEngine();
    const links = stdout.match(/#v1\.\S+/g);
    assert.ok(links.length >= 2);
    for (const link of links) {
      const { value: lab } = await openLink(link);
      assert.ok(lab.verdicts().some(({ status }) => status === "violated"));
    }
  });
