// The commands that the README and the guide print, pasted into a shell in a project beside the clone.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { TOOLCHAINS } from "../support/go.mjs";
import { BINARY, ROOT } from "../support/harness.mjs";
import { installedPackage } from "../support/package.mjs";

/** Blocks that need a long build, other tools, the network, or the reader's own program. `scripts/testing/copied-example` runs those with Cargo. */
const NOT_RUN = /\b(make|cargo|parallel|pdflatex|build-raft) |--bin \.\/node|@resvg/;
/** The examples of these commands find the failure that they are meant to show, so they exit with 1. */
const FINDS_A_FAILURE = /^(netsplit explore(?!.*--systematic)|netsplit test|npx --no -- netsplit-(grade|page test)) /;

const read = (path) => readFileSync(join(ROOT, path), "utf8");
const pagesIn = (folder) => readdirSync(join(ROOT, folder)).flatMap((name) => (name.endsWith(".md") ? `${folder}/${name}` : []));
/** The others rely on the first page's installation. */
const GUIDE = [...new Set(["docs/install.md", "README.md", ...pagesIn("docs"), ...pagesIn("docs/systems")])];

/**
 * A page's blocks of commands. A command goes on in indented lines, and a block that sets a variable stays whole.
 * A block of text that follows at once is `shown` as their output.
 */
function blocksOf(page) {
  const blocks = [];
  for (const [, script, shown] of read(page).matchAll(/```sh\n(.*?)```(?:\n\n```text\n(.*?)```)?/gs)) {
    if (NOT_RUN.test(script)) continue;
    blocks.push({ commands: /^\w+=/.test(script) ? [script] : script.trim().split(/\n(?! )/), shown });
  }
  return blocks;
}

/** The output has the shown text in its order. An ellipsis stands for any text. */
function assertShows(output, shown) {
  let from = 0;
  for (const part of shown.split("…").map((part) => part.trim())) {
    const at = output.indexOf(part, from);
    assert.ok(at >= 0, `${part}\nis not in:\n${output}`);
    from = at + part.length;
  }
}

test("every target of make that the manual names exists", () => {
  const targets = read("Makefile").match(/^[\w-]+(?=:)/gm);
  for (const page of [...GUIDE, "CONTRIBUTING.md"])
    for (const [, target] of read(page).matchAll(/(?:^|`)make ([\w-]+)(?=`| {2})/gm))
      assert.ok(targets.includes(target), `${page}: make ${target}`);
});

test("the guide's commands work when pasted", async (t) => {
  // This also writes the tarball.
  await installedPackage();
  const folder = mkdtempSync(join(tmpdir(), "reader-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const cwd = join(folder, "project");
  mkdirSync(cwd);
  symlinkSync(ROOT, join(folder, "netsplit"));
  writeFileSync(join(cwd, "split.toml"), /```toml\n(.*?)```/s.exec(read("docs/first-lesson.md"))[1]);
  const env = {
    ...process.env,
    PATH: `${dirname(BINARY)}:${dirname(TOOLCHAINS.at(-1))}:${process.env.PATH}`,
    npm_config_offline: "true",
  };
  for (const page of GUIDE)
    for (const { commands, shown } of blocksOf(page)) {
      let output = "";
      for (const command of commands)
        await t.test(`${page}: ${command.split("\n", 1)[0]}`, () => {
          const { status, stdout, stderr } = spawnSync("bash", ["-ec", command], { cwd, env, encoding: "utf8" });
          assert.equal(status, FINDS_A_FAILURE.test(command) ? 1 : 0, stdout + stderr);
          output += stdout;
        });
      if (shown) await t.test(`${page}: the output is the one shown`, () => assertShows(output, shown));
    }
});

test("the first check of a history prints what the manual shows", () => {
  const page = "docs/reference/histories.md";
  const [command] = blocksOf(page)[0].commands;
  const env = { ...process.env, PATH: `${dirname(BINARY)}:${process.env.PATH}` };
  const { stdout } = spawnSync("bash", ["-c", command], { cwd: ROOT, env, encoding: "utf8" });
  assert.equal(stdout, /```text\n(.*?)```/s.exec(read(page))[1]);
});
