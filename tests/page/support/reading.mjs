/** What a page test reads from the page, as a visitor would: the sentence, the place in time, the branches, the nodes. */

/** @returns the caption, with plain spaces */
export const caption = async (page) => (await page.locator(".caption-text").innerText()).replaceAll("\u00a0", " ");

/** Where the cursor stands, as the scrubber says it. */
export async function cursor(page) {
  const text = (await page.locator(".scrubber input").getAttribute("aria-valuetext")) ?? "";
  const [, event = "", events = ""] = /^event ([\d,]+) of ([\d,]+)/.exec(text) ?? [];
  return { event: Number(event.replaceAll(",", "")), events: Number(events.replaceAll(",", "")), text };
}

/** @param page waits until it has handled all that came so far, and has drawn it */
export const drawn = (page) =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))).then(() => {});

/**
 * Waits until playback, jobs and drawing are over, including those that the last input started. A run that plays on never settles.
 * Playback is fast-forwarded meanwhile.
 * @param page a page or a frame
 */
export async function settled(page) {
  await page.waitForFunction(settleOrSkip);
}

/**
 * Runs in the page, once per frame. During playback it moves the page's clock ahead, so that each frame covers 100 ms, the most
 * that the page accepts. The page then behaves as on a slow device, and draws a sixth of the frames.
 */
function settleOrSkip() {
  if (document.documentElement.hasAttribute("data-settled")) return true;
  if (!document.querySelector("netsplit-lab")?.app?.run.playing) return false;
  if (!window.skipping) {
    const [now, request] = [performance.now.bind(performance), requestAnimationFrame];
    window.skipping = { aheadMs: 0, lastFrame: now() };
    performance.now = () => now() + skipping.aheadMs;
    window.requestAnimationFrame = (draw) => request((at) => draw(at + skipping.aheadMs));
  }
  skipping.aheadMs += Math.max(0, skipping.lastFrame + 100 - performance.now());
  skipping.lastFrame = performance.now();
  return false;
}

/**
 * Reads from the page, once for each picture that it draws, until what is read is wanted.
 * @returns what was read last
 */
export async function until(page, read, wanted) {
  let value = await read();
  for (let pictures = 0; !wanted(value); pictures += 2) {
    if (pictures > 3000) throw new Error(`it never comes to that: ${JSON.stringify(value)}`);
    await drawn(page);
    value = await read();
  }
  return value;
}

/** @param wanted waits for it */
export const cursorWhere = (page, wanted) => until(page, () => cursor(page), wanted);

/** @param hash goes there without loading the page again */
export const go = (page, hash) => page.evaluate((hash) => void (location.hash = hash), hash);

/** @param scenario waits until it is open */
export async function opens(page, scenario) {
  await page.waitForFunction((id) => document.querySelector("netsplit-lab").app.run.scenario?.id === id, scenario);
  // The page draws a new run in the next frame.
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

/** @returns names of the branches, as the time bar lists them */
export const branches = (page) => page.locator(".branches .branch").allInnerTexts();

/** @returns what the twin of the canvas says */
export const twin = (page) => page.locator("netsplit-stage [role=option]").allInnerTexts();

/** @param page the option of the twin that is selected, or none */
export const selected = (page) => page.locator("netsplit-stage [role=option][aria-selected=true]");

/** @param name pauses, if it plays, and waits until the page says so */
export async function pause(page, name = "Pause") {
  const button = page.getByRole("button", { name, exact: true });
  if (await button.isVisible()) await button.click();
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
}

/** Presses a key where time waits for a step, and waits until the story says so. The next press goes on. */
export async function holdAtStep(page, key = "k") {
  await page.keyboard.press(key);
  await page.locator(".steps [data-move=held]").waitFor();
}

/**
 * @param what the twin says of it
 * @returns where it is drawn
 */
export async function placeOf(page, what) {
  const option = page.locator("netsplit-stage [role=option]", { hasText: what }).first();
  let box = null;
  // While the lab plays, an option may be replaced between two looks.
  for (let look = 0; look < 20 && !box; look += 1) {
    await option.waitFor({ state: "attached" });
    box = await option.boundingBox();
  }
  if (!box) throw new Error(`${what} is nowhere on the stage`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/**
 * @param what waits until it stands still, after the stage has changed its size
 * @returns where
 */
export async function still(page, what) {
  let before = await placeOf(page, what);
  const same = await until(
    page,
    async () => {
      const now = await placeOf(page, what);
      const moved = now.x !== before.x || now.y !== before.y;
      before = now;
      return moved ? null : now;
    },
    (now) => now !== null,
  );
  return same ?? before;
}

/** Presses a button of the toolbar, or its item under More if the row leaves it out. */
export const pressAction = (page, name) => pressFolded(page, "netsplit-actions", "[data-key=more]", name);

/** The same for a button of the time bar. */
export const pressInTimeBar = (page, name) => pressFolded(page, "netsplit-time", ".time-more", name);

/** Opens the toolbar's More, and presses an item and then those of the menus that follow. */
export async function pressUnderMore(page, ...names) {
  await page.locator("netsplit-actions [data-key=more]").click();
  for (const name of names) await page.getByRole("menuitem", { name, exact: true }).click();
}

/** Moves a lesson's switch before its first ending, while that is under More. */
export const switchUnderMore = (page, label, option) => pressUnderMore(page, new RegExp(`^${label}…`), option);

async function pressFolded(page, row, more, name) {
  const button = page.locator(row).getByRole("button", { name, exact: true, includeHidden: true });
  await button.waitFor({ state: "attached" });
  await drawn(page);
  if (await button.isVisible()) return button.click();
  await page.locator(row).locator(more).click();
  await page.getByRole("menuitem", { name, exact: true }).click();
}
