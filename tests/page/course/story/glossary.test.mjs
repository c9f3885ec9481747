// Terms open their glossary entries, and sources link to their works.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { DIST, laboratory, ROOT, sizes } from "../../support/harness.mjs";
import { headless } from "../../support/headless.mjs";
import { importFromPage } from "../../support/in-node.mjs";
import { boxOf, settled } from "../../support/reading.mjs";

const lab = laboratory();
const { Glossary, addressOf } = await importFromPage(["course/glossary/glossary.ts", "course/glossary/bibliography.ts"]);

/** The beginnings of textbook terms in both languages. */
const STEMS =
  `partition consensus konsens lineari[sz] eventual(ly)?.consisten state.machine zustandsautomat liveness lebendig redlock
  truetime heartbeat quor[ue] lease fencing idempoten byzantin failover backoff jitter gossip snapshot outbox saga`.split(/\s+/);
const TERM = new RegExp(`(?<!\\p{L})(${STEMS.join("|")})\\p{L}*`, "giu");
const ACRONYM = /\b[A-Z]{3,}\b/g;
/** Companies, products and kinds of messages. */
const NAMES = ["AWS", "SQS", "USA", "PRE", "PREPARE", "COMMIT", "NEW", "VIEW", "CHANGE"];

async function readLessons() {
  const { Lab, scenarios } = await headless();
  const german = Object.entries(JSON.parse(await readFile(join(DIST, "data/words/de.json"), "utf8")).lab);
  const germanUnder = (pattern) => german.filter(([key]) => pattern.test(key)).map(([, text]) => text);
  const read = ({ id, system }) => {
    const { value: run } = Lab.open({ scenario: id });
    const { sentences, happened, sources } = run.scenario();
    const { takeaway, leaves_out } = run.lessonParts();
    const en = { glossary: new Glossary("en", run.help().glossary), texts: [sentences, happened, takeaway, leaves_out] };
    run.free();
    const entries = germanUnder(new RegExp(`^glossary\\.${system}\\.`)).map((text) => ({ term: text.split(": ")[0], text }));
    const texts = germanUnder(new RegExp(`^${id}\\.(about|happened|summary|takeaway|leaves_out|captions)`));
    return { id, sources, languages: [en, { glossary: new Glossary("de", entries), texts }] };
  };
  return scenarios()
    .filter(({ kind }) => kind === "lesson")
    .map(read);
}

const lessons = await readLessons();

function undefinedTerms(glossary, text) {
  const mentions = glossary.mentionsIn(text);
  const isLinked = ({ index }) => mentions.some(({ start, end }) => start <= index && index < end);
  const uses = [...text.matchAll(TERM), ...text.matchAll(ACRONYM)];
  return uses.filter((use) => !isLinked(use) && !NAMES.includes(use[0])).map(([word]) => word);
}

test("every textbook term and acronym of the lessons has an entry, in both languages", () => {
  assert.deepEqual(undefinedTerms(new Glossary("en", []), "ABD is no saga, and no CRDT."), ["saga", "CRDT"]);
  const missing = new Set();
  for (const { id, languages } of lessons) {
    for (const { glossary, texts } of languages) {
      for (const word of undefinedTerms(glossary, texts.join(" "))) missing.add(`${id}: ${word}`);
    }
  }
  assert.deepEqual([...missing], []);
  assert.equal(new Glossary("de", []).general.length, new Glossary("en", []).general.length);
});

test("a term is found inflected and whole, and a system's own entry wins", () => {
  const own = ["Replication lag", "Rule", "Linearizable", "Quorum (N, R, W)"].map((term) => ({ term, text: "own" }));
  const found = (lang, text) => new Glossary(lang, own).mentionsIn(text).map(({ start, end }) => text.slice(start, end));
  assert.deepEqual(found("en", "Release the leases: replication lag, W, round-trips"), [
    "leases",
    "replication lag",
    "round-trips",
  ]);
  assert.deepEqual(found("en", "One rule is different: the backoff has no cap, unlike CAP."), ["backoff", "CAP"]);
  assert.deepEqual(found("de", "bei kausaler Konsistenz der Replikate"), ["kausaler Konsistenz", "Replikate"]);
  assert.equal(new Glossary("en", own).mentionsIn("linearizability")[0].entry.text, "own");
});

test("a word is not linked where it has another sense", async () => {
  const own = ["Rule", "Regel", "Dot", "Hint (Hinted Handoff)", "Rückstand (Lag)"].map((term) => ({ term, text: "own" }));
  const linked = (lang, text) => new Glossary(lang, own).mentionsIn(text).map(({ entry }) => entry.term);
  assert.deepEqual(linked("en", "A rule is broken here: automation rules read table partitions."), []);
  assert.deepEqual(linked("de", "Hier ist eine Regel verletzt: Die Buchung lag hinter der anderen."), []);
  assert.deepEqual(linked("de", "Keine Regel passt auf die Hints."), ["Regel", "Hint (Hinted Handoff)"]);
  for (const [file, term] of [
    ["clock/scenarios/step-by-step", "Dot"],
    ["clock/scenarios/reused-dots", "Dot"],
    ["rpc/scenarios/dynamodb-2015", "Partition"],
  ]) {
    const source = await readFile(join(ROOT, `src/systems/${file}.toml`), "utf8");
    const prose = source.replace(/^(id|keywords|goal|that) = .*/gm, "");
    assert.ok(!linked("en", prose).includes(term), file);
  }
});

test("every source of a lesson has an address, also when it is translated", () => {
  assert.deepEqual(
    [...new Set(lessons.flatMap(({ sources }) => sources))].filter((source) => !addressOf(source)),
    [],
  );
  assert.match(addressOf("Ongaro und Ousterhout 2014, Abschnitt 5.2"), /raft\.pdf/);
  assert.match(addressOf("Ongaro 2014 (thesis), section 9.6"), /dissertation/);
  assert.equal(addressOf("Lamport 1998"), undefined);
});

test("the keyboard opens a definition and returns to its term, and the ending links its sources", async (t) => {
  const visit = await lab.visit(t, { path: "#raft/leader-crash", calm: true });
  const { page } = visit;
  await settled(page);
  const step = page.locator("[data-key=step]");
  while ((await step.count()) > 0) {
    await step.click();
    await settled(page);
  }
  const term = page.locator(".story-end [data-term]").first();
  await term.press("Space");
  const definition = page.getByRole("dialog", { name: await term.getAttribute("data-term") });
  await definition.and(page.locator(":focus")).waitFor();
  assert.equal(await page.evaluate(() => document.querySelector("netsplit-lab").app.run.playing), false);
  await visit.assertAccessible();
  await page.keyboard.press("Escape");
  await term.and(page.locator(":focus")).waitFor();
  assert.equal(await definition.count(), 0);
  assert.equal(await page.locator(".sources a").first().getAttribute("href"), "https://raft.github.io/raft.pdf");
});

test("a finger opens and closes a German definition in a narrow embed", async (t) => {
  const path = "embed.html?story=1&lang=de&picture=none#lock/pause-unfenced";
  const { page } = await lab.visit(t, { path, size: sizes.phone, touch: true, started: false });
  await page.locator(".poster-play").tap();
  await page.locator("button.unfold").tap();
  const term = page.locator(".story-head [data-term=Lease]");
  await term.tap();
  const definition = page.getByRole("dialog", { name: "Lease" });
  assert.match(await definition.innerText(), /Sperre/);
  const { left, right } = await boxOf(definition);
  assert.ok(left >= 0 && right <= sizes.phone.width);
  await term.tap();
  assert.equal(await definition.count(), 0);
});
