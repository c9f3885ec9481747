// The last step of scripts/build: adds the one-file copy to the finished site.
//   node scripts/offline.mjs [FOLDER]

import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { oneFile } from "./one-file.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));
const site = process.argv[2] ?? join(root, "dist");

const files = new Map(
  readdirSync(site, { recursive: true, encoding: "utf8" })
    .filter((path) => path !== "netsplit.html" && !basename(path).startsWith(".") && statSync(join(site, path)).isFile())
    .sort()
    .map((path) => [path, readFileSync(join(site, path))]),
);
writeFileSync(join(site, "netsplit.html"), await oneFile(root, files));
for (const page of ["index.html", "embed.html"])
  writeFileSync(
    join(site, page),
    String(files.get(page)).replace(/(<meta name="version" content="\w*")[^>]*>/, "$1 data-published />"),
  );
