// Where the explorer runs: in workers, or in slices where they cannot start.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ENDLESS, outcome, SMALL, search, start } from "../../support/explorer.mjs";
import { laboratory } from "../../support/harness.mjs";
import { go, until } from "../../support/reading.mjs";

const lab = laboratory();

const CPUS = 3;
const WORKER = /explorer-worker/;
const CANDIDATES = { method: "guided", goal: "?", condition: "2 servers with role = candidate", varies: false };

function visit(t, prepare, path = "#raft") {
  return lab.visit(t, {
    path,
    calm: true,
    async prepare(page) {
      await page.addInitScript((value) => Object.defineProperty(navigator, "hardwareConcurrency", { value }), CPUS);
      await prepare?.(page);
    },
  });
}

const workersAre = (page, n) =>
  until(
    page,
    () => page.workers().length,
    (count) => count === n,
  );
const call = (page, method) =>
  page.evaluate((method) => document.querySelector("netsplit-lab").app.explorer.search[method](), method);
const statesAbove = (page, n) =>
  page.waitForFunction((n) => document.querySelector("netsplit-lab").app.explorer.search.progress.states > n, n);

/** The ways in which a browser or a host keeps workers from starting. */
const OBSTACLES = {
  "no Worker": (page) => page.addInitScript(() => Reflect.deleteProperty(window, "Worker")),
  "a missing script": (page) => page.route(WORKER, (route) => route.fulfill({ status: 404 })),
  "a host's policy": (page) =>
    page.route(lab.url, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, headers: { ...response.headers(), "content-security-policy": "worker-src 'none'" } });
    }),
};

test("a search uses a worker for each CPU, loads no second wasm, and ends its workers", async (t) => {
  const { page, requests } = await visit(t);
  const started = [];
  page.on("worker", (worker) => started.push(worker.url()));
  const { state, workers, covered } = await search(page, SMALL);
  assert.deepEqual([state, workers, covered.end, covered.complete_depth], ["ended", CPUS, "depth", SMALL.depth]);
  await workersAre(page, 0);
  assert.ok(started.length > 0 && started.every((url) => url.startsWith(`${lab.url}lab/explorer-worker-`)), started.join());
  assert.equal(requests.filter((url) => /netsplit(\.js|_bg\.wasm)/.test(url)).length, 2);

  // This search is over at its start.
  assert.deepEqual((await search(page, { ...SMALL, depth: 1 })).covered.levels, [1]);
});

test("where workers cannot start, slices give the same results", async (t) => {
  const both = async (page) => [await search(page, SMALL), await search(page, CANDIDATES)];
  const expected = await both((await visit(t)).page);
  assert.ok(expected[1].finding.steps.length > 0);
  for (const [name, obstacle] of Object.entries(OBSTACLES)) {
    await t.test(name, async (t) => {
      const blocked = await visit(t, obstacle);
      blocked.expectComplaint(/worker/);
      assert.deepEqual(
        await both(blocked.page),
        expected.map((each) => ({ ...each, workers: 0 })),
      );
    });
  }
});

test("the panel says when a search has no workers", async (t) => {
  const { page } = await visit(t, undefined, "?tab=properties#raft");
  const remark = page.getByText("Workers cannot start here");
  await page.locator("netsplit-explorer summary").click();
  await start(page, ENDLESS);
  await page.getByRole("button", { name: "Stop the search" }).waitFor();
  assert.equal(await remark.count(), 0);
  await page.evaluate(() => Reflect.deleteProperty(window, "Worker"));
  await start(page, ENDLESS);
  await remark.waitFor();
});

test("stopping ends the workers at once, and so does another run", async (t) => {
  const { page } = await visit(t);
  await start(page, ENDLESS);
  await workersAre(page, CPUS);
  await statesAbove(page, 1);
  await call(page, "stop");
  const stopped = await outcome(page);
  assert.deepEqual([stopped.state, stopped.covered.end], ["stopped", null]);
  await workersAre(page, 0);
  assert.deepEqual(await outcome(page), stopped);

  await call(page, "resume");
  await statesAbove(page, stopped.covered.states);
  await workersAre(page, CPUS);
  await go(page, "#lock");
  await workersAre(page, 0);
});

test("a search that loses its workers to a stop goes on in slices, with the same result", async (t) => {
  const { page } = await visit(t);
  const { covered } = await search(page, SMALL);
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    let tasks = 0;
    // The stop comes while tasks are out.
    Worker.prototype.postMessage = function (message, transfer) {
      postMessage.call(this, message, transfer);
      if (transfer && ++tasks === 5) queueMicrotask(() => document.querySelector("netsplit-lab").app.explorer.search.stop());
    };
  });
  assert.equal((await search(page, SMALL)).state, "stopped");
  await page.evaluate(() => Reflect.deleteProperty(window, "Worker"));
  await call(page, "resume");
  assert.deepEqual(await outcome(page), { state: "ended", failure: null, finding: null, workers: 0, covered });
});

test("a trap in a worker ends the search with a message, and the lab goes on", async (t) => {
  const trapping = await visit(t);
  const { page } = trapping;
  trapping.expectComplaint(/out of luck/);
  await start(page, ENDLESS);
  await workersAre(page, CPUS);
  await statesAbove(page, 100);
  // The wasm asks for the time in every slice.
  await page.workers()[0].evaluate(() => {
    performance.now = () => {
      throw new WebAssembly.RuntimeError("out of luck");
    };
  });
  const { state, failure } = await outcome(page);
  assert.equal(state, "failed");
  assert.match(failure, /^The search stopped after an error: .*out of luck/);
  await workersAre(page, 0);
  assert.equal((await search(page, SMALL)).state, "ended");
});

test("a trap in the page ends the workers", async (t) => {
  const { page } = await visit(t);
  await start(page, ENDLESS);
  await workersAre(page, CPUS);
  await page
    .evaluate(async () =>
      (await import(new URL(document.querySelector("netsplit-lab").app.wasm.instance.path, location.href).href)).panicForTest(),
    )
    .catch(() => {});
  await page.locator("netsplit-failure dl").waitFor();
  await workersAre(page, 0);
});

test("an embed searches in workers", async (t) => {
  const embed = await lab.visit(t, { path: "embed.html#raft/leader-crash", calm: true, started: false });
  await embed.page.getByRole("button", { name: "Play" }).click();
  await embed.started();
  const { state, workers } = await search(embed.page, { ...SMALL, depth: 3 });
  assert.ok(state === "ended" && workers > 0);
});
