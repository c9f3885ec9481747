import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "./harness.mjs";

const lab = laboratory();
const calm = { calm: true };

const layer = (page) => page.getByRole("dialog", { name: "Scenarios" });
const cards = (page) => layer(page).locator(".card");

/** @returns the ids of the scenarios found, in order */
async function search(page, text) {
  await layer(page).getByRole("searchbox").fill(text);
  return cards(page)
    .locator("a")
    .evaluateAll((links) => links.map((link) => link.getAttribute("href")?.split("#")[1] ?? ""));
}

test("search finds the phrases that people type, best matches first, regardless of case and hyphens", async (t) => {
  const { page } = await lab.visit(t, { path: "#scenarios", ...calm });
  await cards(page).first().waitFor();
  const all = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.catalogue);
  const systems = {
    raft: ["split brain", "network partition", "two leaders", "beginner"],
    lock: ["fencing", "thundering herd"],
    rpc: ["exactly once", "idempotent", "dead letter queue", "backoff", "overload", "retry storm"],
    router: ["outage"],
  };
  for (const [system, phrases] of Object.entries(systems)) {
    for (const phrase of phrases) {
      const found = await search(page, phrase);
      assert.ok(found.some((id) => id.startsWith(system)) && found.length < all.length, `${phrase}: ${found}`);
      const best = all.filter(({ title, keywords }) =>
        [title, ...keywords].some((text) => text.toLowerCase().replaceAll("-", " ").includes(phrase)),
      );
      assert.deepEqual(
        found.slice(0, best.length),
        best.map(({ id }) => id),
        phrase,
      );
      assert.deepEqual(await search(page, phrase.toUpperCase().replaceAll(" ", "-")), found, phrase);
    }
  }
});

test("searching for the label of a filter finds at least what that filter finds", async (t) => {
  const { page } = await lab.visit(t, { path: "#scenarios", ...calm });
  await cards(page).first().waitFor();
  const filters = await layer(page).getByRole("combobox").all();
  assert.equal(filters.length, 5);
  for (const filter of filters) {
    for (const label of (await filter.locator("option").allTextContents()).slice(1, 7)) {
      await filter.selectOption({ label });
      const filtered = await search(page, "");
      await filter.selectOption("");
      for (const text of label === "network partitions" ? ["partition", "network partition"] : [label]) {
        const found = await search(page, text);
        assert.deepEqual(
          filtered.filter((id) => !found.includes(id)),
          [],
          text,
        );
      }
    }
  }
});
