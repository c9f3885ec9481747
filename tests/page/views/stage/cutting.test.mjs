// One gesture for all playgrounds: a dragged line splits the network in the view on which each of them opens.
import assert from "node:assert/strict";
import { test } from "node:test";
import { holdDrag, partingLine } from "../../support/drag.mjs";
import { laboratory, sizes } from "../../support/harness.mjs";
import { placeOf, settled, until } from "../../support/reading.mjs";

const lab = laboratory();
const SYSTEMS = ["raft", "lock", "clock", "router", "paxos", "commit", "pbft", "hotstuff", "store", "rpc", "region", "bus"];

async function open(t, system) {
  const { page } = await lab.visit(t, { path: `#${system}/play`, size: sizes.laptop, calm: true });
  await page.locator("#stage [role=option]").first().waitFor({ state: "attached" });
  await settled(page);
  return page;
}

const stageState = (page) =>
  page.locator("#stage").evaluate((stage) => ({
    view: stage.view,
    draft: stage.options().islands ?? null,
    selected: stage.app.look.selected,
    cuts: stage.app.lab.links().flatMap(({ cut, from, to }) => (cut ? [`${from},${to}`] : [])),
    actions: (stage.app.lab.plan().interventions ?? []).map(({ action }) => action),
  }));

for (const system of SYSTEMS) {
  test(`a dragged line splits the network in the opening view of ${system}`, async (t) => {
    const page = await open(t, system);
    const line = await partingLine(page);
    await holdDrag(page, line);
    const { draft, cuts } = await stageState(page);
    assert.deepEqual(line.nodes.map((node) => draft.findIndex((side) => side.includes(node))).sort(), [0, 1]);
    assert.deepEqual(cuts, []);
    await page.mouse.up();
    const read = () => stageState(page);
    await until(page, read, (state) => state.cuts.includes(line.nodes.join()));
    await page.locator("#stage-rift").waitFor({ state: "attached" });
  });
}

test("a drag from one time line to another sends a message, and cuts nothing", async (t) => {
  const page = await open(t, "clock");
  const [s1, s3] = [await placeOf(page, /^S1:/), await placeOf(page, /^S3:/)];
  await holdDrag(page, { from: { x: s1.x - 300, y: s1.y }, to: { x: s3.x - 260, y: s3.y } });
  await page.mouse.up();
  assert.deepEqual((await stageState(page)).actions, [{ system: { verb: "send", node: 0, args: [3] } }]);
});

test("in a view without places, a drag says so and offers the cluster", async (t) => {
  const page = await open(t, "paxos");
  await page.locator("#stage").evaluate((stage) => stage.app.look.setView("slots"));
  await settled(page);
  const { x, y, width, height } = await page.locator("#stage").boundingBox();
  await holdDrag(page, { from: { x: x + width / 3, y: y + height / 2 }, to: { x: x + width / 2, y: y + height / 2 } });
  await page.mouse.up();
  await page.getByRole("menu", { name: "A line cannot split the network in this view." }).waitFor();
  await page.getByRole("menuitem", { name: "Show the cluster" }).click();
  const { view, cuts } = await stageState(page);
  assert.deepEqual([view, cuts], ["cluster", []]);
});

test("the keyboard keeps its place when the selected message arrives", async (t) => {
  const page = await open(t, "raft");
  const stage = page.locator("#stage");
  const ids = () => stage.evaluate((stage) => stage.targets().map(({ id }) => id));
  const playOn = async () => {
    await stage.evaluate(({ app }) => app.time.seekTime(app.lab.cursor().at_us + 3_000));
    return ids();
  };
  await until(page, playOn, (all) => all.some((id) => id.startsWith("message:")));
  const twin = stage.getByRole("listbox");
  await twin.focus();
  const pressDown = async () => {
    await twin.press("ArrowDown");
    return (await stageState(page)).selected;
  };
  const message = await until(page, pressDown, (id) => id.startsWith("message:"));
  const nodes = (await ids()).filter((id) => id.startsWith("node:"));
  await until(page, playOn, (all) => !all.includes(message));
  await twin.press("ArrowUp");
  assert.equal((await stageState(page)).selected, nodes.at(-1));
});
