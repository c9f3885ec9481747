// Builds the service worker in www/entries/service-worker/ for one version of the site.

import { createHash } from "node:crypto";
import { join } from "node:path";
import { build } from "esbuild";
import { SHORT } from "./esbuild-options.mjs";

/** @typedef {Map<string, Buffer>} Site the files by path */

const digest = (/** @type {Buffer} */ content) => createHash("sha256").update(content).digest();
const listOf = (/** @type {Site} */ files) =>
  Buffer.from(
    JSON.stringify(Object.fromEntries([...files].map(([path, content]) => [path, digest(content).toString("base64")]))),
  );

/**
 * Adds the worker and its list of hashes, and writes the version into the pages. The version is a hash of every file.
 * @param {string} root the repository
 * @param {Site} files
 * @returns {Promise<Site>}
 */
export async function withServiceWorker(root, files) {
  const version = digest(listOf(files)).toString("hex").slice(0, 16);
  const site = new Map(files);
  for (const page of ["index.html", "embed.html"]) {
    const meta = `<meta name="version" content="${version}" data-published />`;
    site.set(page, Buffer.from(String(files.get(page)).replace(/<meta name="version"[^>]*>/, meta)));
  }
  const list = listOf(site);
  const names = [...new Set([...site.keys()].map((path) => path.split("/", 1)[0]))];
  const { outputFiles } = await build({
    ...SHORT,
    entryPoints: [join(root, "www/entries/service-worker/service-worker.ts")],
    define: { BUILD: JSON.stringify({ version, listHash: digest(list).toString("base64"), names }) },
    write: false,
  });
  return site.set("files.json", list).set("service-worker.js", Buffer.from(outputFiles[0]?.text ?? ""));
}
