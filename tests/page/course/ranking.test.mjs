// What the catalog's search finds, and in which order. `search.test.mjs` tests its dialog.
import assert from "node:assert/strict";
import { test } from "node:test";
import { headless } from "../support/headless.mjs";
import { importFromPage } from "../support/in-node.mjs";

/** The cards in one language, and a search that returns their ids. */
async function catalogIn(lang) {
  const page = await importFromPage(["catalogue/search.ts", "catalogue/filters.ts", "ui/language.ts"], lang);
  const { addLanguage, scenarios, course } = await headless();
  if (lang !== "en") assert.ok(addLanguage(lang, page.labTexts()).ok);
  const app = { wasm: { catalogue: scenarios(lang), course: course(lang) } };
  const [cards, filters] = [page.inTeachingOrder(app), new page.Filters({ app })];
  return { cards, search: (query) => page.search(app, cards, query, (card) => filters.labelsOf(card)).cards.map(({ id }) => id) };
}

const [english, german] = [await catalogIn("en"), await catalogIn("de")];

/** @param table rows of a scenario's id and the queries that must find it first */
function assertFirst(catalog, table) {
  const expected = table.flatMap(([id, ...queries]) => queries.map((query) => [query, id]));
  const queries = expected.map(([query]) => query);
  const results = queries.map(catalog.search);
  assert.deepEqual(Object.fromEntries(queries.map((query, i) => [query, results[i][0]])), Object.fromEntries(expected));
}

/** The lesson, the English term, and the German term. */
const KEY_CONCEPTS = [
  ["store/one-partition", "CAP theorem", "CAP-Theorem"],
  ["store/latency", "consistency", "Konsistenz"],
  ["store/one-partition", "availability", "Verfügbarkeit"],
  ["store/one-partition", "partition tolerance", "Partitionstoleranz"],
  ["raft/write-at-risk", "consensus algorithms", "Konsensalgorithmen"],
  ["raft/how-it-works", "Raft", "Raft-Algorithmus"],
  ["paxos/one-value", "Paxos", "Paxos-Protokoll"],
  ["pbft/you-are-the-traitor", "Byzantine fault tolerance", "byzantinische Fehlertoleranz"],
  ["lock/first-lock", "distributed coordination", "verteilte Koordination"],
  ["raft/how-it-works", "leader election", "Leader-Wahl"],
  ["lock/how-it-works", "distributed locks", "verteilte Sperren"],
  ["router/region-down", "AWS applications", "AWS-Anwendungen"],
  ["router/region-down", "multi-region deployments", "Multi-Region-Bereitstellungen"],
  ["bus/saved-not-published", "microservices", "Mikroservices"],
  ["bus/saved-not-published", "serverless", "serverlos"],
];

test("each key concept finds its lesson first", () => {
  assertFirst(
    english,
    KEY_CONCEPTS.map(([id, term]) => [id, term]),
  );
});

test("in German, each key concept finds its lesson first by its German and its English name", () => {
  assertFirst(german, KEY_CONCEPTS);
});

test("the terms that students type find their lesson first", () => {
  assertFirst(english, [
    ["store/one-partition", "CAP", "What is CAP?", "AP", "eventual consistency", "network partition"],
    ["store/latency", "PACELC"],
    ["store/sloppy-quorum", "quorum", "What is a quorum?", "quorums in distributed systems", "Cassandra"],
    ["store/shopping-cart", "CRDT"],
    ["raft/how-it-works", "consensus", "How does Raft work?", "heartbeat"],
    ["raft/minority-partition", "split brain"],
    ["raft/far-behind", "log compaction", "raft snapshot"],
    ["raft/replace-a-server", "membership change", "joint consensus", "reconfiguration"],
    ["paxos/one-value", "pax"],
    ["paxos/dueling-proposers", "FLP theorem"],
    ["paxos/fill-a-hole", "difference between Paxos and Raft"],
    ["commit/how-it-works", "two-phase commit"],
    ["commit/coordinator-crashes", "2PC", "transactions"],
    ["pbft/too-many-traitors", "Byzantine generals"],
    ["clock/how-it-works", "clocks"],
    ["clock/lamport-concurrent", "Lamport", "happens-before"],
    ["clock/vectors-tell", "vector clock"],
    ["lock/how-it-works", "locks"],
    ["lock/first-lock", "Redlock", "lease"],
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
  assertFirst(german, [
    ["clock/lamport-concurrent", "Uhr"],
    ["raft/far-behind", "Log-Kompaktierung"],
    ["raft/replace-a-server", "Mitgliederwechsel"],
    ["clock/vectors-tell", "Vektoruhren"],
    ["lock/how-it-works", "Was ist eine Sperre?"],
    ["commit/how-it-works", "Zwei-Phasen-Commit"],
    ["commit/coordinator-crashes", "two-phase commit"],
    ["rpc/reply-lost", "Idempotenz"],
    ["bus/poison-message", "Warteschlangen"],
  ]);
});

test("one extra word does not empty the search, unless it names a topic that the lab lacks", () => {
  assertFirst(english, [
    ["store/one-partition", "two of three", "choose two of three"],
    ["rpc/no-jitter", "thundering herd xylophone", "xylophone jiter"],
  ]);
  assertFirst(german, [["clock/vectors-tell", "Vektoruhren bitte"]]);
  for (const query of ["raft sharding", "xylophone marimba"]) assert.deepEqual(english.search(query), [], query);
});

test("a word matches only the start of a word, and a short word only itself", () => {
  const locks = english.search("locks");
  assert.ok(locks.includes("lock/holder-crash"));
  for (const id of ["clock/vectors-tell", "hotstuff/any-three-blocks"]) assert.ok(!locks.includes(id), id);
  for (const [query, id, other] of [
    ["CAP", "rpc/no-cap", "backoff cap"],
    ["CAP", "router/herd", "capa"],
    ["AP", "raft/ae-always-truncates", "appe"],
  ]) {
    assert.ok(!english.search(query).includes(id), query);
    assert.ok(english.search(other).includes(id), other);
  }
});

test("lessons come before variants, unless only a variant is about the phrase", () => {
  const jitter = english.search("jitter");
  assert.deepEqual([jitter[0], jitter.includes("raft/split-vote")], ["rpc/no-jitter", true]);
  const found = english.search("split vote");
  assert.equal(found[0], "raft/split-vote");
  assert.ok(found.includes("raft/even-majority"), "a lesson with both words follows");
});

test("case, hyphens, plurals and the spelling of umlauts change nothing", () => {
  for (const [catalog, ...spellings] of [
    [
      english,
      ["split brain", "SPLIT-BRAIN"],
      ["anti-entropy", "antientropy"],
      ["Route 53", "route53"],
      ["retry storm", "retry storms"],
      ["lock", "locks"],
      ["fencing token", "fencing tokens"],
      ["retry policy", "retry policies"],
    ],
    [
      german,
      ["Verfügbarkeit", "Verfuegbarkeit", "verfugbarkeit"],
      ["Clustergröße", "Clustergroesse"],
      ["Vektoruhr", "Vektoruhren"],
    ],
  ]) {
    const results = spellings.flat().map(catalog.search);
    for (const queries of spellings) {
      const [first, ...others] = results.splice(0, queries.length);
      assert.ok(first.length > 0, queries[0]);
      for (const other of others) assert.deepEqual(other, first, queries[0]);
    }
  }
});

test("the name of a kind finds all scenarios of that kind first", () => {
  for (const [catalog, queries] of [
    [english, { challenge: "challenges", incident: "incident" }],
    [german, { challenge: "Aufgabe", incident: "incidents" }],
  ]) {
    const cards = catalog.cards;
    for (const [kind, query] of Object.entries(queries)) {
      const ids = cards.filter((card) => card.kind === kind).map(({ id }) => id);
      assert.ok(ids.length > 0, kind);
      assert.deepEqual(new Set(catalog.search(query).slice(0, ids.length)), new Set(ids), query);
    }
  }
});
