import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";

const lab = laboratory();

test("Help, Share and the trace dialog link to published pages of the manual", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  /** @param names the pages that the open dialog links to */
  const linksTo = async (names) => {
    const links = page.locator("dialog .manual a");
    await links.first().waitFor();
    const urls = await links.evaluateAll((all) => all.map((link) => link.href));
    assert.deepEqual(
      urls,
      names.map((name) => `${lab.url}docs/${name}.html`),
    );
    for (const url of urls) assert.equal((await fetch(url, { method: "HEAD" })).status, 200, url);
    await page.keyboard.press("Escape");
    await links.first().waitFor({ state: "detached" });
  };
  await page.getByRole("button", { name: "Help" }).click();
  await linksTo([
    "systems/raft",
    "course",
    "playground",
    "index",
    "embedding",
    "publishing",
    "reference/command-line",
    "maelstrom",
    "explorer",
    "reference/javascript",
    "development/performance",
    "reference/trace-format",
    "scenario-format",
    "reference/histories",
    "development/translating",
    "development/adding-a-system",
  ]);
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("dialog").getByText("Embed", { exact: true }).click();
  await linksTo(["embedding"]);
  await page.getByRole("button", { name: "Course" }).click();
  await page.getByRole("button", { name: "Paste a trace…" }).click();
  await linksTo(["reference/trace-format"]);
});

test("the manual is accessible and fits a phone", async (t) => {
  for (const [name, theme] of [
    ["index", "light"],
    ["embedding", "dark"],
    ["reference/systems/rpc", "light"],
  ]) {
    const visit = await lab.visit(t, { path: `docs/${name}.html`, size: sizes.phone, theme, started: false });
    await visit.assertAccessible();
    assert.ok(await visit.page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), name);
  }
});

test("the manual's links within the site lead to existing files and headings, and its pictures load", async (t) => {
  const { page } = await lab.visit(t, { path: "docs/index.html", started: false });
  const pages = new Set([page.url()]);
  const texts = new Map();
  for (const from of pages) {
    await page.goto(from);
    const broken = await page.evaluate(() => [...document.images].filter((image) => !image.naturalWidth).map(({ src }) => src));
    assert.deepEqual(broken, [], from);
    const urls = new Set(
      await page.evaluate(() => [...document.links].filter((link) => link.origin === location.origin).map((link) => link.href)),
    );
    for (const url of urls) {
      const [file = "", heading] = url.split("#");
      if (!texts.has(file)) {
        const response = await fetch(file);
        assert.equal(response.status, 200, `${from}: ${url}`);
        texts.set(file, await response.text());
      }
      if (!/\/docs\/.+\.html$/.test(file)) continue;
      pages.add(file);
      // A link to a redirect would lead nowhere on GitHub.
      if (heading) assert.ok(new RegExp(`<(h\\d|tr) id="${heading}"`).test(texts.get(file)), `${from}: ${url}`);
    }
  }
  assert.ok(pages.size >= 9 && pages.has(`${lab.url}docs/systems/store.html`));
});

/** The HTML of a page and of the pages that succeed it. @param {URL} url */
async function withSuccessors(url) {
  const response = await fetch(url);
  assert.equal(response.status, 200, url.href);
  const html = await response.text();
  const [, successor] = /id="manual-successor" href="(.*?)"/.exec(html) ?? [];
  return successor ? html + (await withSuccessors(new URL(successor, url))) : html;
}

test("every published address of the manual still leads to its page and section", async () => {
  const list = await readFile(new URL("../../released/manual.txt", import.meta.url), "utf8");
  for (const line of list.trim().split("\n")) {
    const [file, ...sections] = line.split(" ");
    const html = await withSuccessors(new URL(`docs/${file}`, lab.url));
    for (const section of sections) assert.ok(html.includes(`id="${section}"`), `${file}#${section}`);
  }
});

test("the old address of a page, section or row opens its new place, and Back returns", async (t) => {
  const { page } = await lab.visit(t, { path: "docs/index.html", started: false });
  for (const [from, to] of [
    ["performance.html#top", "development/performance.html#top"],
    ["stores.html#the-ap-store", "systems/store.html#the-ap-store"],
    ["stores.html#requests", "reference/systems/store.html#requests"],
    ["scenario-format.html#conditions", "reference/scenario-format.html#conditions"],
    ["reference/embedding.html#messages", "embedding.html#messages"],
    ["reference/embedding.html#limits", "embedding.html#address"],
    ["raft-logs.html", "reference/trace-format.html#raft-logs"],
    ["reference/raft-logs.html#checks", "reference/trace-format.html#checks"],
    ["embedding.html#scorm-packages", "embedding.html#scorm-packages"],
    ["systems/raft.html#the-log-view", "systems/raft.html#what-to-try"],
    ["systems/raft.html#what-is-checked", "reference/systems/raft.html#what-is-checked"],
    ["scenario-format.html#a-challenge", "reference/assignments.html#a-challenge"],
    ["scenario-format.html#system-lock", "reference/systems/lock.html#names"],
    ["systems/router.html#settings--ttl_us", "reference/systems/router.html#settings--ttl_us"],
  ]) {
    await page.goto(`${lab.url}docs/${from}`, { waitUntil: "commit" });
    await page.locator("body:not(:has([data-whole])) main :target").waitFor();
    assert.equal(page.url(), `${lab.url}docs/${to}`);
    await page.goBack();
    assert.equal(page.url(), `${lab.url}docs/index.html`);
  }
});
