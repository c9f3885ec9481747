// The address names what is open: back and forward find it again, what cannot be understood is said.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { drawn, go, opens, pressUnderMore } from "../support/reading.mjs";

const lab = laboratory();

const tabSelected = (page, name) => page.getByRole("tab", { name, exact: true, selected: true }).waitFor();

test("back and forward go between runs also where each is looked at otherwise, and the look is found again", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  await page.getByRole("tab", { name: "Log" }).click();
  await page.waitForFunction(() => location.search === "?view=log");
  await go(page, "#raft/split-vote");
  await opens(page, "raft/split-vote");
  // The look of the run before is not that of this one.
  await tabSelected(page, "Lanes");
  await page.waitForFunction(() => location.search === "");
  await page.goBack();
  await opens(page, "raft/leader-crash");
  await tabSelected(page, "Log");
  await page.waitForFunction(() => location.search === "?view=log");
  await page.goForward();
  await opens(page, "raft/split-vote");
  await tabSelected(page, "Lanes");
});

test("back and forward open and close the catalogue also where the query differs", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  const layer = page.locator("dialog.layer");
  await page.getByRole("button", { name: "Course" }).click();
  await layer.waitFor();
  await page.goBack();
  await layer.waitFor({ state: "detached" });
  await page.getByRole("tab", { name: "Log" }).click();
  await page.waitForFunction(() => location.search === "?view=log");
  await page.goForward();
  await layer.waitFor();
  await page.goBack();
  await layer.waitFor({ state: "detached" });
  await opens(page, "raft/leader-crash");
});

test("a seek that another overtakes says nothing of itself", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  const [before, said] = await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    const first = app.time.seekTime(60_000_000);
    const second = app.time.seekEvent(20);
    await Promise.all([first, second]);
    return [app.lab.cursor().event, app.caption.current.text];
  });
  assert.equal(before, 20);
  assert.doesNotMatch(said, /was superseded/);
  assert.notEqual(said, "");
});

/**
 * @param text waits for the notice that says it
 * @returns all that it says
 */
async function notice(page, text) {
  const there = page.locator("netsplit-notice p", { hasText: text });
  await there.waitFor();
  return there.innerText();
}

test("what cannot be used of the address is said together, while it plays, too, until it is dismissed", async (t) => {
  const { page } = await lab.visit(t, {
    path: "?theme=dark&foo=1&bar=2&view=leases&select=node:77&tab=ghosts#raft/leader-crash?seed=x?c",
  });
  const said = await notice(page, "node:77");
  for (const what of [
    /not recognize foo and bar in the URL/,
    /view leases, but the options are: cluster, log/,
    /tab ghosts, but the options are: algorithm, inspect/,
    /seed x\?c is not a whole number/,
  ])
    assert.match(said, what);
  await page.waitForFunction(() => location.search.includes("foo=1&bar=2") && !location.search.includes("ghosts"));
  assert.equal(await page.getAttribute(":root", "data-theme"), "dark");
  // The run plays on, and tells what it tells.
  const caption = await page.locator(".caption-text").innerText();
  await page.waitForFunction((before) => document.querySelector(".caption-text")?.textContent !== before, caption);
  assert.equal(await page.locator("netsplit-notice p").innerText(), said);
  await page.getByRole("button", { name: "Dismiss" }).click();
  await page.locator("netsplit-notice").waitFor({ state: "detached" });
});

test("what cannot be used of the address is no longer said once something is done by hand", async (t) => {
  const { page } = await lab.visit(t, { path: "?foo=1#raft/leader-crash?colour=blue", calm: true });
  assert.match(await notice(page, "foo"), /not recognize colour and foo in the URL/);
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowLeft");
  await drawn(page);
  assert.equal(await page.locator("netsplit-notice").count(), 1, "looking on is nothing done");
  await page.locator("button.primary").click();
  await page.locator("netsplit-notice").waitFor({ state: "detached" });
});

test("the catalogue says what it cannot use of its address, until another filter is chosen", async (t) => {
  const { page } = await lab.visit(t, { path: "#scenarios?level=xyz&foo=1&search=leader", calm: true });
  const said = page.locator("dialog.layer [role=status]", { hasText: "foo" });
  await said.waitFor();
  assert.match(await said.innerText(), /not recognize foo in the URL.*level xyz, but the options are: first/);
  await page.getByRole("searchbox").fill("vote");
  await said.waitFor({ state: "detached" });
});

/** @param page waits until the address is a link */
const linked = (page) => page.waitForFunction(() => location.hash.startsWith("#v1."));

/** @param page a run in which the leader was crashed */
async function crashed(page) {
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
}

test("once something is done by hand the address names the run: reload, Back and Forward find it", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/leader-crash", calm: true, clock: true });
  const { page } = visit;
  await page.keyboard.press("ArrowRight");
  await page.clock.runFor(1200);
  assert.equal(await page.evaluate(() => location.hash), "#raft/leader-crash", "nothing was done by hand");
  const entries = await page.evaluate(() => history.length);
  await crashed(page);
  await linked(page);
  const first = page.url();
  await page.keyboard.press("ArrowRight");
  await page.waitForFunction((before) => location.href !== before, first);
  assert.equal(await page.evaluate(() => history.length), entries, "no new entry");
  await page.reload();
  await visit.started();
  await page.locator(".steps li.done").first().waitFor();
  await opens(page, "raft/leader-crash");

  await go(page, "#raft/split-vote");
  await opens(page, "raft/split-vote");
  await page.goBack();
  await opens(page, "raft/leader-crash");
  await page.locator(".steps li.done").first().waitFor();
  await page.goForward();
  await opens(page, "raft/split-vote");
});

test("the catalogue and Back leave the run with what was done in it", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash", calm: true, clock: true });
  await crashed(page);
  await linked(page);
  const run = () => page.evaluate(() => document.querySelector("netsplit-lab").app.run.n);
  const before = await run();
  await page.getByRole("button", { name: "Course" }).click();
  await page.locator("dialog.layer").waitFor();
  await page.clock.runFor(700);
  assert.equal(await page.evaluate(() => location.hash), "#scenarios");
  await page.keyboard.press("Escape");
  await linked(page);
  assert.equal(await run(), before, "it is not opened anew");
});

test("a run from a file is named by the address, too", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    await app.runs.openPlan({ ...app.lab.plan(), seed: 77 }, "mine.json");
  });
  await linked(page);
  await page.reload();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.lab?.seed() === "77");
});

test("what is done by hand is in the address while the run plays on: a reload finds it", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/leader-crash" });
  const { page } = visit;
  await page.locator("button.primary").click();
  await linked(page);
  const first = page.url();
  const { at_us, playing } = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor());
  assert.ok(playing, "it plays on");
  await page.waitForFunction((before) => location.href !== before, first);
  await page.reload();
  await visit.started();
  await page.locator(".steps li.done").first().waitFor();
  await page.waitForFunction((at_us) => document.querySelector("netsplit-lab").app.lab.cursor().at_us > at_us, at_us);
});

test("a page that is hidden has all of the run in its address at once", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  await crashed(page);
  await linked(page);
  const [before, text] = await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    app.actions.act({ pause: 3 });
    const before = location.hash;
    Object.defineProperty(document, "hidden", { value: true, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
    return [before, location.hash];
  });
  assert.notEqual(text, before);
  const other = await lab.visit(t, { path: text, calm: true });
  await other.page.waitForFunction(() => document.querySelector("netsplit-lab").app.lab?.plan().interventions.length === 2);
});

test("back and forward find the run that was left, with all its branches, and make no copies of it", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  await crashed(page);
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("f");
  await page.locator(".branch").nth(1).waitFor();
  await linked(page);
  await go(page, "#raft/split-vote");
  await opens(page, "raft/split-vote");
  for (let n = 0; n < 3; n++) {
    await page.goBack();
    await opens(page, "raft/leader-crash");
    await page.locator(".branch").nth(1).waitFor();
    assert.equal(await page.locator(".kept button").count(), 0);
    await page.goForward();
    await opens(page, "raft/split-vote");
    await pressUnderMore(page, "Back to…");
    assert.deepEqual(await page.getByRole("menuitem").allInnerTexts(), ["Crash the leader"]);
    await page.keyboard.press("Escape");
  }
});

test("the filter of the events and all selected nodes are in the address: reload and another language find them", async (t) => {
  const visit = await lab.visit(t, { path: "?tab=events#raft/leader-crash", calm: true });
  const { page } = visit;
  const filter = page.locator("netsplit-events input");
  await filter.fill("S3, S4");
  const nodes = page.locator("netsplit-stage [role=option][aria-selected=true]");
  await page.locator("netsplit-stage [role=listbox]").focus();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Shift+ArrowDown");
  await page.keyboard.press("Shift+ArrowDown");
  await page.waitForFunction(() => /select=node:\d,\d,\d/.test(location.search) && location.search.includes("filter=S3,+S4"));
  const selected = await nodes.allInnerTexts();
  assert.equal(selected.length, 3);
  await page.reload();
  await visit.started();
  await nodes.nth(2).waitFor({ state: "attached" });
  assert.deepEqual(await nodes.allInnerTexts(), selected);
  assert.equal(await filter.inputValue(), "S3, S4");
  await page.getByRole("button", { name: "Display" }).click();
  await page.getByLabel("Language").selectOption("de");
  await page.locator("netsplit-events", { hasText: "Alles" }).waitFor();
  assert.equal(await filter.inputValue(), "S3, S4");
});

test("details that the address opens leave the focus alone: Right steps by an event", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=events#raft/leader-crash", calm: true });
  await page.locator("netsplit-events li").first().waitFor();
  const event = () => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor().event);
  const before = await event();
  await page.keyboard.press("ArrowRight");
  assert.equal(await event(), before + 1);
  await tabSelected(page, "Events");
});

test("a language that the lab does not speak is said, one of a country it speaks is not", async (t) => {
  const { page } = await lab.visit(t, { path: "?lang=xx#raft/leader-crash", calm: true });
  assert.match(await notice(page, "xx"), /lang xx, but the options are: en, de/);
  const other = await lab.visit(t, { path: "?lang=de-AT&foo=1#raft/leader-crash", calm: true });
  assert.doesNotMatch(await notice(other.page, "foo"), /lang/);
});
