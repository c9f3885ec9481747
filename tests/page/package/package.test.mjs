// The npm package, installed in a project of its own: in Node, in a plain page, and beside the page and the command line.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { before, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { build } from "esbuild";
import { BINARY, laboratory, serve } from "../support/harness.mjs";
import { installedPackage } from "../support/package.mjs";
import { until } from "../support/reading.mjs";

const run = promisify(execFile);
const ROOT = fileURLToPath(new URL("../../../", import.meta.url));

const manual = await readFile(join(ROOT, "docs/reference/javascript.md"), "utf8");
const [, example = ""] = /```js\n(import init, \{ Lab, unwrap \}[\s\S]*?)```/.exec(manual) ?? [];
// `tests/course/sessions/playback.rs` does the same natively, and holds the fingerprint in the manual against that.
const [, said = ""] = /"([0-9a-f]{32})"/.exec(example) ?? [];
assert(said, "the manual has an example in JavaScript, which names a fingerprint");

const lab = laboratory();
/** A project that has nothing but the lab's package. */
let project = "";
/** The package's exports, in this process. */
let netsplit;

before(async () => {
  project = await installedPackage();
  netsplit = await import(pathToFileURL(join(project, "node_modules/netsplit/netsplit.js")));
  await netsplit.default();
});

test("the manual's example ends as it says there in Node, and Node with it", async () => {
  // So long that it takes many slices.
  await writeFile(join(project, "example.mjs"), `${example}\nawait lab.seekTime(10_000_000);`);
  const { stdout } = await run("node", ["example.mjs"], { cwd: project, timeout: 60_000 });
  assert.ok(stdout.trimEnd().endsWith(said), stdout);
});

test("the lab and the engine start from the script where a Blob has no stream, as under jsdom in an older Node", async () => {
  const script = `delete Blob.prototype.stream; delete process.getBuiltinModule;\n${example}\nawait (await import("netsplit")).loadEngine();`;
  await writeFile(join(project, "jsdom.mjs"), script);
  const { stdout } = await run("node", ["jsdom.mjs"], { cwd: project, timeout: 60_000 });
  assert.ok(stdout.trimEnd().endsWith(said), stdout);
});

test("Node starts from the wasm files, without the classes of `fetch`", { skip: !process.getBuiltinModule }, async () => {
  const refuse = 'Object.defineProperty(globalThis, "Response", { get: () => process.exit(1) });';
  await writeFile(join(project, "files.mjs"), `${refuse}\n${example}\nawait (await import("netsplit")).loadEngine();`);
  const { stdout } = await run("node", ["files.mjs"], { cwd: project, timeout: 60_000 });
  assert.ok(stdout.trimEnd().endsWith(said), stdout);
});

test("a bundle has the wasm, though its files stay behind", async () => {
  const outfile = join(project, "bundle.mjs");
  await build({ stdin: { contents: example, resolveDir: project }, bundle: true, format: "esm", outfile });
  const { stdout } = await run("node", [outfile], { timeout: 60_000 });
  assert.ok(stdout.trimEnd().endsWith(said), stdout);
});

test("the manual's example ends as it says there in a plain page, however slow the machine is", async (t) => {
  const script = example.replace('"netsplit"', '"./node_modules/netsplit/netsplit.js"');
  await writeFile(
    join(project, "index.html"),
    `<!doctype html><link rel="icon" href="data:," /><script type="module">${script}</script>`,
  );
  const site = await serve(project);
  t.after(site.stop);
  let printed;
  await lab.visit(t, {
    path: site.url,
    sites: [new URL(site.url).origin],
    started: false,
    async prepare(page) {
      const session = await page.context().newCDPSession(page);
      await session.send("Emulation.setCPUThrottlingRate", { rate: 8 });
      printed = page.waitForEvent("console");
    },
  });
  const [, fingerprint] = (await printed)?.args() ?? [];
  assert.equal(await fingerprint?.jsonValue(), said);
});

/** The fingerprint that `netsplit run` reports with these arguments. */
async function nativeFingerprint(...args) {
  const { stdout } = await run(BINARY, ["run", "--json", "--level", "story", ...args], { maxBuffer: 1 << 26 });
  return JSON.parse(stdout.trimEnd().split("\n").at(-1)).fingerprint;
}

function ok(result) {
  assert.ok(result.ok, JSON.stringify(result.error));
  return result.value;
}

/** Opens a lesson with its steps, and plays it to its end. */
async function performed(source) {
  const opened = ok(netsplit.Lab.open({ ...source, steps: true }));
  ok(await opened.seekTime(opened.scenario().end_us));
  return opened;
}

/** A lesson that is not built in, as a file and as a plan. */
async function ownLesson() {
  const file = join(project, "own.toml");
  const steps =
    '[[steps]]\ntext = "Crash it"\ndo = { crash = "leader" }\nuntil = "1 server with role = leader, status = running"';
  const text = `system = "raft"\nquestion = "Mine?"\nstart_at = "1 s"\n${steps}\n[plan]\ncluster = { servers = 3 }\nend = "3 s"\n`;
  await writeFile(file, text);
  const { plan, diagnostics } = ok(netsplit.readScenario("own.toml", text));
  assert.deepEqual(diagnostics, []);
  return { file, plan };
}

test("`steps` gives the run of `netsplit run --steps`: for lessons, a pair, a traitor, a seed, a fix and a file", async () => {
  const own = await ownLesson();
  const lessons = [
    "raft/leader-crash",
    "lock/pause-unfenced",
    "bus/delivered-twice",
    "store/one-partition",
    "pbft/you-are-the-traitor",
  ];
  const scenario = "raft/leader-crash";
  const fix = { ...ok(netsplit.Lab.open({ scenario })).fixPlan(), interventions: [] };
  for (const [source, ...args] of [
    ...lessons.map((id) => [{ scenario: id }, id]),
    [{ scenario, seed: 9 }, scenario, "--seed", "9"],
    [{ scenario, plan: fix }, scenario, "--fix"],
    [{ plan: own.plan }, own.file],
  ]) {
    const opened = await performed(source);
    assert.ok(opened.plan().interventions.length > 0, `${args} has actions`);
    assert.equal(opened.fingerprint(), await nativeFingerprint(...args, "--steps"), `${args}`);
  }
});

test("`steps` never solves a challenge, and adds nothing to a run that has actions", async () => {
  const { Lab, scenarios } = netsplit;
  const challenges = scenarios().filter(({ kind }) => kind === "challenge");
  assert.ok(challenges.length > 0);
  const scenario = "raft/leader-crash";
  const acted = await performed({ scenario });
  const refused = [{ system: "raft" }, { scenario, plan: acted.plan() }, { link: ok(acted.link()) }];
  for (const source of [...challenges.map(({ id }) => ({ scenario: id })), ...refused])
    assert.equal(Lab.open({ ...source, steps: true }).error?.code, "no-steps", Object.values(source)[0]);
  assert.equal(Lab.open({ scenario, steps: "yes" }).error?.place, "source.steps");
});

test("the package and the command line open each other's links", async () => {
  const own = await ownLesson();
  for (const source of [{ scenario: "store/one-partition" }, { plan: own.plan }]) {
    const sent = await performed(source);
    assert.equal(await nativeFingerprint("--link", ok(await netsplit.linkOf(sent))), sent.fingerprint());
  }
  for (const args of [
    [own.file, "--at", "2s"],
    ["raft/challenge-lost-entry", "--solution"],
  ]) {
    const { stdout: link } = await run(BINARY, ["link", ...args]);
    const received = ok(await netsplit.openLink(link));
    assert.equal(received.fingerprint(), await nativeFingerprint("--link", link));
    assert.equal(received.challenge()?.status, args.includes("--solution") ? "solved" : undefined);
  }
});

test("the package and the page open each other's links", async (t) => {
  const sent = await performed({ scenario: "raft/leader-crash" });
  const { page } = await lab.visit(t, { path: ok(await netsplit.linkOf(sent)) });
  const fingerprint = () => page.evaluate(() => document.querySelector("netsplit-lab").app.lab?.fingerprint());
  await until(page, fingerprint, (found) => found === sent.fingerprint());

  await page.keyboard.press("ArrowLeft");
  const earlier = await until(page, fingerprint, (found) => found !== sent.fingerprint());
  await page.getByRole("button", { name: "Share" }).click();
  const field = page.getByRole("textbox", { name: "Link", exact: true });
  const url = await until(page, () => field.inputValue(), Boolean);
  assert.equal(ok(await netsplit.openLink(url)).fingerprint(), earlier);
});

test("in a plain page, the package opens and makes links, and leaves the page's language alone", async (t) => {
  await writeFile(join(project, "blank.html"), '<!doctype html><html lang="fr"><link rel="icon" href="data:," />');
  const site = await serve(project);
  t.after(site.stop);
  const options = { path: `${site.url}blank.html`, sites: [new URL(site.url).origin], started: false, locale: "de-DE" };
  const { page } = await lab.visit(t, options);
  const sent = await performed({ scenario: "raft/leader-crash" });
  const [link, lang] = await page.evaluate(
    async (link) => {
      const { default: init, linkOf, openLink } = await import("./node_modules/netsplit/netsplit.js");
      await init();
      return [await linkOf((await openLink(link)).value), document.documentElement.lang];
    },
    ok(await netsplit.linkOf(sent)),
  );
  assert.equal(ok(await netsplit.openLink(ok(link))).fingerprint(), sent.fingerprint());
  assert.equal(lang, "fr");
});

test("bad links and bad arguments give errors, never exceptions", async () => {
  const { linkOf, openLink } = netsplit;
  const sent = await performed({ scenario: "raft/leader-crash" });
  const link = ok(await linkOf(sent));
  for (const text of [undefined, null, 7, {}, "", "#raft/leader-crash", "#v1.!A"])
    assert.equal((await openLink(text)).error?.code, "link-text", String(text));
  assert.equal((await openLink("#v2.AAAA")).error?.code, "link-version");
  assert.equal((await openLink(link.slice(0, 40))).error?.message, `This link ends after 40 of ${link.length} characters.`);
  assert.equal((await openLink(link, { lang: "xx" })).error?.place, "options.lang");
  assert.equal((await openLink(link, { signal: AbortSignal.abort() })).error?.code, "aborted");
  for (let at = 0; at < link.length; at++) {
    assert.equal((await openLink(link.slice(0, at))).ok, false, `cut at ${at}`);
    // A changed character may give another valid run, even a long one.
    const changed = link.slice(0, at) + (link[at] === "A" ? "B" : "A") + link.slice(at + 1);
    const { value, error } = await openLink(changed, { signal: AbortSignal.abort() });
    assert.ok(value ?? error.message, `changed at ${at}`);
  }
  for (const notLab of [undefined, {}, link]) assert.equal((await linkOf(notLab)).error?.code, "bad-source");
  sent.free();
  assert.equal((await linkOf(sent)).error?.code, "freed");
});

test("unwrap returns a value, throws an error with its fields, and notices a missing await", () => {
  const { Lab, unwrap } = netsplit;
  const opened = unwrap(Lab.open({ system: "raft" }));
  unwrap(opened.act({ crash: 0 }));
  const refused = Lab.open({ scenario: "raft/none" });
  assert.throws(() => unwrap(refused), { name: "Error", ...refused.error });
  assert.throws(() => unwrap(opened.seekTime(1)), /await missing/);
  assert.throws(() => unwrap(null), /needs a result/);
});

test("in Node, a timer can abort long work after its current slice", async () => {
  await netsplit.default();
  const { value: run } = netsplit.Lab.open({ scenario: "own/broadcast" });
  await netsplit.loadEngine();
  const slow = "setInterval(() => { for (let n = 0; n < 20000; n++); }, 500);";
  const result = await run.testCode(`${run.program().code}\n${slow}`, { signal: AbortSignal.timeout(20) });
  assert.equal(result.error?.code, "aborted");
});

test("the package replays a recording of `netsplit test`", async () => {
  const flags =
    "test -w broadcast --node-count 1 --time-limit 1 --rate 20 --recovery-time 0.1 --init-timeout 60 --seed 1 --save out".split(
      " ",
    );
  await run(BINARY, [...flags, "--bin", join(ROOT, "examples/nodes/broadcast.py")], { cwd: project });
  const { value: replay } = netsplit.Lab.open({ plan: JSON.parse(await readFile(join(project, "out/run.json"), "utf8")) });
  await replay.seekTime(replay.program().recorded_until_us);
  assert.equal(replay.verdicts().find(({ property }) => property === "values-spread").status, "holds");
  assert.match(replay.programLog("n0").lines[0].text, /^n0 accepts/);
});
