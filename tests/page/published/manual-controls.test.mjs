// Every button, slider, output and pointing word of the manual works with its figure. These tests need no browser.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { importFromPage } from "../support/in-node.mjs";

const { mistakeInPoint, mistakeInPress, readSetting } = await importFromPage([
  "entries/embed/figure-names.ts",
  "entries/embed/figure-values.ts",
]);
const { Lab } = await headless();

const WITH_SLIDERS = ["raft", "lock", "clock", "router", "store", "rpc", "region", "bus"];
const SIZE = { width: 784, height: 412 };
const CODE = /^```.*?^```$|`[^`\n]*`/gms;
/** A tag with its attributes, and the text after it. A slider's text is that of its fallback. */
const TAG = /<(netsplit-figure|button|input|output|span) ([^>]*)>(?:<span class="fallback">)?([^<]*)/g;

/** @typedef {{ text: string } & Record<string, string>} Element */
/** @typedef {{ page: string, src: string, view?: string, servers?: string, controls: Element[] }} Figure */

const PAGES = readdirSync(join(ROOT, "docs"), { recursive: true }).filter((path) => path.endsWith(".md"));
const FIGURES = ["README.md", ...PAGES.map((path) => `docs/${path}`)].flatMap(figuresIn);

/** Each figure has the controls since the previous one, and the last figure also those after it. @returns {Figure[]} */
function figuresIn(page) {
  const markdown = readFileSync(join(ROOT, page), "utf8").replaceAll(CODE, "");
  const figures = [];
  const waiting = [];
  for (const [, name, written, text] of markdown.matchAll(TAG)) {
    const attributes = Object.fromEntries(Array.from(written.matchAll(/([\w-]+)(?:="([^"]*)")?/g), (found) => found.slice(1)));
    if (name === "netsplit-figure") figures.push({ page, ...attributes, controls: waiting.splice(0) });
    else waiting.push({ ...attributes, text });
  }
  if (waiting.length > 0) figures.at(-1).controls.push(...waiting);
  return figures;
}

/** @param {Figure} figure */
const controlsWith = (figure, attribute) => figure.controls.filter((control) => attribute in control);

function unwrapped(result, what) {
  assert.ok(result.ok, `${what}: ${result.error?.message}`);
  return result.value;
}

/** A figure's run: a famous failure at its result, and any other at its opening. @param {Figure} figure */
async function open({ src, servers, view }) {
  const [scenario, show] = src.split("?show=");
  const first = unwrapped(Lab.open({ scenario }), src);
  const reopen = (plan) => unwrapped(Lab.open({ scenario, plan }), src);
  if (show) {
    const { opens, famous_failure: famousFailure } = unwrapped(first.press(`show ${show}`), src);
    const lab = reopen(opens);
    await lab.seekTime(famousFailure.end_us);
    return { lab, reopen, view: view ?? famousFailure.view };
  }
  const sizes = servers && first.playground().controls.find(({ id }) => id === "size").options;
  const lab = sizes ? reopen(unwrapped(first.playgroundPlan("size", sizes.indexOf(servers)), src)) : first;
  await lab.arrive();
  return { lab, reopen, view: view ?? lab.scenario().view };
}

/** Whether the words ring something in the picture. */
const rings = ({ lab, view }, pointed) => lab.svg(view, { ...SIZE, pointed }).value !== lab.svg(view, SIZE).value;

/** Presses the buttons in the order of the text. Each pointing word must ring something before or after one of them. */
async function assertButtonsAndWords(figure) {
  const run = await open(figure);
  let unseen = controlsWith(figure, "data-netsplit-point").map((word) => word["data-netsplit-point"]);
  for (const words of unseen) assert.equal(mistakeInPoint(words, run.lab.names(), "algorithm" in figure), "");
  unseen = unseen.filter((words) => !rings(run, words));
  for (const { "data-netsplit": words } of controlsWith(figure, "data-netsplit")) {
    assert.equal(mistakeInPress(words, run.lab.names()), "");
    const { opens } = unwrapped(run.lab.press(words), words);
    if (!opens) await run.lab.seekTime(run.lab.cursor().at_us + 1_000_000);
    unseen = unseen.filter((words) => !rings(run, words));
  }
  assert.deepEqual(unseen, [], "these words ring nothing");
}

/** The setting and the plan's value for a position of a slider. */
function settingAt(slider, position, lab) {
  const read = readSetting(`${slider["data-netsplit-set"]}=${position} ${slider["data-unit"] ?? ""}`, lab.figureNames());
  assert.equal(read.mistake, undefined);
  return read;
}

/** The texts of some outputs once the run has been repeated with a slider at this position. */
async function outputsAt({ lab, reopen }, slider, position, names) {
  const { setting, value } = settingAt(slider, position, lab);
  const { plan, at_us } = unwrapped(lab.withSettings(lab.savedRun(), [{ name: setting.name, value }]), setting.name);
  const repeated = reopen(plan);
  await repeated.seekTime(at_us);
  const texts = names.map((name) => repeated.output(name));
  repeated.free();
  return texts;
}

/** A slider begins at the run's value, gives each output a text in each position, and changes the first one. */
async function assertSlidersAndOutputs(t, figure) {
  const run = await open(figure);
  const outputs = controlsWith(figure, "data-netsplit-show");
  const names = outputs.map((output) => output["data-netsplit-show"]);
  for (const [n, name] of names.entries()) assert.equal(outputs[n].text, run.lab.output(name), `the written text of ${name}`);
  for (const slider of controlsWith(figure, "data-netsplit-set")) {
    const { setting, value } = settingAt(slider, slider.value, run.lab);
    assert.equal(value, setting.value, `the first value of ${setting.name}`);
    assert.equal(slider.text, `${slider.value} ${slider["data-unit"] ?? ""}`.trim(), `the fallback of ${setting.name}`);
    const seen = new Map();
    for (let position = Number(slider.min); position <= Number(slider.max); position += Number(slider.step ?? 1)) {
      const texts = await outputsAt(run, slider, position, names);
      assert.ok(texts.every(Boolean), `an output is empty with ${setting.name} at ${position}`);
      seen.set(position, texts);
    }
    t.diagnostic(Array.from(seen, ([position, texts]) => `${position}: ${texts.join(", ")}`).join("; "));
    assert.notEqual(seen.get(Number(slider.min))[0], seen.get(Number(slider.max))[0], `${setting.name} changes nothing`);
  }
}

for (const [n, figure] of FIGURES.entries()) {
  test(`the controls of figure ${n + 1} work: ${figure.src} in ${figure.page}`, async (t) => {
    await assertButtonsAndWords(figure);
    await assertSlidersAndOutputs(t, figure);
  });
}

test("each of the eight articles has buttons, a pointing word, and a slider with an output", () => {
  for (const system of WITH_SLIDERS) {
    const figures = FIGURES.filter(({ page }) => page === `docs/systems/${system}.md`);
    for (const attribute of ["data-netsplit", "data-netsplit-point", "data-netsplit-set", "data-netsplit-show"])
      assert.notDeepEqual(
        figures.flatMap((figure) => controlsWith(figure, attribute)),
        [],
        `${system} has no ${attribute}`,
      );
  }
});
