// The small wasm modules under Node: each plays and tells its scenarios as the full module does.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { inflateRawSync } from "node:zlib";
import { transformSync } from "esbuild";
import { EIGHT_SYSTEMS, LESSON, MAIN_SYSTEMS } from "../support/figures.mjs";
import { DIST, ROOT } from "../support/harness.mjs";

const read = (path) => readFileSync(join(DIST, path));

async function start(name, texts) {
  const glue = await import(`data:text/javascript;base64,${read(`${name}.js`).toString("base64")}`);
  glue.initSync({ module: read(`${name}_bg.wasm`) });
  glue.addLanguage("de", JSON.parse(read(texts)).lab);
  return glue;
}

const full = await start("netsplit", "data/words/de.json");
const systems = [...new Set(full.scenarios().map(({ system }) => system))];

/** All that the page reads about a run at its end or at its link's cursor, in German and in English. */
async function told(glue, source) {
  const opened = glue.Lab.open(source, { lang: "de" });
  assert.ok(opened.ok, opened.error?.message);
  const lab = opened.value;
  await (source.link ? lab.arrive() : lab.seekTime(lab.scenario()?.end_us ?? 3_000_000));
  const de = readAll(lab);
  assert.ok(lab.setLanguage("en").ok);
  const en = readAll(lab);
  lab.free();
  return { de, en };
}

function readAll(lab) {
  const calls =
    "scenario system help rules asks boards commands notices verdicts summaries story nodes faults explorable plan fixPlan playground service faultBoard fingerprint provenance walkthrough kind";
  const rows = Object.fromEntries(calls.split(" ").map((call) => [call, lab[call]()]));
  const pictures = rows.system.view_texts.map(({ id }) => lab.svg(id, { width: 900, height: 500 }));
  const { event } = lab.cursor();
  const events = [...lab.events(0, Math.min(event, 150)), ...lab.recentEvents("story", 100)];
  return { ...rows, pictures, events };
}

for (const system of systems)
  test(`the module of ${system} has the texts and pictures of its lessons, playground and free play, in both languages`, async () => {
    const small = await start(`modules/${system}`, `modules/${system}.de.json`);
    assert.equal(small.Lab.prototype.explore, undefined, "it has no tools");
    const cards = full.scenarios().filter((card) => card.system === system && card.kind !== "variant");
    const sources = cards.map(({ id }) => {
      const performed = full.Lab.open({ scenario: id, steps: true });
      return { scenario: id, ...(performed.ok && { plan: performed.value.plan() }) };
    });
    const playgrounds = full.course().playgrounds.flatMap((each) => (each.system === system ? { scenario: each.id } : []));
    for (const source of [{ system, free_play: true }, ...playgrounds, ...sources])
      assert.deepEqual(await told(small, source), await told(full, source), source.scenario ?? system);
  });

test("the module of the main systems has their playgrounds and reads a lesson file, as the full one does", async () => {
  const mainSystems = await start("modules/main", "modules/main.de.json");
  const read = mainSystems.readScenario("lesson.toml", LESSON);
  assert.deepEqual(read, full.readScenario("lesson.toml", LESSON));
  for (const source of [...MAIN_SYSTEMS.map((system) => ({ scenario: `${system}/play` })), { plan: read.value.plan }])
    assert.deepEqual(await told(mainSystems, source), await told(full, source));
});

test("the module of eight systems has their playgrounds and reads their lesson files, as the full one does", async () => {
  const eight = await start("modules/eight", "modules/eight.de.json");
  for (const system of EIGHT_SYSTEMS) {
    const folder = join(ROOT, "src/systems", system, "scenarios");
    const [name] = readdirSync(folder).filter((file) => file.endsWith(".toml"));
    const lesson = readFileSync(join(folder, name), "utf8");
    assert.deepEqual(eight.readScenario(name, lesson), full.readScenario(name, lesson));
    const source = { scenario: `${system}/play` };
    assert.deepEqual(await told(eight, source), await told(full, source));
  }
});

/** The links of all releases. */
function releasedLinks() {
  const folder = join(ROOT, "tests/released");
  const files = readdirSync(folder, { recursive: true }).filter((path) => path.endsWith("links.txt"));
  return files.sort().flatMap((path) => readFileSync(join(folder, path), "utf8").match(/#v1\.[\w-]+/g));
}

test("each system's shortest released link shows the same in the small module that the page chooses for it", async () => {
  const { code } = transformSync(readFileSync(join(ROOT, "www/base/download/link-system.ts"), "utf8"), { loader: "ts" });
  const { systemOfLink } = await import(`data:text/javascript,${encodeURIComponent(code)}`);
  const links = new Map(systems.map((system) => [system, []]));
  for (const text of releasedLinks())
    links.get(await systemOfLink(text))?.push(inflateRawSync(Buffer.from(text.slice("#v1.".length), "base64url")));
  for (const [system, all] of links) {
    assert.ok(all.length > 0, `no link gets the module of ${system}`);
    const small = await start(`modules/${system}`, `modules/${system}.de.json`);
    const link = all.toSorted((a, b) => a.length - b.length)[0];
    assert.deepEqual(await told(small, { link }), await told(full, { link }));
  }
});

test("a small module has an algorithm's texts only after it has learned its file, and then those of the full module", async () => {
  const small = await start("modules/raft", "modules/raft.de.json");
  for (const lang of ["de", "en"]) {
    const [own, expected] = [small, full].map((glue) => glue.Lab.open({ scenario: "raft/play" }, { lang }).value);
    assert.deepEqual([own.hasAlgorithm(), own.algorithm()], [true, null]);
    assert.ok(small.learnAlgorithm(lang, JSON.parse(read(`data/algorithms/raft.${lang}.json`)).texts).ok);
    assert.deepEqual(own.algorithm(), expected.algorithm());
  }
});
