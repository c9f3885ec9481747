/** What figures cost: a page with the four main systems, a lesson file on a slow telephone, and figures that are out of view. */
import { execFileSync } from "node:child_process";
import { EIGHT_SYSTEMS, LESSON, MAIN_SYSTEMS, pageWith, siteWith } from "../../tests/page/support/figures.mjs";
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { slow, transfers } from "../../tests/page/support/network.mjs";

const IDLE_MS = 5000;
const MANY = 30;
/** Long enough for the far figures to be unloaded, and for the browser to collect their garbage. */
const UNLOADED_MS = 30_000;
const GAP = '<p style="height: 200vh">Text</p>';

const report = (name, value, unit) =>
  console.log(JSON.stringify({ name: `page: figures, ${name}`, value, unit, peer: null, peer_value: null }));
const figureOf = (src) => `<netsplit-figure src="${src}"></netsplit-figure>`;

const { folder, labBytes, remove } = siteWith({
  "main-systems.html": pageWith(MAIN_SYSTEMS.map((system) => figureOf(`${system}/play`) + GAP).join("")),
  "many.html": pageWith((figureOf("raft/play") + GAP).repeat(MANY)),
  "lesson.html": pageWith(figureOf("lesson.toml")),
  "lesson.toml": LESSON,
});
// As on GitHub Pages, the browser may cache files for ten minutes.
const site = await serve(folder, "/", "max-age=600");
const browser = await launch();
try {
  report("upload", labBytes, "B");
  await measureMainSystems();
  await measureLesson();
  await measureEightSystems();
  await measureMemory();
} finally {
  await browser.close();
  await site.stop();
  remove();
}

async function measureMainSystems() {
  const page = await browser.newPage({ viewport: sizes.desktop });
  const transferred = await transfers(page);
  await page.goto(`${site.url}main-systems.html`);
  for (const figure of await page.locator("netsplit-figure").all()) await playing(figure);
  const bytes = transferred().reduce((sum, { bytes }) => sum + bytes, 0);
  report("download", bytes, "B");

  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await page.waitForTimeout(1000);
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable");
  const before = await taskSeconds(session);
  await page.waitForTimeout(IDLE_MS);
  report("tasks out of view", Math.round(1000 * ((await taskSeconds(session)) - before)), "ms");
  await page.close();
}

async function measureEightSystems() {
  const body = EIGHT_SYSTEMS.map((system) => figureOf(`${system}/play`) + GAP).join("");
  const eight = siteWith({ "index.html": pageWith(body) }, EIGHT_SYSTEMS);
  const host = await serve(eight.folder, "/", "max-age=600");
  const page = await browser.newPage({ viewport: sizes.desktop });
  const transferred = await transfers(page);
  await page.goto(host.url);
  for (const figure of await page.locator("netsplit-figure").all()) await playing(figure);
  const bytes = transferred().reduce((sum, { bytes }) => sum + bytes, 0);
  report("eight, download", bytes, "B");
  report("eight, upload", eight.labBytes, "B");
  await page.close();
  await host.stop();
  eight.remove();
}

async function measureLesson() {
  const page = await browser.newPage({ viewport: sizes.phone });
  await slow(page);
  await page.goto(`${site.url}lesson.html`);
  await playing(page.locator("netsplit-figure"));
  report("lesson file", Math.round(await page.evaluate(() => performance.now())), "ms");
  await page.close();
}

async function measureMemory() {
  const page = await browser.newPage({ viewport: sizes.desktop });
  await page.goto(`${site.url}many.html`);
  for (const figure of await page.locator("netsplit-figure").all()) await playing(figure);
  await page.waitForTimeout(UNLOADED_MS);
  report(`memory after ${MANY}`, await rendererBytes(), "B");
  await page.close();
}

/** The resident memory of the largest process that renders a page. */
async function rendererBytes() {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  const ids = processInfo.filter(({ type }) => type === "renderer").map(({ id }) => id);
  const kibibytes = execFileSync("ps", ["-o", "rss=", "-p", ids.join()], { encoding: "utf8" });
  return 1024 * Math.max(...kibibytes.trim().split(/\s+/).map(Number));
}

async function playing(figure) {
  await figure.evaluate((element) => element.scrollIntoView({ block: "center" }));
  await figure.frameLocator("iframe").getByRole("button", { name: "Pause" }).waitFor({ timeout: 120_000 });
}

async function taskSeconds(session) {
  const { metrics } = await session.send("Performance.getMetrics");
  return metrics.find(({ name }) => name === "TaskDuration").value;
}
