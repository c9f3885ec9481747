// The site as `make run` serves it: without small modules, picture files, the service worker and the one-file copy.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { laboratory, ROOT } from "../support/harness.mjs";

const lab = laboratory();

/** Turns the built site into a development build, and records the blobs by URL. The harness fails the test on any 404. */
async function prepare(page) {
  await page.route(/\/(embed\.html)?(\?.*)?$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({
      response,
      body: (await response.text()).replace(" data-published />", " />").replace(/<meta name="modules".*?>/, ""),
    });
  });
  await page.route(/modules\/|data\/(course|pictures)\/|service-worker\.js|netsplit\.html/, (route) =>
    route.fulfill({ status: 404 }),
  );
  await page.addInitScript(() => {
    const { createObjectURL } = URL;
    window.blobs = new Map();
    URL.createObjectURL = (blob) => {
      const url = createObjectURL(blob);
      window.blobs.set(url, blob);
      return url;
    };
  });
}

test("a card draws its picture when it comes into view, in the page's colors and without the lesson's result", async (t) => {
  const { page } = await lab.visit(t, { path: "", calm: true, theme: "dark", prepare });
  assert.equal(await page.evaluate(() => window.blobs.size), 0, "the first page waits for no picture");
  await page.evaluate(() => (location.hash = "#scenarios?section=all"));
  const pictures = page.locator(".lesson-card img");
  await pictures.first().and(page.locator("[src]")).waitFor();
  const last = pictures.last();
  assert.equal(await last.getAttribute("src"), null, "a card out of view is not drawn");
  const { height } = await last.boundingBox();
  await last.scrollIntoViewIfNeeded();
  await last.and(page.locator("[src]")).waitFor();
  const [shown, teaser] = await last.evaluate(async (image) => {
    await image.decode();
    const { tools } = document.querySelector("netsplit-lab").app.wasm;
    return [await window.blobs.get(image.src).text(), tools.scenarioPicture(image.closest("a").hash.slice(1), "teaser", "dark")];
  });
  assert.equal(shown, teaser);
  assert.ok(Math.abs((await last.boundingBox()).height - height) < 1, "the empty picture had the same height");
});

test("an embed shows the paused lab instead of a poster", async (t) => {
  const { page } = await lab.visit(t, { path: "embed.html#raft/leader-crash", prepare });
  await page.locator(".poster").waitFor({ state: "detached" });
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
});

test("Share offers no one-file copy", async (t) => {
  const { page } = await lab.visit(t, { path: "", calm: true, prepare });
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByText("This development build has no offline copy.").waitFor();
  assert.equal(await page.locator("a[href*='netsplit.html']").count(), 0);
});

test("Share names the command whose lab can save a SCORM package", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/acknowledged-write", calm: true, prepare });
  await page.getByRole("button", { name: "Share" }).click();
  const [, target] = /“make (\w+)”/.exec(await page.getByText("cannot save a SCORM package").textContent());
  assert.match(execFileSync("make", ["--dry-run", target], { cwd: ROOT, encoding: "utf8" }), /scripts\/build\n.* serve /s);
});
