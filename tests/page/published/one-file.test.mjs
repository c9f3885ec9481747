// netsplit.html: the whole lab in one file, from a disk and in a sandbox.
import assert from "node:assert/strict";
import { copyFile, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { openAnimation, savedGif } from "../support/animation.mjs";
import { follow } from "../support/course.mjs";
import { SMALL, search } from "../support/explorer.mjs";
import { DIST, laboratory, serve, sizes } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { typeAndRun } from "../support/programs.mjs";
import { cursor, cursorWhere, drawn, go, pressAction, until } from "../support/reading.mjs";
import { openSlides, savedParts } from "../support/slides.mjs";

const lab = laboratory();

// The copy is alone in its folder, so it cannot use another file of the site.
const folder = await mkdtemp(join(tmpdir(), "netsplit-"));
await copyFile(join(DIST, "netsplit.html"), join(folder, "netsplit.html"));
const FILE = pathToFileURL(join(folder, "netsplit.html")).href;
const course = await serve(folder);
after(async () => {
  await course.stop();
  await rm(folder, { recursive: true });
});

/** The origin of a `file:` URL is "null". */
const fromDisk = (t, path, options = {}) => lab.visit(t, { path, sites: ["null"], calm: true, ...options });
const ready = (frame) => frame.waitForSelector(":root[data-lab=ready]", { state: "attached" });
const pictureIn = (frame, selector) =>
  frame.waitForFunction((selector) => document.querySelector(selector)?.naturalWidth > 0, selector);

/** Opens a page with one sandboxed frame. Its `messages` are those that it has received. */
async function framed(t, base, src, prepare) {
  const listener = "<script>messages = []; onmessage = ({ data }) => messages.push(data)</script>";
  const frame = `<iframe sandbox="allow-scripts" width="1300" height="800" src="${src}"></iframe>`;
  await writeFile(join(folder, "slides.html"), `<!doctype html><link rel="icon" href="data:,">${listener}${frame}`);
  const path = new URL("slides.html", base).href;
  const visit = await lab.visit(t, { path, sites: [new URL(base).origin], started: false, calm: true, prepare });
  return { visit, page: visit.page, frame: await (await visit.page.waitForSelector("iframe")).contentFrame() };
}

test("from a disk, the file plays a lesson, shows the course's pictures and speaks German, without a request", async (t) => {
  const visit = await fromDisk(t, `${FILE}?lang=de#raft/acknowledged-write`);
  const { page } = visit;
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
  await page.waitForFunction(() => document.fonts.size > 0);
  await page.getByRole("button", { name: "Kurs" }).click();
  await pictureIn(page, "img.card-picture");
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await page.evaluate(() => document.querySelector("netsplit-lab").app.speak("en"));
  await page.waitForSelector(":root[lang=en]");
  assert.deepEqual(new Set(visit.requests.map((url) => url.split(/[?#]/)[0])), new Set([FILE]));
});

test("the file has the editor and the engine, and searches in slices", async (t) => {
  const { page } = await fromDisk(t, `${FILE}#own/broadcast`);
  await typeAndRun(page);

  await follow(page, null, () => go(page, "#raft"));
  const { state, workers, covered } = await search(page, SMALL);
  assert.deepEqual([state, workers, covered.complete_depth], ["ended", 0, SMALL.depth]);
});

test("the file saves slides, which link only to a published lab", async (t) => {
  const { page } = await fromDisk(t, `${FILE}#raft/leader-crash`);
  await openSlides(page);
  await page.getByText("the slides have no links").waitFor();
  assert.equal(await page.locator(".slide a").count(), 0);
  await page.getByLabel("Address of the published lab").fill(course.url);
  const parts = await savedParts(page);
  assert.ok(parts["ppt/slides/_rels/slide2.xml.rels"].includes(`"${course.url}netsplit.html?lang=en`));
});

test("the file saves an animation, whose Markdown names no folder", async (t) => {
  const { page } = await fromDisk(t, `${FILE}#raft/play`);
  // An earlier test may have stored a published address.
  await page.evaluate(() => localStorage.clear());
  await openAnimation(page);
  await page.getByLabel("Earliest time").fill("1");
  await page.getByLabel("Latest time").fill("1.02");
  assert.ok((await savedGif(page)).delays_ms.length > 1);
  assert.match(await page.getByRole("textbox", { name: "Markdown" }).inputValue(), /^!\[.+\]\([\w-]+\.gif\)$/);
});

test("the file's links name no folder, and open when they are pasted", async (t) => {
  const { page } = await fromDisk(t, `${FILE}#raft/acknowledged-write`);
  const press = (name) => page.getByRole("button", { name, exact: true }).click();
  const field = page.getByRole("textbox", { name: "Link", exact: true });
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
  await press("Share");
  await page.getByText("This link works in every copy of the lab.").waitFor();
  await page.getByText("You are using the offline copy").waitFor();
  const link = await field.inputValue();
  assert.match(link, /^#v\d/);
  await press("Make a lesson");
  await press("Get the link");
  assert.match(await page.locator(".lesson-result input").inputValue(), /^#v\d/);

  for (const pasted of [link, `https://elsewhere.example/lab/?view=log${link}`]) {
    await page.goto("about:blank");
    await page.goto(`${FILE}#scenarios`);
    await press("Open a link…");
    await field.fill(pasted);
    await page.keyboard.press("Enter");
    await page.locator(".steps li.done").first().waitFor();
    await page.getByRole("dialog").waitFor({ state: "detached" });
  }
  await page.getByRole("tab", { name: "Log", selected: true }).waitFor();

  await go(page, "#scenarios?section=own");
  await press("Add");
  await page.getByRole("button", { name: "Copy link" }).waitFor();
  assert.match(await field.inputValue(), /^#track1\./);
});

test("Help opens the manual inside the file, with its links and pictures", async (t) => {
  const { page } = await fromDisk(t, FILE);
  await page.getByRole("button", { name: "Help", exact: true }).click();
  await page.goto(await page.getByRole("link", { name: "Publishing" }).getAttribute("href"));
  await page.getByRole("heading", { level: 1, name: "Publishing" }).waitFor();
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("searchbox").fill("hotstuff");
  await page.locator("dialog a").first().click();
  await page.getByRole("heading", { level: 1, name: "HotStuff" }).waitFor();
  assert.equal(await page.getByRole("link", { name: "hotstuff/play" }).first().getAttribute("href"), `${FILE}#hotstuff/play`);
  await page.goto(`${FILE}?manual=embedding.html#messages`, { waitUntil: "commit" });
  await page.getByRole("heading", { level: 2, name: "Messages" }).waitFor();
  await page.getByRole("link", { name: "Overview" }).click();
  await pictureIn(page, "main img");
  await page.getByRole("link", { name: "Open the lab" }).first().click();
  await ready(page);
});

test("after a trap, the file reopens the run in a fresh instance", async (t) => {
  const prepare = (page) =>
    page.addInitScript(() => {
      const { instantiate } = WebAssembly;
      window.instances = 0;
      WebAssembly.instantiate = (...args) => {
        window.instances++;
        return instantiate(...args);
      };
    });
  const { page } = await fromDisk(t, `${FILE}#raft/acknowledged-write`, { prepare });
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.pause());
  await drawn(page);
  const { event } = await cursor(page);
  await page.evaluate(() => {
    Object.getPrototypeOf(document.querySelector("netsplit-lab").app.lab).step = () => {
      throw new WebAssembly.RuntimeError("unreachable executed");
    };
  });
  await page.keyboard.press("ArrowRight");
  await page.getByRole("button", { name: "Reopen just before the error" }).click();
  await page.locator("netsplit-failure").waitFor({ state: "hidden" });
  await cursorWhere(page, (at) => at.event === event - 1);
  await page.keyboard.press("ArrowRight");
  await cursorWhere(page, (at) => at.event === event);
  assert.equal(await page.evaluate(() => window.instances), 2);
});

test("in a sandbox on a disk, the embed shows its poster, plays, and explains a blocked link", async (t) => {
  const { frame } = await framed(t, FILE, "netsplit.html?embed=1&story=1#raft/leader-crash");
  await pictureIn(frame, ".poster img");
  await frame.getByRole("button", { name: "Play" }).click();
  await frame.locator(".poster").waitFor({ state: "detached" });
  await cursorWhere(frame, (at) => at.event > 0);
  assert.equal(await frame.locator("netsplit-notice").count(), 0);
  await frame.getByRole("link", { name: "Open in the full lab" }).click();
  await frame.getByText("This frame is not allowed to open a new tab.").waitFor();
  assert.ok((await frame.getByRole("textbox", { name: "Link" }).inputValue()).startsWith("#"));
});

test("in a sandbox, the embed obeys the course page, even if the browser refuses a new query", async (t) => {
  const refuse = (page) =>
    page.addInitScript(() => {
      const { replaceState } = History.prototype;
      History.prototype.replaceState = function (state, unused, url) {
        if (!String(url).startsWith(location.href.split("#")[0])) throw new DOMException("refused", "SecurityError");
        replaceState.call(this, state, unused, url);
      };
    });
  const { page } = await framed(t, course.url, `netsplit.html?embed=1&parent=${new URL(course.url).origin}`, refuse);
  await page.waitForFunction(() => window.messages.some(({ type }) => type === "ready"));
  await page.evaluate(() => window.frames[0].postMessage({ netsplit: 1, id: 1, type: "open", address: "#raft" }, "*"));
  const reply = await (await page.waitForFunction(() => window.messages.find(({ id }) => id === 1))).jsonValue();
  assert.deepEqual([reply.type, reply.state?.loaded], ["done", true]);
});

test("the embed answers a command that arrives while the file is being unpacked", async (t) => {
  // Unpacking starts with the first stream, and cannot end within the same task.
  const early = (page) =>
    page.addInitScript(() => {
      if (parent === window) return;
      const { stream } = Blob.prototype;
      Blob.prototype.stream = function () {
        Blob.prototype.stream = stream;
        const data = { netsplit: 1, id: 1, type: "state" };
        dispatchEvent(new MessageEvent("message", { data, origin: location.ancestorOrigins[0], source: parent }));
        return stream.call(this);
      };
    });
  const { page } = await framed(t, course.url, `netsplit.html?embed=1&parent=${new URL(course.url).origin}`, early);
  await page.waitForFunction(() => window.messages.some(({ id, type }) => id === 1 && type === "done"));
});

test("the file's course has pictures for finished and unfinished lessons", async (t) => {
  const finish = (page) => page.addInitScript(() => localStorage.setItem("netsplit.finished.raft/acknowledged-write", "1"));
  const teaser = (await headless()).scenarioPicture("raft/acknowledged-write", "teaser");
  for (const prepare of [undefined, finish]) {
    const { page } = await fromDisk(t, FILE, { prepare });
    await page.evaluate(() => {
      const { createObjectURL } = URL;
      window.blobs = {};
      URL.createObjectURL = (blob) => {
        const url = createObjectURL(blob);
        window.blobs[url] = blob;
        return url;
      };
    });
    await page.getByRole("button", { name: "Course" }).click();
    const selector = 'a[href*="raft/acknowledged-write"] img.card-picture';
    await page.locator(selector).first().scrollIntoViewIfNeeded();
    await pictureIn(page, selector);
    const shown = await page
      .locator(selector)
      .first()
      .evaluate((image) => window.blobs[image.src].text());
    assert.equal(shown, teaser);
  }
});

test("in a sandbox, the lab's forms work", async (t) => {
  const { visit, frame } = await framed(t, course.url, "netsplit.html");
  visit.expectComplaint(/Blocked autofocusing/);
  await ready(frame);
  await pressAction(frame, "Send a request…");
  await frame.locator("form button[type=submit]:visible").click();
  await frame.waitForFunction(() =>
    document
      .querySelector("netsplit-lab")
      .app.lab.branches()
      .some((each) => each.interventions.length > 0),
  );
});

test("the site's Share dialog offers the file, which carries the license notices", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.getByRole("button", { name: "Share", exact: true }).click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "as one file" }).click()]);
  assert.equal(download.suggestedFilename(), "netsplit.html");
  const html = await readFile(await download.path(), "utf8");
  for (const notice of ["../LICENSE-MIT", "lab/package-licenses.txt", "lab/crate-licenses.txt"])
    assert.ok(html.includes(await readFile(join(DIST, notice), "utf8")), notice);
});

for (const from of ["the site", "the file"])
  test(`the snippet that ${from} writes for the offline copy works in slides on a disk`, async (t) => {
    const { page } = await fromDisk(t, from === "the site" ? "" : FILE);
    await page.getByRole("button", { name: "Share", exact: true }).click();
    await page.getByText("Embed", { exact: true }).click();
    await page.getByLabel("Add a picture and a link").check();
    await page.getByLabel("Opens with").selectOption("here");
    await page.getByRole("combobox", { name: "Theme" }).selectOption("dark");
    await page.getByRole("combobox", { name: "Source" }).selectOption("Offline copy");
    await page.getByText("Put netsplit.html in the same folder").waitFor();
    const read = () => page.getByRole("textbox", { name: "Snippet" }).inputValue();
    const snippet = await until(page, read, (text) => text.includes('src="netsplit.html?embed=1&amp;theme=dark#'));
    await writeFile(join(folder, "snippet.html"), `<!doctype html>${snippet}`);
    await page.goto(new URL("snippet.html", FILE).href);
    const frame = await (await page.waitForSelector("iframe")).contentFrame();
    await frame.locator(".poster").waitFor({ state: "detached" });
    await ready(frame);
    const [tab] = await Promise.all([
      page.context().waitForEvent("page"),
      frame.getByRole("link", { name: "Open in the full lab" }).click(),
    ]);
    await tab.getByRole("button", { name: "Share", exact: true }).waitFor();
    assert.equal(await page.locator("figcaption a").evaluate((link) => link.href.split("#")[0]), FILE);
  });

test("index.html on a disk shows only an explanation, with a link to the file", async (t) => {
  const blocked = (page) => page.removeAllListeners("console").removeAllListeners("requestfailed");
  const path = `${pathToFileURL(join(DIST, "index.html"))}#raft`;
  const visit = await fromDisk(t, path, { started: false, prepare: blocked, size: sizes.phone, locale: "de" });
  const { page } = visit;
  await page.getByText("Diese Seite braucht einen Webserver.").waitFor();
  assert.equal(await page.locator("button, svg").count(), 0);
  await visit.assertAccessible();
  await page.getByRole("link", { name: "netsplit.html" }).click();
  await ready(page);
  assert.equal(new URL(page.url()).hash, "#raft");
});

test("embed.html in a sandbox that blocks its modules says so", async (t) => {
  const blocked = (page) => page.removeAllListeners("console").removeAllListeners("requestfailed");
  const { frame } = await framed(t, course.url, `${lab.url}embed.html#raft/leader-crash`, (page) =>
    blocked(page).removeAllListeners("request"),
  );
  await frame.getByRole("link", { name: "netsplit.html" }).click();
  await pictureIn(frame, ".poster img");
});
