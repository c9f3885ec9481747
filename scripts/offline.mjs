// The last step of scripts/build: adds the one-file copy and the service worker to the finished site.
//   node scripts/offline.mjs

import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { oneFile } from "./one-file.mjs";
import { withServiceWorker } from "./service-worker.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));
const site = process.env.NETSPLIT_DIST ?? join(root, "dist");
/** What an earlier run of this script has added. */
const ADDED = ["netsplit.html", "service-worker.js", "files.json"];

const files = new Map(
  readdirSync(site, { recursive: true, encoding: "utf8" })
    .filter((path) => !ADDED.includes(path) && !basename(path).startsWith(".") && statSync(join(site, path)).isFile())
    .sort()
    .map((path) => [path, readFileSync(join(site, path))]),
);
writeFileSync(join(site, "netsplit.html"), await oneFile(root, files));
for (const [path, content] of await withServiceWorker(root, files))
  if (content !== files.get(path)) writeFileSync(join(site, path), content);
