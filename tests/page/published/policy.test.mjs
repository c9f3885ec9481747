import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { laboratory } from "../support/harness.mjs";

const lab = laboratory();

const DIST = fileURLToPath(new URL("../../../dist/", import.meta.url));

const hashOf = (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;

/** @returns the directives of its security policy */
function policyOf(html) {
  const [, content = ""] = /http-equiv="Content-Security-Policy"\s+content="([^"]*)"/.exec(html) ?? [];
  const directives = content.split(";").map((directive) => directive.trim().split(/\s+/));
  return new Map(directives.map(([name = "", ...values]) => [name, values]));
}

test("every page has the strict policy, before anything that loads", async () => {
  const files = await readdir(DIST, { recursive: true });
  const pages = files.filter((file) => file.endsWith(".html") && file !== "netsplit.html");
  assert.ok(pages.includes("index.html"));
  for (const page of pages) {
    const html = await readFile(`${DIST}${page}`, "utf8");
    const policy = policyOf(html);
    assert.deepEqual(policy.get("default-src"), ["'none'"], page);
    const scripts = [...html.matchAll(/<script(?![^>]*\bsrc=)[^>]*>([\s\S]*?)<\/script>/g)].map(([, script]) => hashOf(script));
    const isManual = page.startsWith("docs/");
    assert.equal(scripts.length, isManual ? 0 : 1, `${page}: only the explanation for a disk is inline`);
    assert.deepEqual(policy.get("script-src"), isManual ? ["'self'"] : ["'self'", "'wasm-unsafe-eval'", ...scripts], page);
    assert.deepEqual(policy.get("base-uri"), ["'none'"], page);
    assert.deepEqual(policy.get("form-action"), ["'none'"], page);
    // Beside files of the site: the one style element, as it was published.
    const styles = [...html.matchAll(/<style>([\s\S]*?)<\/style>/g)].map(([, style]) => hashOf(style));
    assert.deepEqual(policy.get("style-src"), ["'self'", ...styles], page);
    assert.ok(styles.length <= 1, page);
    const own = ["'self'", "'none'", "data:", "blob:", "'wasm-unsafe-eval'", ...styles, ...scripts];
    for (const [name, values] of policy) {
      for (const value of values) assert.ok(own.includes(value), `${page}: ${name} ${value}`);
      if (name !== "img-src") assert.ok(!values.includes("data:") && !values.includes("blob:"), `${page}: ${name}`);
    }
    const first = html.search(/<(script|link|style|img|iframe)\b/);
    assert.ok(html.indexOf("Content-Security-Policy") < first, `${page}: the policy comes first`);
    assert.doesNotMatch(html, /\son[a-z]+\s*=\s*["']/, `${page}: no handlers in attributes`);
    // The manual links to papers and tools, which only the reader's click requests.
    const withoutSources = isManual ? html.replaceAll('<a href="https://', "") : html;
    assert.doesNotMatch(withoutSources, /\b(src|href|action)="(https?:)?\/\//, `${page}: names no other site`);
    assert.doesNotMatch(html, /data-trunk|__TRUNK|trunk\/ws/, `${page}: nothing of the build`);
  }
});

test("the one-file copy allows its own script and styles by hash, and no request", async () => {
  const html = await readFile(`${DIST}netsplit.html`, "utf8");
  const { "style-src": styles, ...others } = Object.fromEntries(policyOf(html));
  assert.deepEqual(others, {
    "default-src": ["'none'"],
    "script-src": [
      ...[...html.matchAll(/<script(?: type="module")?>(.*?)<\/script>/gs)].map(([, script]) => hashOf(script)),
      "'wasm-unsafe-eval'",
    ],
    "img-src": ["data:", "blob:"],
    "base-uri": ["'none'"],
    "form-action": ["'none'"],
  });
  for (const style of styles) assert.match(style, /^'sha256-[\w+/=]+'$/);
  assert.ok(html.indexOf("Content-Security-Policy") < html.search(/<(script|link|style)\b/), "the policy comes first");
});

for (const path of ["index.html", "netsplit.html"])
  test(`the policy of ${path} refuses code that is not the page's own`, async (t) => {
    const visit = await lab.visit(t, { path });
    visit.expectComplaint(/Content Security Policy/);
    await visit.page.evaluate(() => {
      const script = document.createElement("script");
      script.textContent = "document.documentElement.dataset.injected = 'yes'";
      document.head.append(script);
    });
    assert.equal(await visit.page.getAttribute(":root", "data-injected"), null);
  });
