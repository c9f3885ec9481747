// The page in the npm package: its command, and the manual's way from the tarball to a lesson in MkDocs.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { crashLeaderByButton, MANUALS_PAGE } from "../support/figures.mjs";
import { closeVisitsTo, DIST, laboratory, ROOT, serve } from "../support/harness.mjs";
import { installedPackage } from "../support/package.mjs";

const lab = laboratory();
const COMMAND = "node_modules/.bin/netsplit-page";
/** Without a `PATH`, the command can use no other program. */
const alone = (cwd) => ({ cwd, env: { PATH: "" }, encoding: "utf8" });
const command = (cwd, ...args) => spawnSync(process.execPath, [COMMAND, ...args], alone(cwd));
const hashOf = (content) => createHash("sha256").update(content).digest("base64");

test("serve opens the lab on loopback, sends only its files, and explains a busy port", async (t) => {
  const project = await installedPackage();
  const server = spawn(process.execPath, [COMMAND, "serve", "--port", "0"], alone(project));
  let url;
  t.after(async () => {
    await closeVisitsTo(url?.port);
    server.kill();
  });
  const [greeting] = await once(server.stdout, "data", { signal: AbortSignal.timeout(60_000) });
  url = new URL(/http:\/\/127\.0\.0\.1:\d+\//.exec(greeting)[0]);
  await lab.visit(t, { path: url.href, sites: [url.origin], calm: true });
  assert.equal((await fetch(`${url}..%2Fpackage.json`)).status, 404);
  assert.match(command(project, "serve", "--port", url.port).stderr, /is in use/);
  for (const args of [[], ["copy"], ["serve", "--prot"], ["serve", "--port", "x"]])
    assert.equal(command(project, ...args).status, 2);
});

test("verify passes the tutorial's lesson, and names the line of a false expectation", async () => {
  const project = await installedPackage();
  const [, lesson] = /```toml\n([^`]*)```/.exec(readFileSync(join(ROOT, "docs/first-lesson.md"), "utf8"));
  writeFileSync(join(project, "true.toml"), lesson);
  writeFileSync(join(project, "false.toml"), lesson.replace("S2.term >= 2", "S2.term >= 99"));
  const line = lesson.split("\n").findIndex((text) => text.startsWith("that")) + 1;
  const { status, stdout } = command(project, "verify", "true.toml", "false.toml");
  assert.equal(status, 1);
  assert.match(stdout, new RegExp(`^ok +true.toml.*\nFAILED false.toml.*\n +false.toml:${line}:8: .*not true: S2.term >= 99`));
  assert.equal(command(project, "verify", "missing.toml").status, 2);
});

test("verify and slides refuse a lesson that is no valid text, and read one with a byte order mark", async () => {
  const project = await installedPackage();
  const lesson = 'system = "raft"\ntitle = "Drei Server wählen"\n[plan]\ncluster = { servers = 3 }\nend = "1 s"\n';
  for (const [bytes, refusal] of [
    [Buffer.from(lesson, "latin1"), /bad\.toml: .*line 2, column 23\. It is probably Windows-1252/],
    [Buffer.concat([Buffer.from(lesson), Buffer.from("# more", "utf16le")]), /line 6, column 2\. It is probably UTF-16/],
  ]) {
    writeFileSync(join(project, "bad.toml"), bytes);
    for (const { status, stderr } of [command(project, "verify", "bad.toml"), command(project, "slides", "bad.toml", "bad")]) {
      assert.notEqual(status, 0);
      assert.match(stderr, refusal);
    }
  }
  writeFileSync(join(project, "marked.toml"), Buffer.from(`\ufeff${lesson}`, "utf16le").swap16());
  assert.equal(command(project, "verify", "marked.toml").status, 0);
});

test("copy writes the files of the worker's list, and an update touches only the earlier copy's own", async () => {
  const project = await installedPackage();
  const inCopy = (path) => join(project, "public/lab", path);
  assert.equal(command(project, "copy", "public/lab").status, 0);
  const list = readFileSync(inCopy("files.json"));
  const hashes = JSON.parse(list);
  const copied = readdirSync(inCopy(""), { recursive: true }).filter((path) => statSync(inCopy(path)).isFile());
  assert.deepEqual(
    copied.sort(),
    [...Object.keys(hashes), ".netsplit", "files.json", "netsplit.html", "service-worker.js"].sort(),
  );
  for (const [path, hash] of Object.entries(hashes)) assert.equal(hashOf(readFileSync(inCopy(path))), hash, path);
  assert.ok(readFileSync(inCopy("service-worker.js"), "utf8").includes(hashOf(list)));
  assert.equal(hashOf(readFileSync(inCopy("netsplit.html"))), hashOf(readFileSync(join(DIST, "netsplit.html"))));
  assert.ok(!copied.some((path) => path.endsWith(".map")));

  // An earlier version, with the user's additions.
  const earlier = { "lab/old.js": "old", "lab/edited.js": "old", "fence.js": "old", "../outside.txt": "old" };
  for (const [path, content] of Object.entries(earlier)) hashes[path] = hashOf(content);
  const files = {
    ...earlier,
    "lab/edited.js": "mine",
    "notes.txt": "mine",
    "embed.html": "mine",
    "files.json": JSON.stringify(hashes),
  };
  for (const [path, content] of Object.entries(files)) writeFileSync(inCopy(path), content);
  const kept = () =>
    Object.keys(files).filter((path) => existsSync(inCopy(path)) && String(readFileSync(inCopy(path))) === files[path]);
  assert.match(command(project, "copy", "public/lab").stderr, /nothing was copied.*\n {2}embed\.html\n$/);
  assert.deepEqual(kept(), Object.keys(files));
  cpSync(join(project, "node_modules/netsplit/page/embed.html"), inCopy("embed.html"));
  assert.match(command(project, "copy", "public/lab").stdout, /^Updated/);
  assert.deepEqual(kept(), ["lab/edited.js", "../outside.txt", "notes.txt"]);

  writeFileSync(inCopy("netsplit.html"), "mine");
  assert.match(command(project, "copy", "public/lab").stderr, /nothing was copied.*\n {2}netsplit\.html\n$/);

  mkdirSync(join(project, "notes"));
  writeFileSync(join(project, "notes/index.html"), "mine");
  assert.match(command(project, "copy", "notes").stderr, /a folder of its own/);
  assert.deepEqual(readdirSync(join(project, "notes")), ["index.html"]);
});

test("copy --only replaces a whole copy, runs the manual's figure and its lab, and explains what it leaves out", async (t) => {
  const project = await installedPackage();
  assert.match(command(project, "copy", "some/netsplit", "--only", "raft,locks").stderr, /no system "locks".*lock,/);
  assert.equal(command(project, "copy", "some/netsplit").status, 0);
  assert.equal(command(project, "copy", "some/netsplit", "--only", "Raft, lock").status, 0);
  const copied = readdirSync(join(project, "some/netsplit"), { recursive: true });
  assert.deepEqual(
    copied.filter((path) => /\.wasm$|netsplit\.html|worker|paxos-/.test(path)),
    ["modules/main_bg.wasm"],
  );
  writeFileSync(join(project, "some/netsplit/netsplit.html"), "mine");
  assert.equal(command(project, "copy", "some/netsplit", "--only", "raft,lock").status, 0);
  assert.match(command(project, "copy", "some/netsplit").stderr, /nothing was copied.*\n {2}netsplit\.html\n$/);
  writeFileSync(join(project, "some/index.html"), `${MANUALS_PAGE}<link rel="icon" href="data:,">`);
  const site = await serve(join(project, "some"), "/", "no-store", { compresses: false });
  t.after(site.stop);
  const visit = await lab.visit(t, { path: site.url, sites: [new URL(site.url).origin], started: false });
  visit.expectComplaint(/favicon/);
  assert.deepEqual(await visit.page.evaluate(crashLeaderByButton), { wasDisabled: true, hasNewLeader: true });

  await visit.page.goto(`${site.url}netsplit/#lock/play`);
  await visit.page.getByRole("button", { name: "Pause the holder" }).waitFor();
  await visit.page.evaluate(() => (location.hash = "paxos/play"));
  await visit.page.getByText("was made with --only raft,lock.").waitFor();
});

test("the manual's lesson plays to its takeaway on a nested page of the MkDocs example", async (t) => {
  const project = await installedPackage();
  const example = join(ROOT, "examples/mkdocs");
  const lesson = readFileSync(join(example, "docs/raft/two-crashes.toml"), "utf8");
  assert.ok(readFileSync(join(ROOT, "docs/embedding.md"), "utf8").includes(lesson), "the manual shows the example's lesson");
  cpSync(example, project, {
    recursive: true,
    filter: (path) => !/^\/(site|docs\/netsplit|node_modules|package)/.test(path.slice(example.length)),
  });
  assert.equal(command(project, "copy", "docs/netsplit", "--only", "raft,lock,clock,router").status, 0);
  const built = spawnSync(join(ROOT, "scripts/testing/mkdocs"), ["build", "--strict"], { cwd: project, encoding: "utf8" });
  assert.equal(built.status, 0, built.stderr);

  const site = await serve(join(project, "site"), "/course/", "no-store", { compresses: false });
  t.after(site.stop);
  const visit = await lab.visit(t, { path: site.url, sites: [new URL(site.url).origin], started: false });
  // The script first looks beside the built page.
  visit.expectComplaint(/404.*week-1\/two-crashes\.toml/);
  const embed = visit.page.frameLocator("iframe");
  await embed.getByText("Are its acknowledged writes lost?").waitFor();
  await visit.page.getByRole("main").getByRole("link", { name: "Week 1" }).click();
  await embed.getByRole("heading", { name: "Two crashes" }).waitFor();
  await embed.getByRole("button", { name: "Play", exact: true }).click();
  await embed.getByRole("button", { name: "Crash S2 and S3" }).click();
  await embed.getByRole("button", { name: "Write x = 7" }).click();
  await embed.locator(":root[data-settled]").waitFor({ state: "attached" });
  await embed.getByRole("button", { name: "Play to the next step" }).click();
  await embed.getByText("only while a majority is running").filter({ visible: true }).first().waitFor();

  await visit.page.goto(`${site.url}raft/week-2/`);
  const figure = visit.page.frameLocator("iframe");
  await figure.getByRole("button", { name: "Pause" }).waitFor();
  await visit.page.getByRole("button", { name: "Crash the leader" }).click();
  await figure.getByRole("option", { name: /^S1\b.*crashed/i }).waitFor({ state: "attached" });
});
