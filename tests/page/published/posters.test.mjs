// The posters that the build draws with the wasm.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { BINARY, DIST, laboratory } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";

const lab = laboratory();

const POSTERS = join(DIST, "data/pictures");

test("every scenario, playground and famous failure has a poster, and the site has fewer than 1,000 files", async () => {
  const { scenarios, course, Lab } = await headless();
  const ids = scenarios().map(({ id }) => id);
  for (const { id } of course().playgrounds) {
    const famousFailures = Lab.open({ scenario: id }).value.playground().famous_failures;
    ids.push(id, `${id}.figure`, ...famousFailures.map((famousFailure) => `${id}.${famousFailure.id}`));
  }
  const names = ids.map((id) => `${id.replace("/", "-")}.json`);
  assert.deepEqual(readdirSync(POSTERS).sort(), names.sort());
  const files = readdirSync(DIST, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  assert.ok(files.length < 1000, `${files.length} files`);
});

test("no poster has more than 50 kB with gzip", () => {
  const isLarge = (name) => gzipSync(readFileSync(join(POSTERS, name))).length > 50_000;
  assert.deepEqual(readdirSync(POSTERS).filter(isLarge), []);
});

/** The elements of a picture that show, without their ids. */
const shapes = (svg) => svg.match(/<(?!title|\/)[^<]*/g).map((shape) => shape.replace(/ data-id=".*?"/, "").trim());

for (const [lang, theme, ending] of [
  ["en", "light", "light"],
  ["de", "dark", "de.dark"],
])
  test(`a poster shows the picture and the words of the command line: ${lang}, ${theme}`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), "netsplit-"));
    t.after(() => rmSync(folder, { recursive: true }));
    execFileSync(BINARY, ["pictures", folder, "store/one-partition"]);
    const native = (ending) => readFileSync(join(folder, `store-one-partition.${ending}`), "utf8");

    const { page } = await lab.visit(t, { path: "embed.html#store/one-partition", locale: lang, theme, started: false });
    await page.waitForFunction(() => document.querySelector(".poster img")?.naturalWidth > 0);
    const { source, ...words } = await page.locator(".poster").evaluate((poster) => ({
      source: poster.querySelector("img").currentSrc,
      picture: poster.querySelector("img").alt,
      title: poster.querySelector("h1").textContent,
      question: poster.querySelector(".poster-question").textContent,
    }));
    assert.deepEqual(words, JSON.parse(native("json"))[lang]);
    assert.deepEqual(shapes(decodeURIComponent(source)), shapes(native(`opening.${ending}.svg`)));
  });
