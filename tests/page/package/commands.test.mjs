// The commands that the README and the guide print, pasted into a shell in a project beside the clone.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { BINARY, ROOT } from "../support/harness.mjs";
import { installedPackage } from "../support/package.mjs";

/** Blocks that need a long build, other tools, or the reader's own program. `scripts/testing/copied-example` runs those with Cargo. */
const NOT_RUN = /\b(make|cargo|parallel|pdflatex) |--bin \.\/node/;
/** The examples of these commands find the failure that they are meant to show, so they exit with 1. */
const FINDS_A_FAILURE = /^(netsplit explore(?!.*--systematic)|netsplit test|npx --no -- netsplit-grade) /;

const read = (path) => readFileSync(join(ROOT, path), "utf8");
const pagesIn = (folder) => readdirSync(join(ROOT, folder)).flatMap((name) => (name.endsWith(".md") ? `${folder}/${name}` : []));
/** The others rely on the first page's installation. */
const GUIDE = [...new Set(["docs/install.md", "README.md", ...pagesIn("docs"), ...pagesIn("docs/systems")])];

/** The commands of a page's blocks. A command goes on in indented lines, and a block that sets a variable stays whole. */
function commandsOf(page) {
  const blocks = [...read(page).matchAll(/```sh\n(.*?)```/gs)].map(([, block]) => block).filter((block) => !NOT_RUN.test(block));
  return blocks.flatMap((block) => (/^\w+=/.test(block) ? block : block.trim().split(/\n(?! )/)));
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
  const env = { ...process.env, PATH: `${dirname(BINARY)}:${process.env.PATH}`, npm_config_offline: "true" };
  for (const page of GUIDE)
    for (const command of commandsOf(page))
      await t.test(`${page}: ${command.split("\n", 1)[0]}`, () => {
        const { status, stdout, stderr } = spawnSync("bash", ["-ec", command], { cwd, env, encoding: "utf8" });
        assert.equal(status, FINDS_A_FAILURE.test(command) ? 1 : 0, stdout + stderr);
      });
});
