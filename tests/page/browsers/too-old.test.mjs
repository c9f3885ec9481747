// A browser that lacks a feature of the page, imitated in Chromium.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { parse } from "acorn";
import { DIST, laboratory } from "../support/harness.mjs";

const lab = laboratory();

test("each page has the sentence in a script with only the syntax of 2017", async () => {
  for (const page of ["index.html", "embed.html", "netsplit.html"]) {
    const [, script] = /<script>(.*?)<\/script>/s.exec(await readFile(join(DIST, page), "utf8"));
    assert.doesNotThrow(() => parse(script, { ecmaVersion: 2017 }), page);
    assert.match(script, /browser is too old/, page);
  }
});

test("the last versions before the supported ones are too old, and the first supported ones are not", async () => {
  const source = await readFile(new URL("../../../www/base/too-old.ts", import.meta.url), "utf8");
  const isTooOld = ({ userAgent = "", prototype = { union() {} }, supports = true }) =>
    runInNewContext(`${source.replace("export ", "")} isTooOld()`, {
      navigator: { userAgent },
      Set: { prototype },
      CSS: { supports: () => supports },
    });
  const safari = (version) => `Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) Version/${version} Safari/605.1.15`;
  const chromeOnIos = (version) => `Mozilla/5.0 (iPhone; CPU iPhone OS ${version} like Mac OS X) CriOS/126.0.6417.54`;
  for (const userAgent of [safari("17.5"), chromeOnIos("17_5_1")]) assert.equal(isTooOld({ userAgent }), true, userAgent);
  for (const userAgent of [safari("17.6"), safari("18.5"), chromeOnIos("17_6")])
    assert.equal(isTooOld({ userAgent }), false, userAgent);
  assert.equal(isTooOld({ prototype: {} }), true, "Firefox 126");
  assert.equal(isTooOld({ supports: false }), true, "Chrome 124");
});

test("the lab, an embed and the one file say that the browser is too old, and start nothing", async (t) => {
  const prepare = (page) => page.addInitScript(() => delete Set.prototype.union && delete Object.hasOwn);
  const visit = await lab.visit(t, { path: "docs/index.html", started: false, prepare });
  visit.expectComplaint(/script-src 'none'|: csp$/);
  for (const [path, sentence] of [
    ["?lang=de", "Dieser Browser ist zu alt"],
    ["embed.html?from=0#raft/leader-crash", "This browser is too old"],
    ["netsplit.html", "This browser is too old"],
    ["netsplit.html?lang=de", "Dieser Browser ist zu alt"],
  ]) {
    await visit.page.goto(lab.url + path);
    await visit.page.getByText(sentence).waitFor();
    assert.equal(
      await visit.page.evaluate(() => !!customElements.get("netsplit-lab") || !!document.querySelector("button")),
      false,
    );
  }
});
