// The search for a failure, in the tab Properties.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "./harness.mjs";
import { caption, go } from "./reading.mjs";

const lab = laboratory();
const calm = { calm: true };

/** @param page what the search says */
const told = (page) => page.locator("netsplit-properties [role=status]");

test("with a broken rule the search finds a run in which a property falls, opens it there, and keeps the run before", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=properties#raft/leader-crash", ...calm });
  // From where `tests/sessions/failures.rs` searches, too.
  await page.evaluate(async () => {
    const { app } = document.querySelector("netsplit-lab");
    app.runs.openBeside({ plan: { ...app.lab.plan(), mutants: ["no_self_vote"] } });
    await app.time.seekTime(1_204_000);
  });
  await page.getByRole("button", { name: "Search for a failure from here" }).click();
  await told(page)
    .getByText(/^Found in run [\d,]+: violation at .*: .*\. Your previous timeline is saved\.$/)
    .waitFor();
  assert.match(await caption(page), /is violated at/);
  await page.locator("netsplit-properties li.violated").first().waitFor();

  // What it does not need is left out, in a branch of its own.
  await page.locator("netsplit-caption").getByRole("button", { name: "Shortest run" }).click();
  await page
    .locator(".caption-text", {
      hasText: /\d+ of \d+ changes (is|are) enough: |No single change can be left out|without any changes/,
    })
    .waitFor();
  await page.locator("netsplit-caption").getByRole("button", { name: "Show evidence" }).waitFor();
});

test("a search ends with its run", async (t) => {
  const { page } = await lab.visit(t, { ...calm, path: "#raft/leader-crash" });
  await page.evaluate(() => document.querySelector("netsplit-lab").app.look.openPanel("properties"));
  await page.getByRole("button", { name: "Search for a failure from here" }).click();
  await told(page).filter({ hasText: "so far" }).waitFor();
  await go(page, "#raft/minority-partition");
  await page.getByRole("button", { name: "Search for a failure from here" }).waitFor();
  assert.equal(await told(page).innerText(), "");
});

test("a search can be stopped, goes on where it was, and says that it is no proof", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=properties#raft/first-election", ...calm });
  await page.getByRole("button", { name: "Search for a failure from here" }).click();
  await told(page)
    .getByText(/^[1-9][\d,]* runs, [\d,]+ events so far\.$/)
    .waitFor();
  await page.getByRole("button", { name: "Stop the search" }).click();
  const longer = page.getByRole("button", { name: "Keep searching" });
  await longer.waitFor();
  const text = await told(page).locator("p").first().innerText();
  assert.match(text, /^No violation in [\d,]+ runs, [\d,]+ events\. This is not a proof\.$/);
  const runs = Number(/in ([\d,]+)/.exec(text)?.[1]?.replaceAll(",", ""));
  await longer.click();
  await page.waitForFunction(
    (runs) =>
      Number(
        /([\d,]+) runs/
          .exec(document.querySelector("netsplit-properties [role=status]")?.textContent ?? "")?.[1]
          ?.replaceAll(",", ""),
      ) > runs,
    runs,
  );
});

test("of a run in which a property has fallen by itself no shorter one is offered; a search is for the fall of another", async (t) => {
  const { page } = await lab.visit(t, { path: "?tab=properties#raft/even-majority", ...calm });
  await page.getByLabel("Speed").selectOption({ label: "real time" });
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.locator("netsplit-caption").getByRole("button", { name: "Show evidence" }).waitFor();
  assert.equal(await page.getByRole("button", { name: "Shortest run" }).count(), 0);
  await page.getByRole("button", { name: "Search for another failure from here" }).click();
  await told(page)
    .getByText(/^[1-9][\d,]* runs, [\d,]+ events so far\.$/)
    .waitFor();
  await page.getByRole("button", { name: "Stop the search" }).click();
  await told(page)
    .getByText(/^No other violation in [\d,]+ runs, [\d,]+ events\. This is not a proof\.$/)
    .waitFor();
});
