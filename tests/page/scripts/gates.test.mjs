// The commands that decide whether a change lands and whether a release is published.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { ALL, filesOf } from "../lists.mjs";
import { folderWith } from "./stand-ins.mjs";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));

/**
 * Runs a script in a project in which each list of page tests has one test, and that of `slow-code` fails.
 * @param {import("node:test").TestContext} t
 * @param {string} command
 * @param {Record<string, string>} [programs] other stand-ins
 */
function run(t, command, programs = {}) {
  const folder = folderWith(t, {
    "bin/cargo": "",
    "bin/node": 'if [ "$2" = slow-code ]; then echo "# fail 1"; exit 1; fi; echo "# pass 1"',
    "node_modules/.bin/tsc": "",
    "scripts/build": "echo BUILT",
    "scripts/setup": "",
    ...programs,
  });
  for (const file of ["Cargo.lock", "scripts/env", "scripts/test", "scripts/test-slow"])
    cpSync(join(ROOT, file), join(folder, file));
  const env = { HOME: folder, PATH: `${folder}/bin:${process.env.PATH}` };
  return spawnSync(command, { cwd: folder, env, shell: true, encoding: "utf8" });
}

test("a slow part runs alone, and builds the site", (t) => {
  const { status, stdout } = run(t, "scripts/test-slow lessons");
  assert.equal(status, 0);
  assert.match(stdout, /BUILT.*1 passed, 0 failed/s);
});

test("the slow parts share one build, go on after a failure, and name it at the end", (t) => {
  const { status, stdout } = run(t, "scripts/test-slow code lessons site");
  assert.equal(status, 1);
  assert.equal(stdout.match(/BUILT/g).length, 1);
  assert.match(stdout, /2 passed, 1 failed .*\(code \S+, lessons \S+, site \S+\), FAILED in code\n$/);
});

test("a slow part whose build fails does not test an older one", (t) => {
  for (const program of ["scripts/build", "bin/cargo"]) {
    const { status, stdout } = run(t, "scripts/test-slow lessons site", { [program]: "exit 1" });
    assert.equal(status, 1, program);
    assert.match(stdout, /0 passed, 0 failed .*FAILED in lessons site/, program);
  }
});

test("other commands stop at the first step that fails", (t) => {
  const { status, stdout } = run(t, "NETSPLIT_PROFILE=page scripts/test code lessons");
  assert.equal(status, 1);
  assert.match(stdout, /0 passed, 1 failed .*\(code \S+\), FAILED in code/);
});

test("no script relies on `set -e` to end it after a subshell or a condition, because Bash 3.2 does not", () => {
  const scripts = readdirSync(join(ROOT, "scripts"), { recursive: true }).map((path) => `scripts/${path}`);
  for (const path of [".ci/run", ...scripts.filter((path) => statSync(join(ROOT, path)).isFile())]) {
    const text = readFileSync(join(ROOT, path), "utf8");
    if (text.startsWith("#!/usr/bin/env bash"))
      assert.equal(text.match(/^ *(\(.*[^)]\)|\(\(.*\)\)|\[\[ .* \]\])$/gm), null, path);
  }
});

test("every page test is quick or in exactly one slow part", () => {
  assert.deepEqual(["quick", "slow-code", "slow-lessons", "slow-site"].flatMap(filesOf).sort(), ALL);
});

test("every slow part is a job of the workflow", (t) => {
  const [, parts] = /Parts: (.*)/.exec(run(t, "scripts/test-slow unknown").stderr);
  const workflow = readFileSync(join(ROOT, ".github/workflows/test.yml"), "utf8");
  assert.deepEqual(workflow.match(/(?<=make test-slow PARTS=)\w+/g), parts.split(" "));
});
