// fence.js in pages such as site generators write. `package/page.test.mjs` uses the real MkDocs.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { DIST, laboratory, ROOT } from "../../support/harness.mjs";

const lab = laboratory();
const LESSON = await readFile(join(ROOT, "examples/mkdocs/docs/raft/two-crashes.toml"), "utf8");

/** Opens `/notes/week/` on the lab's host. `files` are in `/notes/`. */
async function notes(t, body, files = {}, { lang = "en", script = `${lab.url}fence.js` } = {}) {
  const html = `<!doctype html><html lang="${lang}"><title>Notes</title><link rel="icon" href="data:,">
    <script src="${script}"></script><main style="width: 700px"><h1>Notes</h1>${body}</main>`;
  const answer = (route) => {
    const path = new URL(route.request().url()).pathname.replace("/notes/", "");
    // Like the host of a single-page app, this one answers every path.
    return route.fulfill(Object.hasOwn(files, path) ? { body: files[path] } : { body: html, contentType: "text/html" });
  };
  const visit = await lab.visit(t, { path: "about:blank", started: false });
  visit.expectComplaint(/404.*leader-crsh/);
  await visit.page.route(/\/notes\/|\.toml$/, answer);
  await visit.page.goto(new URL("/notes/week/", lab.url).href);
  return visit;
}

const mkdocs = (text) => `<pre><code class="language-netsplit">${text}\n</code></pre>`;

async function play(embed, title) {
  await embed.getByRole("heading", { name: title }).waitFor();
  await embed.getByRole("button", { name: "Play", exact: true }).click();
}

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
  assert.equal(await page.locator("pre:visible").count(), 1);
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

test("each mistake shows in its place with its line, as text", async (t) => {
  const fences = [
    "",
    "raft/leader-crash\n\nstroy: 1",
    "raft/leader-crash\nto: soon",
    "gone.toml",
    "wrong.toml",
    "raft/leader-crsh",
    "../twice.toml",
    "latin.toml",
  ];
  const visit = await notes(t, fences.map(mkdocs).join(""), {
    "wrong.toml": LESSON.replace('end = "450 ms"', 'end = "<b>soon</b>"').replaceAll("\n", "\r\n"),
    "twice.toml": LESSON,
    "latin.toml": Buffer.from(`# Für Montag\n${LESSON}`, "latin1"),
    "/twice.toml": LESSON.replace("Two crashes", "Another lesson"),
  });
  const { page } = visit;
  const expected = [
    /Line 1 of the netsplit block:\s+Begin with/,
    /Line 3 of the netsplit block: stroy: 1\nExpected one of these options: story/,
    /Line 2 of the netsplit block: to: soon\n.*to: 1\.5s/,
    /gone\.toml\n.*\/notes\/week\/gone\.toml, .*\/notes\/gone\.toml/,
    /Line 11 of wrong\.toml: end = "<b>soon<\/b>"/,
    /Line 1 of the netsplit block: raft\/leader-crsh\nThere is no scenario/,
    /two different files: \/notes\/twice\.toml, \/twice\.toml/,
    /latin\.toml is not UTF-8 at line 1, column 4\. It is probably Windows-1252/,
  ];
  for (const [n, pattern] of expected.entries()) {
    const place = page.locator(".netsplit-embed").nth(n);
    await place.scrollIntoViewIfNeeded();
    if (fences[n] === "wrong.toml") await play(place.frameLocator("iframe"), "Two crashes");
    assert.match(await place.getByRole("alert").innerText(), pattern);
  }
});

test("a lesson file shows its title, loads no wasm before Play, and is then the first run, in the chosen view", async (t) => {
  const title = 'Two <b>"crashes"</b> é';
  const head = `# It's a comment.\nabout = '''\n[No table]\n'''\ntitle = """Two \\\n  <b>\\"crashes"</b> \\u00e9"""`;
  const file = `\ufeff${LESSON.replace('title = "Two crashes"', head).replaceAll("\n", "\r\n")}`;
  const visit = await notes(t, mkdocs("my lesson.toml\nview: space-time"), { "my%20lesson.toml": file });
  const embed = visit.page.frameLocator("iframe");
  await embed.getByText("Can the last one accept a write?").waitFor();
  await visit.page.waitForFunction(() => getComputedStyle(document.querySelector("iframe")).opacity === "1");
  await visit.page.waitForLoadState("networkidle");
  assert.equal(await embed.getByRole("link").count(), 0, "the full lab would open another lesson");
  assert.ok(!visit.requests.some((url) => url.includes(".wasm")));

  await play(embed, title);
  await embed.getByRole("button", { name: "Crash S2 and S3" }).waitFor();
  const opened = await embed.locator("netsplit-lab").evaluate(({ app }) => [app.run.n, app.run.scenario.title, app.look.view]);
  assert.deepEqual(opened, [1, title, "space-time"]);
});

test("a script that was moved away from the lab says so", async (t) => {
  const files = { "moved.js": await readFile(join(DIST, "fence.js"), "utf8") };
  const { page } = await notes(t, mkdocs("raft/leader-crash"), files, { script: "/notes/moved.js" });
  assert.match(await page.getByRole("alert").innerText(), /no lab beside .*\/notes\/moved\.js/);
});

test("the script speaks the page's language", async (t) => {
  const visit = await notes(t, mkdocs("?"), {}, { lang: "de-AT" });
  await visit.page.getByText("Zeile 1 des netsplit-Blocks").waitFor();
  await visit.assertAccessible();
});
