// Packs a built site into one HTML file. www/entries/one-file/ is the code that unpacks it.

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { build, transform } from "esbuild";
import { scriptWithTexts } from "./classic-script.mjs";
import { ENGINE_DEFINE } from "./engine.mjs";
import { SHORT } from "./esbuild-options.mjs";

/** The files that pages load. The page's scripts and the glue are bundled instead. */
const PACKED = /^(index\.html|embed\.html|.+\.wasm|(data|docs|styles)\/.+(?<!\.js))$/;

/**
 * @param {string} root the repository
 * @param {Map<string, Buffer>} files the site, by path
 * @returns {Promise<string>} the HTML
 */
export async function oneFile(root, files) {
  const script = await bundle(root, String(files.get("netsplit.js")));
  const classic = inert(await scriptWithTexts("entries/one-file/inline.ts"));
  const styles = [...files].flatMap(([path, content]) => {
    if (path.endsWith(".css")) return [String(content)];
    return path.endsWith(".html") ? (/<style>(.*?)<\/style>/s.exec(String(content))?.slice(1) ?? []) : [];
  });
  const policy = [
    "default-src 'none'",
    `script-src ${hashOf(script)} ${hashOf(classic)} 'wasm-unsafe-eval'`,
    `style-src ${styles.map(hashOf).join(" ")}`,
    "img-src data: blob:",
    "base-uri 'none'",
    "form-action 'none'",
  ];
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8" />
<meta http-equiv="Content-Security-Policy" content="${policy.join("; ")}" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="color-scheme" content="light dark" />
<title>Netsplit</title>
<link rel="icon" href="data:," />
<script type="text/plain" id="licenses">
${inert(licenses(root, files))}</script>
${packs(files).join("\n")}
<script type="module">${script}</script>
</head>
<body><noscript>The lab needs JavaScript and WebAssembly.</noscript><script>${classic}</script></body>
</html>
`;
}

const hashOf = (/** @type {string} */ text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;

/** Fails on text that would end its script element early, or keep it from ending. */
function inert(/** @type {string} */ text) {
  if (/<\/?script/i.test(text)) throw new Error("a script tag inside an inline script");
  return text;
}

/** All modules of the lab and the embed as one script, which gets its files from the archive. */
async function bundle(/** @type {string} */ root, /** @type {string} */ glue) {
  const retire = "export function retire() { wasm = new Proxy({}, { get: () => () => {} }); }";
  if (!/^let .*\bwasm\b/m.test(glue)) throw new Error("the glue no longer keeps its instance in the variable `wasm`");
  const { code } = await transform(`${glue}\n${retire}`, {
    format: "iife",
    globalName: "glue",
    define: { "import.meta.url": '""' },
  });
  const { outputFiles } = await build({
    ...SHORT,
    entryPoints: [join(root, "www/entries/one-file/main.ts")],
    define: { ...ENGINE_DEFINE, GO_HOST: '""', PPTX_WRITER: '""' },
    // This format refuses a top-level `await`, with which the bundle's modules would wait for each other forever.
    format: "iife",
    logOverride: { "empty-import-meta": "error", "duplicate-class-member": "silent" },
    write: false,
    plugins: [
      {
        name: "one-file",
        setup({ onResolve, onLoad }) {
          onResolve({ filter: /\/files\.ts$/ }, ({ path, resolveDir }) =>
            join(resolveDir, path) === join(root, "www/base/download/files.ts")
              ? { path: join(root, "www/entries/one-file/files.ts") }
              : null,
          );
          onLoad({ filter: /\/base\/language\.ts$/ }, ({ path }) => ({
            contents: readFileSync(path, "utf8").replace(/^await speakPreferred\(\);$/m, ""),
            loader: "ts",
          }));
          // The file cannot read itself, so it makes no SCORM package.
          onLoad({ filter: /\/scorm-package\.ts$/ }, () => ({ contents: "" }));
          onResolve({ filter: /^netsplit:glue$/ }, ({ path }) => ({ path, namespace: "glue" }));
          onLoad({ filter: /./, namespace: "glue" }, () => ({
            contents: `export default function () { ${code}; return glue; }`,
          }));
        },
      },
    ],
  });
  return inert(outputFiles[0]?.text ?? "");
}

/** The data blocks that www/entries/one-file/archive.ts describes. */
function packs(/** @type {Map<string, Buffer>} */ files) {
  /** @type {Map<string, [string, Buffer][]>} */
  const groups = new Map();
  for (const [path, content] of files) {
    const [name = ""] = path.split(".", 1);
    if (PACKED.test(path)) groups.set(name, [...(groups.get(name) ?? []), [path, content]]);
  }
  return [...groups].map(([name, members]) => {
    let end = 0;
    const index = Object.fromEntries(members.map(([path, { length }]) => [path, [end, (end += length)]]));
    const pack = Buffer.concat([Buffer.from(`${JSON.stringify(index)}\n`), ...members.map(([, content]) => content)]);
    return `<script type="application/gzip" data-pack="${name}">${gzipSync(pack).toString("base64")}</script>`;
  });
}

/** The notices stay readable in the file's source. */
function licenses(/** @type {string} */ root, /** @type {Map<string, Buffer>} */ files) {
  return [
    "Netsplit is licensed under the MIT license or the Apache License 2.0, at your option.\n",
    ...["LICENSE-MIT", "LICENSE-APACHE"].map((name) => readFileSync(join(root, name), "utf8")),
    files.get("lab/package-licenses.txt"),
    files.get("lab/crate-licenses.txt"),
  ].join("\n");
}
