/** What the tests and the benchmark of recordings share. */
import { settled } from "./reading.mjs";

/** Drops a recording on the page. @returns milliseconds until its result is drawn */
export async function dropRun(page, text) {
  const [begin, before] = await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "run.json"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
    return [performance.now(), document.querySelector("netsplit-lab").app.run.n];
  }, text);
  // Until then the previous run may play, and `settled` would move the page's clock.
  await page.waitForFunction((before) => document.querySelector("netsplit-lab").app.run.n > before, before);
  await settled(page);
  return (await page.evaluate(() => performance.now())) - begin;
}
