// The search in the Checks tab, and the lesson that teaches it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { breakRule, pressUnderCard } from "../../support/algorithm.mjs";
import { finished, main, playPastStep } from "../../support/course.mjs";
import { BINARY, laboratory } from "../../support/harness.mjs";
import { caption, drawn, go, opens, settled, switchUnderMore, until } from "../../support/reading.mjs";

const lab = laboratory();

const LESSON = "raft/search-for-two-leaders";

const panel = (page) => page.locator("netsplit-explorer");
const button = (page, name) => panel(page).getByRole("button", { name, exact: true });
const field = (page, name) => panel(page).locator(`[name=${name}]`);
const status = (page) => panel(page).locator("[role=status]");
const steps = (page) => page.getByRole("list", { name: "Steps of the result" }).getByRole("button");
const chip = (page, text) => page.locator("netsplit-found-steps p", { hasText: text });
const inLab = (page, call) => page.evaluate((call) => document.querySelector("netsplit-lab").app.lab[call](), call);
const figure = (text) => Number(/\d[\d,]*/.exec(text)[0].replaceAll(",", ""));

/** Opens a run with the search's controls, and makes choices by the controls' names. */
async function visitSearch(t, id, choices = {}) {
  const visit = await lab.visit(t, { path: `?tab=properties#${id}`, calm: true });
  await panel(visit.page).locator("summary").click();
  for (const [name, value] of Object.entries(choices)) await field(visit.page, name).selectOption(value);
  return visit;
}

async function find(page) {
  await button(page, "Start the search").click();
  await page.locator(".search-result").waitFor();
}

test("the lesson finds two leaders, and finds nothing with the fix", async (t) => {
  const { page } = await lab.visit(t, { path: `#${LESSON}`, calm: true });
  await page.locator(".chip", { hasText: "No check failed" }).waitFor({ state: "attached" });
  await main(page).filter({ hasText: "Search every order of events" }).press("Enter");
  await status(page).getByText("Election Safety is violated. 8 steps. No shorter run exists within these bounds.").waitFor();
  const bars = await page.getByRole("list", { name: "New states at each depth" }).locator(".hidden").allTextContents();
  assert.deepEqual([bars.length, bars[0]], [9, "Depth 1: 1"]);
  const sum = bars.reduce((sum, bar) => sum + figure(bar.split(":")[1]), 0);
  assert.equal(figure(await page.locator(".search-total p").innerText()), sum);
  assert.equal((await inLab(page, "branches")).length, 1, "the search alone changes nothing");

  await page.locator("netsplit-story :focus", { hasText: "Open the result as a branch" }).press("Enter");
  await chip(page, "Counterexample: step 8 of 8").waitFor();
  await page.locator(".takeaway", { hasText: "the rare one" }).waitFor();
  assert.match(await caption(page), /^Election Safety is violated/);
  assert.deepEqual(await finished(page), [LESSON]);
  await steps(page).first().click();
  await chip(page, "step 1 of 8").waitFor();
  assert.ok(await page.locator(".takeaway", { hasText: "the rare one" }).isVisible(), "the explanation stays");

  await main(page).getByText("Fix the rule and search again").click();
  await page.getByText("That result holds only within the bounds").waitFor({ state: "attached" });
  await page.getByRole("heading", { name: /^Complete up to depth 10$/ }).waitFor();
  assert.equal(await status(page).textContent(), "Nothing found within these bounds. Deeper runs were not tried.");
  assert.equal(await chip(page, "step").isVisible(), false);
});

test("a laptop shows the chart with the result and its numbered steps, and a link ends at the violation", async (t) => {
  const { page } = await lab.visit(t, { path: `#${LESSON}`, size: { width: 1280, height: 720 }, calm: true });
  const top = async (selector) => (await page.locator(selector).first().boundingBox()).y;
  await main(page).getByText("Search every order of events").click();
  await button(page, "Open as a branch").click();
  await chip(page, "step 8 of 8").waitFor();
  await page.locator(".chip.violated").waitFor();
  await page.locator(".search-result [aria-current]").waitFor();
  assert.ok((await top(".search-chart")) >= (await top(".panel-body")), "the chart is in view");
  assert.equal(await top("netsplit-found-steps"), await top("netsplit-actions [data-key=more]"));
  assert.ok((await top("netsplit-views > :last-child")) < (await top("#view-cluster")) + 16, "Details is beside the tabs");
  await page.getByRole("button", { name: "Step 3", exact: true }).click();
  await chip(page, "step 3 of 8").waitFor();

  await button(page, "Share…").click();
  await page.getByRole("dialog").getByRole("button", { name: "Make a lesson" }).waitFor();
  const link = await page.getByRole("dialog").getByLabel("Link", { exact: true }).inputValue();
  const other = await lab.visit(t, { path: new URL(link).hash, calm: true });
  await other.page.locator(".chip.violated").waitFor();
  await other.page.locator(".takeaway", { hasText: "the rare one" }).waitFor();
});

test("a search with other bounds does not earn the fix's explanation", async (t) => {
  const { page } = await visitSearch(t, LESSON);
  await switchUnderMore(page, "Votes are saved", "yes");
  await page.getByText("Your change: Votes are saved").waitFor();
  await field(page, "depth").selectOption("6");
  await button(page, "Start the search").click();
  await page.getByRole("heading", { name: "Complete up to depth 6" }).waitFor();
  await button(page, "Search further").click();
  await page.getByRole("heading", { name: "Complete up to depth 8" }).waitFor();
  await page.locator(".search-conclusion").waitFor();
  assert.equal(await field(page, "depth").inputValue(), "8");
  assert.equal(await main(page).innerText(), "Search every order of events");
});

test("each step moves the stage, and the caption says the same; the run is the one that verify finds", async (t) => {
  const { page } = await visitSearch(t, LESSON);
  await find(page);
  const texts = await steps(page).locator("span").allInnerTexts();
  for (const [index, text] of texts.slice(0, -1).entries()) {
    await steps(page).nth(index).click();
    await chip(page, `step ${index + 1} of 8`).waitFor();
    await until(
      page,
      () => caption(page),
      (said) => said.startsWith(text.replaceAll("\u00a0", " ").trim()),
    );
    assert.equal(await steps(page).nth(index).getAttribute("aria-current"), "step");
    assert.equal((await inLab(page, "verdicts")).find(({ property }) => property === "election-safety").status, "holds");
  }
  await page.getByRole("button", { name: "Next step" }).click();
  await chip(page, "step 8 of 8").waitFor();
  assert.equal((await inLab(page, "branches")).length, 2);

  const until_us = (await inLab(page, "cursor")).at_us + 1000;
  await page.evaluate((at_us) => document.querySelector("netsplit-lab").app.time.seekTime(at_us), until_us);
  await chip(page, "after step 8 of 8").waitFor();
  const told = execFileSync(BINARY, ["run", LESSON, "--steps", "--json", "--until", `${until_us}us`], { encoding: "utf8" });
  assert.equal(await inLab(page, "fingerprint"), JSON.parse(told.trim().split("\n").at(-1)).fingerprint);

  await steps(page).last().click();
  await chip(page, /: step 8 of 8/).waitFor();
  for (let { event } = await inLab(page, "cursor"); event > 1; event--) {
    await page.getByRole("button", { name: "One event back" }).click();
    await drawn(page);
    assert.doesNotMatch(await caption(page), /\bYou\b/, "no event is told as the user's action");
  }
});

test("a result outlives the panel, and vanishes with other choices or rules", async (t) => {
  const { page } = await visitSearch(t, LESSON);
  await find(page);
  await page.getByRole("button", { name: "Close the details" }).click();
  await panel(page).waitFor({ state: "detached" });
  await page.getByRole("button", { name: "Details", exact: true }).click();
  await page.locator(".search-result").waitFor();
  await field(page, "losses").selectOption("1");
  await page.locator(".search-result").waitFor({ state: "detached" });
  await find(page);
  await switchUnderMore(page, "Votes are saved", "yes");
  await page.locator(".search-result").waitFor({ state: "detached" });
  assert.equal(await status(page).textContent(), "");
});

test("a condition is searched from the cursor, and a wrong one is explained", async (t) => {
  const { page } = await visitSearch(t, LESSON, { from: "cursor", goal: "?", terms: "2" });
  assert.equal(await field(page, "servers").count(), 0);
  await field(page, "condition").fill("S1.rolle = leader");
  await field(page, "condition").press("Enter");
  await panel(page).getByRole("alert").getByText(/rolle/).waitFor();
  await field(page, "condition").fill("S1.status = crashed");
  await find(page);
  assert.match(await status(page).textContent(), /1 step\. No shorter run/);
  await button(page, "Open as a branch").click();
  await chip(page, "Example: step 1 of 1").waitFor();
  assert.equal((await inLab(page, "cursor")).at_us, 500_000);
});

test("a search with a gap names it, and does not call its result the shortest", async (t) => {
  const { page } = await visitSearch(t, "clock/hybrid-without-time", { method: "systematic", from: "start" });
  await find(page);
  await page.getByRole("list", { name: "Gaps of this search" }).getByText("The nodes read their clocks").waitFor();
  assert.match(await status(page).textContent(), /The search has gaps, so a shorter run may exist/);
  assert.doesNotMatch(await panel(page).innerText(), /Complete|No shorter run/);
});

test("another number of servers opens as a new run, and keeps its steps", async (t) => {
  const { page } = await visitSearch(t, LESSON, { servers: "2", goal: "?" });
  await field(page, "condition").fill("1 server with role = leader");
  await find(page);
  assert.match(await page.locator(".search-setup li").first().innerText(), /^2\sservers$/);
  await button(page, "Open as a new run").click();
  await chip(page, "Example: step 3 of 3").waitFor();
  assert.equal((await inLab(page, "plan")).cluster.servers, 2);
  await steps(page).first().click();
  await chip(page, "step 1 of 3").waitFor();
});

test("a guided search goes on until it is stopped, says little meanwhile, and claims no proof", async (t) => {
  const { page } = await visitSearch(t, "raft/first-election");
  const runs = async () => figure(await page.locator(".search-total h3").innerText());
  await button(page, "Start the search").click();
  await until(page, runs, (n) => n > 0);
  assert.equal(await status(page).textContent(), "The search is running.");
  await button(page, "Stop the search").and(page.locator(":focus")).press("Enter");
  await status(page).getByText("Nothing found in these runs. This is not a proof.").waitFor();
  const stopped = await runs();
  await button(page, "Search further").and(page.locator(":focus")).press("Enter");
  await until(page, runs, (n) => n > stopped);

  await go(page, "#raft/minority-partition");
  await button(page, "Start the search").waitFor();
  assert.equal(await page.locator(".search-coverage").count(), 0, "a search ends with its run");
});

test("the algorithm leads to a search for what a broken rule violates, from the opening page", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=algorithm#raft/acknowledged-write", calm: true });
  await breakRule(page, "no_persist_vote");
  await pressUnderCard(page, "Search for a failure");
  await page.getByRole("heading", { name: "Election Safety is violated" }).waitFor();
  assert.equal(await panel(page).getByText("No shorter run").count(), 0);
  assert.equal((await status(page).textContent()).match(/Election\sSafety/g).length, 1, "the property is announced once");
  await button(page, /^Open as/).click();
  await chip(page, /^Counterexample: step (\d+) of \1$/).waitFor();
  await page.locator("netsplit-caption").getByRole("button", { name: "Show evidence" }).waitFor();
  assert.equal(await page.getByRole("button", { name: "Shortest run" }).count(), 0, "it is shrunk already");
});

test("a found run has its own story, plays without waiting for the lesson, and leads back to it", async (t) => {
  for (const from of ["start", "cursor"]) {
    const { page } = await visitSearch(t, "raft/no-up-to-date-check", { from });
    const story = page.locator("netsplit-story");
    const lesson = await story.innerText();
    await find(page);
    const texts = await steps(page).locator("span").allInnerTexts();
    await button(page, /^Open as/).click();
    await story.getByRole("heading", { name: /^Found by the search: .* is violated$/ }).waitFor();
    assert.deepEqual([await story.locator(".steps li").count(), await story.getByRole("radio").count()], [texts.length, 0]);
    await main(page).getByText("Go to the first step").click();
    await main(page).getByText("Show this step").click();
    await chip(page, `step 2 of ${texts.length}`).waitFor();

    // Other choices drop the search, but not the story.
    await field(page, "method").selectOption("systematic");
    await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekEvent(0));
    await page.getByLabel("Speed").selectOption({ label: "real time" });
    await page.getByRole("button", { name: "Play", exact: true }).click();
    await settled(page);
    await main(page).getByText("Go to the first step").waitFor();
    assert.deepEqual(await finished(page), []);
    await story.getByRole("button", { name: "Return to your run" }).click();
    await settled(page);
    assert.equal(await story.innerText(), lesson, from);
  }
});

test("the shortest run drops an action that the violation does not need", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/even-majority", calm: true });
  await page.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ clock: { node: 0, act: { jump: 1000 } } }));
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  await playPastStep(page);
  await page.getByRole("button", { name: "Shortest run" }).click();
  await page.locator(".caption-text", { hasText: "reaches a violation without any changes" }).waitFor();
});

test("no shorter run is offered for a violation without the user's actions", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/even-majority", calm: true });
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  await playPastStep(page);
  await page.locator("netsplit-caption").getByRole("button", { name: "Show evidence" }).waitFor();
  assert.equal(await page.getByRole("button", { name: "Shortest run" }).count(), 0);
});

test("a challenge and a limited embed have no search", async (t) => {
  const { page } = await visitSearch(t, LESSON);
  await go(page, "#raft/challenge-lost-entry");
  await opens(page, "raft/challenge-lost-entry");
  await panel(page).waitFor({ state: "hidden" });

  const embed = await lab.visit(t, { path: "embed.html?actions=crash#raft/even-majority", started: false, calm: true });
  await embed.page.getByRole("button", { name: /^Play/ }).click();
  await embed.page.locator("button.chip").click();
  await embed.page.locator(".verdicts").waitFor();
  assert.ok(await panel(embed.page).isHidden());
});

test("a clicker searches and goes through the steps; an embed's Play shows the result", async (t) => {
  const { page } = await lab.visit(t, { path: `?present=1#${LESSON}`, calm: true });
  await page.locator("netsplit-step", { hasText: "Page Down: Search every order of events" }).waitFor();
  await page.keyboard.press("PageDown");
  await page.locator(".search-result").waitFor();
  for (const [key, n] of [1, 2, 1, 2, 3, 4, 5, 6, 7, 8].map((n, at) => [at === 2 ? "PageUp" : "PageDown", n])) {
    await page.keyboard.press(key);
    await chip(page, `step ${n} of 8`).waitFor();
  }
  await page.keyboard.press("PageDown");
  await page.getByRole("region", { name: "What happened" }).waitFor();

  const embed = await lab.visit(t, { path: `embed.html#${LESSON}`, started: false, calm: true });
  await embed.page.getByRole("button", { name: /^Play/ }).click();
  await embed.page.locator("netsplit-step", { hasText: "it finds the rare one that tests miss." }).waitFor();
});
