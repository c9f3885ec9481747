import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";
import { caption, drawn } from "../support/reading.mjs";

const lab = laboratory();

/** @param code chooses a language by keyboard */
async function choose(page, display, code) {
  await page.getByRole("button", { name: display, exact: true }).focus();
  await page.keyboard.press("Enter");
  await page.locator("dialog select").focus();
  await page.keyboard.press(code === "de" ? "d" : "e");
  await page.locator(`:root[lang=${code}]`).waitFor({ state: "attached" });
  await drawn(page);
}

/** The event list once it is complete. It is read over several frames, during which its status shows the progress. */
async function events(page) {
  await drawn(page);
  await page.waitForFunction(
    () => document.querySelector("netsplit-events li button") && document.querySelector(".event-status p").textContent === "",
  );
  return page.locator("netsplit-events li").allInnerTexts();
}

test("the page becomes German by keyboard, with the run as it is, and English again", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/acknowledged-write", calm: true });
  const { page } = visit;
  await visit.loaded();
  assert.deepEqual(
    visit.requests.filter((url) => url.includes("/data/words/")),
    [],
    "English loads nothing",
  );
  await page.keyboard.press("d");
  await page.getByRole("tab", { name: "Events" }).click();
  const [before, english] = [await events(page), await caption(page)];
  assert.match(english, /term|log|entry|request/);

  await choose(page, "Display", "de");
  await page.getByRole("heading", { name: "Darstellung" }).waitFor();
  assert(await page.evaluate(() => document.activeElement?.matches("dialog select")), "the focus stays on the choice");
  await page.keyboard.press("Escape");
  await page.getByRole("tab", { name: "Ereignisse" }).waitFor();
  const after = await events(page);
  assert.equal(after.length, before.length, "the same run");
  assert.match(after.join("\n"), /stimmt|Leader von Term|Anfrage/);
  assert.notEqual(await caption(page), english);
  assert.match(await page.locator("netsplit-story").innerText(), /Der Leader stürzt ab/);
  assert.match(await page.locator("netsplit-time .now").innerText(), /^\d+,\d{3} s$/);
  assert.match((await page.locator("netsplit-stage [role=option]").allInnerTexts()).join("\n"), /committet bis/);
  assert.equal(await page.getByRole("region", { name: "Zeit" }).count(), 1);
  assert.match(page.url(), /[?&]lang=de\b/);
  assert.equal(visit.requests.filter((url) => url.includes("/data/words/")).length, 1, "a language is one file");
  await page.getByRole("button", { name: "Kurs" }).click();
  await page.getByRole("link", { name: "Alle Szenarien" }).click();
  await page.getByRole("link", { name: /So funktioniert Raft/ }).waitFor();
  await page.keyboard.press("Escape");
  // Leaving the catalogue goes back in the history; a reload before that has happened is cut short.
  await page.waitForFunction(() => !location.hash.startsWith("#scenarios"));

  await page.reload();
  await visit.started();
  assert.equal(await page.getAttribute(":root", "lang"), "de");
  await page.getByRole("button", { name: "Darstellung" }).waitFor();

  await choose(page, "Darstellung", "en");
  await page.getByRole("heading", { name: "Display" }).waitFor();
  await page.keyboard.press("Escape");
  await page.locator("netsplit-story", { hasText: "The leader crashes" }).waitFor();
  assert.match(page.url(), /[?&]lang=en\b/);
});

test("a browser that prefers German opens in German, and an address that says English in English", async (t) => {
  const german = await lab.visit(t, { path: "#raft/acknowledged-write", locale: "de-CH" });
  assert.equal(await german.page.getAttribute(":root", "lang"), "de");
  assert.equal(await german.page.title(), "Absturz nach einem Schreibzugriff - Netsplit");
  const english = await lab.visit(t, { locale: "de-CH", path: "?lang=en#raft/acknowledged-write" });
  assert.equal(await english.page.getAttribute(":root", "lang"), "en");
});

test("a saved run is renamed in the new language", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.goto(`${lab.url}#raft`);
  await page.getByText("Back to Crash the leader").waitFor();
  await choose(page, "Display", "de");
  await page.locator(".kept", { hasText: "Der Leader stürzt ab" }).waitFor();
});

test("another language does not reduce a press to its last action", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/acknowledged-write", calm: true });
  await page.locator("netsplit-lab").evaluate(async ({ app }) => {
    app.actions.press({ step: 0 });
    app.time.pause();
  });
  await choose(page, "Display", "de");
  assert.match(await caption(page), /S1 ist abgestürzt/);
});
