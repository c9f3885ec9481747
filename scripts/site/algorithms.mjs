// Writes each system's algorithm for www/views/algorithm/files.ts: its texts in each language, and the code that runs its lines.

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, normalize } from "node:path";

/** A broken rule is an `if` of its own that returns. */
const BROKEN_RULE = /^ {4}if self\.has\(Mutant::(\w+)\) \{$/;

/**
 * @param {string} root the repository
 * @param {string} site the folder that is published
 * @param {import("./site-lab.mjs").SiteLab} full the full module
 */
export function writeAlgorithms(root, site, { lab, languages }) {
  const folder = join(site, "data/algorithms");
  mkdirSync(folder, { recursive: true });
  for (const system of readdirSync(join(root, "src/systems"))) {
    const english = lab.algorithmTexts(system, "en");
    if (!english?.sources.length) continue;
    writeFileSync(join(folder, `${system}.rust.json`), JSON.stringify(codeOf(root, system, english.sources)));
    for (const lang of languages) {
      const { texts, sources } = lab.algorithmTexts(system, lang);
      const papers = Object.fromEntries(sources.map(({ line, paper }) => [line, paper]));
      writeFileSync(join(folder, `${system}.${lang}.json`), JSON.stringify({ texts: Object.fromEntries(texts), papers }));
    }
  }
}

/** @returns {import("../../www/views/algorithm/files.ts").Code} */
function codeOf(root, system, sources) {
  const code = { lines: {}, functions: {} };
  for (const { line, rust } of sources) {
    code.lines[line] = rust;
    for (const key of rust) {
      const [path, name] = key.split("#");
      const file = normalize(`src/systems/${system}/core/${path}`);
      code.functions[key] ??= { file, ...cutFunction(readFileSync(join(root, file), "utf8"), name) };
    }
  }
  return code;
}

/**
 * The first function with this name in a formatted source file.
 * @param {string} source
 * @param {string} name
 */
export function cutFunction(source, name) {
  const lines = source.split("\n");
  const start = new RegExp(`^ *(pub(\\([^)]+\\))? )?(const )?fn ${name}[(<].*(?<!;)$`);
  const at = lines.findIndex((line) => start.test(line));
  if (at < 0) throw new Error(`there is no function ${name}`);
  const depth = lines[at].search(/\S/);
  const outdented = lines.map((line) => line.slice(depth));
  const first = lines.findLastIndex((line, n) => n < at && !/^ *(\/\/\/|#\[)/.test(line)) + 1;
  const body = lines.findIndex((line, n) => n >= at && line.endsWith("{")) + 1;
  const end = lines.indexOf(`${" ".repeat(depth)}}`, body);
  const written = outdented.slice(first, body).filter((line) => !line.startsWith("#["));
  // The page wraps each paragraph of the doc comment itself.
  const head = written
    .join("\n")
    .replace(/(?<=^\/\/\/ .+)\n\/\/\/ (?![-|\d])/gm, " ")
    .split("\n");
  return { line: at + 1, head, ...bodies(outdented.slice(body, end)) };
}

/** A body without its broken rules, and the body of each: the lines before its `if`, and then its own. */
function bodies(/** @type {string[]} */ lines) {
  const right = [];
  const wrong = {};
  for (let at = 0; at < lines.length; at += 1) {
    const name = BROKEN_RULE.exec(lines[at])?.[1];
    if (!name) {
      right.push(lines[at]);
      continue;
    }
    const end = lines.indexOf("    }", at);
    wrong[idOf(name)] = [...right, ...lines.slice(at + 1, end).map((line) => line.slice(4))];
    at = end;
  }
  return { right, wrong };
}

/** The id of a broken rule by its name in the code: `EvenMajority` is `even_majority`. */
const idOf = (/** @type {string} */ name) => name.replace(/\B[A-Z]/g, "_$&").toLowerCase();
