import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "./harness.mjs";
import { cursor } from "./reading.mjs";

const lab = laboratory();
const calm = { calm: true };

const layer = (page) => page.getByRole("dialog", { name: "Scenarios" });
const cards = (page) => layer(page).locator(".card");

test("shelves by what one wants; the whole card is one link; the run keeps its place", async (t) => {
  const { page } = await lab.visit(t, calm);
  const before = (await cursor(page)).text;
  await page.getByRole("button", { name: "Scenarios" }).click();
  await cards(page).first().waitFor();
  assert.match(page.url(), /#scenarios$/);
  assert.deepEqual(await layer(page).getByRole("heading", { level: 3 }).allInnerTexts(), [
    "Start here",
    "Start with an empty cluster",
    "Consensus",
    "Time and ordering",
    "Locks and leases",
    "Requests and retries",
    "Route users to regions",
    "Replicated stores",
    "Keep data in many regions",
    "Paxos and two-phase commit",
    "Byzantine faults",
    "Events, queues and sagas",
    "Break a rule",
  ]);
  const first = layer(page).locator("section").first().locator(".card a").first();
  assert.match(await first.innerText(), /^Crash the leader\s+The leader crashes.*\s+Raft, 5 min, beginner/);
  for (const shelf of await layer(page).locator("section").all()) assert.ok((await shelf.locator(".card").count()) <= 6);
  // Of the broken rules one sees a variety: each lets another property fall.
  const broken = await layer(page)
    .locator("section", { has: page.getByRole("heading", { name: "Break a rule" }) })
    .locator("a")
    .evaluateAll((links) => {
      const { app } = document.querySelector("netsplit-lab");
      return links.map((link) => app.wasm.catalogue.find(({ id }) => link.getAttribute("href")?.endsWith(id))?.falls[0]);
    });
  assert.equal(new Set(broken.filter(Boolean)).size, 6);
  await page.keyboard.press("Escape");
  await layer(page).waitFor({ state: "detached" });
  await page.waitForFunction(() => !location.hash.startsWith("#scenarios"));
  assert.equal((await cursor(page)).text, before);

  await page.getByRole("button", { name: "Scenarios" }).click();
  await layer(page).waitFor();
  await page.goBack();
  await layer(page).waitFor({ state: "detached" });
  assert.equal((await cursor(page)).text, before);
});

test("six cards on a shelf stand in whole rows, however wide the window is", async (t) => {
  const { page } = await lab.visit(t, { path: "#scenarios", ...calm });
  await cards(page).first().waitFor();
  const shelf = layer(page).locator("section", { has: page.getByRole("heading", { name: "Break a rule" }) });
  for (const [width, columns] of [
    [1920, 6],
    [1440, 3],
    [768, 2],
    [360, 1],
  ]) {
    await page.setViewportSize({ width, height: 900 });
    const lefts = await shelf
      .locator(".card")
      .evaluateAll((all) => all.map((card) => Math.round(card.getBoundingClientRect().left)));
    assert.equal(lefts.length, 6);
    assert.equal(new Set(lefts).size, columns, `${width} wide`);
  }
});

test("every card has its picture, in the colours of the page", async (t) => {
  for (const theme of ["light", "dark"]) {
    const visit = await lab.visit(t, { path: "#scenarios?shelf=break", theme, ...calm });
    const { page } = visit;
    await cards(page).first().waitFor();
    const pictures = layer(page).locator(".card img");
    assert.equal(await pictures.count(), await cards(page).count());
    await pictures.evaluateAll((all) => {
      for (const picture of all) picture.loading = "eager";
    });
    await page.waitForFunction(() => [...document.images].every((image) => image.complete && image.naturalWidth > 0));
    assert.ok(visit.requests.some((url) => url.endsWith(`.${theme}.svg`)));
  }
});

test("a host without pictures shows cards of text", async (t) => {
  const visit = await lab.visit(t, calm);
  const { page } = visit;
  visit.expectComplaint(/pictures|Failed to load/);
  await page.route("**/data/pictures/**", (route) => route.fulfill({ status: 404, body: "" }));
  await page.getByRole("button", { name: "Scenarios" }).click();
  await cards(page).first().waitFor();
  await page.waitForFunction(() => document.querySelectorAll(".card img").length === 0);
  assert.ok((await cards(page).count()) > 3);
});

test("search and filters are kept in the address, and say what they leave", async (t) => {
  const visit = await lab.visit(t, { path: "#scenarios?outcome=falls&property=election-safety", ...calm });
  const { page } = visit;
  await cards(page).first().waitFor();
  const falls = await cards(page).allInnerTexts();
  assert.ok(falls.length > 1 && falls.every((text) => /Violates: .*Election Safety/.test(text)), falls.join("\n"));
  assert.equal(await layer(page).getByRole("status").first().innerText(), `${falls.length} scenarios`);
  await layer(page).getByRole("searchbox").fill("half the votes");
  await cards(page).nth(1).waitFor({ state: "detached" });
  assert.match(await cards(page).innerText(), /^Two leaders, each with half the votes/);
  assert.match(page.url(), /search=half\+the\+votes&/);
  await page.reload();
  await visit.started();
  await cards(page).first().waitFor();
  assert.equal(await cards(page).count(), 1);
  assert.equal(await layer(page).getByLabel("Violated property").inputValue(), "election-safety");

  await layer(page).getByRole("searchbox").fill("byzantine");
  await layer(page).getByText('No scenario matches "byzantine", Election Safety and property violated.').waitFor();
  await layer(page).getByRole("button", { name: "Clear the filter" }).click();
  assert.match(page.url(), /#scenarios$/);
  await layer(page).getByRole("heading", { name: "Start here" }).waitFor();
  assert.ok(
    await layer(page)
      .getByRole("searchbox")
      .evaluate((input) => input === document.activeElement),
  );
});

test("a card opens its scenario, and Back leads to the run that was there before", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/split-vote", ...calm });
  await page.getByRole("button", { name: "Scenarios" }).click();
  await layer(page)
    .getByRole("link", { name: /^Cut off the minority/ })
    .first()
    .click();
  await page.locator(".crumb", { hasText: "Cut off the minority" }).waitFor();
  await layer(page).waitFor({ state: "detached" });
  assert.match(page.url(), /#raft\/minority-partition$/);
  await page.goBack();
  await page.locator(".crumb", { hasText: "A split vote" }).waitFor();
  assert.equal(await layer(page).count(), 0);
});

test("on a telephone the first scenario is in view, and the filters are one tap away", async (t) => {
  const { page } = await lab.visit(t, { path: "#scenarios", size: sizes.phone, touch: true, ...calm });
  await cards(page).first().waitFor();
  // The first scenario and the way to one's own files are there at once; filters are one tap away, which says how many are on.
  for (const first of [layer(page).getByRole("button", { name: "Open a file…" }), cards(page).first()])
    assert.ok(((await first.boundingBox())?.y ?? Infinity) < sizes.phone.height / 2);
  const outcome = layer(page).getByLabel("Outcome");
  assert.equal(await outcome.isVisible(), false);
  await layer(page).getByRole("button", { name: "Filter", exact: true }).tap();
  await outcome.selectOption("falls");
  await layer(page).getByRole("button", { name: "Filter: 1 active" }).tap();
  assert.equal(await outcome.isVisible(), false);
});

test("whoever has chosen a scenario with the keyboard goes on at its question", async (t) => {
  const { page } = await lab.visit(t, calm);
  await page.getByRole("button", { name: "Scenarios" }).press("Enter");
  await cards(page).getByText("Cut off the minority").first().waitFor();
  await layer(page).locator(".card a", { hasText: "Cut off the minority" }).first().press("Enter");
  await page.waitForFunction(
    () =>
      document.activeElement?.matches("netsplit-story h2") &&
      document.activeElement.textContent?.includes("Which side can still write?"),
  );
});
