// The embed in a page of another site: what it loads, what it shows, whom it listens to.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { main } from "../../support/course.mjs";
import { laboratory } from "../../support/harness.mjs";
import { ask, frame, got, hostPage, SANDBOX } from "../../support/host-page.mjs";
import { misplaced } from "../../support/layout.mjs";
import { drawn, until } from "../../support/reading.mjs";

const lab = laboratory();

const course = hostPage.bind(null, lab);

test("before Play an embed loads its picture, its words and little else; Play brings the lab, which opens at the scenario's opening", async (t) => {
  const { visit, page } = await course(t, ({ lab }) => frame(`${lab}embed.html#raft/minority-partition`));
  const embed = page.frameLocator("iframe");
  const picture = embed.locator(".poster img");
  await picture.waitFor();
  assert.match((await picture.getAttribute("alt")) ?? "", /5 servers/);
  assert.notEqual(await embed.getByRole("heading").innerText(), "Netsplit", "the scenario's title");
  await page.waitForLoadState("networkidle");
  const loaded = visit.requests.filter((url) => url.startsWith(lab.url)).map((url) => url.slice(lab.url.length));
  assert.deepEqual(
    loaded.filter((path) => /wasm|^netsplit|data\/words/.test(path)),
    [],
  );
  assert.equal(loaded.filter((path) => path.startsWith("data/pictures/")).length, 1, "one poster");
  const sizes = await Promise.all(
    loaded
      .filter((path) => !path.startsWith("data/pictures/"))
      .map(async (path) => gzipSync(await (await fetch(`${lab.url}${path}`)).text()).length),
  );
  const sum = sizes.reduce((a, b) => a + b, 0);
  t.diagnostic(`before Play, without the picture: ${sum} bytes (gzip)`);
  assert.ok(sum < 16_640, `${sum} bytes: ${loaded.join(" ")}`);

  await embed.getByRole("button", { name: "Play" }).click();
  await embed.getByRole("button", { name: "Pause", exact: true }).waitFor();
  assert.ok(visit.requests.some((url) => url.endsWith(".wasm")));
  assert.equal(await embed.locator(".poster").count(), 0);
  assert.ok(
    await embed.locator("netsplit-time .play").evaluate((button) => button === document.activeElement),
    "the focus is on the button that took its place",
  );
});

test("an embed that is asked for more shows it; what it cannot use it says", async (t) => {
  const { page } = await course(t, ({ lab }) =>
    frame(`${lab}embed.html?story=1&actions=1&views=1&parent=course&theme=dark`, 'width="800" height="560"'),
  );
  const embed = page.frameLocator("iframe");
  await embed.getByRole("button", { name: "Play" }).click();
  await embed.locator("netsplit-notice", { hasText: "URL has an invalid value for parent" }).waitFor();
  await embed.getByRole("region", { name: "Story" }).waitFor();
  await embed.getByRole("button", { name: "Partition…" }).waitFor();
  await embed.getByRole("tab", { name: "Log" }).click();
  assert.equal(await embed.locator(":root").evaluate((root) => getComputedStyle(root).colorScheme), "dark");
});

test("in a small embed, the prediction opens beside a picture as high as the poster's, and Controls over it", async (t) => {
  const path = "embed.html?story=1&actions=1&views=1#lock/first-lock";
  const visit = await lab.visit(t, { path, size: { width: 640, height: 420 }, calm: true, started: false });
  const { page } = visit;
  const poster = await page.locator(".poster-picture").boundingBox();
  assert.equal(poster.height, 288);
  await page.locator(".poster-play").click();
  for (const [opener, parts] of [
    [".unfold", [".story-head > p", ".story-guess"]],
    [".embed-more", ["#view-cluster", "netsplit-actions", "[aria-label=Speed]"]],
  ]) {
    await page.locator(opener).click();
    for (const part of parts) assert.ok(await page.locator(part).isVisible(), part);
    const x = opener === ".unfold" ? (await page.locator("netsplit-story").boundingBox()).width : 0;
    assert.deepEqual(await page.locator("#stage").boundingBox(), { ...poster, x, width: poster.width - x });
    await main(page).click({ trial: true });
    await visit.assertAccessible();
    await page.keyboard.press("Escape");
    for (const part of parts) assert.ok(await page.locator(part).isHidden(), part);
    assert.equal(await page.locator(`${opener}:focus`).count(), 1);
  }
});

test("Open in the full lab: the same run at the same event, in a window of its own", async (t) => {
  const { page, visit } = await course(t, ({ lab }) => frame(`${lab}embed.html?actions=1&perform=0`));
  const embed = page.frameLocator("iframe");
  await embed.getByRole("button", { name: "Play" }).click();
  await embed.getByRole("button", { name: "Pause", exact: true }).waitFor();
  await embed.getByRole("button", { name: "Controls", exact: true }).click();
  await embed.getByRole("button", { name: "Crash…" }).click();
  await embed.getByRole("menuitem", { name: /leader/ }).click();
  const opened = page.context().waitForEvent("page");
  await embed.getByRole("link", { name: "Open in the full lab" }).click();
  const whole = await opened;
  await whole.waitForSelector(":root[data-lab=ready]");
  const here = await embed.locator(".scrubber input").getAttribute("aria-valuetext");
  const place = (text) => text?.split(" of ")[0];
  await whole.waitForFunction(
    (text) => document.querySelector("input[type=range]")?.getAttribute("aria-valuetext")?.split(" of ")[0] === text,
    place(here),
  );
  await whole.waitForFunction(() => document.querySelector("netsplit-lab").app.lab.nodeCounts().down === 1);
  assert.deepEqual(visit.complaints, []);
});

test("messages: the parent's are obeyed and answered, and it is told what happens", async (t) => {
  const { page } = await course(t, ({ lab, host }) => frame(`${lab}embed.html?parent=${host}`));
  await page.waitForFunction(() => Reflect.get(window, "got").some((each) => each.type === "ready"));
  const idle = await ask(page, { type: "state" });
  assert.deepEqual([idle.type, idle.state.loaded, idle.origin], ["done", false, new URL(lab.url).origin]);

  const stepped = await ask(page, { type: "step", kind: "story" });
  assert.equal(stepped.type, "done");
  assert.ok(stepped.state.loaded && !stepped.state.playing, "it opens paused");
  assert.equal(stepped.state.scenario, "raft/leader-crash");
  const back = await ask(page, { type: "step", way: -1 });
  assert.equal(back.state.event, stepped.state.event - 1);
  const sought = await ask(page, { type: "seek", event: 12 });
  assert.equal(sought.state.event, 12);
  const later = await ask(page, { type: "seek", time_us: 2_000_000 });
  assert.ok(later.state.at_us >= 1_000_000);
  assert.match(later.state.fingerprint, /^[0-9a-f]+$/);

  assert.equal((await ask(page, { type: "play" })).state.playing, true);
  await page.waitForFunction(() => Reflect.get(window, "got").some((each) => each.type === "event"));
  const { event } = (await got(page)).find((each) => each.type === "event");
  assert.match(event.text, /S\d/);
  assert.equal((await ask(page, { type: "pause" })).state.playing, false);
  const opened = await ask(page, { type: "open", address: "raft/split-vote?seed=11" });
  assert.deepEqual([opened.state.scenario, opened.state.seed, opened.state.playing], ["raft/split-vote", "11", false]);
  await page.waitForFunction(() =>
    Reflect.get(window, "got").some((each) => each.type === "state" && each.state.scenario === "raft/split-vote"),
  );
});

test("messages: the page is told of changed verdicts, of a goal that is met, and how high the frame should be", async (t) => {
  const { page } = await course(t, ({ lab, host }) => frame(`${lab}embed.html?parent=${host}#raft/even-majority`));
  const heights = async () =>
    (await got(page))
      .filter(({ type, subject }) => type === "resize" || subject === "lti.frameResize")
      .map(({ type, height }) => [type, height]);
  await page.waitForFunction(() => Reflect.get(window, "got").some((each) => each.subject));
  assert.deepEqual(await heights(), [
    ["resize", 440],
    [undefined, 440],
  ]);
  await page.evaluate(() => void (document.querySelector("iframe") ?? document.body).setAttribute("width", "400"));
  await page.waitForFunction(() => Reflect.get(window, "got").filter((each) => each.subject).length === 2);
  assert.deepEqual((await heights()).at(-1), [undefined, 320]);
  await page.evaluate(() => void (document.querySelector("iframe") ?? document.body).setAttribute("height", "320"));

  await ask(page, { type: "play" });
  await page.waitForFunction(() =>
    Reflect.get(window, "got").some((each) => each.type === "verdict" && each.verdict.status === "violated"),
  );
  const { verdict } = (await got(page)).find((each) => each.type === "verdict" && each.verdict.status === "violated");
  assert.match(verdict.text, /violated/);
  assert.ok(verdict.property && verdict.name && verdict.event > 0 && verdict.at_us > 0, JSON.stringify(verdict));
  await page.waitForFunction(() => Reflect.get(window, "got").some((each) => each.type === "completed"));
  const completed = (await got(page)).filter((each) => each.type === "completed");
  assert.equal(completed.length, 1);
  assert.equal(completed[0].state.goal, true);
  assert.equal((await heights()).length, 4, "a height that the page gives is no news");
});

test("slides: one that goes pauses, one that comes plays if the address says so", async (t) => {
  const say = (word) => frames[0]?.postMessage(word, "*");
  for (const slides of [true, false]) {
    const { page } = await course(t, ({ lab, host }) => frame(`${lab}embed.html?parent=${host}${slides ? "&slides=1" : ""}`));
    await page.waitForFunction(() => Reflect.get(window, "got").length > 0);
    await page.evaluate(say, "slide:start");
    const { state } = await ask(page, { type: "state" });
    assert.equal(state.playing, slides);
    if (!slides) await ask(page, { type: "play" });
    await page.evaluate(say, "slide:stop");
    assert.equal((await ask(page, { type: "state" })).state.playing, false);
  }
});

test("the manual's script works as it stands there, and its table names what embeds send", async (t) => {
  const manual = await readFile(new URL("../../../../docs/embedding.md", import.meta.url), "utf8");
  const script = /```js\n(const frame = document\.querySelector\("iframe"\);[\s\S]*?)```/.exec(manual)?.[1] ?? "";
  assert.match(script, /type: "open", address: "raft\/split-vote\?seed=11"/);
  const { page } = await course(
    t,
    ({ lab, host }) => `${frame(`${lab}embed.html?parent=${host}`)}<script src="example.js"></script>`,
    { "example.js": script.replaceAll("https://example.org", new URL(lab.url).origin) },
  );
  await page.waitForFunction(() => Reflect.get(window, "got").some((each) => each.type === "done" && each.id === 1));
  const { state } = (await got(page)).find((each) => each.type === "done");
  assert.deepEqual([state.scenario, state.seed], ["raft/split-vote", "11"]);

  const table = manual.slice(manual.indexOf("| To the embed"));
  const row = (start) => table.split("\n").find((line) => line.startsWith(`| \`${start}`)) ?? "";
  const words = (line) => new Set([...line.matchAll(/`([\w-]+)`/g)].map((match) => match[1]));
  assert.deepEqual([...words(row('{ type: "state", state }'))].sort(), Object.keys(state).sort());
  const sources = await Promise.all(
    ["messages.ts", "commands.ts"].map((name) =>
      readFile(new URL(`../../../../www/entries/embed/${name}`, import.meta.url), "utf8"),
    ),
  );
  const codes = new Set(
    [...sources.join("\n").matchAll(/code: "([\w-]+)"|refuse\(\w+, "([\w-]+)"/g)].map((match) => match[1] ?? match[2]),
  );
  assert.deepEqual([...words(row('{ type: "done", id, state }'))].sort(), [...codes].sort());
});

test("messages that are malformed, too long or cannot be obeyed are answered with an error, and change nothing", async (t) => {
  const { page } = await course(t, ({ lab, host }) => frame(`${lab}embed.html?parent=${host}`));
  await page.waitForFunction(() => Reflect.get(window, "got").length > 0);
  const before = (await ask(page, { type: "seek", event: 40 })).state;
  const refused = [
    [{ type: "explode" }, "unknown-type"],
    [{ type: ["play"] }, "unknown-type"],
    [{ type: "__proto__" }, "unknown-type"],
    [{ netsplit: 2, type: "play" }, "version"],
    [{ type: "play", fast: true }, "malformed"],
    [{ type: "seek" }, "malformed"],
    [{ type: "seek", event: -1 }, "malformed"],
    [{ type: "seek", event: 1.5 }, "malformed"],
    [{ type: "seek", event: "12" }, "malformed"],
    [{ type: "seek", event: 1, time_us: 1 }, "malformed"],
    [{ type: "seek", time_us: Number.MAX_SAFE_INTEGER }, "too-far"],
    [{ type: "step", way: 2 }, "malformed"],
    [{ type: "open" }, "malformed"],
    [{ type: "open", address: "#v1.AAAA" }, "refused"],
    [{ type: "open", address: "raft/no-such-thing" }, "refused"],
    [{ type: "open", address: "scenarios" }, "malformed"],
    [{ type: "open", address: "#scenarios?level=first" }, "malformed"],
    [{ type: "open", address: "#" }, "malformed"],
    [{ type: "open", address: "?seed=3" }, "malformed"],
    [{ type: "open", address: "#v1.".padEnd(300_000, "A") }, "too-long"],
  ];
  for (const [message, code] of refused) {
    const answer = await ask(page, message);
    assert.deepEqual([answer.type, answer.code], ["error", code], JSON.stringify(message).slice(0, 80));
    assert.ok(answer.message.length > 10);
  }
  // Without an id that can be sent back: answered all the same.
  for (const message of [
    "play",
    7,
    null,
    [1],
    { netsplit: 1, type: "play", id: { deep: 1 } },
    Object.fromEntries([..."abcdefghijkl"].map((key) => [key, 1])),
  ]) {
    const n = (await got(page)).length;
    await page.evaluate((message) => frames[0]?.postMessage(message, "*"), message);
    // What the page is told of the run may come in between.
    await page.waitForFunction(
      (n) =>
        Reflect.get(window, "got")
          .slice(n)
          .some((each) => each.type === "error"),
      n,
    );
  }
  const { state } = await ask(page, { type: "state" });
  assert.deepEqual({ ...state, caption: "" }, { ...before, caption: "" });
});

test("what is asked for when the lab stops, and after it, is answered with an error", async (t) => {
  const { page, visit } = await course(t, ({ lab, host }) => frame(`${lab}embed.html?parent=${host}`));
  visit.expectComplaint(/stopped/);
  await page.waitForFunction(() => Reflect.get(window, "got").length > 0);
  await ask(page, { type: "seek", event: 12 });
  await page.frames()[1]?.evaluate(async () => {
    const { Lab } = await import(new URL(document.querySelector("netsplit-lab").app.wasm.instance.path, location.href).href);
    Lab.prototype.step = () => {
      throw new WebAssembly.RuntimeError("unreachable executed");
    };
  });
  for (const type of ["step", "step", "play"]) {
    const answer = await ask(page, { type });
    assert.deepEqual([answer.type, answer.code], ["error", "stopped"]);
  }
  assert.equal((await ask(page, { type: "state" })).state.loaded, false);
});

test("an embed whose lab cannot be fetched says so, and tries again", async (t) => {
  const { page, visit } = await course(t, ({ lab, host }) => frame(`${lab}embed.html?parent=${host}`));
  visit.expectComplaint(/request failed|Failed to (load|fetch)/);
  const embed = page.frameLocator("iframe");
  await embed.locator(".poster img").waitFor();
  await page.waitForFunction(() => Reflect.get(window, "got").length > 0);
  await page.route(/lab\/lab-/, (route) => route.abort());
  await embed.getByRole("button", { name: "Play" }).click();
  await embed.getByRole("alert").filter({ hasText: "could not be loaded" }).waitFor();
  const answer = await ask(page, { type: "play" });
  assert.deepEqual([answer.type, answer.code], ["error", "stopped"]);
  await page.unroute(/lab\/lab-/);
  await embed.getByRole("button", { name: "Try again" }).click();
  await embed.getByRole("button", { name: "Pause", exact: true }).waitFor();
});

test("while the wasm loads, a narrow embed offers only the poster's Play, and that press is kept", async (t) => {
  const { page } = await course(t, ({ lab }) => frame(`${lab}embed.html?actions=1`, 'width="320" height="280"'));
  const embed = page.frameLocator("iframe");
  let hold;
  const held = new Promise((resolve) => (hold = resolve));
  await page.route(/\.wasm/, hold);
  await embed.getByRole("button", { name: "Play" }).click();
  const wasm = await held;
  await embed.locator("netsplit-time .play").waitFor({ state: "attached" });
  assert.deepEqual(await embed.getByRole("button").allInnerTexts(), ["Play"]);
  await wasm.continue();
  await embed.getByRole("button", { name: "Pause", exact: true }).and(embed.locator(":focus")).waitFor();
});

test("messages of another origin, or of another frame of the right one, are not heard", async (t) => {
  const strange = await course(t, ({ lab }) => frame(`${lab}embed.html?parent=https://course.example`));
  const play = () => frames[0]?.postMessage({ netsplit: 1, type: "play", id: 1 }, "*");
  await strange.page.frameLocator("iframe").locator(".poster img").waitFor();
  await strange.page.evaluate(play);
  // No parent named: not a word.
  const silent = await course(t, ({ lab }) => frame(`${lab}embed.html`));
  await silent.page.frameLocator("iframe").locator(".poster img").waitFor();
  await silent.page.evaluate(play);
  // The right origin, but a sibling.
  const sibling = await course(
    t,
    ({ lab, host }) => `${frame(`${lab}embed.html?parent=${host}`)}<iframe src="/sibling.html" title="Sibling"></iframe>`,
    {
      "sibling.html": '<!doctype html><title>Sibling</title><script src="sibling.js"></script>',
      "sibling.js":
        'setInterval(() => (parent.frames[0]?.postMessage({ netsplit: 1, type: "play", id: 1 }, "*"), (parent.asked = (parent.asked ?? 0) + 1)), 50);',
    },
  );
  await sibling.page.frameLocator("iframe >> nth=0").locator(".poster img").waitFor();
  // The sibling asks several times.
  await sibling.page.waitForFunction(() => Reflect.get(window, "asked") > 5);
  for (const { page } of [strange, silent, sibling]) {
    await drawn(page);
    // The right page is told that it listens, and how high it would like to be.
    const told =
      page === sibling.page
        ? (await got(page)).filter(({ type, subject }) => type !== "ready" && type !== "resize" && !subject)
        : await got(page);
    assert.deepEqual(told, []);
    assert.equal(await page.frameLocator("iframe >> nth=0").locator(".poster-play").getAttribute("aria-disabled"), null);
  }
});

test("out of view nothing loads and nothing plays", async (t) => {
  const { page, visit } = await course(
    t,
    ({ lab, host }) => `<p style="height: 3000px"></p>${frame(`${lab}embed.html?parent=${host}`)}<p style="height: 3000px"></p>`,
  );
  await page.waitForFunction(() => Reflect.get(window, "got").length > 0);
  const refused = await ask(page, { type: "play" });
  assert.equal(refused.code, "out-of-view");
  assert.ok(!visit.requests.some((url) => url.endsWith(".wasm")));
  await page.locator("iframe").scrollIntoViewIfNeeded();
  // A frame learns a little later that it is in view.
  await until(
    page,
    () => ask(page, { type: "play" }),
    ({ state }) => state?.playing,
  );
  await page.evaluate(() => scrollTo(0, 0));
  await until(
    page,
    () => ask(page, { type: "state" }),
    ({ state }) => state.playing === false,
  );
});

test("a frame of any size has room for all of the embed, with what was asked for, too", async (t) => {
  for (const { more, touch, frames } of [
    {
      more: "",
      touch: true,
      frames: [
        [320, 280],
        [480, 360],
        [960, 600],
      ],
    },
    {
      more: "?story=1&actions=1&views=1",
      touch: false,
      frames: [
        [320, 280],
        [320, 400],
        [640, 420],
        [1280, 720],
      ],
    },
  ]) {
    const visit = await lab.visit(t, { path: `embed.html${more}#raft/leader-crash`, touch, calm: true, started: false });
    const { page } = visit;
    for (const [width, height] of frames) {
      await page.setViewportSize({ width, height });
      assert.deepEqual(await misplaced(page), [], `${width} x ${height}, before Play`);
    }
    await visit.assertAccessible();
    await page.locator(".poster-play").click();
    await visit.started();
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    await page.getByRole("button", { name: "Play", exact: true }).waitFor();
    // Sentences have two lines, or three: always the same one is looked at.
    await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(799_000));
    await page.locator(".caption-text", { hasText: "commits entry 3" }).waitFor();
    for (const [width, height] of frames) {
      await page.setViewportSize({ width, height });
      await drawn(page);
      const frame = `${width} x ${height}${more}`;
      assert.deepEqual(await misplaced(page), [], frame);
      const boxes = await page.evaluate(() =>
        [".chip", "netsplit-full a", "netsplit-stage", ".caption-text", ".play", ".scrubber"].map((name) => ({
          name,
          ...document.querySelector(name)?.getBoundingClientRect().toJSON(),
        })),
      );
      for (const { name, left, right, top, bottom } of boxes) {
        assert.ok(
          left >= 0 && top >= 0 && right <= width + 0.5 && bottom <= height + 0.5,
          `${frame}: ${name}: ${left}, ${top}, ${right}, ${bottom}`,
        );
      }
      const stage = boxes.find(({ name }) => name === "netsplit-stage");
      assert.ok(stage.height >= (more ? 80 : 120), `${frame}: the stage is ${stage.height} high`);
    }
    await visit.assertAccessible();
    await page.locator(".chip").click();
    await page.getByRole("heading", { name: /Election Safety/ }).waitFor();
    await page.keyboard.press("Escape");
    await page.locator("netsplit-panel").waitFor({ state: "hidden" });
    if (!more) continue;
    // A lesson offers its steps from its start on.
    await page.evaluate(() => document.querySelector("netsplit-lab").app.time.seekTime(800_000));
    await page.locator(".steps button").click();
    await page.locator(".steps li.done").first().waitFor({ state: "attached" });
  }
});

test("Share makes an embed: the preview shows it, and the snippet works in a page of another site", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.keyboard.press("ArrowRight");
  await page.getByRole("button", { name: "Share" }).click();
  const dialog = page.getByRole("dialog", { name: "Share" });
  await dialog.getByText("Embed", { exact: true }).click();
  await dialog.getByLabel("Opens with").selectOption("here");
  await dialog.getByLabel("Actions for the reader").selectOption("1");
  await dialog.getByLabel("Size").selectOption("small");
  await dialog.getByLabel(/^Origin of the page/).fill("course.example");
  await dialog.getByLabel("Theme").selectOption("dark");
  await dialog.getByText("An origin is a scheme").waitFor();
  await dialog.getByLabel(/^Origin of the page/).fill("https://course.example");
  const lines = dialog.getByRole("textbox", { name: "Snippet" });
  await lines.focus();
  const snippet = await until(
    page,
    () => lines.inputValue(),
    (text) => text.includes("parent="),
  );
  assert.match(snippet, /^<iframe src="[^"<>]*embed\.html\?actions=1&amp;theme=dark&amp;parent=https:\/\/course\.example#v1\./);
  for (const attribute of ['title="Netsplit: ', `sandbox="${SANDBOX}"`, 'width="320"', 'height="280"'])
    assert.ok(snippet.includes(attribute), attribute);
  assert.doesNotMatch(snippet, /loading=|data:/);
  await dialog.getByText("the snippet works only for you").waitFor();
  await dialog.getByLabel("Address of the published lab").fill("https://course.example/lab/index.html#raft");
  await lines.focus();
  const published = await until(
    page,
    () => lines.inputValue(),
    (text) => text !== "" && text !== snippet,
  );
  assert.equal(published, snippet.replace(lab.url, "https://course.example/lab/"));
  // The run that is shared, where it stands, and no other picture of its scenario; the same with Play.
  const here = await page.locator("#stage > .twin").innerText();
  const preview = page.frameLocator(".embed-preview iframe");
  await preview.locator(".twin [role=option]").first().waitFor({ state: "attached" });
  // The small embed has fewer entries in its grid, which follows the nodes and the messages.
  const beforeGrid = (text) => text.split("\nLog of ")[0].replace(/\n.* lags? behind.*/, "");
  assert.equal(beforeGrid(await preview.locator(".twin").innerText()), beforeGrid(here));
  await preview.getByRole("button", { name: "Play", exact: true }).waitFor();
  const at = await page.locator(".scrubber input").getAttribute("aria-valuetext");

  const host = await course(t, () => snippet);
  const embed = host.page.frameLocator("iframe");
  // Not the one of the picture that stands there first.
  await embed.getByRole("region", { name: "Time" }).getByRole("button", { name: "Play" }).click();
  await embed.getByRole("button", { name: "Pause", exact: true }).waitFor();
  const there = await embed.locator(".scrubber input").getAttribute("aria-valuetext");
  assert.equal(there?.split(" of ")[0]?.startsWith("event"), true);
  assert.ok(
    Number(/event ([\d,]+)/.exec(there ?? "")?.[1]?.replaceAll(",", "")) >=
      Number(/event ([\d,]+)/.exec(at ?? "")?.[1]?.replaceAll(",", "")),
  );
});

test("with slides=1 an embed has larger text, passes Page Down on, and prints within its frame", async (t) => {
  const { page } = await course(t, ({ lab, host }) =>
    frame(`${lab}embed.html?slides=1&parent=${host}`, 'width="1200" height="600"'),
  );
  const embed = page.frameLocator("iframe");
  await embed.getByRole("button", { name: "Play" }).click();
  await embed.getByRole("button", { name: "Pause", exact: true }).click();
  assert.ok(await embed.locator(".caption-text").evaluate((text) => Number.parseFloat(getComputedStyle(text).fontSize) > 18));
  await page.evaluate(() => addEventListener("message", ({ data }) => window.got.push(data)));
  await page.keyboard.press("PageDown");
  await page.waitForFunction(
    () => window.got.includes('{"method":"next","args":[]}') && document.activeElement === document.body,
  );

  await embed.locator("body").evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  await embed.locator("netsplit-lab").waitFor({ state: "hidden" });
  assert.ok(await embed.locator(".sheet tr:last-child").evaluate((row) => row.getBoundingClientRect().bottom <= innerHeight));
});
