// A program file in the page: its way from a drop, a link, a server or a figure to a running playground.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pack } from "../../../../npm/packed-site.js";
import { search } from "../../support/explorer.mjs";
import { pageWith } from "../../support/figures.mjs";
import { closeVisitsTo, DIST, laboratory, ROOT, serve, sizes } from "../../support/harness.mjs";
import { headless } from "../../support/headless.mjs";
import { EXAMPLE, example, HARMFUL, program } from "../../support/program-files.mjs";
import { choose, drop, pressRun, runButton, stateOf } from "../../support/program-page.mjs";
import { caption, settled } from "../../support/reading.mjs";

const lab = laboratory();

/** The example's run in which each server has a client on its side of a partition, at the violation. */
async function splitBrain() {
  const { Lab, linkOf, loadProgram, unwrap } = await headless();
  const run = unwrap(Lab.open({ scenario: "own/play", plan: await loadProgram(EXAMPLE, await example()) }));
  await run.seekTime(1e6);
  unwrap(run.press("split n0, c1"));
  await run.seekTime(20e6);
  const { property, witness } = run.verdicts().find(({ status }) => status === "violated");
  await run.seekEvent(witness.event_n + 1);
  return { hash: unwrap(await linkOf(run)), property, at_us: run.cursor().at_us, fingerprint: run.fingerprint() };
}

function temporaryFolder(t) {
  const folder = mkdtempSync(join(tmpdir(), "program-"));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

test("a dropped file waits for Run, and is then a playground in which the explorer finds the split brain", async (t) => {
  const visit = await lab.visit(t, { calm: true });
  const { page } = visit;
  assert.ok(!visit.requests.some((url) => /fuel|\/program[-.]/.test(url)), "the loader loads on demand");
  await drop(page, EXAMPLE, await example());
  await runButton(page).waitFor();
  await settled(page);
  const { waits, files } = await stateOf(page);
  assert.deepEqual({ waits, files }, { waits: true, files: 0 });
  await visit.assertAccessible();
  await page.keyboard.press("Enter");
  await page.locator("netsplit-program-output", { hasText: EXAMPLE }).waitFor();
  await settled(page);
  assert.equal((await stateOf(page)).servers, 2);
  assert.equal(await page.locator("netsplit-code").count(), 0);
  await visit.assertAccessible();
  const { finding, workers } = await search(page, { method: "guided" });
  assert.ok(workers > 0);
  assert.match(finding.property, /lineariz/);
});

test("a link asks for its file, refuses a wrong one, and opens at its violation", async (t) => {
  const { hash, property, at_us, fingerprint } = await splitBrain();
  const visit = await lab.visit(t, { path: hash, size: sizes.phone, calm: true });
  const { page } = visit;
  await page.locator("netsplit-program h2", { hasText: EXAMPLE }).waitFor();
  await choose(page, "clock.wasm", program({ fields: '(import "env" "<b>now</b>" (func))' }));
  await page.locator("netsplit-program [role=status]", { hasText: "clock.wasm imports env.<b>now</b>" }).waitFor();
  await visit.assertAccessible();
  await choose(page, "echo.wasm", program({ workload: "echo" }));
  await runButton(page).click();
  await page.locator("netsplit-program [role=status]", { hasText: "answers the workload `echo`" }).waitFor();
  await choose(page, "renamed.wasm", await example());
  await page.getByText("You chose renamed.wasm in its place.").waitFor();
  await pressRun(page);
  const state = await stateOf(page);
  assert.deepEqual([state.at_us, state.fingerprint, state.violated], [at_us, fingerprint, [property]]);
  assert.doesNotMatch(await caption(page), /differs|wait/);
});

test("the link that the tutorial's Rust test prints opens at its violation, with the same run", async (t) => {
  const report = readFileSync(join(ROOT, "tests/protocols/programs/example-report.txt"), "utf8");
  const [, seconds, hash] = /^Seed \d+ of own\/play, at ([\d.]+) s\.$.*?^http:.*?(#\S+)$/ms.exec(report);
  const { page } = await lab.visit(t, { path: hash, calm: true });
  await choose(page, EXAMPLE, await example());
  await pressRun(page);
  const state = await stateOf(page);
  assert.deepEqual(state.violated, ["linearizable"]);
  assert.ok(Math.abs(state.at_us - seconds * 1e6) < 1000, `${state.at_us}`);
  assert.doesNotMatch(await caption(page), /differs|changed|wait/);
});

test("the catalog leads to the playground, where a harmful file halts one server and the page goes on", async (t) => {
  const { page } = await lab.visit(t, { path: "#scenarios", calm: true });
  await page.getByRole("link", { name: "Run your Rust or Go node" }).click();
  await page.getByRole("heading", { name: "Run your Rust or Go node" }).waitFor();
  const reasons = {
    "an endless loop": /ran too long/,
    "endless allocation": /too much memory/,
    "endless recursion": /too deeply/,
  };
  for (const [name, reason] of Object.entries(reasons)) {
    await drop(page, `${name}.wasm`, program({ ...HARMFUL[name][0], answer: { log: [{ text: "<i>hello</i>" }] } }));
    await pressRun(page);
    await page.locator(".program-error", { hasText: reason }).waitFor();
    assert.equal(await page.locator(".program-error b").innerText(), "n1");
    assert.match(await page.locator("netsplit-program-output li").first().textContent(), /<i>hello<\/i>/);
  }
});

/** Starts `netsplit-page serve --program` from the package's sources, with the site under test. Resolves to its address. */
async function serveProgram(t, file) {
  const folder = temporaryFolder(t);
  for (const name of ["page.js", "packed-site.js", "served-program.js", "some-systems.js", "written.js"])
    cpSync(join(ROOT, "npm", name), join(folder, name));
  writeFileSync(join(folder, "package.json"), '{"type": "module"}');
  symlinkSync(DIST, join(folder, "page"));
  writeFileSync(join(folder, "page.br"), pack(new Map([["netsplit.html", Buffer.from("")]])));
  const server = spawn(process.execPath, [join(folder, "page.js"), "serve", "--port", "0", "--program", file]);
  let url;
  t.after(async () => {
    await closeVisitsTo(url?.port);
    server.kill();
  });
  const [greeting] = await once(server.stdout, "data", { signal: AbortSignal.timeout(60_000) });
  url = new URL(/http:\/\/127\.0\.0\.1:\d+\//.exec(greeting)[0]);
  return url;
}

test("a dropped file is not overtaken by the served one", async (t) => {
  const file = join(temporaryFolder(t), "served.wasm");
  writeFileSync(file, program());
  const url = await serveProgram(t, file);
  const { page } = await lab.visit(t, { path: `${url}#raft/leader-crash`, sites: [url.origin], calm: true });
  // The dropped file waits for the fuel module until the served one has arrived.
  const served = page.waitForResponse(`${url}program`).then((response) => response.finished());
  await page.route("**/netsplit_fuel.wasm*", (route) => served.then(() => route.continue()));
  await drop(page, "dropped.wasm", program());
  await page.locator("netsplit-program h2", { hasText: "dropped.wasm" }).waitFor();
});

test("a served file needs one Run, and each later build replays the same actions as far as they were played", async (t) => {
  const { hash, property, at_us } = await splitBrain();
  const file = join(temporaryFolder(t), EXAMPLE);
  const url = await serveProgram(t, file);
  assert.equal((await fetch(`${url}program`)).status, 404);
  const { page } = await lab.visit(t, { path: url + hash, sites: [url.origin], calm: true });
  await page.getByText("This run needs its program file.").waitFor();
  writeFileSync(file, await example());
  await pressRun(page);
  const broken = await stateOf(page);
  assert.deepEqual([broken.at_us, broken.violated], [at_us, [property]]);

  const [foreign] = await once(get(`${url}program`, { headers: { host: "rebound.example" } }), "response");
  assert.equal(foreign.resume().statusCode, 404);

  writeFileSync(file, (await example()).subarray(0, 50_000));
  await page.locator("netsplit-notice", { hasText: "is not WebAssembly" }).waitFor();
  assert.deepEqual(await stateOf(page), broken);

  // A custom section makes another build of the same code, which must fail again although the reader has gone back.
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(500_000));
  writeFileSync(file, Buffer.concat([await example(), Buffer.from([0, 2, 1, 120])]));
  await page.locator("netsplit-notice", { hasText: `${EXAMPLE} has changed` }).waitFor();
  assert.deepEqual((await stateOf(page)).violated, [property]);

  // A program that answers no request violates nothing.
  writeFileSync(file, program());
  await page.waitForFunction(() => {
    const { lab } = document.querySelector("netsplit-lab").app;
    return lab.cursor().at_us > 0 && lab.verdicts().every(({ status }) => status !== "violated");
  });
  await settled(page);
  const fixed = await stateOf(page);
  assert.deepEqual([fixed.at_us, fixed.actions, fixed.violated], [at_us, broken.actions, []]);

  await page.goto("about:blank");
  await page.goto(url + hash);
  await pressRun(page);
  await page.locator("netsplit-notice", { hasText: "The program file has changed since the link was made." }).waitFor();
});

test("a figure takes a file from its page, and only the reader can start it", async (t) => {
  const folder = temporaryFolder(t);
  symlinkSync(DIST, join(folder, "netsplit"));
  writeFileSync(join(folder, EXAMPLE), await example());
  writeFileSync(join(folder, "index.html"), pageWith(`<netsplit-figure src="own/play" program="${EXAMPLE}"></netsplit-figure>`));
  const site = await serve(folder, "/notes/", "no-store", { compresses: false });
  t.after(() => site.stop());
  const { page } = await lab.visit(t, { path: site.url, sites: [new URL(site.url).origin], started: false, calm: true });
  const frame = await (await page.waitForSelector("netsplit-figure iframe")).contentFrame();
  await runButton(frame).waitFor();
  const pressed = await page.evaluate(() => document.querySelector("netsplit-figure").press("crash n0"));
  assert.deepEqual([pressed.ok, (await stateOf(frame)).files], [false, 0]);
  await pressRun(frame);
  assert.equal((await stateOf(frame)).servers, 2);
  const before = await frame.evaluate(() => document.querySelector("netsplit-lab").app.run.n);
  await frame.getByRole("button", { name: "Start over" }).click();
  await frame.waitForFunction((before) => {
    const { run } = document.querySelector("netsplit-lab").app;
    return run.n > before && run.playing;
  }, before);
  assert.equal((await stateOf(frame)).waits, false);
});
