// The algorithm beside the picture: what it lights, what it follows, and where it fits.
import assert from "node:assert/strict";
import { test } from "node:test";
import { cardLink, cardOf, cardText, lineOf, litLines } from "../../support/algorithm.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { boxOf, caption, cursor, cursorWhere, endFamousFailure, go, placeOf, settled, until } from "../../support/reading.mjs";

const lab = laboratory();

const STALE = "#raft/play?show=stale";
const REFUSAL = /S\d: is entry\s4 behind entry\s7\? Yes, so it refuses\./;

const ringed = (page) => page.evaluate(() => document.querySelector("netsplit-stage").options().deciding);
const isPlaying = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing);
const why = (page, within = "netsplit-caption") => page.locator(within).getByRole("button", { name: "Why?" }).click();

/** Plays the stale candidate to its last frame. */
async function visitEnding(t, { query = "", ...options } = {}) {
  const visit = await lab.visit(t, { path: query + STALE, size: sizes.laptop, calm: true, ...options });
  await visit.page.waitForFunction(() => document.querySelector("netsplit-lab").app.run.playground?.famous_failure);
  await until(
    visit.page,
    () => settled(visit.page).then(() => cursor(visit.page)),
    ({ text }) => /2[.,]0/.test(text),
  );
  return visit;
}

/** Goes back to the first refused vote, and returns its event. */
async function seekRefusal(page) {
  const event = await page.evaluate(async () => {
    const { lab, time } = document.querySelector("netsplit-lab").app;
    const refusal = lab.events(0, 5000).find(({ key }) => key === "raft.vote-refused-log");
    await time.seekEvent(refusal.n + 1);
    return refusal;
  });
  await settled(page);
  return event;
}

test("Why? lights the event's line with its values and cause, rings the node, and covers nothing", async (t) => {
  const visit = await visitEnding(t);
  const { page } = visit;
  const event = await seekRefusal(page);
  assert.equal(await ringed(page), null);
  await why(page);
  await cardOf(page).getByText(REFUSAL).waitFor();
  assert.deepEqual(await litLines(page), ["log_behind"]);
  assert.equal(await lineOf(page, "log_behind").locator(".line-node").innerText(), `S${event.node + 1}`);
  assert.equal(await lineOf(page, "higher_term").getAttribute("data-marked"), "");
  assert.equal(await ringed(page), event.node);
  assert.match(await cardText(page), /Cause, at 1\.\d+ s: S3 /);
  const [stage, panel] = [await boxOf(page.locator("#stage")), await boxOf(page.locator("netsplit-panel"))];
  assert.ok(stage.right <= panel.left + 1);

  await settled(page);
  const spoken = await page.locator("netsplit-algorithm > [role=status]").textContent();
  assert.match(spoken, /^Line: refuse if the candidate's log is behind its own\. S\d: is entry 4 behind/);
  await visit.assertAccessible();

  await cardLink(page, "Its cause").click();
  await cursorWhere(page, (at) => at.event === event.cause_n + 1);
  await page.getByRole("button", { name: "Close the details" }).click();
  await settled(page);
  assert.equal(await ringed(page), null);
});

test("Why? opens from a famous failure's last frame, from Events and from Inspect", async (t) => {
  const { page } = await visitEnding(t);
  await why(page);
  await cardOf(page).getByText(REFUSAL).waitFor();
  await page.getByRole("tab", { name: "Events" }).click();
  await page.getByRole("button", { name: "Protocol", exact: true }).click();
  const { node } = await seekRefusal(page);
  await why(page, "netsplit-events");
  await cardOf(page).getByText(REFUSAL).waitFor();
  await page.getByRole("tab", { name: "Inspect" }).click();
  await page.evaluate((node) => document.querySelector("netsplit-lab").app.look.select(`node:${node}`), node);
  await why(page, "netsplit-inspect .latest");
  await cardOf(page).getByText(REFUSAL).waitFor();
});

test("playback goes on after Why?, and no line moves meanwhile", async (t) => {
  const { page } = await lab.visit(t, { path: STALE, size: sizes.laptop });
  await why(page);
  await page.locator(".algorithm-line").first().waitFor();
  assert.ok(await isPlaying(page));
  const places = () =>
    page.locator(".algorithm-line, .algorithm-card").evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
  await page.evaluate(() => document.fonts.ready);
  const before = await places();
  const seen = new Set();
  await until(
    page,
    async () => {
      assert.deepEqual(await places(), before);
      for (const id of await litLines(page)) seen.add(id);
    },
    () => seen.size > 1,
  );
});

test("after each step, seek and undo, the card has the lab's decision at the cursor", async (t) => {
  const { page } = await visitEnding(t, { query: "?tab=algorithm" });
  await seekRefusal(page);
  const texts = new Set();
  for (const key of ["ArrowRight", "ArrowRight", "Shift+ArrowRight", "Shift+ArrowLeft", "ArrowLeft", "ControlOrMeta+z", "End"]) {
    await page.keyboard.press(key);
    await settled(page);
    const { text, line } = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.decision("caption"));
    assert.ok((await cardText(page)).includes(text.replaceAll("\u00a0", " ")), key);
    assert.deepEqual(await litLines(page), line ? [line.id] : [], key);
    texts.add(text);
  }
  assert.ok(texts.size > 3);
});

test("the card follows a selected node, and a pinned line before that", async (t) => {
  const { page } = await visitEnding(t, { query: "?tab=algorithm" });
  const { x, y } = await placeOf(page, /^S4/);
  await page.mouse.click(x, y);
  await cardLink(page, "Stop following S4").waitFor();
  assert.equal(await ringed(page), 3);

  await lineOf(page, "higher_term").click();
  for (const key of ["ArrowDown", "ArrowDown"]) await page.keyboard.press(key);
  await lineOf(page, "campaign").and(page.locator("[aria-selected=true][aria-current]")).waitFor();
  assert.match(await cardText(page), /asks for votes in term 3/);
  await cardLink(page, "Unpin this line").click();
  await cardLink(page, "Stop following S4").click();
  await cardOf(page).getByText(REFUSAL).waitFor();
});

test("the arrow keys and the card's buttons reach every line, also a folded one", async (t) => {
  const visit = await lab.visit(t, { path: "?tab=algorithm#raft/play", size: sizes.laptop, calm: true });
  const { page } = visit;
  const list = page.getByRole("listbox", { name: "Pseudocode" });
  await list.waitFor();
  assert.deepEqual(await misplaced(page), []);
  const ids = await page.locator(".algorithm-line").evaluateAll((lines) => lines.map(({ id }) => id));
  const isPinned = (id) => page.locator(`[aria-activedescendant="${id}"] #${id}[aria-selected=true]`).waitFor();
  await list.press("Home");
  for (const id of ids) {
    await isPinned(id);
    await cardLink(page, "Next line").click();
  }
  await isPinned(ids[0]);
  await cardLink(page, "Previous line").click();
  await isPinned(ids.at(-1));
  await list.press("ArrowUp");
  await isPinned(ids.at(-2));
  await visit.assertAccessible();
  await list.press("Enter");
  await list.getByRole("option", { selected: true }).waitFor({ state: "detached" });
});

test("Next use plays to the line's next event, or says that none comes", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=algorithm#raft/play", calm: true });
  await lineOf(page, "commit").click();
  const use = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.nextUse("commit"));
  await cardLink(page, "Next use").click();
  await cursorWhere(page, (at) => at.event === use.n + 1);
  await settled(page);
  assert.deepEqual([await litLines(page), await isPlaying(page)], [["commit"], false]);

  await lineOf(page, "log_behind").click();
  await cardLink(page, "Next use").click();
  await cardOf(page).getByText("This line is not used again soon.").waitFor();
  assert.equal((await cursor(page)).event, use.n + 1);
});

test("In Rust has the function without its broken rules, and the citation", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=algorithm#raft/play", calm: true });
  await lineOf(page, "win").click();
  await cardLink(page, "In Rust").click();
  const rust = page.getByRole("region", { name: "In Rust" });
  await rust.getByText("Ongaro and Ousterhout 2014, section 5.2").waitFor();
  const text = await rust.innerText();
  assert.match(text, /src\/systems\/raft\/core\/rules\.rs, line \d+/);
  assert.match(text, /any two majorities overlap[^}]*fn majority\(self, voters: usize\) -> usize \{\s+voters \/ 2 \+ 1\s+\}/);
  assert.doesNotMatch(text, /Mutant::/);
});

for (const lang of ["en", "de"])
  test(`on a laptop, each playground's algorithm fits without scrolling in "${lang}"`, async (t) => {
    const { page } = await lab.visit(t, { path: `?tab=algorithm&lang=${lang}#raft/play`, size: sizes.laptop, calm: true });
    const playgrounds = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.course.playgrounds);
    const scrolling = [];
    for (const { id, system } of playgrounds.filter(({ system }) => system !== "own")) {
      await go(page, `#${id}`);
      await page.waitForFunction((system) => document.querySelector("netsplit-lab").app.run.system.id === system, system);
      await settled(page);
      if (await page.locator(".algorithm-lines").evaluate((list) => list.scrollHeight > list.clientHeight)) scrolling.push(id);
    }
    assert.deepEqual(scrolling, []);
  });

test("a wide window opens a playground with the algorithm, until the reader closes it", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/play", size: sizes.wide, calm: true });
  await lineOf(page, "win").waitFor();
  assert.equal(new URL(page.url()).search, "");
  await go(page, "#raft/leader-crash");
  await page.locator("netsplit-panel").waitFor({ state: "hidden" });
  await go(page, "#raft/play");
  await page.getByRole("button", { name: "Close the details" }).click();
  await go(page, "#raft/play?seed=7");
  await settled(page);
  assert.ok(await page.locator("netsplit-panel").isHidden());
});

test("Details opens the algorithm, and whichever tab is open, the stage keeps its size", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.getByRole("button", { name: "Details" }).click();
  await lineOf(page, "win").waitFor();
  const stage = () => page.locator("netsplit-stage").boundingBox();
  const before = await stage();
  for (const tab of ["Events", "Faults", "Checks", "Inspect"]) {
    await page.getByRole("tab", { name: tab, exact: true }).click();
    await page
      .locator(`netsplit-${tab === "Checks" ? "properties" : tab.toLowerCase()} *`)
      .first()
      .waitFor({ state: "attached" });
    assert.deepEqual(await stage(), before, tab);
  }
});

test("a link to the tab `rules` opens the algorithm, which follows a change of language", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=rules#raft/play", calm: true });
  await lineOf(page, "win").getByText("become the leader").waitFor();
  await page.getByRole("button", { name: "Display" }).click();
  await page.getByLabel("Language").selectOption("de");
  await lineOf(page, "win").getByText("Mehrheit").waitFor();
});

test("a walkthrough opens the algorithm beside its picture", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/how-it-works", calm: true });
  await page.getByRole("button", { name: "Next", exact: true }).click();
  await why(page, "netsplit-walkthrough");
  await lineOf(page, "win").waitFor();
});

test("on a phone, the lit line takes the caption's place, and opens to a sheet", async (t) => {
  const visit = await visitEnding(t, { size: sizes.phone, touch: true });
  const { page } = visit;
  await seekRefusal(page);
  const [stage, sentence] = [await boxOf(page.locator("#stage")), await caption(page)];
  await why(page);
  const line = page.getByRole("button", { name: /refuse if the candidate's log is behind its own/ });
  assert.match((await line.innerText()).replaceAll("\u00a0", " "), REFUSAL);
  assert.deepEqual(await boxOf(page.locator("#stage")), stage);
  await visit.assertAccessible();

  await line.tap();
  await cardOf(page).getByText(REFUSAL).waitFor();
  const [list, lit] = [await boxOf(page.locator(".algorithm-lines")), await boxOf(lineOf(page, "log_behind"))];
  assert.ok(list.top >= 0.45 * sizes.phone.height && lit.top >= list.top && lit.bottom <= list.bottom);
  assert.equal(await page.locator(".panel-body").evaluate((body) => body.scrollWidth - body.clientWidth), 0);

  await page.getByRole("button", { name: "Close the details" }).tap();
  await page.getByRole("button", { name: "Show the caption" }).tap();
  await page.locator("netsplit-lit-line").waitFor({ state: "detached" });
  assert.equal(await caption(page), sentence);
});

test("on a phone, a famous failure's result leaves the lit line and the open sheet in place", async (t) => {
  for (const opensSheet of [false, true]) {
    const { page } = await lab.visit(t, { path: "#lock/play?show=paused-holder", size: sizes.phone, touch: true, calm: true });
    await page.locator(".failure-question").waitFor();
    await page.evaluate((opensSheet) => {
      const { look } = document.querySelector("netsplit-lab").app;
      look.showLitLine(true);
      if (opensSheet) look.openPanel("algorithm");
    }, opensSheet);
    await endFamousFailure(page);
    await page.locator(".failure-outcome p").waitFor();
    await page.locator(opensSheet ? ".algorithm-card[data-lit]" : ".lit-open").waitFor();
    assert.equal(await page.locator("netsplit-playground[data-open]").count(), 0);
  }
});

test("on a laptop, Raft's algorithm fits in a presentation and in a walkthrough", async (t) => {
  for (const [path, leastType] of [
    ["?tab=algorithm&present=1#raft/play", 16],
    ["?tab=algorithm#raft/step-by-step", 13],
  ]) {
    const { page } = await lab.visit(t, { path, size: sizes.laptop, calm: true });
    await lineOf(page, "win").waitFor();
    await settled(page);
    const [hidden, type] = await page
      .locator(".algorithm-lines")
      .evaluate((list) => [list.scrollHeight - list.clientHeight, Number.parseFloat(getComputedStyle(list).fontSize)]);
    assert.ok(hidden === 0 && type >= leastType, `${path}: ${hidden} px are hidden, at ${type} px`);
  }
});
