// The last build step, run by Trunk (Trunk.toml). Bundles modules and styles into Trunk's staging folder and merges the
// translations. Bundle names contain a hash, so a browser cache never mixes two versions.

import { createHash } from "node:crypto";
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { writeCourseEntries } from "../manual/course-entries.mjs";
import { writeManual } from "../manual/index.mjs";
import { writeAlgorithms } from "./algorithms.mjs";
import { scriptWithTexts } from "./classic-script.mjs";
import { ENGINE_DEFINE, ENGINE_PACKAGES, ENGINE_PATH, ENGINE_WASM } from "./engine.mjs";
import { SHORT } from "./esbuild-options.mjs";
import { buildFuel } from "./fuel.mjs";
import { crateLicenses, packageLicenses } from "./licenses.mjs";
import { writeNames } from "./names.mjs";
import { siteLab } from "./site-lab.mjs";
import { textsIn } from "./texts.mjs";
import { TYPEFACE_PACKAGE, typeface } from "./typeface.mjs";
import { addStart } from "./wasm/glue.mjs";
import { sortFunctions } from "./wasm/sorted-wasm.mjs";

const www = join(dirname(fileURLToPath(import.meta.url)), "../../www");
const site = process.env.TRUNK_STAGING_DIR;
if (!site) throw new Error("Trunk runs this: `trunk build`");

await sortFunctions(join(site, "netsplit_bg.wasm"));
for (const file of ["netsplit.js", "netsplit.d.ts"]) addStart(join(site, file));

/** The entry module of each HTML file. */
const PAGES = { "index.html": "entries/lab/main.ts", "embed.html": "entries/embed/embed.ts" };
/** Their inline scripts. An embed downloads no wasm until it is needed. */
const INLINE = { "index.html": "entries/lab/inline.ts", "embed.html": "entries/common/blocked.ts" };
/** Published as `lab/link.js`, for others to import. */
const PUBLIC = "app/address/link.ts";

// Like the loader of program files, the host of Go programs is not in lab/, which every visitor stores for offline use.
const goHost = await build({
  ...SHORT,
  entryPoints: [join(www, "app/engine/go/file.ts")],
  outdir: site,
  format: "esm",
  entryNames: "go-[hash]",
  metafile: true,
});
const GO_HOST = JSON.stringify(basename(Object.keys(goHost.metafile.outputs)[0] ?? ""));

// The worker includes the glue: the service worker knows the version of a tab, but not that of a worker's own requests.
const worker = await build({
  ...SHORT,
  entryPoints: [join(www, "app/explorer/worker.ts")],
  outdir: join(site, "lab"),
  format: "iife",
  entryNames: "explorer-[name]-[hash]",
  metafile: true,
  define: { ...ENGINE_DEFINE, GO_HOST, "import.meta.url": '""' },
  // Lab.free deliberately overrides wasm-bindgen's method of that name.
  logOverride: { "duplicate-class-member": "silent" },
  plugins: [
    {
      name: "glue",
      setup: ({ onResolve }) => onResolve({ filter: /\/netsplit\.js$/ }, () => ({ path: join(site, "netsplit.js") })),
    },
  ],
});
const [workerPath = ""] = Object.keys(worker.metafile.outputs);

// As one of the page's chunks, the writer would add esbuild's helpers for CommonJS to every first download.
const pptx = await build({
  ...SHORT,
  entryPoints: [join(www, "share/slides/pptx.ts")],
  outdir: join(site, "lab"),
  format: "esm",
  entryNames: "[name]-[hash]",
  metafile: true,
});
const [pptxPath = ""] = Object.keys(pptx.metafile.outputs);

/** @type {import("esbuild").Plugin} Wraps dynamic imports; www/base/language.ts says why. */
const importsInTurn = {
  name: "imports-in-turn",
  setup: ({ onLoad }) =>
    onLoad({ filter: /\.ts$/ }, ({ path }) => {
      const source = readFileSync(path, "utf8");
      const wrapped = source.replaceAll(/(?<!typeof )\bimport\("[^"]+"\)/g, "importInTurn(() => $&)");
      const helper = `import { importInTurn } from ${JSON.stringify(join(www, "base/language.ts"))};`;
      return wrapped === source ? null : { contents: wrapped + helper, loader: "ts" };
    }),
};

/**
 * esbuild makes a chunk for each set of bundles that share a module, and many small chunks compress badly. So each bundle that an
 * `on-demand.ts` loads imports all that has loaded before it, and that code stays in one chunk.
 * @type {import("esbuild").Plugin}
 */
const fewChunks = {
  name: "few-chunks",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /\.ts$/ }, ({ kind, importer, path }) => {
      if (kind !== "dynamic-import" || basename(importer) !== "on-demand.ts") return null;
      return { path: relative(www, join(dirname(importer), path)), namespace: "on-demand" };
    });
    onLoad({ filter: /./, namespace: "on-demand" }, ({ path }) => ({
      contents: `import "./entries/common/regions.ts"; export * from "./${path}";`,
      resolveDir: www,
    }));
  },
};

const { metafile } = await build({
  ...SHORT,
  plugins: [fewChunks, importsInTurn],
  define: {
    ...ENGINE_DEFINE,
    EXPLORER_WORKER: JSON.stringify(`lab/${basename(workerPath)}`),
    GO_HOST,
    PPTX_WRITER: JSON.stringify(`lab/${basename(pptxPath)}`),
    WASM_BYTES: String(readFileSync(join(site, "netsplit_bg.wasm")).length),
  },
  entryPoints: [...Object.values(PAGES), PUBLIC].map((name) => join(www, name)),
  outdir: join(site, "lab"),
  format: "esm",
  splitting: true,
  entryNames: "[name]-[hash]",
  chunkNames: "[name]-[hash]",
  sourcemap: true,
  metafile: true,
});
const outputs = Object.entries(metafile.outputs);

/**
 * @param {string} name module name
 * @returns {{ file: string, imports: string[] }} its bundle and the bundle's imports
 */
function bundleOf(name) {
  const [path, output] = outputs.find(([, { entryPoint }]) => entryPoint?.endsWith(name)) ?? [];
  if (!path || !output) throw new Error(`no bundle of ${name}`);
  return {
    file: basename(path),
    imports: output.imports
      .filter(({ kind, external }) => kind === "import-statement" && !external)
      .map(({ path }) => basename(path)),
  };
}
writeFileSync(join(site, "lab/link.js"), `export * from "./${bundleOf(PUBLIC).file}";\n`);

// Classic scripts for other pages, under names that never change.
for (const [name, path] of Object.entries({
  "entries/host-page/fence.ts": "fence.js",
  "entries/host-page/figure.ts": "figure.js",
  "entries/host-page/scorm.ts": "lab/scorm.js",
}))
  writeFileSync(join(site, path), await scriptWithTexts(name));

/** The style sheets that are not inlined, by their published names in `styles/`. */
const SHEETS = {
  algorithm: "views/algorithm/algorithm.css",
  animation: "share/animation/animation.css",
  code: "course/code-editor/workbench.css",
  drag: "views/time-bar/flags/flags.css",
  "embed-lab": "entries/embed/lab.css",
  figure: "entries/embed/figure-poster.css",
  given: "panels/playground/given-form.css",
  glossary: "course/glossary/glossary.css",
  "make-lesson": "share/make-lesson/make-lesson.css",
  manual: "entries/manual/manual.css",
  phone: "panels/playground/phone.css",
  play: "panels/playground/playground.css",
  program: "views/program/program.css",
  scorm: "entries/host-page/scorm.css",
  slides: "share/slides/slides.css",
  walkthrough: "course/walkthrough/walkthrough.css",
};
await build({
  ...SHORT,
  entryPoints: Object.entries(SHEETS).map(([out, path]) => ({ in: join(www, path), out })),
  outdir: join(site, "styles"),
});
writeFileSync(join(site, "styles/inter.woff2"), await typeface());
writeManual(join(www, ".."), site);
// This script is not in lab/, which every visitor of the lab stores for offline use.
const manual = await build({
  ...SHORT,
  entryPoints: [join(www, "entries/manual/main.ts")],
  outfile: join(site, "docs/manual.js"),
  metafile: true,
});
copyFileSync(ENGINE_WASM, join(site, ENGINE_PATH));
// It is not in lab/ either, because few visitors open a program file.
copyFileSync(buildFuel(join(www, "..")), join(site, "netsplit_fuel.wasm"));
const bundled = Object.keys({ ...metafile.inputs, ...manual.metafile.inputs, ...pptx.metafile.inputs }).flatMap(
  (path) => /node_modules\/((@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? [],
);
// JSZip comes as one file that includes these.
bundled.push("immediate", "lie", "pako", "setimmediate");
writeFileSync(
  join(site, "lab/package-licenses.txt"),
  packageLicenses(join(www, ".."), [...bundled, ...ENGINE_PACKAGES, TYPEFACE_PACKAGE]),
);
writeFileSync(join(site, "lab/crate-licenses.txt"), crateLicenses(join(www, "..")));

// A language is one file: the page's texts, and those of every system.
for (const file of readdirSync(join(www, "data/words")))
  writeFileSync(join(site, "data/words", file), JSON.stringify(textsIn(join(www, ".."), basename(file, ".json"))));
const labFiles = [
  "netsplit.js",
  "netsplit_bg.wasm",
  ...readdirSync(join(site, "data/words")).map((name) => `data/words/${name}`),
];
const full = await siteLab(new Map(labFiles.map((path) => [path, readFileSync(join(site, path))])));
writeCourseEntries(join(www, ".."), site, full);
writeAlgorithms(join(www, ".."), site, full);
writeNames(site, full);

const hash = createHash("sha256").update(readFileSync(join(site, "netsplit_bg.wasm")));
for (const name of Object.values(PAGES)) hash.update(bundleOf(name).file);
const version = hash.digest("hex").slice(0, 16);

for (const [page, name] of Object.entries(PAGES)) {
  const path = join(site, page);
  const { file, imports } = bundleOf(name);
  const preloads = imports.map((each) => `<link rel="modulepreload" href="./lab/${each}" />\n    `).join("");
  const html = readFileSync(path, "utf8")
    .replaceAll(/\s*<!--.*?-->/gs, "")
    .replace('<meta name="version" content="" />', `<meta name="version" content="${version}" />`)
    .replace(`<script type="module" src="./${name}">`, `${preloads}<script type="module" src="./lab/${file}">`);
  writeFileSync(path, await withStyles(await withInlineScript(html, INLINE[page])));
}

/**
 * Inlines a script. The CSP allows it by hash.
 * @param {string} html
 * @param {string} name its entry module
 * @returns {Promise<string>}
 */
async function withInlineScript(html, name) {
  const script = await scriptWithTexts(name);
  const digest = createHash("sha256").update(script).digest("base64");
  return html
    .replace("</title>", () => `</title>\n    <script>${script}</script>`)
    .replace("'wasm-unsafe-eval'", `$& 'sha256-${digest}'`);
}

/**
 * Inlines the style sheet so that it does not delay the first paint. The CSP allows it by hash.
 * @param {string} html
 * @returns {Promise<string>}
 */
async function withStyles(html) {
  const [link = "", sheet = ""] = /<link rel="stylesheet" href="\.\/(.*?)" \/>/.exec(html) ?? [];
  const { outputFiles } = await build({ ...SHORT, entryPoints: [join(www, sheet)], write: false });
  const style = outputFiles[0]?.text ?? "";
  const digest = createHash("sha256").update(style).digest("base64");
  return html.replace(link, () => `<style>${style}</style>`).replace("style-src 'self'", `$& 'sha256-${digest}'`);
}
