// What the search of the course and the manual finds, and in which order. `search.test.mjs` tests the course's dialog.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { headless } from "../../support/headless.mjs";
import { importFromPage } from "../../support/in-node.mjs";

const { scenarios, course } = await headless();
const WALKTHROUGHS = course().playgrounds.flatMap(({ walkthrough }) => walkthrough ?? []);

/** An entry as `student-questions.txt` names it. A page of the reference has its shelf in front, as it may share a name with the guide's. */
function nameOf({ kind, file, id, title }) {
  if (kind === "term" || kind === "question") return `~${title.toLowerCase()}`;
  const shelf = file.startsWith("docs/reference/") ? "reference/" : "";
  if (file.startsWith("docs/")) return `${shelf}${/([\w-]+)\.html/.exec(file)[1]}#${id === "top" ? "" : id}`;
  return WALKTHROUGHS.includes(id) ? id.replace(/\/.*/, "/walkthrough") : id;
}

/** The search in one language. `find` returns all entries, and `search` the names of the scenarios among them. */
async function catalogIn(lang) {
  const page = await importFromPage(["course/catalog/search.ts"], lang);
  const finder = await page.loadFinder(lang);
  const find = (query) => finder.find(query).map(({ entry }) => entry);
  const isScenario = ({ kind }) => kind === "lesson" || kind === "scenario";
  return { finder, find, search: (query) => find(query).filter(isScenario).map(nameOf) };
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
  ["raft/acknowledged-write", "consensus algorithms", "Konsensalgorithmen"],
  ["raft/walkthrough", "Raft", "Raft-Algorithmus"],
  ["paxos/walkthrough", "Paxos", "Paxos-Protokoll"],
  ["pbft/you-are-the-traitor", "Byzantine fault tolerance", "byzantinische Fehlertoleranz"],
  ["lock/first-lock", "distributed coordination", "verteilte Koordination"],
  ["raft/walkthrough", "leader election", "Leader-Wahl"],
  ["lock/walkthrough", "distributed locks", "verteilte Sperren"],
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
    ["raft/walkthrough", "consensus", "How does Raft work?", "heartbeat"],
    ["raft/minority-partition", "split brain"],
    ["raft/far-behind", "log compaction", "raft snapshot"],
    ["raft/replace-a-server", "membership change", "joint consensus", "reconfiguration"],
    ["paxos/walkthrough", "pax"],
    ["paxos/dueling-proposers", "FLP theorem"],
    ["paxos/fill-a-hole", "difference between Paxos and Raft"],
    ["commit/walkthrough", "two-phase commit"],
    ["commit/coordinator-crashes", "2PC", "atomicity"],
    ["pbft/too-many-traitors", "Byzantine generals"],
    ["clock/walkthrough", "clocks"],
    ["clock/lamport-concurrent", "Lamport", "happens-before"],
    ["clock/vectors-tell", "vector clock"],
    ["lock/walkthrough", "locks"],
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
    ["bus/payment-fails", "saga", "transactions"],
  ]);
  assertFirst(german, [
    ["clock/walkthrough", "Uhr"],
    ["raft/far-behind", "Log-Kompaktierung"],
    ["raft/replace-a-server", "Mitgliederwechsel"],
    ["clock/vectors-tell", "Vektoruhren"],
    ["lock/walkthrough", "Was ist eine Sperre?"],
    ["commit/walkthrough", "Zwei-Phasen-Commit"],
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
    const cards = scenarios();
    for (const [kind, query] of Object.entries(queries)) {
      const ids = cards.filter((card) => card.kind === kind).map(({ id }) => id);
      assert.ok(ids.length > 0, kind);
      assert.deepEqual(new Set(catalog.search(query).slice(0, ids.length)), new Set(ids), query);
    }
  }
});

/** Whether the first hit is one of the good ones. If the lab has no answer, the search must find nothing or express a doubt. */
function isAnswered({ finder }, question, good) {
  const [hit] = finder.find(question);
  const { gap, unknown } = finder.read(question);
  if (good === "nothing") return !hit || hit.isWeak || gap !== null || unknown.length > 0;
  const first = hit ? nameOf(hit.entry) : "";
  const fits = (name) => name === first || (name[0] === "~" && first[0] === "~" && first.includes(name.slice(1)));
  return good.split(", ").some(fits);
}

/** The questions' first result. */
const ANSWERED_MIN = 22;

test(`at least ${ANSWERED_MIN} of 30 questions of students and lecturers get a good first hit`, (t) => {
  const lines = readFileSync(new URL("student-questions.txt", import.meta.url), "utf8").match(/^[^#\n].*/gm);
  const misses = [];
  for (const line of lines) {
    const [question, good] = line.replace(/^de: /, "").split(" | ");
    const catalog = line.startsWith("de: ") ? german : english;
    if (isAnswered(catalog, question, good)) continue;
    const [hit] = catalog.finder.find(question);
    misses.push(`${question}: ${hit ? nameOf(hit.entry) : "nothing"}${hit?.isWeak ? " (weak)" : ""}`);
  }
  for (const line of [`${lines.length - misses.length} of ${lines.length}`, ...misses]) t.diagnostic(line);
  assert.ok(lines.length - misses.length >= ANSWERED_MIN, misses.join("\n"));
});

test("a hit is weak if it has the query's words only in separate sentences", async () => {
  const { Finder } = await importFromPage(["course/search/finder.ts"]);
  const section = (text) => ({ kind: "section", file: "", id: "", within: "", title: "", text });
  const texts = ["A leader renews its lease on time.", "A leader waits. Clients renew it. The lease ends."];
  const finder = await Finder.of(texts.map(section));
  const hits = finder.find("leader renews lease").map(({ entry, isWeak }) => [entry.text, isWeak]);
  assert.deepEqual(hits, [
    [texts[0], false],
    [texts[1], true],
  ]);
});

test("no key concept is a weak match", () => {
  for (const [, inEnglish, inGerman] of KEY_CONCEPTS) {
    assert.equal(english.finder.find(inEnglish)[0].isWeak, false, inEnglish);
    assert.equal(german.finder.find(inGerman)[0].isWeak, false, inGerman);
  }
});

test("a whole question finds its lesson before anything else, in both languages", () => {
  for (const [lesson, inEnglish, inGerman] of [
    [/^raft.acknowledged-write/, "What happens when the leader crashes?", "Was passiert, wenn der Leader abstürzt?"],
    [/^pbft.(how-it-works|too-many-traitors)/, "Why does PBFT need 3f+1 nodes?", "Warum braucht PBFT 3f+1 Knoten?"],
    [/^router.region-down/, "Why is DNS failover so slow?", "Warum ist DNS-Failover so langsam?"],
    [/delivered-twice|reply-lost/, "Is exactly-once delivery possible?", "Ist eine Zustellung genau einmal möglich?"],
    [/^raft.even-majority/, "Why do we need an odd number of nodes?", "Warum braucht man eine ungerade Anzahl von Knoten?"],
  ]) {
    assert.match(english.find(inEnglish)[0].id, lesson, inEnglish);
    assert.match(german.find(inGerman)[0].id, lesson, inGerman);
  }
});

test("all walkthroughs are found by that word, and no unlisted scenario by its id", () => {
  for (const found of [english.find("Walkthrough"), german.find("Rundgang")]) {
    const first = found.slice(0, WALKTHROUGHS.length).map(({ id }) => id);
    assert.deepEqual(new Set(first), new Set(WALKTHROUGHS));
  }
  for (const id of course().unlisted) assert.ok(!english.find(id).some((entry) => entry.id === id), id);
});

test("a term's definition, lesson and guide come before the reference", () => {
  const kinds = [...new Set(english.find("fencing token").map(({ kind }) => kind))];
  assert.deepEqual(kinds.slice(0, 2), ["term", "lesson"]);
  assert.ok(kinds.slice(0, 4).includes("guide"), String(kinds));
});

test("the reference and the pages for contributors come after the course and the guide", () => {
  for (const query of ["heartbeat", "topology", "exit status"]) {
    const isOutsideGuide = ({ file }) => /^docs.(reference|development|architecture|contributing|changelog)/.test(file);
    const found = english.find(query).filter(({ kind }) => kind !== "row");
    const first = found.findIndex(isOutsideGuide);
    assert.ok(first > 0, query);
    assert.ok(found.slice(first).every(isOutsideGuide), query);
  }
});

test("a query with the title of a reference page finds that page early", () => {
  assert.ok(english.find("Jepsen history").slice(0, 3).map(nameOf).includes("reference/histories#"));
});

test("the word itself comes before its stem, and that before longer words", async () => {
  const { Finder } = await importFromPage(["course/search/finder.ts"]);
  const section = (text) => ({ kind: "section", file: "", id: "", within: "", title: "", text });
  const finder = await Finder.of(["committee", "committed", "commit", "catching", "case", "cas"].map(section));
  const find = (query) => finder.find(query).map(({ entry }) => entry.text);
  assert.deepEqual(find("commit").slice(0, 2), ["commit", "committed"]);
  assert.deepEqual(find("CAS"), ["cas"]);
});

test("nonsense and other subjects find nothing", () => {
  for (const query of ["", "?!", "asdf qwer", "What is the weather today?", "How do I bake a chocolate cake?"])
    assert.deepEqual(english.find(query), [], query);
});
