// Real printouts of pages that were never scrolled.
import assert from "node:assert/strict";
import { test } from "node:test";
import { LESSON } from "../support/figures.mjs";
import { laboratory, sizes } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { frame, hostPage } from "../support/host-page.mjs";
import { pagesOfPdf } from "../support/pdf.mjs";

const lab = laboratory();

const BELOW_THE_FOLD = '<p style="margin-bottom: 1200px">Notes</p>';
const onOwnPages = (parts) => parts.map((html) => `<div style="break-before: page">${html}</div>`).join("");

async function linkToCrash() {
  const { Lab, linkOf } = await headless();
  const { value: run } = Lab.open({ scenario: "raft/play" });
  await run.arrive();
  run.press("crash S4");
  await run.seekTime(20_000_000);
  return (await linkOf(run)).value;
}

/** Whether each figure has its picture or its lab, which load in the background. A far figure changes its frame meanwhile. */
function areFiguresLoaded(count) {
  const figures = [...document.querySelectorAll("netsplit-figure")];
  const pages = figures.map((figure) => figure.shadowRoot?.querySelector("iframe")?.contentDocument);
  const isLoaded = (page) =>
    page?.querySelector(".poster img")?.complete || page?.querySelector("body:not(:has(.poster)) > netsplit-lab");
  return pages.length === count && pages.every(isLoaded);
}

async function printWhenLoaded(page, figures) {
  await page.waitForFunction(areFiguresLoaded, figures, { polling: 100 });
  assert.equal(await page.evaluate(() => scrollY), 0);
  return pagesOfPdf(page);
}

/** @param {[string, RegExp][]} figures the attributes of each, and what its page must say */
async function assertPrinted(t, figures) {
  const content = onOwnPages(figures.map(([attributes]) => `<netsplit-figure ${attributes}></netsplit-figure>`));
  const body = `<!doctype html><link rel="icon" href="data:,"><script src="figure.js"></script>${BELOW_THE_FOLD}${content}`;
  const prepare = async (page) => {
    await page.route("**/notes.html", (route) => route.fulfill({ contentType: "text/html", body }));
    await page.route("**/lesson.toml", (route) => route.fulfill({ body: LESSON }));
  };
  const visit = await lab.visit(t, { path: "notes.html", started: false, size: sizes.laptop, prepare });
  const pages = (await printWhenLoaded(visit.page, figures.length)).slice(-figures.length);
  for (const [n, [attributes, text]] of figures.entries()) assert.match(pages[n], text, attributes.slice(0, 60));
  return visit;
}

test("figures without a poster print their runs out of view, and a famous failure its result", async (t) => {
  await assertPrinted(t, [
    [`src="${await linkToCrash()}"`, /S4 Crashed/],
    ['src="raft/play" servers="3"', /S3/],
    ['src="raft/split-vote?seed=7"', /S3/],
    ['src="lesson.toml"', /S3/],
    ['src="lock/play?show=paused-holder" view="leases"', /Violated/],
  ]);
});

test("a famous failure prints its result without loading the lab", async (t) => {
  const { requests } = await assertPrinted(t, [['src="lock/play?show=paused-holder"', /Violated/]]);
  assert.ok(!requests.some((url) => url.endsWith(".wasm")));
});

test("the embed of a played run prints out of view, on another site", async (t) => {
  const link = await linkToCrash();
  const { page } = await hostPage(lab, t, (urls) => BELOW_THE_FOLD + onOwnPages([frame(`${urls.lab}embed.html${link}`)]));
  await page.frameLocator("iframe").locator("body:not(:has(.poster)) > netsplit-lab").waitFor({ state: "attached" });
  assert.match((await printWhenLoaded(page, 0)).at(-1), /S4 Crashed.*fingerprint/);
});

for (const system of ["raft", "router"]) {
  test(`each figure of the manual's page on ${system} is on paper`, async (t) => {
    const { page } = await lab.visit(t, { path: `docs/systems/${system}.html`, started: false, size: sizes.laptop });
    // Each figure is alone on a page.
    const count = await page.locator("netsplit-figure").evaluateAll((figures) => {
      for (const figure of figures) Object.assign(figure.style, { breakBefore: "page", breakAfter: "page" });
      return figures.length;
    });
    const pages = await printWhenLoaded(page, count);
    assert.ok(pages.length > 2 * count);
    assert.deepEqual(
      pages.filter((text) => text.length < 20),
      [],
    );
  });
}
