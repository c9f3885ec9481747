// The interview questions in the catalog. Their figures are checked against the runs in Rust.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";

const lab = laboratory();
const SECTION = "#scenarios?section=interview";

const questions = (page) => page.locator(".interview-question");
const opened = (page, id) => page.waitForFunction((id) => document.querySelector("netsplit-lab").app.run.scenario?.id === id, id);

async function enter(page) {
  await page.getByRole("button", { name: "Course", exact: true }).click();
  await page.getByRole("link", { name: "Interview questions" }).click();
  await questions(page).first().waitFor();
}

test("the keyboard unfolds an answer, then its follow-up, and opens the experiment", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await enter(page);
  assert.equal(await page.locator(".interview").getByRole("heading", { level: 4 }).count(), 4);
  assert.equal(await questions(page).count(), 16);
  const answer = page.getByText("While a partition lasts");
  const followUp = page.getByText("The choice is made per operation");
  assert.equal(await answer.isVisible(), false);

  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await answer.waitFor();
  assert.match(await questions(page).first().innerText(), /Often said: Pick two.*\s+In fact: Nobody picks partitions/);
  assert.equal(await followUp.isVisible(), false);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await followUp.waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await opened(page, "store/one-partition");
  await page.getByRole("dialog").waitFor({ state: "detached" });

  // The reader returns to the same question.
  await enter(page);
  await answer.waitFor();
  assert.equal(await page.locator(".interview-question[open]").count(), 1);
});

test("every question links to its own experiment", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: SECTION });
  await questions(page).first().waitFor();
  const links = await questions(page).evaluateAll((all) => all.map((each) => each.querySelector("a")?.hash.slice(1)));
  const scenarios = await page.evaluate(() => {
    const groups = document.querySelector("netsplit-lab").app.wasm.tools.interview();
    return groups.flatMap(({ questions }) => questions.map(({ scenario }) => scenario));
  });
  assert.deepEqual(links, scenarios);
  await questions(page).last().locator("summary").first().click();
  await page.getByRole("link", { name: "Run the experiment" }).click();
  await opened(page, scenarios.at(-1));
});

test("all answers fit a phone, in German", async (t) => {
  const { page } = await lab.visit(t, { calm: true, path: SECTION, locale: "de-DE", size: sizes.phone });
  await page.getByRole("heading", { name: "Warnsignale" }).waitFor();
  for (const summary of await page.locator(".interview summary").all()) await summary.click();
  await page.getByText("Sie übernehmen den Betrieb").waitFor();
  assert.equal(await page.getByRole("link", { name: "Experiment starten" }).count(), 16);
  assert.equal(await page.getByRole("dialog").evaluate((dialog) => dialog.scrollWidth - dialog.clientWidth), 0);
});

test("Back from an experiment returns to its unfolded question, then to the course and the previous run", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await enter(page);
  await questions(page).first().locator("summary").first().click();
  await page.getByRole("link", { name: "Run the experiment" }).click();
  await opened(page, "store/one-partition");
  await page.goBack();
  assert.ok(page.url().endsWith(SECTION), page.url());
  await page.getByText("While a partition lasts").waitFor();
  await page.goBack();
  await page.getByRole("link", { name: "Interview questions" }).waitFor();
  await page.goBack();
  await opened(page, "raft/leader-crash");
});
