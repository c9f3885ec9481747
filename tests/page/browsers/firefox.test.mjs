// The page in Firefox: it starts, a lesson plays to its end, and every system computes the same run as natively.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { SMALL, search } from "../support/explorer.mjs";
import { crashLeaderByButton, MANUALS_PAGE, siteWith } from "../support/figures.mjs";
import { launchFirefox } from "../support/firefox.mjs";
import { buildGo, QUIRKS, RETRYING, TOOLCHAINS } from "../support/go.mjs";
import { serve, sizes } from "../support/harness.mjs";
import { headless, inPackage, inPage } from "../support/headless.mjs";
import { example, HARMFUL, program } from "../support/program-files.mjs";
import { GOSSIP, RUNAWAYS } from "../support/programs.mjs";

let site;
let browser;

before(async () => {
  site = await serve();
  browser = await launchFirefox();
});
after(async () => {
  await browser?.close();
  await site?.stop();
});

/** Opens the page and waits for the lab. The test fails if the page throws or logs an error. */
async function visit(t) {
  const page = await browser.newPage();
  const errors = [];
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  t.after(async () => {
    await page.close();
    for (const error of errors) t.diagnostic(error);
    assert.deepEqual(errors, []);
  });
  page.setDefaultTimeout(Number(process.env.NETSPLIT_WAIT_MS ?? 60_000));
  await page.setViewport(sizes.desktop);
  await page.goto(`${site.url}#raft/acknowledged-write`);
  await page.waitForSelector(":root[data-lab=ready]");
  return page;
}

/** Waits until a visible element that matches the selector has the text, and returns the element. */
const shown = (page, selector, text) =>
  page.waitForFunction(
    (selector, text) =>
      [...document.querySelectorAll(selector)].find((each) => each.checkVisibility() && each.innerText.includes(text)),
    {},
    selector,
    text,
  );

test("in Firefox, the buttons play the first lesson to its takeaway, and the stage is drawn", async (t) => {
  const page = await visit(t);
  // Only some moments of the crash lead to a refused vote, and the lesson's start is one of them.
  await page.evaluate(async () => {
    const { time } = document.querySelector("netsplit-lab").app;
    time.pause();
    await time.seekTime(2_752_000);
  });
  await (await shown(page, "button.primary", "Crash the leader")).click();
  await page.waitForSelector(".steps li.done");
  await (await shown(page, "button.primary", "Play to the next step")).click();
  await shown(page, ".caption-text", "refuses to vote");
  await (await shown(page, "button.primary", "Play to the next step")).click();
  await shown(page, "netsplit-story", "An acknowledged write survives its leader.");

  const nodes = await page.$$eval("netsplit-stage [role=option]", (options) => options.map((option) => option.textContent));
  assert.equal(nodes.filter((text) => /crashed/.test(text)).length, 1, nodes.join("\n"));
  const colors = await page.$eval("netsplit-stage canvas", (canvas) => {
    const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
    return new Set(new Uint32Array(data.buffer)).size;
  });
  assert.ok(colors > 100, `the stage has ${colors} colors`);
});

test("in Firefox, a button of the manual's page crashes its figure's leader, at 360 pixels", async (t) => {
  const { folder, remove } = siteWith({ "index.html": MANUALS_PAGE });
  const notes = await serve(folder, "/", "no-store", { compresses: false });
  const page = await browser.newPage();
  t.after(async () => {
    await page.close();
    await notes.stop();
    remove();
  });
  await page.setViewport(sizes.phone);
  await page.goto(notes.url);
  assert.deepEqual(await page.evaluate(crashLeaderByButton), { wasDisabled: true, hasNewLeader: true });
});

test("in Firefox, the explorer searches in workers", async (t) => {
  const { state, workers, covered } = await search(await visit(t), { ...SMALL, depth: 5 });
  assert.deepEqual([state, workers > 0, covered.complete_depth], ["ended", true, 5]);
});

test("in Firefox, a lesson of every system has its native fingerprint", async (t) => {
  const table = await readFile(new URL("../../support/pinned.txt", import.meta.url), "utf8");
  const pinned = new Map([...table.matchAll(/^(\S+) steps (\w+)$/gm)].map(([, id, fingerprint]) => [id, fingerprint]));
  const page = await visit(t);
  const found = await page.evaluate(async () => {
    await document.querySelector("netsplit-lab").app.wasm.useFull();
    const { Lab, scenarios } = await import(new URL("netsplit.js", location.href).href);
    const found = {};
    for (const { id, system, kind } of scenarios()) {
      if (kind !== "lesson" || system in found) continue;
      const { value: lab } = Lab.open({ scenario: id, steps: true });
      await lab.seekTime(lab.scenario().end_us);
      found[system] = { id, fingerprint: lab.fingerprint() };
      lab.free();
    }
    return found;
  });
  assert.deepEqual(new Set(Object.keys(found)), new Set([...pinned.keys()].map((id) => id.split("/")[0])));
  for (const { id, fingerprint } of Object.values(found)) assert.equal(fingerprint, pinned.get(id), id);
});

test("code gives the same run as in the npm package, also when its stack overflows", async (t) => {
  const page = await visit(t);
  const overflows = RUNAWAYS.filter(([kind]) => kind === "stack").map(([, code]) => `if (node.id === "n1") { ${code} }`);
  for (const code of [...overflows, GOSSIP]) assert.deepEqual(await inPage(page, code, 2e6), await inPackage(code, 2e6), code);
});

test("a program file gives the same run as in the npm package, also at each limit", async (t) => {
  const { Lab, loadProgram, unwrap } = await headless();
  const page = await visit(t);
  for (const bytes of [await example(), ...Object.values(HARMFUL).map(([parts]) => program(parts))]) {
    const run = unwrap(Lab.open({ plan: await loadProgram("node.wasm", bytes) }));
    await run.seekTime(1e6);
    const inFirefox = await page.evaluate(runFile, bytes.toString("base64"), run.plan());
    assert.deepEqual(inFirefox, { fingerprint: run.fingerprint(), errors: run.programErrors() });
    run.free();
  }
});

test("a Go file gives the same run as in the npm package, also when it halts", async (t) => {
  const { Lab, loadProgram, unwrap } = await headless();
  // The requests of a run count up, so those to this program meet most of its ways to halt.
  const quirks = [QUIRKS.replace("%s_ok", '%s_ok","hint":"echo_ok'), { servers: 9 }];
  for (const [source, choice] of [[RETRYING, {}], quirks]) {
    for (const go of TOOLCHAINS) {
      const bytes = await buildGo(source, { go });
      const run = unwrap(Lab.open({ plan: await loadProgram("node.wasm", bytes, choice) }));
      await run.seekTime(5e6);
      const inFirefox = await (await visit(t)).evaluate(runFile, bytes.toString("base64"), run.plan(), 5e6);
      assert.deepEqual(inFirefox, { fingerprint: run.fingerprint(), errors: run.programErrors() });
      run.free();
    }
  }
});

/** Runs in the page: drops a file, presses Run, and plays a plan that names the file. */
async function runFile(base64, plan, until_us = 1e6) {
  const { app } = document.querySelector("netsplit-lab");
  const before = app.wasm.files.get("node.wasm");
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))], "node.wasm"));
  dispatchEvent(Object.assign(new Event("drop"), { dataTransfer }));
  while (app.wasm.files.get("node.wasm") === before) {
    await new Promise((again) => setTimeout(again, 50));
    document.querySelector("#program-rights + p > button")?.click();
  }
  const { value: run } = app.wasm.instance.open({ plan });
  await run.seekTime(until_us);
  const result = { fingerprint: run.fingerprint(), errors: run.programErrors() };
  run.free();
  return result;
}
