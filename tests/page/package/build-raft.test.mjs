// The command `netsplit-page build-raft`, and the stand-ins that it compiles with a student's code.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { before, test } from "node:test";
import { TOOLCHAINS } from "../support/go.mjs";
import { installedPackage } from "../support/package.mjs";
import { OLDER, PRESENT, writeLab } from "../support/raft-lab.mjs";

let project;

before(async () => (project = await installedPackage()));

/** @param {string} line the arguments @param {string} go */
function run(line, go = TOOLCHAINS.at(-1)) {
  const args = ["node_modules/.bin/netsplit-page", ...line.split(" ")];
  const env = { ...process.env, PATH: dirname(go), GOTOOLCHAIN: "local", GOROOT: "", GOFLAGS: "" };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: project, env, encoding: "utf8" });
  return { status, text: stdout + stderr };
}

/** @param {{ status: number, text: string }} result @param {number} status @param {RegExp} pattern */
function expect(result, status, pattern) {
  assert.equal(result.status, status, result.text);
  assert.match(result.text, pattern);
}

/** The texts of all files in a folder, by path. @param {string} folder */
function contentsOf(folder) {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = files.map((file) => join(file.parentPath, file.name));
  return Object.fromEntries(paths.map((path) => [relative(folder, path), readFileSync(path, "utf8")]));
}

/** Builds the present layout with one change of its protocol. @param {string} name @param {string} right @param {string} wrong */
function buildChanged(name, right, wrong) {
  const protocol = PRESENT["src/raft1/raft.go"];
  assert.ok(protocol.includes(right));
  writeLab(join(project, name), { ...PRESENT, "src/raft1/raft.go": protocol.replace(right, wrong) });
  return run(`build-raft ${name}/src/raft1 ${name}.wasm`);
}

const LAYOUTS = [
  { name: "present", files: PRESENT, go: TOOLCHAINS.at(-1) },
  { name: "older", files: OLDER, go: TOOLCHAINS[0] },
];

for (const { name, files, go } of LAYOUTS) {
  test(`the ${name} layout builds without a change, installs snapshots, and survives all faults`, () => {
    writeLab(join(project, name), files);
    expect(run(`build-raft ${name}`, go), 0, /Built raft.wasm/);
    assert.deepEqual(contentsOf(join(project, name)), files);
    expect(run("test raft.wasm --test-count 4 --time-limit 10"), 0, /All 4 seeds pass.*snapshot installed/s);
  });
}

test("a protocol that saves nothing fails, and the report has its roles", () => {
  expect(buildChanged("unsaved", "rf.persister.Save(state.Bytes(), rf.contents.Snapshot)", ""), 0, /Built/);
  expect(run("test unsaved.wasm --nemesis kill"), 1, /`logs-agree` failed.*n0 +running +role="leader" term=1/s);
});

test("servers that apply different commands fail, and the report has readable messages", () => {
  const swap = "rf.contents = *args\nif n := len(args.Log); n > 1 { args.Log[n-1] = args.Log[n-2] }";
  expect(buildChanged("diverging", "rf.contents = *args", swap), 0, /Built/);
  expect(run("test diverging.wasm"), 1, /`logs-agree` failed.*Copy Term=1 Base=\d+/s);
});

test("a skipped index halts its server", () => {
  expect(buildChanged("skipping", "CommandIndex: applied}", "CommandIndex: 2 * applied}"), 0, /Built/);
  expect(run("test skipping.wasm"), 2, /the index 2 on applyCh, but the next one must be 1/);
});

test("a wrong call says why", () => {
  expect(buildChanged("broken", "return rf\n", "return missing\n"), 1, /raft1\/raft.go:\d+:\d+: undefined: missing/);
  expect(run("build-raft broken", "/nowhere/go"), 1, /needs Go 1.21 or later/);
  expect(run("build-raft broken broken/src/raft1/raft.go"), 1, /must end in .wasm/);
  expect(run("build-raft node_modules"), 1, /has no Raft lab/);
  expect(run("build-raft absent"), 1, /no such folder/);
});
