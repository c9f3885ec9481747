// A student who presses only the main button gets through all lessons, and meets each challenge.
// The page is in German, whose texts are longer, and the window is a laptop's.
import assert from "node:assert/strict";
import { test } from "node:test";
import { course, finished, follow, main, openId, playToNext } from "../../support/course.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { layoutFaults } from "../../support/lesson-layout.mjs";
import { go, settled } from "../../support/reading.mjs";

const lab = laboratory();

const LAPTOP = { size: sizes.laptop, locale: "de-DE" };

/** Plays the open lesson. Its picture keeps one height of at least 400 px, and its main button needs no scrolling. */
async function read(page, id) {
  assert.deepEqual(await layoutFaults(page, id, 400, (press) => playToNext(page, press)), []);
}

test("the main button leads from the opening page through all tracks, without a dead end or a repeat", async (t) => {
  const { page } = await lab.visit(t, { ...LAPTOP, path: "#raft/acknowledged-write" });
  const { tracks, walkthroughs } = await course(page);
  const lessons = [...new Set([await openId(page), ...tracks.flatMap(({ lessons }) => lessons)])];
  assert.ok(lessons.length >= 52, `${lessons.length} lessons`);
  const met = [];
  for (const [n, id] of lessons.entries()) {
    if (n > 0) await follow(page);
    if (tracks[met.length].challenge === (await openId(page))) {
      met.push(await openId(page));
      await playToNext(page);
      await follow(page);
    }
    assert.equal(await openId(page), id);
    await read(page, id);
    assert.deepEqual(await finished(page), lessons.slice(0, n + 1).sort(), `after ${id}`);
    assert.match(await main(page).innerText(), walkthroughs.includes(id) ? /^(Nächste Lektion$|Weiter: )/ : /^Weiter: /);
  }
  met.push((await main(page).getAttribute("href")).split("#")[1]);
  assert.deepEqual(
    met,
    tracks.map(({ challenge }) => challenge),
  );
  await page.getByText("Aufbau, Schritte, Varianten und Quellen").click();
  assert.equal(await page.locator(".story-end .place").innerText(), "Sie haben alle Lektionen des Kurses abgeschlossen.");
  await page.locator(".story-end").getByRole("link", { name: "Echte Vorfälle" }).waitFor();
  await page.locator(".story-end").getByRole("link", { name: "Interviewfragen" }).click();
  await page.getByRole("dialog").waitFor();
});

test("the main button leads through all incidents, which wait for their reader", async (t) => {
  const { page } = await lab.visit(t, { ...LAPTOP, path: "#raft/acknowledged-write" });
  const cards = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.catalogue);
  const incidents = cards.filter(({ kind }) => kind === "incident").map(({ id }) => id);
  await follow(page, null, () => go(page, `#${incidents[0]}`));
  for (const id of incidents) {
    assert.equal(await openId(page), id);
    await settled(page);
    assert.ok(await page.getByRole("button", { name: "Abspielen", exact: true }).isVisible(), `${id} opens paused`);
    await read(page, id);
    await follow(page);
  }
  assert.deepEqual(await finished(page), incidents.toSorted());
});
