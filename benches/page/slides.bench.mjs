/** The time from pressing Save as slides to the PPTX of Raft's walkthrough. Each run loads the writer anew. */
import { launch, serve, sizes } from "../../tests/page/support/harness.mjs";
import { figure } from "./measure.mjs";

const SLIDES = 20;
const TARGET_MS = 5_000;

async function timeToFile(browser, site) {
  const page = await browser.newPage({ viewport: sizes.desktop, reducedMotion: "reduce", serviceWorkers: "block" });
  await page.goto(`${site.url}#raft/how-it-works`);
  await page.waitForSelector(":root[data-lab=ready]", { state: "attached", timeout: 60_000 });
  await page.evaluate(async () => void (await document.querySelector("netsplit-lab").app.wasm.prefetch()));
  await page.locator("[data-key=share]").click();
  const open = page.getByRole("button", { name: "Save as slides" });
  await open.waitFor();
  const begin = performance.now();
  await open.click();
  const [saved] = await Promise.all([page.waitForEvent("download"), page.locator(".slides-bar .primary").click()]);
  await saved.path();
  const elapsed = performance.now() - begin;
  const pictures = await page.locator(".slide > [role=img]").count();
  if (pictures < SLIDES) throw new Error(`the deck has only ${pictures} pictures`);
  await page.close();
  return elapsed;
}

const site = await serve();
const browser = await launch();
try {
  const times = [];
  for (let run = 0; run < 3; run++) times.push(await timeToFile(browser, site));
  const [, median] = times.sort((a, b) => a - b);
  figure(`page: ${SLIDES} slides`, median, "ms");
  if (median > TARGET_MS) console.error(`bench: ${SLIDES} slides miss the target of ${TARGET_MS} ms`);
} finally {
  await browser.close();
  await site.stop();
}
