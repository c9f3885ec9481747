// The engine inside the lab: in the package, the page and the explorer's workers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { search } from "../../support/explorer.mjs";
import { laboratory } from "../../support/harness.mjs";
import { headless, inPackage, inPage } from "../../support/headless.mjs";
import { GOSSIP, RUNAWAYS, typeAndRun } from "../../support/programs.mjs";

const netsplit = await headless();
const lab = laboratory();
const visit = (t, prepare) => lab.visit(t, { path: "#own/broadcast", calm: true, prepare });

test("the page and the package halt the same node in the same way, and then give the same run", async (t) => {
  const { page } = await visit(t, async (page) => {
    const session = await page.context().newCDPSession(page);
    await session.send("Emulation.setTimezoneOverride", { timezoneId: "America/Lima" });
  });
  // One of each kind, and all that also use the host's stack.
  for (const [kind, statement] of RUNAWAYS.filter(([kind], n) => kind === "stack" || kind !== RUNAWAYS[n - 1]?.[0])) {
    const code = `if (node.id === "n1") { ${statement} }`;
    const result = await inPage(page, code, 1000);
    assert.deepEqual(result, await inPackage(code, 1000), statement);
    assert.deepEqual(
      result.errors.map((error) => error.kind),
      [kind],
      statement,
    );
  }
  const code = `${GOSSIP} node.on("x", () => {}); node.send("n0", { type: "x", at: Date(), x: Math.tan(Math.random()) ** 0.3 });`;
  const result = await inPage(page, code, 5e6);
  assert.deepEqual(result, { ...(await inPackage(code, 5e6)), errors: [] });
  assert.notEqual(result.fingerprint, (await inPackage(code.replace("0.3", "0.4"), 5e6)).fingerprint);
});

test("odd values and spoiled built-in functions never stop the lab", async () => {
  for (const code of [
    String.raw`const a = "\ud800\0"; console.log(a); node.on(a, () => {}); node.send("n0", { type: a }); node.show(() => ({ a }));`,
    'let a = []; for (let n = 0; n < 500; n++) a = [a]; node.save(a); node.send("c1", { type: "a", a }); node.show(() => ({ a }));',
    'JSON.stringify = () => "]"; node.save(1);',
    "Object.prototype.toJSON = () => { throw 1 }; null.a;",
    "String.prototype.slice = () => { for (;;); };",
    "[".repeat(30_000),
  ])
    assert.ok((await inPackage(code, 1e6)).fingerprint, code);
});

test("an engine that throws halts the nodes, and without an engine a run waits", async (t) => {
  t.after(netsplit.loadEngine);
  netsplit.setEngine({ accepts: () => true, start: () => assert.fail() });
  assert.equal((await inPackage("", 1000)).errors[0].kind, "thrown");
  netsplit.setEngine(null);
  assert.ok(netsplit.Lab.open({ scenario: "own/broadcast" }).value.program().waits);
});

test("Run works after a failed download of the engine, and after a trap", async (t) => {
  const opened = await lab.visit(t, { calm: true });
  const { page } = opened;
  opened.expectComplaint(/quickjs|panicForTest/);
  assert.deepEqual(
    opened.requests.filter((url) => /quickjs|engine|workbench-/.test(url)),
    [],
  );
  await page.route(/quickjs/, (route) => route.abort());
  await page.evaluate(() => (location.hash = "#own/broadcast"));
  await page.locator("[data-key=run]").click();
  await page.getByText("engine could not be loaded").first().waitFor();
  await page.unroute(/quickjs/);
  await typeAndRun(page);

  await assert.rejects(
    page.evaluate(async () =>
      (await import(new URL(document.querySelector("netsplit-lab").app.wasm.instance.path, location.href).href)).panicForTest(),
    ),
  );
  await page.getByRole("button", { name: "Start over" }).click();
  await opened.started();
  assert.deepEqual(await inPage(page, GOSSIP, 1e6), await inPackage(GOSSIP, 1e6));
});

test("the explorer's workers run the code", async (t) => {
  const { page } = await visit(t);
  await typeAndRun(page);
  const { failure, finding, workers } = await search(page, { method: "guided" });
  assert.ok(finding && workers > 0, failure);
});
