/** The Share dialog: link, lesson, slides, animation, picture, CLI command and file. */

import { html } from "lit-html";
import { PACKED_MAX, textOf } from "../../app/address/link.ts";
import type { Parts } from "../../app/app.ts";
import { holdRun, openDialog } from "../../app/elements/dialog.ts";
import { currentBranchOf } from "../../app/run/branches.ts";
import type { OpenTrace } from "../../app/run/runs.ts";
import { t } from "../../base/language.ts";
import { fileName, runText, save } from "../../base/run-file.ts";
import { isSandboxed } from "../../base/sandboxed.ts";
import { tracked } from "../../base/settled.ts";
import { sharedUrl } from "../../base/shared-url.ts";
import { count } from "../../base/words.ts";
import type { Lab } from "../../netsplit.js";
import { copyable, lineToCopy, linkHint } from "../../ui/fields.ts";
import { type DrawStill, pictureButtons } from "../../ui/picture-buttons.ts";
import { button } from "../../ui/templates.ts";
import { openAnimation } from "../animation/dialog.ts";
import { embedOptions } from "../embed-snippet/embed-code.ts";
import { openLessonMaker } from "../make-lesson/make-lesson.ts";
import { openSlides } from "../slides/dialog.ts";
import { algorithmChoice, loadAlgorithm } from "./algorithm.ts";
import { offlineCopy } from "./one-file.ts";
import { scormPart } from "./scorm.ts";
import { examSuffix, stillOfRun, stillOfTrace } from "./still.ts";

type App = Parts<"frames" | "wasm" | "run" | "caption" | "time" | "actions" | "walk" | "look" | "address" | "runs" | "code">;

export async function openShare(app: App) {
  const { lab } = app;
  const { trace } = app.runs;
  if (!lab) return;
  if (trace) return void openDialog(t("Share"), () => shownTrace(app, trace));
  // Pause now, so that the link matches the cursor.
  const goOn = holdRun();
  // Packing a large recording would take long, and then fail.
  const design = app.run.kept?.plan?.design;
  const link = design && design.length > PACKED_MAX ? null : lab.link();
  const text = link?.ok ? await textOf(link.value) : null;
  await loadAlgorithm(app, lab);
  if (app.lab !== lab) return goOn();
  const name = fileName(app.run.scenario?.id ?? "");
  const exercise = (lab.exercise() && app.run.scenario?.id) || undefined;
  const extras = { scenario: exercise, hide_answers: app.look.hidesAnswers || undefined };
  const { event } = lab.cursor();
  const pictureName = `${name}-${app.look.view}-${event}${examSuffix(app.look.hidesAnswers)}`;
  const algorithm = algorithmChoice(app, t("Show the algorithm in the picture"));
  const dialog = openDialog(
    t("Share"),
    (close) => html`
      ${app.look.hidesAnswers ? html`<p>${t("Everything that you share here hides the answers. A reader of a link or a file can show them.")}</p>` : ""}
      ${text === null ? tooLong(app) : linked(app, text, event)}
      ${app.run.traits.allowsActions ? lessonPart(app, close) : ""}
      ${app.run.awaitsRun ? "" : slidesPart(app, close)}
      ${app.run.awaitsRun || app.look.hidesAnswers ? "" : animationPart(app, close)}
      ${picture(pictureName, () => stillOfRun(app, algorithm.isChecked()))}
      ${algorithm.label}
      <h3>${t("File")}</h3>
      <div class="row">
        ${button(t("Save the run (JSON)"), () => save(`${name}.json`, "application/json", runText({ ...extras, ...lab.savedRun() })))}
        ${app.look.hidesAnswers ? "" : traces(app, lab, name)}
      </div>
      ${isSandboxed() ? html`<p>${t("This frame may block downloads. If nothing is saved, open the link in a tab of its own.")}</p>` : ""}
      ${scormPart(app)}
      ${offlineCopy()}`,
  );
  dialog.addEventListener("close", goOn);
}

/**
 * @param text the link
 * @param event the cursor position
 */
function linked(app: App, text: string, event: number) {
  const about = app.run.recording
    ? t("The link includes all messages and logs, and opens at event {n}.", { n: count(event) })
    : t("The link includes all your actions and opens at event {n}.", { n: count(event) });
  // The command line has no engine, and a recording can be too long for an argument.
  const hasCommand = !app.run.program && !app.run.recording;
  return html`
    ${app.run.awaitsRun ? "" : html`<p>${about}</p>`}
    ${app.run.program ? html`<p>${aboutCode(app)}</p>` : ""}
    ${copyable(t("Link"), lineToCopy(sharedUrl(location.pathname + app.address.query + text)))}
    ${linkHint()}
    ${hasCommand ? copyable(t("Command"), lineToCopy(commandOf(app, text))) : ""}
    ${embed(app, text)}`;
}

/** `netsplit run` would print the answers. */
function commandOf({ look }: App, link: string) {
  if (!look.hidesAnswers) return `netsplit run --link '${link}'`;
  return `netsplit svg --hide-answers --view ${look.view} --link '${link}' > question.svg`;
}

function aboutCode({ code }: App) {
  if (typeof code.program?.file === "string")
    return t("The link holds only the name of the program file. Send the file with it.");
  const included = t("The link includes this run's code, which waits until the recipient presses Run.");
  return code.text === code.program?.code ? included : `${included} ${t("To share your latest edits, press Run first.")}`;
}

/** Shown when the run does not fit in a link. */
function tooLong({ run }: App) {
  if (run.recording) return html`<p role="status">${t("This recording is too large for a link. Share its file instead.")}</p>`;
  const done = count(currentBranchOf(run.need())?.interventions.length ?? 0);
  const text = t("This run is too large for a link because it has {n} actions. Save it as a file instead.", { n: done });
  return html`<p role="status">${text}</p>`;
}

/** The embed options are built on demand. */
function embed(app: App, link: string) {
  const place = document.createElement("div");
  const fill = () => {
    if (!place.firstChild) place.append(embedOptions(app, link));
  };
  return html`<details @toggle=${fill}><summary>${t("Embed")}</summary>${place}</details>`;
}

function lessonPart(app: App, close: () => void) {
  // This dialog closes last, so that the run stays paused.
  const open = () => tracked(openLessonMaker(app).then(close));
  return html`
    <h3>${t("Lesson")}</h3>
    <div class="row">${button(t("Make a lesson"), open)}<span class="muted">${t("Your actions become its steps.")}</span></div>`;
}

function slidesPart(app: App, close: () => void) {
  const algorithm = algorithmChoice(app, t("Show the algorithm on the slides"));
  const open = () => tracked(openSlides(app, algorithm.isChecked()).then(close));
  return html`
    <h3>${t("Slides")}</h3>
    <div class="row">${button(t("Save as slides"), open)}<span class="muted">${t("For PowerPoint, or as a PDF.")}</span></div>
    ${algorithm.label}`;
}

function animationPart(app: App, close: () => void) {
  const open = () => tracked(openAnimation(app).then(close));
  return html`
    <h3>${t("Animation")}</h3>
    <div class="row">${button(t("Save as animation"), open)}<span class="muted">${t("A GIF, for a README or a slide.")}</span></div>`;
}

/** Exports the events up to the cursor for other tools. A trace has timestamps and results, and cannot hide them. */
function traces(app: App, lab: Lab, name: string) {
  const said = Object.assign(document.createElement("span"), { role: "status" });
  const write = async (format: "shiviz" | "jsonl", file: string) => {
    const full = await app.wasm.withTools(lab);
    if (!full) return;
    const written = await full.lab.trace(format).finally(full.release);
    if (written.ok) save(file, "text/plain", written.value);
    else said.textContent = written.error.message;
  };
  return [
    button(t("Save the trace (ShiViz)"), () => write("shiviz", `${name}.log`)),
    button(t("Save the trace (JSON Lines)"), () => write("jsonl", `${name}.jsonl`)),
    said,
  ];
}

/** An imported trace can be shared only as a picture or a file. */
function shownTrace(app: App, { name, sources }: OpenTrace) {
  const saveAll = () => {
    for (const source of sources) save(source instanceof File ? source.name : name, "text/plain", source);
  };
  return html`
    <p>${t("Another program recorded this trace, so you cannot play or change it.")}</p>
    ${picture(name.replace(/\.\w+$/, ""), () => stillOfTrace(app))}
    <h3>${t("File")}</h3>
    <div class="row">${button(t("Save the file"), saveAll)}</div>`;
}

function picture(name: string, draw: DrawStill) {
  return html`<h3>${t("Picture")}</h3>${pictureButtons(() => name, draw)}`;
}
