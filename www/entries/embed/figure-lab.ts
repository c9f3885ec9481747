/** The lab of a figure: the stage with two small buttons, and the run as the figure's options ask for it. */

import type { EmbedOptions } from "../../app/address/embed-options.ts";
import { isAddressedFamousFailure } from "../../app/address/famous-failure-address.ts";
import type { App } from "../../app/app.ts";
import { sentenceOf } from "../../app/elements/notice.ts";
import type { LabRoot } from "../../app/elements/root.ts";
import { restart } from "../../app/run/run-again.ts";
import { h } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { list, refusal } from "../../base/words.ts";
import type { Lab } from "../../netsplit.js";
import { Showing } from "../../panels/playground/showing.ts";
import { printWhileUnmoved } from "../../share/print.ts";
import { icon } from "../../ui/icons.ts";
import { programFiles } from "../../views/on-demand.ts";
import { policyProblem } from "../common/failure.ts";
import { connectStage } from "../common/regions.ts";
import type { Figure } from "./figure.ts";
import { noSuchView } from "./figure-names.ts";
import type { FigureOptions } from "./figure-options.ts";
import { openForHost } from "./host.ts";
import { openLesson } from "./lesson.ts";
import { hidden, part, region } from "./parts.ts";

/** Adds a figure's elements to the page. The caption is always there, for screen readers. */
export function showFigure(root: LabRoot, figure: Figure) {
  const { app } = root;
  const { logs, hasTimeBar } = figure.options;
  const choosePainting = () => {
    const isPlainPlayground = app.run.traits.panel === "playground" && !app.run.playground?.famous_failure;
    app.look.figure = { transparent: true, verdicts_elsewhere: false, without_logs: logs === null ? isPlainPlayground : !logs };
  };
  // This comes before the stage's own listener.
  app.on(["open"], choosePainting);
  app.look.figure = {};
  app.actions.keepsCaption = true;
  followFamousFailures(app);
  // Steps that the figure does not perform have their buttons in the page, as if that were the story. Playback waits for them.
  app.presenter.hidesStory = app.presenter.mayPerform;
  app.presenter.mayPerform = true;
  root.append(
    h(
      "main",
      { "aria-label": t("Stage") },
      h("h1", { class: "hidden" }, "Netsplit"),
      part("netsplit-titles"),
      part("netsplit-stage"),
      hint(app),
      buttons(app, figure),
      hidden(region("netsplit-cut-bar", "group", t("Partition the network"))),
      part("netsplit-caption"),
      hidden(part("netsplit-turn")),
      part("netsplit-failure"),
    ),
    region("netsplit-panel", "region", t("Details")),
  );
  if (hasTimeBar) root.append(h("footer", { class: "embed-foot" }, region("netsplit-time", "region", t("Time"))));
  document.body.append(root);
  connectStage(root);
}

/** Tells each famous failure that opens, as the playground's panel does in the lab. */
function followFamousFailures(app: App) {
  let showing: Showing | null = null;
  let opened: Lab | null = null;
  app.on(["open", "moment", "branches"], () => {
    const { lab, run } = app;
    if (!lab || run.failure || run.busy) return;
    if (lab !== opened) {
      opened = lab;
      showing?.leave();
      const computed = run.playground?.famous_failure && lab.rehearse(...run.playground.famous_failure);
      // A link may lead past the end, or have actions that leave the famous failure.
      const isAhead = computed?.ok && lab.famousFailurePhase() && lab.cursor().at_us <= computed.value.end_us;
      showing = isAhead ? new Showing(app, computed.value) : null;
    }
    if (showing?.state === "playing") showing.follow();
  });
}

/** Says what the reader can do in a playground's cluster, until the first action. */
function hint(app: App) {
  const line = h("p", { class: "figure-hint", hidden: true }, t("Click a server, or drag a line through the network."));
  app.on(["open", "branches", "look"], () => {
    const isCluster = app.lab !== null && app.run.traits.hasQuickButtons && app.look.view === "cluster";
    line.hidden = !isCluster || app.actions.doneUntil(Infinity).length > 0;
  });
  return line;
}

function buttons(app: App, figure: Figure) {
  const toggle = h("button", {
    type: "button",
    onclick: () => (app.run.playing ? figure.pause() : figure.play()),
  });
  const draw = () => {
    const label = app.run.playing ? t("Pause") : t("Play");
    if (toggle.ariaLabel === label) return;
    toggle.ariaLabel = toggle.title = label;
    toggle.replaceChildren(icon(app.run.playing ? "pause" : "play"));
  };
  app.on(["open", "moment"], draw);
  const label = t("Start over");
  const again = h("button", { type: "button", "aria-label": label, title: label, onclick: () => figure.restart() }, icon("undo"));
  return h("div", { class: "figure-buttons" }, toggle, again);
}

/** Gives a run that has just opened the figure's cluster and view. Returns why it cannot be a figure, or else an empty text. */
export async function arrangeRun(app: App, options: FigureOptions): Promise<string> {
  const { servers, view } = options;
  if (!app.lab) return policyProblem(app.run.failure?.error);
  const problems = app.address.problems.filter(({ name }) => name !== "view");
  if (problems.length > 0) return sentenceOf(problems);
  if (app.run.awaitsRun && app.run.hasProgramFile) return arrangeAfterRun(app, options);
  if (app.run.awaitsRun) return t("A figure runs no code. Use an embed instead.");
  const problem = servers === null ? "" : resize(app, servers);
  await app.lab.arrive();
  const known = app.run.views.find((each) => each === view);
  if (view && !known) return noSuchView(view, app.run.views);
  if (known) app.look.setView(known);
  return problem;
}

/** A famous failure that has not begun prints its result, as its poster does. */
export async function prepareEnding(app: App) {
  const { lab, run, wasm } = app;
  const famousFailure = run.playground?.famous_failure;
  if (!lab || !famousFailure || !run.scenario || !isAddressedFamousFailure(app)) return;
  const computed = lab.rehearse(...famousFailure);
  const copy = wasm.instanceFor(run.module)?.open({ scenario: run.scenario.id, plan: lab.plan() });
  if (!computed.ok || !copy?.ok) return;
  copy.value.hideAnswers(run.hidesAnswers);
  await copy.value.seekTime(computed.value.end_us);
  if (lab === app.lab) printWhileUnmoved(app, copy.value);
  copy.value.free();
}

/** A program file waits for the reader's *Run*, in a figure too. */
async function arrangeAfterRun(app: App, options: FigureOptions) {
  await app.run.onceRunning(async () => {
    const problem = await arrangeRun(app, options);
    if (problem) app.caption.say(problem);
  });
  await programFiles.use((parts) => parts.followFiles().runIfAllowed());
  return "";
}

function resize(app: App, servers: string) {
  const lab = app.run.need();
  const control = app.run.playground?.controls.find(({ id }) => id === "size");
  if (!control || app.run.playground?.famous_failure) return t("Only a playground can have another number of servers.");
  const option = control.options.indexOf(servers);
  if (option < 0) return t("This playground can have these numbers of servers: {options}.", { options: list(control.options) });
  const plan = lab.playgroundPlan(control.id, option);
  if (!plan.ok) return refusal(plan.error);
  return restart(app, plan.value, "", false) ? "" : app.caption.current.text;
}

/** Replaces the run with the one that the figure began with. A figure has no way back to the old one, so it keeps none. */
export async function reopen(
  app: App,
  source: { address: string } | { lesson: string },
  embed: EmbedOptions,
  options: FigureOptions,
) {
  if ("lesson" in source) await openLesson(app, source.lesson);
  else await openForHost(app, source.address, embed);
  await arrangeRun(app, options);
  for (const run of app.runs.saved.splice(0)) run.lab?.free();
}
