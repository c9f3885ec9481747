// Embeds in quizzes and graded challenges: their limits, the messages for grading, and the snippet's picture.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { playToEnding } from "../../support/drag.mjs";
import { BINARY, laboratory, serve } from "../../support/harness.mjs";
import { ask, frame, hostPage } from "../../support/host-page.mjs";
import { misplaced } from "../../support/layout.mjs";
import { settled, until } from "../../support/reading.mjs";

const lab = laboratory();

/** A host page whose embed has loaded its lab. */
async function embedded(t, query, hash = "#raft/leader-crash") {
  const host = await hostPage(lab, t, ({ lab, host }) => frame(`${lab}embed.html?parent=${host}&${query}${hash}`));
  await host.page.waitForFunction(() => window.got.some(({ type }) => type === "ready"));
  const { state } = await ask(host.page, { type: "verdicts" });
  return { ...host, state, embed: host.page.frames()[1] };
}

const stateOf = async (page) => (await ask(page, { type: "state" })).state;
const reaches = (page, at_us) =>
  until(
    page,
    () => stateOf(page),
    (state) => state.at_us === at_us && !state.playing,
  );

test("a time range opens at its start, and no message, key or playback leaves it", async (t) => {
  const { page, embed, state } = await embedded(t, "from=1.5&to=1600ms&perform=0");
  const [FROM, TO] = [1_500_000, 1_600_000];
  assert.equal(state.at_us, FROM);
  const after = async (message) => (await ask(page, message)).state.at_us;
  assert.equal(await after({ type: "step", way: -1 }), FROM);
  assert.equal(await after({ type: "step", kind: "story", way: -1 }), FROM);
  assert.equal(await after({ type: "seek", event: 0 }), FROM);
  await ask(page, { type: "play" });
  await reaches(page, TO);
  await embed.locator(".caption-text", { hasText: "This embed ends at 1.600" }).waitFor();
  for (const message of [
    { type: "step" },
    { type: "step", kind: "story" },
    { type: "seek", time_us: 9e6 },
    { type: "seek", event: 9000 },
  ])
    assert.equal(await after(message), TO, JSON.stringify(message));
  assert.equal((await stateOf(page)).end_us, TO, "nothing later was simulated");

  const slider = embed.locator(".scrubber input");
  assert.deepEqual([await slider.getAttribute("min"), await slider.getAttribute("max")], [String(FROM), String(TO)]);
  await embed.locator(".play").press("Home");
  await reaches(page, FROM);
  assert.equal(await after({ type: "open", address: "raft/split-vote" }), FROM);
});

test("at the highest speed, a lesson stops at its ending before the time range ends", async (t) => {
  const { page } = await lab.visit(t, { path: "embed.html?story=1&to=5s#raft/leader-crash", calm: true });
  await settled(page);
  await page.evaluate(() => document.querySelector("netsplit-lab").app.time.setSpeed(1e8));
  await playToEnding(page);
  const { at_us } = await page.evaluate(() => document.querySelector("netsplit-lab").app.lab.cursor());
  assert.ok(at_us < 5e6, `stopped at ${at_us}`);
});

test("only the chosen actions are offered, and the others are refused", async (t) => {
  const { page, embed } = await embedded(t, "actions=crash,heal&perform=0");
  await embed.getByRole("button", { name: "Controls", exact: true }).press("Enter");
  const buttons = () => embed.getByRole("toolbar").getByRole("button").allInnerTexts();
  assert.deepEqual(await buttons(), ["Crash…"]);
  const before = await stateOf(page);
  for (const action of [{ pause: 0 }, { cut: { isolate: 0 } }, { restart: [0, true] }, { crash: 0, pause: 1 }, "reset-channels"])
    assert.equal((await ask(page, { type: "act", action })).code, "refused", JSON.stringify(action));
  assert.deepEqual(await stateOf(page), before);
  // A control that was overlooked would get no further than this.
  assert.equal(await embed.evaluate(() => document.querySelector("netsplit-lab").app.actions.act({ pause: 0 })), false);

  const twin = embed.locator("#stage > .twin");
  await twin.press("c");
  await twin.press("ArrowDown");
  await twin.press("Shift+F10");
  await embed.getByRole("menu").waitFor();
  assert.deepEqual(await embed.getByRole("menuitem").allInnerTexts(), ["Crash", "Only events on S2", "Select more", "Inspect"]);
  await embed.getByRole("menuitem", { name: "Crash" }).click();
  await embed.getByRole("button", { name: "Undo", exact: true, disabled: false }).waitFor();
  assert.deepEqual(await buttons(), ["Crash…"], "and no Restart");
  const { x, y, width, height } = await embed.locator("netsplit-stage canvas").boundingBox();
  await page.mouse.move(x + width * 0.45, y + 3);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.55, y + height - 3, { steps: 3 });
  await page.mouse.up();
  assert.equal(
    await embed.evaluate(() =>
      document
        .querySelector("netsplit-lab")
        .app.lab.links()
        .some(({ cut }) => cut),
    ),
    false,
  );
});

test("the author's action before the range cannot be undone, and a misspelled action is reported", async (t) => {
  const author = await embedded(t, "perform=0");
  await ask(author.page, { type: "act", action: { crash: 0 } });
  const { link } = await ask(author.page, { type: "link" });
  const { page, embed, state } = await embedded(t, "from=2&actions=crash,crsh", new URL(link).hash);
  await embed.locator("netsplit-notice", { hasText: "invalid value for actions" }).waitFor();
  await embed.locator(".play").press("ControlOrMeta+z");
  await embed.locator(".caption-text", { hasText: "does not allow" }).waitFor();
  assert.equal((await stateOf(page)).fingerprint, state.fingerprint);
});

test("a frame with an opaque origin acts, and gives verdicts and a link; bad actions change nothing", async (t) => {
  const { page, host } = await hostPage(lab, t, () => "");
  // Such a frame loads modules only from a host that allows every origin, as GitHub Pages does.
  await page.route(`${lab.url}**`, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), "access-control-allow-origin": "*" } });
  });
  const src = `${lab.url}embed.html?parent=${host}&perform=0#raft/leader-crash`;
  await page.evaluate((src) => {
    document.body.innerHTML = `<iframe src="${src}" sandbox="allow-scripts" width="640" height="420"></iframe>`;
  }, src);
  await page.waitForFunction(() => window.got.some(({ type, origin }) => type === "ready" && origin === "null"));
  const { verdicts, state } = await ask(page, { type: "verdicts" });
  assert.equal(verdicts.length, state.verdicts.holds + state.verdicts.unknown);
  assert.ok(verdicts.every(({ property, status, text }) => property && status && text));
  assert.equal((await ask(page, { type: "challenge" })).challenge, null);

  const codeOf = async (action) => (await ask(page, { type: "act", action })).code;
  assert.equal(await codeOf(undefined), "malformed");
  assert.equal(await codeOf({ crash: new Date() }), "malformed");
  assert.equal(await codeOf({ heal: "x".repeat(40_000) }), "too-long");
  const cycle = {};
  cycle.cut = cycle;
  assert.equal(await codeOf(cycle), "too-long");
  assert.equal(await codeOf({ crash: 99 }), "refused");
  assert.equal(await codeOf({ explode: 0 }), "refused");
  assert.deepEqual(await stateOf(page), state);

  const acted = await ask(page, { type: "act", action: { crash: 1 } });
  assert.match(acted.state.caption, /S2/);
  const { link } = await ask(page, { type: "link" });
  await ask(page, { type: "open", address: "raft/split-vote" });
  assert.equal((await ask(page, { type: "open", address: new URL(link).hash })).state.fingerprint, acted.state.fingerprint);
});

test("a challenge of switches has its task, switches and result at 640 x 420, without options", async (t) => {
  const { page, embed } = await embedded(t, "", "#store/challenge-quorums");
  await embed.getByRole("button", { name: "Run and check" }).waitFor();
  assert.deepEqual(await misplaced(embed), []);
  await embed.getByRole("radiogroup", { name: "(W)" }).getByRole("radio", { name: "2" }).check();
  await page.waitForFunction(() => window.got.some(({ challenge }) => challenge?.changes === 1));
  await embed.getByRole("radiogroup", { name: "(R)" }).getByRole("radio", { name: "4" }).check();
  await page.waitForFunction(() => window.got.some(({ challenge }) => challenge?.changes === 2));
  await ask(page, { type: "seek", time_us: 4_500_000 });
  assert.equal((await ask(page, { type: "challenge" })).challenge.status, "solved");
  await embed
    .locator("netsplit-story")
    .getByText(/^Solved at/)
    .filter({ visible: true })
    .first()
    .waitFor();
  await ask(page, { type: "open", address: "raft/leader-crash" });
  await embed.locator("netsplit-story").waitFor({ state: "detached" });
});

test("the example course page shows the result of a challenge and collects its link", async (t) => {
  const site = await serve(fileURLToPath(new URL("../../../../", import.meta.url)), "/");
  t.after(site.stop);
  const { page } = await lab.visit(t, { started: false, path: `${site.url}examples/course/`, sites: [new URL(site.url).origin] });
  const embed = page.frameLocator("iframe");
  const choose = async (button, item) => {
    await embed.getByRole("button", { name: button, exact: true }).click();
    await embed.getByRole("menuitem", { name: item }).click();
  };
  const stepUntil = async (us) => {
    const slider = embed.locator(".scrubber input");
    while (Number(await slider.inputValue()) < us) {
      const before = await slider.getAttribute("aria-valuetext");
      await embed.getByRole("button", { name: "One event forward" }).press("ArrowRight");
      await until(
        page,
        () => slider.getAttribute("aria-valuetext"),
        (text) => text !== before,
      );
    }
  };
  await embed.getByRole("button", { name: "Play" }).click();
  await page.getByText("Not solved yet.").waitFor();
  await choose("Crash…", /^S3/);
  await stepUntil(1_200_000);
  await choose("Crash…", /^S1/);
  await choose("Crash…", /^S2/);
  await choose("Restart…", "S2 with an empty disk");
  await choose("Restart…", /^S3$/);
  await embed.getByLabel("Speed").selectOption({ label: "real time" });
  await embed.getByRole("button", { name: "Run and check" }).click();
  await page.getByText(/^Solved at/).waitFor();
  const link = await until(page, () => page.getByLabel("The link to hand in").inputValue(), Boolean);

  const graded = execFileSync(BINARY, ["run", "--link", link, "--challenge", "raft/challenge-lost-entry"], { encoding: "utf8" });
  assert.equal(graded.trim(), await page.getByRole("status").innerText());
});

const OWN_LESSON = `
system = "raft"
title = 'Three <b>servers</b> & "one" $crash$ {{#title}}'
question = "Who leads?"
plan = { cluster = { servers = 3 }, end = "2 s" }
`;

test("Copy waits for the snippet of a changed option, also if its picture fails", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByText("Embed", { exact: true }).click();
  await page.getByLabel("Add a picture and a link").check();
  await page.locator(".embed-preview iframe").waitFor();
  await page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => void (window.copied = text);
    // A picture that is large enough to need a bitmap, and whose decoding fails on demand.
    Object.getPrototypeOf(document.querySelector("netsplit-lab").app.lab).svg = () => ({ ok: true, value: "x".repeat(30_000) });
    HTMLImageElement.prototype.decode = () => new Promise((_, fail) => (window.failPicture = fail));
  });
  await page.getByLabel(/^Origin of the page/).fill("https://course.example");
  await page.getByRole("button", { name: "Copy: Snippet" }).focus();
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => window.failPicture !== undefined);
  await page.evaluate(() => window.failPicture(new Error("cannot decode")));
  await page.getByText("Copied.").waitFor();
  assert.match(await page.evaluate(() => window.copied), /^<figure.*\n<iframe src="[^"]*parent=https:\/\/course\.example#/);
});

test("the snippet of an own lesson has the chosen limits, and a picture that shows only where the frame cannot run", async (t) => {
  const { page } = await lab.visit(t, { calm: true });
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "own.toml"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, OWN_LESSON);
  await page.getByRole("heading", { name: "Who leads?" }).waitFor();
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByText("Embed", { exact: true }).click();
  await page.getByLabel("Add a picture and a link").check();
  await page.getByLabel("Opens with").selectOption("start");
  await page.getByLabel("Actions for the reader").selectOption("chosen");
  await page.getByLabel("Partition the network and heal it").check();
  await page.getByLabel("Latest time (s)").fill("1.5");
  const lines = page.getByRole("textbox", { name: "Snippet" });
  await lines.focus();
  const snippet = await until(
    page,
    () => lines.inputValue(),
    (text) => text.includes("?actions=cut,heal&amp;to=1.5s#v1."),
  );
  assert.doesNotMatch(snippet, /[{$]/);
  assert.ok(snippet.length < 20_000, `${snippet.length} characters`);
  assert.doesNotMatch(decodeURIComponent(/src="(data:[^"]*)/.exec(snippet)[1]), /not started/);

  const versions = [snippet, snippet.replace(" allow-same-origin", ""), snippet.replace(/<iframe.*<\/iframe>/s, "")];
  const host = await hostPage(lab, t, () => "");
  host.visit.expectComplaint(/CORS|ERR_FAILED/);
  await host.page.emulateMedia({ colorScheme: "dark" });
  const html = versions.map((each) => `<div style="float: left">${each}</div>`).join("");
  await host.page.evaluate((html) => (document.body.innerHTML = html), html);
  const twin = host.page.frameLocator("iframe >> nth=0").locator("#stage > .twin");
  assert.doesNotMatch(await until(host.page, () => twin.textContent(), Boolean), /not started/);
  await host.page.frameLocator("iframe >> nth=0").locator(".poster").waitFor({ state: "detached" });
  await host.page.frameLocator("iframe >> nth=1").getByRole("link", { name: "netsplit.html" }).waitFor();
  assert.equal(await host.page.getByRole("link", { name: 'Netsplit: Three <b>servers</b> & "one" $crash$' }).count(), 3);
  const showsPicture = async (image) => {
    const clip = await image.boundingBox();
    const shown = await host.page.screenshot({ clip, fullPage: true, caret: "initial" });
    await image.evaluate(({ style }) => (style.visibility = "hidden"));
    return !shown.equals(await host.page.screenshot({ clip, fullPage: true, caret: "initial" }));
  };
  const shows = [];
  for (const image of await host.page.locator("figure > img").all()) shows.push(await showsPicture(image));
  assert.deepEqual(shows, [false, true, true]);
});
