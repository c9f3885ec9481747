// The command `netsplit-page slides`, from the installed package.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { marked } from "marked";
import { beamer } from "../../../npm/slides/beamer.js";
import { markdown } from "../../../npm/slides/markdown.js";
import { ROOT } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { installedPackage } from "../support/package.mjs";

function slides(cwd, ...args) {
  return spawnSync(process.execPath, ["node_modules/.bin/netsplit-page", "slides", ...args], { cwd, encoding: "utf8" });
}

function deckOf(project, source, folder, ...flags) {
  const { status, stderr } = slides(project, source, folder, ...flags);
  assert.equal(status, 0, stderr);
  return JSON.parse(readFileSync(join(project, folder, "slides.json"), "utf8"));
}

test("a walkthrough becomes numbered pictures, and a slide's link gives the same deck", async () => {
  const project = await installedPackage();
  const deck = deckOf(project, "raft/step-by-step", "walk", "--base", "https://course.example/lab", "--lang", "de");
  assert.ok(deck.slides.length >= 10);
  // The takeaway repeats the last stop's picture.
  const pictures = deck.slides.slice(0, -1).map(({ file }) => readFileSync(join(project, "walk", file), "utf8"));
  assert.equal(new Set(pictures).size, pictures.length);
  assert.match(readFileSync(join(project, "walk/slides.md"), "utf8"), /\]\(03\.svg\)[\s\S]* und /);
  const { link } = deck.slides[3];
  assert.match(link, /^https:\/\/course\.example\/lab\/\?lang=de&view=[\w-]+#v1\./);
  assert.deepEqual(deckOf(project, link, "again"), deck);
});

test("--algorithm puts the pseudocode beside each picture, and refuses a system without one", async () => {
  const project = await installedPackage();
  const deck = deckOf(project, "raft/play?show=stale", "algorithm", "--algorithm", "--lang", "de");
  for (const { description } of deck.slides) assert.match(description, /Neben dem Bild steht der Algorithmus/);
  assert.match(deck.slides.at(-1).description, /Die entscheidende Zeile ist/);
  assert.match(slides(project, "own/echo", "no-algorithm", "--algorithm").stderr, /this system has no algorithm/);
});

test("a system's address, a comparison's address and a saved exercise open as in the page", async () => {
  const project = await installedPackage();
  const { link } = deckOf(project, "https://course.example/#lock", "system").slides[0];
  const { Lab, linkOf } = await headless();
  const { value: exercise } = Lab.open({ scenario: "own/echo" });
  const { title } = exercise.scenario();
  const own = (await linkOf(exercise)).value.slice(1);
  assert.equal(deckOf(project, `${new URL(link).hash}*${own}*`, "compared").title, title);
  writeFileSync(join(project, "run.json"), JSON.stringify({ scenario: "own/echo", ...exercise.plan() }));
  assert.equal(deckOf(project, "run.json", "saved").title, title);
});

test("a famous failure's address gives the famous failure up to its result, with the address's options", async () => {
  const project = await installedPackage();
  const { title, slides } = deckOf(project, "lock/play?show=paused-holder", "famous-failure");
  assert.equal(title, "Lock: A paused holder");
  assert.match(slides.at(-1).text, /^Without fencing, the late write of client 1 overwrote the newer value/);
  const part = deckOf(project, "file:///lab/embed.html?lang=de&to=3#lock/play?show=paused-holder", "part");
  assert.equal(part.lang, "de");
  assert.equal(part.slides.length, 3);
});

test("several scenarios make one deck, and --summary ends each with its remedy", async () => {
  const project = await installedPackage();
  const { status, stderr } = slides(project, "lock/play?show=paused-holder", "rpc/reply-lost", "lecture", "--summary");
  assert.equal(status, 0, stderr);
  const deck = JSON.parse(readFileSync(join(project, "lecture/slides.json"), "utf8"));
  const starts = deck.slides.flatMap(({ section }, index) => (section ? index : []));
  assert.deepEqual(starts, [0, 4]);
  assert.equal(deck.slides[3].title, "Again with fencing");
  assert.match(deck.slides[2].text, /^Without fencing/);
  assert.match(deck.slides[3].text, /No check failed\.$/);
  assert.equal(readFileSync(join(project, "lecture/slides.md"), "utf8").match(/^# /gm).length, 2);
  assert.equal(readFileSync(join(project, "lecture/slides.tex"), "utf8").match(/^\\section/gm).length, 2);
  assert.match(slides(project, "raft/play", "lock/play?show=none", "wrong").stderr, /lock\/play\?show=none: /);
  assert.match(slides(project, "raft/play", "lock/play", "rpc/play").stderr, /name a folder/);
});

test("a new deck replaces an earlier one, and never an edited file", async () => {
  const project = await installedPackage();
  const [, lesson] = /```toml\n([^`]*)```/.exec(readFileSync(join(ROOT, "docs/first-lesson.md"), "utf8"));
  writeFileSync(join(project, "lesson.toml"), lesson);
  const long = deckOf(project, "raft/step-by-step", "deck");
  writeFileSync(join(project, "deck/notes.txt"), "mine");
  const short = deckOf(project, "lesson.toml", "deck");
  assert.ok(short.slides.length < long.slides.length);
  const expected = [".netsplit", ...short.slides.map(({ file }) => file), "notes.txt", "slides.json", "slides.md", "slides.tex"];
  assert.deepEqual(readdirSync(join(project, "deck")).sort(), expected);

  writeFileSync(join(project, "deck/slides.tex"), "mine");
  assert.match(slides(project, "raft/step-by-step", "deck").stderr, /nothing was written.*\n {2}slides\.tex\n$/);
  const index = join(project, "deck/slides.json");
  writeFileSync(index, readFileSync(index, "utf8").replace('"title": "', '"title": "Week 3: '));
  assert.match(slides(project, "raft/step-by-step", "deck").stderr, /nothing was written.*\n {2}slides\.json\n/);
  assert.deepEqual(readdirSync(join(project, "deck")).sort(), expected);
});

test("bad input names its cause, and writes nothing", async () => {
  const project = await installedPackage();
  const saved = JSON.parse(readFileSync(join(ROOT, "tests/tools/links/saved-run.json"), "utf8"));
  writeFileSync(join(project, "null.json"), JSON.stringify({ ...saved, cluster: { servers: null, clients: 1 } }));
  writeFileSync(
    join(project, "typo.json"),
    JSON.stringify({ ...saved, behaviour: "latest", settings: [{ name: "hartbeat_us", value: 1 }] }),
  );
  const cases = [
    [["missing.toml"], /no such file/],
    [["null.json"], /null\.json: cluster\.servers: /],
    [["typo.json"], /typo\.json: settings\.hartbeat_us: no such setting/],
    [["raft/step-by-stpe"], /raft\/step-by-step/],
    [["https://course.example/lab/"], /names no run/],
    [["lock/play?show=paused"], /show=paused: .* paused-holder,/],
    [["raft/split-vote?show=leader"], /show=leader: .* not a playground/],
    [["router/play?ttl_us=5"], /no option "ttl_us"/],
    [["https://course.example/embed.html?servers=3#raft/play"], /cannot follow "servers"/],
    [["raft/play", "--view", "logs"], /--view logs: .* log,/],
    [["raft/play", "--to", "5"], /--to must be a time with its unit/],
    [["raft/play", "--base", "course.example"], /--base must be a whole address/],
  ];
  for (const [[source, ...flags], message] of cases) {
    const { status, stderr } = slides(project, source, "refused", ...flags);
    assert.equal(status, 1);
    assert.match(stderr, message);
  }
  assert.ok(!readdirSync(project).includes("refused"));
});

test("an author's text stays text", () => {
  const text = "1. <b>*a*</b> [b](c) `d` 50% & $x_1$ \\input{e} #2 --fix";
  const slide = { file: "01.svg", title: text, text, choices: [text], description: text, link: null };
  const deck = { title: text, about: text, lang: "en", slides: [slide] };
  assert.deepEqual(marked.parse(markdown(deck)).match(/(?<=<)\w+/g), ["h1", "p", "h2", "p", "img", "p", "ul", "li"]);
  const escaped = String.raw`50\% \& \$x\_1\$ \textbackslash{}input\{e\} \#2 -{}-fix`;
  assert.equal(beamer(deck).split(escaped).length - 1, 5);
});

test("a saved run and a lesson file that hide their answers give slides without them", async () => {
  const project = await installedPackage();
  const { Lab } = await headless();
  const { value: run } = Lab.open({ plan: Lab.open({ system: "raft" }).value.givenPlan("S1: 1\nS2: 1 2\nS3: 1 2").value });
  for (const hides of [false, true]) {
    run.hideAnswers(hides);
    const files = { json: JSON.stringify({ hide_answers: hides, ...run.plan() }), toml: run.scenarioFile().value };
    for (const [ending, text] of Object.entries(files)) {
      writeFileSync(join(project, `question.${ending}`), text);
      const deck = deckOf(project, `question.${ending}`, `question-${ending}-${hides}`);
      assert.equal(JSON.stringify(deck).includes("S2 or S3 can win"), !hides, ending);
    }
  }
});
