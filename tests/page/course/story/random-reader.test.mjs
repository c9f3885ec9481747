// A reader who presses Play before each step, rewinds and moves switches gets a true lesson.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { drawn, settled } from "../../support/reading.mjs";

const lab = laboratory();

const LAPTOP = { width: 1366, height: 650 };
/** A pair of runs, and a single run. The native tests read every lesson in this way. */
const LESSONS = ["store/one-partition", "raft/minority-partition"];

const cursor = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor());
const step = (page) => page.locator(".steps [aria-current]");
const pressPlay = (page) => page.locator("netsplit-time .play").click();

/** Plays past the step that Play is waiting for. */
async function overshoot(page) {
  const ticks = await page.locator(".steps .done").count();
  await pressPlay(page);
  await page.locator(".steps [data-move=back]").waitFor();
  assert.equal(await page.locator(".steps .done").count(), ticks);
}

/** A small embed has a button that unfolds the answers. */
async function predictIfAsked(page) {
  const unfold = page.locator("netsplit-predict button");
  const answer = page.locator(".story-guess input").first();
  if (await unfold.isVisible()) await unfold.click();
  if (await answer.isVisible()) await answer.check();
}

async function finishWithDetours(page, waits) {
  while ((await step(page).count()) > 0) {
    await predictIfAsked(page);
    if ((await step(page).getAttribute("data-move")) === "act") {
      const before = await cursor(page);
      await pressPlay(page);
      await drawn(page);
      assert.deepEqual(await cursor(page), before, "time waits");
    }
    if ((await step(page).getAttribute("data-move")) === "held") {
      assert.match(await step(page).getByRole("button").innerText(), waits);
      await overshoot(page);
    }
    await step(page).getByRole("button").click();
    await settled(page);
  }
  assert.equal(await page.locator(".steps .missed").count(), 0);
}

for (const [n, id] of LESSONS.entries()) {
  const [locale, waits] = n % 2 ? ["de-DE", /Die Zeit wartet hier/] : ["en-US", /Time waits here/];
  test(`${id} (${locale}) waits, takes a late reader back, keeps its ending and explains its switch`, async (t) => {
    const { page } = await lab.visit(t, { path: `#${id}`, size: LAPTOP, locale });
    await settled(page);
    await finishWithDetours(page, waits);
    for (const part of ["netsplit-story h2", ".predicted", ".story-foot .primary"]) {
      const [inner, outer] = [await page.locator(part).boundingBox(), await page.locator("netsplit-story").boundingBox()];
      assert.ok(inner.y >= outer.y && inner.y + inner.height <= outer.y + outer.height, `${part} is in view`);
    }

    const [ending, { at_us }] = [await page.locator(".story-end").innerText(), await cursor(page)];
    await page.locator("netsplit-time").locator(".scrubber input").press("Home");
    await settled(page);
    assert.ok((await cursor(page)).at_us < at_us);
    assert.equal(await page.locator(".story-end").innerText(), ending);

    const other = page.locator("netsplit-switches :is(input, option):not(:checked)").last();
    const select = page.locator("netsplit-switches select").last();
    if (await select.isVisible()) await select.selectOption(await other.elementHandle());
    else await other.click();
    await settled(page);
    assert.notEqual(await page.locator(".story-end").innerText(), ending);
    assert.ok(await page.locator(".story-end .takeaway").isVisible());
    assert.ok(await page.locator("[data-key=first-run]").isVisible());
  });
}

test("Play and single steps stop when they arrive at the next step", async (t) => {
  const { page } = await lab.visit(t, { path: "#region/same-seat", size: LAPTOP });
  await step(page).getByRole("button").click();
  await settled(page);
  const due = await cursor(page);
  await page.locator("netsplit-time").locator(".scrubber input").press("Home");
  await settled(page);
  await pressPlay(page);
  await settled(page);
  assert.equal((await cursor(page)).at_us, due.at_us);
  assert.match(await step(page).innerText(), /Bob.*Time waits here/s);

  await page.getByRole("button", { name: "One event back" }).click();
  for (let n = 0; n < 2; n++) await page.getByRole("button", { name: "One event forward" }).click();
  await settled(page);
  assert.equal((await cursor(page)).at_us, due.at_us);
});

const EMBED = { size: { width: 640, height: 420 }, started: false };

test("an embed with steps waits at the first one after Play, and ends as written", async (t) => {
  const { page } = await lab.visit(t, { ...EMBED, path: "embed.html?story=1#region/same-seat" });
  await page.getByRole("button", { name: "Play" }).click();
  await page.locator(".steps [data-move=held]").waitFor({ state: "attached" });
  assert.equal((await cursor(page)).at_us, 1_000_000);
  await finishWithDetours(page, /Time waits here/);
  await page.getByRole("button", { name: "What happened" }).click();
  assert.match(await page.locator(".predicted").innerText(), /Bob keeps it/);
});

test("with perform=0, Play only plays", async (t) => {
  const { page } = await lab.visit(t, { ...EMBED, path: "embed.html?story=1&perform=0#region/same-seat" });
  await page.getByRole("button", { name: "Play" }).click();
  await page.locator(".steps [data-move=back]").waitFor({ state: "attached" });
  assert.ok((await cursor(page)).at_us > 1_000_000);
});
