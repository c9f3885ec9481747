// What an embed reports about the reader, and what else the host page can set.
import assert from "node:assert/strict";
import { test } from "node:test";
import { laboratory } from "../../support/harness.mjs";
import { ask, frame, got, hostPage } from "../../support/host-page.mjs";
import { pressInEditor, showCode } from "../../support/programs.mjs";
import { answerNumbered } from "../../support/reading.mjs";
import { solution } from "../../support/solutions.mjs";

const lab = laboratory();

async function embedded(t, address) {
  const { page } = await hostPage(lab, t, ({ lab, host }) =>
    frame(`${lab}embed.html?parent=${host}${address}`, 'width="990" height="600"'),
  );
  await page.waitForFunction(() => window.got.some(({ type }) => type === "ready"));
  return { page, embed: page.frames()[1] };
}

test("an exercise is completed only while the editor's code has passed all tests", async (t) => {
  const { page, embed } = await embedded(t, "#own/echo");
  assert.equal((await ask(page, { type: "tests" })).tests, null);
  await showCode(embed);
  await embed.getByRole("button", { name: "Run the tests" }).click();
  await page.waitForFunction(() => window.got.some(({ tests }) => tests?.passed === false));
  const { state } = await ask(page, { type: "seek", time_us: 60e6 });
  assert.deepEqual([state.goal, state.verdicts.violated > 0], [false, true]);
  const [first] = (await ask(page, { type: "tests" })).tests.results;
  assert.ok(first.name && first.reason && first.passed < first.seeds, JSON.stringify(first));

  const editor = embed.getByRole("textbox", { name: "The code of every server" });
  await pressInEditor(embed, "ControlOrMeta+a");
  await page.keyboard.insertText(solution("echo"));
  await embed.getByRole("button", { name: "Run the tests" }).click();
  await page.waitForFunction(() => window.got.some(({ type }) => type === "completed"));
  const results = (await got(page)).filter(({ type, tests }) => type === "completed" || (type === "tests" && tests));
  assert.deepEqual(
    results.map(({ tests, state }) => tests?.passed ?? state.goal),
    [false, true, true],
  );

  await editor.press("x");
  const edited = await ask(page, { type: "tests" });
  assert.deepEqual([edited.tests, edited.state.goal], [null, false]);
});

test("the host sets the theme before and after Play, gets the prediction, and keeps its run after a wrong lesson", async (t) => {
  const { page, embed } = await embedded(t, "&story=1&theme=light#raft/leader-crash");
  const shown = () => embed.locator(".poster img").evaluate((image) => image.decode().then(() => image.currentSrc));
  const light = await shown();
  assert.equal((await ask(page, { type: "theme", theme: "dark" })).state.loaded, false);
  assert.notEqual(await shown(), light);
  assert.equal((await ask(page, { type: "theme", theme: "blue" })).code, "malformed");

  assert.equal((await ask(page, { type: "prediction" })).prediction, null);
  const theme = () => embed.evaluate(() => document.querySelector("netsplit-lab").app.look.theme);
  assert.equal(await theme(), "dark");
  await ask(page, { type: "theme", theme: "system" });
  assert.equal(await theme(), "light");

  await answerNumbered(embed, 1).check();
  await page.waitForFunction(() => window.got.some(({ type, prediction }) => type === "prediction" && prediction.chosen === 1));

  assert.equal((await ask(page, { type: "lesson", text: 7 })).code, "malformed");
  const { code, mistakes } = await ask(page, { type: "lesson", text: 'system = "raft"\ntitel = ""\n[plan]\nend = "1 s"' });
  assert.deepEqual([code, mistakes[0].line], ["refused", 2]);
  assert.equal((await ask(page, { type: "state" })).state.scenario, "raft/leader-crash");
});
