/** The npm package as its users get it. */
import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { promisify } from "node:util";
import { ROOT } from "./harness.mjs";

const run = promisify(execFile);
let project;

/** A folder that has nothing but the package, installed from its tarball. All files of a process get the same one. */
export const installedPackage = () => (project ??= install());

async function install() {
  const { stdout } = await run(join(ROOT, "scripts/npm/package.mjs"));
  const folder = await mkdtemp(join(tmpdir(), "project-"));
  await writeFile(join(folder, "package.json"), "{}");
  await run("npm", ["install", "--offline", join(ROOT, /\S+\.tgz/.exec(stdout)[0])], { cwd: folder });
  return folder;
}

after(async () => project && rm(await project, { recursive: true, force: true }));
