// What an animation's frames show and say. These tests need no browser and no rasterizer.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { marked } from "marked";
import { decoded } from "../support/animation.mjs";
import { ROOT } from "../support/harness.mjs";
import { headless } from "../support/headless.mjs";
import { importFromPage } from "../support/in-node.mjs";

const MODULES = ["colors", "frame", "gif", "make", "markdown", "script"].map((name) => `share/animation/${name}.ts`);
const { COLORS, Frame, GifWriter, makeAnimation, markdownOf, paletteOf, scriptOf, within } = await importFromPage(MODULES);
const { Lab, unwrap } = await headless();

const ruler = (text, { size }) => 0.6 * size * text.length;
const total = (shots) => shots.reduce((sum, { ms }) => sum + ms, 0);

function famousFailure(scenario, id) {
  const { plan } = unwrap(unwrap(Lab.open({ scenario })).rehearse(id));
  return unwrap(Lab.open({ scenario, plan }));
}

/** The shots of a script with their pictures. It stops before anything is painted. */
async function shotsOf(script, options = {}) {
  const shots = [];
  function* edit(all) {
    for (const shot of all) {
      shots.push({ ...shot, svg: options.withPictures ? shot.picture() : "" });
      yield shot;
    }
  }
  const stop = new Error("painting begins");
  const paint = () => Promise.reject(stop);
  const studio = { open: (source) => Lab.open(source), timeText: String, ruler, paint, report() {} };
  const made = makeAnimation(script, { theme: "light", algorithm: false, edit, ...options }, studio);
  const tooLong = await made.catch((error) => assert.equal(error, stop));
  // The last one is the first of the painted ones.
  return tooLong ?? shots.slice(0, -1);
}

test("a famous failure opens with its question, dwells on callouts, and holds its result", async () => {
  const lab = famousFailure("lock/play", "paused-holder");
  const { end_us, result } = unwrap(lab.rehearse("paused-holder"));
  const shots = await shotsOf(scriptOf(lab), { withPictures: true });
  assert.match(shots[0].caption, /Who writes last\?$/);
  assert.ok(total(shots.slice(0, -1).filter(({ svg }) => svg.includes('data-id="callout"'))) >= 3000);
  const last = shots.at(-1);
  assert.deepEqual([last.at_us, last.cards[0].headline, last.caption], [end_us, result, ""]);
  assert.ok(last.ms >= 4000);

  const cured = (await shotsOf(scriptOf(lab, true))).at(-1);
  assert.equal(cured.cards[0].headline, unwrap(lab.rehearse("paused-holder", true)).result);
  const part = (await shotsOf(within(scriptOf(lab), undefined, end_us - 50_000))).at(-1);
  assert.equal(part.at_us, end_us - 50_000);
  assert.notEqual(part.cards[0].headline, result);
});

test("a lesson's captions follow the animation's clock, and its ending tells the takeaway", async () => {
  const lab = unwrap(Lab.open({ scenario: "raft/acknowledged-write" }));
  const shots = await shotsOf(scriptOf(lab));
  assert.equal(shots[0].cards[0].reason, lab.scenario().question);
  assert.notEqual(shots.at(-1).cards[0].reason, lab.scenario().question);
  assert.equal(lab.plan().interventions.length, 0);

  // A machine that takes longer over each frame tells the same.
  function* slowly(all) {
    for (const shot of all) {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 15);
      captions.push(shot.caption);
      yield shot;
    }
  }
  const captions = [];
  await shotsOf(scriptOf(lab), { edit: slowly });
  assert.deepEqual(
    captions.slice(0, -1),
    shots.map(({ caption }) => caption),
  );
});

test("a played run begins shortly before its first action, and ends where it was left", async () => {
  const lab = unwrap(Lab.open({ scenario: "raft/play" }));
  await lab.seekTime(30_000_000);
  unwrap(lab.press("crash leader"));
  await lab.seekTime(30_600_000);
  const before = [lab.cursor(), lab.fingerprint()];
  const shots = await shotsOf(scriptOf(lab));
  assert.ok(shots[0].at_us > 29_000_000 && shots[0].at_us < 30_000_000);
  assert.equal(shots.at(-1).at_us, 30_600_000);
  assert.ok(shots.some(({ caption }) => /crash/.test(caption)));
  assert.ok(shots.some(({ caption }) => /becomes leader/.test(caption)));
  assert.deepEqual([lab.cursor(), lab.fingerprint()], before);
});

test("a script of more than two minutes is refused, with an end that fits", async () => {
  const script = within(scriptOf(unwrap(Lab.open({ scenario: "raft/play" }))), undefined, 600_000_000);
  const { max_ms, fits_us } = await shotsOf(script);
  assert.equal(max_ms, 120_000);
  const length_ms = total(await shotsOf(within(script, undefined, fits_us)));
  assert.ok(length_ms > 100_000 && length_ms <= max_ms, `${length_ms} ms`);
});

test("a walkthrough rests at each stop with its text", async () => {
  const lab = unwrap(Lab.open({ scenario: "raft/step-by-step" }));
  const { stops_us } = lab.walkthrough();
  const shots = await shotsOf(within(scriptOf(lab), stops_us[2], stops_us[5]));
  for (const stop of [2, 3, 4, 5]) {
    unwrap(lab.goToStop(stop));
    const { text } = lab.walkthrough();
    assert.ok(
      shots.some(({ caption, ms, at_us }) => caption === text && ms >= 2000 && at_us === stops_us[stop]),
      text,
    );
  }
});

test("a picture that changes everywhere gets half the frames, and keeps its length", async () => {
  const script = within(scriptOf(unwrap(Lab.open({ scenario: "raft/play" }))), 1_000_000, 1_100_000);
  const paint = (_, { width, height }) => randomBytes(4 * width * height).map((byte, at) => (at % 4 === 3 ? 255 : byte & 0xc0));
  const studio = { open: (source) => Lab.open(source), timeText: String, ruler, paint, report() {} };
  const { gif } = await makeAnimation(script, { theme: "light", algorithm: false, width: 360 }, studio);
  const { delays_ms } = decoded(gif);
  const shots = await shotsOf(script);
  assert.ok(delays_ms.length < 0.7 * shots.length, `${delays_ms.length} of ${shots.length}`);
  assert.equal(total(delays_ms.map((ms) => ({ ms }))), 10 * Math.round(total(shots) / 10));
});

test("a user's texts stay text, and stay within the frame", () => {
  const title = `<script>&"${"w".repeat(200)}\u0001`;
  const frame = new Frame(title, { width: 400, height: 300 }, "light", ruler);
  const picture = () => '<svg width="400" height="300"></svg>';
  const shot = { clock: "1.000 s", cards: [], caption: "</text> ".repeat(500), picture };
  frame.makeRoomFor(shot);
  const svg = frame.svgOf(shot);
  assert.ok(!svg.includes("<script") && !svg.includes("\u0001") && !svg.includes("</text> "));
  assert.doesNotMatch(svg, /w{40}/);
  assert.ok(frame.size.height < 800);

  const html = marked.parseInline(markdownOf("a ] <b> *c*\n$d$", "my films/a (1).gif", "https://course.example/(x)/#v1.a"));
  const image = '<img src="my%20films/a%20%281%29.gif" alt="a ] &lt;b&gt; *c* $d$">';
  assert.equal(html, `<a href="https://course.example/%28x%29/#v1.a">${image}</a>`);
});

test("the colors are the lab's, and a GIF keeps them exactly", () => {
  const source = readFileSync(join(ROOT, "src/kit/drawing/palette.rs"), "utf8");
  for (const [theme, colors] of Object.entries(COLORS)) {
    const [declared] = new RegExp(`static ${theme.toUpperCase()}:.*?};`, "s").exec(source);
    const hexes = Object.values(colors).flat();
    assert.deepEqual(hexes, declared.match(/#\w{6}/g));
    assert.ok(paletteOf(theme).length < 256);

    const row = (colors) => new Uint8Array(Buffer.from(colors.map((hex) => `${hex.slice(1)}ff`).join(""), "hex"));
    const changed = [hexes[2], ...hexes.slice(1)];
    const writer = new GifWriter(hexes.length, 1, paletteOf(theme));
    for (const pixels of [row(hexes), row(hexes), row(changed)]) writer.add(pixels, 80);
    const { first, last, delays_ms, loops } = decoded(writer.finish());
    assert.deepEqual([first, last, delays_ms, loops], [row(hexes), row(changed), [160, 80], true]);
  }
});
