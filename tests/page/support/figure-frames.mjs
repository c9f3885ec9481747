// Reaches into the frames of a page's figures.

export async function frameOf(page, n = 0) {
  const frame = await page.locator("netsplit-figure").nth(n).locator("iframe").elementHandle();
  return frame.contentFrame();
}

/** Scrolls to a figure, and returns its frame once it has loaded. */
export async function loaded(page, n = 0) {
  await page
    .locator("netsplit-figure")
    .nth(n)
    .evaluate((figure) => figure.scrollIntoView({ block: "center" }));
  const frame = await frameOf(page, n);
  await frame.locator(".figure-buttons").waitFor();
  return frame;
}

export const cursorIn = (frame) => frame.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor());
export const statusesIn = (frame) =>
  frame.evaluate(() =>
    document
      .querySelector("netsplit-lab")
      .app.lab.nodes()
      .map(({ status }) => status),
  );
export const plays = (frame, wanted) =>
  frame.waitForFunction((wanted) => document.querySelector("netsplit-lab").app.run.playing === wanted, wanted, { polling: 50 });
export const hurry = (frame) => frame.evaluate(() => document.querySelector("netsplit-lab").app.time.setSpeed(20_000));
export const press = (page, words, n = 0) =>
  page
    .locator("netsplit-figure")
    .nth(n)
    .evaluate((figure, words) => figure.press(words), words);
