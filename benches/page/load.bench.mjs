/** What a visitor waits for, on a slow telephone and on a desktop: the first picture, and a stage that reacts; what is transferred until then; and the wait on a second visit. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { brotliCompressSync, gzipSync } from "node:zlib";
import { DIST, launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { headless } from "../../tests/page/support/headless.mjs";
import { slow, transfers } from "../../tests/page/support/network.mjs";

/** Of so many visits the medians are told. */
const VISITS = Number(process.env.VISITS ?? 5);

const figure = (name, value, unit) =>
  console.log(JSON.stringify({ name: `page: ${name}`, value, unit, peer: null, peer_value: null }));
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

// No small module is chosen for an address with an escape in it.
const OTHER_ADDRESSES = { "shared link": await sharedLink(), "full module": "#raft%2Fleader-crash" };

// As on GitHub Pages, the browser may cache files for ten minutes.
const site = await serve(DIST, "/", "max-age=600");
const browser = await launch();
try {
  for (const [where, size, prepare] of [
    ["a desktop, local host", sizes.desktop, null],
    ["a slow telephone (CPU 4 times slower, fast 3G)", sizes.phone, slow],
  ]) {
    const visits = [];
    for (let n = 0; n < VISITS; n++) visits.push(await visitTwice(size, prepare));
    figure(`first picture on ${where}`, Math.round(median(visits.map(({ picture }) => picture))), "ms");
    figure(`stage reacts on ${where}`, Math.round(median(visits.map(({ reacts }) => reacts))), "ms");
    figure(`stage reacts on ${where}, second visit`, Math.round(median(visits.map(({ again }) => again))), "ms");
    if (prepare) {
      for (const [name, address] of Object.entries(OTHER_ADDRESSES)) {
        const times = [];
        for (let n = 0; n < VISITS; n++) times.push(await visitOnce(size, prepare, address));
        figure(`stage reacts on ${where}, ${name}`, Math.round(median(times)), "ms");
      }
      continue;
    }
    figure("transferred until the stage reacts, gzip", median(visits.map(({ bytes }) => bytes)), "B");
    figure("requests until the stage reacts", median(visits.map(({ requests }) => requests)), "");
  }
} finally {
  await browser.close();
  await site.stop();
}
const dist = pathToFileURL(`${DIST}/`);
const wasm = readFileSync(new URL("netsplit_bg.wasm", dist));
figure("wasm, gzip", gzipSync(wasm).length, "B");
figure("wasm, brotli", brotliCompressSync(wasm).length, "B");
const modules = readdirSync(new URL("lab/", dist)).filter((name) => name.endsWith(".js"));
figure(
  "all modules of the page, gzip",
  modules.reduce((sum, name) => sum + gzipSync(readFileSync(new URL(`lab/${name}`, dist))).length, 0),
  "B",
);

async function visitTwice(size, prepare) {
  const context = await browser.newContext({ viewport: size });
  const page = await context.newPage();
  const first = await visit(page, prepare);
  await page.waitForFunction(() => navigator.serviceWorker.controller, null, { timeout: 120_000 });
  await page.close();
  site.sent.length = 0;
  const second = await visit(await context.newPage(), prepare);
  // Throttling does not reach the worker's requests. Its check for an update is the only one allowed, and nothing waits for it.
  assert.deepEqual(
    site.sent.filter((path) => path !== "/service-worker.js"),
    [],
    "downloads on the second visit",
  );
  await context.close();
  return { ...first, again: second.reacts };
}

/** A link to Raft's playground, a second after a crash. */
async function sharedLink() {
  const { Lab, linkOf } = await headless();
  const { value: lab } = Lab.open({ scenario: "raft/play" });
  await lab.seekTime(4_000_000);
  lab.act({ crash: 0 });
  await lab.seekTime(5_000_000);
  return (await linkOf(lab)).value;
}

async function visitOnce(size, prepare, address) {
  const context = await browser.newContext({ viewport: size });
  const { reacts } = await visit(await context.newPage(), prepare, address);
  await context.close();
  return reacts;
}

async function visit(page, prepare, address = "") {
  const transferred = await transfers(page);
  await prepare?.(page);
  await page.addInitScript(() => {
    new MutationObserver(() => document.documentElement.dataset.lab === "ready" && performance.mark("ready")).observe(document, {
      attributes: true,
      subtree: true,
      attributeFilter: ["data-lab"],
    });
  });
  await page.goto(site.url + address);
  await page.waitForFunction(() => performance.getEntriesByName("ready").length > 0, null, { timeout: 120_000 });
  const ended = transferred();
  const [picture = NaN, reacts = NaN] = await page.evaluate(() =>
    ["first-contentful-paint", "ready"].map((name) => performance.getEntriesByName(name)[0]?.startTime),
  );
  return { picture, reacts, bytes: ended.reduce((sum, { bytes }) => sum + bytes, 0), requests: ended.length };
}
