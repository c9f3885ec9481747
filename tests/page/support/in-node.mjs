/** The page's modules in Node, for tests of their logic and words. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";
import { DIST, ROOT } from "./harness.mjs";

/** As much of a browser as the modules ask for when they load. It fetches the built site's files from the disk. */
const browser = (lang, dataset) => `import { readFile } from "node:fs/promises";
  const location = new URL("http://localhost/"), navigator = { languages: ["${lang}"] }, addEventListener = () => {};
  const document = { documentElement: { dataset: ${JSON.stringify(dataset)} }, querySelector: () => null, createElement: () => ({ getContext: () => null }) };
  const fetch = async (url) => new Response(await readFile(url));`;

/**
 * The exports of some modules, all in one object.
 * @param {string[]} modules paths in `www/`
 * @param {string} lang the language that the reader prefers
 * @param {Record<string, string>} dataset the data attributes of `<html>`
 */
export async function importFromPage(modules, lang = "en", dataset = {}) {
  const { outputFiles } = await build({
    stdin: { contents: modules.map((path) => `export * from "./${path}";`).join(""), resolveDir: join(ROOT, "www") },
    banner: { js: browser(lang, dataset) },
    define: { "import.meta.url": JSON.stringify(pathToFileURL(join(DIST, "lab/main.js"))) },
    bundle: true,
    external: ["*/netsplit.js"],
    format: "esm",
    platform: "node",
    write: false,
  });
  return import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`);
}
