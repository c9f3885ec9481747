// Copies a published site into the npm package, without the files that only developers need.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pack } from "../../npm/packed-site.js";
import { withServiceWorker } from "../site/service-worker.mjs";

/** These stay plain files in `page/`, so that the manual opens from the disk and `slides` reads its words. All others go into `page.br`. */
const PLAIN = /^(docs|styles|data\/words)\/|^(index\.html|embed\.html|files\.json)$/;

/**
 * @param {string} root the repository
 * @param {string} site
 * @param {string} folder the package's
 */
export async function writePage(root, site, folder) {
  const read = (/** @type {string} */ path) => readFileSync(join(site, path));
  const withoutMap = (/** @type {string} */ path) =>
    path.endsWith(".js") ? Buffer.from(String(read(path)).replace(/^\/\/# sourceMappingURL=.*\n/m, "")) : read(path);
  const paths = Object.keys(JSON.parse(String(read("files.json")))).filter((path) => !/\.(map|d\.ts)$/.test(path));
  // The worker accepts only the files of its own list.
  const files = await withServiceWorker(root, new Map(paths.map((path) => [path, withoutMap(path)])));
  const packed = new Map([["netsplit.html", read("netsplit.html")]]);
  for (const [path, content] of files) {
    if (PLAIN.test(path)) {
      mkdirSync(dirname(join(folder, "page", path)), { recursive: true });
      writeFileSync(join(folder, "page", path), content);
    } else {
      packed.set(path, content);
    }
  }
  writeFileSync(join(folder, "page.br"), pack(packed));
}
