/** One version of the site in Cache Storage. It accepts only files with the hashes of that version's build. */

/** The SHA-256 of each file, by its path in the site. */
type Hashes = Record<string, string>;

/** Stored last, so a cache that has this list is complete. */
const LIST = "files.json";
/** Everything that the lab needs besides a wasm module. Other files are cached on first use. */
const NEEDED =
  /^(index\.html|embed\.html|netsplit\.js|figure\.js|lab\/.*\.(js|wasm)|styles\/.*|data\/(words|course|search|algorithms)\/.*)$/;
export const isNeededByLab = (path: string) => NEEDED.test(path);
/** Empty entries below this path record the tabs and frames that run this version. */
const CLIENTS = "clients/";

/** The site's folder. */
export const BASE = new URL("./", location.href).href;
/** Ends with a space, which no URL contains, so it is no prefix of another copy's names. */
const PREFIX = `netsplit ${BASE} `;

export class VersionCache {
  readonly #name;

  constructor(readonly version: string) {
    this.#name = PREFIX + version;
  }

  /** The versions of this copy of the site. */
  static async all() {
    const names = (await caches.keys()).filter((name) => name.startsWith(PREFIX));
    return names.map((name) => new VersionCache(name.slice(PREFIX.length)));
  }

  async isComplete() {
    return (await this.#stored(LIST)) !== undefined;
  }

  /** Stores all needed files, or nothing. */
  async install(listHash: string, isNeeded: (path: string) => boolean) {
    if (await this.isComplete()) return;
    try {
      const list = await download(LIST, listHash);
      const hashes: Hashes = await list.clone().json();
      const needed = Object.entries(hashes).filter(([path]) => isNeeded(path));
      const files = await Promise.all(needed.map(async ([path, hash]) => [path, await download(path, hash)] as const));
      for (const [path, file] of files) await this.#store(path, file);
      await this.#store(LIST, list);
    } catch (error) {
      await this.delete();
      throw error;
    }
  }

  /**
   * A file of this version, which is downloaded on first use.
   * @returns null if the version has no such file. Rejects if the host has another version of it, or is unreachable.
   */
  async get(path: string): Promise<Response | null> {
    const stored = await this.#stored(path);
    if (stored) return stored;
    const hash = await this.#hashOf(path);
    if (!hash) return null;
    const file = await download(path, hash);
    // A full disk does not keep the page from getting the file.
    await this.#store(path, file.clone()).catch(() => {});
    return file;
  }

  /** Like `get`, but passes a download on while it arrives, so that the page can show its progress. A wrong file fails at its end. */
  async stream(path: string): Promise<Response | null> {
    const [stored, hash] = [await this.#stored(path), await this.#hashOf(path)];
    if (stored || !hash) return stored ?? null;
    const response = await fetch(BASE + path, { cache: "no-cache" });
    if (!response.ok || !response.body) return response;
    const chunks: Uint8Array[] = [];
    const storing = new TransformStream({
      transform(chunk, page) {
        chunks.push(chunk);
        page.enqueue(chunk);
      },
      flush: async () => {
        const bytes = joined(chunks);
        if ((await hashOf(bytes)) !== hash) throw otherVersion(path);
        await this.#store(path, like(response, bytes)).catch(() => {});
      },
    });
    return like(response, response.body.pipeThrough(storing));
  }

  /** Caches those of the files that are available. */
  async keep(paths: string[]) {
    for (const path of paths) await this.get(path).catch(() => {});
  }

  /** Caches what the full lab needs, after an embed has installed the version. */
  async keepNeeded() {
    await this.keep(Object.keys(await this.#hashes()).filter(isNeededByLab));
  }

  /** Caches a folder's files, as far as they are available. */
  async keepFolder(folder: string) {
    const paths = Object.keys(await this.#hashes());
    await this.keep(paths.filter((path) => path.startsWith(folder)));
  }

  /** The paths of all entries. */
  async paths() {
    const requests = await (await caches.open(this.#name)).keys();
    return requests.map(({ url }) => url.slice(BASE.length));
  }

  async files() {
    return (await this.paths()).filter((path) => !path.startsWith(CLIENTS));
  }

  addClient(id: string) {
    return this.#store(CLIENTS + id, new Response());
  }

  async hasClient(id: string) {
    return (await this.#stored(CLIENTS + id)) !== undefined;
  }

  /** Forgets the clients that have closed, and returns whether any remain. */
  async pruneClients(isOpen: (id: string) => Promise<boolean>) {
    let inUse = false;
    for (const path of (await this.paths()).filter((path) => path.startsWith(CLIENTS))) {
      if (await isOpen(path.slice(CLIENTS.length))) inUse = true;
      else await (await caches.open(this.#name)).delete(BASE + path);
    }
    return inUse;
  }

  delete() {
    return caches.delete(this.#name);
  }

  async #hashes(): Promise<Hashes> {
    return (await (await this.#stored(LIST))?.json()) ?? {};
  }

  async #hashOf(path: string) {
    const hashes = await this.#hashes();
    return Object.hasOwn(hashes, path) ? hashes[path] : undefined;
  }

  #stored(path: string) {
    return caches.match(BASE + path, { cacheName: this.#name });
  }

  async #store(path: string, response: Response) {
    await (await caches.open(this.#name)).put(BASE + path, response);
  }
}

/** Gets the file with this hash from the cheapest source: an earlier version, the HTTP cache, or the host. */
async function download(path: string, hash: string): Promise<Response> {
  const url = BASE + path;
  for (const source of [
    () => caches.match(url),
    () => fetch(url, { cache: "force-cache" }),
    () => fetch(url, { cache: "reload" }),
  ]) {
    const response = await source();
    if (!response?.ok) continue;
    const bytes = await response.arrayBuffer();
    if ((await hashOf(bytes)) === hash) return like(response, bytes);
  }
  throw otherVersion(path);
}

/** WebKit cannot read a Blob in the worker of a frame on another site. */
function joined(chunks: Uint8Array[]) {
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let end = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, end);
    end += chunk.length;
  }
  return bytes.buffer;
}

const otherVersion = (path: string) => new Error(`the host does not have this version of ${path}`);

const hashOf = async (bytes: ArrayBuffer) =>
  btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest("SHA-256", bytes))));

/** A new response with the same type, because a page cannot be served from one that was redirected. */
function like(response: Response, body: BodyInit) {
  const headers = new Headers(response.headers);
  for (const name of ["content-encoding", "content-length", "vary"]) headers.delete(name);
  return new Response(body, { headers });
}
