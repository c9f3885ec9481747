// fence.js in pages such as site generators write. `package/page.test.mjs` uses the real MkDocs.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { laboratory, ROOT } from "../support/harness.mjs";

const lab = laboratory();
const LESSON = await readFile(join(ROOT, "examples/mkdocs/docs/raft/two-crashes.toml"), "utf8");

/** Opens `/notes/week/` on the lab's host. `files` are in `/notes/`. */
async function notes(t, body, files = {}, lang = "en") {
  const html = `<!doctype html><html lang="${lang}"><title>Notes</title><link rel="icon" href="data:,">
    <script src="${lab.url}fence.js"></script><main style="width: 700px"><h1>Notes</h1>${body}</main>`;
  const answer = (route) => {
    const path = route.request().url().split("/notes/")[1];
    // Like the host of a single-page app, this one answers every path.
    return route.fulfill(Object.hasOwn(files, path) ? { body: files[path] } : { body: html, contentType: "text/html" });
  };
  const visit = await lab.visit(t, { path: "about:blank", started: false });
  visit.expectComplaint(/404.*leader-crsh/);
  await visit.page.route("**/notes/**", answer);
  await visit.page.goto(new URL("/notes/week/", lab.url).href);
  return visit;
}

const mkdocs = (text) => `<pre><code class="language-netsplit">${text}\n</code></pre>`;

test("the fences of each generator become embeds, which fit, follow the theme and need no full module", async (t) => {
  const visit = await notes(
    t,
    `${mkdocs("raft/leader-crash")}
    <pre class="netsplit"><button>Copy</button><code>raft/split-vote?seed=3\nactions: crash, restart\nheight: 300</code></pre>
    <div class="highlight-netsplit"><div class="highlight"><pre><span></span>raft/first-election\ntheme: light\n</pre></div></div>
    <pre><code class="language-toml">raft/leader-crash</code></pre><div class="reveal"></div>`,
  );
  const { page } = visit;
  await page
    .locator(".reveal")
    .evaluate((deck) => (deck.innerHTML = '<pre><code class="netsplit">raft/leader-crash</code></pre>'));
  const frames = page.locator("iframe");
  await frames.nth(3).waitFor();
  const addresses = await frames.evaluateAll((all) =>
    all.map(({ src }) => decodeURIComponent(src).replace(/.*html|&parent=[^#]*/g, "")),
  );
  assert.deepEqual(addresses, [
    "?story=1&theme=light&lang=en#raft/leader-crash",
    "?story=1&theme=light&lang=en&actions=crash,restart#raft/split-vote?seed=3",
    "?story=1&theme=light&lang=en#raft/first-election",
    "?theme=light&lang=en#raft/leader-crash",
  ]);
  assert.equal(await page.locator("pre").count(), 1);
  await page.waitForFunction(
    () => [...document.querySelectorAll("iframe")].map((each) => each.offsetHeight).join() === "570,300,570,470",
  );

  await page.evaluate(() => (document.body.style = "color: oklch(0.9 0 0); background: black"));
  await frames.nth(1).contentFrame().locator("[data-theme=dark]").waitFor();
  assert.equal(await frames.nth(2).contentFrame().locator("html").getAttribute("data-theme"), "light");

  const first = frames.first().contentFrame();
  await first.getByRole("button", { name: "Play", exact: true }).click();
  await first.locator(".poster").waitFor({ state: "detached" });
  assert.ok(!visit.requests.some((url) => url.endsWith("/netsplit_bg.wasm")));
  await page.getByRole("button", { name: "Full screen" }).first().press("Enter");
  await page.locator("iframe:fullscreen").waitFor();
});

test("each mistake shows in its place with its line, as text, and a lesson below them opens when it comes into view", async (t) => {
  const fences = [
    "",
    "raft/leader-crash\n\nstroy: 1",
    "raft/leader-crash\nto: soon",
    "gone.toml",
    "wrong.toml",
    "raft/leader-crsh",
  ];
  const visit = await notes(t, `${fences.map(mkdocs).join("")}<p style="height: 200vh"></p>${mkdocs("my lesson.toml")}`, {
    "wrong.toml": LESSON.replace('end = "450 ms"', 'end = "<b>soon</b>"').replaceAll("\n", "\r\n"),
    "my%20lesson.toml": `\ufeff${LESSON.replaceAll("\n", "\r\n")}`,
  });
  const { page } = visit;
  const expected = [
    /Line 1 of the netsplit block:\s+Begin with/,
    /Line 3 of the netsplit block: stroy: 1\nExpected one of these options: story/,
    /Line 2 of the netsplit block: to: soon\n.*to: 1\.5s/,
    /gone\.toml\n.*\/notes\/week\/gone\.toml, .*\/notes\/gone\.toml/,
    /Line 11 of wrong\.toml: end = "<b>soon<\/b>"/,
    /Line 1 of the netsplit block: raft\/leader-crsh\nThere is no scenario/,
  ];
  for (const [n, pattern] of expected.entries()) {
    const place = page.locator(".netsplit-embed").nth(n);
    await place.scrollIntoViewIfNeeded();
    assert.match(await place.getByRole("alert").innerText(), pattern);
  }
  await page.locator("iframe").scrollIntoViewIfNeeded();
  await page.frameLocator("iframe").getByRole("button", { name: "Crash S2 and S3" }).waitFor();
});

test("the script speaks the page's language", async (t) => {
  const visit = await notes(t, mkdocs("?"), {}, "de-AT");
  await visit.page.getByText("Zeile 1 des netsplit-Blocks").waitFor();
  await visit.assertAccessible();
});
