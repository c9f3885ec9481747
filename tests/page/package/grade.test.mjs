// The package's command `netsplit-grade`, on folders as learning platforms and students leave them.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { ROOT } from "../support/harness.mjs";
import { installedPackage } from "../support/package.mjs";
import { programOf } from "../support/programs.mjs";

const COMMAND = "node_modules/.bin/netsplit-grade";
const EXERCISE = `system = "own"
title = "Echo"
[exercise]
goal = "Reply."
seeds = 2
[[exercise.tests]]
name = "Calm"
[plan]
cluster = { servers = 1, clients = 1 }
end = "7 s"
generator = { from = "100 ms", until = "1 s", every = "300 ms", keys = 1, mix = { echo = 1 } }
[plan.design]
workload = "echo"
code = "// Your code."
`;
const RIGHT = '// Grüße\nnode.on("echo", ({ echo }) => ({ echo }));\n';
const THROWS = 'node.on("echo", () => {\n  throw new Error("\\x1b[2J\\nforged;=1+1");\n});';
/** Hours in a built-in function, where the engine counts no time. */
const STALLS = "Array.prototype.indexOf.call({ length: 2 ** 50 }, 1);";

const utf16 = (text) => Buffer.from(text, "utf16le");

/** Writes the exercise and a folder with these files, and returns the project. */
async function projectWith(folder, files) {
  const project = await installedPackage();
  writeFileSync(join(project, "echo.toml"), `\ufeff${EXERCISE.replaceAll("\n", "\r\n")}`);
  for (const [file, content] of Object.entries(files)) {
    mkdirSync(dirname(join(project, folder, file)), { recursive: true });
    if (file.endsWith("/")) mkdirSync(join(project, folder, file));
    else writeFileSync(join(project, folder, file), content);
  }
  return project;
}

const grade = (cwd, ...args) => spawnSync(process.execPath, [COMMAND, ...args], { cwd, encoding: "utf8" });

/** The rows after the heading, by file. */
function rowsOf(project, name) {
  const text = readFileSync(join(project, name), "utf8");
  assert.ok(text.startsWith('\ufeff"Student","File","Result","Points"'));
  const cellsOf = (line) =>
    [...`${line},`.matchAll(/(?:"((?:[^"]|"")*)"|(\d*)),/g)].map(([, text, n]) => text?.replaceAll('""', '"') ?? n);
  const rows = text.trimEnd().split("\r\n").slice(1).map(cellsOf);
  return Object.fromEntries(
    rows.map(([student, file, result, points, outOf, reason, , , link]) => [
      file,
      { student, result, points, outOf, reason, link },
    ]),
  );
}

test("every file and folder gets a row, every failure its reason and link, and every cell stays text", async () => {
  const passing = {
    "Zoë Müller_12_assignsubmission_file_/src/Echo.JS": `\ufeff${RIGHT.replaceAll("\n", "\r\n")}`,
    "big-endian.cjs": utf16(`\ufeff${RIGHT}`).swap16(),
    "little-endian.mjs": utf16(`\ufeff${RIGHT}`),
    "downloaded.mjs": await programOf(RIGHT),
    "formatted.js": (await programOf(RIGHT)).replace("{ // Your code begins", "{\n  // Your code begins"),
    'quote ", and\nline.js': RIGHT,
  };
  const others = {
    "throws.js": [THROWS, "failed", /Line 2: Error: \\u001b\[2J\\nforged;'=1\+1/],
    "downloaded-throws.mjs": [await programOf(THROWS), "failed", /Line 9: Error/],
    "empty.js": [" \n", "not graded", /empty/],
    "binary.js": ["PK\x03\x04\0", "not graded", /not UTF-8 at line 1, column 5/],
    "latin.js": [Buffer.from(RIGHT, "latin1"), "not graded", /line 1, column 6\. It is probably Windows-1252/],
    "huge.js": ["x".repeat(2e6), "not graded", /too large/],
    "long.js": [`//${"x".repeat(1e5)}`, "not graded", /the limit is 65,000/],
    "Ann/": ["", "not graded", /empty/],
    "Bob/echo.zip": ["", "skipped", /Unpack/],
    "Bob/echo.js.txt": [RIGHT, "skipped", /does not end in \.js/],
    "Cy/._echo.js": ["", "skipped", /macOS/],
    "node_modules/": ["", "skipped", /not searched/],
  };
  const risky = ["=1+1", "007", "1-2", "March 3", "TRUE", "@a"];
  const project = await projectWith("class", {
    ...passing,
    ...Object.fromEntries(Object.entries(others).map(([file, [content]]) => [file, content])),
    ...Object.fromEntries(risky.map((name) => [`${name}/a.js`, RIGHT])),
  });
  symlinkSync(".", join(project, "class/Bob/up"));
  symlinkSync("loop.js", join(project, "class/loop.js"));
  // macOS refuses a file name that is not UTF-8.
  const name = Buffer.from("José.js", process.platform === "darwin" ? "utf8" : "latin1");
  writeFileSync(Buffer.concat([Buffer.from(join(project, "class/")), name]), RIGHT);
  writeFileSync(join(project, "grades.csv"), "my notes");

  const { status, stdout, stderr } = grade(project, "echo.toml", "class", "--first-seed", "500", "--jobs", "2");
  assert.equal(status, 1, stderr);
  assert.equal(readFileSync(join(project, "grades.csv"), "utf8"), "my notes");
  assert.doesNotMatch(stdout + stderr, /[^\n\P{Cc}]|^forged|^line/mu);
  assert.match(stdout, /^formatted\.js +passed +1\/1 +2\/2$/m);
  assert.match(stdout, /Passing is no proof/);
  assert.match(stdout, /13 passed, 2 failed, 9 not graded, 5 skipped/);
  assert.match(stderr, /\[24\/24\]/);

  const rows = rowsOf(project, "grades-2.csv");
  for (const file of [...Object.keys(passing), "José.js"]) assert.equal(rows[file.replace("\n", "\\n")].points, "1", file);
  const found = {
    "Bob/": ["", "not graded", /no solution/],
    "Bob/up": ["", "skipped", /links to/],
    "loop.js": ["", "not graded", /symbolic links/],
  };
  for (const [file, [, result, reason]] of Object.entries({ ...others, ...found })) {
    assert.equal(rows[file].result, result, file);
    assert.match(rows[file].reason, reason);
    assert.ok(stdout.includes(file), file);
  }
  const students = Object.values(rows).map(({ student }) => student);
  for (const name of [...risky.map((name) => `'${name}`), "Zoë Müller_12_assignsubmission_file_"])
    assert.ok(students.includes(name), name);

  const { loadEngine, openLink } = await import(join(project, "node_modules/netsplit/netsplit.js"));
  await loadEngine();
  const { value: lab } = await openLink(rows["throws.js"].link);
  assert.deepEqual([Number(lab.plan().seed), lab.programErrors()[0].line], [500, 2]);
});

test("a student with only an archive is in the table and fails the command, unlike leftovers beside a solution", async () => {
  const files = { "Ann/a.js": RIGHT, "Ann/old.zip": "", "Ann/notes/": "", "Ann.zip": "", "Di.js": RIGHT, ".idea/": "" };
  const project = await projectWith("zipped", files);
  assert.equal(grade(project, "echo.toml", "zipped", "--csv", "zipped.csv").status, 0);
  await projectWith("zipped", { "Bob/echo.zip": "", "Cy.tar.gz": "" });
  const { status, stdout } = grade(project, "echo.toml", "zipped", "--csv", "zipped.csv");
  assert.equal(status, 1);
  assert.match(stdout, /^Bob\/ +not graded\nCy\.tar\.gz +not graded$/m);

  writeFileSync(join(project, "zipped.csv"), "my notes");
  assert.match(grade(project, "echo.toml", "zipped", "--csv", "zipped.csv").stderr, /would overwrite zipped\.csv/);
  assert.equal(readFileSync(join(project, "zipped.csv"), "utf8"), "my notes");
});

test("a flat export lists a student with only a misnamed file, says a syntax error once, and names a test's own nodes", async () => {
  const project = await projectWith("flat", {
    "Ann.js.txt": RIGHT,
    "Bob_2_assignsubmission_file_echo.js": "let x = ;",
    "Bob_2_assignsubmission_file_notes.pdf": "",
    "Cy_3_assignsubmission_file_echo.pdf": "",
    "Di.js": `${RIGHT}if (node.id === "n1") throw new Error();`,
    "README.txt": "",
  });
  const second = '[[exercise.tests]]\nname = "Two servers"\nservers = 2\n';
  writeFileSync(join(project, "two.toml"), EXERCISE.replace("[plan]", `${second}[plan]`));
  const { stdout, stderr } = grade(project, "two.toml", "flat", "--csv", "flat.csv");
  assert.match(stdout, /0 passed, 2 failed, 2 not graded, 2 skipped/, stderr);
  assert.match(stdout, /^Ann\.js\.txt +not graded$/m);
  assert.equal(stdout.match(/SyntaxError/g).length, 1);
  assert.match(stdout, /Two servers: .*n1 halts/);
});

test("a symbolic link that leads out of a submission is not graded", async () => {
  const files = { "model/a.js": RIGHT, "in/all/Ann/a.js": RIGHT, "in/all/Anna/a.js": RIGHT, "in/all/Flo/a.txt": RIGHT };
  const project = await projectWith("links", files);
  const foreign = {
    "Bob/a.js": "../../../model/a.js",
    "Cy/a.js": "../Ann/a.js",
    "Ann/b.js": "../Anna/a.js",
    "Di/src": "../../../model",
    "Ed/src": "../Ann",
    "Ed/a.js": "src/a.js",
    "Gus.js": "Ann/a.js",
    Hal: "Ann",
  };
  for (const [file, target] of Object.entries({ ...foreign, "Flo/a.js": "a.txt" })) {
    const path = join(project, "links/in/all", file);
    mkdirSync(dirname(path), { recursive: true });
    symlinkSync(target, path);
  }
  assert.equal(grade(project, "echo.toml", "links/in", "--csv", "links.csv").status, 1);
  const rows = rowsOf(project, "links.csv");
  for (const file of Object.keys(foreign)) {
    assert.equal(rows[`all/${file}`].result, "not graded", file);
    assert.match(rows[`all/${file}`].reason, /symbolic link that leads out/);
  }
  for (const student of ["Ann", "Anna", "Flo"]) assert.equal(rows[`all/${student}/a.js`].result, "passed");
});

test("a failure's link opens at that failure and holds no other test, and the printed seed repeats the grading", async () => {
  const project = await projectWith("secret", { "a.js": 'node.on("echo", () => ({ echo: "wrong" }));' });
  writeFileSync(join(project, "secret.toml"), EXERCISE.replace("[plan]", '[[exercise.tests]]\nname = "Hidden"\n[plan]'));
  const report = (...more) => grade(project, "secret.toml", "secret", "--csv", "secret.csv", ...more).stdout;
  const seedOf = (text) => /--first-seed (\d+)/.exec(text)[1];
  const first = report();
  assert.notEqual(seedOf(report()), seedOf(first));
  assert.equal(report("--first-seed", seedOf(first)), first);

  const { loadEngine, openLink } = await import(join(project, "node_modules/netsplit/netsplit.js"));
  await loadEngine();
  const { value: lab } = await openLink(rowsOf(project, "secret.csv")["a.js"].link);
  assert.equal(lab.exercise(), null);
  assert.doesNotMatch(JSON.stringify(lab.plan()), /Hidden/);
  assert.equal(String(lab.plan().seed), seedOf(first));
  assert.ok(lab.verdicts().some(({ status }) => status === "violated"));
});

test("--csv replaces only an unchanged table of its own", async () => {
  const project = await projectWith("kept", { "a.js": RIGHT });
  const gradeInto = (file) => grade(project, "echo.toml", "kept", "--csv", file, "--separator", ";");
  const read = (file) => readFileSync(join(project, file), "utf8");
  assert.deepEqual([gradeInto("kept.csv").status, gradeInto("kept.csv").status], [0, 0]);
  writeFileSync(join(project, "kept.csv"), read("kept.csv").replace('"passed";1', '"passed";0'));
  for (const file of ["kept.csv", "kept/a.js", "echo.toml"]) {
    const before = read(file);
    const { status, stderr } = gradeInto(file);
    assert.deepEqual([status, read(file)], [2, before]);
    assert.match(stderr, /would overwrite/);
  }
});

test("only the gain over the starting code gives points", async () => {
  const haltsAt = (id) => `${RIGHT}if (node.id === "${id}") throw new Error();`;
  const files = { "worse.js": haltsAt("n0"), "start.js": haltsAt("n1"), "better.js": haltsAt("n2"), "right.js": RIGHT };
  const project = await projectWith("gain", files);
  const larger = [2, 3].map((n) => `[[exercise.tests]]\nname = "${n} servers"\nservers = ${n}\n`).join("");
  const exercise = EXERCISE.replace("[plan]", `${larger}[plan]`).replace('"// Your code."', JSON.stringify(files["start.js"]));
  writeFileSync(join(project, "gain.toml"), exercise);
  const { stdout, stderr } = grade(project, "gain.toml", "gain", "--csv", "gain.csv");
  assert.match(stdout, /The starting code passes 1 of 3 tests/, stderr);
  assert.match(stdout, /^right\.js +passed +2\/2 /m);
  const rows = rowsOf(project, "gain.csv");
  const points = Object.keys(files).map((file) => `${rows[file].points}/${rows[file].outOf}`);
  assert.deepEqual(points, ["0/2", "0/2", "1/2", "2/2"]);
});

test("a solution that stalls stops only itself, and Ctrl+C keeps the results so far", async () => {
  const project = await projectWith("stalls", { "all/a.js": STALLS, "all/b.js": RIGHT, "all/c.js": STALLS });
  const args = [COMMAND, "echo.toml", "stalls", "--timeout", "8", "--jobs", "1", "--csv", "stalls.csv"];
  const child = spawn(process.execPath, args, { cwd: project, stdio: ["ignore", "ignore", "pipe"] });
  child.stderr.on("data", (text) => String(text).includes("[2/3]") && child.kill("SIGINT"));
  assert.equal((await once(child, "exit"))[0], 130);
  const rows = rowsOf(project, "stalls.csv");
  assert.match(rows["all/a.js"].reason, /stopped after 8 s/);
  assert.deepEqual([rows["all/b.js"].student, rows["all/b.js"].result], ["b", "passed"]);
  assert.match(rows["all/c.js"].reason, /interrupted/);
});

test("a built-in exercise passes its solution, and a command that cannot work says why", async () => {
  const project = await projectWith("few", {
    "right/a.js": readFileSync(join(ROOT, "tests/support/solutions/echo.js")),
    "none/a.pdf": "",
    "typo.toml": EXERCISE.replace("title", "titel"),
  });
  assert.equal(grade(project, "own/echo", "few/right", "--csv", "few.csv").status, 0);
  assert.match(grade(project, "--help").stdout, /--first-seed/);
  for (const [args, message] of [
    [[], /Usage/],
    [["own/echo", "few", "--seed"], /--seed/],
    [["own/echo", "few", "--first-seed", "1.5"], /whole number/],
    [["own/echo", "few", "--base", "localhost:8080"], /must be a URL/],
    [["own/echo", "missing"], /cannot read the folder missing/],
    [["own/echo", "few/none"], /has no \.js/],
    [["own/ecko", "few"], /own\/ecko/],
    [["few/typo.toml", "few"], /typo\.toml:2: /],
    [["raft/leader-crash", "few"], /not an exercise/],
    [["own/echo", "few", "--csv", "missing/a.csv"], /cannot write/],
  ]) {
    const { status, stderr } = grade(project, ...args);
    assert.equal(status, 2, stderr);
    assert.match(stderr, message);
  }
});
