// Hosts on which a frame cannot work, or works only under another name.
import assert from "node:assert/strict";
import { test } from "node:test";
import { authorPage, startHost } from "../../support/author-site.mjs";
import { loaded, plays, press } from "../../support/figure-frames.mjs";
import { laboratory } from "../../support/harness.mjs";

const notes = authorPage.bind(null, laboratory());
const FIGURE = '<button data-netsplit="split">Split</button><netsplit-figure src="raft/play"></netsplit-figure>';
const FENCE = '<pre class="netsplit">raft/split-vote</pre>';
const scriptAt = (origin) => `<script src="${origin}/netsplit/fence.js"></script>`;

async function assertExplained(page, pattern) {
  const pressed = press(page, "split");
  assert.match(await page.locator("netsplit-figure").getByRole("alert").innerText(), pattern);
  assert.equal((await pressed).ok, false);
  assert.ok(await page.getByRole("button", { name: "Split" }).isDisabled());
  assert.equal(await page.locator("netsplit-figure iframe").isVisible(), false);
}

test("a host that forbids frames is explained, in a figure and in a fence", async (t) => {
  const change = (_url, response) => response.setHeader("x-frame-options", "DENY");
  const complaints = /X-Frame-Options|BLOCKED_BY_RESPONSE/;
  const { page } = await notes(t, FIGURE + FENCE, { script: scriptAt(""), change, complaints });
  await assertExplained(page, /netsplit\/embed\.html\n.*X-Frame-Options/);
  assert.match(await page.locator(".netsplit-embed").getByRole("alert").innerText(), /X-Frame-Options/);
});

test("a CDN that sends pages as text is explained", async (t) => {
  const cdn = await startHost(t, {}, ({ pathname }, response) => {
    if (pathname.endsWith(".html")) response.setHeader("content-type", "text/plain");
  });
  const { page } = await notes(t, FIGURE, { script: scriptAt(cdn), sites: [cdn] });
  await assertExplained(page, /plain text.*copy the lab/);
});

test("a frame that answers late replaces the explanation", async (t) => {
  const other = await startHost(t, {});
  let release;
  const held = new Promise((resolve) => (release = resolve));
  const prepare = (page) => page.route("**/lab/messages-*.js", (route) => held.then(() => route.continue()));
  const { page } = await notes(t, FIGURE, { script: scriptAt(other), sites: [other], prepare });
  await assertExplained(page, /does not answer/);
  release();
  await plays(await loaded(page), true);
  assert.equal(await page.getByRole("alert").count(), 0);
  assert.deepEqual(await press(page, "crash S2"), { ok: true });
  assert.ok(await page.getByRole("button", { name: "Split" }).isEnabled());
});

test("figures and fences survive a redirect that drops the query", async (t) => {
  const change = ({ pathname }, response) => {
    if (pathname.endsWith("/embed.html")) response.writeHead(301, { location: pathname.replace(".html", "") }).end();
  };
  const { page } = await notes(t, FIGURE + FENCE, { script: scriptAt(""), change });
  await loaded(page);
  assert.deepEqual(await press(page, "split"), { ok: true });
  await page.waitForFunction(() =>
    document.querySelector(".netsplit-embed iframe")?.contentWindow.location.search.includes("story=1"),
  );
});

test("a policy that forbids WebAssembly is named, in a figure and in an embed", async (t) => {
  const change = (_url, response) => response.setHeader("content-security-policy", "default-src 'self' 'unsafe-inline' data:");
  // An embed of a range has no poster, and so loads by itself.
  const fence = '<pre class="netsplit">raft/split-vote\nto: 1s</pre>';
  const { page } = await notes(t, FIGURE + fence, { script: scriptAt(""), change, complaints: /unsafe-eval/ });
  await assertExplained(page, /policy forbids WebAssembly. Add 'wasm-unsafe-eval'/);
  const embed = page.frameLocator(".netsplit-embed iframe");
  await embed.getByText("Add 'wasm-unsafe-eval'").waitFor();
});
