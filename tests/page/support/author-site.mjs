// An author's site with the built lab in `netsplit/`, on a host whose responses a test can change.
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { pageWith } from "./figures.mjs";
import { DIST, MIME, sizes, stopHost } from "./harness.mjs";

/**
 * Starts the host, and returns its origin. A path without an ending is a page.
 * @param {Record<string, string | Buffer>} files by path
 * @param {(url: URL, response: import("node:http").ServerResponse) => unknown} [change] may set headers, or answer
 */
export async function startHost(t, files, change = () => {}) {
  const server = createServer(async (request, response) => {
    const url = new URL(request.url, "http://host");
    const path = url.pathname.slice(1) + (extname(url.pathname) ? "" : ".html");
    response.setHeader("content-type", MIME[extname(path)] ?? "text/plain").setHeader("cache-control", "no-store");
    change(url, response);
    if (response.writableEnded) return;
    const content = files[path] ?? (await readFile(join(DIST, path.replace(/^netsplit\//, ""))).catch(() => null));
    response.writeHead(content === null ? 404 : 200).end(content);
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  t.after(() => stopHost(server));
  return `http://127.0.0.1:${server.address().port}`;
}

/**
 * Opens a page with this content, and with `figure.js` unless `script` names other tags. Further options are those of a visit.
 * @param lab from `laboratory()`
 * @param {{ script?: string, files?: object, change?: Function, complaints?: RegExp, sites?: string[] }} [options]
 */
export async function authorPage(lab, t, body, { script, files, change, complaints, sites = [], ...options } = {}) {
  const html = script ? pageWith(body).replace(/<script.*?<\/script>/, script) : pageWith(body);
  const origin = await startHost(t, { "index.html": html, ...files }, change);
  const visit = await lab.visit(t, {
    path: "about:blank",
    sites: [origin, ...sites],
    started: false,
    size: sizes.laptop,
    ...options,
  });
  if (complaints) visit.expectComplaint(complaints);
  await visit.page.goto(`${origin}/index.html`);
  return visit;
}
