// A lecturer puts a track together, and a student follows its link.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync, inflateSync } from "node:zlib";
import {
  course,
  finishBefore,
  finished,
  follow,
  header,
  main,
  openId,
  playToNext,
  skipChallenges,
} from "../../support/course.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { drawn, go } from "../../support/reading.mjs";

const lab = laboratory();

/** Stored data: links like this one are in course pages, and must keep opening. Never change it. */
const FROZEN =
  "#track1.eJx9jz1uwzAMha9CcFYaGNkMGB06dOqUIYOVwbCZRihDOSId1DB8lt6iF8jFCqk_Y0e9770P4oIWjAlrPBC9wa6G53T_vH-QoMNgdFGsW0xjv0008rzhqIZu-Vu9zDCkwIwOmVSjYI06q9EFGvCYupN59FLqJfkd5PQ6kVqIUsDhHCEoMJ3sMcPX2HEB--pBrbNJoYE-dXqmIXM1GnPULmD0bqX6lDHsK48OhggNLN-LH49HWB1MYuEfM6xHL-3InRy99DypUSompXSjlLs7Bz0HEsuPClYvJEMxVqD5b7i6cvpW4kaJT5tbNMLj-gUDR3kK";

const EDITOR = "#scenarios?section=own";
const DRILL = `system = "raft"
title = "<b>Drill</b>"
question = "Who is left?"
goal = "2 servers with status = crashed"
next = ["raft/split-vote"]
steps = [
  { text = "Crash S1", do = { crash = "S1" }, until = "S1.status = crashed" },
  { text = "Crash S2", do = { crash = "S2" }, until = "S2.status = crashed" },
]
[plan]
cluster = { servers = 3, clients = 1 }
end = "1 s"
`;

const linkOf = (track) => `#track1.${deflateSync(JSON.stringify(track)).toString("base64url")}`;
const button = (page, name) => page.getByRole("button", { name, exact: true });
const drafted = (page) => page.locator(".own-track-editor li b").allInnerTexts();

async function listed(page) {
  await page.locator(".own-track").waitFor();
  return page.locator(".own-track li strong").allInnerTexts();
}

async function add(page, id) {
  await page.getByLabel("Built-in scenario").selectOption(id);
  await button(page, "Add").click();
}

async function addFile(page, text) {
  const chooser = page.waitForEvent("filechooser");
  await button(page, "Add a lesson file…").click();
  await (await chooser).setFiles({ name: "drill.toml", mimeType: "application/toml", buffer: Buffer.from(text) });
}

async function closeCatalog(page) {
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  await page.waitForFunction(() => !document.querySelector("dialog") && !location.hash.startsWith("#scenarios"));
}

test("a track made in the editor leads a student through its items, also after a reload", async (t) => {
  const lecturer = await lab.visit(t, { path: EDITOR, calm: true });
  await lecturer.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await lecturer.page.getByLabel("Title of the track").fill("<i>Week 3</i>");
  await addFile(lecturer.page, DRILL);
  await lecturer.page.getByText('"<b>Drill</b>" is number 1 of 1.').waitFor();
  const field = lecturer.page.getByLabel("Link", { exact: true });
  const shorter = await field.inputValue();
  await add(lecturer.page, "rpc/reply-lost");
  await lecturer.page.waitForFunction((old) => document.querySelector(".sharing input").value !== old, shorter);
  await button(lecturer.page, "Copy link").click();
  await lecturer.page.getByText("Copied.").waitFor();
  await lecturer.assertAccessible();
  const { hash } = new URL(await lecturer.page.evaluate(() => navigator.clipboard.readText()));
  const { title, items } = JSON.parse(inflateSync(Buffer.from(hash.slice("#track1.".length), "base64url")));
  assert.deepEqual([title, Object.keys(items[0]), items[1]], ["<i>Week 3</i>", ["title", "lesson"], "rpc/reply-lost"]);

  const student = await lab.visit(t, { path: hash });
  const { page } = student;
  assert.deepEqual(await listed(page), ["<b>Drill</b>", "A lost reply"]);
  await page.getByRole("heading", { name: "<i>Week 3</i>" }).waitFor();
  assert.equal(await page.locator(".track.unfolded").count(), 0, "no other track competes for the student");
  await student.assertAccessible();
  await follow(page, page.locator(".own-track-action"));
  await button(page, "Crash S1").click();
  await button(page, "Crash S2").waitFor();
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  await page.reload();
  await student.started();
  assert.deepEqual(await playToNext(page), ["Crash S2"]);
  assert.equal(await header(page), "<i>Week 3</i>, 1 of 2 / <b>Drill</b>");
  assert.match((await finished(page)).join(), /^lesson\.[0-9a-f]+$/);
  await page.locator(".see-also li", { hasText: "A split vote" }).waitFor({ state: "attached" });
  await follow(page);
  await page.reload();
  await student.started();
  await playToNext(page);
  assert.equal(
    await page.locator(".story-end .place").textContent(),
    "Finished: <i>Week 3</i>. Next track: Consensus with Raft.",
  );
  await button(page, "Course").click();
  await page.getByText("You have finished 2 of 2.").waitFor();
});

test("a link of the first format keeps opening, and its lesson keeps its key", async (t) => {
  const { page } = await lab.visit(t, { path: FROZEN });
  assert.equal((await listed(page)).length, 3);
  await page.getByRole("heading", { name: "Week 3: Größen" }).waitFor();
  await closeCatalog(page);
  await playToNext(page);
  assert.equal(await main(page).innerText(), "Next: My drill");
  await follow(page);
  await playToNext(page);
  assert.deepEqual(await finished(page), ["lesson.3bb9273a5cd84b9f", "rpc/reply-lost"]);
  await follow(page, null, () => go(page, FROZEN));
  await page.getByText("You have finished 2 of 3.").waitFor();
  assert.equal(await openId(page), "raft/no-self-vote");
});

test("skipping two challenge files leaves the track", async (t) => {
  const task = (title) => ({
    title,
    lesson: `system = "raft"
title = "${title}"
question = "Take S2 down."
goal = "S2.status = crashed"
plan = { cluster = { servers = 3 }, end = "400 ms" }
challenge = { may = ["crash"] }`,
  });
  const { page } = await lab.visit(t, { path: linkOf({ title: "Exam", items: [task("A"), task("B")] }), calm: true });
  await listed(page);
  await closeCatalog(page);
  assert.deepEqual(await skipChallenges(page), ["A", "B"]);
  assert.match(await header(page), /^Consensus with Raft, lesson 1 of/);
});

test("skipping two built-in challenges makes no loop, although the course has them in the other order", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const { tracks } = await course(page);
  const [before, last] = tracks.slice(-2).map(({ challenge }) => challenge);
  await finishBefore(
    page,
    tracks.flatMap(({ lessons }) => lessons),
  );
  await go(page, linkOf({ title: "Exam", items: [last, before] }));
  await listed(page);
  await closeCatalog(page);
  assert.deepEqual(await skipChallenges(page), [last, before, last]);
  assert.match(await header(page), /^Incident/);
});

test("the editor reorders and removes by keyboard and touch, and keeps its draft", async (t) => {
  const visit = await lab.visit(t, { path: EDITOR, calm: true, size: sizes.phone, touch: true });
  const { page } = visit;
  for (const id of ["raft/split-vote", "rpc/reply-lost", "raft/minority-partition", "raft/split-vote"]) await add(page, id);
  await page.getByText('"A split vote" is already in the track.').waitFor();
  const [a, b, c] = await drafted(page);
  await button(page, `Move up: ${c}`).focus();
  for (let n = 0; n < 3; n++) await page.keyboard.press("Enter");
  assert.deepEqual(await drafted(page), [c, a, b]);
  await button(page, `Move down: ${a}`).tap();
  await button(page, `Remove: ${c}`).tap();
  assert.deepEqual(await drafted(page), [b, a]);
  await button(page.getByRole("dialog"), "Undo").tap();
  assert.deepEqual(await drafted(page), [c, b, a]);
  await drawn(page);
  assert.deepEqual(await misplaced(page, { touch: true }), []);
  await visit.assertAccessible();
  await page.reload();
  await button(page, "Copy link").waitFor();
  assert.deepEqual(await drafted(page), [c, b, a]);
});

test("a file with errors is not added, and a track that is too large gets no link", async (t) => {
  const { page } = await lab.visit(t, { path: EDITOR, calm: true });
  await addFile(page, DRILL.replace("servers = 3", "serves = 3"));
  const refusal = page.getByRole("dialog", { name: "This file cannot be opened" });
  await refusal.getByText(/^Line 11, column/).waitFor();
  await refusal.getByRole("button", { name: "Close" }).click();
  assert.deepEqual(await drafted(page), []);
  const items = [{ title: "Long", lesson: `${DRILL}# ${"x".repeat(1 << 18)}` }];
  await page.evaluate((draft) => localStorage.setItem("netsplit.track.draft", draft), JSON.stringify({ title: "", items }));
  await add(page, "rpc/reply-lost");
  await page.getByRole("alert").getByText("too large for a link").waitFor();
  assert.equal(await button(page, "Copy link").count(), 0);
});

test("items from another version are named and skipped, and editing keeps them and the previous draft", async (t) => {
  const { page } = await lab.visit(t, { path: EDITOR, calm: true });
  await add(page, "raft/split-vote");
  await closeCatalog(page);
  const items = ["raft/from-the-future", { title: "Newer", lesson: "system = 7" }, "rpc/reply-lost"];
  await go(page, linkOf({ title: "", items }));
  assert.equal((await listed(page)).length, 1);
  await page.getByText("This version of the lab cannot open: raft/from-the-future and Newer.").waitFor();
  assert.match(await header(page), /^Untitled track, 1 of 1 \/ A lost reply/);
  await page.getByRole("link", { name: "Edit a copy" }).click();
  assert.deepEqual((await drafted(page)).slice(0, 2), ["raft/from-the-future", "Newer"]);
  await button(page.getByRole("dialog"), "Undo").click();
  assert.deepEqual(await drafted(page), ["A split vote"]);
  await page.getByRole("link", { name: "Back to the course" }).click();
  await button(page, "Remove from this page").click();
  await page.locator(".own-track").waitFor({ state: "detached" });
});

test("a bad link says what is wrong, and leaves the run and the opened track as they are", async (t) => {
  const { page } = await lab.visit(t, { path: FROZEN.slice(0, -9), calm: true });
  await page.locator("netsplit-notice").getByText("This track's link is damaged or cut off.").waitFor();
  await go(page, FROZEN);
  await listed(page);
  await closeCatalog(page);
  const run = () => page.evaluate(() => document.querySelector("netsplit-lab").app.run.n);
  const before = await run();
  const damaged = "This track's link is damaged or cut off.";
  for (const [hash, message] of [
    [`${FROZEN.slice(0, 60)}${FROZEN[60] === "A" ? "B" : "A"}${FROZEN.slice(61)}`, damaged],
    [FROZEN.replace("track1", "track2"), "Open it with a newer lab."],
    [`${FROZEN}!A`, damaged],
    [linkOf({ title: "x".repeat(1 << 20), items: [] }), "This link expands to more than 256 kB."],
    [linkOf({ title: "No items", items: [7] }), damaged],
    ["#lesson.0123", "Open the track's link first."],
    ["#track1.", damaged],
  ]) {
    await go(page, hash);
    await page.locator(".caption-text", { hasText: message }).waitFor();
    await page.waitForFunction(() => location.hash === "#rpc/reply-lost");
    assert.equal(await run(), before);
  }
  await button(page, "Course").click();
  assert.equal((await listed(page)).length, 3);
});
