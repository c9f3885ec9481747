// What a page with figures of many systems downloads, and what its author uploads.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { gzipSync } from "node:zlib";
import { EIGHT_SYSTEMS, pageWith, siteWith } from "../../support/figures.mjs";
import { launch, ROOT, serve, sizes } from "../../support/harness.mjs";

const GAP = '<p style="height: 200vh">Text</p>';

let browser;
before(async () => (browser = await launch()));
after(() => browser.close());

/** Plays a figure of each source on one page. Gives the paths that the browser asked for, with their size, and that of the lab's copy. */
async function playAll(t, sources, systems, files = {}) {
  const body = sources.map((source) => `<netsplit-figure src="${source}"></netsplit-figure>`).join(GAP);
  const { folder, labBytes, remove } = siteWith({ "index.html": pageWith(body), ...files }, systems);
  const site = await serve(folder, "/", "max-age=600");
  const page = await browser.newPage({ viewport: sizes.laptop });
  t.after(async () => {
    await page.close();
    await site.stop();
    remove();
  });
  await page.goto(site.url);
  for (const figure of await page.locator("netsplit-figure").all()) {
    await figure.evaluate((element) => element.scrollIntoView({ block: "center" }));
    await figure.frameLocator("iframe").getByRole("button", { name: "Pause" }).waitFor({ timeout: 120_000 });
  }
  const paths = [...new Set(site.sent)].map((path) => path.slice(1) || "index.html");
  const bytes = paths.reduce((sum, path) => sum + gzipSync(readFileSync(join(folder, path))).length, 0);
  return { modules: paths.filter((path) => path.endsWith(".wasm")), bytes, labBytes };
}

test("a page with eight systems loads one module, within its budgets", async (t) => {
  const sources = EIGHT_SYSTEMS.map((system) => `${system}/play`);
  const { modules, bytes, labBytes } = await playAll(t, sources, EIGHT_SYSTEMS);
  t.diagnostic(`download: ${bytes} bytes, upload: ${labBytes} bytes`);
  assert.deepEqual(modules, ["netsplit/modules/eight_bg.wasm"]);
  assert.ok(bytes <= 3_500_000, `${bytes} bytes`);
  assert.ok(labBytes <= 20_000_000, `${labBytes} bytes`);
});

test("a copy with only the stores plays their lesson file, and their playground from its own module", async (t) => {
  const lesson = readFileSync(join(ROOT, "src/systems/store/scenarios/one-partition.toml"), "utf8");
  const ofFile = await playAll(t, ["lesson.toml"], ["store"], { "lesson.toml": lesson });
  assert.deepEqual(ofFile.modules, ["netsplit/modules/eight_bg.wasm"]);
  const builtIn = await playAll(t, ["store/play"], ["store"]);
  assert.deepEqual(builtIn.modules, ["netsplit/modules/store_bg.wasm"]);
});
