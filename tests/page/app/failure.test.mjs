import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { cursor, cursorWhere, opens, pressUnderMore } from "../support/reading.mjs";

const lab = laboratory();

/** The glue of every instance but the first. */
const LATER_GLUE = /netsplit\.js|\.js\?again/;

/** @param page makes the next step end as a trap in wasm does */
const trapOnStep = (page) =>
  page.evaluate(async () => {
    const { Lab } = await import(new URL(document.querySelector("netsplit-lab").app.wasm.instance.path, location.href).href);
    Lab.prototype.step = () => {
      throw new WebAssembly.RuntimeError("unreachable executed");
    };
  });

/** @param page panics in the wasm, not within a call of the page's */
const panic = (page) =>
  page.evaluate(async () => {
    const { panicForTest } = await import(
      new URL(document.querySelector("netsplit-lab").app.wasm.instance.path, location.href).href
    );
    try {
      panicForTest();
    } catch {
      // The trap.
    }
  });

test("a trap shows where it happened; just before it the same run goes on in a fresh instance", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
  const { event } = await cursor(page);
  await trapOnStep(page);
  await page.keyboard.press("ArrowRight");
  const screen = page.locator("netsplit-failure");
  await screen.waitFor();
  await screen.locator("dl").waitFor();
  const text = await screen.innerText();
  assert.match(text, new RegExp(`The lab stopped at event ${event.toLocaleString("en")}`));
  assert.match(text, /raft\/leader-crash/);
  assert.match(text, /Seed\s+\d+/);
  assert.match((await screen.getByRole("link", { name: "This link" }).getAttribute("href")) ?? "", /^#v1\.[\w-]+$/);

  await page.getByRole("button", { name: "Reopen just before the error" }).click();
  await screen.waitFor({ state: "hidden" });
  await cursorWhere(page, (at) => at.event === event - 1);
  await page.keyboard.press("ArrowRight");
  await cursorWhere(page, (at) => at.event === event);
  await page.locator(".steps li.done").first().waitFor();
});

test("a panic outside of any call of the page's shows the error screen, and keys do no harm", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
  const { event } = await cursor(page);
  await panic(page);
  const screen = page.locator("netsplit-failure");
  await screen.waitFor();
  for (const key of ["ArrowRight", "k", "End", "ControlOrMeta+z", "d"]) await page.keyboard.press(key);
  await screen.locator("dl").waitFor();
  const text = await screen.innerText();
  assert.match(text, new RegExp(`The lab stopped at event ${event.toLocaleString("en")}`));
  assert.match(text, /triggered by panicForTest/);
  assert.match(text, /raft\/leader-crash/);
  assert.match(text, /Seed\s+\d+/);
  assert.equal(await page.locator("netsplit-stage").isVisible(), true, "the last picture stays");
  await page.getByRole("button", { name: "Reopen just before the error" }).click();
  await screen.waitFor({ state: "hidden" });
  await cursorWhere(page, (at) => at.event === event - 1);
  // The second instance may stop as well, and be followed by a third.
  await panic(page);
  await screen.waitFor();
  await page.getByRole("button", { name: "Start over" }).click();
  await screen.waitFor({ state: "hidden" });
  const { event: start } = await cursorWhere(page, (at) => at.event > 0);
  await page.keyboard.press("ArrowRight");
  await cursorWhere(page, (at) => at.event === start + 1);
  await page.locator("button.primary").click();
  await page.locator(".steps li.done").first().waitFor();
});

test("a panic while it plays shows the error screen", async (t) => {
  const { page } = await lab.visit(t);
  await panic(page);
  await page.locator("netsplit-failure").waitFor();
  await page.getByRole("button", { name: "Start over" }).click();
  await page.locator("netsplit-failure").waitFor({ state: "hidden" });
  const { event } = await cursor(page);
  await cursorWhere(page, (at) => at.event > event);
});

test("a trap in a later slice of a promise: the error screen, and whoever waits hears of it", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const ended = await page.evaluate(async () => {
    const { panicForTest } = await import(
      new URL(document.querySelector("netsplit-lab").app.wasm.instance.path, location.href).href
    );
    const { app } = document.querySelector("netsplit-lab");
    const now = performance.now;
    const seek = app.time.seekEvent(500_000).then(
      () => "reached",
      (error) => error.message,
    );
    // The next slice asks for the time from within the wasm.
    performance.now = () => {
      if (!new Error().stack?.includes(app.wasm.instance.path)) return now.call(performance);
      performance.now = now;
      return panicForTest();
    };
    return seek;
  });
  assert.equal(ended, "the lab stopped");
  const screen = page.locator("netsplit-failure");
  await screen.waitFor();
  await page.getByRole("button", { name: "Start over" }).click();
  await screen.waitFor({ state: "hidden" });
  const { event } = await cursorWhere(page, (at) => at.event > 0);
  await page.keyboard.press("ArrowRight");
  await cursorWhere(page, (at) => at.event === event + 1);
});

test("a browser that refuses the wasm says why, and tries again on request", async (t) => {
  const refuseOnce = () => {
    const { compileStreaming } = WebAssembly;
    WebAssembly.compileStreaming = async () => {
      WebAssembly.compileStreaming = compileStreaming;
      throw new WebAssembly.CompileError("invalid opcode");
    };
  };
  const prepare = (page) => page.addInitScript(refuseOnce);
  const visit = await lab.visit(t, {
    calm: true,
    path: "?tab=events&filter=S3",
    started: false,
    prepare,
  });
  const screen = visit.page.locator("netsplit-failure");
  await screen.waitFor();
  assert.match(await screen.innerText(), /This browser cannot run the lab\s+CompileError: invalid opcode/);
  assert.ok(await visit.page.locator(".opening.wide svg").isVisible(), "the picture stays");
  await visit.page.getByRole("button", { name: "Try again" }).click();
  await screen.waitFor({ state: "hidden" });
  await cursorWhere(visit.page, (at) => at.event > 0);
  assert.equal(
    await visit.page.locator("netsplit-events").getByRole("searchbox").inputValue(),
    "S3",
    "it is looked at as the address says",
  );
});

test("starting over keeps a rule that was broken by hand", async (t) => {
  const visit = await lab.visit(t, { calm: true, path: "?tab=algorithm#raft/acknowledged-write" });
  visit.expectComplaint(/panic|unreachable/);
  const { page } = visit;
  const broken = () => page.evaluate(() => document.querySelector("netsplit-lab").app.run.system.broken.map(({ id }) => id));
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    const plan = app.lab.plan();
    app.runs.openBeside({ plan: { ...plan, mutants: ["no_persist_vote"] }, scenario: app.run.scenario.id });
  });
  assert.deepEqual(await broken(), ["no_persist_vote"]);
  await panic(page);
  await page.getByRole("button", { name: "Start over" }).click();
  await page.locator("netsplit-failure").waitFor({ state: "hidden" });
  assert.deepEqual(await broken(), ["no_persist_vote"]);
});

test("if the way back after a crash cannot be loaded, trying again leads there all the same", async (t) => {
  const visit = await lab.visit(t, { calm: true, prepare: (page) => page.route(LATER_GLUE, (route) => route.abort()) });
  visit.expectComplaint(/panic|unreachable|netsplit|again=/);
  const { page } = visit;
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  await panic(page);
  await page.getByRole("button", { name: "Reopen just before the error" }).click();
  const again = page.getByRole("button", { name: "Try again" });
  await again.waitFor();
  await page.unroute(LATER_GLUE);
  await again.click();
  await page.locator("netsplit-failure").waitFor({ state: "hidden" });
  await page.waitForFunction(() =>
    document
      .querySelector("netsplit-lab")
      .app.lab?.branches()
      .some(({ interventions }) => interventions.length === 1),
  );
});

test("after a failed download, another way back tries again and replaces the first", async (t) => {
  const visit = await lab.visit(t, { calm: true, prepare: (page) => page.route(LATER_GLUE, (route) => route.abort()) });
  visit.expectComplaint(/panic|unreachable|netsplit|again=/);
  const { page } = visit;
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.waitForFunction(() => location.hash.startsWith("#v1."));
  await panic(page);
  await page.getByRole("button", { name: "Reopen just before the error" }).click();
  await page.getByRole("button", { name: "Try again" }).waitFor();
  await page.unroute(LATER_GLUE);
  await page.getByRole("button", { name: "Start over" }).click();
  await page.locator("netsplit-failure").waitFor({ state: "hidden" });
  await page.getByRole("button", { name: "Crash the leader" }).waitFor();
  assert.deepEqual(await grown(page), ["original: "]);
});

/** @param page all branches, whatever their order: what they are called and what was done on them */
const grown = (page) =>
  page.evaluate(() => {
    const { app } = document.querySelector("netsplit-lab");
    const branches = app.lab?.branches() ?? [];
    return branches
      .map(({ name, interventions }) => `${name}: ${interventions.map((done) => `${done.text} ${done.at_us}`)}`)
      .sort();
  });

const grownAgain = (page, wanted) =>
  page.waitForFunction((wanted) => {
    const { app } = document.querySelector("netsplit-lab");
    const names = (app.lab?.branches() ?? []).map((branch) => branch.name).sort();
    return JSON.stringify(names) === JSON.stringify(wanted.map((each) => each.slice(0, each.indexOf(": "))).sort());
  }, wanted);

test("what stood beside a run outlives a trap: its other branches, and runs that were left", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    app.actions.act({ crash: 0 });
    await app.time.seekTime(app.lab.cursor().at_us + 300_000);
    await app.time.seekTime(app.lab.cursor().at_us - 100_000);
    app.actions.act({ crash: 1 });
  });
  const before = await grown(page);
  assert.equal(before.length, 2, before.join(" | "));
  await panic(page);
  const screen = page.locator("netsplit-failure");
  await screen.getByText("1 more branch will be restored when you reopen it.").waitFor();
  await page.getByRole("button", { name: "Reopen just before the error" }).click();
  await screen.waitFor({ state: "hidden" });
  await grownAgain(page, before);
  assert.deepEqual(await grown(page), before);

  // The same of a run that was left.
  await page.evaluate(() => void (location.hash = "#raft/split-vote"));
  await opens(page, "raft/split-vote");
  await panic(page);
  await screen.getByText("1 other run is saved too.").waitFor();
  await page.getByRole("button", { name: "Start over" }).click();
  await screen.waitFor({ state: "hidden" });
  await pressUnderMore(page, "Back to…", "Crash the leader");
  await grownAgain(page, before);
  assert.deepEqual(await grown(page), before);
});

test("runs that were left are kept without their memory, and made again when they are wanted", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  const kept = await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    for (let n = 0; n < 5; n++) {
      app.actions.act({ crash: n });
      app.runs.openBeside({ scenario: "raft/leader-crash", seed: String(n + 1) });
    }
    return app.runs.saved.map((run) => run.lab !== null);
  });
  assert.deepEqual(kept, [false, false, false, true, true]);
  await page.getByRole("button", { name: "Back to Crash the leader (seed 4)…" }).click();
  await page.getByRole("menuitem", { name: "Crash the leader (seed 152)" }).click();
  await page.waitForFunction(() => {
    const { app } = document.querySelector("netsplit-lab");
    return app.lab?.branches()[0]?.interventions.length === 1 && app.lab.plan().interventions[0].action.crash === 0;
  });
});
