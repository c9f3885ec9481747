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
 * Runs in the page, once per frame. During playback it does the work of ten more frames without drawing them, and moves the page's
 * clock ahead to match. Each covers 100 ms, the most that the page accepts.
 */
function settleOrSkip() {
  if (document.documentElement.hasAttribute("data-settled")) return true;
  const { run, presenter } = document.querySelector("netsplit-lab")?.app ?? {};
  if (!window.skipping) {
    const now = performance.now.bind(performance);
    window.skipping = { aheadMs: 0, playingRun: null };
    performance.now = () => now() + skipping.aheadMs;
  }
  // The page's elements set some of a new run's stops, so they get a frame first.
  const wasPlaying = skipping.playingRun === run?.n;
  skipping.playingRun = run?.playing ? run.n : null;
  for (let n = 0; n < 10 && wasPlaying && run.playing && !run.busy; n++) {
    skipping.aheadMs += 100;
    presenter.advance(100);
  }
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
export async function go(page, hash) {
  await historyAtRest(page);
  await page.evaluate((hash) => void (location.hash = hash), hash);
}

/**
 * Waits until the page has left the history entry of a menu or dialog that has just closed. That takes a few milliseconds, in
 * which only a test can navigate.
 */
export async function historyAtRest(page) {
  const isAtRest = () => {
    const layers = "dialog[open]:not([data-addressed]), [popover=auto]:popover-open, netsplit-playground[data-open]";
    const { cut, tab } = document.querySelector("netsplit-lab")?.app?.look ?? {};
    return !history.state?.extraId || Boolean(document.querySelector(layers) || cut || (tab && innerWidth < 768));
  };
  if (!(await page.evaluate(isAtRest))) await page.waitForFunction(isAtRest);
}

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

/** Pauses, and waits until the page shows that. A click could miss the button, because a run may pause by itself. */
export async function pause(page) {
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.pause());
  await drawn(page);
}

/** Takes the steps that come before the lesson's prediction. */
export async function reachPrediction(page) {
  await settled(page);
  while ((await page.locator("input[name=guess]").count()) === 0) {
    await page.locator("netsplit-story [data-key=step]").click();
    await settled(page);
  }
}

/** The prediction's answer with this index in the lesson's file, wherever it is shown. */
export const answerNumbered = (page, index) => page.locator(`input[name=guess][value="${index}"]`);

/** Presses a key where time waits for a step, and waits until the story says so. The next press goes on. */
export async function holdAtStep(page, key = "k") {
  await page.keyboard.press(key);
  await page.locator(".steps [data-move=held]").waitFor();
}

/**
 * Like `locator.evaluate`, but never reads an element that the page has replaced since Playwright found it.
 * @param read runs in the page, with the element
 */
export async function measure(locator, read) {
  const readInPage = new Function("element", `return element.isConnected && { value: (${read})(element) }`);
  for (;;) {
    const found = await locator.evaluate(readInPage);
    if (found) return found.value;
  }
}

/** An element's rectangle in its window. */
export const boxOf = (locator) => measure(locator, (element) => element.getBoundingClientRect().toJSON());

/** The center of an element in its window, once it is laid out. */
export async function centerOf(locator) {
  const read = () => measure(locator, (element) => element.getClientRects()[0]?.toJSON() ?? null);
  const { x, y, width, height } = await until(locator.page(), read, Boolean);
  return { x: x + width / 2, y: y + height / 2 };
}

/**
 * @param what the twin says of it
 * @returns where it is drawn
 */
export const placeOf = (page, what) => centerOf(page.locator("netsplit-stage [role=option]", { hasText: what }).first());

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

/** Opens the tab Faults of the Details panel. */
export async function openFaultsTab(page) {
  if (await page.locator("netsplit-panel").isHidden()) await page.getByRole("button", { name: "Details", exact: true }).click();
  await page.getByRole("tab", { name: "Faults", exact: true }).click();
}

/** Unfolds a playground's board, which is under All faults. In a small window, press Faults first. */
export async function unfoldBoard(page) {
  await page.locator(".all-faults").evaluate((fold) => fold.setAttribute("open", ""));
}

/** Presses a famous failure in a playground's list; by default the first. */
export const watchFailure = (page, title = "") =>
  page.locator("netsplit-famous-failures .famous-failure", { hasText: title }).first().click();

/** Plays the last moment of the open famous failure, unless it has opened there. */
export async function endFamousFailure(page) {
  await page.locator(".famous-failure[aria-current]").waitFor({ state: "attached" });
  await settled(page);
  await page.evaluate(async () => {
    const { lab, time } = document.querySelector("netsplit-lab").app;
    const { end_us } = lab.rehearse(...lab.playground().famous_failure).value;
    if (lab.cursor().at_us === end_us) return;
    await time.seekTime(end_us - 1000);
    time.play();
  });
  await page.locator("netsplit-caption.famous-failure-end").waitFor({ state: "attached" });
  await settled(page);
}

/** Chooses Inspect in the small bar that a click on a node, message or link has opened. */
export async function inspectFromBar(page) {
  await page.getByRole("menuitem", { name: "More", exact: true }).click();
  await page.getByRole("menuitem", { name: "Inspect", exact: true }).click();
}

/** Flips a switch of a lesson's board, such as "S2: Crashed", and closes the panel again. */
export async function flipSwitch(page, name) {
  await openFaultsTab(page);
  await page.locator("netsplit-board").getByRole("button", { name }).click();
  await page.getByRole("button", { name: "Close the details" }).click();
}

/** Chooses a view, whose tab may be under More views. A phone's playground has that in the header's menu. */
export async function chooseView(page, name) {
  await drawn(page);
  const tab = page.getByRole("tab", { name, exact: true });
  if (await tab.isVisible()) return tab.click();
  if (await page.locator(".more-views").isVisible()) await page.locator(".more-views").click();
  else await pressInHeader(page, "More views");
  await page.getByRole("menuitem", { name: new RegExp(`^${name}`) }).click();
}

/** Like `pressAction`, for a button of the time bar. */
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
  // An item's name includes its note.
  await page.getByRole("menuitem", { name, exact: !(await button.getAttribute("aria-description")) }).click();
}

/** Presses Course, Share, Display or Help, which a small window has in a menu. */
export async function pressInHeader(page, name) {
  const menu = page.locator("netsplit-header [data-key=menu]");
  if (!(await menu.isVisible())) return page.locator("netsplit-header").getByRole("button", { name, exact: true }).click();
  await menu.click();
  await page.getByRole("menuitem", { name, exact: true }).click();
}
