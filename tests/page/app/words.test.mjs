// Every language says everything that the page says. The lab's sentences are checked beside their catalogue, in Rust.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

const WWW = new URL("../../../www/", import.meta.url);
const WORDS = new URL("data/words/", WWW);

const source = (path) => readFile(new URL(path, WWW), "utf8");

/** All modules. */
async function modules() {
  const names = await readdir(WWW, { recursive: true });
  return names.filter((name) => name.endsWith(".ts") && !name.endsWith("/language.ts"));
}

/** The English texts: `t("...")` in modules, `data-label="..."` in HTML. */
async function english() {
  const texts = new Set([...(await source("index.html")).matchAll(/data-label="([^"]+)"/g)].map((match) => match[1] ?? ""));
  for (const path of await modules()) {
    for (const [, literal] of (await source(path)).matchAll(/\bt\(\s*("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')/g))
      texts.add(runInNewContext(literal));
  }
  return texts;
}

/** @param text the names of its places */
const places = (text) => [...new Set([...text.matchAll(/\{(\w+)/g)].map((match) => match[1]))].sort();

for (const file of await readdir(WORDS)) {
  test(`${file} has a text for each of the page's, with the same places, and no other`, async () => {
    const { page } = JSON.parse(await readFile(new URL(file, WORDS), "utf8"));
    const wanted = await english();
    assert.deepEqual(
      [...wanted].filter((text) => !Object.hasOwn(page, text)),
      [],
      "not translated",
    );
    assert.deepEqual(
      Object.keys(page).filter((text) => !wanted.has(text)),
      [],
      "no longer said",
    );
    for (const [text, translated] of Object.entries(page)) {
      assert.deepEqual(places(translated), places(text), text);
      assert.doesNotMatch(translated, /!/, text);
    }
  });
}

for (const file of (await readdir(WORDS)).flatMap((file) => [file, `../../../src/kit/words/words.${file}`])) {
  test(`${file} says nothing twice`, async () => {
    const seen = new Set();
    for (const [line] of (await readFile(new URL(file, WORDS), "utf8")).matchAll(/^ {2}"\w+": \{$|^ {4}"(?:[^"\\]|\\.)*":/gm)) {
      // Each of its parts counts for itself.
      if (line.startsWith('  "')) seen.clear();
      assert.ok(!seen.has(line), line);
      seen.add(line);
    }
  });
}

test("a count that can be one has a singular", async () => {
  const neverOne = [
    "Real {system} servers run in this tab.",
    "None of the {all} checks failed.",
    "The shortest chain has {messages} {messages|message|messages} and {events} events.",
    "{n} so far, {read} of {all} events",
  ];
  const plural = /\{\w+\} (more )?(entries|runs|events|links|checks|nodes|servers|messages|operations|requests|are)\b/;
  assert.deepEqual(
    [...(await english())].filter((text) => plural.test(text) && !neverOne.includes(text)),
    [],
  );
});

test("t is called with a text, not with something computed: otherwise nobody could find what to translate", async () => {
  for (const path of await modules()) {
    for (const [call] of (await source(path)).matchAll(/(?<![\w.])t\(\s*[^"'\s)][^)]*\)/g)) assert.fail(`${path}: ${call}`);
  }
});

/** Names of keys, of a font and of the laboratory: the same in every language. */
const NAMES = new Set(["Enter", "Escape", "Home", "End", "Tab", "Space", "Arial", "Inter", "Netsplit", "English", "Deutsch"]);

test("what looks like a text of the page goes through t", async () => {
  for (const path of await modules()) {
    // The engine's texts are JavaScript errors. Code can catch and send them, so they must not depend on the language.
    if (path.startsWith("app/engine/")) continue;
    // The manual is in English, and its search lists the words of each language itself.
    if (path.startsWith("entries/manual/") || path.startsWith("course/search/")) continue;
    const code = (await source(path)).replaceAll(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, "");
    // Words after an equals sign in brackets are selectors, and capitals after a dot are types.
    for (const { 1: before, 3: text } of code.matchAll(/(\bt\(\s*)?(["'])([A-Z][a-z]+(?:[ .:?].*?)?)\2/g)) {
      if (before === undefined && !NAMES.has(text)) assert.fail(`${path}: "${text}"`);
    }
  }
});

test("figures are written by words.ts and language.ts alone, as the language writes them", async () => {
  for (const path of await modules()) {
    if (path === "base/words.ts") continue;
    const code = await source(path);
    assert.doesNotMatch(code, /toLocaleString|toPrecision|\bIntl\b/, path);
    // Attributes of SVG and styles are no figures to be read.
    for (const [call] of code.matchAll(/.*\.toFixed\(.*/g)) assert.match(call, /translate\(/, `${path}: ${call.trim()}`);
  }
});
