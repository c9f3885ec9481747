// Copies a published site into the npm package, without the files that only developers need.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { withServiceWorker } from "../site/service-worker.mjs";

/**
 * @param {string} root the repository
 * @param {string} site
 * @param {string} folder
 */
export async function writePage(root, site, folder) {
  const read = (/** @type {string} */ path) => readFileSync(join(site, path));
  const withoutMap = (/** @type {string} */ path) =>
    path.endsWith(".js") ? Buffer.from(String(read(path)).replace(/^\/\/# sourceMappingURL=.*\n/m, "")) : read(path);
  const paths = Object.keys(JSON.parse(String(read("files.json")))).filter((path) => !/\.(map|d\.ts)$/.test(path));
  // The worker accepts only the files of its own list.
  const files = await withServiceWorker(root, new Map(paths.map((path) => [path, withoutMap(path)])));
  for (const [path, content] of files.set("netsplit.html", read("netsplit.html"))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}
