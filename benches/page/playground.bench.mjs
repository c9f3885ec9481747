/** The playgrounds of the four main systems at their own pace: frames at the start and after an hour's play, and the memory by then. */
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { figure, frameRate, seek } from "./measure.mjs";

const SYSTEMS = ["raft", "lock", "clock", "router"];
const HOUR_SECONDS = 3_600;
const FRAMES_MIN = 55;
const MEMORY_MB_MAX = 250;

const site = await serve();
const browser = await launch();
try {
  const results = [];
  for (const system of SYSTEMS) results.push(await measure(system));
  const early = Math.min(...results.map((result) => result.early));
  const late = Math.min(...results.map((result) => result.late));
  const memory = Math.max(...results.map((result) => result.memory));
  figure("page: playgrounds, slowest at the start", early, "1/s");
  figure("page: playgrounds, slowest after an hour", late, "1/s");
  figure("page: playgrounds, most memory after an hour", memory, "MB");
  if (Math.min(early, late) < FRAMES_MIN || memory > MEMORY_MB_MAX) {
    console.error(`bench: a playground misses the target of ${FRAMES_MIN} frames/s within ${MEMORY_MB_MAX} MB.`);
  }
} finally {
  await browser.close();
  await site.stop();
}

/** @param {string} system */
async function measure(system) {
  const page = await browser.newPage({ viewport: sizes.desktop, serviceWorkers: "block" });
  await page.goto(`${site.url}#${system}/play`);
  await page.waitForSelector("netsplit-service", { timeout: 60_000 });
  // The full module loads after the first picture.
  await page.waitForLoadState("networkidle");
  const speed = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor().speed);
  const early = await frameRate(page, speed);
  await seek(page, (HOUR_SECONDS * speed) / 1_000);
  const late = await frameRate(page, speed);
  const memory = (await memoryBytes(page)) / 1e6;
  await page.close();
  figure(`page: ${system}/play, frames at the start`, early, "1/s");
  figure(`page: ${system}/play, frames after an hour`, late, "1/s");
  figure(`page: ${system}/play, memory after an hour`, memory, "MB");
  return { early, late, memory };
}

/**
 * The size of all wasm memories and of the JavaScript heap.
 * @param {import("playwright-core").Page} page
 */
async function memoryBytes(page) {
  const devtools = await page.context().newCDPSession(page);
  const prototype = await devtools.send("Runtime.evaluate", { expression: "WebAssembly.Memory.prototype" });
  const memories = await devtools.send("Runtime.queryObjects", { prototypeObjectId: prototype.result.objectId });
  const wasm = await devtools.send("Runtime.callFunctionOn", {
    objectId: memories.objects.objectId,
    functionDeclaration: "function () { return this.reduce((sum, memory) => sum + memory.buffer.byteLength, 0); }",
  });
  if (!(wasm.result.value > 0)) throw new Error("the page has no wasm memory");
  const heap = await devtools.send("Runtime.getHeapUsage");
  return wasm.result.value + heap.usedSize;
}
