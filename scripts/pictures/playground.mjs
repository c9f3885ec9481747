#!/usr/bin/env node
// Takes docs/playground.png from the built page: Raft's playground, with a number on each part that docs/playground.md explains.
import { fileURLToPath } from "node:url";
import { launch, serve } from "../../tests/page/support/harness.mjs";

const WINDOW = { width: 1120, height: 700 };
const FRAME_MS = 80;
/** A wait that takes more frames than this has failed. */
const WAIT_FRAMES_MAX = 2000;
/** In the order of the legend. */
const PARTS = [
  "netsplit-service",
  "netsplit-famous-failures",
  ".all-faults",
  ...["setup", "views", "stage", "actions", "caption", "time"].map((name) => `netsplit-${name}`),
];

const site = await serve(undefined, undefined, undefined, { compresses: false });
const browser = await launch(["--disable-lcd-text"]);
try {
  const page = await browser.newPage({ serviceWorkers: "block", viewport: WINDOW });
  await playUntilNewLeader(page);
  for (const [n, part] of PARTS.entries())
    await page
      .locator(`${part}:visible`)
      .first()
      .evaluate(label, n + 1);
  await page.screenshot({ path: fileURLToPath(new URL("../../docs/playground.png", import.meta.url)), animations: "disabled" });
} finally {
  await browser.close();
  await site.stop();
}

/** Cuts the leader off, and leaves the page's clock stopped. */
async function playUntilNewLeader(page) {
  await page.clock.install();
  // The run then opens paused, so the fault always comes at the same moment.
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${site.url}#raft/play`);
  const cutOff = page.getByLabel("S1: Cut off", { exact: true });
  await cutOff.waitFor({ state: "attached" });
  // After a cut at this moment, only one server stands for election.
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(955_000));
  await page.clock.pauseAt(Date.now() + 60_000);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await cutOff.dispatchEvent("click");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.play());
  await skipUntil(page, () => page.locator("netsplit-caption", { hasText: "becomes leader" }).isVisible());
  await page.keyboard.press("k");
  await skipUntil(page, () => page.evaluate(() => document.documentElement.hasAttribute("data-settled")));
}

/** Moves the page's paused clock on, frame by frame. @param {() => Promise<boolean>} isOver */
async function skipUntil(page, isOver) {
  for (let frames = 0; frames < WAIT_FRAMES_MAX; frames++) {
    await page.clock.fastForward(FRAME_MS);
    if (await isOver()) return;
  }
  throw new Error(`the page never reaches this state: ${isOver}`);
}

/** Runs in the page. It frames the visible part of an element, and puts the number on the frame's upper right corner. */
function label(element, number) {
  const { left, top, right, bottom } = element.getBoundingClientRect();
  const frame = document.body.appendChild(document.createElement("div"));
  frame.style.cssText = `position: fixed; z-index: 1000; border: 2px solid #c2187a; border-radius: 8px;
    inset: ${top + 1}px ${Math.max(innerWidth - right - 4, 2)}px ${Math.max(innerHeight - bottom, 0) + 1}px ${Math.max(left - 4, 2)}px`;
  const badge = frame.appendChild(document.createElement("b"));
  badge.textContent = number;
  badge.style.cssText = `position: absolute; top: -12px; right: -2px; width: 24px; border-radius: 50%; background: #c2187a; color: #fff;
    font: bold 16px / 24px sans-serif; text-align: center`;
}
