import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";

const lab = laboratory();

const layer = (page) => page.getByRole("dialog");

/** Opens the catalog with a short list of results. */
async function openCatalog(t, locale = "en-US") {
  const { page } = await lab.visit(t, { path: "#scenarios?search=pacelc", calm: true, locale });
  await layer(page).locator(".card").first().waitFor();
  return page;
}

/**
 * Types each query, and returns the ids of the scenarios found for each, in order. The catalog lists them at once, and a frame
 * between two queries would only spend time on the cards' pictures.
 */
const searchAll = (page, queries) =>
  layer(page)
    .getByRole("searchbox")
    .evaluate((input, queries) => {
      const results = [];
      for (const query of queries) {
        input.value = query;
        input.dispatchEvent(new Event("input", { bubbles: true }));
        const links = [...input.closest("dialog").querySelectorAll(".cards > :not(.text-card) a")];
        results.push(links.map((link) => link.getAttribute("href").split("#")[1]));
      }
      return results;
    }, queries);

const search = async (page, query) => (await searchAll(page, [query]))[0];

test("the dialog lists the best result first, in both languages", async (t) => {
  assert.equal((await search(await openCatalog(t), "split vote"))[0], "raft/split-vote");
  assert.equal((await search(await openCatalog(t, "de-DE"), "Idempotenz"))[0], "rpc/reply-lost");
});

test("a word with one typo finds what the right word finds, and the heading names that word", async (t) => {
  const page = await openCatalog(t);
  const [right, ...mistyped] = await searchAll(page, ["partition", "partiton", "partittion", "partision", "parittion"]);
  assert.ok(right.length > 0);
  for (const found of mistyped) assert.deepEqual(found, right);
  await layer(page).getByRole("heading", { name: 'Results for "partition"' }).waitFor();
  assert.deepEqual(await searchAll(page, ["prtiton", "rafd", "shardng"]), [[], [], []]);
  await layer(page).getByText("The lab does not cover sharding.").waitFor();
});

test("a search finds an interview question by its words, and all of them by their topic", async (t) => {
  const page = await openCatalog(t);
  await search(page, "DynamoDB table");
  await layer(page).getByRole("heading", { name: "Interview questions" }).waitFor();
  await layer(page).getByText("write to one DynamoDB table").click();
  await layer(page).getByRole("heading", { name: "A strong answer" }).waitFor();

  const link = layer(page).getByRole("link", { name: "Practice with the interview questions" });
  assert.equal(await link.count(), 0);
  for (const query of ["system design", "interview questions"]) {
    await search(page, query);
    await link.waitFor();
    assert.equal(await layer(page).getByText("does not cover").count(), 0, query);
  }
  await link.click();
  await layer(page).getByRole("heading", { name: "Red flags" }).waitFor();
  assert.match(page.url(), /#scenarios\?section=interview$/);
});

test("a topic that the lab lacks is named, even if some scenario has its words", async (t) => {
  const pages = {};
  for (const [locale, query, sentence] of [
    ["en-US", "database sharding", "The lab does not cover sharding."],
    // PBFT has a commit and three phases.
    ["en-US", "three phase commit", "The lab does not cover three-phase commit."],
    ["en-US", "xylophone", "it has nothing on sharding"],
    ["de-DE", "Konsistentes Hashing", "Das Labor behandelt konsistentes Hashing nicht."],
    ["de-DE", "hash ring", "Das Labor behandelt konsistentes Hashing nicht."],
  ]) {
    const page = (pages[locale] ??= await openCatalog(t, locale));
    assert.deepEqual(await search(page, query), [], query);
    await layer(page).getByText(sentence).waitFor();
  }
});

test("searching for the label of a filter finds at least what that filter finds", async (t) => {
  const page = await openCatalog(t);
  const filters = layer(page).getByRole("combobox");
  assert.equal(await filters.count(), 0, "no filter stands before the results");
  await layer(page).getByRole("button", { name: "Filter" }).click();
  assert.equal(await filters.count(), 7);
  // All in one task, because the lists in between are long.
  const lists = await filters.evaluateAll((selects) => {
    const dialog = selects[0].closest("dialog");
    const input = dialog.querySelector("[type=search]");
    const enter = (field, value) => {
      field.value = value;
      field.dispatchEvent(new Event(field === input ? "input" : "change", { bubbles: true }));
      return [...dialog.querySelectorAll(".card a")].map((link) => link.getAttribute("href").split("#")[1]);
    };
    return selects.flatMap((select) =>
      [...select.options].slice(1, 4).map(({ value, text: label }) => {
        enter(select, value);
        const filtered = enter(input, "");
        enter(input, label);
        return { label, filtered, found: enter(select, "") };
      }),
    );
  });
  for (const { label, filtered, found } of lists) {
    assert.ok(filtered.length > 0, label);
    assert.deepEqual(
      filtered.filter((id) => !found.includes(id)),
      [],
      label,
    );
  }
});

test("the results include definitions and the manual, and name a word that nothing has", async (t) => {
  const visit = await lab.visit(t, { path: "#scenarios?search=fencing+token+xylophone", calm: true });
  const results = layer(visit.page);
  await results.getByText('Nothing was found for "xylophone".').waitFor();
  assert.match(await results.locator(".card").first().innerText(), /^Glossary.*Fencing token/s);
  await results.locator('a[href$="docs/systems/lock.html#leases-and-fencing-tokens"]').waitFor();
  await visit.assertAccessible();
});

test("a weak match says that it is one, in both languages", async (t) => {
  for (const [locale, sentence] of [
    ["en-US", "No close match was found."],
    ["de-DE", "Es gibt keinen genauen Treffer."],
  ]) {
    const page = await openCatalog(t, locale);
    assert.equal(await layer(page).getByText(sentence).count(), 0);
    await search(page, "how to scale a web server");
    await layer(page).getByText(sentence).waitFor();
  }
});

test("the search loads on first use, tries again after a failure, and works without the manual", async (t) => {
  const { page } = await lab.visit(t, { path: "#scenarios", calm: true });
  const portal = (route) => route.fulfill({ body: "Sign in to the network" });
  await page.route("**/docs/search.json", portal);
  await page.route("**/data/search/en.json", portal);
  await search(page, "split");
  await layer(page).getByText("could not be loaded").waitFor();
  await page.unroute("**/data/search/en.json");
  await search(page, "split vote");
  await layer(page)
    .getByRole("link", { name: /^A split vote/ })
    .waitFor();
});
