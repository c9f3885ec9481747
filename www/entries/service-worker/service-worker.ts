/**
 * Serves the published site from the cache, so that it works offline.
 *
 * A page that opens gets this worker's version. After that it gets only files of the version that it opened with, even from a
 * later worker. So a new worker can take over at once.
 */

import { BASE, isNeededByLab, VersionCache } from "./version-cache.ts";

declare const self: ServiceWorkerGlobalScope;
/** From `scripts/site/publish.mjs`: the version, the hash of `files.json`, and the site's top-level files and folders. */
declare const BUILD: { version: string; listHash: string; names: string[] };

const PAGES = ["index.html", "embed.html"];
const FULL = "netsplit_bg.wasm";
const MANUAL = "docs/";
const IS_LOCAL = ["127.0.0.1", "localhost", "[::1]"].includes(location.hostname);

const current = new VersionCache(BUILD.version);

self.addEventListener("install", (event) => event.waitUntil(install()));
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));
self.addEventListener("message", (event) => event.waitUntil(welcome(event.source as Client, event.data)));
self.addEventListener("fetch", (event) => {
  const path = pathOf(event.request.url);
  if (path === null || event.request.method !== "GET") return;
  event.respondWith(event.request.mode === "navigate" ? openPage(event, path) : loadFile(event, path));
});

/** The path in the site, or null for a URL that belongs to something else. */
function pathOf(url: string) {
  if (!url.startsWith(BASE)) return null;
  const path = url.slice(BASE.length).split(/[?#]/, 1)[0] || "index.html";
  return BUILD.names.includes(path.split("/", 1)[0] ?? "") ? path : null;
}

const isLab = (client: Client) => pathOf(client.url) === "index.html";

/** Embeds need no tool that they have not loaded. A script's name has a hash, so all with the same name apart from that count. */
function neededByEmbeds(stored: string[]) {
  const withoutHash = (path: string) => path.replace(/-[A-Z0-9]{8}\.js$/, "");
  const names = ["embed.html", ...stored.map(withoutHash)];
  return (path: string) => isNeededByLab(path) && names.includes(withoutHash(path));
}

async function install() {
  // What worked offline before an update still does after it. The full module replaces the small ones.
  const stored = (await Promise.all((await VersionCache.all()).map((cache) => cache.files()))).flat();
  const isSmall = (path: string) => path.startsWith("modules/");
  const windows = await self.clients.matchAll({ includeUncontrolled: true });
  const isForLab = stored.includes("index.html") || windows.some(isLab);
  const isNeeded = isForLab ? isNeededByLab : neededByEmbeds(stored);
  const modules = stored.includes(FULL) ? [FULL] : stored.filter(isSmall);
  await current.install(BUILD.listHash, (path) => isNeeded(path) || modules.includes(path));
  await current.keep(stored.filter((path) => !isSmall(path)));
  await self.skipWaiting();
}

async function openPage(event: FetchEvent, path: string) {
  const retired = retireIfUnpublished();
  event.waitUntil(retired);
  // A development server may have taken over a local address, so wait for the answer there.
  if (IS_LOCAL && (await retired)) return fromHost(event.request);
  const page = await current.get(path).catch(() => null);
  if (!page) return fromHost(event.request);
  await current.addClient(event.resultingClientId).catch(() => {});
  // One page of the manual brings all others along, so that its search and links work offline.
  if (path.startsWith(MANUAL)) event.waitUntil(current.keepFolder(MANUAL));
  return page;
}

async function loadFile({ request, clientId }: FetchEvent, path: string) {
  // A page that fetches its own HTML wants to know the version that a reload would get.
  const cache = PAGES.includes(path) ? current : await cacheOf(clientId);
  return (await (path.endsWith("_bg.wasm") ? cache?.stream(path) : cache?.get(path))) ?? fromHost(request);
}

/** Revalidates, because the HTTP cache may hold a file of an earlier version. A retry bypasses that cache. */
const fromHost = (request: Request) => fetch(request, { cache: request.cache === "reload" ? "reload" : "no-cache" });

async function cacheOf(clientId: string) {
  for (const cache of await VersionCache.all()) if (await cache.hasClient(clientId)) return cache;
  return null;
}

/** Removes this worker if the host no longer has it. Browsers would keep it forever. */
async function retireIfUnpublished() {
  const response = await fetch(location.href, { method: "HEAD", cache: "no-store" }).catch(() => null);
  if (!response || !isMissing(response)) return false;
  await self.registration.unregister();
  // A public host may be in the middle of an update, so its open tabs keep their files.
  if (IS_LOCAL) for (const cache of await VersionCache.all()) await cache.delete();
  return true;
}

/** For a missing file, object stores send 403, and hosts of single-page apps send their HTML. */
const isMissing = ({ ok, status, headers }: Response) =>
  ok ? /^text\/html/i.test(headers.get("content-type") ?? "") : [403, 404, 410].includes(status);

/** Handles a page's message from `app/wasm/offline.ts`. The page may have loaded before there was a worker. */
async function welcome(client: Client, { version, loaded }: { version: string; loaded: string[] }) {
  const own = new VersionCache(version);
  // Restores a cache that the browser or another script has deleted.
  if (version === current.version) await current.install(BUILD.listHash, isLab(client) ? isNeededByLab : neededByEmbeds([]));
  if (await own.isComplete()) {
    // The page's module is among these files.
    await own.keep(loaded.flatMap((url) => pathOf(url) ?? []));
    await own.addClient(client.id);
    if (isLab(client)) await own.keepNeeded();
  }
  await deleteUnusedVersions();
}

async function deleteUnusedVersions() {
  for (const cache of await VersionCache.all()) {
    const inUse = await cache.pruneClients(async (id) => (await self.clients.get(id)) !== undefined);
    // The next version's cache has no clients yet.
    const isUpdating = self.registration.installing ?? self.registration.waiting;
    if (!inUse && !isUpdating && cache.version !== current.version) await cache.delete();
  }
}
