// A figure as an element of somebody else's page: its layout, its attributes and its life cycle.
import assert from "node:assert/strict";
import { test } from "node:test";
import { authorPage } from "../../support/author-site.mjs";
import { frameOf, loaded, plays, press, statusesIn } from "../../support/figure-frames.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";

const notes = authorPage.bind(null, laboratory());
const RAFT = '<netsplit-figure src="raft/play"></netsplit-figure>';
const CRASH = '<button data-netsplit="crash S2">Crash</button>';

test("a button below its figure acts in its own tab, and one that comes later is followed too", async (t) => {
  const { page } = await notes(t, `<section>${RAFT}<p>${CRASH}</p></section><section hidden>${RAFT}<p>${CRASH}</p></section>`);
  const frame = await loaded(page);
  await page.getByRole("button", { name: "Crash" }).click();
  await page.locator("section:first-of-type [aria-disabled=true]").waitFor();
  assert.equal((await statusesIn(frame))[1], "crashed");
  assert.equal(await page.locator("[hidden] [aria-disabled=true]").count(), 0);

  await press(page, "pause");
  await page.evaluate(() => (document.querySelector("p").innerHTML = '<button data-netsplit="explode">Explode</button>'));
  await page.getByRole("alert").filter({ hasText: "explode" }).waitFor();
  await page.getByRole("button", { name: "Explode" }).evaluate((button) => button.remove());
  await page.getByRole("alert").waitFor({ state: "detached" });
});

test("the text after a self-closed tag stays visible, and a stand-in stays hidden", async (t) => {
  const open = '<netsplit-figure src="raft/play"';
  const { page } = await notes(
    t,
    `<div>${open} /><h2>Heading</h2>${CRASH}</div><div>${open} /> Bare text</div>
    <div>${open}><p>Stand-in</p></netsplit-figure> </div><div>${open}><a href="run">Link</a></netsplit-figure></div>`,
  );
  await loaded(page);
  await page.locator("iframe").nth(3).waitFor();
  assert.deepEqual((await page.locator("body").innerText()).split(/\s*\n\s*/), ["Heading", "Crash", "Bare text"]);
  await page.getByRole("button", { name: "Crash" }).click();
  await page.locator("[aria-disabled=true]").first().waitFor();
});

test("a figure has a width of its own, and fits a phone", async (t) => {
  const parents = ["width: fit-content", "display: table", "display: flex", "float: left", "display: inline-block"];
  const body = parents.map((style) => `<figure style="margin: 0; ${style}">${RAFT}<figcaption>Raft</figcaption></figure>`);
  const { page } = await notes(t, body.join(""), { calm: true });
  await page.locator("iframe").nth(4).waitFor({ state: "attached" });
  const widths = () => page.locator("iframe").evaluateAll((frames) => frames.map(({ offsetWidth }) => offsetWidth));
  assert.deepEqual(await widths(), [720, 720, 720, 720, 720]);
  await page.setViewportSize(sizes.phone);
  assert.ok((await widths()).every((width) => width >= 280 && width <= 344));
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), sizes.phone.width);
});

test("attributes take the forms of HTML and of frameworks", async (t) => {
  const written = ['loop="loop" time="true" logs="false" lang="de-AT" height="300px"', 'lang="fr" theme="" caption=""'];
  const { page } = await notes(t, written.map((each) => `<netsplit-figure src="raft/play" ${each}></netsplit-figure>`).join(""));
  const optionsOf = async (n, names) => {
    const { searchParams } = new URL(await page.locator("netsplit-figure").nth(n).locator("iframe").getAttribute("src"));
    return names.map((name) => searchParams.get(name));
  };
  assert.deepEqual(await optionsOf(0, ["loop", "time", "logs", "lang"]), ["1", "1", "0", "de"]);
  assert.deepEqual(await optionsOf(1, ["lang", "theme", "caption"]), ["en", "light", "1"]);
  assert.equal((await page.locator("iframe").first().boundingBox()).height, 300);
});

test("the run survives an unchanged attribute, another theme, height or title, and a move", async (t) => {
  const { page } = await notes(t, '<netsplit-figure src="raft/play" theme="light" caption></netsplit-figure><main></main>');
  const frame = await loaded(page);
  await press(page, "crash S2");
  await page.locator("netsplit-figure").evaluate((figure) => {
    const attributes = { src: "raft/play", caption: "true", theme: "dark", height: "333", title: "Votes" };
    for (const [name, value] of Object.entries(attributes)) figure.setAttribute(name, value);
    document.querySelector("main").moveBefore?.(figure, null);
  });
  await frame.locator("[data-theme=dark]").waitFor();
  assert.equal((await statusesIn(frame))[1], "crashed");
  assert.equal((await page.locator("iframe[title=Votes]").boundingBox()).height, 333);
});

test("a removed figure answers its presses and leaves nothing behind, and starts again when it returns", async (t) => {
  const { page } = await notes(t, "");
  const session = await page.context().newCDPSession(page);
  const countListeners = async () => {
    let count = 0;
    for (const expression of ["window", "document"]) {
      const { result } = await session.send("Runtime.evaluate", { expression });
      count += (await session.send("DOMDebugger.getEventListeners", { objectId: result.objectId })).listeners.length;
    }
    return count;
  };
  const add = () => page.evaluate(() => document.body.append(window.figure));
  await page.evaluate(() => (window.figure = document.createElement("netsplit-figure")).setAttribute("src", "raft/play"));
  // Playwright adds listeners of its own with its first look at an element.
  await page.locator("body").evaluate(() => {});
  const before = await countListeners();

  const early = await page.evaluate(() => {
    document.body.append(figure);
    const pressed = figure.press("split");
    figure.remove();
    return pressed;
  });
  assert.equal(early.ok, false);
  await add();
  await frameOf(page);
  assert.deepEqual(await press(page, "split"), { ok: true });
  await page.evaluate(() => figure.remove());
  assert.equal((await page.evaluate(() => figure.press("heal"))).ok, false);
  assert.equal(await countListeners(), before);
  await add();
  await plays(await loaded(page), true);
});

for (const [how, script] of Object.entries({
  "as a module": '<script type="module" src="netsplit/figure.js"></script>',
  "by an import": '<script type="module">import "./netsplit/fence.js"</script>',
})) {
  test(`the script works ${how}`, async (t) => {
    const { page } = await notes(t, RAFT, { script });
    await plays(await loaded(page), true);
  });
}

test("a fence leaves its block to the framework that owns it, and follows that block", async (t) => {
  const lines = (...texts) => texts.map((text) => `<div class="token-line"><span>${text}</span><br></div>`).join("");
  const block = `<div class="language-netsplit"><pre><code>${lines("raft/play", "figure: true", "servers: 3")}</code></pre></div>`;
  const script = '<script src="netsplit/fence.js"></script>'.repeat(2);
  const { page } = await notes(t, `<article>${block}</article>`, { script });
  const article = page.locator("article");
  await page.locator("netsplit-figure[servers='3'] iframe").waitFor();
  assert.equal(await page.locator("pre").isVisible(), false);

  await page.locator("code").evaluate((code) => (code.lastChild.firstChild.firstChild.data = "servers: 7"));
  await page.locator("netsplit-figure[servers='7'] iframe").waitFor();
  await article.evaluate((article) => article.replaceChild(article.firstChild.cloneNode(true), article.firstChild));
  await page.locator("iframe").waitFor();
  assert.equal(await page.locator("netsplit-figure").count(), 1);

  await article.evaluate((article) => (article.innerHTML = '<pre class="netsplit">raft/split-vote</pre>'));
  await page.locator(".netsplit-embed iframe").waitFor();
  await article.evaluate((article) => article.removeChild(article.firstChild));
  await page.locator(".netsplit-embed").waitFor({ state: "detached" });
});
