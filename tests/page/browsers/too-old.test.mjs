// A browser that lacks a feature of the page, imitated in Chromium.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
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

test("the lab, an embed and the one file say that the browser is too old, and start nothing", async (t) => {
  const prepare = (page) => page.addInitScript(() => delete HTMLElement.prototype.showPopover && delete Object.hasOwn);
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
