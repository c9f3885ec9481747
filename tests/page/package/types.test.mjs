// The package's types under `tsc --strict`, with the examples of the manual.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { ROOT } from "../support/harness.mjs";
import { installedPackage } from "../support/package.mjs";

const run = promisify(execFile);
const STRICT = ["--ignoreConfig", "--noEmit", "--strict", "--module", "nodenext", "--target", "es2022"];
const PLAYWRIGHT = join(ROOT, "node_modules/@playwright/test/index.js");
const NODE_TYPES = ["--types", "node", "--typeRoots", join(ROOT, "node_modules/@types")];

/** The globals that an example takes from its surroundings: Playwright's page, a test file's imports, and a server in the lab's editor. */
const SURROUNDINGS = `
  declare const page: import(${JSON.stringify(join(ROOT, "node_modules/playwright-core/index.js"))}).Page;
  declare const test: typeof import("node:test").test, assert: typeof import("node:assert/strict");
  declare const readFile: typeof import("node:fs/promises").readFile, simulate: typeof import("netsplit/testing").simulate;
  type Fields = Record<string, unknown>;
  declare const node: {
    id: string;
    saved?: number;
    on(type: string, handler: (body: Fields, src: string) => unknown): void;
    call(dest: string, body: Fields, ms?: number): Promise<Fields>;
    save(value: unknown): Promise<void>;
    show(fields: () => Fields): void;
  };
  declare const role: string, term: number, vote: string | null, commit: number, log: Fields[];`;

/** Each example, with a file name that tells its page and line. */
function examples() {
  const docs = readdirSync(join(ROOT, "docs"), { recursive: true }).filter((path) => path.endsWith(".md"));
  const found = [];
  for (const path of ["README.md", ...docs.map((path) => join("docs", path))]) {
    const text = readFileSync(join(ROOT, path), "utf8");
    for (const match of text.matchAll(/```(?:js|ts|javascript|typescript)\n(.*?)```/gs)) {
      const line = text.slice(0, match.index).split("\n").length;
      found.push({ name: `${path.replace(/\W/g, "-")}-${line}.mts`, source: match[1] });
    }
  }
  return found;
}

async function assertCompiles(files, libraries) {
  const cwd = await installedPackage();
  for (const { name, source } of files) writeFileSync(join(cwd, name), source.replace("@playwright/test", PLAYWRIGHT));
  const args = [...STRICT, ...NODE_TYPES, "--lib", libraries, ...files.map(({ name }) => name)];
  await run(join(ROOT, "node_modules/.bin/tsc"), args, { cwd }).catch(({ stdout }) => assert.fail(stdout));
}

test("the examples that import the package compile by themselves, without the DOM library", async () => {
  const headless = examples().filter(({ source }) => source.includes('from "netsplit') && !source.includes("playwright"));
  assert.ok(headless.length >= 9);
  await assertCompiles(headless, "es2022");
});

test("with the DOM library, all examples compile, and the types refuse wrong arguments", async () => {
  const source = `import { Lab, linkOf, loadEngine, openLink, type Plan } from "netsplit";
    await loadEngine();
    const opened = await openLink("#v1.", { lang: "de", signal: AbortSignal.abort() });
    const link = opened.ok ? await linkOf(opened.value) : opened;
    export const text: string = link.ok ? link.value : link.error.message;
    Lab.open({ scenario: "raft/leader-crash", steps: true });
    if (opened.ok) {
      let plan = opened.value.plan();
      plan = { ...plan, behaviour: "latest", seed: (plan as Plan).cluster.servers };
      Lab.open({ plan });
      opened.value.paint(document.createElement("canvas"), "log", { width: 1, height: 1 });
      // @ts-expect-error
      opened.value.paint(document.body, "log", { width: 1, height: 1 });
    }
    // @ts-expect-error
    await linkOf(text);`;
  const files = [...examples(), { name: "surroundings.d.ts", source: SURROUNDINGS }, { name: "typed.mts", source }];
  await assertCompiles(files, "es2022,dom");
});
