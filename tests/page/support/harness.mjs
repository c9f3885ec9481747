/**
 * What a page test stands on: the built page on a static host, and a Chromium that
 * looks at it.
 *
 *     import { laboratory, sizes } from "../support/harness.mjs";
 *
 *     const lab = laboratory();
 *
 *     test("the expected behavior", async (t) => {
 *       const visit = await lab.visit(t, { size: sizes.phone, theme: "dark" });
 *       await visit.page.click("text=Crash the leader");
 *     });
 *
 * Each visit has a browser profile in which nothing is stored. When its test ends, the test
 * fails if the page wrote an error to its console, threw one, asked for a file that is not
 * there, or asked any other site for anything.
 */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { extname, join, normalize } from "node:path";
import { after, before } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { findBrowser } from "../../../scripts/testing/browsers.mjs";
import { limitFrameRate } from "./frame-rate.mjs";
import { historyAtRest } from "./reading.mjs";

const require = createRequire(import.meta.url);
// An `import` would first scan Playwright's bundles for exports, which takes half a second in every test file.
const { chromium } = require("playwright-core");

export const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
export const DIST = process.env.NETSPLIT_DIST ?? join(ROOT, "dist");
/** The command line. The native tests build it. */
export const BINARY = join(process.env.CARGO_TARGET_DIR ?? join(ROOT, "target"), "debug/netsplit");

/** The page must run below any path of a host; the tests run it below this one. */
const BASE = "/some/where/";

/** Window sizes, in CSS pixels: those that the page is designed for. */
export const sizes = {
  phone: { width: 360, height: 740 },
  tablet: { width: 768, height: 1024 },
  laptop: { width: 1366, height: 650 },
  desktop: { width: 1440, height: 900 },
  wide: { width: 1920, height: 1080 },
};

export const MIME = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".md": "text/markdown; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".toml": "application/toml",
  ".ts": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".woff2": "font/woff2",
};

/** Cache of compressed files, by the hash of their content. */
const compressed = new Map();

function compress(content) {
  const key = createHash("sha1").update(content).digest("hex");
  const known = compressed.get(key) ?? promisify(gzip)(content);
  compressed.set(key, known);
  return known;
}

/**
 * Serves a folder like a static host: MIME types, gzip, 404 for missing files, no fallback, no special headers.
 * @param [folder] defaults to the built page
 * @param [base] URL prefix, with slashes at both ends
 * @param [caching] the `Cache-Control` header
 * @param [options] `compresses: false` saves the time for gzip
 * @returns the URL of `base`, and the paths of the files that were sent
 */
export async function serve(folder = DIST, base = BASE, caching = "no-store", { compresses = true } = {}) {
  const sent = [];
  /** The response for a missing file. A test may change it. */
  const missing = { status: 404, type: "text/plain" };
  const server = createServer(async (request, response) => {
    const path = decodeURIComponent(new URL(request.url ?? "/", "http://localhost").pathname);
    const file = join(folder, normalize(`/${path.slice(base.length)}`), path.endsWith("/") ? "index.html" : "");
    try {
      if (!path.startsWith(base)) throw new Error("outside of the site");
      const content = await readFile(file);
      const type = MIME[extname(file)] ?? "application/octet-stream";
      const headers = { "content-type": type, "cache-control": caching };
      if (request.method === "GET") sent.push(path);
      if (!compresses || type === MIME[".png"] || !request.headers["accept-encoding"]?.includes("gzip"))
        response.writeHead(200, headers).end(content);
      else response.writeHead(200, { ...headers, "content-encoding": "gzip" }).end(await compress(content));
    } catch {
      response.writeHead(missing.status, { "content-type": missing.type }).end("not found");
    }
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", () => listening(undefined)));
  const { port } = server.address();
  return {
    url: `http://127.0.0.1:${port}${base}`,
    sent,
    missing,
    stop: () => stopHost(server),
  };
}

/** The visits whose windows are open. */
const visits = new Set();

/** Closes the windows that use a port. Do this before its server stops, because a page loads files in the background. */
export async function closeVisitsTo(port) {
  for (const visit of visits) if (visit.origins.some((origin) => origin.endsWith(`:${port}`))) await visit.close();
}

/** Stops an HTTP server, after closing the windows that use it. */
export async function stopHost(server) {
  await closeVisitsTo(server.address()?.port);
  await new Promise((stopped) => server.close(stopped).closeAllConnections());
}

/**
 * Starts a headless Chromium without background networking.
 * @param {string[]} [flags] further flags
 * @param {{ without?: string[] }} [options] the flags of Playwright to leave out
 */
export const launch = (flags = [], { without = [] } = {}) =>
  chromium.launch({
    ignoreDefaultArgs: without,
    executablePath: findBrowser("CHROMIUM"),
    args: [
      "--no-sandbox",
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      ...flags,
    ],
  });

/**
 * Lets a profile's first window hold the compiled full module and the opening's. Later visits share its process, in which V8 reuses the code of an
 * identical module. Each visit still downloads the wasm, and gets an instance of its own.
 */
async function keepCompiled(page, site) {
  await page.goto(`${site.url}netsplit.js`);
  await page.evaluate(
    async (paths) => {
      window.kept = await Promise.all(paths.map((path) => WebAssembly.compileStreaming(fetch(path))));
    },
    ["netsplit_bg.wasm", "modules/raft_bg.wasm"].filter((path) => existsSync(join(DIST, path))),
  );
}

/** Five Raft servers with healthy links and a client. Its plan never changes, whatever the page opens with. */
const PLAIN_RUN = "#raft/leader-crash";

let shared;

/** The site in a browser. Call it at the top of a test file. All files of a process get the same one. */
export const laboratory = () => (shared ??= newLaboratory());

function newLaboratory() {
  let site;
  let browser;
  /** Idle profiles for reuse. Creating one takes as long as the page's startup. */
  const free = new Map();

  before(async () => {
    site = await serve(DIST, BASE, "max-age=3600", { compresses: false });
    browser = await launch(["--process-per-site"]);
  });
  after(async () => {
    await browser?.close();
    await site?.stop();
  });

  return {
    get url() {
      return site.url;
    },

    /**
     * Opens the page and waits until the laboratory has started, or, with
     * `path: "elsewhere.html"`, another file of the site.
     *
     * @param {import("node:test").TestContext} t the test; the visit ends with it
     * @param {VisitOptions} [options]
     * @returns {Promise<Visit>}
     *
     * @typedef {object} VisitOptions
     * @property {string} [path] address relative to the page; "" for the opening. The default is `PLAIN_RUN`
     * @property {{ width: number, height: number }} [size] of the window; `sizes` has the usual ones
     * @property {"light" | "dark"} [theme]
     * @property {boolean} [calm] the visitor prefers reduced motion
     * @property {boolean} [touch] emulate a touch screen
     * @property {string} [locale] the language that the visitor's browser prefers
     * @property {boolean} [clock] the test lets time pass, with `page.clock`
     * @property {boolean} [started] false: do not wait for the laboratory to start
     * @property {string[]} [sites] origins of other sites that the test uses
     * @property {(page: import("playwright-core").Page) => Promise<void>} [prepare] done before the page is opened
     */
    async visit(t, options = {}) {
      const { path = PLAIN_RUN, started = true } = options;
      // A service worker would answer requests before `page.route` sees them.
      const profile = { hasTouch: options.touch ?? false, locale: options.locale ?? "en-US", serviceWorkers: "block" };
      const unused = free.get(JSON.stringify(profile)) ?? [];
      free.set(JSON.stringify(profile), unused);
      // A fake clock cannot be removed from a profile.
      const context = (!options.clock && unused.pop()) || (await browser.newContext(profile));
      if (options.clock) await context.clock.install();
      // The first window stays open, and keeps the browser's processes for the next visit.
      if (context.pages().length === 0) {
        const first = await context.newPage();
        if (!options.clock) await keepCompiled(first, site);
      }
      const page = await context.newPage();
      const session = await context.newCDPSession(page);
      await session.send("Storage.clearDataForOrigin", { origin: new URL(site.url).origin, storageTypes: "all" });
      await page.setViewportSize(options.size ?? sizes.desktop);
      await page.emulateMedia({
        colorScheme: options.theme ?? "light",
        reducedMotion: options.calm ? "reduce" : "no-preference",
      });
      const visit = new Visit(page, [new URL(site.url).origin, ...(options.sites ?? [])]);
      t.after(async () => {
        await visit.end(t);
        if (options.clock) await context.close();
        else unused.push(context);
      });
      if (!options.clock) await page.addInitScript(limitFrameRate);
      await options.prepare?.(visit.page);
      await visit.page.goto(new URL(path, site.url).href);
      navigateAtRest(page);
      if (started) await visit.started();
      return visit;
    },
  };
}

/** Lets the browser's buttons wait for the page's own step in the history, as they do in a person's hand. */
function navigateAtRest(page) {
  for (const name of ["goto", "reload", "goBack", "goForward"]) {
    const navigate = page[name].bind(page);
    page[name] = async (...args) => {
      await historyAtRest(page);
      return navigate(...args);
    };
  }
}

/** The bundles of dialogs, tabs and diagrams. */
const onDemandParts = () =>
  readdirSync(join(DIST, "lab")).filter((name) => /^(on-demand-parts|diagrams|algorithm)-\w+\.js$/.test(name));

/** The page in one window, and everything that went wrong in it. */
class Visit {
  /** Unexpected errors, one line each. */
  complaints = [];
  /** Requested URLs, in order. */
  requests = [];
  #expected = [];

  /** @param origins origins that the page may request */
  constructor(page, origins) {
    this.page = page;
    this.origins = origins;
    visits.add(this);
    // Generous, so that a busy machine causes no timeouts. Shorten it while writing a test.
    page.setDefaultTimeout(Number(process.env.NETSPLIT_WAIT_MS ?? 60_000));
    page.on("console", (message) => {
      if (message.type() !== "error") return;
      this.#complain(`console error: ${message.text()} (${message.location().url})`);
    });
    page.on("pageerror", (error) => this.#complain(`uncaught: ${error.stack ?? error}`));
    page.on("requestfailed", (request) => {
      const reason = request.failure()?.errorText ?? "";
      // The page may cancel a request, or its window may close.
      if (!reason.includes("ERR_ABORTED")) this.#complain(`request failed: ${request.url()}: ${reason}`);
    });
    page.on("request", (request) => {
      const url = new URL(request.url());
      if (url.protocol === "data:" || url.protocol === "blob:") return;
      this.requests.push(url.href);
      if (!origins.includes(url.origin)) this.#complain(`request to another site: ${url.href}`);
    });
  }

  #complain(what) {
    if (!this.#expected.some((pattern) => pattern.test(what))) this.complaints.push(what);
  }

  /** Allows matching errors from now on, such as a deliberate panic. */
  expectComplaint(pattern) {
    this.#expected.push(pattern);
  }

  /** Waits until the page reports that the lab has started. */
  async started() {
    await this.page.waitForSelector(":root[data-lab=ready]", { state: "attached" }).catch((error) => {
      throw new Error(["the page did not start", ...this.complaints, error.message].join("\n"));
    });
    // The page loads its dialogs and tabs a second later. Tests should not race with that.
    await this.page.evaluate(async (names) => {
      if (!document.querySelector("meta[name=version]")) return;
      for (const name of names) await import(`./lab/${name}`);
    }, onDemandParts());
  }

  /** Waits until the published page has all that it loads by itself. Call it before counting requests or taking files away. */
  async loaded() {
    await this.page.waitForFunction(
      () =>
        customElements.get("netsplit-algorithm") &&
        document.querySelector("link[href*='algorithm.css']")?.sheet &&
        customElements.get("netsplit-flags") &&
        document.querySelector("link[href*='drag.css']")?.sheet &&
        customElements.get("netsplit-source") &&
        document.querySelector("link[href*='glossary.css']")?.sheet &&
        customElements.get("netsplit-playground") &&
        document.querySelector("link[href*='play.css']")?.sheet &&
        document.querySelector("link[href*='walkthrough.css']")?.sheet &&
        customElements.get("netsplit-walkthrough") &&
        performance.getEntriesByName(new URL("netsplit_bg.wasm", location.href).href).length > 0,
    );
    await this.page.evaluate(async () => void (await document.querySelector("netsplit-lab").app.wasm.prefetch()));
  }

  /** Fails if axe finds an accessibility problem in the page as it is now. */
  async assertAccessible() {
    if (!(await this.page.evaluate(() => "axe" in window))) {
      const axe = require.resolve("axe-core/axe.min.js");
      // Code evaluated through the debugger is exempt from the CSP.
      await this.page.evaluate(await readFile(axe, "utf8"));
    }
    const problems = await this.page.evaluate(async () => {
      // axe would inline imported style sheets, which the CSP forbids.
      const preload = !document.querySelector("link[href*=embed-lab]");
      const { violations } = await window.axe.run(":root", { preload, resultTypes: ["violations"] });
      return violations.flatMap((violation) =>
        violation.nodes.map((node) => `${violation.id}: ${node.target.join(" ")}: ${node.failureSummary}`),
      );
    });
    assert.deepEqual(problems, [], "accessibility problems");
  }

  /** Closes the window, and those that it has opened. */
  async close() {
    if (!visits.delete(this)) return;
    // One more round trip flushes the page's pending messages.
    await this.page.evaluate(() => {}).catch(() => {});
    const [, ...opened] = this.page.context().pages();
    for (const page of opened) await page.close();
  }

  /**
   * Closes the window, and fails if anything went wrong in it. The harness calls this.
   * @param t the test that ends
   */
  async end(t) {
    await this.close();
    // Log them too, because a failed test shows only its first error.
    for (const complaint of this.complaints) t.diagnostic(complaint.split("\n", 1)[0]);
    assert.deepEqual(this.complaints, [], "the page complained");
  }
}
