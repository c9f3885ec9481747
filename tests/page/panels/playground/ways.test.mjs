// The ways into the playgrounds: the header, the catalog and its search, and a lesson's ending.
import assert from "node:assert/strict";
import { test } from "node:test";
import { playToNext } from "../../support/course.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { opens } from "../../support/reading.mjs";

const lab = laboratory();

const button = (page, name) => page.getByRole("button", { name, exact: true });

test("the header's systems are one Tab stop, keep their place, and open a playground that plays", async (t) => {
  const { page } = await lab.visit(t, { path: "", size: sizes.laptop });
  const row = page.getByRole("toolbar", { name: "Systems" });
  assert.deepEqual(await row.getByRole("link").allInnerTexts(), ["Raft", "Locks", "Clocks", "Routing"]);
  const place = await row.boundingBox();
  for (const key of ["Tab", "ArrowRight", "Tab"]) await page.keyboard.press(key);
  assert.equal(await page.locator(":focus").innerText(), "Course");
  for (const key of ["Shift+Tab", "Enter"]) await page.keyboard.press(key);
  await opens(page, "lock/play");
  await button(page.locator("netsplit-time"), "Pause").waitFor();
  assert.equal(await row.locator("[aria-current]:focus").innerText(), "Locks");
  assert.deepEqual(await row.boundingBox(), place);

  await button(page, "More systems").click();
  assert.equal(await page.getByRole("menuitem").count(), 8);
  await page.getByRole("menuitem", { name: "Paxos" }).click();
  await page.locator(".crumb", { hasText: "Playground / Paxos" }).waitFor();
});

test("a phone has one menu in a header of one row, and reduced motion opens a playground paused", async (t) => {
  const { page } = await lab.visit(t, { path: "?lang=de#raft/play", size: { width: 320, height: 640 }, touch: true, calm: true });
  assert.ok((await page.locator("netsplit-header").boundingBox()).height < 50);
  await button(page, "Raft").tap();
  assert.equal(await page.getByRole("menuitem").count(), 12);
  await page.getByRole("menuitem", { name: "Uhren" }).tap();
  await opens(page, "clock/play");
  await page.locator(":root[data-settled]").waitFor();
  await button(page, "Abspielen").waitFor();
});

test("the catalog begins with the playgrounds, and its search finds them in both languages", async (t) => {
  const visit = await lab.visit(t, { path: "?lang=de#scenarios", calm: true });
  const { page } = visit;
  const links = page.getByRole("toolbar", { name: "Spielwiesen" }).getByRole("link");
  await links.nth(11).waitFor();
  await visit.assertAccessible();
  const found = async (query) => {
    await page.getByRole("searchbox").fill(query);
    await page.getByText(/^\d+ Ergebnis/).waitFor();
    return links.allInnerTexts();
  };
  for (const query of ["playground", "playgrund", "free play", "sandbox", "Spielwiese", "freies Spiel"]) {
    assert.equal((await found(query)).length, 12, query);
    assert.equal(await page.locator(".nothing-found").count(), 0, query);
  }
  assert.deepEqual(await found("raft split vote"), []);
  assert.deepEqual(await found("Uhr"), ["Uhren"]);
  assert.deepEqual(await found("router sandbox"), ["Routing"]);
  await links.click();
  await opens(page, "router/play");
  await page.locator("#play-heading:focus").waitFor({ state: "attached" });
});

test("a lesson's ending leads to its system's playground", async (t) => {
  const { page } = await lab.visit(t, { path: "#lock/pause-unfenced", calm: true });
  await playToNext(page);
  await page.getByRole("link", { name: "Open the playground: Locks" }).click();
  await opens(page, "lock/play");
});
