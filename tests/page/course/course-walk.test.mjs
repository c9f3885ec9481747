// A student who presses only the main button gets through all lessons, and meets each challenge.
import assert from "node:assert/strict";
import { test } from "node:test";
import { course, finished, follow, main, openId, playToNext, skipChallenges } from "../support/course.mjs";
import { laboratory } from "../support/harness.mjs";
import { go, settled } from "../support/reading.mjs";

const lab = laboratory();

test("the main button leads from the opening page through the tour and all tracks, without a dead end or a repeat", async (t) => {
  const { page } = await lab.visit(t, { size: { width: 1280, height: 720 } });
  const { tour, tracks } = await course(page);
  const lessons = [...new Set([...tour, ...tracks.flatMap(({ lessons }) => lessons)])];
  assert.ok(lessons.length >= 52, `${lessons.length} lessons`);
  const met = [];
  for (const [n, id] of lessons.entries()) {
    if (n > 0) await follow(page);
    met.push(...(await skipChallenges(page)));
    assert.equal(await openId(page), id);
    await playToNext(page);
    assert.deepEqual(await finished(page), lessons.slice(0, n + 1).sort(), `after ${id}`);
    assert.match(await main(page).innerText(), /^Next: /);
  }
  met.push((await main(page).getAttribute("href")).split("#")[1]);
  assert.deepEqual(
    met,
    tracks.map(({ challenge }) => challenge),
  );
  await page.getByText("Setup, steps, variants and sources").click();
  assert.equal(await page.locator(".story-end .place").innerText(), "You have finished all lessons of the course.");
  await page.locator(".story-end").getByRole("link", { name: "Real incidents" }).waitFor();
  await page.locator(".story-end").getByRole("link", { name: "Interview questions" }).click();
  await page.getByRole("dialog").waitFor();
});

test("the main button leads through all incidents, which wait for their reader", async (t) => {
  const { page } = await lab.visit(t, { size: { width: 1280, height: 720 } });
  const cards = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.catalogue);
  const incidents = cards.filter(({ kind }) => kind === "incident").map(({ id }) => id);
  await follow(page, null, () => go(page, `#${incidents[0]}`));
  for (const id of incidents) {
    assert.equal(await openId(page), id);
    await settled(page);
    assert.ok(await page.getByRole("button", { name: "Play", exact: true }).isVisible(), `${id} opens paused`);
    await playToNext(page);
    await follow(page);
  }
  assert.deepEqual(await finished(page), incidents.toSorted());
});
