// The service worker: the site without a network, and from one version to the next.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { withServiceWorker } from "../../../scripts/site/service-worker.mjs";
import { SMALL, search } from "../support/explorer.mjs";
import { DIST, launch, serve } from "../support/harness.mjs";
import { typeAndRun } from "../support/programs.mjs";
import { cursorWhere, until } from "../support/reading.mjs";
import { openSlides, savedParts } from "../support/slides.mjs";

const browser = await launch();
after(() => browser.close());

/** The built site, with only one scenario's pictures and two pages of the manual. */
const PART =
  /^(index\.html|embed\.html|netsplit(\.js|_bg\.wasm)|modules\/raft.+|lab\/.*\.(js|wasm)|styles\/.+|data\/(words|course|search)\/.+|data\/pictures\/raft-leader-crash\..*|docs\/(publishing\.html|development\/translating\.html|manual\.js|search\.json))$/;
const built = new Map();
for (const path of await readdir(DIST, { recursive: true }))
  if (PART.test(path)) built.set(path, await readFile(join(DIST, path)));

/** A build whose glue and German texts end with a mark. */
function version(mark) {
  const files = new Map(built);
  files.set("netsplit.js", Buffer.from(`${built.get("netsplit.js")}\n//${mark}`));
  files.set("data/words/de.json", Buffer.from(String(built.get("data/words/de.json")).replace(/}$/, `,"mark":"${mark}"}`)));
  files.set("docs/note.txt", Buffer.from(mark));
  return files;
}
const publish = (files) => withServiceWorker(join(DIST, ".."), files);
const [OLD, NEW] = [await publish(version("old")), await publish(version("new"))];
const versionOf = (site) => /name="version" content="(\w+)"/.exec(site.get("index.html"))[1];

/** A host that lets browsers cache for ten minutes, as GitHub Pages does, and a fresh browser profile. */
async function host(t, hostname = "course.localhost") {
  const folder = await mkdtemp(join(tmpdir(), "netsplit-"));
  const server = await serve(folder, "/", "max-age=600");
  const context = await browser.newContext({ reducedMotion: "reduce" });
  context.setDefaultTimeout(Number(process.env.NETSPLIT_WAIT_MS ?? 60_000));
  const errors = [];
  context.on("weberror", (error) => errors.push(error.error()));
  t.after(async () => {
    await context.close();
    await server.stop();
    await rm(folder, { recursive: true });
    assert.deepEqual(errors, []);
  });
  // Chromium resolves `*.localhost` to this machine and allows workers there. The worker treats it as a public host.
  const url = server.url.replace("127.0.0.1", hostname);
  return {
    ...server,
    url,
    remove: (path) => rm(join(folder, path)),
    async deploy(files, base = "lab") {
      for (const [path, content] of files) {
        await mkdir(dirname(join(folder, base, path)), { recursive: true });
        await writeFile(join(folder, base, path), content);
      }
    },
    async open(path = "lab/") {
      const page = await context.newPage();
      await page.goto(url + path);
      return page;
    },
  };
}

const ready = (page) => page.waitForSelector(":root[data-lab=ready]", { state: "attached" });
const runs = (page) => page.locator("meta[name=version]").getAttribute("content");
const cacheNames = (page) => page.evaluate(() => caches.keys());
/** Waits until one of the caches has this file. */
const cached = (page, path) => until(page, () => page.evaluate(async (path) => Boolean(await caches.match(path)), path), Boolean);
/** Waits until the worker has recorded the version of this many pages or frames. */
async function installed(page, clients = 1) {
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  const entries = async () => {
    const names = (await caches.keys()).filter((name) => name.includes(`${new URL("./", location)} `));
    const requests = await Promise.all(names.map(async (name) => (await caches.open(name)).keys()));
    return requests.flat().map(({ url }) => url);
  };
  await until(
    page,
    () => page.evaluate(entries),
    (urls) => urls.filter((url) => url.includes("/clients/")).length >= clients,
  );
  return page;
}
/** The mark of a file as this page gets it, or "refused". */
const markOf = (page, path) =>
  page.evaluate(
    (path) =>
      fetch(path).then(
        async (file) => /old|new/.exec((await file.text()).slice(-6))[0],
        () => "refused",
      ),
    path,
  );
/** Looks for a new worker, and returns the state in which it ends. */
const update = (page) =>
  page.evaluate(async () => {
    const { installing } = await (await navigator.serviceWorker.ready).update();
    while (!["activated", "redundant"].includes(installing.state))
      await new Promise((changed) => installing.addEventListener("statechange", changed, { once: true }));
    return installing.state;
  });

test("after one visit, which downloads each module once, the lab works offline in both languages", async (t) => {
  const site = await host(t);
  await site.deploy(OLD);
  const page = await installed(await site.open());
  const order = site.sent.filter((path) => /_bg.wasm$|service-worker|raft-leader-crash|docs/.test(path));
  assert.deepEqual(order, ["/lab/modules/raft_bg.wasm", "/lab/netsplit_bg.wasm", "/lab/service-worker.js"]);
  await page.goto(`${site.url}lab/docs/publishing.html`);
  const isStored = () =>
    page.evaluate(async () =>
      (await Promise.all(["search.json", "development/translating.html"].map((path) => caches.match(path)))).every(Boolean),
    );
  await until(page, isStored, Boolean);
  await site.stop();
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
  await page.reload();
  await page.getByRole("heading", { level: 1, name: "Publishing" }).waitFor();
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("searchbox").fill("translating");
  await page.locator("dialog a").first().click();
  await page.getByRole("heading", { level: 1, name: "Translating" }).waitFor();
  await page.goto(`${site.url}lab/?lang=de#raft/acknowledged-write`);
  await ready(page);
  await page.getByRole("button", { name: "Kurs" }).waitFor();
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
  assert.equal(
    await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.instance.module),
    null,
    "the stored full module",
  );
  await openSlides(page);
  assert.match((await savedParts(page))["ppt/slides/slide2.xml"], /lang="de-DE"/);
});

test("only the worker downloads the engine, and then the editor and the engine work offline", async (t) => {
  const site = await host(t);
  await site.deploy(OLD);
  const page = await installed(await site.open());
  assert.match(
    site.sent.find((path) => /service-worker|quickjs|engine/.test(path)),
    /service-worker/,
  );
  await site.stop();
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
  await typeAndRun(await site.open("lab/#own/broadcast"));
});

test("the explorer's workers start offline", async (t) => {
  const site = await host(t);
  await site.deploy(OLD);
  const page = await installed(await site.open("lab/#raft"));
  await site.stop();
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
  const { state, workers } = await search(page, SMALL);
  assert.ok(state === "ended" && workers > 0);
});

test("one played embed makes the others of its system work offline, with their posters, and fetches nothing that it does not need", async (t) => {
  const site = await host(t);
  await site.deploy(OLD);
  const frame = `<iframe width="600" height="400" src="lab/embed.html#raft/leader-crash"></iframe>`;
  await site.deploy([["slides.html", `<!doctype html>${frame}${frame}`]], "");
  const page = await site.open("slides.html");
  const play = async (frame) => {
    await frame.waitForFunction(() => document.querySelector(".poster img")?.naturalWidth > 0);
    await frame.getByRole("button", { name: "Play" }).click();
    await ready(frame);
    await cursorWhere(frame, (at) => at.event > 0);
  };
  const [first, second] = page.mainFrame().childFrames();
  await play(first);
  await installed(second, 2);
  await cached(first, "data/pictures/raft-leader-crash.json");
  await cached(first, "modules/raft_bg.wasm");
  assert.deepEqual(
    site.sent.filter((path) => /netsplit_bg|de\.json|pptx|quickjs|workbench/.test(path)),
    [],
  );
  await site.stop();
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
  await play(second);
  const later = await site.open("lab/embed.html?story=1#raft/leader-crash");
  await play(later);
});

test("an update stores an embed's new scripts, but still no tool", async (t) => {
  const site = await host(t);
  await site.deploy(OLD);
  const page = await site.open("lab/embed.html#raft/leader-crash");
  await page.getByRole("button", { name: "Play" }).click();
  await installed(page);
  const [script] = /lab\/embed-\w+\.js/.exec(built.get("embed.html"));
  const next = version("new");
  next.set("lab/embed-NEWHASH0.js", next.get(script)).delete(script);
  next.set("embed.html", Buffer.from(String(next.get("embed.html")).replace(script, "lab/embed-NEWHASH0.js")));
  await site.deploy(await publish(next));
  assert.equal(await update(page), "activated");
  assert.ok(!site.sent.some((path) => /pptx|quickjs/.test(path)));
  await site.stop();
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
  const later = await site.open("lab/embed.html#raft/leader-crash");
  await later.getByRole("button", { name: "Play" }).click();
  await ready(later);
});

test("an embed stores the full module when it needs it, and offers a reload if the host has another one by then", async (t) => {
  const site = await host(t);
  const other = version("new");
  other.set("netsplit_bg.wasm", Buffer.concat([built.get("netsplit_bg.wasm"), Buffer.from([0, 1, 0])]));
  await site.deploy(OLD);
  const page = await site.open("lab/embed.html#raft/leader-crash");
  await page.getByRole("button", { name: "Play" }).click();
  await installed(page);
  await site.deploy(await publish(other));
  const loadTools = () => page.evaluate(() => void document.querySelector("netsplit-lab").app.wasm.loadTools());
  await loadTools();
  await Promise.all([page.waitForEvent("load"), page.getByRole("dialog").getByRole("button", { name: "Reload" }).click()]);
  await page.getByRole("button", { name: "Play" }).click();
  await ready(page);
  await loadTools();
  await cached(page, "netsplit_bg.wasm");
});

test("an update leaves an open tab its own files, and the old cache goes with the last such tab", async (t) => {
  const site = await host(t);
  await site.deploy(OLD);
  await site.deploy(OLD, "lab/copy");
  const copy = await installed(await site.open("lab/copy/"));
  await copy.evaluate(() => caches.open("another program"));
  await copy.close();
  const page = await installed(await site.open());
  await site.deploy(NEW);
  site.sent.length = 0;
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await page.getByText("A new version of this page is available.").waitFor();
  assert.ok(!site.sent.includes("/lab/netsplit_bg.wasm"), "an unchanged file is not downloaded again");

  const next = await site.open();
  assert.equal(await runs(next), versionOf(NEW));
  const marks = (page) =>
    Promise.all(["netsplit.js?again=1", "data/words/de.json", "docs/note.txt"].map((path) => markOf(page, path)));
  assert.deepEqual(await marks(next), ["new", "new", "new"]);
  assert.deepEqual(await marks(page), ["old", "old", "refused"]);
  await next.close();

  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Reload" }).click()]);
  assert.equal(await runs(page), versionOf(NEW));
  const names = await until(
    page,
    () => cacheNames(page),
    (names) => names.length === 3,
  );
  assert.deepEqual(names, [
    `netsplit ${site.url}lab/copy/ ${versionOf(OLD)}`,
    "another program",
    `netsplit ${site.url}lab/ ${versionOf(NEW)}`,
  ]);
});

test("a half-deployed update is not installed until it is complete", async (t) => {
  const site = await host(t);
  await site.deploy(OLD);
  const page = await installed(await site.open());
  await site.deploy([...NEW].filter(([path]) => path !== "netsplit.js"));
  assert.equal(await update(page), "redundant");
  assert.equal((await cacheNames(page)).length, 1);
  const next = await site.open();
  await ready(next);
  assert.deepEqual([await runs(next), await markOf(next, "data/words/de.json")], [versionOf(OLD), "old"]);
  await next.close();

  await site.deploy(NEW);
  const offer = page.getByText("A new version of this page is available.");
  // The other tab's attempt may still be failing, and would absorb a single request for an update.
  const look = async () => {
    await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
    return offer.count();
  };
  await until(page, look, Boolean);
  await page.reload();
  assert.deepEqual([await runs(page), await markOf(page, "netsplit.js")], [versionOf(NEW), "new"]);
});

test("a development server at the address of an earlier site is served at once, and removes the worker", async (t) => {
  const site = await host(t, "127.0.0.1");
  await site.deploy(OLD);
  const page = await installed(await site.open());
  const development = version("new");
  development.set("index.html", String(built.get("index.html")).replace(/name="version"[^>]*/, 'name="version" content="dev"'));
  await site.deploy(development);
  await site.remove("lab/service-worker.js");
  await page.goto("about:blank");
  await page.goto(`${site.url}lab/`);
  await ready(page);
  assert.deepEqual([await runs(page), await markOf(page, "netsplit.js")], ["dev", "new"]);
  assert.deepEqual(await cacheNames(page), []);
  assert.equal(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length), 0);
});

for (const [status, stays] of [
  [200, false],
  [403, false],
  [410, false],
  [503, true],
])
  test(`the worker ${stays ? "stays" : "retires"} if the host sends HTML with status ${status} in its place`, async (t) => {
    // At a local address, the worker decides before it serves the page.
    const site = await host(t, "127.0.0.1");
    await site.deploy(OLD);
    const page = await installed(await site.open());
    await page.goto("about:blank");
    await site.remove("lab/service-worker.js");
    await site.deploy([...NEW].filter(([path]) => path !== "service-worker.js"));
    Object.assign(site.missing, { status, type: "text/html" });
    await page.goto(`${site.url}lab/`);
    assert.equal(await runs(page), versionOf(stays ? OLD : NEW));
  });

test("the build's own list of hashes matches its files", async () => {
  const hashes = JSON.parse(await readFile(join(DIST, "files.json"), "utf8"));
  for (const [path, content] of built) assert.equal(hashes[path], createHash("sha256").update(content).digest("base64"), path);
});
