/** Imports a trace in chunks, reports parse errors, and asks for patterns if the file has none. */

import type { Parts } from "../../app/app.ts";
import { manualLink, openDialog } from "../../app/elements/dialog.ts";
import type { OpenTrace } from "../../app/run/runs.ts";
import { Stopped } from "../../app/wasm/instance.ts";
import { h, redraw } from "../../base/dom.ts";
import { Draft } from "../../base/draft.ts";
import { language, t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import { count, refusal } from "../../base/words.ts";
import type { FindingRow, TraceFile } from "../../netsplit.js";
import { RestoreText } from "../../ui/restore-text.ts";
import { showTraces } from "./trace.ts";

type App = Parts<"wasm" | "run" | "time" | "look" | "runs">;

type Patterns = { parser?: string; delimiter?: string };
/** One log, or the logs of one execution. */
type Logs = Blob | File[];

/** Chunk size in bytes. */
const PIECE = 1 << 20;
const PROGRESS_MS = 200;
const SIZE_MAX = 1 << 30;

/** Maximum number of traces in memory. */
const TRACES_MAX = 6;

/** Parsers for common log formats. */
const presets: () => [string, string][] = () => [
  ["GoVector", String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`],
  ["ShiViz", String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`],
  ["TSViz", String.raw`(?<timestamp>\d+) (?<host>\S*) (?<clock>{.*})\n(?<event>.*)`],
];

/** @param patterns if the file does not begin with them */
export async function openTrace(app: App, file: Logs, name: string, patterns: Patterns | null = null) {
  const stop = new AbortController();
  const bar = h("progress", { max: 1000, value: 0, "aria-label": t("Reading {file}", { file: name }) });
  const said = h("p", { role: "status" }, t("Reading {file}", { file: name }));
  const dialog = openDialog(t("Open {file}", { file: name }), (close) => [
    said,
    bar,
    h("div", { class: "row" }, h("button", { type: "button", onclick: close }, t("Cancel"))),
  ]);
  dialog.addEventListener("close", () => stop.abort());
  const reading = read(app, file, patterns, stop.signal, (trace) => {
    const { permille, events } = trace.progress();
    bar.value = permille;
    if (events > 0) said.textContent = t("Reading {file}: {n} {n|event|events}", { file: name, n: events });
  });
  const trace = await tracked(reading);
  const cancelled = stop.signal.aborted;
  dialog.close();
  if (typeof trace === "string") {
    if (!cancelled) openDialog(t("This file cannot be opened"), () => [h("p", null, trace)]);
    return;
  }
  const about = trace.about(language());
  if (about.executions.length > 0)
    return addTrace(app, { n: (opened += 1), file: trace, sources: [file].flat(), name, execution: 0, event: null });
  trace.free();
  const binary = about.findings.find(({ code }) => ["packed", "fressian", "binary"].includes(code));
  if (!binary) return refuse(app, file, name, about.findings, patterns);
  openDialog(t("This file cannot be opened"), () => [h("p", null, `${binary.file ?? name}: ${binary.message} ${binary.hint}`)]);
}

/** Adds a trace to *Your files*. */
function addTrace(app: App, trace: OpenTrace) {
  app.runs.traces.push(trace);
  if (app.runs.traces.length > TRACES_MAX) app.runs.traces.shift()?.file.free();
  void showTrace(app, trace);
}

/** Shows a trace, or returns to the run if null. */
export function showTrace(app: App, trace: OpenTrace | null) {
  if (trace) {
    if (app.run.playing) app.time.pause();
    if (!followed) showTraces(app);
    followed = true;
  }
  app.runs.trace = trace;
  app.runs.title();
  app.changed("open", "panel", "look");
}

/** Whether the stage listens for trace changes. True after the first import. */
let followed = false;
/** The number of traces opened so far. */
let opened = 0;

/** Returns the trace, or an error message. */
async function read(
  app: App,
  logs: Logs,
  patterns: Patterns | null,
  signal: AbortSignal,
  tell: (trace: TraceFile) => void,
): Promise<TraceFile | string> {
  const files = [logs].flat();
  const size = files.reduce((sum, file) => sum + file.size, 0);
  if (size > SIZE_MAX) return t("The file is too large. The limit is 1 GB.");
  if (!app.wasm.tools) throw new Stopped("no lab is loaded");
  const begun = app.wasm.tools.beginTrace({ size, ...patterns });
  if (!begun.ok) return refusal(begun.error);
  const trace = begun.value;
  const timer = setInterval(() => tell(trace), PROGRESS_MS);
  try {
    for (const file of files) {
      if (file instanceof File) trace.nextFile(file.name);
      for (let at = 0; at < file.size && !signal.aborted; at += PIECE) {
        const pushed = trace.push(new Uint8Array(await file.slice(at, at + PIECE).arrayBuffer()));
        if (!pushed.ok) return refusal(pushed.error);
      }
    }
    const done = await trace.read({ signal });
    if (done.ok) return trace;
    trace.free();
    return refusal(done.error);
  } catch (error) {
    // If the lab has crashed, the trace's memory is already gone.
    if (!app.run.failure) trace.free();
    return String(error);
  } finally {
    clearInterval(timer);
  }
}

function refuse(app: App, file: Logs, name: string, found: FindingRow[], patterns: Patterns | null) {
  const again = (close: () => void) => () => {
    close();
    openPatterns(app, { file, name }, patterns);
  };
  openDialog(t("This file cannot be opened"), (close) => [
    h("p", null, t("{file} contains no readable events.", { file: name })),
    findings(found),
    h("div", { class: "row" }, h("button", { type: "button", onclick: again(close) }, t("Try another parser…"))),
    h("p", { class: "manual" }, manualLink("reference/trace-format", t("Trace format"))),
  ]);
}

/** Lists parse problems with their position, source line and expected input. */
export function findings(found: FindingRow[]) {
  return h(
    "ul",
    { class: "findings" },
    found.map((each) =>
      h(
        "li",
        { class: each.weight },
        h(
          "p",
          null,
          each.file ? [h("bdi", null, each.file), ": "] : null,
          each.line > 0 &&
            h("strong", null, t("Line {line}, column {column}:", { line: count(each.line), column: Math.max(1, each.column) })),
          each.line > 0 && " ",
          each.message,
        ),
        each.excerpt !== "" && h("pre", { tabindex: 0 }, each.excerpt),
        h("p", { class: "muted" }, each.hint),
      ),
    ),
  );
}

/** Asks for the patterns, and for the log text if there is no file. Validates patterns as the user types. */
export function openPatterns(app: App, source: { file: Logs; name: string } | null, patterns: Patterns | null = null) {
  const all = presets();
  const draft = new Draft(source ? "trace-patterns" : "pasted-trace");
  const log = h("textarea", { name: "trace", rows: 8, spellcheck: "false", required: true });
  const parser = h("input", {
    name: "parser",
    placeholder: t("Detect the format"),
    spellcheck: "false",
    autocapitalize: "off",
    autocomplete: "off",
    "aria-describedby": "parser-wrong",
    oninput: () => check(),
  });
  const delimiter = h("input", {
    name: "delimiter",
    spellcheck: "false",
    autocapitalize: "off",
    autocomplete: "off",
    "aria-describedby": "delimiter-wrong",
    oninput: () => check(),
  });
  const wrongParser = h("div", { id: "parser-wrong", role: "status" });
  const wrongDelimiter = h("div", { id: "delimiter-wrong", role: "status" });
  const check = () => {
    tellPattern(app, "parser", parser, wrongParser);
    tellPattern(app, "delimiter", delimiter, wrongDelimiter);
  };
  const show = () => {
    log.value = draft.texts.trace ?? "";
    parser.value = draft.texts.parser ?? patterns?.parser ?? (source ? (all[0]?.[1] ?? "") : "");
    delimiter.value = draft.texts.delimiter ?? patterns?.delimiter ?? "";
    check();
    (source ? parser : log).focus();
  };
  const restorer = new RestoreText(show);
  restorer.follow(draft);
  const choose = (pattern: string) => () => {
    const { parser: typed, ...others } = draft.texts;
    if (typed) restorer.replace(others);
    parser.value = pattern;
    check();
    parser.focus();
  };
  openDialog(source ? t("Read {file} with another parser", { file: source.name }) : t("Paste a trace"), (close) => [
    h(
      "form",
      {
        class: "patterns",
        oninput: ({ target }: { target: HTMLInputElement }) => draft.set(target.name, target.value),
        onkeydown: restorer.undoByKey,
        onsubmit: (event: Event) => {
          event.preventDefault();
          draft.replace();
          close();
          const { file, name } = source ?? { file: new Blob([log.value]), name: t("Pasted trace") };
          void openTrace(app, file, name, {
            ...(parser.value && { parser: parser.value }),
            ...(delimiter.value && { delimiter: delimiter.value }),
          });
        },
      },
      !source && h("label", { class: "field" }, t("Log"), log),
      h("label", { class: "field" }, t("Parser: a regular expression with the groups host, clock and event"), parser),
      wrongParser,
      h(
        "div",
        { class: "row" },
        all.map(([name, pattern]) => h("button", { type: "button", class: "quiet", onclick: choose(pattern) }, name)),
      ),
      h("label", { class: "field" }, t("Delimiter between executions (optional)"), delimiter),
      wrongDelimiter,
      h("div", { class: "row" }, h("button", { type: "submit" }, t("Open")), restorer.element),
      h("p", { class: "manual" }, manualLink("reference/trace-format", t("Trace format"))),
    ),
  ]);
  show();
}

function tellPattern(app: App, which: "parser" | "delimiter", input: HTMLInputElement, said: HTMLElement) {
  const found = input.value === "" ? [] : (app.wasm.tools?.checkPattern(which, input.value) ?? []);
  input.setAttribute("aria-invalid", String(found.length > 0));
  redraw(said, found, () =>
    found.map((each) =>
      h(
        "p",
        null,
        h("strong", null, t("Column {column}:", { column: each.column })),
        ` ${each.message} `,
        h("span", { class: "muted" }, each.hint),
      ),
    ),
  );
}
