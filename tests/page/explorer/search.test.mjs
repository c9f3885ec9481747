import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../support/harness.mjs";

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
        const links = [...input.closest("dialog").querySelectorAll(".cards a")];
        results.push(links.map((link) => link.getAttribute("href").split("#")[1]));
      }
      return results;
    }, queries);

const search = async (page, query) => (await searchAll(page, [query]))[0];

/** @param table rows of a scenario's id and the queries that must find it first */
async function assertFirst(page, table) {
  const expected = table.flatMap(([id, ...queries]) => queries.map((query) => [query, id]));
  const queries = expected.map(([query]) => query);
  const results = await searchAll(page, queries);
  assert.deepEqual(Object.fromEntries(queries.map((query, i) => [query, results[i][0]])), Object.fromEntries(expected));
}

/** The lesson, the English term, and the German term. */
const KEY_CONCEPTS = [
  ["store/one-partition", "CAP theorem", "CAP-Theorem"],
  ["store/latency", "consistency", "Konsistenz"],
  ["store/one-partition", "availability", "Verfügbarkeit"],
  ["store/one-partition", "partition tolerance", "Partitionstoleranz"],
  ["raft/leader-crash", "consensus algorithms", "Konsensalgorithmen"],
  ["raft/first-election", "Raft", "Raft-Algorithmus"],
  ["paxos/one-value", "Paxos", "Paxos-Protokoll"],
  ["pbft/you-are-the-traitor", "Byzantine fault tolerance", "byzantinische Fehlertoleranz"],
  ["lock/first-lock", "distributed coordination", "verteilte Koordination"],
  ["raft/first-election", "leader election", "Leader-Wahl"],
  ["lock/first-lock", "distributed locks", "verteilte Sperren"],
  ["router/region-down", "AWS applications", "AWS-Anwendungen"],
  ["router/region-down", "multi-region deployments", "Multi-Region-Bereitstellungen"],
  ["bus/saved-not-published", "microservices", "Mikroservices"],
  ["bus/saved-not-published", "serverless", "serverlos"],
];

test("each key concept finds its lesson first", async (t) => {
  await assertFirst(
    await openCatalog(t),
    KEY_CONCEPTS.map(([id, english]) => [id, english]),
  );
});

test("in German, each key concept finds its lesson first by its German and its English name", async (t) => {
  await assertFirst(await openCatalog(t, "de-DE"), KEY_CONCEPTS);
});

test("the terms that students type find their lesson first", async (t) => {
  await assertFirst(await openCatalog(t), [
    ["store/one-partition", "CAP", "What is CAP?", "AP", "eventual consistency", "network partition"],
    ["store/latency", "PACELC"],
    ["store/sloppy-quorum", "quorum", "What is a quorum?", "quorums in distributed systems", "Cassandra"],
    ["store/shopping-cart", "CRDT"],
    ["raft/first-election", "consensus", "How does Raft work?", "heartbeat"],
    ["raft/minority-partition", "split brain"],
    ["raft/far-behind", "log compaction", "raft snapshot"],
    ["raft/replace-a-server", "membership change", "joint consensus", "reconfiguration"],
    ["paxos/one-value", "pax"],
    ["paxos/dueling-proposers", "FLP theorem"],
    ["paxos/fill-a-hole", "difference between Paxos and Raft"],
    ["commit/coordinator-crashes", "two-phase commit", "2PC", "transactions"],
    ["pbft/too-many-traitors", "Byzantine generals"],
    ["clock/lamport-concurrent", "clocks", "Lamport", "happens-before"],
    ["clock/vectors-tell", "vector clock"],
    ["lock/first-lock", "locks", "Redlock", "lease"],
    ["lock/pause-unfenced", "fencing"],
    ["lock/raft-leader-crash", "etcd", "ZooKeeper"],
    ["rpc/reply-lost", "idempotency", "exactly once", "timeout"],
    ["rpc/no-jitter", "jitter", "backoff", "thundering herd"],
    ["rpc/breaker", "circuit breaker pattern"],
    ["router/region-down", "Route 53", "AWS", "disaster recovery"],
    ["region/same-seat", "DynamoDB", "multi-region", "active-active"],
    ["bus/saved-not-published", "outbox", "event-driven", "pub/sub"],
    ["bus/poison-message", "dead letter queue", "Lambda"],
    ["bus/payment-fails", "saga"],
  ]);
  await assertFirst(await openCatalog(t, "de-DE"), [
    ["clock/lamport-concurrent", "Uhr"],
    ["raft/far-behind", "Log-Kompaktierung"],
    ["raft/replace-a-server", "Mitgliederwechsel"],
    ["clock/vectors-tell", "Vektoruhren"],
    ["lock/first-lock", "Was ist eine Sperre?"],
    ["commit/coordinator-crashes", "Zwei-Phasen-Commit", "two-phase commit"],
    ["rpc/reply-lost", "Idempotenz"],
    ["bus/poison-message", "Warteschlangen"],
  ]);
});

test("a word matches only the start of a word, and a short word only itself", async (t) => {
  const page = await openCatalog(t);
  const locks = await search(page, "locks");
  assert.ok(locks.includes("lock/holder-crash"));
  for (const id of ["clock/vectors-tell", "hotstuff/any-three-blocks"]) assert.ok(!locks.includes(id), id);
  for (const [query, id, other] of [
    ["CAP", "rpc/no-cap", "backoff cap"],
    ["CAP", "router/herd", "capa"],
    ["AP", "raft/ae-always-truncates", "appe"],
  ]) {
    assert.ok(!(await search(page, query)).includes(id), query);
    assert.ok((await search(page, other)).includes(id), other);
  }
});

test("lessons come before variants, unless only a variant is about the phrase", async (t) => {
  const page = await openCatalog(t);
  const jitter = await search(page, "jitter");
  assert.deepEqual([jitter[0], jitter.includes("raft/split-vote")], ["rpc/no-jitter", true]);
  const found = await search(page, "split vote");
  assert.equal(found[0], "raft/split-vote");
  assert.ok(found.includes("raft/even-majority"), "a lesson with both words follows");
});

test("case, hyphens, plurals and the spelling of umlauts change nothing", async (t) => {
  for (const [locale, ...spellings] of [
    [
      "en-US",
      ["split brain", "SPLIT-BRAIN"],
      ["anti-entropy", "antientropy"],
      ["Route 53", "route53"],
      ["retry storm", "retry storms"],
      ["lock", "locks"],
      ["fencing token", "fencing tokens"],
      ["retry policy", "retry policies"],
    ],
    [
      "de-DE",
      ["Verfügbarkeit", "Verfuegbarkeit", "verfugbarkeit"],
      ["Clustergröße", "Clustergroesse"],
      ["Vektoruhr", "Vektoruhren"],
    ],
  ]) {
    const page = await openCatalog(t, locale);
    const results = await searchAll(page, spellings.flat());
    for (const queries of spellings) {
      const [first, ...others] = results.splice(0, queries.length);
      assert.ok(first.length > 0, queries[0]);
      for (const other of others) assert.deepEqual(other, first, queries[0]);
    }
  }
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

test("the words of an interview question find it, with its answer", async (t) => {
  const page = await openCatalog(t);
  await search(page, "DynamoDB table");
  await layer(page).getByText("and 1 interview question").waitFor();
  await layer(page).getByText("write to one DynamoDB table").click();
  await layer(page).getByRole("heading", { name: "A strong answer" }).waitFor();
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

test("the name of a kind finds all scenarios of that kind first", async (t) => {
  for (const [locale, queries] of [
    ["en-US", { challenge: "challenges", incident: "incident" }],
    ["de-DE", { challenge: "Aufgabe", incident: "incidents" }],
  ]) {
    const page = await openCatalog(t, locale);
    const cards = await page.evaluate(() => document.querySelector("netsplit-lab").app.wasm.catalogue);
    for (const [kind, query] of Object.entries(queries)) {
      const ids = cards.filter((card) => card.kind === kind).map(({ id }) => id);
      assert.ok(ids.length > 0, kind);
      assert.deepEqual(new Set((await search(page, query)).slice(0, ids.length)), new Set(ids), query);
    }
  }
});

test("a search for interviews leads to the interview questions", async (t) => {
  const page = await openCatalog(t);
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
