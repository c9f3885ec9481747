#!/usr/bin/env node
// Makes the README's pictures from the built lab, with the code of `netsplit-page animation`. docs/page.gif is a dragged cut in Raft's
// playground, and docs/page.png its last frame. docs/play-*.png show a famous failure of three more systems.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { PNG } from "pngjs";
import { writeCommand, writeFonts, writeModule } from "../npm/module.mjs";
import { withDrag } from "./drag.mjs";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const BYTES_MAX = 1_500_000;
/** After a cut at this moment, only one server stands for election. */
const CUT_US = 955_000;
/** By then, the clients have lost their leader. The run goes on in steps until they are served again. */
const OUTAGE_US = 1_100_000;
const STEP_US = 10_000;
/** With the algorithm, the animation is not much wider than GitHub's column. */
const CLUSTER_WIDTH = 560;
const STILL = { width: 820, height: 414 };
/** The famous failure whose last frame each still shows, by system. */
const STILLS = { lock: "paused-holder", clock: "concurrent", router: "failover" };

const { Lab, loadEngine, unwrap, makeAnimation, Painter, scriptOf, studioOf } = await importCommand();
await loadEngine();
const painter = await Painter.load();
await saveAnimation();
for (const [system, id] of Object.entries(STILLS)) await saveStill(system, id);

/** The exports of the package's module and of its command. */
async function importCommand() {
  const folder = join(ROOT, "target/pictures");
  await writeModule(join(ROOT, "dist"), folder);
  await writeCommand("animation", join(folder, "animation.js"));
  await writeFonts(folder);
  const load = (name) => import(pathToFileURL(join(folder, name)).href);
  return { ...(await load("netsplit.js")), ...(await load("animation.js")) };
}

async function saveAnimation() {
  const lab = unwrap(Lab.open({ scenario: "raft/play" }));
  const cut = await cutOffLeader(lab);
  const options = { theme: "light", algorithm: true, width: CLUSTER_WIDTH, edit: (shots) => withDrag(shots, cut) };
  let last;
  const paint = (svg) => (last = painter.paint(svg));
  const { gif, ms, ...size } = await makeAnimation(scriptOf(lab), options, { ...studioOf(painter, "en"), paint });
  console.log(`${ms / 1e3} s, ${gif.length} bytes`);
  if (gif.length > BYTES_MAX) throw new Error(`the animation has more than ${BYTES_MAX} bytes`);
  save("page.gif", gif);
  save("page.png", pngOf(last, size));
}

async function cutOffLeader(lab) {
  unwrap(await lab.seekTime(CUT_US));
  const nodes = lab.nodes();
  const leader = nodes.find(({ role }) => role.name.toLowerCase() === "leader").id;
  const islands = [[leader], nodes.map(({ id }) => id).filter((id) => id !== leader)];
  unwrap(lab.press({ partition: { islands } }));
  unwrap(await lab.seekTime(OUTAGE_US));
  while (lab.service().harm) unwrap(await lab.seekTime(lab.cursor().at_us + STEP_US));
  const servers = nodes.filter(({ client }) => !client);
  return { islands, servers: servers.map(({ id }) => id), from_us: CUT_US - 80 * lab.cursor().speed };
}

async function saveStill(system, id) {
  const scenario = `${system}/play`;
  const { plan, view, end_us } = unwrap(unwrap(Lab.open({ scenario })).rehearse(id));
  const lab = unwrap(Lab.open({ scenario, plan }));
  unwrap(await lab.seekTime(end_us));
  save(`play-${system}.png`, pngOf(painter.paint(unwrap(lab.svg(view, STILL))), STILL));
}

function pngOf(pixels, { width, height }) {
  return PNG.sync.write({ width, height, data: Buffer.from(pixels) }, { colorType: 2, deflateStrategy: 0, filterType: 0 });
}

function save(name, content) {
  writeFileSync(join(ROOT, "docs", name), content);
}
