// Every visible control can be read, in each mode and theme. `states.test.mjs` has the menus, dialogs and panels.
import assert from "node:assert/strict";
import { test } from "node:test";
import { faintControls } from "../support/contrast.mjs";
import { laboratory, sizes } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { isComplete } from "../support/lesson-layout.mjs";
import { drawn, opens, settled } from "../support/reading.mjs";

const lab = laboratory();

const MODES = {
  "the lab": "",
  "presentation mode": "?present=1",
  "an embed": "embed.html?story=1&actions=1&views=1",
  "a figure": "embed.html?figure=1&time=1&caption=1",
};
const LESSON = "raft/acknowledged-write";

/** The faint controls in both themes. */
async function faintIn(page, moment) {
  const faint = [];
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    await drawn(page);
    faint.push(...(await faintControls(page)).map((line) => `${moment}, ${colorScheme}, ${line}`));
  }
  return faint;
}

async function open(page, scenario) {
  await page.evaluate((hash) => document.querySelector("netsplit-lab").app.navigation.replace(hash), `#${scenario}`);
  await opens(page, scenario);
  await settled(page);
}

async function pressAndPause(page, intent) {
  await page.evaluate((intent) => {
    const { actions, time } = document.querySelector("netsplit-lab").app;
    if (!actions.press(intent)) throw new Error(`${intent} was refused`);
    time.pause();
  }, intent);
  await settled(page);
}

async function finishLesson(page) {
  for (let step = 0; !(await isComplete(page)); step++) {
    await page.evaluate((step) => {
      const { actions, lab, time } = document.querySelector("netsplit-lab").app;
      if (step < lab.steps().length) actions.press({ step });
      else time.play();
    }, step);
    await settled(page);
  }
}

/** Runs in the page. Presentation mode shows its controls only while the pointer moves. */
function keepPointing() {
  setInterval(() => dispatchEvent(new PointerEvent("pointermove")), 100);
}

for (const [mode, query] of Object.entries(MODES)) {
  test(`the controls of ${mode} have enough contrast, before and after a fault`, async (t) => {
    const { course } = await headless();
    const playgrounds = course().playgrounds.slice(0, mode === "presentation mode" ? undefined : 2);
    const visit = await lab.visit(t, { path: `${query}#${LESSON}`, size: sizes.wide, calm: true, started: false });
    const { page } = visit;
    const faint = [];
    if (mode === "an embed") {
      await page.locator(".poster img").waitFor();
      faint.push(...(await faintIn(page, "poster")));
      await page.locator(".poster-play").click();
    }
    await visit.started();
    await page.evaluate(keepPointing);
    await open(page, LESSON);
    faint.push(...(await faintIn(page, "lesson")));
    await finishLesson(page);
    faint.push(...(await faintIn(page, "ending")));
    for (const { id } of playgrounds) {
      await open(page, id);
      faint.push(...(await faintIn(page, id)));
      await pressAndPause(page, "split");
      faint.push(...(await faintIn(page, `${id} after a split`)));
    }
    assert.deepEqual(faint, []);
  });
}
