// Finding things in the manual: its sidebar, outline, search and links to scenarios.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { DIST, laboratory, ROOT, sizes } from "../support/harness.mjs";
import { opens } from "../support/reading.mjs";

const lab = laboratory();
const SYSTEMS = readdirSync(join(ROOT, "docs/systems")).map((name) => name.replace(".md", ""));
const PAGES = readdirSync(join(DIST, "docs"), { recursive: true }).filter((path) => path.endsWith(".html"));

/** @param {string} path */
const htmlOf = (path) => readFileSync(join(DIST, "docs", path), "utf8");

test("every page is in the sidebar, and every heading has an anchor of its own", () => {
  for (const path of PAGES) {
    const html = htmlOf(path);
    assert.match(html, /aria-current="page"|This page has <a[^>]*>moved/, `docs/README.md does not list ${path}`);
    assert.doesNotMatch(html, /<h\d>/, path);
    const ids = html.match(/ id="[^"]*"/g);
    assert.deepEqual(
      ids.filter((id, n) => ids.indexOf(id) !== n),
      [],
      path,
    );
  }
});

test("every scenario id is a link that opens its scenario", async (t) => {
  const unlinked = new RegExp(`<code>#?(${SYSTEMS.join("|")})/[a-z0-9-]+</code>`, "g");
  for (const path of PAGES) assert.equal(htmlOf(path).match(unlinked), null, path);
  const { page } = await lab.visit(t, { path: "docs/systems/lock.html", started: false, calm: true });
  await page.getByRole("link", { name: "lock/play" }).first().click();
  await page.waitForSelector(":root[data-lab=ready]", { state: "attached" });
  await opens(page, "lock/play");
});

test("eight systems have three to six figures, which play and understand every button of the text", async (t) => {
  for (const system of ["raft", "lock", "clock", "router", "store", "rpc", "region", "bus"]) {
    const visit = await lab.visit(t, { path: `docs/systems/${system}.html`, size: sizes.laptop, started: false });
    const { page } = visit;
    const figures = await page.locator("netsplit-figure").all();
    assert.ok(figures.length >= 3 && figures.length <= 6, system);
    for (const figure of figures) {
      await figure.evaluate((element) => element.scrollIntoView({ block: "center" }));
      await figure.frameLocator("iframe").getByRole("button", { name: "Pause" }).waitFor();
    }
    await visit.assertAccessible();
    for (const button of await page.locator("[data-netsplit]").all()) {
      await button.click();
      assert.equal(await page.getByRole("alert").count(), 0, system);
    }
    await visit.close();
  }
});

test("the search finds subjects, settings and mistyped words, by keyboard", async (t) => {
  const visit = await lab.visit(t, { path: "docs/systems/bus.html", size: sizes.laptop, started: false });
  const { page } = visit;
  await page.keyboard.press("Control+k");
  for (const [query, place] of [
    ["fencing token", "docs/systems/lock.html"],
    ["Why is DNS failover so slow?", "index.html#router/region-down"],
    ["hotstuff", "docs/systems/hotstuff.html#top"],
    ["scorm", "embedding.html#scorm-packages"],
    ["translati", "translating.html"],
    ["lecturres", "lecturers.html"],
    ["check_quorum", "--check_quorum"],
  ]) {
    await page.getByRole("searchbox").fill(query);
    await page.locator(`dialog li:first-child a[href*="${place}"]`).waitFor();
  }
  await visit.assertAccessible();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.locator("tr:target", { hasText: "check_quorum" }).waitFor();
});

test("the search says when it cannot load, when nothing matches, and when a match is weak", async (t) => {
  const { page } = await lab.visit(t, { path: "docs/index.html", started: false });
  await page.route("**/search.json", (route) => route.fulfill({ body: "Sign in to the network" }), { times: 1 });
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("status").getByText("could not be loaded").waitFor();
  await page.getByRole("searchbox").fill("<b>xylophone</b>");
  await page.getByRole("status").getByText("Nothing was found for “<b>xylophone</b>”").waitFor();
  await page.getByRole("searchbox").fill("how to scale a web server");
  await page.getByRole("status").getByText("No close match was found.").waitFor();
});

test("the sidebar folds the reference and the pages for contributors, except on their own pages", async (t) => {
  const { page } = await lab.visit(t, { path: "docs/index.html", size: sizes.laptop, started: false });
  const sidebar = page.getByRole("navigation", { name: "Contents" });
  const shown = () => sidebar.getByRole("link", { name: /^(Testing|Events|Architecture)$/ }).allTextContents();
  assert.deepEqual(await shown(), ["Testing"]);
  await sidebar.getByText("Reference", { exact: true }).press("Enter");
  await sidebar.getByRole("link", { name: "Events", exact: true }).click();
  await page.waitForURL("**/reference/events.html");
  assert.deepEqual(await shown(), ["Testing", "Events"]);
});

test("on a phone, the sidebar and the outline open from the header", async (t) => {
  const { page } = await lab.visit(t, { path: "docs/index.html", size: sizes.phone, started: false });
  await page.getByRole("button", { name: "Contents" }).click();
  await page.getByRole("navigation", { name: "Contents" }).getByRole("link", { name: "Raft", exact: true }).click();
  await page.waitForURL("**/raft.html");
  await page.getByRole("button", { name: "On this page" }).click();
  const outline = page.locator("#manual-outline");
  await outline.getByRole("link", { name: "What the model leaves out" }).click();
  await outline.waitFor({ state: "hidden" });
  await outline.locator("[aria-current]", { hasText: "What the model leaves out" }).waitFor({ state: "attached" });
});
