// Bundles the module of the npm package: npm/netsplit.js with a built site's wasm and the engine. Also bundles its commands.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";
import { CHARACTERS } from "../../npm/animation/characters.js";
import { ENGINE_DEFINE } from "../site/engine.mjs";
import { staticTypeface } from "../site/typeface.mjs";

const npm = fileURLToPath(new URL("../../npm/", import.meta.url));

/**
 * Writes the module.
 * @param {string} site the folder with the wasm and its glue
 * @param {string} outfile
 * @param {number} level of gzip
 */
export async function writeModule(site, outfile, level) {
  await build({
    entryPoints: [join(npm, "netsplit.js")],
    outfile: resolve(outfile),
    bundle: true,
    format: "esm",
    target: "es2022",
    logLevel: "warning",
    // Lab.free deliberately overrides wasm-bindgen's method of that name.
    logOverride: { "duplicate-class-member": "silent" },
    // The glue's default wasm URL is unused, but bundlers would try to resolve it.
    define: { ...ENGINE_DEFINE, "import.meta.url": "undefined" },
    plugins: [
      {
        name: "package",
        setup({ onLoad, onResolve }) {
          onResolve({ filter: /^\.\.\/dist\/netsplit/ }, ({ path }) => ({ path: resolve(site, basename(path)) }));
          onResolve({ filter: /\/language\.ts$/ }, () => ({ path: join(npm, "english.js") }));
          onLoad({ filter: /\.wasm$/ }, ({ path }) => ({ contents: gzipSync(readFileSync(path), { level }), loader: "binary" }));
        },
      },
    ],
  });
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
  try {
    await writeModule(site, join(folder, "netsplit.mjs"), 1);
    const netsplit = await import(pathToFileURL(join(folder, "netsplit.mjs")).href);
    await netsplit.loadEngine();
    return netsplit;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
