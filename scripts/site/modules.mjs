// Links the small wasm modules of src/browser/small-modules/, and writes the data that they need beside them. www/app/wasm/wasm.ts loads both.
// Also links the npm package's module, which is not a part of the site.

import { execFile } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { transform } from "esbuild";
import { PACKAGE_WASM } from "../npm/wasm-folder.mjs";
import { SHARED, systemsOf } from "./module-systems.mjs";
import { textsIn } from "./texts.mjs";
import { addStart } from "./wasm/glue.mjs";
import { sortFunctions } from "./wasm/sorted-wasm.mjs";

const run = promisify(execFile);
const WASM = "wasm32-unknown-unknown";

/**
 * @param {string} root the repository
 * @param {string} profile the Cargo profile with which the library is compiled already
 * @param {import("./site-lab.mjs").SiteLab} full the full module
 * @param {Map<string, Buffer>} site the built files, by path
 * @returns {Promise<Map<string, Buffer>>} the new and changed files, by path
 */
export async function smallModules(root, profile, { lab, languages }, site) {
  const sources = join(root, "src/browser/small-modules/src/bin");
  const all = readdirSync(sources).map((file) => basename(file, ".rs"));
  // The quick tests make do with the opening's module.
  const names = all.filter((name) => profile === "page" || String(site.get("index.html")).includes(`data-home="${name}/`));
  const files = new Map(await link(root, profile, names));

  const json = (/** @type {unknown} */ value) => Buffer.from(JSON.stringify(value));
  for (const name of names) {
    const owners = SHARED[name] ?? [name];
    for (const lang of languages.slice(1))
      files.set(`modules/${name}.${lang}.json`, json(textsIn(root, lang, systemsOf(name, "ENGLISH"), owners)));
  }
  // The catalog loads the full module, which has the variants' questions and takeaways. The search has a file of its own.
  const brief = (/** @type {{ parent: string | null, question: string, takeaway: string }} */ card) => ({
    ...card,
    question: card.parent ? "" : card.question,
    takeaway: card.parent ? "" : card.takeaway,
    keywords: [],
    local_keywords: [],
    looks_for: "",
  });
  for (const lang of languages)
    files.set(`data/course/${lang}.json`, json({ cards: columnsOf(lab.scenarios(lang).map(brief)), course: lab.course(lang) }));

  const sizes = JSON.stringify(Object.fromEntries(names.map((name) => [name, files.get(`modules/${name}_bg.wasm`).length])));
  const shared = JSON.stringify(names.includes("main") ? SHARED : {});
  for (const page of ["index.html", "embed.html"]) {
    const html = String(site.get(page)).replace(
      /<meta name="modules"[^>]*>/,
      `<meta name="modules" content='${sizes}' data-shared='${shared}' />`,
    );
    files.set(page, Buffer.from(html));
  }
  return files;
}

/**
 * Cargo links one module at a time, while the previous ones are finished.
 * @param {string} root
 * @param {string} profile
 * @param {string[]} names
 * @returns {Promise<[string, Buffer][]>} the glue and the wasm of each, by path
 */
async function link(root, profile, names) {
  const folder = join(process.env.CARGO_TARGET_DIR ?? join(root, "target"), WASM, profile);
  const build = (/** @type {string[]} */ target) =>
    run("cargo", ["build", "--quiet", "--locked", "--target", WASM, "--profile", profile, ...target], { cwd: root });
  const finished = [];
  if (profile === "page") {
    await build(["--lib"]);
    finished.push(bind(join(folder, "netsplit.wasm"), PACKAGE_WASM).then(() => []));
  }
  for (const name of names) {
    const target = ["--package", "netsplit-small-modules", "--bin", name];
    if (name === "own") target.push("--features", "code");
    if (name in SHARED) target.push("--features", "lessons");
    await build(target);
    finished.push(finish(folder, name));
    await finished.at(-availableParallelism());
  }
  return (await Promise.all(finished)).flat();
}

/**
 * @param {string} folder Cargo's output
 * @param {string} name
 */
async function finish(folder, name) {
  const [glue, wasm] = [`modules/${name}.js`, `modules/${name}_bg.wasm`];
  await bind(join(folder, `${name}.wasm`), join(folder, "modules"));
  const { code } = await transform(readFileSync(join(folder, glue)), { minify: true, logLevel: "error" });
  return [
    [glue, Buffer.from(code)],
    [wasm, readFileSync(join(folder, wasm))],
  ];
}

/**
 * Writes a linked module's final wasm and its glue into a folder.
 * @param {string} linked
 * @param {string} folder
 */
async function bind(linked, folder) {
  const name = basename(linked, ".wasm");
  await run("wasm-bindgen", ["--target", "web", "--no-typescript", "--out-dir", folder, linked]);
  await sortFunctions(join(folder, `${name}_bg.wasm`));
  addStart(join(folder, `${name}.js`));
}

/**
 * Turns rows into a list of values for each key, which compresses better.
 * @param {Record<string, unknown>[]} rows which all have the same keys
 */
function columnsOf(rows) {
  return Object.fromEntries(Object.keys(rows[0]).map((key) => [key, rows.map((row) => row[key])]));
}
