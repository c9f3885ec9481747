// Measures `netsplit test` on two challenges, and the page on a recording:  node measure.mjs BINARY
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { caption } from "../../tests/page/support/reading.mjs";
import { dropRun } from "../../tests/page/support/recordings.mjs";
import { figure } from "../page/measure.mjs";

const [binary] = process.argv.slice(2);
const NODE = fileURLToPath(new URL("node.py", import.meta.url));
const BROADCAST = "-w broadcast --node-count 25 --rate 100 --latency 100";

await challenge("3d", BROADCAST, 20);
await challenge("2", "-w unique-ids --node-count 3 --rate 1000 --availability total --nemesis partition", 30);
await opening(await recording());

async function challenge(name, flags, seconds) {
  const { operations, lag_us, verdict_delay_us, peakBytes } = await test(flags, seconds);
  figure(`programs: ${name}, rate`, operations.ok / seconds, "requests/s");
  figure(`programs: ${name}, lag`, lag_us / 1e3, "ms");
  figure(`programs: ${name}, verdict`, verdict_delay_us / 1e3, "ms");
  figure(`programs: ${name}, memory`, peakBytes / 1e6, "MB");
}

/** The result of a test, which must pass, with the command's peak memory. */
async function test(flags, seconds, ...more) {
  const words = `test ${flags} --time-limit ${seconds} --init-timeout 60 --seed 1 --json`.split(" ");
  const running = promisify(execFile)(binary, [...words, "--bin", NODE, ...more]);
  let peakBytes = 0;
  const watch = setInterval(async () => {
    const status = await readFile(`/proc/${running.child.pid}/status`, "utf8").catch(() => "");
    peakBytes = Math.max(peakBytes, 1024 * Number(/VmHWM:\s*(\d+)/.exec(status)?.[1] ?? 0));
  }, 10);
  const { stdout } = await running.finally(() => clearInterval(watch));
  assert.ok(peakBytes > 0, "measuring memory needs Linux");
  return { ...JSON.parse(stdout), peakBytes };
}

async function recording() {
  const folder = await mkdtemp(join(tmpdir(), "recording-"));
  try {
    const { messages } = await test(BROADCAST, 17, "--save", folder);
    assert.ok(messages.all >= 40_000, `the recording has only ${messages.all} messages`);
    figure("programs: size of the recording", messages.all, "messages");
    return await readFile(join(folder, "run.json"), "utf8");
  } finally {
    await rm(folder, { recursive: true });
  }
}

async function opening(text) {
  const [site, browser, times] = [await serve(), await launch(), []];
  try {
    for (let n = 0; n < 3; n++) {
      const page = await browser.newPage({ viewport: sizes.desktop, serviceWorkers: "block" });
      await page.goto(site.url);
      await page.waitForSelector(":root[data-lab=ready]", { state: "attached" });
      times.push(await dropRun(page, text));
      assert.match(await caption(page), /no check has failed/);
      await page.close();
    }
  } finally {
    await browser.close();
    await site.stop();
  }
  figure("programs: opening", times.sort((a, b) => a - b)[1], "ms");
}
