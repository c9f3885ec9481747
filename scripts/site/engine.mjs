// The parts of www/app/engine/ that every bundle must get byte for byte, so that a run has the same fingerprint in all of them.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const PACKAGE = "@jitl/quickjs-wasmfile-release-sync";
/**
 * The version whose minified names www/app/engine/machine.ts uses. For another version, look them up in the package's
 * dist/emscripten-module.browser.mjs, and run tests/page/course/code-editor/engine.test.mjs.
 */
const QUICKJS = "0.32.0";
/** Increase this when a change in www/app/engine/ changes runs. Older links then say that the engine changed. */
const REVISION = 2;

const pathOf = (/** @type {string} */ specifier) => fileURLToPath(import.meta.resolve(specifier));

if (JSON.parse(readFileSync(pathOf(`${PACKAGE}/package.json`), "utf8")).version !== QUICKJS)
  throw new Error(`www/app/engine/machine.ts is written for ${PACKAGE} ${QUICKJS}`);

export const ENGINE_WASM = pathOf(`${PACKAGE}/wasm`);
/** The path of that wasm in the site. */
export const ENGINE_PATH = `lab/quickjs-${QUICKJS}.wasm`;
/** The npm packages that the engine contains. */
export const ENGINE_PACKAGES = [PACKAGE, "acorn"];

const { outputFiles } = await build({
  entryPoints: [pathOf("../../www/app/engine/prelude/main.ts")],
  bundle: true,
  minify: true,
  target: "es2022",
  globalName: "prelude",
  write: false,
});

const effects = pathOf("../../www/app/engine/standalone/effects.mts");
const standalone = await build({
  entryPoints: [pathOf("../../www/app/engine/standalone/main.mts")],
  absWorkingDir: pathOf("../../www/app/engine"),
  bundle: true,
  platform: "node",
  format: "iife",
  target: "node20",
  write: false,
  plugins: [
    { name: "effects", setup: ({ onResolve }) => onResolve({ filter: /^\.\/(step|timers)\.ts$/ }, () => ({ path: effects })) },
  ],
});

/** The option `define` for a bundle with www/app/engine/engine.ts. */
export const ENGINE_DEFINE = {
  ENGINE_PATH: JSON.stringify(ENGINE_PATH),
  ENGINE_PRELUDE: JSON.stringify(`(() => { ${outputFiles[0]?.text} return prelude.default })()`),
  ENGINE_STANDALONE: JSON.stringify(standalone.outputFiles[0]?.text),
  ENGINE_VERSION: JSON.stringify(`quickjs-${QUICKJS}/${REVISION}`),
};
