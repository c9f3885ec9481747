// The last step of scripts/build: adds the small modules, the posters, the one-file copy and the service worker to the finished site.
//   node scripts/site/publish.mjs [PROFILE]

import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { smallModules } from "./modules.mjs";
import { oneFile } from "./one-file.mjs";
import { posters } from "./posters.mjs";
import { withServiceWorker } from "./service-worker.mjs";
import { siteLab } from "./site-lab.mjs";

const root = fileURLToPath(new URL("../../", import.meta.url));
const site = process.env.NETSPLIT_DIST ?? join(root, "dist");
/** What an earlier run of this script has added. */
const ADDED = /^(netsplit\.html|service-worker\.js|files\.json|modules\/|data\/course\/)/;

const built = new Map(
  readdirSync(site, { recursive: true, encoding: "utf8" })
    .filter((path) => !ADDED.test(path) && !basename(path).startsWith(".") && statSync(join(site, path)).isFile())
    .sort()
    .map((path) => [path, readFileSync(join(site, path))]),
);
const full = await siteLab(built);
const files = new Map([...built, ...(await posters(full))]);
const [modules, single] = await Promise.all([smallModules(root, process.argv[2] ?? "page", full, built), oneFile(root, files)]);
const published = await withServiceWorker(root, new Map([...files, ...modules]));
for (const [path, content] of published.set("netsplit.html", Buffer.from(single))) {
  mkdirSync(dirname(join(site, path)), { recursive: true });
  if (content !== built.get(path)) writeFileSync(join(site, path), content);
}
