/** What the browser's own network log says, slow connections, and a host that sends the wasm as a test directs. */
import { on, once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, get } from "node:http";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { constants, createGzip } from "node:zlib";
import { DIST, stopHost } from "./harness.mjs";

/** Fast 3G as DevTools and Lighthouse define it: 1.6 Mbit/s and 150 ms, both with the factors by which a throttled browser differs from a network. */
const FAST_3G = {
  offline: false,
  latency: 150 * 3.75,
  downloadThroughput: (1.6 * 1024 * 1024 * 0.9) / 8,
  uploadThroughput: (750 * 1024 * 0.9) / 8,
};
/** How much slower the processor is made: Lighthouse's telephone. */
const CPU_SLOWDOWN = 4;

/**
 * @param page listens from now on
 * @returns what has been transferred so far, headers and compressed bodies, in order of its end
 */
export async function transfers(page) {
  const session = await page.context().newCDPSession(page);
  const urls = new Map();
  const ended = [];
  session.on("Network.requestWillBeSent", ({ requestId, request }) => urls.set(requestId, request.url));
  session.on("Network.loadingFinished", ({ requestId, encodedDataLength }) => {
    const url = urls.get(requestId) ?? "";
    if (!url.startsWith("data:")) ended.push({ url, bytes: encodedDataLength });
  });
  await session.send("Network.enable");
  return () => [...ended];
}

/** @param page makes it as slow as a telephone on fast 3G */
export async function slow(page) {
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", FAST_3G);
  await session.send("Emulation.setCPUThrottlingRate", { rate: CPU_SLOWDOWN });
}

/**
 * A host in front of `site` on which the test answers each request for the wasm. It sends what the browser may cache.
 * @param t the test; the host stops with it
 * @param {string} site the URL of the built page
 * @param {{ only?: string }} [options] `only` names the one small module that the pages know of
 * @returns the page's URL on this host, and `next`, which waits for a request for the wasm and returns its {@link Reply}
 */
export async function hostByHand(t, site, { only } = {}) {
  const server = createServer((request, response) => {
    if (request.url.endsWith(".wasm")) return void server.emit("wasm", new Reply(request, response));
    const page = only && /\/(embed\.html)?(\?|$)/.exec(request.url);
    if (page) return void response.writeHead(200, { "content-type": "text/html" }).end(withModule(page[1] ?? "index.html", only));
    get(new URL(request.url, site), (file) => file.pipe(response.writeHead(file.statusCode, file.headers))).on("error", () =>
      response.destroy(),
    );
  });
  const requests = on(server, "wasm");
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => stopHost(server));
  const url = Object.assign(new URL(site), { port: server.address().port });
  return {
    url: url.href,
    origin: url.origin,
    next: async () => (await inTime(requests.next(), "a request for the wasm")).value[0],
  };
}

/** @param {string} page @param {string} name @returns {string} the page's HTML, which lists only this small module */
function withModule(page, name) {
  const html = readFileSync(join(DIST, page), "utf8");
  return html
    .replace(/ data-shared='.*?'/, "")
    .replace(/(?<=name="modules" content=')[^']+/, (sizes) => JSON.stringify(JSON.parse(sizes), [name]));
}

/** Fails a wait that would otherwise never end. */
function inTime(promise, what) {
  const late = setTimeout(Number(process.env.NETSPLIT_WAIT_MS ?? 60_000), null, { ref: false });
  return Promise.race([promise, late.then(() => Promise.reject(new Error(`timed out waiting for ${what}`)))]);
}

/** The response to one request for the wasm. */
class Reply {
  #wasm;
  #body;
  #closed;
  #sent = 0;

  constructor({ url }, response) {
    /** The file's path in the site. */
    this.path = /(modules\/)?\w+\.wasm$/.exec(url)[0];
    this.#wasm = readFileSync(join(DIST, this.path));
    this.response = response;
    this.#closed = once(response, "close");
  }

  /** Waits until the browser has dropped the request. */
  dropped() {
    return inTime(this.#closed, "the browser to drop its request");
  }

  /** Sends the headers. Without `length`, a response that ends early looks complete. */
  begin({ gzip = false, length = !gzip, type = "application/wasm" } = {}) {
    this.response.writeHead(200, {
      "content-type": type,
      "cache-control": "max-age=600",
      ...(gzip && { "content-encoding": "gzip" }),
      ...(length && { "content-length": this.#wasm.length }),
    });
    this.#body = gzip ? createGzip({ level: 1, flush: constants.Z_SYNC_FLUSH }) : this.response;
    if (gzip) this.#body.pipe(this.response);
    return this;
  }

  /** Sends the wasm up to the middle of this percent. */
  sendTo(percent) {
    const end = Math.round((this.#wasm.length * (percent + 0.5)) / 100);
    this.#body.write(this.#wasm.subarray(this.#sent, end));
    this.#sent = end;
    return this;
  }

  /** Sends the rest, and then `more`. */
  finish(more = Buffer.alloc(0)) {
    this.#body.end(Buffer.concat([this.#wasm.subarray(this.#sent), more]));
  }
}
