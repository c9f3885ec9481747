// Builds `examples/docusaurus/` with a copy of the lab, and serves it with Docusaurus's own server.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { siteWith } from "./figures.mjs";
import { closeVisitsTo, ROOT } from "./harness.mjs";

const EXAMPLE = join(ROOT, "examples/docusaurus");
/** The project stays between runs, with its packages and the bundler's cache. */
const PROJECT = join(process.env.CARGO_TARGET_DIR ?? join(ROOT, "target"), "docusaurus");
const COMMAND = "node_modules/@docusaurus/core/bin/docusaurus.mjs";
const IN_PROJECT = { cwd: PROJECT, env: { ...process.env, NO_UPDATE_NOTIFIER: "1" } };

const run = promisify(execFile);

/** @param {Record<string, string>} pages further files in `docs/`, by name */
export async function buildDocusaurus(pages) {
  for (const folder of ["docs", "static"]) rmSync(join(PROJECT, folder), { recursive: true, force: true });
  cpSync(EXAMPLE, PROJECT, {
    recursive: true,
    filter: (path) => !/^\/(node_modules|build|static|\.docusaurus)/.test(path.slice(EXAMPLE.length)),
  });
  for (const [name, text] of Object.entries(pages)) writeFileSync(join(PROJECT, "docs", name), text);
  const copy = siteWith({});
  cpSync(copy.folder, join(PROJECT, "static"), { recursive: true });
  copy.remove();
  await install();
  await run(process.execPath, [COMMAND, "build"], IN_PROJECT);
}

/** Needs the npm registry, unless the packages of this lock file are installed. */
async function install() {
  const lock = readFileSync(join(PROJECT, "package-lock.json"), "utf8");
  const installed = join(PROJECT, "node_modules/.installed-lock.json");
  if (existsSync(installed) && readFileSync(installed, "utf8") === lock) return;
  await run("npm", ["ci", "--ignore-scripts", "--no-audit", "--no-fund"], IN_PROJECT);
  writeFileSync(installed, lock);
}

/** Returns the site's address. This server redirects `embed.html`, and drops its query. */
export async function serveDocusaurus(t) {
  const port = await freePort();
  const options = ["--host", "127.0.0.1", "--port", String(port), "--no-open"];
  const server = spawn(process.execPath, [COMMAND, "serve", ...options], { ...IN_PROJECT, stdio: ["ignore", "pipe", "inherit"] });
  t.after(async () => {
    await closeVisitsTo(port);
    server.kill();
  });
  await new Promise((serving, failed) => {
    server.stdout.on("data", (text) => String(text).includes("Serving") && serving());
    server.on("exit", (status) => failed(new Error(`docusaurus serve ended with status ${status}`)));
  });
  return `http://127.0.0.1:${port}/course/`;
}

async function freePort() {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address();
  await once(probe.close(), "close");
  return port;
}
