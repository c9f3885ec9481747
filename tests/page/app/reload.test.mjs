import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../support/harness.mjs";
import { drawn } from "../support/reading.mjs";

const lab = laboratory();

/** @param page what of the run should outlive a reload */
const run = (page) =>
  page.evaluate(() => {
    const { lab } = document.querySelector("netsplit-lab").app;
    return { event: lab.cursor().event, fingerprint: lab.fingerprint(), branches: lab.branches() };
  });

test("a reload keeps the tree of branches: their names, forks and ends", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  const { page } = visit;
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    app.actions.act({ crash: 0 });
    await app.time.seekTime(1_500_000);
    app.actions.fork();
    app.actions.act({ crash: 1 });
    app.actions.renameBranch(app.lab.cursor().branch, "two are down");
    await app.time.seekTime(1_200_000);
    app.actions.fork();
    app.actions.renameBranch(app.lab.cursor().branch, "nothing more");
    await app.time.seekTime(2_000_000);
  });
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  const before = await run(page);
  assert.equal(before.branches.length, 3);
  await page.reload();
  await visit.started();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.lab.branches().length === 3);
  await page.getByText("two are down").first().waitFor();
  assert.deepEqual(await run(page), before);
});

test("branches wait while the reader plays, and outlive a second reload meanwhile", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  const { page } = visit;
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    await app.time.seekTime(1_500_000);
    await app.time.seekTime(1_200_000);
    app.actions.act({ crash: 1 });
  });
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  let sendParts;
  const isPlaying = new Promise((done) => (sendParts = done));
  await page.route(/restore-branches/, (route) => isPlaying.then(() => route.continue()));
  await page.reload();
  await page.locator("html[data-lab=ready]").waitFor();
  await page.evaluate(() => {
    const { time } = document.querySelector("netsplit-lab").app;
    time.setSpeed(1);
    time.play();
  });
  sendParts();
  await page.waitForFunction(() =>
    performance.getEntriesByType("resource").some(({ name }) => name.includes("restore-branches")),
  );
  await drawn(page);
  assert.ok(await page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing));
  assert.equal((await run(page)).branches.length, 1);
  await page.reload();
  await visit.started();
  await page.waitForFunction(() => document.querySelector("netsplit-lab").app.lab.branches().length === 2);
});

test("a branch that is made before the stored ones are back replaces none of them in a second reload", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  const { page } = visit;
  const crashAt = (at_us, node) =>
    page.evaluate(
      async ([at_us, crash]) => {
        const { app } = document.querySelector("netsplit-lab");
        await app.time.seekTime(at_us + 100_000);
        await app.time.seekTime(at_us);
        app.actions.act({ crash });
      },
      [at_us, node],
    );
  await crashAt(1_400_000, 1);
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  let sendParts;
  const hasReloaded = new Promise((done) => (sendParts = done));
  await page.route(/restore-branches/, (route) => hasReloaded.then(() => route.continue()).catch(() => {}));
  await page.reload();
  await page.locator("html[data-lab=ready]").waitFor();
  const hash = await page.evaluate(() => location.hash);
  await crashAt(1_200_000, 2);
  await page.waitForFunction((old) => location.hash !== old, hash);
  await page.reload();
  sendParts();
  await visit.started();
  await page.waitForFunction(() => !document.querySelector("netsplit-lab").app.run.awaitsBranches);
  const actions = (await run(page)).branches.map(({ interventions, current }) => [interventions.map((it) => it.at_us), current]);
  assert.deepEqual(actions, [
    [[], false],
    [[1_400_000], false],
    [[1_200_000], true],
  ]);
});

test("branches that an earlier release stored without their places grow from the original", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  const { page } = visit;
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    app.actions.act({ crash: 0 });
    await app.time.seekTime(1_500_000);
    await app.time.seekTime(1_200_000);
    app.actions.act({ crash: 1 });
  });
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  const outline = ({ branches, ...rest }) => [rest, branches.map(({ name, parent, current }) => [name, parent, current])];
  const before = outline(await run(page));
  await page.addInitScript(() => {
    const left = JSON.parse(sessionStorage.getItem("netsplit.left"));
    sessionStorage.setItem("netsplit.left", JSON.stringify({ ...left, branches: left.branches.map((each) => each.slice(0, 3)) }));
  });
  await page.reload();
  await visit.started();
  await page.locator(".branches .branch").nth(1).waitFor();
  assert.deepEqual(outline(await run(page)), before);
});

test("a reload finds a run in which nothing was done where it stood; its address opens it anew", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  const { page } = visit;
  const opening = await run(page);
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(3_000_000));
  const before = await run(page);
  await page.reload();
  await visit.started();
  assert.deepEqual(await run(page), before);
  await page.goto("about:blank");
  await page.goto(`${lab.url}#raft/leader-crash`);
  await visit.started();
  assert.deepEqual(await run(page), opening);
});

test("whoever looks an event up finds the way back, and is told that acting there starts a branch", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/leader-crash?tab=events", calm: true });
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    await app.time.seekTime(2_000_000);
    app.look.openPanel("events");
  });
  const before = await run(page);
  await page.locator("netsplit-events li > button").filter({ hasText: "leader" }).first().click();
  await page.getByText("Any action here starts a new branch.").waitFor();
  assert.notEqual((await run(page)).event, before.event);
  await page.setViewportSize(sizes.phone);
  const text = await page.locator(".caption-text").boundingBox();
  assert.ok(text && text.width > sizes.phone.width / 2, `on phones the sentence keeps its width, not ${text?.width} pixels`);
  await page.setViewportSize(sizes.desktop);
  await page.getByRole("button", { name: "Back to 2" }).click();
  await page.waitForFunction((event) => document.querySelector("netsplit-lab").app.lab.cursor().event === event, before.event);
  assert.equal(await page.getByText("Any action here starts a new branch.").count(), 0);
});

for (const path of ["#raft/play", "#raft/leader-crash"])
  test(`a reload keeps the flags after the cursor, and a repair drops them: ${path}`, async (t) => {
    const visit = await lab.visit(t, { path, calm: true });
    const { page } = visit;
    await page.evaluate(async () => {
      const { time, actions } = document.querySelector("netsplit-lab").app;
      await time.seekTime(3_000_000);
      actions.act({ crash: 1 });
      await time.seekTime(4_000_000);
      actions.act({ crash: 3 });
      await time.seekTime(5_000_000);
      await time.seekTime(3_500_000);
    });
    await page.waitForFunction(() => location.hash.startsWith("#v1."));
    const before = await run(page);
    await page.reload();
    await visit.started();
    await page.waitForFunction(() => {
      const { at_us, end_us } = document.querySelector("netsplit-lab").app.lab.cursor();
      return at_us === 3_500_000 && end_us === 5_000_000;
    });
    await page.getByRole("slider", { name: "Crash S4" }).waitFor();
    assert.deepEqual(await run(page), before);
    const actions = await page.evaluate(() => {
      const { lab, actions } = document.querySelector("netsplit-lab").app;
      actions.press("repair");
      return lab.plan().interventions.filter(({ action }) => "crash" in action).length;
    });
    assert.equal(actions, 1);
  });
