// The budgets of the download, with gzip.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { DIST, laboratory } from "../support/harness.mjs";

const lab = laboratory();

const sizeOf = (...paths) => paths.reduce((sum, path) => sum + gzipSync(readFileSync(join(DIST, path))).length, 0);

/** The files that a visit asks for until the simulation responds, with the page itself. */
async function filesUntilReady(t, path, start = async () => {}) {
  const prepare = (page) =>
    page.addInitScript(() => {
      const observer = new MutationObserver(() => performance.mark("ready"));
      observer.observe(document, { attributes: true, subtree: true, attributeFilter: ["data-lab"] });
    });
  const visit = await lab.visit(t, { path, prepare, calm: true, started: false });
  await start(visit.page);
  await visit.started();
  const urls = await visit.page.evaluate(() => {
    const [ready] = performance.getEntriesByName("ready");
    const files = performance.getEntriesByType("resource").filter(({ startTime }) => startTime < ready.startTime);
    return [location.href, ...files.map(({ name }) => name)];
  });
  return urls.map((url) => url.slice(lab.url.length).split(/[?#]/)[0] || "index.html");
}

function assertWithin(t, budget, files) {
  const size = sizeOf(...files);
  t.diagnostic(`${size} bytes`);
  assert.ok(
    files.some((path) => path.endsWith(".wasm")),
    "the module is counted",
  );
  if (size > budget) assert.fail(`${size} bytes: ${files.map((path) => `${path} ${sizeOf(path)}`).join(", ")}`);
}

test("the opening takes at most 1.515 MB", async (t) => assertWithin(t, 1_515_000, await filesUntilReady(t, "")));

test("the largest module's system takes at most 1.82 MB in German, as a page and as an embed", async (t) => {
  // The budgets of the shared modules are in the tests of figures.
  const systems = readdirSync(join(DIST, "modules")).flatMap((file) => /^(?!main|eight)(\w+)_bg\.wasm$/.exec(file)?.[1] ?? []);
  const sizes = new Map(systems.map((each) => [each, sizeOf(`modules/${each}_bg.wasm`, `modules/${each}.de.json`)]));
  const [largest] = systems.sort((a, b) => sizes.get(b) - sizes.get(a));
  const { cards } = JSON.parse(readFileSync(join(DIST, "data/course/en.json")));
  const id = cards.id[cards.system.indexOf(largest)];
  assertWithin(t, 1_820_000, await filesUntilReady(t, `?lang=de#${id}`));
  assertWithin(
    t,
    1_820_000,
    await filesUntilReady(t, `embed.html?lang=de#${id}`, (page) => page.locator(".poster-play").click()),
  );
});

test("the full module takes at most 4.176 MB", (t) => assertWithin(t, 4_176_000, ["netsplit_bg.wasm"]));

test("the full module lacks the calls of netsplit/testing", () => {
  const module = new WebAssembly.Module(readFileSync(join(DIST, "netsplit_bg.wasm")));
  const names = WebAssembly.Module.exports(module).map(({ name }) => name);
  assert.ok(names.includes("lab_open"));
  assert.ok(!names.includes("simulation_prepare"));
});
