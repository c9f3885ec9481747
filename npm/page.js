#!/usr/bin/env node
// The command `netsplit-page`. It serves or copies the site in `page/` and `page.br` beside it, builds and tests program files, verifies lesson files, and writes slides and animations.

import { lstatSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { dirname, extname, join, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { PackedSite } from "./packed-site.js";
import { ServedProgram } from "./served-program.js";
import { hashOf, siteOf } from "./some-systems.js";
import { isReplaceable, recordWritten, wasChanged } from "./written.js";

const USAGE = `Usage: npx --no -- netsplit-page COMMAND

  serve [--port 8080]   serve the lab to this computer only
    --program FILE      also serve this Rust or Go node, which the page reloads after each build
  copy FOLDER           copy the lab into a folder of your site, or update it there
    --only raft,lock    only these systems, without the manual and the tools that need all systems
  test FILE.wasm        test a Rust or Go node with many seeds; add --help for its flags
  build-raft FOLDER [FILE.wasm]
                        build the Raft lab of MIT's 6.5840 in this folder, by default as raft.wasm
  verify FILE...        play the steps of lesson files, and check their expectations
  slides SCENARIO DIR   write numbered SVGs and their sentences, for Markdown and Beamer; several scenarios make one deck
  animation SCENARIO FILE.gif
                        write a GIF, and print the Markdown that shows it

SCENARIO is an id such as raft/step-by-step, a famous failure such as 'lock/play?show=crash', a lesson file, a saved run, or a link.
Options of slides:
  --base URL              link each slide to its moment in the lab at this address
  --from TIME --to TIME   only this part of the run, such as --from 2s --to 4.5s
  --view VIEW             the view of a played run, such as log
  --algorithm             the algorithm beside each picture, with the deciding line lit
  --lang de               German texts
  --summary               three or four slides for each scenario, with its remedy
  --hide-answers          show only the question
Options of animation: --base, --from, --to, --view, --algorithm and --lang as above, and
  --remedy                a famous failure with its remedy
  --theme dark            dark colors
  --width PIXELS          the width of the picture, from 360 to 1600`;

const TEXT = { type: "string" };
const SWITCH = { type: "boolean" };
const RUN_FLAGS = { base: TEXT, from: TEXT, to: TEXT, view: TEXT, lang: TEXT, algorithm: SWITCH };
const SLIDES_FLAGS = { ...RUN_FLAGS, summary: SWITCH, "hide-answers": SWITCH };
const ANIMATION_FLAGS = { ...RUN_FLAGS, remedy: SWITCH, theme: TEXT, width: TEXT };
const FLAGS = { slides: SLIDES_FLAGS, animation: ANIMATION_FLAGS };

const PAGE = fileURLToPath(new URL("page/", import.meta.url));
/** The hashes of the site's files. */
const LIST = "files.json";
/** The files that have no hash there, because they are made from the list. */
const MADE_FROM_LIST = ["netsplit.html", "service-worker.js"];
const TYPES = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};

const hashes = JSON.parse(readFileSync(join(PAGE, LIST), "utf8"));
/** The list is last, so that an interrupted update can be repeated. */
const paths = [...Object.keys(hashes), ...MADE_FROM_LIST, LIST];

/** @type {PackedSite | undefined} */
let packed;

/** @param {string} path of a file of the site */
function read(path) {
  packed ??= new PackedSite(readFileSync(new URL("page.br", import.meta.url)));
  return packed.read(path) ?? readFileSync(join(PAGE, path));
}

function fail(message, status = 1) {
  console.error(`netsplit-page: ${message}`);
  process.exit(status);
}

/** @param {string | undefined} file the path of a program file */
function serve(port, file) {
  if (!/^\d+$/.test(port) || Number(port) > 65535) fail(`the port must be a number up to 65535, not "${port}"`, 2);
  const program = file === undefined ? null : new ServedProgram(file);
  if (program && !program.name.endsWith(".wasm")) fail(`--program needs the path of a .wasm file, not "${file}"`, 2);
  const server = createServer((request, response) => {
    const path = request.url.split("?", 1)[0].replace(/\/$/, "/index.html").slice(1);
    if (program?.answer(path, request, response)) return;
    if (!paths.includes(path)) return response.writeHead(404, { "content-type": "text/plain" }).end("Not found");
    const type = TYPES[extname(path)] ?? "text/plain; charset=utf-8";
    response.writeHead(200, { "content-type": type, "cache-control": "no-cache" }).end(read(path));
  });
  server.on("error", ({ code, message }) =>
    fail(code === "EADDRINUSE" ? `port ${port} is in use. Choose another with --port.` : message),
  );
  server.listen(Number(port), "127.0.0.1", () => {
    const url = `http://127.0.0.1:${server.address().port}/`;
    console.log(`The lab is at ${url} (Ctrl+C stops it)`);
    if (program) console.log(`Run ${program.name} at ${url}#own/play, or open the link of a failed test.`);
    if (program?.version() === "") console.log(`${file} does not exist yet. The page takes it once you have built it.`);
  });
}

/** The hashes of an earlier copy in this folder, or null if it has none. */
function earlierHashes(folder) {
  try {
    const list = JSON.parse(readFileSync(join(folder, LIST), "utf8"));
    return Object.hasOwn(list, "embed.html") ? list : null;
  } catch {
    return null;
  }
}

/** The files to copy, by path. Their list is last. @param {string | undefined} only the systems, or undefined for all */
function filesToCopy(only) {
  if (only === undefined) return new Map(paths.map((path) => [path, read(path)]));
  const files = siteOf(only, Object.keys(hashes), read);
  const list = Object.fromEntries([...files].map(([path, content]) => [path, hashOf(content)]));
  return files.set(LIST, Buffer.from(JSON.stringify(list)));
}

/** Replaces or removes only the unchanged files of an earlier copy. It checks everything before it writes. */
function copy(folder, only) {
  const files = filesToCopy(only);
  mkdirSync(folder, { recursive: true });
  const earlier = earlierHashes(folder);
  if (!earlier && readdirSync(folder).some((name) => !name.startsWith(".")))
    fail(`${folder} has other files. Give the lab a folder of its own, such as ${join(folder, "netsplit")}.`);
  const wasWhole = Boolean(earlier?.["netsplit_bg.wasm"]);
  const isOurs = (path) => {
    if (!lstatSync(join(folder, path)).isFile()) return false;
    // A whole copy always has these files, though an old one has no record of them. In any other copy, they may be the user's.
    if (MADE_FROM_LIST.includes(path)) return wasWhole ? !wasChanged(join(folder, path)) : isReplaceable(join(folder, path));
    const content = readFileSync(join(folder, path));
    return path === LIST || hashOf(content) === earlier?.[path] || Boolean(files.get(path)?.equals(content));
  };
  const present = readdirSync(folder, { recursive: true }).map((path) => path.replaceAll(sep, "/"));
  const changed = present.filter((path) => files.has(path) && !isOurs(path));
  if (changed.length > 0)
    fail(`nothing was copied, because it would overwrite your changes. Move these out of ${folder}:\n  ${changed.join("\n  ")}`);
  const wasCopied = (path) => earlier && (Object.hasOwn(earlier, path) || MADE_FROM_LIST.includes(path));
  const outdated = present.filter((path) => wasCopied(path) && !files.has(path) && isOurs(path));
  for (const path of outdated) rmSync(join(folder, path));
  for (const [path, content] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
    if (MADE_FROM_LIST.includes(path)) recordWritten(join(folder, path));
  }
  console.log(
    `${earlier ? "Updated the lab in" : "Copied the lab to"} ${folder}. Load its figure.js in your pages, or fence.js for Markdown.`,
  );
  if (!earlier) console.log("The folder is large. Copy it whenever you build your site, and keep it out of version control.");
}

async function buildRaftLab(folder, file) {
  const { buildRaft } = await import("./build-raft/main.js");
  buildRaft(folder, file);
}

// Only the next four commands load the wasm.

/** @param {string[]} words its arguments, which it reads itself */
async function testProgram(words) {
  const { test } = await import("./test.js");
  process.exitCode = await test(words);
}

async function verifyFiles(files) {
  const { verify } = await import("./verify.js");
  process.exitCode = await verify(files);
}

async function slides(sources, folder, flags) {
  const { writeSlides } = await import("./slides.js");
  await writeSlides(sources, folder, flags);
}

async function animation(source, file, flags) {
  const { writeAnimation } = await import("./animation.js");
  await writeAnimation(source, file, flags);
}

/** Refuses a flag of `slides` or `animation` that this command does not take. */
function checkFlags(command, values) {
  for (const name of Object.keys(values)) {
    const names = Object.keys(FLAGS).filter((taker) => name in FLAGS[taker]);
    if (names.length === 0 || names.includes(command)) continue;
    const subject = names.length === 1 ? `command ${names[0]} takes` : `commands ${names.join(" and ")} take`;
    fail(`only the ${subject} --${name}.\n${USAGE}`, 2);
  }
}

async function runCommand() {
  const options = {
    ...SLIDES_FLAGS,
    ...ANIMATION_FLAGS,
    port: TEXT,
    program: TEXT,
    only: TEXT,
    help: { type: "boolean", short: "h" },
  };
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const [command, folder] = positionals;
  if (!values.help) checkFlags(command, values);
  if (values.help) console.log(USAGE);
  else if (command !== "copy" && "only" in values) fail(`only the command copy takes --only.\n${USAGE}`, 2);
  else if (command !== "serve" && "program" in values) fail(`only the command serve takes --program.\n${USAGE}`, 2);
  else if (command === "slides" && positionals.length > 2 && !values.port)
    await slides(positionals.slice(1, -1), positionals.at(-1), values);
  else if (command === "animation" && positionals.length === 3 && !values.port)
    await animation(positionals[1], positionals[2], values);
  else if (command === "serve" && positionals.length === 1) serve(values.port ?? "8080", values.program);
  else if (command === "copy" && positionals.length === 2 && folder && !values.port) copy(folder, values.only);
  else if (command === "build-raft" && folder && positionals.length <= 3 && !values.port)
    await buildRaftLab(folder, positionals[2]);
  else if (command === "verify" && positionals.length > 1 && !values.port) await verifyFiles(positionals.slice(1));
  else fail(`expected one of these commands.\n${USAGE}`, 2);
}

try {
  await (process.argv[2] === "test" ? testProgram(process.argv.slice(3)) : runCommand());
} catch ({ code, message, hint }) {
  if (code?.startsWith("ERR_PARSE_ARGS")) fail(`${message.split(". ")[0]}\n${USAGE}`, 2);
  fail(hint ? `${message} ${hint}` : message);
}
