// Two different systems side by side.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { misplaced } from "../../support/layout.mjs";

const lab = laboratory();
const raft = { calm: true, path: "?tab=settings#raft/leader-crash" };

const button = (within, name) => within.getByRole("button", { name, exact: true });
const results = (page, run) => page.getByRole("group", { name: `Results of ${run}` });
const figure = (page, run, id) => results(page, run).locator(`[data-figure=${id}] dd`);
const seek = (page, us) => page.evaluate((us) => document.querySelector("netsplit-lab").app.time.seekTime(us), us);
const plan = (page) => page.evaluate(() => document.querySelector("netsplit-lab").app.lab.plan());
const inDetails = (page, run) => button(page.getByRole("group", { name: "Run shown in Details" }), run).click();
const tab = (page, name) => page.getByRole("tab", { name, exact: true });

async function pairWith(page, title, name = title) {
  await button(page.locator("netsplit-settings"), "Side by side…").click();
  await page.getByRole("menuitem", { name: title, exact: true }).click();
  await page.locator("netsplit-titles .run-name", { hasText: name }).waitFor();
}

test("Multi-Paxos runs beside Raft, with its own settings and its cost per decision", async (t) => {
  const { page } = await lab.visit(t, raft);
  await pairWith(page, "Multi-Paxos");
  await seek(page, 3e6);
  for (const run of ["Raft", "Multi-Paxos"]) {
    await figure(page, run, "decision-time").filter({ hasText: /ms/ }).waitFor();
    const [own, all] = await Promise.all(["messages", "all-messages"].map((id) => figure(page, run, id).innerText()));
    assert.ok(Number(own) >= 4 && Number(all) > Number(own), `${run}: ${own}, ${all}`);
  }
  await page.locator("#setting-pre_vote").waitFor();
  await inDetails(page, "Multi-Paxos");
  await page.locator("#setting-mode").waitFor();
  assert.equal(await page.locator("#setting-pre_vote").count(), 0);
  assert.equal((await plan(page)).second.system, "paxos");

  await button(page, "Remove the second run").click();
  await page.locator("#setting-pre_vote").waitFor();
  assert.equal((await plan(page)).second, undefined);
});

test("a Multi-Paxos run offers Raft, and no mode that cannot take its requests", async (t) => {
  const { page } = await lab.visit(t, raft);
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    const { lab } = await app.wasm.withTools(app.lab);
    const { system, settings } = lab.partners().find(({ title }) => title === "Multi-Paxos").second;
    app.runs.openBeside({ plan: { ...app.lab.plan(), behaviour: "latest", system, settings } });
  });
  await button(page.locator("netsplit-settings"), "Side by side…").click();
  const offers = await page.getByRole("menuitem").allInnerTexts();
  assert.ok(offers[0] === "Raft" && !offers.some((offer) => offer.includes("Paxos")), offers.join());
  await page.getByRole("menuitem", { name: "Raft" }).click();
  await results(page, "Raft").waitFor();
});

test("a pair has the views and the kinds of messages of both systems", async (t) => {
  const { page } = await lab.visit(t, raft);
  await pairWith(page, "CP store", "CP");
  await tab(page, "Replicas").click();
  const kinds = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.system().messages);
  await tab(page, "Faults").click();
  await page.locator("summary", { hasText: "Links" }).click();
  const choice = page.getByRole("combobox", { name: "Applies to" });
  for (const { name, number } of [kinds[0], kinds.at(-1)])
    assert.equal(await choice.locator(`option[value="kind:${number}"]`).textContent(), name);
  assert.ok(kinds.at(-1).number >= 128);

  await tab(page, "Settings").click();
  await button(page, "Remove the second run").click();
  await tab(page, "Replicas").waitFor({ state: "detached" });
  assert.equal(await tab(page, "Cluster").getAttribute("aria-selected"), "true");
});

test("two systems fit on a phone", async (t) => {
  const { page } = await lab.visit(t, { ...raft, size: sizes.phone, touch: true });
  await pairWith(page, "Multi-Paxos");
  await page.evaluate(() => document.querySelector("netsplit-lab").app.look.openPanel(null));
  await seek(page, 3e6);
  await page
    .locator(".run-figures b", { hasText: /\d\smessages, .*per decision/ })
    .nth(1)
    .waitFor();
  assert.deepEqual(await misplaced(page, { touch: true }), []);
  await button(page, "All results").tap();
  await figure(page, "Multi-Paxos", "messages").filter({ hasText: /\d/ }).waitFor();
  assert.deepEqual(await misplaced(page, { touch: true }), []);
});
