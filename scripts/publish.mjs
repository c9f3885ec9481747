// The last step of scripts/build: adds the posters, the one-file copy and the service worker to the finished site.
//   node scripts/publish.mjs

import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { oneFile } from "./one-file.mjs";
import { posters } from "./posters.mjs";
import { withServiceWorker } from "./service-worker.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));
const site = process.env.NETSPLIT_DIST ?? join(root, "dist");
/** What an earlier run of this script has added. */
const ADDED = ["netsplit.html", "service-worker.js", "files.json"];

const built = new Map(
  readdirSync(site, { recursive: true, encoding: "utf8" })
    .filter((path) => !ADDED.includes(path) && !basename(path).startsWith(".") && statSync(join(site, path)).isFile())
    .sort()
    .map((path) => [path, readFileSync(join(site, path))]),
);
const files = new Map([...built, ...(await posters(built))]);
mkdirSync(join(site, "data/pictures"), { recursive: true });
writeFileSync(join(site, "netsplit.html"), await oneFile(root, files));
for (const [path, content] of await withServiceWorker(root, files))
  if (content !== built.get(path)) writeFileSync(join(site, path), content);
