// Figures and fences in a real reveal.js deck, written in Markdown.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { authorPage } from "../../support/author-site.mjs";
import { cursorIn, frameOf, plays, statusesIn } from "../../support/figure-frames.mjs";
import { laboratory, ROOT, sizes } from "../../support/harness.mjs";

const lab = laboratory();
const SCRIPTS = ["reveal.js", "plugin/markdown.js", "plugin/highlight.js"];
const files = Object.fromEntries(
  ["reveal.css", ...SCRIPTS].map((path) => [path, readFileSync(join(ROOT, "node_modules/reveal.js/dist", path))]),
);

const SLIDES = `
<netsplit-figure src="raft/play"></netsplit-figure>

<button data-netsplit="crash S2">Crash S2</button>

---

\`\`\`netsplit
raft/play
figure: 1
servers: 3
\`\`\`

<button data-netsplit="crash S3">Crash S3</button>

---

\`\`\`netsplit
raft/split-vote
height: 480
\`\`\`
`;

/** Without a transition, the nearby slides stay in place and are only transparent. */
const DECK = `<link rel="stylesheet" href="reveal.css">
  <div class="reveal"><div class="slides"><section data-markdown><textarea data-template>${SLIDES}</textarea></section></div></div>
  ${SCRIPTS.map((path) => `<script src="${path}"></script>`).join("")}
  <script>Reveal.initialize({ transition: "none", plugins: [RevealMarkdown, RevealHighlight] })</script>`;

const openDeck = (t, options) =>
  authorPage(lab, t, DECK, { script: '<script src="netsplit/fence.js"></script>', files, ...options });

async function playing(page, n) {
  const frame = await frameOf(page, n);
  await frame.getByRole("button", { name: "Pause" }).waitFor();
  return frame;
}

test("only the figure of the present slide plays, and its button acts on it", async (t) => {
  const { page } = await openDeck(t);
  const first = await playing(page, 0);
  await page.getByRole("button", { name: "Crash S2" }).click();
  await page.locator("[aria-disabled=true]", { hasText: "Crash S2" }).waitFor();
  assert.equal((await statusesIn(first))[1], "crashed");

  // A press loads the hidden figure, and asks it to play.
  await page.evaluate(() => document.querySelectorAll("netsplit-figure")[1].press("play"));
  const second = await frameOf(page, 1);
  assert.equal((await cursorIn(second)).playing, false);
  assert.ok(!(await statusesIn(second)).includes("crashed"));

  await page.evaluate(() => Reveal.next());
  await plays(first, false);
  await plays(second, true);
  await page.evaluate(() => Reveal.next());
  await plays(second, false);
  await page.frameLocator(".netsplit-embed iframe").getByRole("heading").first().waitFor({ state: "attached" });
  assert.equal(await page.locator("pre:visible").count(), 0);
  await page.evaluate(() => Reveal.slide(0));
  await plays(first, true);
});

test("each fence has one replacement in a phone's scroll view, and after it", async (t) => {
  const { page } = await openDeck(t, { size: sizes.phone });
  await page.waitForFunction(() => Reveal.isReady() && Reveal.isScrollView());
  await playing(page, 0);
  await page.setViewportSize(sizes.laptop);
  await page.waitForFunction(() => !Reveal.isScrollView());
  await page.locator(".netsplit-embed iframe").waitFor({ state: "attached" });
  assert.equal(await page.locator("netsplit-figure, .netsplit-embed").count(), 3);
  await playing(page, 0);
});
