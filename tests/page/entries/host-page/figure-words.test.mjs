// The words of an author's text: those that point into a figure, and the buttons that name a client, a remedy, a step or a view.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory, sizes } from "../../support/harness.mjs";

const lab = laboratory();
const GAP = '<p style="height: 300vh">Text</p>';
const figure = (src, more = "") => `<netsplit-figure src="${src}" ${more}></netsplit-figure>`;
const button = (words, more = "") => `<button data-netsplit="${words}" ${more}>${words}</button> `;
const word = (words, more = "") => `<span data-netsplit-point="${words}" ${more}>${words}</span> `;

/** Opens a page with this content beside the lab. */
async function notes(t, body, options = {}) {
  const head =
    '<!doctype html><html lang="en"><title>Notes</title><link rel="icon" href="data:,"><script src="figure.js"></script>';
  const page = { contentType: "text/html; charset=utf-8", body: `${head}<main><h1>Notes</h1>${body}</main>` };
  const prepare = (window) => window.route("**/notes.html", (route) => route.fulfill(page));
  const visit = await lab.visit(t, { path: "notes.html", started: false, size: sizes.desktop, prepare, ...options });
  return { visit, page: visit.page };
}

async function loaded(page, n = 0) {
  const frame = await (await page.locator("netsplit-figure").nth(n).locator("iframe").elementHandle()).contentFrame();
  await frame.waitForFunction(
    () => !document.querySelector(".poster") && (window.app = document.querySelector("netsplit-lab")?.app),
  );
  return frame;
}

const pictureIn = (frame) => frame.evaluate(() => document.querySelector("canvas").toDataURL());
const ringsIn = (frame, words) => frame.waitForFunction((words) => (app.look.figure.pointed ?? null) === words, words);
const differsFrom = (frame, picture) =>
  frame.waitForFunction((picture) => document.querySelector("canvas").toDataURL() !== picture, picture);
const click = (page, name) => page.getByRole("button", { name, exact: true }).click();
const colorOf = (place) => place.evaluate((element) => getComputedStyle(element).color);

test("a word rings the leader under the pointer and with the focus, and follows an election and the theme", async (t) => {
  const { page, visit } = await notes(t, `<p>${word("leader")}${button("crash leader")}</p>${figure("raft/play")}`, {
    calm: true,
  });
  const frame = await loaded(page);
  const leader = page.locator("[data-netsplit-point]");
  await page.locator("[aria-description='Points at S1 in the figure.']").waitFor();
  const firstColor = await colorOf(leader);
  assert.notEqual(firstColor, await colorOf(page.locator("h1")));
  const plain = await pictureIn(frame);
  await leader.hover();
  await differsFrom(frame, plain);
  await visit.assertAccessible();
  await page.locator("h1").hover();
  await ringsIn(frame, null);
  await page.keyboard.press("Tab");
  await ringsIn(frame, "leader");
  await page.keyboard.press("Escape");
  await ringsIn(frame, null);

  await click(page, "crash leader");
  await page.locator("[aria-description='Points at nothing in the figure now.']").waitFor();
  await page.locator("[aria-description^='Points at S']").waitFor();
  const secondColor = await colorOf(leader);
  assert.notEqual(secondColor, firstColor);
  await page.evaluate(() => (document.body.style = "color: white; background: black"));
  await page.waitForFunction((light) => getComputedStyle(document.querySelector("span")).color !== light, secondColor);
});

test("a tap rings a node until the next tap, and a word rings a line of the algorithm", async (t) => {
  const body = `<p>${word("S3")}${word("line higher_term")}</p>${figure("raft/play", "algorithm")}`;
  const { page } = await notes(t, body, { calm: true, touch: true });
  const frame = await loaded(page);
  await page.getByText("S3").tap();
  await ringsIn(frame, "S3");
  await page.getByText("line higher_term").tap();
  await ringsIn(frame, null);
  await frame.locator("#line-higher_term[aria-selected=true]").waitFor();
  await page.locator("[aria-description*='if its term is higher']").waitFor();
  await page.locator("h1").tap();
  await frame.locator("#line-higher_term[aria-selected=false]").waitFor();
});

test("a figure far below explains wrong names without its wasm, and accepts every spelling of a right one", async (t) => {
  const right =
    ["the virginia", "S1, Ireland", "side B"].map((words) => word(words)).join("") + button("remedy") + button("view map");
  const wrong = word("Virgina") + word("line none") + button("crash Atlantis") + button("view mpa") + button("show fail");
  const body = `<p id="right">${right}</p><p>${wrong}${button("heal", 'data-netsplit-for="b"')}</p>${GAP}`;
  const { page, visit } = await notes(t, body + figure("router/play?show=failover", 'id="a"'));
  await page.getByText(/"Virgina": No node has the name or role "virgina". The nodes are: .*Virginia/).waitFor();
  await page.getByText('"line none": The algorithm has no line "none". Its lines are: ').waitFor();
  await page.getByText('"crash Atlantis": No node has the name').waitFor();
  await page.getByText(/"view mpa": There is no view "mpa". This run has: .*map/).waitFor();
  await page.getByText(/"show fail": There is no famous failure "fail". This run has: failover/).waitFor();
  await page.getByText('No figure has the id "b". The ids are: a.').waitFor();
  assert.equal(await page.locator("#right [role=alert]").count(), 0);
  assert.deepEqual(
    visit.requests.filter((url) => url.endsWith(".wasm")),
    [],
  );
});

test("the minority's client is refused by one store, and the caption keeps that result", async (t) => {
  const { page } = await notes(t, `<p>${button("split")}${button("minority: put x 7")}</p>${figure("store/play", "caption")}`);
  const frame = await loaded(page);
  await page.locator("button:disabled", { hasText: "minority" }).waitFor();
  await click(page, "split");
  await click(page, "minority: put x 7");
  await frame.waitForFunction(() => app.caption.current.event?.key === "pair.results");
  const { text, at_us } = await frame.evaluate(() => app.caption.current);
  await frame.evaluate(() => app.time.setSpeed(2000));
  await frame.waitForFunction((later_us) => app.lab.cursor().at_us > later_us, at_us + 8e6);
  assert.equal(await frame.evaluate(() => app.caption.current.text), text);
});

test("buttons step two figures, and change their speed and their view", async (t) => {
  const presses = ["next event", "speed 0.5", "view space-time"];
  const buttons = presses.map((words) => button(words, 'data-netsplit-for="a b"')).join("");
  const figures = figure("raft/play", 'id="a" height="280"') + figure("paxos/play", 'id="b" height="280"');
  const { page } = await notes(t, `<p>${buttons}</p>${figures}`, { calm: true });
  const frames = [await loaded(page, 0), await loaded(page, 1)];
  const cursors = await Promise.all(frames.map((frame) => frame.evaluate(() => app.lab.cursor())));
  for (const name of presses) await click(page, name);
  for (const [n, frame] of frames.entries()) {
    await frame.waitForFunction(() => app.look.view === "space-time");
    const [{ event, playing, speed }, pace] = await frame.evaluate(() => [app.lab.cursor(), app.run.scenario.pace]);
    assert.deepEqual({ event, playing, speed }, { event: cursors[n].event + 1, playing: false, speed: pace / 2 });
  }
});

test("single steps perform a lesson, and one button plays its fix and a famous failure's remedy", async (t) => {
  const figures = figure("rpc/reply-lost", 'id="a" height="280"') + figure("lock/play?show=paused-holder", 'id="b" height="280"');
  const { page } = await notes(t, `<p>${button("fix", 'data-netsplit-for="a b"')}</p>${figures}`, { calm: true });
  const [lesson, famousFailure] = [await loaded(page, 0), await loaded(page, 1)];
  const isOver = () => lesson.evaluate(() => app.lab.goal() && !app.lab.missed());
  for (let presses = 0; presses < 40 && !(await isOver()); presses += 1)
    await page.locator("#a").evaluate((figure) => figure.press("next event"));
  assert.ok(await isOver());
  await click(page, "fix");
  await famousFailure.waitForFunction(() => app.run.playground.famous_failure[1] && app.run.playing);
  await lesson.waitForFunction(() => app.lab.lessonParts().is_fix && app.lab.goal());
});
