// Chromium notes once, for all rules, which elements a `:has()` may affect. If one rule could affect any element, every change of the
// page restyles all of it.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { transformSync } from "esbuild";

const WWW = new URL("../../../www/", import.meta.url);
const SHEETS = readdirSync(WWW, { recursive: true }).filter((path) => path.endsWith(".css"));

/** Splits a selector at the separators outside its brackets. */
function split(selector, separators) {
  const parts = [""];
  let depth = 0;
  for (const letter of selector) {
    depth += Number("([".includes(letter)) - Number(")]".includes(letter));
    if (depth === 0 && separators.includes(letter)) parts.push("");
    else parts[parts.length - 1] += letter;
  }
  return parts;
}

/** Whether a selector's subject has a tag, class, id or attribute. */
function namesSubject(selector) {
  const [first, ...pseudos] = split(split(selector, " >+~").at(-1), ":");
  const lists = pseudos.flatMap((pseudo) => /^(?:is|where)\((.*)\)$/.exec(pseudo)?.[1] ?? []);
  return /\w/.test(first) || lists.some((list) => split(list, ",").every(namesSubject));
}

/** The selectors in which any element can follow a `:has()`. */
function tooWide(sheet) {
  // For a browser this old, esbuild flattens nested rules.
  const { code } = transformSync(sheet, { loader: "css", minify: true, target: "chrome100" });
  const selectors = [...code.matchAll(/([^{};]+)\{/g)].flatMap(([, list]) => split(list, ","));
  return selectors.filter((selector) => split(selector, " >+~").slice(0, -1).join().includes(":has(") && !namesSubject(selector));
}

test("a rule that depends on :has() names the elements that it styles", () => {
  assert.deepEqual(tooWide("a:has(b) { > :not(p), > :is(p, .c) { top: 0 } }"), ["a:has(b)>:not(p)"]);
  assert.ok(SHEETS.length > 50, "the sheets are found");
  for (const path of SHEETS) assert.deepEqual(tooWide(readFileSync(new URL(path, WWW), "utf8")), [], path);
});
