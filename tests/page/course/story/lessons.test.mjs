// The story, the caption and the way back say only what is so, also after the reader has changed the run.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";
import { caption, drawn, go, opens, pressAction, pressInTimeBar, settled } from "../../support/reading.mjs";

const lab = laboratory();

const button = (page, name) => page.getByRole("button", { name, exact: true });
const story = async (page) => (await page.locator("netsplit-story").innerText()).replaceAll("\u00a0", " ");

/** Calls a method of one of the app's parts. */
async function call(page, part, method, ...args) {
  await page.evaluate(
    ([part, method, args]) => document.querySelector("netsplit-lab").app[part][method](...args),
    [part, method, args],
  );
  await drawn(page);
}

const nodeCounts = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.nodeCounts());

async function dropLesson(page, steps) {
  const text = `system = "raft"\nquestion = "Mine?"\n${steps}\n[plan]\ncluster = { servers = 3, clients = 1 }\nend = "5 s"\n`;
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "lesson.toml"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, text);
  await page.locator(".question", { hasText: "Mine?" }).waitFor({ state: "attached" });
}

/** Presses the story's button at full speed, at most `most` times, and returns its labels. */
async function press(page, most = 12) {
  await page.getByLabel("Speed").selectOption({ label: "full speed" });
  const step = page.locator("netsplit-story [data-key=step]");
  const labels = [];
  while (labels.length < most && (await step.count())) {
    labels.push(await step.innerText());
    await step.click();
    await settled(page);
  }
  return labels;
}

async function set(page, label, value) {
  const run = () => document.querySelector("netsplit-lab").app.run.n;
  const before = await page.evaluate(run);
  const field = page.getByLabel(label, { exact: true });
  await field.fill(value);
  await field.press("Enter");
  await settled(page);
  assert.notEqual(await page.evaluate(run), before, "another run is open");
}

test("a lesson that passes verify offers every action, also after a reload", async (t) => {
  const visit = await lab.visit(t, { calm: true });
  const { page } = visit;
  await dropLesson(
    page,
    `goal = "2 operations ok"
    steps = [
      { text = "Write 1", do = { request = { client = "c1", ask = "put x 1" } }, until = "1 operation ok" },
      { text = "Write 2", do = { request = { client = "c1", ask = "put x 2" } }, until = "1 operation pending" },
      { text = "Crash", do = { crash = "S1" }, until = "S1.status = crashed" },
      { text = "Restart", do = { restart = "S1" }, until = "1 server with status = running" },
      { text = "Crash again", do = { crash = "S1" }, until = "2 operations ok" },
    ]`,
  );
  assert.equal((await nodeCounts(page)).running, 4, "a lesson file opens with its nodes started");
  assert.deepEqual(await press(page, 3), ["Write 1", "Write 2", "Crash"]);
  await page.reload();
  await visit.started();
  await button(page, "Restart").and(page.locator("[data-key=step]")).waitFor();
  assert.deepEqual(await press(page), ["Restart", "Crash again"]);
  await page.getByRole("heading", { name: "What happened" }).waitFor();
});

test("a cured storm is not told as a storm", async (t) => {
  const visit = await lab.visit(t, { path: "?tab=settings#rpc/above-the-boundary", calm: true });
  const { page } = visit;
  await set(page, "Requests per client per second", "5");
  assert.match(await story(page), /Settings changed\..*Requests per client per second: 5\./);
  assert.doesNotMatch(await story(page), /receives only 30|Is it safe|prediction/);
  assert.ok((await press(page)).length <= 3);
  for (const reloaded of [false, true]) {
    if (reloaded) await page.reload();
    await page.getByRole("heading", { name: "What happened" }).waitFor();
    await page.getByText("Setup, steps, variants and sources").click();
    assert.match(
      await story(page),
      /Settings changed[\s\S]*recovered at 1\d\.000 s[\s\S]*after the slowdown\sThe expected result did not come/,
    );
    assert.doesNotMatch(await story(page), /120 per second|sustains itself/);
  }
  await visit.assertAccessible();
});

test("the retry budget is shown and typed in whole tokens", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=settings#rpc/above-the-boundary", calm: true });
  assert.equal(await page.locator("#setting-budget_timeout_mtok").inputValue(), "14");
  assert.match(await page.locator("#about-budget_capacity_mtok").innerText(), /Try 100 tokens/);
  await set(page, "Retry budget", "100");
  assert.match(await story(page), /Retry budget: 100 tokens/);
  const { settings } = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan());
  assert.equal(settings.findLast(({ name }) => name === "budget_capacity_mtok").value, 100_000);
});

test("a finished lesson stays finished when a setting of the second run prevents a step", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=settings#store/one-partition", calm: true });
  await press(page);
  await call(page, "look", "focusOn", "second");
  const quorum = page.locator("#setting-r");
  await quorum.fill("3");
  await quorum.press("Enter");
  await page.locator(".steps li.missed").first().waitFor({ state: "attached" });
  await page.getByRole("heading", { name: "What happened" }).waitFor();
  assert.match(await story(page), /Settings changed\..*: 3 \(AP\)\./);
  assert.doesNotMatch(await page.locator("netsplit-story").textContent(), /AP stayed available/);
});

test("a switch that delays a finished lesson's end by a moment does not play far past it", async (t) => {
  const { page } = await lab.visit(t, { path: "#region/writer-fails", calm: true });
  await press(page);
  await page
    .locator("netsplit-switches")
    .getByText(/^0\ss$/)
    .click();
  await page.locator(".before-now", { hasText: /Now · .*(\b0\ss|lose nothing).*No write lost/ }).waitFor();
  const { at_us } = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor());
  assert.ok(at_us < 50_000_000, `${at_us}`);
});

test("earlier runs are in one menu, which names their settings", async (t) => {
  const visit = await lab.visit(t, { path: "?tab=settings#rpc/metastable", calm: true });
  const { page } = visit;
  for (const rate of ["5", "7.5", "10"]) await set(page, "Requests per client per second", rate);
  await page.getByRole("button", { name: /^Details/ }).click();
  await page.setViewportSize(sizes.phone);
  await drawn(page);
  assert.deepEqual(await misplaced(page), []);
  await pressInTimeBar(page, /^Back to/);
  assert.deepEqual(await page.getByRole("menuitem").allInnerTexts(), [
    "the run with Requests per client per second: 7.5",
    "the run with Requests per client per second: 5",
    "Retries after a short stall",
  ]);
  await visit.assertAccessible();
  await page.getByRole("menuitem").last().click();
  await page.locator(".question", { hasText: "A server stalls for three seconds." }).waitFor({ state: "attached" });
});

test("free play opens with its nodes started, also after a change of settings", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=settings#raft", calm: true });
  await set(page, "Clients", "3");
  assert.equal((await nodeCounts(page)).running, 8);
  for (const system of ["clock", "lock", "rpc", "router", "store", "region", "commit", "bus", "raft"]) {
    await go(page, `#${system}`);
    await settled(page);
    assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.run.system.id), system);
    const { running, not_started } = await nodeCounts(page);
    assert.ok(running > 0 && not_started === 0, system);
  }
  // Only a challenge or an embed has this button.
  await go(page, "#raft/challenge-lost-entry");
  await opens(page, "raft/challenge-lost-entry");
  await call(page, "time", "seekEvent", 0);
  await pressAction(page, "Crash…");
  await page.locator(".caption-text", { hasText: "No node has started yet. Play" }).waitFor();
});

test("a refused request stays in its form, with the reason", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft", calm: true });
  await call(page, "actions", "act", { crash: 5 });
  await pressAction(page, "Send a request…");
  const form = page.getByRole("dialog");
  await form.getByLabel("Key").fill("y");
  await button(form, "Send").click();
  assert.equal(await form.getByRole("alert").innerText(), "The client has crashed. Restart it first.");
  await form.getByLabel("From").selectOption({ label: "client 2" });
  await button(form, "Send").click();
  await page.locator(".caption-text", { hasText: "put y 1001" }).waitFor();
  await form.waitFor({ state: "detached" });
});

test("an old sentence carries its time", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft", calm: true });
  await call(page, "time", "seekTime", 2_000_000);
  await call(page, "actions", "act", { crash: 6 });
  assert.match(await caption(page), /^You crash client 2/);
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  await button(page, "Play").click();
  await page.locator(".caption-text", { hasText: /^At 2\.000\ss: You crash client\s2/ }).waitFor();
});
