// The published page in WebKit, in one window: the lab, and embeds in a page of another site.
import assert from "node:assert/strict";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { crashLeaderByButton, MANUALS_PAGE } from "../support/figures.mjs";
import { ROOT, serve } from "../support/harness.mjs";
import { frame } from "../support/host-page.mjs";
import { solution } from "../support/solutions.mjs";
import { KEYS, launchWebKit } from "../support/webkit.mjs";

test("no style sheet has a rule that Safari gets wrong", async () => {
  const folder = join(ROOT, "www");
  const paths = await readdir(folder, { recursive: true });
  for (const name of paths.filter((path) => path.endsWith(".css"))) {
    const sheet = (await readFile(join(folder, name), "utf8")).replaceAll(/\/\*.*?\*\//gs, "");
    assert.equal(
      /:has\(([^()]|\([^()]*\))*(\([^()]*)?:empty/.exec(sheet)?.[0],
      undefined,
      `${name}: Safari misses that the element has filled`,
    );
    assert.equal(/text-decoration: \S+ .*/.exec(sheet)?.[0], undefined, `${name}: Safari needs the longhand properties`);
  }
});

const skip = process.platform !== "linux" && !process.env.WEBKITDRIVER && "WebKit is not tested here: WebKitGTK needs Linux";

describe("in WebKit", { skip }, () => {
  let site;
  let folder;
  let course;
  let page;

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "course-"));
    site = await serve(undefined, undefined, undefined, { compresses: false });
    course = await serve(folder, "/");
    page = await launchWebKit();
  });
  after(async () => {
    await Promise.all([site?.stop(), course?.stop(), rm(folder, { recursive: true }), page?.close()]);
  });

  async function openLab(address) {
    await page.goto(site.url + address);
    await page.shown(":root[data-lab=ready]");
  }

  async function openCourse(body) {
    await writeFile(join(folder, "index.html"), `<!doctype html><title>Course</title><body>${body}`);
    // Another site for the browser, not only another port.
    await page.goto(course.url.replace("127.0.0.1", "localhost"));
  }

  const embed = (address) => frame(`${site.url}embed.html${address}`, 'width="1200" height="600"');
  const hurry = () => page.evaluate(() => document.querySelector("netsplit-lab").app.time.setSpeed(1e6));

  test("the first lesson has its question inside its card, and its buttons play the lesson to the takeaway", async () => {
    await openLab("#raft/acknowledged-write");
    const [card, question] = await page.evaluate(() =>
      ["fieldset", "legend"].map((part) => document.querySelector(`.story-guess ${part}`).getBoundingClientRect().top),
    );
    assert.ok(question > card, "the question sticks out");
    // Only some moments of the crash lead to a refused vote, and the lesson's start is one of them.
    await page.evaluate(async () => {
      const { time } = document.querySelector("netsplit-lab").app;
      time.pause();
      await time.seekTime(2_752_000);
    });
    await page.click("button.primary", "Crash the leader");
    await page.shown(".steps li.done");
    await hurry();
    await page.click("button.primary", "Play to the next step");
    await page.shown(".caption-text", "refuses to vote");
    await page.click("button.primary", "Play to the next step");
    await page.shown("netsplit-story", "An acknowledged write survives its leader.");
    const colors = await page.evaluate(() => {
      const canvas = document.querySelector("netsplit-stage canvas");
      return new Set(new Uint32Array(canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.buffer)).size;
    });
    assert.ok(colors > 100, `the stage has ${colors} colors`);
  });

  test("a line across the stage partitions the network", async () => {
    await openLab("#raft");
    const { x, top, bottom } = await page.until(() => {
      const { top, bottom } = document.querySelector("netsplit-stage canvas").getBoundingClientRect();
      const topOfRing = document.querySelector("#stage-node_0");
      return topOfRing && { x: topOfRing.getBoundingClientRect().left - 20, top, bottom };
    });
    await page.drag({ x, y: top + 5 }, { x, y: (top + bottom) / 2 }, { x, y: bottom - 5 });
    await page.until(() => document.querySelector("#stage-rift") !== null);
  });

  test("Back closes a dialog, and its close button takes its history entry back", async () => {
    await openLab("#raft/split-vote");
    for (const close of [() => page.evaluate(() => history.back()), () => page.click(".dialog-head button")]) {
      await page.click("netsplit-header [data-key=display]");
      await page.until(() => Boolean(history.state?.extraId));
      await close();
      await page.until(() => !document.querySelector("dialog") && !history.state?.extraId);
      assert.equal(await page.evaluate(() => location.hash), "#raft/split-vote");
    }
  });

  test("the catalog opens from its address, which catches up after more changes than WebKit allows", async () => {
    await openLab("#scenarios");
    await page.shown("dialog .entrance");
    await page.click("dialog input[type=search]");
    await page.evaluate(() => {
      for (let n = 0; n < 100; n++) history.replaceState(history.state, "");
    });
    await page.type("clock");
    await page.shown("dialog .to-course");
    await page.until(() => location.hash === "#scenarios?search=clock");
  });

  test("a lesson of every system has its native fingerprint, in the module that its address loads", async () => {
    const table = await readFile(join(ROOT, "tests/support/pinned.txt"), "utf8");
    const pinned = new Map([...table.matchAll(/^(\S+) steps (\w+)$/gm)].map(([, id, fingerprint]) => [id, fingerprint]));
    await page.goto(`${site.url}embed.html`);
    const found = await page.evaluate(async () => {
      const small = JSON.parse(document.querySelector("meta[name=modules]").content);
      const start = async (path) => {
        const module = await import(new URL(path, location.href).href);
        await module.default();
        return module;
      };
      const [full, found] = [await start("netsplit.js"), {}];
      for (const { id, system, kind } of full.scenarios()) {
        if (kind !== "lesson" || system in found) continue;
        const module = system in small ? await start(`modules/${system}.js`) : full;
        // Only the full module performs steps by itself.
        const plan = full.Lab.open({ scenario: id, steps: true }).value.plan();
        const { value: lab } = module.Lab.open({ scenario: id, plan });
        await lab.seekTime(lab.scenario().end_us);
        found[system] = { id, fingerprint: lab.fingerprint() };
        lab.free();
      }
      return found;
    });
    assert.deepEqual(new Set(Object.keys(found)), new Set([...pinned.keys()].map((id) => id.split("/")[0])));
    for (const { id, fingerprint } of Object.values(found)) assert.equal(fingerprint, pinned.get(id), id);
  });

  test("an embed shows its poster, and Play performs the lesson", async () => {
    await openCourse(embed("#raft/leader-crash"));
    await page.frame(0);
    await page.click(".poster-play");
    await page.shown("netsplit-stage canvas");
    await hurry();
    await page.shown("main", "An acknowledged write survives its leader.");
  });

  test("a button of the manual's page crashes its figure's leader", async () => {
    await openCourse(MANUALS_PAGE.replace("netsplit/", site.url));
    assert.deepEqual(await page.evaluate(crashLeaderByButton), { wasDisabled: true, hasNewLeader: true });
  });

  test("a clicker enters a lesson on a slide, performs its steps, and leaves it", async () => {
    for (const name of ["reveal.js", "reveal.css"])
      await writeFile(join(folder, name), await readFile(join(ROOT, "node_modules/reveal.js/dist", name)));
    const slides = ["First", embed("#raft/leader-crash"), "Last"].map((slide) => `<section>${slide}</section>`).join("");
    await openCourse(`<link rel="stylesheet" href="reveal.css"><div class="reveal"><div class="slides">${slides}</div></div>
      <script src="reveal.js"></script><script>Reveal.initialize({ width: 1280, height: 720 })</script>`);
    await page.until(() => Reveal.isReady());
    await page.type(KEYS.PageDown);
    await page.frame(0);
    await page.shown("netsplit-step", "Next: Crash the leader");
    await page.until(() => document.hasFocus());
    await hurry();
    const line = () => document.querySelector("[data-settled] netsplit-step > p")?.textContent;
    for (let presses = 0; !/survives its leader/.test(await page.until(line)); presses++) {
      assert.ok(presses < 10, "the clicker is stuck");
      await page.type(KEYS.PageDown);
    }
    await page.type(KEYS.PageDown);
    await page.frame(null);
    await page.until(() => Reveal.getIndices().h === 2);
  });

  test("an embedded exercise keeps typed code across a reload, and its tests pass a solution", async () => {
    const openEditor = async () => {
      await page.frame(0);
      await page.click(".poster-play");
      await page.click("#code-tab-code");
      await page.shown(".code-editor");
    };
    const hasTyped = () => document.querySelector("netsplit-lab").app.code.text.includes("typed here");
    await openCourse(embed("#own/echo"));
    await openEditor();
    await page.click(".code-editor");
    await page.type("typed here");
    await page.until(hasTyped);
    await page.reload();
    await openEditor();
    assert.ok(await page.evaluate(hasTyped));

    await page.evaluate((code) => document.querySelector("netsplit-lab").app.code.edit(code), solution("echo"));
    await page.click("button", "Run the tests");
    await page.until(() => document.querySelector(".test-solved"));
  });
});
