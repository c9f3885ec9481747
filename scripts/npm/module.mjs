// Bundles the module of the npm package: npm/netsplit.js with a built site's wasm and the engine. Also bundles its commands.

import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";
import { CHARACTERS } from "../../npm/animation/characters.js";
import { ENGINE_DEFINE, ENGINE_WASM } from "../site/engine.mjs";
import { staticTypeface } from "../site/typeface.mjs";

const npm = fileURLToPath(new URL("../../npm/", import.meta.url));

/**
 * Writes the module as `netsplit.js`, and its wasm into the folder `wasm/` beside it.
 * @param {string} site a built site
 * @param {string} folder
 * @param options `labFolder` has the lab's wasm and its glue. `embeds` adds the script for browsers, bundlers and an older Node.
 */
export async function writeModule(site, folder, { labFolder = site, embeds = !process.getBuiltinModule } = {}) {
  const sources = { lab: join(labFolder, "netsplit_bg.wasm"), quickJs: ENGINE_WASM, fuel: join(site, "netsplit_fuel.wasm") };
  const paths = writeWasm(sources, folder, embeds);
  await build({
    entryPoints: [join(npm, "netsplit.js")],
    outfile: resolve(folder, "netsplit.js"),
    bundle: true,
    external: ["./wasm/embedded.js"],
    format: "esm",
    target: "es2022",
    logLevel: "warning",
    // Lab.free deliberately overrides wasm-bindgen's method of that name.
    logOverride: { "duplicate-class-member": "silent" },
    // The glue's default wasm URL is unused, but bundlers would try to resolve it.
    define: { ...ENGINE_DEFINE, WASM_PATHS: JSON.stringify(paths), "import.meta.url": "undefined" },
    plugins: [
      {
        name: "package",
        setup({ onResolve }) {
          onResolve({ filter: /^\.\.\/dist\/netsplit\.js$/ }, () => ({ path: resolve(labFolder, "netsplit.js") }));
          onResolve({ filter: /\/language\.ts$/ }, () => ({ path: join(npm, "english.js") }));
        },
      },
    ],
  });
}

/**
 * Writes the files that npm/wasm.js reads.
 * @param {Record<string, string>} sources the path of each wasm file, by name
 * @param {string} folder the module's
 * @param {boolean} embeds
 * @returns {Record<string, string>} their paths in that folder
 */
function writeWasm(sources, folder, embeds) {
  mkdirSync(join(folder, "wasm"), { recursive: true });
  const [paths, embedded] = [{}, {}];
  for (const [name, source] of Object.entries(sources)) {
    const wasm = readFileSync(source);
    paths[name] = `wasm/${name}-${createHash("sha256").update(wasm).digest("hex").slice(0, 12)}.wasm`;
    writeFileSync(join(folder, paths[name]), wasm);
    if (embeds) embedded[name] = gzipSync(wasm, { level: 9 }).toString("base64");
  }
  if (embeds) writeFileSync(join(folder, "wasm/embedded.js"), `export default ${JSON.stringify(embedded)};\n`);
  return paths;
}

/**
 * Writes a command, which needs the module beside it.
 * @param {string} name its folder in npm/
 * @param {string} outfile
 */
export async function writeCommand(name, outfile) {
  await build({
    entryPoints: [join(npm, name, "main.js")],
    outfile: resolve(outfile),
    bundle: true,
    format: "esm",
    platform: "node",
    target: "node20",
    // A bundled package's ES module has named exports, and loses what is not used.
    mainFields: ["module", "main"],
    logLevel: "warning",
    plugins: [
      {
        name: "module",
        setup({ onResolve }) {
          onResolve({ filter: /^\.\.?\/netsplit\.js$/ }, () => ({ path: "./netsplit.js", external: true }));
          onResolve({ filter: /\/language\.ts$/ }, () => ({ path: join(npm, "english.js") }));
        },
      },
    ],
  });
}

/** Writes the typeface that the command `animation` needs beside it. @param {string} folder the command's */
export async function writeFonts(folder) {
  mkdirSync(join(folder, "fonts"), { recursive: true });
  for (const weight of ["Regular", "Bold"])
    writeFileSync(join(folder, `fonts/${weight.toLowerCase()}.ttf`), await staticTypeface(weight, CHARACTERS));
}

/**
 * The package's exports for a built site, with the lab started and the engine loaded.
 * @param {string} site
 */
export async function importPackage(site) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-"));
  // The module reads the loader of program files only when it needs it.
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  await writeModule(site, folder);
  const netsplit = await import(pathToFileURL(join(folder, "netsplit.js")).href);
  await netsplit.loadEngine();
  return netsplit;
}
