// Go nodes as program files: the host with the oldest and the newest Go, and the way of such a file through the page.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { search } from "../../support/explorer.mjs";
import { pageWith } from "../../support/figures.mjs";
import { buildGo, FORGETFUL, QUIRKS, RETRYING, TOOLCHAINS } from "../../support/go.mjs";
import { DIST, laboratory, serve, sizes } from "../../support/harness.mjs";
import { headless } from "../../support/headless.mjs";
import { program } from "../../support/program-files.mjs";
import { choose, drop, pressRun, runButton, stateOf } from "../../support/program-page.mjs";
import { settled } from "../../support/reading.mjs";

const lab = laboratory();
const { Lab, linkOf, loadProgram, unwrap } = await headless();

const lineOf = (comment) => `main.go:${QUIRKS.split("\n").findIndex((line) => line.includes(comment)) + 1}`;

/** A run of two servers without traffic, in which n0 gets each of these numbers to echo, one second apart. */
async function echoing(plan, numbers, seed = plan.seed) {
  const run = unwrap(Lab.open({ plan: { ...plan, seed, workload: { ...plan.workload, generator: null } } }));
  for (const [n, number] of numbers.entries()) {
    await run.seekTime((n + 1) * 1e6);
    unwrap(run.press({ actions: [{ request: { client: "client 1", ask: `echo x ${number}`, of: "n0" } }] }));
  }
  await run.seekTime((numbers.length + 1) * 1e6);
  return run;
}

const printed = (run) => run.programLog().lines.map(({ node, text }) => `${node}: ${text}`);
const violated = (run) => run.verdicts().flatMap(({ property, status }) => (status === "violated" ? [property] : []));

/** For each way to halt: the numbers to echo, the kind of the error, and its text. */
const HALTS = {
  "a panic": [[1], "thrown", `panic: assignment to entry in nil map (${lineOf("The panic's line")})`],
  "an exit": [[2], "thrown", "status 1. It last printed: no handler"],
  "a busy wait for the clock": [[3], "busy", "add a time.Sleep"],
  "a busy wait that yields": [[4], "busy", "add a time.Sleep"],
  "an endless loop": [[13], "busy", "endless loop"],
  "signal.Notify": [[5], "signal", "Remove it"],
  "a lock that is taken twice": [[6, 0, 0, 0], "deadlock", lineOf("The deadlock's line")],
  "a deadlock that Go reports": [[14], "deadlock", lineOf("The reader's line")],
  "endless allocation": [[8], "memory", "128 MiB"],
  "endless recursion": [[9], "stack", "too deeply"],
  "a debug line on standard output": [[10], "answer", "log.Printf: a debug line"],
  "a flood": [[11], "messages", "too many messages"],
  "a missing service": [[12], "destination", "Add the service lin-kv"],
};

for (const go of TOOLCHAINS) {
  test(`the host runs the programs of ${go}`, async (t) => {
    const bytes = await buildGo(QUIRKS, { go, flags: ["-trimpath", "-ldflags=-s -w -buildid="] });
    const plan = await loadProgram("quirks.wasm", bytes, { workload: "echo", servers: 2, services: [] });

    for (const [name, [numbers, kind, text]] of Object.entries(HALTS))
      await t.test(`${name} halts its server`, async () => {
        const [error, ...others] = (await echoing(plan, numbers)).programErrors();
        assert.deepEqual([error?.nodes, error?.kind, others], [["n0"], kind, []], error?.text);
        assert.ok(error.text.includes(text), error.text);
      });

    await t.test("a wait that may still end is shown with its line, and halts nothing", async () => {
      const stalled = await echoing(plan, [7, 7, 7, 7]);
      assert.deepEqual(stalled.programErrors(), []);
      assert.ok(stalled.programNode("n0").shown[0].value.includes(`${lineOf("The stall's line")} [chan send]`));
      const slow = await echoing(plan, [27, 27, 27, 0]);
      await slow.seekTime(20e6);
      assert.deepEqual([slow.programErrors(), slow.programNode("n0").shown], [[], []]);
    });

    await t.test("sleeps, files, large numbers, fast timers and long steps work", async () => {
      const run = await echoing(plan, [20, 22, 23, 25, 24, 0]);
      assert.deepEqual(printed(run), ["n0: slept 350ms", "n0: missing true variables 0", "n1: got 18446744073709551615"]);
      assert.deepEqual(violated(run), []);
    });

    await t.test("a forwarded request is answered to its client", async () => {
      const [operation] = (await echoing(plan, [30])).operations(1);
      assert.equal(operation.outcome, "ok");
    });

    await t.test("maps, select, random numbers and the clock follow the seed, also on an instance that has grown", async () => {
      const draws = async (seed) =>
        printed(await echoing(plan, [21], seed))[0]
          .split(" ")
          .slice(2);
      const first = await draws("1");
      (await echoing(plan, [25, 8])).free();
      assert.deepEqual(await draws("1"), first);
      for (const [n, other] of (await draws("2")).entries()) assert.notEqual(other, first[n]);
    });

    await t.test("lines to the lab show fields and save records", async () => {
      const run = await echoing(plan, [26]);
      assert.deepEqual(run.programNode("n0").shown[0], { name: "role", value: '"leader"' });
      unwrap(run.press("crash n0"));
      unwrap(run.press("restart n0"));
      await run.seekTime(3e6);
      assert.deepEqual(printed(run), ["n0: saving", 'n0: {"type":"persisted","ok":true}', "n0: found [9007199254740993]"]);
    });

    await t.test("a broadcast loses values in a partition unless it retries", async () => {
      assert.deepEqual(violated(await split(await buildGo(FORGETFUL, { go }))), ["values-spread"]);
      const verdicts = (await split(await buildGo(RETRYING, { go }))).verdicts();
      assert.deepEqual(new Set(verdicts.map(({ status }) => status)), new Set(["holds"]));
    });
  });
}

/** The file's playground, with a partition for two seconds, after its final reads. */
async function split(bytes) {
  const run = unwrap(Lab.open({ scenario: "own/play", plan: await loadProgram("node.wasm", bytes) }));
  await run.seekTime(1e6);
  unwrap(run.press("split n0, n1"));
  await run.seekTime(3e6);
  unwrap(run.press("heal"));
  await run.seekTime(45e6);
  return run;
}

test("a file can describe itself", async () => {
  const line = '{"dest":"lab","body":{"type":"describe","workload":"echo","servers":4,"services":["lin-tso"],"disk":true}}';
  const bytes = await buildGo(QUIRKS.replace("var description string", `const description = \`${line}\``));
  const run = unwrap(Lab.open({ plan: await loadProgram("described.wasm", bytes) }));
  const { workload, servers, is_diskless } = run.program();
  assert.deepEqual([workload, servers, run.plan().cluster.servers, is_diskless], ["echo", 4, 5, false]);
});

test("a file for another target is refused with the command that builds the right one", async () => {
  const refuses = (bytes, message) => assert.rejects(loadProgram("node.wasm", bytes), { message });
  await refuses(await buildGo("package main\nfunc main() {}", { system: "js" }), /GOOS=js.*GOOS=wasip1/);
  await refuses(program({ fields: '(import "go" "debug" (func))' }), /Go 1.21 or later/);
  await refuses(program({ fields: '(import "wasi_snapshot_preview1" "sched_yield" (func))' }), /not for TinyGo/);
  await refuses(Buffer.from("\x7fELF\x02\x01\x01\0"), /native program.*GOOS=wasip1/);
  await refuses(Buffer.concat([program(), Buffer.from("\0\x0b\x0ago:buildid")]), /does not recognize the Go runtime/);
  await refuses(await buildGo(QUIRKS), /which workload/);
});

test("the page asks once for the workload and the services, and its link keeps them", async (t) => {
  const visit = await lab.visit(t, { size: sizes.phone, calm: true });
  const { page } = visit;
  await drop(page, "rust.wasm", program());
  await runButton(page).waitFor();
  assert.ok(!visit.requests.some((url) => /\/go-\w+\.js/.test(url)), "only a Go file loads the host");
  await drop(page, "node.wasm", await buildGo(FORGETFUL));
  assert.equal(await page.getByRole("combobox", { name: "Workload" }).inputValue(), "broadcast");
  await page.getByRole("checkbox", { name: "seq-kv" }).check();
  await page.locator("netsplit-program").getByRole("combobox", { name: "Servers" }).selectOption("3");
  await visit.assertAccessible();
  await pressRun(page);
  const plan = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan());
  assert.deepEqual(JSON.parse(plan.design), { workload: "broadcast", file: "node.wasm", services: ["seq-kv"] });
  assert.equal((await stateOf(page)).servers, 3);
});

test("a link has the same run as in Node, and the corrected file replays it without the violation", async (t) => {
  const run = await split(await buildGo(FORGETFUL));
  const { page } = await lab.visit(t, { path: unwrap(await linkOf(run)), calm: true });
  await choose(page, "node.wasm", await buildGo(FORGETFUL));
  await runButton(page).waitFor();
  assert.equal(await page.locator("netsplit-program select").count(), 0);
  await pressRun(page);
  const broken = await stateOf(page);
  assert.deepEqual([broken.fingerprint, broken.violated], [run.fingerprint(), ["values-spread"]]);

  await drop(page, "node.wasm", await buildGo(RETRYING));
  await pressRun(page);
  const fixed = await stateOf(page);
  assert.deepEqual([fixed.at_us, fixed.actions, fixed.violated], [broken.at_us, broken.actions, []]);

  await page.getByRole("button", { name: "Change the workload" }).click();
  await page.getByRole("combobox", { name: "Workload" }).waitFor();
});

test("the explorer's workers run a Go file", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const panics = RETRYING.replace('reply.Type = "read_ok"', 'panic("no reads")');
  await drop(page, "node.wasm", await buildGo(panics));
  await pressRun(page);
  await settled(page);
  const { finding, workers } = await search(page, { method: "guided" });
  assert.ok(workers > 0);
  assert.equal(finding.property, "code-runs");
});

test("a figure asks for the workload of its page's Go file", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "go-figure-"));
  t.after(() => rmSync(folder, { recursive: true }));
  symlinkSync(DIST, join(folder, "netsplit"));
  writeFileSync(join(folder, "node.wasm"), await buildGo(RETRYING));
  writeFileSync(join(folder, "index.html"), pageWith('<netsplit-figure src="own/play" program="node.wasm"></netsplit-figure>'));
  const site = await serve(folder, "/notes/", "no-store", { compresses: false });
  t.after(() => site.stop());
  const { page } = await lab.visit(t, { path: site.url, sites: [new URL(site.url).origin], started: false, calm: true });
  const frame = await (await page.waitForSelector("netsplit-figure iframe")).contentFrame();
  await frame.locator("netsplit-program").getByRole("combobox", { name: "Servers" }).selectOption("2");
  await pressRun(frame);
  const { waits, servers } = await stateOf(frame);
  assert.deepEqual({ waits, servers }, { waits: false, servers: 2 });
});
