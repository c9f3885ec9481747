// The command `netsplit-page animation`, from the installed package. share/animation-frames.test.mjs checks what the frames say.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { countOf, decoded } from "../support/animation.mjs";
import { ROOT } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { installedPackage } from "../support/package.mjs";

const LIGHT = { paper: "#FCFCFA", ink: "#1B1F24", violated: "#A3152C" };
const DARK_PAPER = "#14171B";

async function animation(cwd, ...args) {
  const command = join(await installedPackage(), "node_modules/.bin/netsplit-page");
  return spawnSync(process.execPath, [command, "animation", ...args], { cwd, encoding: "utf8" });
}

/** A folder that has the rasterizer. The project around it stays without. */
async function folderWithRasterizer() {
  const folder = mkdtempSync(join(await installedPackage(), "animation-"));
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(join(ROOT, "node_modules/@resvg"), join(folder, "node_modules/@resvg"));
  return folder;
}

async function written(folder, source, file, ...flags) {
  const { status, stdout, stderr } = await animation(folder, source, file, ...flags);
  assert.equal(status, 0, stderr);
  assert.doesNotMatch(stderr, /typeface/);
  return { markdown: stdout, ...decoded(readFileSync(join(folder, file))) };
}

test("a famous failure becomes a small GIF that ends on its harm", async () => {
  const gif = await written(await folderWithRasterizer(), "lock/play?show=paused-holder", "pictures/lock.gif");
  const length_ms = gif.delays_ms.reduce((sum, ms) => sum + ms);
  assert.ok(gif.loops && gif.delays_ms.length > 50 && gif.delays_ms.at(-1) >= 4000);
  assert.ok(gif.bytes < 100 * length_ms, `${gif.bytes} bytes for ${length_ms} ms`);
  assert.ok(countOf(gif.last, LIGHT.paper) > (gif.width * gif.height) / 2);
  assert.ok(countOf(gif.last, LIGHT.violated) > countOf(gif.first, LIGHT.violated) + 200);
  // The first rows have only the title.
  assert.ok(countOf(gif.first.slice(0, 4 * gif.width * 32), LIGHT.ink) > 100);
  assert.match(gif.markdown, /^!\[A paused holder\. .{40,}\]\(pictures\/lock\.gif\)\n$/);
});

test("a link's run gets the chosen look, and its Markdown leads back to the run", async () => {
  const { Lab, linkOf, openLink, unwrap } = await headless();
  const played = unwrap(Lab.open({ scenario: "raft/play" }));
  await played.seekTime(1_000_000);
  unwrap(played.press("crash leader"));
  await played.seekTime(1_010_000);
  const link = `https://course.example/lab/${unwrap(await linkOf(played))}`;
  const flags = ["--theme", "dark", "--lang", "de", "--algorithm", "--width", "400"];
  const gif = await written(await folderWithRasterizer(), link, "raft.gif", ...flags);
  assert.ok(gif.width > 700 && countOf(gif.last, DARK_PAPER) > (gif.width * gif.height) / 2);
  const [, url] = /\]\((https:\/\/course\.example\/lab\/\?lang=de[^)]+)\)\n$/.exec(gif.markdown);
  const opened = unwrap(await openLink(url));
  assert.ok(opened.cursor().at_us < 1_000_000);
  await opened.seekTime(1_010_000);
  assert.equal(opened.fingerprint(), played.fingerprint());
});

test("each refusal names its cause, and writes nothing", async () => {
  const folder = await folderWithRasterizer();
  writeFileSync(join(folder, "mine.gif"), "mine");
  const refusals = [
    [["raft/play", "mine.gif"], /overwrite your file mine\.gif/],
    [["raft/play", "a.png"], /must end in \.gif/],
    [["raft/play", "a.gif", "--theme", "blue"], /light or dark, not "blue"/],
    [["raft/play", "a.gif", "--width", "9"], /from 360 to 1600/],
    [["raft/play", "a.gif", "--view", "map"], /--view must be one of cluster/],
    [["raft/play", "a.gif", "--remedy"], /needs a famous failure/],
    [["raft/play", "a.gif", "--from", "2s", "--to", "1s"], /is empty/],
    [["raft/play", "a.gif", "--to", "10min"], /at most 120 seconds.*such as --to \d/],
    [["raft/play", "a.gif", "--hide-answers"], /only the command slides takes --hide-answers/],
  ];
  for (const [args, message] of refusals) {
    const { status, stderr } = await animation(folder, ...args);
    assert.notEqual(status, 0);
    assert.match(stderr, message);
  }
  assert.ok(!existsSync(join(folder, "a.gif")));
  assert.equal(readFileSync(join(folder, "mine.gif"), "utf8"), "mine");
});

test("the package does not install the rasterizer, and the command says how to", async () => {
  const { status, stderr } = await animation(await installedPackage(), "raft/play", "a.gif");
  assert.equal(status, 1);
  assert.match(stderr, /npm install --save-dev @resvg\/resvg-wasm@2\n$/);
});
