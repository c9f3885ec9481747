/** What the tests of the course share: pressing the main button, and reading the progress. */
import assert from "node:assert/strict";
import { drawn, settled } from "./reading.mjs";

/** The visible filled buttons. A step's button loses its fill to a traitor's form. */
const FILLED = ".primary:not(netsplit-lab:has(netsplit-turn form) .steps *)";

export const main = (page) => page.locator(FILLED).filter({ visible: true });

/** The course without its track of exercises, which Next does not lead into. */
export async function course(page) {
  const { tracks, playgrounds } = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.course);
  return { tracks: tracks.filter(({ id }) => id !== "code"), walkthroughs: playgrounds.map((each) => each.walkthrough) };
}

/** The header's text, once the open run is drawn. */
export const header = (page) => drawn(page).then(() => page.locator(".crumb").innerText());

export const openId = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.run.scenario.id);

export const finished = (page) =>
  page.evaluate(() =>
    Object.keys(localStorage)
      .flatMap((key) => key.match(/^netsplit\.finished\.(.*)/)?.[1] ?? [])
      .sort(),
  );

/** Stores scenarios as finished, as earlier visits would have. */
export const finishBefore = (page, ids) =>
  page.evaluate((ids) => {
    for (const id of ids) localStorage.setItem(`netsplit.finished.${id}`, "1");
  }, ids);

/** Waits until the page has settled. A run that opens playing never does, so its main button is pressed while it plays. */
async function awaitsReader(page) {
  const found = await page.waitForFunction((filled) => {
    if (document.documentElement.hasAttribute("data-settled")) return "settled";
    const { run, time } = document.querySelector("netsplit-lab")?.app ?? {};
    if (!run?.playing || run.busy) return false;
    if (time.watched !== null) return "step";
    return [...document.querySelectorAll(filled)].some((each) => each.checkVisibility()) && "playing";
  }, FILLED);
  const state = await found.jsonValue();
  if (state === "step") await settled(page);
  if (state === "playing") await drawn(page);
}

/** Chooses full speed as soon as a run plays to a step. A second run sets its own speed when it starts. */
export const hurry = (page) =>
  page.evaluate(() => {
    const { time } = document.querySelector("netsplit-lab").app;
    if (time.watched !== null)
      time.setSpeed(Number([...document.querySelector(":is(netsplit-time, .embed-pace) select").options].at(-1).value));
  });

/**
 * Presses the main button until it is a link, and checks each time that there is exactly one.
 * @param [press] how to press it
 * @returns the labels that were pressed
 */
export async function playToNext(page, press = (button) => button.click()) {
  const labels = [];
  for (;;) {
    await awaitsReader(page);
    const shown = await main(page).evaluateAll((all) => all.map((each) => [each.localName, each.innerText]));
    const story = `${await openId(page)}: ${labels.join(" > ")}`;
    assert.equal(shown.length, 1, `one main button after ${story}`);
    const [[tag, label]] = shown;
    if (tag === "a") return labels;
    assert.doesNotMatch(label, /^Start over|^Von vorn|Rewinds to|Springt zum Zeitpunkt/, `a dead end after ${story}`);
    assert.ok(labels.push(label) <= 60, `no end after ${story}`);
    await press(main(page));
    await hurry(page);
  }
}

/** Presses Play where a step is due, and again to go on without that step. */
export async function playPastStep(page) {
  const play = page.getByRole("button", { name: "Play", exact: true });
  await play.click();
  await page.locator(".steps [data-move=held]").waitFor();
  await play.click();
}

/** Follows a link to another run, and waits until that is drawn. */
export async function follow(page, link = main(page), press = (link) => link.click()) {
  const before = await page.evaluate(() => document.querySelector("netsplit-lab").app.run.n);
  await press(link);
  await page.waitForFunction((before) => document.querySelector("netsplit-lab").app.run.n !== before, before);
  await drawn(page);
}

/**
 * Follows Next for as long as a challenge is open, without solving any.
 * @returns the challenges' ids, or the titles of those from a file
 */
export async function skipChallenges(page) {
  const skipped = [];
  for (;;) {
    await awaitsReader(page);
    const name = await page.evaluate(() => {
      const { lab, run } = document.querySelector("netsplit-lab").app;
      return lab.challenge() && (run.scenario.id || run.scenario.title);
    });
    if (!name) return skipped;
    assert.ok(skipped.push(name) <= 14, `a loop: ${skipped.join(" > ")}`);
    await follow(page, page.locator(".story-end .next"));
  }
}
