// The typeface, and the sharpness of the canvas.
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { settled } from "../support/reading.mjs";

const lab = laboratory();

const hasTypeface = (page) => page.waitForFunction(() => [...document.fonts].some(({ status }) => status === "loaded"));

test("the lab runs without the typeface, and paints again when that arrives", async (t) => {
  let deliver = () => {};
  const delivered = new Promise((done) => (deliver = () => done(undefined)));
  const prepare = (page) => page.route("**/inter.woff2", (route) => delivered.then(() => route.continue()));
  const { page } = await lab.visit(t, { path: "#raft/play", calm: true, prepare });
  await settled(page);
  const before = await page.locator("#stage > canvas").evaluate((canvas) => canvas.toDataURL());
  deliver();
  await page.waitForFunction((before) => document.querySelector("#stage > canvas").toDataURL() !== before, before);
});

test("an embed and the manual have the typeface", async (t) => {
  await hasTypeface((await lab.visit(t, { path: "embed.html?from=1s#raft/play", calm: true })).page);
  await hasTypeface((await lab.visit(t, { path: "docs/playground.html", started: false })).page);
});

test("the canvas follows a change of pixel density that leaves its size alone", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.laptop, calm: true });
  await hasTypeface(page);
  await settled(page);
  const session = await page.context().newCDPSession(page);
  for (const density of [2, 3]) {
    await session.send("Emulation.setDeviceMetricsOverride", { ...sizes.laptop, deviceScaleFactor: density, mobile: false });
    // Chromium's emulation evaluates media queries again only when a media feature changes.
    await page.emulateMedia({ contrast: density === 2 ? "more" : "no-preference" });
    await page.waitForFunction((density) => {
      const canvas = document.querySelector("#stage > canvas");
      return canvas.width === density * canvas.clientWidth;
    }, density);
  }
});
