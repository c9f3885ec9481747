// The page keeps what releases left with their users: a track's link, a browser's storage, and an embed's messages and address.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { follow } from "../support/course.mjs";
import { laboratory } from "../support/harness.mjs";
import { frame, got, hostPage } from "../support/host-page.mjs";
import { answerNumbered, go, reachPrediction } from "../support/reading.mjs";

const lab = laboratory();

const read = async (name) => (await readFile(new URL(`../../released/b5056cd/${name}`, import.meta.url), "utf8")).trim();

/** The track of both the link and the storage. Its first item is a lesson file. */
const TITLE = "Week 5: Sperren & Verträge";
const ITEMS = [
  "lesson.bc3bbc9fd08beaf5",
  "lock/pause-unfenced",
  "rpc/reply-lost",
  "bus/incident-io-2022",
  "paxos/challenge-four-votes",
];

const items = (page) => page.locator(".own-track li a");
const idsOf = (links) => links.evaluateAll((all) => all.map((link) => link.hash.slice(1)));

test("a track's link opens all of its items, and its lesson file keeps its key", async (t) => {
  const { page } = await lab.visit(t, { path: await read("track-link.txt"), calm: true });
  await page.getByRole("heading", { name: TITLE }).waitFor();
  assert.deepEqual(await idsOf(items(page)), ITEMS);
});

test("stored settings, progress, predictions and tracks are still read", async (t) => {
  const stored = JSON.parse(await read("local-storage.json"));
  const prepare = (page) => page.addInitScript((stored) => void Object.assign(localStorage, stored), stored);
  const { page } = await lab.visit(t, { path: "#scenarios", prepare });

  const settings = await page.evaluate(() => document.querySelector("netsplit-lab").app.settings.values);
  for (const [name, value] of Object.entries(JSON.parse(stored["netsplit.display"]))) assert.equal(settings[name], value, name);

  await page.getByRole("heading", { name: TITLE }).waitFor();
  assert.deepEqual(await idsOf(items(page)), ITEMS);
  const finished = ITEMS.slice(0, 2);
  assert.deepEqual(await idsOf(items(page).filter({ has: page.locator(".finished") })), finished);

  // Both lessons have the second answer as their prediction.
  for (const id of finished) {
    await follow(page, null, () => go(page, `#${id}`));
    await reachPrediction(page);
    assert.ok(await answerNumbered(page, 1).isChecked(), id);
  }

  await go(page, "#scenarios?section=own");
  assert.equal(await page.locator(".own-track-editor input[maxlength]").inputValue(), TITLE);
  assert.equal(await page.locator(".own-track-editor li").count(), ITEMS.length);
});

/** Whether a value has all keys and items of a released one. A released value such as `"<string>"` stands for any of that type. */
function isLike(value, released) {
  if (Array.isArray(released)) return Array.isArray(value) && released.every((item) => value.some((each) => isLike(each, item)));
  if (released === null || typeof released !== "object") return value === released || released === `<${typeof value}>`;
  return Object.entries(released).every(([key, part]) => isLike(value?.[key], part));
}

test("an embed answers a recorded conversation as it did", async (t) => {
  const { page } = await hostPage(lab, t, ({ lab, host }) => frame(`${lab}embed.html?parent=${host}#raft/leader-crash`));
  // Each line has a message `to` the embed, or one `from` it that must arrive before the next is sent.
  let sentAt = 0;
  for (const line of (await read("embed.jsonl")).split("\n")) {
    const { to, from } = JSON.parse(line);
    if (to) {
      sentAt = (await got(page)).length;
      await page.evaluate((message) => frames[0].postMessage(message, "*"), to);
      continue;
    }
    for (;;) {
      const all = await got(page);
      const since = all.slice(sentAt);
      if (since.some((message) => isLike(message, from))) break;
      await page
        .waitForFunction((count) => window.got.length > count, all.length)
        .catch(() => assert.fail(`no message is like ${line}: ${JSON.stringify(since)}`));
    }
  }
});

test("an embed takes the options that it shares with the full lab", async (t) => {
  const { page } = await lab.visit(t, { path: "embed.html?view=history&model=causal&answers=0&lang=de#store/not-causal" });
  await page
    .getByText(/kausal konsistent\?/)
    .first()
    .waitFor({ state: "attached" });
});
