// Bundles the scripts that are no modules: those inside the pages, and those for other people's pages.

import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { SHORT } from "./esbuild-options.mjs";
import { SHARED } from "./module-systems.mjs";

const www = fileURLToPath(new URL("../../www", import.meta.url));

/**
 * Bundles a script that cannot load a language. It finds the translations of its own texts in `TEXTS`.
 * @param {string} name its entry module
 * @returns {Promise<string>}
 */
export async function scriptWithTexts(name) {
  // Browsers that are too old for the lab must parse it, to say so.
  const options = { ...SHORT, target: "es2017", entryPoints: [join(www, name)], write: false };
  const source = (await build({ ...options, minify: false, charset: "utf8" })).outputFiles?.[0]?.text ?? "";
  const texts = readdirSync(join(www, "data/words")).map((file) => {
    const { page } = JSON.parse(readFileSync(join(www, "data/words", file), "utf8"));
    const used = Object.entries(page).filter(([english]) => source.includes(`(${JSON.stringify(english)}`));
    return [basename(file, ".json"), Object.fromEntries(used)];
  });
  const define = {
    TEXTS: JSON.stringify(Object.fromEntries(texts)),
    SHARED: JSON.stringify(SHARED),
  };
  return (await build({ ...options, define })).outputFiles?.[0]?.text ?? "";
}
