#!/usr/bin/env node
// Makes the npm package in target/npm/ from the lab that scripts/build has left in dist/.
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { ENGINE_PACKAGES } from "../site/engine.mjs";
import { packageLicenses } from "../site/licenses.mjs";
import { TYPEFACE_PACKAGE } from "../site/typeface.mjs";
import { writeCommand, writeFonts, writeModule } from "./module.mjs";
import { writePage } from "./page.mjs";
import { withInternalMarks } from "./promised.mjs";
import { wasmFolderFor } from "./wasm-folder.mjs";

process.chdir(join(dirname(fileURLToPath(import.meta.url)), "../.."));
const folder = "target/npm";
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });

await writeModule("dist", folder, { labFolder: wasmFolderFor("dist"), embeds: true });
await writePage(process.cwd(), "dist", folder);
for (const name of ["animation", "grade", "slides", "test", "verify"]) await writeCommand(name, join(folder, `${name}.js`));
await writeFonts(folder);
cpSync("npm/build-raft", join(folder, "build-raft"), { recursive: true });
for (const file of [
  "page.js",
  "packed-site.js",
  "served-program.js",
  "some-systems.js",
  "written.js",
  "invariants.js",
  "testing.js",
  "testing.d.ts",
])
  cpSync(join("npm", file), join(folder, file));

const manifest = readFileSync("Cargo.toml", "utf8");
/** @param {string} key of the crate */
const crate = (key) => new RegExp(`^${key} = "(.*)"`, "m").exec(manifest)?.[1];
const about = {
  name: crate("name"),
  version: crate("version"),
  description: crate("description"),
  license: crate("license"),
  type: "module",
  exports: {
    ".": { types: "./netsplit.d.ts", default: "./netsplit.js" },
    "./testing": { types: "./testing.d.ts", default: "./testing.js" },
  },
  types: "./netsplit.d.ts",
  bin: { "netsplit-grade": "grade.js", "netsplit-page": "page.js" },
  files: [
    "netsplit.js",
    "netsplit.d.ts",
    "testing.js",
    "testing.d.ts",
    "animation.js",
    "build-raft",
    "fonts",
    "grade.js",
    "invariants.js",
    "page.js",
    "packed-site.js",
    "slides.js",
    "test.js",
    "verify.js",
    "served-program.js",
    "some-systems.js",
    "written.js",
    "page",
    "page.br",
    "wasm",
    "LICENSE-*",
  ],
  // npm installs it only on request. Only `netsplit-page animation` needs it.
  peerDependencies: { "@resvg/resvg-wasm": "^2.6.2" },
  peerDependenciesMeta: { "@resvg/resvg-wasm": { optional: true } },
  sideEffects: false,
  // Links need the compression format "deflate-raw".
  engines: { node: ">=20.12" },
};
writeFileSync(join(folder, "package.json"), `${JSON.stringify(about, null, 2)}\n`);

const [example] = /```js\nimport .*?```/s.exec(readFileSync("docs/testing.md", "utf8")) ?? [];
const readme = `# Netsplit

${about.description}

In a folder where this package is installed:

\`\`\`sh
npx --no -- netsplit-page serve                # the lab and its manual, at http://127.0.0.1:8080/
npx --no -- netsplit-page copy docs/netsplit   # the same, as a folder of your site
npx --no -- netsplit-page test node.wasm       # test a Go or Rust node with many seeds
npx --no -- netsplit-page verify lesson.toml   # play a lesson's steps, and check its expectations
npx --no -- netsplit-page slides raft/step-by-step deck   # a picture and its sentences for each stop
npx --no -- netsplit-page animation 'raft/play?show=stale' stale.gif   # a GIF, and the Markdown that shows it
npx --no -- netsplit-grade own/echo handed-in  # grade a folder of solutions: a table, and grades.csv
\`\`\`

To make a lesson, play in the lab and choose Share > Make a lesson (\`page/docs/first-lesson.html\`).
The manual's page \`page/docs/embedding.html\` shows how to put a lesson into your notes, and \`page/docs/grading.html\` how to
grade a class. This is a headless test for \`node --test\` (\`page/docs/testing.html\`):

${example}

The page \`page/docs/reference/javascript.html\` lists what else there is.
`;
writeFileSync(join(folder, "README.md"), readme);

const types = ["dist/netsplit.d.ts", "npm/links.d.ts", "npm/engine.d.ts", "npm/unwrap.d.ts", "npm/without-dom.d.ts"]
  .map((file) => readFileSync(file, "utf8"))
  .join("\n");
// TypeScript's default libraries do not declare Symbol.dispose.
writeFileSync(join(folder, "netsplit.d.ts"), `/// <reference lib="esnext.disposable" />\n${withInternalMarks(types)}`);
for (const license of ["LICENSE-APACHE", "LICENSE-MIT"]) cpSync(license, join(folder, license));
cpSync("dist/lab/crate-licenses.txt", join(folder, "LICENSE-CRATES"));
writeFileSync(join(folder, "LICENSE-ENGINE"), packageLicenses(".", ENGINE_PACKAGES));
writeFileSync(join(folder, "LICENSE-ANIMATION"), packageLicenses(".", ["gifenc", TYPEFACE_PACKAGE]));
const tarball = execFileSync("npm", ["pack", "--silent", "--pack-destination", "target", `./${folder}`], {
  encoding: "utf8",
}).trim();
console.log(`package: ${folder}/, and the same as target/${tarball}`);
