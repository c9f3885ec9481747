// Figures and fences in a real Docusaurus site. React reports a failed hydration in the console, which fails a test.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { buildDocusaurus, serveDocusaurus } from "../../support/docusaurus.mjs";
import { loaded, plays, press, statusesIn } from "../../support/figure-frames.mjs";
import { laboratory, ROOT, sizes } from "../../support/harness.mjs";

const lab = laboratory();
const MISTAKES = `# Mistakes

Press <button data-netsplit="explode">this</button> now.

<netsplit-figure src="raft/play" />

\`\`\`netsplit
raft/play

stroy: 1
\`\`\`
`;
/** With HTML's `value`, React puts that value back after each input. */
const AS_IN_HTML = readFileSync(join(ROOT, "examples/docusaurus/docs/failover.mdx"), "utf8").replace("defaultValue", "value");

test("Docusaurus", async (t) => {
  await buildDocusaurus({ "mistakes.mdx": MISTAKES, "as-in-html.mdx": AS_IN_HTML });
  const site = await serveDocusaurus(t);
  const open = async (t, path, options) => {
    const visit = await lab.visit(t, { path: site + path, sites: [new URL(site).origin], started: false, ...options });
    return visit.page;
  };

  await t.test("fences work in a page that is opened directly or by a link, and follow its theme", async (t) => {
    const page = await open(t, "");
    await assertFences(page);
    await page.getByRole("link", { name: "two sizes of a cluster" }).click();
    await page.getByRole("tab", { name: "Five servers" }).waitFor();
    assert.equal(await page.locator(".netsplit-embed").count(), 0);
    await page.goBack();
    const frame = await assertFences(page);
    await frame.locator("[data-theme=light]").waitFor();
    await page.getByRole("button", { name: /dark and light mode/ }).click();
    await frame.locator("[data-theme=dark]").waitFor();
  });

  await t.test("on a phone, a button acts on the figure of its tab", async (t) => {
    const page = await open(t, "sizes", { size: sizes.phone });
    const five = await loaded(page, 0);
    await page.getByRole("button", { name: "crash S2" }).click();
    await page.locator("[aria-disabled=true]", { hasText: "crash S2" }).waitFor();
    assert.equal((await statusesIn(five))[1], "crashed");
    await page.getByRole("tab", { name: "Three servers" }).click();
    await plays(five, false);
    const three = await loaded(page, 1);
    await plays(three, true);
    assert.ok(!(await statusesIn(three)).includes("crashed"));
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), sizes.phone.width);
  });

  for (const [path, size] of [
    ["failover", sizes.phone],
    ["as-in-html", sizes.laptop],
  ]) {
    await t.test(`a slider, an output and a pointing word work in ${path}.mdx at ${size.width} pixels`, async (t) => {
      const page = await open(t, path, { size });
      const frame = await loaded(page);
      await press(page, "speed 100");
      // Three health checks take 20 to 43 s to fail. Then the cached answers expire.
      await showsOutage(page, 60 + 20, 60 + 43);
      const slider = page.getByRole("slider", { name: "ttl" });
      await slider.evaluate((input) => addEventListener("keyup", () => (window.valueAfterKey = input.value)));
      await slider.press("End");
      assert.equal(await page.evaluate(() => valueAfterKey), "300");
      await showsOutage(page, 300 + 20, 300 + 43);
      assert.equal(await slider.inputValue(), "300");

      await page.locator("[data-netsplit-point][aria-description]").focus();
      await frame.waitForFunction(() => document.querySelector("netsplit-lab").app.look.figure.pointed === "Virginia");
      assert.equal(await page.getByRole("alert").count(), 0);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), size.width);
    });
  }

  await t.test("mistakes are explained only after a slow hydration", async (t) => {
    let hydrate;
    const held = new Promise((resolve) => (hydrate = resolve));
    // React waits for the page's own chunks, which the main script asks for.
    const prepare = (page) => page.route(/assets\/js\/(?!main|runtime)/, (route) => held.then(() => route.continue()));
    const page = await open(t, "netsplit/fence.js", { prepare });
    await page.goto(`${site}mistakes`, { waitUntil: "domcontentloaded" });
    await page.locator("button:disabled", { hasText: "this" }).waitFor();
    assert.equal(await page.getByRole("alert").count(), 0);
    hydrate();
    await page.getByRole("alert").filter({ hasText: "explode" }).waitFor();
    await page.getByRole("alert").filter({ hasText: "Line 3 of the netsplit block: stroy" }).waitFor();
  });
});

const showsOutage = (page, least, most) =>
  page.waitForFunction(
    ([least, most]) => {
      const seconds = Number.parseFloat(document.querySelector("output").textContent);
      return seconds >= least && seconds <= most;
    },
    [least, most],
  );

/** Returns the frame of the figure. */
async function assertFences(page) {
  await page.frameLocator(".netsplit-embed iframe").getByRole("button", { name: "Play", exact: true }).waitFor();
  const frame = await loaded(page);
  await plays(frame, true);
  assert.equal(await page.locator("netsplit-figure[servers='3'], .netsplit-embed").count(), 2);
  assert.equal(await page.locator("pre:visible").count(), 0);
  return frame;
}
