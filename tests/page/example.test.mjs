import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { laboratory, serve } from "./harness.mjs";

const run = promisify(execFile);
const ROOT = fileURLToPath(new URL("../../", import.meta.url));

const readme = await readFile(join(ROOT, "README.md"), "utf8");
const [, example = ""] = /```js\n(import init, \{ Lab \}[\s\S]*?)```/.exec(readme) ?? [];
// `tests/sessions/playback.rs` does the same natively, and holds the fingerprint in the README against that.
const [, said = ""] = /"([0-9a-f]{32})"/.exec(example) ?? [];
assert(said, "the README has an example in JavaScript, which names a fingerprint");

const lab = laboratory();
/** A project that has nothing but the lab's package. */
let project = "";

before(async () => {
  await run(join(ROOT, "scripts/package"));
  project = await mkdtemp(join(tmpdir(), "project-"));
  await writeFile(join(project, "package.json"), "{}");
  // As from a registry: a copy of the files that the package names.
  await run("npm", ["install", "--offline", "--install-links", join(ROOT, "target/npm")], { cwd: project });
});
after(() => rm(project, { recursive: true, force: true }));

test("the README's example ends as it says there in Node, and Node with it", async () => {
  // So long that it takes many slices.
  await writeFile(join(project, "example.mjs"), `${example}\nawait lab.seekTime(10_000_000);`);
  const { stdout } = await run("node", ["example.mjs"], { cwd: project, timeout: 60_000 });
  assert.ok(stdout.trimEnd().endsWith(said), stdout);
});

test("the README's example ends as it says there in a plain page, however slow the machine is", async (t) => {
  const script = example.replace('"netsplit"', '"./node_modules/netsplit/netsplit.js"');
  await writeFile(
    join(project, "index.html"),
    `<!doctype html><link rel="icon" href="data:," /><script type="module">${script}</script>`,
  );
  const site = await serve(project);
  t.after(site.stop);
  let printed;
  await lab.visit(t, {
    path: site.url,
    sites: [new URL(site.url).origin],
    started: false,
    async prepare(page) {
      const session = await page.context().newCDPSession(page);
      await session.send("Emulation.setCPUThrottlingRate", { rate: 8 });
      printed = page.waitForEvent("console");
    },
  });
  const [, fingerprint] = (await printed)?.args() ?? [];
  assert.equal(await fingerprint?.jsonValue(), said);
});
