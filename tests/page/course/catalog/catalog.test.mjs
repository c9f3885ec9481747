import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";
import { cursor } from "../../support/reading.mjs";

const lab = laboratory();
const calm = { calm: true };

const layer = (page) => page.getByRole("dialog", { name: "Course" });
const cards = (page) => layer(page).locator(".card");
const status = (page) => layer(page).getByRole("status").first();
const row = (page, { name }) => layer(page).locator(".track", { has: page.getByRole("heading", { name }) });
const focused = (locator) => locator.and(locator.page().locator(":focus")).waitFor();

/** The ids of the scenarios that the links lead to. */
const idsOf = (links) => links.evaluateAll((all) => all.map((link) => link.getAttribute("href")?.split("#")[1] ?? ""));

/** Opens the catalog with some scenarios finished. */
async function catalog(t, { finished = [], ...options } = {}) {
  const prepare = (page) =>
    page.addInitScript((ids) => {
      if (sessionStorage.getItem("prepared")) return;
      sessionStorage.setItem("prepared", "1");
      for (const id of ids) localStorage.setItem(`netsplit.finished.${id}`, "1");
    }, finished);
  const visit = await lab.visit(t, { path: "#scenarios", prepare, ...calm, ...options });
  const { page } = visit;
  if (!page.url().includes("#scenarios")) await page.getByRole("button", { name: "Course" }).click();
  await cards(page).first().waitFor();
  const { course, all } = await page.evaluate(() => {
    const { course, catalogue } = document.querySelector("netsplit-lab").app.wasm;
    return { course, all: catalogue.filter(({ id }) => !course.unlisted.includes(id)) };
  });
  return { visit, page, course, all, card: (id) => all.find((card) => card.id === id) };
}

test("the course lists its tracks, and unfolds the open scenario's track, one at a time", async (t) => {
  const { page, course } = await catalog(t, { path: "#rpc/no-jitter" });
  assert.deepEqual(
    (await layer(page).getByRole("heading", { level: 3 }).allInnerTexts()).map((text) => text.replace(/\s+/g, " ").trim()),
    course.tracks.map(({ name }, n) => `${n + 1} ${name}`),
  );
  const lessons = course.tracks.flatMap((track) => (track.id === "code" ? [] : track.lessons));
  assert.equal(await status(page).innerText(), `${lessons.length} lessons and 12 coding exercises.`);
  const shows = async ({ lessons, challenge }) =>
    assert.deepEqual(await idsOf(cards(page).getByRole("link")), challenge ? [...lessons, challenge] : lessons);
  await shows(course.tracks.find(({ id }) => id === "rpc"));
  for (const track of course.tracks) {
    const toggle = row(page, track).getByRole("heading").getByRole("button");
    await toggle.press("Enter");
    await focused(toggle);
    await shows(track);
    assert.equal(await layer(page).getByRole("button", { expanded: true }).count(), 1);
    assert.deepEqual(await layer(page).locator(".card-action").allInnerTexts(), ["Start"]);
  }
});

test("the run keeps its place when Escape or Back closes the catalog, also from a section", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/split-vote", ...calm });
  const before = (await cursor(page)).text;
  const fromSection = async () => {
    await layer(page).getByRole("link", { name: "All scenarios" }).click();
    await page.keyboard.press("Escape");
  };
  for (const close of [() => page.keyboard.press("Escape"), () => page.goBack(), fromSection]) {
    await page.getByRole("button", { name: "Course" }).click();
    await cards(page).first().waitFor();
    assert.match(page.url(), /#scenarios$/);
    await close();
    await page.waitForURL(/#raft\/split-vote$/);
    await page.locator("dialog").waitFor({ state: "detached" });
    assert.equal((await cursor(page)).text, before);
  }
});

test("progress shows in words and marks, and Continue opens the next unfinished lesson", async (t) => {
  const finished = ["raft/how-it-works", "raft/even-majority", "lock/how-it-works"];
  const { page, course, card } = await catalog(t, { finished });
  const [raft, locks] = ["agree", "lock"].map((id) => course.tracks.find((track) => track.id === id));
  assert.match(await status(page).innerText(), /You have finished 3 of \d+ lessons\.$/);
  assert.equal(await row(page, raft).locator(".track-count").innerText(), `2 of ${raft.lessons.length}`);
  assert.equal(await row(page, raft).locator(".track-dots .finished").count(), 2);
  const [first, second] = (await cards(page).allInnerTexts()).map((text) => text.replaceAll("\u00a0", " "));
  const { takeaway, question } = card(raft.lessons[0]);
  assert.ok(first.includes(takeaway) && first.includes("Finished") && !first.includes(question), first);
  assert.ok(second.includes(card(raft.lessons[1]).question) && second.includes("Continue"), second);
  assert.equal(await layer(page).locator(".card-action").count(), 1);

  await layer(page)
    .getByRole("link", { name: `Continue: ${locks.name}` })
    .click();
  await page.waitForURL(new RegExp(`#${locks.lessons[1]}$`));
});

test("the addresses of the former tour open the course without a notice", async (t) => {
  for (const query of ["shelf=start", "track=tour"]) {
    const { page, course } = await catalog(t, { path: `#scenarios?${query}` });
    assert.equal(await layer(page).locator(".track").count(), course.tracks.length);
    assert.equal(await layer(page).getByRole("status").filter({ hasText: /\S/ }).count(), 1);
  }
});

test("a finished track offers a review, and clearing the progress can be undone", async (t) => {
  const { course } = await catalog(t);
  const track = course.tracks.at(-1);
  const { page } = await catalog(t, { finished: [...track.lessons, track.challenge ?? ""] });
  const review = layer(page).getByRole("link", { name: `Review: ${track.name}` });
  const start = layer(page).getByRole("link", { name: `Start: ${track.name}` });
  assert.deepEqual(await idsOf(review), [track.lessons[0]]);
  const before = await status(page).innerText();

  await layer(page).getByRole("button", { name: "Clear progress" }).press("Enter");
  await start.waitFor();
  assert.equal(await layer(page).locator(".finished").count(), 0);
  await focused(layer(page).getByRole("button", { name: "Undo" }));
  await page.keyboard.press("Enter");
  await review.waitFor();
  await page.reload();
  await review.waitFor();
  assert.equal(await status(page).innerText(), before);
});

test("a lesson's variants are listed below it", async (t) => {
  for (const size of [{ width: 1440, height: 900 }, sizes.phone]) {
    const { page, all } = await catalog(t, { size });
    const variants = all.filter(({ parent }) => parent === "raft/acknowledged-write").map(({ id }) => id);
    const toggle = layer(page).getByRole("button", { name: `${variants.length} variants: Crash the leader after a write` });
    await toggle.click();
    const list = layer(page).getByRole("list", { name: 'Variants of "Crash the leader after a write"' });
    assert.deepEqual(await idsOf(list.getByRole("link")), variants);
    const [lesson, below] = [await cards(page).nth(1).boundingBox(), await layer(page).locator(".track-variants").boundingBox()];
    const gap = below.y - lesson.y - lesson.height;
    assert.ok(gap > 0 && gap < 16, `${gap} px`);
    await toggle.click();
    await list.waitFor({ state: "detached" });
  }
});

test("a section takes the focus, and its link or Back returns to its entrance", async (t) => {
  const { page } = await catalog(t);
  for (const name of ["Interview questions", "Real incidents", "All scenarios"]) {
    for (const back of [() => layer(page).getByRole("link", { name: "Back to the course" }).click(), () => page.goBack()]) {
      await layer(page).getByRole("link", { name }).press("Enter");
      await focused(layer(page).getByRole("heading", { name, level: 3 }));
      assert.match(page.url(), /#scenarios\?section=\w+$/);
      await back();
      await focused(layer(page).getByRole("link", { name }));
      assert.match(page.url(), /#scenarios$/);
    }
  }
});

test("Real incidents lists the incidents", async (t) => {
  const { page, all } = await catalog(t, { path: "#scenarios?section=incidents" });
  const incidents = all.filter(({ kind }) => kind === "incident").map(({ id }) => id);
  assert.deepEqual((await idsOf(cards(page).getByRole("link"))).sort(), incidents.sort());
});

test("All scenarios lists each scenario once, variants after their lesson, and marks the finished ones", async (t) => {
  const finished = ["raft/leader-crash", "raft/split-vote"];
  const { page, course, all, card } = await catalog(t, { path: "#scenarios?section=all", finished });
  const links = layer(page).locator(".card a, .variant-list a");
  const ids = await idsOf(links);
  assert.deepEqual([...ids].sort(), all.map(({ id }) => id).sort());
  assert.deepEqual(
    ids.filter((id) => card(id).lesson !== null),
    course.tracks.flatMap(({ lessons }) => lessons),
  );
  for (const [n, id] of ids.entries()) {
    const { parent } = card(id);
    if (parent) assert.ok(ids[n - 1] === parent || card(ids[n - 1]).parent === parent, id);
  }
  // The earlier opening is not listed, and counts for today's.
  assert.deepEqual(await idsOf(links.filter({ hasText: /Finished\s*(·|$)/ })).then((ids) => ids.sort()), [
    "raft/acknowledged-write",
    "raft/split-vote",
  ]);

  // No text can break inside a quantity, a numbered name or an equation.
  const texts = (await layer(page).locator(".card-text, .card strong, .variant-list strong").allTextContents()).join("\n");
  for (const pattern of [/\d\sm?s\b/g, /client\s\d/gi, /\s=\s/g]) {
    const found = texts.match(pattern) ?? [];
    assert.ok(found.length > 0 && !found.join("").includes(" "), `${pattern}: ${found}`);
  }

  // The filter sorts each system's properties by name.
  const options = page.locator("optgroup[label=Raft] option");
  await options.nth(2).waitFor({ state: "attached" });
  const names = await options.allTextContents();
  assert.deepEqual(
    names,
    [...names].sort((a, b) => a.localeCompare(b)),
  );
});

test("addresses of shelves and filters list their scenarios without a notice", async (t) => {
  const { page, course, all } = await catalog(t);
  const where = (test) => all.filter(test).map(({ id }) => id);
  for (const [query, ids] of [
    ["shelf=break", where(({ mutants }) => mutants.length > 0)],
    ...course.tracks.map(({ id }) => [`shelf=${id}`, where(({ track }) => track === id)]),
    ["level=first&system=lock&shelf=lock", where(({ level, system }) => level === "first" && system === "lock")],
    ["kind=lesson&track=order", course.tracks.find(({ id }) => id === "order").lessons],
  ]) {
    await page.evaluate(
      (hash) =>
        new Promise((shown) => {
          addEventListener("hashchange", () => shown(null), { once: true });
          location.hash = hash;
        }),
      `#scenarios?${query}`,
    );
    assert.deepEqual((await idsOf(cards(page).getByRole("link"))).sort(), [...ids].sort(), query);
    assert.deepEqual(await layer(page).getByRole("status").allInnerTexts(), [`${ids.length} scenarios`], query);
  }
});

test("every card gets its picture, without a request", async (t) => {
  const { page, visit } = await catalog(t, { path: "#scenarios?level=first" });
  await visit.loaded();
  assert.doesNotMatch(visit.requests.join(), /data\/pictures/);
  const requests = visit.requests.length;
  const pictures = layer(page).locator(".card img");
  assert.equal(await pictures.count(), await layer(page).locator(".card:not(.challenge-card)").count());
  await page.waitForFunction(() => {
    const empty = [...document.querySelectorAll(".card img")].find((image) => image.naturalWidth === 0);
    empty?.scrollIntoView();
    return !empty;
  });
  assert.deepEqual(visit.requests.slice(requests), []);
});

test("only a finished card names the violated property, and it keeps its illustration", async (t) => {
  const finished = ["raft/even-majority"];
  const { page } = await catalog(t, { path: "#scenarios?property=election-safety", finished });
  const links = cards(page).getByRole("link");
  assert.ok((await links.count()) > 2);
  assert.deepEqual(await idsOf(links.filter({ hasText: /Violates: .*Election Safety/ })), finished);
  assert.deepEqual(await idsOf(links.filter({ hasText: "Finished", has: page.locator("img.card-picture") })), finished);
});

test("search and filters are kept in the address, and say what they leave", async (t) => {
  const visit = await lab.visit(t, { path: "#scenarios?outcome=falls&property=election-safety", ...calm });
  const { page } = visit;
  await cards(page).first().waitFor();
  const cardTexts = await cards(page).allInnerTexts();
  const all = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.catalogue);
  const violating = all.filter((card) => card.falls.includes("election-safety")).map(({ id }) => id);
  assert.deepEqual((await idsOf(cards(page).getByRole("link"))).sort(), violating.sort());
  assert.equal(await layer(page).getByRole("status").first().innerText(), `${cardTexts.length} scenarios`);
  await layer(page).getByRole("searchbox").fill("half the votes");
  await cards(page).nth(1).waitFor({ state: "detached" });
  assert.match(await cards(page).innerText(), /^Four servers split in half/);
  assert.match(page.url(), /property=election-safety&search=half\+the\+votes$/);
  await page.reload();
  await visit.started();
  await cards(page).first().waitFor();
  assert.equal(await cards(page).count(), 1);
  assert.equal(await layer(page).getByLabel("Failed check").inputValue(), "election-safety");

  await layer(page).getByRole("searchbox").fill("byzantine");
  await layer(page).getByText('No scenario matches "byzantine", check fails and Election Safety.', { exact: true }).waitFor();
  await layer(page).getByRole("button", { name: "Clear the filter" }).click();
  assert.match(page.url(), /#scenarios$/);
  await layer(page).getByRole("heading", { name: "Consensus with Raft" }).waitFor();
  assert.ok(
    await layer(page)
      .getByRole("searchbox")
      .evaluate((input) => input === document.activeElement),
  );
});

test("typing replaces the course with results that name their kind and track", async (t) => {
  const { page, course } = await catalog(t);
  const searchbox = layer(page).getByRole("searchbox");
  await searchbox.fill("fencing");
  const { name } = course.tracks.find(({ id }) => id === "lock");
  await cards(page).filter({ hasText: "A paused client without fencing tokens" }).getByText(`Lesson 4 · ${name}`).waitFor();
  await cards(page).getByText(`Variant · ${name}`).first().waitFor();
  await searchbox.fill("zzzz");
  await layer(page)
    .getByText(/^No scenario matches "zzzz"\. \S/)
    .waitFor();
  await layer(page).getByRole("button", { name: "Clear the search" }).click();
  await row(page, { name }).waitFor();
  await focused(searchbox);
});

test("a card opens its scenario, and Back leads through its section to the run that was there before", async (t) => {
  const { page } = await lab.visit(t, { path: "#raft/split-vote", ...calm });
  for (const section of [null, "All scenarios"]) {
    await page.getByRole("button", { name: "Course" }).click();
    if (section) await layer(page).getByRole("link", { name: section }).click();
    await layer(page)
      .getByRole("link", { name: /^Cut off the minority/ })
      .click();
    await page.locator(".crumb", { hasText: "Cut off the minority" }).waitFor();
    await layer(page).waitFor({ state: "detached" });
    assert.match(page.url(), /#raft\/minority-partition$/);
    await page.goBack();
    if (section) {
      await layer(page).getByRole("heading", { name: section }).waitFor();
      await page.goBack();
      await page.goBack();
    }
    await page.locator(".crumb", { hasText: "A split vote" }).waitFor();
    assert.equal(await layer(page).count(), 0);
  }
});

test("on a phone the filters are one tap away, and their button counts the active ones", async (t) => {
  const { page } = await catalog(t, { path: "#scenarios?section=all", size: sizes.phone, touch: true });
  const outcome = layer(page).getByLabel("Outcome");
  assert.equal(await outcome.isVisible(), false);
  await layer(page).getByRole("button", { name: "Filter", exact: true }).tap();
  await outcome.selectOption("falls");
  await layer(page).getByRole("button", { name: "Filter: 1 active" }).tap();
  assert.equal(await outcome.isVisible(), false);
});

test("no track overflows the window or a card, in English or German", async (t) => {
  for (const lang of ["en", "de"]) {
    const { page } = await lab.visit(t, { path: `?lang=${lang}#scenarios`, ...calm });
    await page.locator(".track").first().waitFor();
    for (const width of [320, 768, 1280, 1920]) {
      await page.setViewportSize({ width, height: 900 });
      const overflowing = await page.locator(".track h3 button").evaluateAll((toggles) =>
        toggles.flatMap((toggle) => {
          toggle.click();
          return [...document.querySelectorAll("dialog.layer, .track-row, .card, .entrance")]
            .filter((part) => part.scrollWidth > part.clientWidth)
            .map((part) => `${toggle.innerText}: ${part.className}`);
        }),
      );
      assert.deepEqual(overflowing, [], `${lang}, ${width} px`);
    }
  }
});

test("whoever has chosen a scenario with the keyboard goes on at its question", async (t) => {
  const { page } = await lab.visit(t, calm);
  await page.getByRole("button", { name: "Course" }).press("Enter");
  await cards(page).getByText("Cut off the minority").first().waitFor();
  await layer(page).locator(".card a", { hasText: "Cut off the minority" }).first().press("Enter");
  await page.waitForFunction(
    () =>
      document.activeElement?.matches("netsplit-story h2") &&
      document.activeElement.textContent?.includes("Which side can still write?"),
  );
});
