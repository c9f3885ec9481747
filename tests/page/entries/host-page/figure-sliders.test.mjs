// The sliders in an author's text, which repeat a figure's run, and the outputs, which show its numbers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";

const lab = laboratory();
const figure = (src, more = "") => `<netsplit-figure src="${src}" ${more}></netsplit-figure>`;
const output = (name) => `<output data-netsplit-show="${name}"></output> `;
const button = (words) => `<button data-netsplit="${words}">${words}</button> `;
const slider = (name, more) => `<input type="range" data-netsplit-set="${name}" ${more}> `;
const TTL = slider("ttl", 'min="5" max="300" value="60" data-unit="s"');

/** Opens a page with this content beside the lab. */
async function notes(t, body, options = {}) {
  const head =
    '<!doctype html><html lang="en"><title>Notes</title><link rel="icon" href="data:,"><script src="figure.js"></script>';
  const page = { contentType: "text/html; charset=utf-8", body: `${head}<main><h1>Notes</h1>${body}</main>` };
  const prepare = (window) => window.route("**/notes.html", (route) => route.fulfill(page));
  const visit = await lab.visit(t, { path: "notes.html", started: false, size: sizes.desktop, prepare, ...options });
  return visit.page;
}

async function loaded(page) {
  const frame = await (await page.locator("netsplit-figure iframe").elementHandle()).contentFrame();
  await frame.waitForFunction(
    () => !document.querySelector(".poster") && (window.app = document.querySelector("netsplit-lab")?.app),
  );
  return frame;
}

const press = (page, words) => page.locator("netsplit-figure").evaluate((figure, words) => figure.press(words), words);
const cursorIn = (frame) => frame.evaluate(() => app.lab.cursor());
const hasValue = (frame, name, value) =>
  frame.waitForFunction(
    ([name, value]) => app.lab.figureNames().settings.some((setting) => setting.name === name && setting.value === value),
    [name, value],
    { polling: 50 },
  );
const shows = (page, selector, pattern) =>
  page.waitForFunction(
    ([selector, pattern]) => new RegExp(`^${pattern}$`).test(document.querySelector(selector)?.textContent.replace(/\s/g, " ")),
    [selector, pattern],
  );
const secondsIn = async (page) => Number.parseFloat(await page.locator("output").first().textContent());

async function playToEnd(page, frame) {
  await press(page, "speed 100");
  // A figure that was playing may have ended already, and would then play on.
  const waits = await frame.evaluate(() => !app.run.playing && app.lab.famousFailurePhase() !== "ended" && !app.lab.goal());
  if (waits) await press(page, "play");
  await frame.waitForFunction(() => !app.run.playing && (app.lab.famousFailurePhase() === "ended" || app.lab.goal()));
}

test("a slider repeats the failover, and the sentence around it is true at every moment of a drag", async (t) => {
  const page = await notes(t, `<p>${TTL}${output("outage")}</p>${figure("router/play?show=failover")}`, { calm: true });
  const frame = await loaded(page);
  await shows(page, ".netsplit-value", "60 s");
  assert.equal(await page.locator("output").textContent(), "");
  await playToEnd(page, frame);
  await shows(page, "output", "\\d+ s");

  const { sentences, runs } = await page.evaluate(async () => {
    const [input, label, output] = document.querySelectorAll("input, .netsplit-value, output");
    const sentences = [];
    const note = () => sentences.push([label, output].map(({ textContent }) => Number.parseFloat(textContent)));
    addEventListener("message", ({ data }) => data.type === "readings" && note());
    for (let ttl = 61; ttl <= 120; ttl++) {
      input.value = ttl;
      input.dispatchEvent(new Event("input", { bubbles: true }));
      note();
    }
    while (sentences.at(-1)[0] !== 120) await new Promise((done) => setTimeout(done, 20));
    return { sentences, runs: new Set(sentences.map(([ttl]) => ttl)).size };
  });
  assert.equal(runs, 3, "only the first and the latest value are run");
  // Three checks fail, 10 s apart, and each waits for up to 4 s. Then the cached answers expire.
  for (const [ttl, outage] of sentences) assert.ok(outage > ttl + 20 && outage <= ttl + 43, `${ttl} s give ${outage} s`);
  const picture = await frame.evaluate(
    () => app.lab.svg("map", app.look.paintOptions({ width: 900, height: 460, dpr: 1 })).value,
  );
  assert.ok(picture.includes(`>${await secondsIn(page)} s<`), "the map has the same number");
  assert.doesNotMatch(picture, /two waits/);
  assert.equal(await frame.evaluate(() => app.runs.saved.length), 0);

  await shows(page, "[role=status]", `${await secondsIn(page)} s`);
  assert.equal(await page.locator("output").getAttribute("aria-live"), "off");
  await page.getByRole("slider", { name: "ttl" }).press("Home");
  await shows(page, ".netsplit-value", "5 s");
  assert.ok((await secondsIn(page)) <= 48);
  assert.match(await page.getByRole("slider").getAttribute("aria-valuetext"), /^5\ss$/);
});

test("a famous failure with an output skips to its result at the first move, unless the reader has paused it", async (t) => {
  const text = `<p>${slider("retries", 'min="0" max="2"')}${output("S3.turned-away")}</p>`;
  const page = await notes(t, text + figure("rpc/play?show=tiers"));
  const frame = await loaded(page);
  await page.getByRole("slider").fill("1");
  await shows(page, "output", "8");
  await press(page, "start over");
  await frame.waitForFunction(() => app.run.playing);
  await press(page, "pause");
  const before = await cursorIn(frame);
  await page.getByRole("slider").fill("2");
  await shows(page, ".netsplit-value", "2");
  assert.equal((await cursorIn(frame)).at_us, before.at_us);
});

test("the settings of src and of a slider stay after Start over and in a loop", async (t) => {
  const text = `<p>${slider("retries", 'min="0" max="2"')}${output("S3.turned-away")}</p>`;
  const page = await notes(t, text + figure("rpc/play?show=tiers&timeout=15s", "loop"));
  const frame = await loaded(page);
  await shows(page, ".netsplit-value", "2");
  await page.getByRole("slider").fill("1");
  await playToEnd(page, frame);
  await shows(page, "output", "8");
  for (const restart of [() => shows(page, "output", "0"), () => press(page, "start over")]) {
    await restart();
    await hasValue(frame, "attempts", 2);
    await hasValue(frame, "timeout", 15_000_000);
    await frame.waitForFunction(() => app.run.playing);
    await playToEnd(page, frame);
    await shows(page, "output", "8");
  }
});

test("a playground keeps its reader's action and its moment, with radio buttons, a number and a select", async (t) => {
  const radios = [1, 2, 3].map((n) => `<input type="radio" name="w" value="${n}" data-netsplit-set="w">`).join("");
  const select = '<select data-netsplit-set="conflicts"><option>wall_clock<option>siblings</select>';
  const number = '<input type="number" data-netsplit-set="r">';
  const page = await notes(t, `<p>${radios}${select}${number}${output("time")}</p>${figure("store/play")}`, { calm: true });
  const frame = await loaded(page);
  await page.locator("[value='1']:checked").waitFor();
  await press(page, "crash R3");
  await press(page, "pause");
  const before = await cursorIn(frame);
  await page.locator("[value='3']").check();
  await page.locator("select").selectOption("siblings");
  await hasValue(frame, "w", 3);
  await hasValue(frame, "conflicts", 0);
  const after = await cursorIn(frame);
  assert.deepEqual([after.at_us, after.playing], [before.at_us, false]);
  assert.equal(await frame.evaluate(() => app.lab.nodes()[2].status), "crashed");

  await page.getByRole("spinbutton").fill("4");
  assert.match(await page.getByRole("alert").textContent(), /data-netsplit-set="r": .*\bN\b/);
  await shows(page, "output", "");
  await page.getByRole("spinbutton").fill("2");
  await page.getByRole("alert").waitFor({ state: "detached" });
  await shows(page, "output", ".+ s");
});

test("a checkbox follows a remedy, and returns to the reader's choice after it", async (t) => {
  const checkbox = '<input type="checkbox" data-netsplit-set="fencing">';
  const text = `<p>${checkbox}${output("value")}${button("remedy")}${button("show paused-holder")}</p>`;
  const page = await notes(t, text + figure("lock/play?show=paused-holder"), { calm: true });
  const frame = await loaded(page);
  await press(page, "remedy");
  await page.locator(":checked").waitFor();
  await playToEnd(page, frame);
  await shows(page, "output", "2");
  await page.getByRole("checkbox").uncheck();
  await shows(page, "output", "1");
  await press(page, "remedy paused-holder");
  await page.locator(":checked").waitFor();
  await press(page, "show paused-holder");
  await page.locator("input:not(:checked)").waitFor();
});

test("a lesson goes on with its steps after a change, and shows the result of a corrected rule", async (t) => {
  const checkbox = '<input type="checkbox" checked data-netsplit-set="no_key">';
  const timeout = slider("timeout", 'min="500" max="3000" data-unit="ms"');
  const page = await notes(t, `<p>${checkbox}${timeout}${output("charges")}</p>${figure("rpc/reply-lost")}`);
  const frame = await loaded(page);
  await page.getByRole("slider").fill("1500");
  await hasValue(frame, "timeout", 1_500_000);
  await press(page, "speed 100");
  await frame.waitForFunction(() => !app.run.playing && app.lab.goal());
  await shows(page, "output", "2");
  await page.getByRole("checkbox").uncheck();
  await shows(page, "output", "1");
  assert.equal(await frame.evaluate(() => app.lab.goal()), true);
});

test("a figure that has given its memory back keeps the reader's value, and takes the next one", async (t) => {
  const text = `<p>${slider("retries", 'min="0" max="2"')}${output("S3.turned-away")}</p>`;
  const page = await notes(t, `${text}${figure("rpc/play?show=tiers")}<p id="end" style="margin-top: 900vh">End</p>`);
  await playToEnd(page, await loaded(page));
  await page.getByRole("slider").fill("1");
  await shows(page, "output", "8");
  await page.locator("#end").scrollIntoViewIfNeeded();
  await page.locator("netsplit-figure iframe[src*='kept=1']:only-child").waitFor({ state: "attached" });
  await shows(page, "output", "8");
  await page.getByRole("slider").scrollIntoViewIfNeeded();
  await hasValue(await loaded(page), "attempts", 2);
  await page.getByRole("slider").fill("2");
  await shows(page, "output", "27");
});

test("wrong names and values are explained beside their controls before the figure loads", async (t) => {
  const select = '<select data-netsplit-set="policy"><option>latency<option>nearest</select>';
  const text = `<p>${slider("tll", 'data-unit="s"')}${slider("ttl", "")}${select}${output("outtage")}${TTL}${output("outage")}</p>`;
  const page = await notes(t, `${text}<p style="height: 500vh">Text</p>${figure("router/play?show=failover")}`);
  await page.getByRole("alert").nth(3).waitFor();
  const alerts = await page.getByRole("alert").allTextContents();
  assert.equal(alerts.length, 4, alerts.join("\n"));
  for (const [n, pattern] of [
    /no setting "tll".*\bttl\b/,
    /one of these units/,
    /one of: latency/,
    /no output.*\boutage\b/,
  ].entries())
    assert.match(alerts[n], pattern);
  const frame = await (await page.locator("netsplit-figure iframe").elementHandle()).contentFrame();
  assert.equal(await frame.locator("netsplit-lab").count(), 0);
});

test("a wrong setting in src is explained in the figure's place", async (t) => {
  const page = await notes(t, figure("store/play?quorum=2") + figure("store/play?w=4"));
  await page.getByText(/There is no setting "quorum"/).waitFor();
  await page.getByRole("alert").nth(1).getByText("W must not exceed N").waitFor();
});

const FAR = '<p id="end" style="margin-top: 900vh">End</p>';

/** Lets the figure unload, and returns its next frame once that has loaded. */
async function leaveAndReturn(page) {
  await page.locator("#end").scrollIntoViewIfNeeded();
  await page.locator("netsplit-figure iframe[src*='kept=1']:only-child").waitFor({ state: "attached" });
  await page.locator("h1").scrollIntoViewIfNeeded();
  return loaded(page);
}

test("a remedy's value outlasts an unloading, and Start over returns to the author's", async (t) => {
  const text = `<p>${slider("max_receives", 'min="0" max="3" value="0"')}${output("time")}</p>`;
  const page = await notes(t, text + figure("bus/play?show=poison&max_receives=1") + FAR, { calm: true });
  await loaded(page);
  await press(page, "remedy poison");
  await shows(page, ".netsplit-value", "3");
  const frame = await leaveAndReturn(page);
  await press(page, "step");
  await press(page, "pause");
  await frame.locator(":root[data-settled]").waitFor({ state: "attached" });
  await hasValue(frame, "max_receives", 3);
  await press(page, "start over");
  await shows(page, ".netsplit-value", "0");
  await playToEnd(page, frame);
  await hasValue(frame, "max_receives", 0);
});

test("a remedy keeps a value that the reader set before an unloading", async (t) => {
  const text = `<p>${slider("delay", 'min="20" max="600" step="20" value="60" data-unit="ms"')}</p>`;
  const page = await notes(t, text + figure("clock/play?show=wall") + FAR, { calm: true });
  const first = await loaded(page);
  await page.getByRole("slider").fill("300");
  await hasValue(first, "delay", 300_000);
  const frame = await leaveAndReturn(page);
  await press(page, "remedy wall");
  await hasValue(frame, "delay", 300_000);
});

for (const more of ["", 'view="cluster"']) {
  test(`a node of a related run disables its button and empties its output, without a note (${more || "with a poster"})`, async (t) => {
    const text = `<p>${button("show tiers")}${button("crash S3")}${output("S3.turned-away")}${output("S99.turned-away")}</p>`;
    const page = await notes(t, text + figure("rpc/play", more), { calm: true });
    await loaded(page);
    await page.locator("[data-netsplit='crash S3']:disabled").waitFor();
    await page.getByText(/no output "S99/).waitFor();
    assert.equal(await page.getByRole("alert").count(), 1);
    await press(page, "show tiers");
    await page.locator("[data-netsplit='crash S3']:enabled").waitFor();
    await shows(page, "output", "\\d+");
  });
}

test("a frame that reloads itself answers the open requests, and its slider works on", async (t) => {
  const text = `<p>${slider("retries", 'min="0" max="2"')}${output("outtage")}</p><p style="height: 500vh">Text</p>`;
  const page = await notes(t, text + figure("rpc/play?show=tiers"), { calm: true });
  let release;
  const held = new Promise((resolve) => (release = resolve));
  await page.route("**/*.wasm", (route) => held.then(() => route.continue()).catch(() => {}));
  await page.reload();
  // The note shows that the frame listens.
  await page.getByRole("alert").waitFor();
  await page.getByRole("slider").fill("1");
  await page.locator("netsplit-figure").evaluate((figure) => void (window.pressed = figure.press("pause")));
  await page
    .frameLocator("iframe")
    .locator(":root")
    .evaluate(() => void setTimeout(() => location.reload()));
  assert.equal(await page.evaluate(async () => (await pressed).ok), false);
  release();
  await page.locator("netsplit-figure").scrollIntoViewIfNeeded();
  const frame = await loaded(page);
  await hasValue(frame, "attempts", 2);
  await page.getByRole("slider").fill("0");
  await hasValue(frame, "attempts", 1);
});

test("the outputs return when a wrong number is deleted, or a wrong control is removed or renamed", async (t) => {
  const wrong = slider("first", 'id="first" value="1"') + slider("second", 'id="second" min="1" max="3" value="1"');
  const text = `<p>${wrong}<input type="number" data-netsplit-set="r">${output("time")}</p>`;
  const page = await notes(t, text + figure("store/play"), { calm: true });
  await loaded(page);
  await page.getByRole("alert").nth(1).waitFor();
  await page.locator("#first").evaluate((input) => input.remove());
  await page.locator("#second").evaluate((input) => input.setAttribute("data-netsplit-set", "w"));
  await shows(page, "output", ".+ s");

  const number = page.getByRole("spinbutton");
  await number.fill("2");
  // The first is out of range, and the second exceeds N.
  for (const value of ["999", "4"]) {
    await number.fill(value);
    await page.getByRole("alert").waitFor();
    await shows(page, "output", "");
    await number.fill("");
    await number.blur();
    await shows(page, "output", ".+ s");
    await page.waitForFunction(() => document.querySelector("[type=number]").value === "2");
    assert.equal(await page.getByRole("alert").count(), 0);
  }
});

test("a page that restores itself from its HTML has each value and each note once", async (t) => {
  const page = await notes(t, `<p>${TTL}${button("crash Atlantis")}</p>${figure("router/play?show=failover")}`, { calm: true });
  await page.getByRole("alert").waitFor();
  await page.locator("main").evaluate((main) => main.setHTMLUnsafe(main.innerHTML));
  await loaded(page);
  await page.locator("button:disabled + [role=alert]").waitFor();
  assert.equal(await page.getByRole("alert").count(), 1);
  assert.equal(await page.locator(".netsplit-value").count(), 1);
});
