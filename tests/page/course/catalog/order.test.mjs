// The order in which Next leads through the course, and what each system's list has. These tests need no browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { headless } from "../../support/headless.mjs";
import { importFromPage } from "../../support/in-node.mjs";

const HOME = "raft/acknowledged-write";
const MODULES = [
  "app/progress/next.ts",
  "app/progress/progress.ts",
  "app/progress/progress-file.ts",
  "course/system-tabs/contents.ts",
];

const page = await importFromPage(MODULES, "en", { home: HOME });
const api = await headless();
const catalogue = api.scenarios();
const course = api.course();
const wasm = { catalogue, course, listed: catalogue.filter(({ id }) => !course.unlisted.includes(id)) };

const cardOf = (id) => catalogue.find((card) => card.id === id);
const nextAfter = (id, within = wasm) => page.whereNext({ wasm: within, run: { scenario: { id } } }).next;

/** The cards that a reader meets after the opening, who finishes everything except the challenges. */
function followNext() {
  page.clearProgress();
  page.finish(HOME);
  const met = [];
  for (let id = nextAfter(HOME); id && cardOf(id).kind !== "incident"; id = nextAfter(id)) {
    const card = cardOf(id);
    assert.ok(!met.includes(card), `${id} comes twice`);
    met.push(card);
    if (card.kind !== "challenge") page.finish(id);
  }
  return met;
}

test("Next leads through every lesson, the four main systems first", () => {
  const systems = new Set(followNext().map(({ system }) => system));
  assert.deepEqual([...systems].slice(0, 4), ["raft", "lock", "clock", "router"]);
  for (const { id, kind } of catalogue) assert.equal(page.isFinished(id), kind === "lesson", id);
});

test("Next leads to each system's walkthrough before anything else of that system", () => {
  const met = followNext();
  assert.deepEqual(
    course.playgrounds.map(({ system }) => met.find((card) => card.system === system).id),
    course.playgrounds.map(({ walkthrough }) => walkthrough),
  );
});

test("a replaced walkthrough leads past its successor, and counts for it in an imported file", () => {
  const [successor, following] = course.tracks[1].lessons;
  const former = { ...cardOf(successor), id: "lock/former", kind: "variant", lesson: null, parent: successor };
  const within = { catalogue: [...catalogue, former], course: { ...course, replaced: [former.id] } };
  page.clearProgress();
  page.carryProgressOver(within);
  assert.equal(nextAfter(former.id, within), following);
  assert.equal(page.isFinished(successor), false);
  page.mergeProgress({ finished: [former.id], code: {} });
  assert.equal(page.isFinished(successor), true);
});

test("the systems' lists have each lesson, challenge and incident once, and Raft's has its exercises", () => {
  const idsOf = (cards, kind) => cards.filter((card) => card.kind === kind).map(({ id }) => id);
  const shown = course.playgrounds.flatMap(({ system }) => [
    ...page.lessonsByTrack(wasm, system).flatMap(({ lessons }) => lessons.map(({ card }) => card)),
    ...page.practiceOf(wasm, system),
  ]);
  for (const kind of ["lesson", "challenge", "incident"])
    assert.deepEqual(idsOf(shown, kind).sort(), idsOf(catalogue, kind).sort());
  const stages = ["own/raft-election", "own/raft-log", "own/raft-persistence", "own/raft-store"];
  assert.deepEqual(idsOf(page.practiceOf(wasm, "raft"), "exercise"), stages);
});
