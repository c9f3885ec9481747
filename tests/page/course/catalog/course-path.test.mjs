// Progress is recorded when a goal is met, and Next follows the track that the reader is in.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  course,
  finishBefore,
  finished,
  follow,
  header,
  main,
  openId,
  playPastStep,
  playToNext,
  skipChallenges,
} from "../../support/course.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { drawn, go, opens } from "../../support/reading.mjs";

const lab = laboratory();

const CHARGE = "rpc/reply-lost";

const crumb = async (page) => (await header(page)).split(" / ")[0];
const target = async (link) => (await link.getAttribute("href")).split("#")[1];
const place = (page) => page.locator(".story-end .place").textContent();
const button = (page, name) => page.getByRole("button", { name, exact: true });
const fullSpeed = (page) => page.getByLabel("Speed").selectOption({ label: "full speed" });
const allLessons = ({ tracks }) => tracks.flatMap(({ lessons }) => lessons);

/** Presses the main button for a step, and waits until that step is done. */
async function step(page) {
  const done = await page.locator(".steps li.done").count();
  await fullSpeed(page);
  await main(page).click();
  await page.locator(".steps li.done").nth(done).waitFor({ state: "attached" });
  await drawn(page);
}

/** The hash of the link that Share offers. */
async function sharedHash(page) {
  await button(page, "Share").click();
  const url = await page.getByLabel("Link", { exact: true }).inputValue();
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  return new URL(url).hash;
}

async function open(page, id) {
  await go(page, `#${id}`);
  await opens(page, id);
}

test("the first run's goal finishes a lesson, and its earlier steps do not", async (t) => {
  const visit = await lab.visit(t, { path: `#${CHARGE}` });
  const { page } = visit;
  await step(page);
  assert.equal(await page.getByText("Show the explanation").count(), 0);
  assert.deepEqual(await main(page).allInnerTexts(), ["Drop the server's reply"]);
  await step(page);
  assert.deepEqual(await finished(page), []);
  await step(page);
  assert.deepEqual(await finished(page), [CHARGE]);
});

test("a lesson's address enters its track; Next and See also skip what is finished, also in another tab", async (t) => {
  const { page } = await lab.visit(t, { path: `#${CHARGE}` });
  const { name, lessons } = (await course(page)).tracks.find(({ id }) => id === "rpc");
  assert.equal(await crumb(page), `${name}, lesson 2 of ${lessons.length}`);
  await playToNext(page);
  assert.equal(await target(main(page)), lessons[2]);

  const other = await page.context().newPage();
  await other.goto(lab.url);
  await finishBefore(other, [lessons[2]]);
  await page.bringToFront();
  await page.locator(`.next[href$="#${lessons[3]}"]`).waitFor();
  assert.equal(await page.locator(`.story-end a[href$="#${lessons[2]}"]`).count(), 0);
  assert.deepEqual(await finished(page), [CHARGE, lessons[2]].sort());
});

test("the first lesson leads on to Raft's walkthrough, also in a tab that was on the former tour", async (t) => {
  const prepare = (page) => page.addInitScript(() => sessionStorage.setItem("netsplit.path.raft/acknowledged-write", "tour"));
  const { page } = await lab.visit(t, { path: "#raft/acknowledged-write", prepare });
  await playToNext(page);
  assert.match(await place(page), /^Consensus with Raft, lesson 2 of/);
  assert.equal(await target(main(page)), (await course(page)).walkthroughs[0]);
});

test("on a phone, the main button alone gets past every challenge, without finishing it", async (t) => {
  const { page } = await lab.visit(t, { size: sizes.phone, touch: true, calm: true });
  const { tracks } = await course(page);
  for (const { challenge, lessons } of tracks) {
    await open(page, challenge);
    await playToNext(page);
    assert.equal(await target(main(page)), lessons[0]);
  }
  assert.deepEqual(await finished(page), []);
});

test("on a phone, a track's end leads to its challenge, and that to the next track", async (t) => {
  const visit = await lab.visit(t, { path: `#${CHARGE}`, size: sizes.phone, touch: true });
  const { page } = visit;
  const { tracks } = await course(page);
  const [track, after] = tracks.slice(tracks.findIndex(({ id }) => id === "rpc"));
  await finishBefore(page, [...track.lessons.filter((id) => id !== CHARGE), after.lessons[0]]);
  const labels = await playToNext(page, (button) => button.tap());
  assert.deepEqual(labels.slice(-3), ["What happened", "Run again with a request id", "What happened"]);
  assert.equal(await target(main(page)), track.challenge);
  assert.match(await main(page).innerText(), /^Next: .* \(challenge\)$/);
  assert.deepEqual(await misplaced(page, { touch: true }), []);
  await visit.assertAccessible();
  await follow(page);
  assert.equal(await target(page.locator(".story-end .next")), after.lessons[1]);
});

test("after the last track, Next returns to what is unfinished, and then leaves the lessons", async (t) => {
  const visit = await lab.visit(t, { path: `#${CHARGE}` });
  const { page } = visit;
  const lessons = allLessons(await course(page));
  const { tracks } = await course(page);
  await finishBefore(page, [tracks.find(({ id }) => id === "rpc").challenge]);
  await finishBefore(
    page,
    lessons.filter((id) => id !== CHARGE && id !== lessons[2]),
  );
  await playToNext(page);
  assert.equal(await target(main(page)), lessons[2]);
  await finishBefore(page, [lessons[2]]);
  await page.reload();
  await page.getByText("You have finished all lessons of the course.").waitFor({ state: "attached" });
  assert.equal(await target(main(page)), tracks[0].challenge);
  await visit.assertAccessible();
});

test("a variant leads to its unfinished lesson, and an incident to the next incident and then into the course", async (t) => {
  const { page } = await lab.visit(t, { path: "#rpc/silence-is-failure" });
  await playToNext(page);
  assert.equal(await target(main(page)), CHARGE);
  const cards = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.catalogue);
  const [first, second, ...others] = cards.filter(({ kind }) => kind === "incident").map(({ id }) => id);
  await finishBefore(page, others);
  await open(page, second);
  assert.equal(await crumb(page), "Incident");
  await playToNext(page);
  await follow(page);
  assert.equal(await openId(page), first);
  await playToNext(page);
  await follow(page);
  assert.match(await crumb(page), /^Consensus with Raft, lesson 1 of/);
});

test("a missed challenge is not finished, and leads back to its track", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const { name, lessons, challenge } = (await course(page)).tracks.find(({ id }) => id === "rpc");
  await finishBefore(page, [lessons[0]]);
  await open(page, challenge);
  assert.equal(await crumb(page), `${name}, challenge`);
  assert.equal(await target(page.locator(".story-end .next")), lessons[1]);
  await fullSpeed(page);
  await main(page).click();
  await button(page, "Try again").waitFor();
  assert.deepEqual(await finished(page), [lessons[0]]);
});

test("after an attempt of the reader's own, a missed challenge's main button tries again", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/challenge-lost-entry", calm: true });
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ crash: 0 }));
  await fullSpeed(page);
  await button(page, "Run and check").click();
  await main(page).filter({ hasText: "Try again" }).waitFor();
});

test("skipping every challenge after the last lesson leads on to the incidents", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const all = await course(page);
  const challenges = all.tracks.map(({ challenge }) => challenge);
  await finishBefore(page, allLessons(all));
  await open(page, challenges[0]);
  assert.deepEqual(await skipChallenges(page), challenges);
  assert.equal(await crumb(page), "Incident");
});

test("the keyboard alone gets from lesson to lesson without storage", async (t) => {
  const prepare = (page) =>
    page.addInitScript(() => {
      for (const area of ["localStorage", "sessionStorage"])
        Object.defineProperty(window, area, {
          get() {
            throw new DOMException("denied", "SecurityError");
          },
        });
    });
  // The opening page stays paused, or its steps would advance between a look at the focus and the next key.
  const { page } = await lab.visit(t, { path: "#raft/acknowledged-write", prepare, calm: true });
  const enter = async (button) => {
    for (let tabs = 0; !(await button.evaluate((element) => element === document.activeElement)); tabs++) {
      assert.ok(tabs < 12, "the main button is a few Tab stops ahead");
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
  };
  for (const n of [1, 3]) {
    await playToNext(page, enter);
    await follow(page, main(page), enter);
    assert.match(await crumb(page), new RegExp(`^Consensus with Raft, lesson ${n} of`));
  }
  await button(page, "Course").click();
  await page.getByText(/You have finished 2 of \d+ lessons/).waitFor();
});

test("damaged progress counts for nothing, and cleared progress stays cleared", async (t) => {
  const { page } = await lab.visit(t, { path: `#${CHARGE}` });
  const { lessons } = (await course(page)).tracks.find(({ id }) => id === "rpc");
  await page.evaluate((id) => {
    for (const key of [`finished.${id}`, "track.opened", "track.draft"]) localStorage.setItem(`netsplit.${key}`, '{"items":[');
  }, lessons[2]);
  await page.reload();
  await playToNext(page);
  assert.equal(await target(main(page)), lessons[2]);
  await button(page, "Course").click();
  await button(page, "Clear progress").click();
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await button(page, "Play").click();
  await drawn(page);
  assert.deepEqual(await finished(page), []);
});

test("a finished link and its fix record nothing, but an unfinished link counts", async (t) => {
  const sender = (await lab.visit(t, { path: `#${CHARGE}` })).page;
  await step(sender);
  const begun = await sharedHash(sender);
  await step(sender);
  await step(sender);
  const { page } = await lab.visit(t, { path: await sharedHash(sender) });
  assert.deepEqual(await playToNext(page), ["Run again with a request id"]);
  assert.deepEqual(await finished(page), []);
  await follow(page, null, () => go(page, begun));
  await playToNext(page);
  assert.deepEqual(await finished(page), [CHARGE]);
});

test("an embed stores neither progress nor its place", async (t) => {
  const { page } = await lab.visit(t, { path: `embed.html?story=1#${CHARGE}`, started: false });
  await page.getByRole("button", { name: /Play/ }).first().click();
  await page.waitForSelector(":root[data-lab=ready]");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.pause());
  await follow(page, null, () => go(page, "#raft/leader-crash"));
  await playToNext(page);
  await follow(page);
  const keys = await page.evaluate(() => [...Object.keys(localStorage), ...Object.keys(sessionStorage)]);
  assert.deepEqual(
    keys.filter((key) => /finished|path/.test(key)),
    [],
  );
});

test("a step whose moment has passed says so and leads back to it", async (t) => {
  const visit = await lab.visit(t, { path: `#${CHARGE}` });
  const { page } = visit;
  await step(page);
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  await playPastStep(page);
  await page.locator(".caption-text", { hasText: "Nothing more will happen" }).waitFor();
  await visit.assertAccessible();
  assert.deepEqual(await main(page).allTextContents(), ["Drop the server's reply Rewinds to when this step was due."]);
  await step(page);
  await step(page);
  assert.match(await page.locator(".predicted").innerText(), /Twice/);
  assert.deepEqual(await finished(page), [CHARGE]);
});
