// Share > Picture: what the clipboard and the saved files hold.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { PNG } from "pngjs";
import { laboratory } from "../support/harness.mjs";

const lab = laboratory();

async function openShare(t) {
  const { page } = await lab.visit(t, { path: "?theme=dark#raft/play", calm: true });
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.getByRole("button", { name: "Share" }).click();
  return page;
}

async function saved(page, format) {
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: `Save a picture (${format})` }).click();
  return readFile(await (await download).path());
}

/** Runs in the page. */
async function pastedSize() {
  const [item] = await navigator.clipboard.read();
  const { width, height } = await createImageBitmap(await item.getType("image/png"));
  return [width, height];
}

test("a dark page copies and saves a picture on white, with its card", async (t) => {
  const page = await openShare(t);
  const { width, height, data } = PNG.sync.read(await saved(page, "PNG"));
  assert.ok(width > 1200);
  assert.deepEqual([...data.subarray(0, 4)], [255, 255, 255, 255]);
  assert.ok(data.filter((channel) => channel < 100).length > 10_000, "the picture is not empty");

  const headline = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.service().headline);
  assert.ok(String(await saved(page, "SVG")).includes(`${headline}</text>`));

  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.getByRole("button", { name: "Copy the picture" }).click();
  await page.getByText("Copied.").waitFor();
  assert.deepEqual(await page.evaluate(pastedSize), [width, height]);
});

test("the algorithm is in the picture on request, and by default while its tab is open", async (t) => {
  const page = await openShare(t);
  const choice = page.getByLabel("Show the algorithm in the picture");
  await choice.uncheck();
  assert.doesNotMatch(String(await saved(page, "SVG")), /On a request for a vote/);
  await choice.check();
  assert.match(String(await saved(page, "SVG")), /On a request for a vote<\/text>/);

  for (const tab of ["algorithm", "events"]) {
    await page.keyboard.press("Escape");
    await choice.waitFor({ state: "detached" });
    await page.evaluate((tab) => document.querySelector("netsplit-lab").app.look.openPanel(tab), tab);
    await page.getByRole("button", { name: "Share" }).click();
    assert.equal(await choice.isChecked(), tab === "algorithm");
  }
});

test("a browser without a clipboard is told to save a file", async (t) => {
  const page = await openShare(t);
  await page.evaluate(() => Object.defineProperty(navigator, "clipboard", { value: undefined }));
  await page.getByRole("button", { name: "Copy the picture" }).click();
  await page.getByText("This browser blocks copying. Save a file instead.").waitFor();
});
