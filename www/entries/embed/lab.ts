/** The embedded lab: stage, caption, playback controls and verdict chip. Story, actions and views are optional. */

import { asksToHideAnswers } from "../../app/address/address-bar.ts";
import { type EmbedOptions, NAMES, partsOf } from "../../app/address/embed-options.ts";
import type { App } from "../../app/app.ts";
import { LabRoot } from "../../app/elements/root.ts";
import { Limits } from "../../app/run/limits.ts";
import { silenceStopped } from "../../app/wasm/instance.ts";
import { onNewWorker } from "../../app/wasm/offline.ts";
import { offerNewVersion } from "../../app/wasm/version.ts";
import { h } from "../../base/dom.ts";
import type { Download } from "../../base/download/download.ts";
import { loadStyles } from "../../base/download/files.ts";
import { t } from "../../base/language.ts";
import { list } from "../../base/words.ts";
import { glossaryLinks } from "../../course/on-demand.ts";
import { connectRegions } from "../common/regions.ts";
import type { Figure } from "./figure.ts";
import { showFigure } from "./figure-lab.ts";
import { FIGURE_NAMES } from "./figure-options.ts";
import { toOpening } from "./host.ts";
import { More } from "./more.ts";
import { hidden, part, region } from "./parts.ts";
import "./link.ts";
import "./prediction.ts";
import "./takeaway.ts";

// These load with the lab, in one bundle.
export { keepRun, restoreRun } from "./figure-kept.ts";
export { arrangeRun, prepareEnding, reopen } from "./figure-lab.ts";
export { FigurePointer } from "./figure-pointer.ts";
export { obstacleOf, press } from "./figure-presses.ts";
export { Rerun } from "./figure-rerun.ts";
export { openForHost, pressForHost, takeProgram, toOpening } from "./host.ts";

/**
 * Opens the URL's run, paused. Resolves once the run or an error screen is shown.
 * @param openFirst opens a lesson file in its place
 * @param follow gets the wasm's download before it starts
 */
export async function openLab(
  options: EmbedOptions,
  figure: Figure | null,
  openFirst: ((app: App) => Promise<unknown>) | null,
  follow: (download: Download) => void,
): Promise<App> {
  silenceStopped();
  await loadStyles("styles/embed-lab.css");
  const theme = document.documentElement.dataset.theme;
  const root = new LabRoot();
  const { app } = root;
  // The poster keeps the page's theme while the wasm loads.
  if (theme === "light" || theme === "dark") app.settings.override("theme", theme);
  app.runs.opensPlaying = false;
  app.runs.opensWithoutAnswers = asksToHideAnswers();
  app.navigation.addsScriptedRequests = false;
  app.presenter.mayPerform = options.performs;
  app.walk.mayBreak = options.actions !== false;
  app.run.embedLimits = new Limits(options.from_us ?? 0, options.to_us, options.allowed);
  app.run.allowsLinks = options.links;
  app.address.readElsewhere = [...NAMES, ...FIGURE_NAMES, "embed"];
  if (figure) showFigure(root, figure);
  else showEmbed(root, options);
  app.look.viewFixed = !options.views;
  onNewWorker(() => app.wasm.download.hasFailed && void offerNewVersion());
  const drawn = new Promise((done) => {
    const stop = app.on(["open", "moment", "look", "failed"], () => {
      if (app.run.busy || !(app.lab || app.run.failure)) return;
      stop();
      done();
    });
  }) as Promise<void>;
  follow(app.wasm.download);
  await app.start(openFirst ? () => openFirst(app) : undefined);
  await drawn;
  await toOpening(app, options);
  if (options.algorithm) showAlgorithm(app, figure !== null);
  if (!figure) void glossaryLinks.load();
  const wrong = [...options.wrong, ...(hasUnknownAction(app) ? ["actions"] : [])];
  if (wrong.length > 0)
    void app.address.report([{ name: "", value: t("The embed's URL has an invalid value for {name}.", { name: list(wrong) }) }]);
  return app;
}

/** A figure has no button that would open the algorithm again, so there it returns when another tab closes. */
function showAlgorithm(app: App, returns: boolean) {
  const open = () => {
    if (app.look.tab === null && app.lab?.hasAlgorithm()) app.look.openPanel("algorithm", false);
  };
  open();
  app.on(returns ? ["open", "panel"] : ["open"], open);
}

function showEmbed(root: LabRoot, options: EmbedOptions) {
  const more = new More(root);
  root.append(...regions(more, options));
  document.body.append(root);
  more.collect(options.views);
  arrange(root, options, more);
  root.app.on(["open"], () => arrange(root, options, more));
  connectRegions(root);
}

/** Whether an allowed name is neither an action of all systems nor one of this system's own. */
function hasUnknownAction({ run }: App) {
  const known = [...run.actionNames(), ...(run.system?.verbs ?? [])];
  return run.system !== null && Boolean(run.limits.actions?.some((name) => !known.includes(name)));
}

/** The parts that every embed has. */
function regions(more: More, { links }: EmbedOptions) {
  more.tools.append(part("netsplit-found-steps"));
  return [
    h(
      "main",
      { "aria-label": t("Stage") },
      h("h1", { class: "hidden" }, "Netsplit"),
      part("netsplit-titles"),
      part("netsplit-stage"),
      part("netsplit-results"),
      more.tray,
      hidden(region("netsplit-cut-bar", "group", t("Partition the network"))),
      part("netsplit-step"),
      part("netsplit-caption"),
      part("netsplit-takeaway"),
      hidden(part("netsplit-turn")),
      part("netsplit-failure"),
    ),
    region("netsplit-panel", "region", t("Details")),
    h(
      "footer",
      { class: "embed-foot" },
      region("netsplit-time", "region", t("Time")),
      more.code,
      more.button,
      part("netsplit-views"),
      links && part("netsplit-full"),
    ),
  ];
}

/** Adds or removes the parts that depend on the options and the open run. */
function arrange(root: LabRoot, options: EmbedOptions, more: More) {
  const isChallenge = root.app.run.kind.name === "challenge";
  const isExercise = root.app.run.kind.name === "exercise";
  const isPlayground = root.app.run.traits.panel === "playground";
  const { story, actions } = partsOf(options, root.app.run);
  // The workbench covers the picture in a narrow frame, so there it opens only for a task.
  const { program, hasProgramFile } = root.app.run;
  if (more.code.hidden) root.app.look.showsCode = options.story ?? (isExercise || innerWidth >= 960);
  more.code.hidden = !program || hasProgramFile;
  const show = (isShown: boolean, element: HTMLElement, before: string) => {
    const present = root.querySelector(element.localName);
    if (!isShown) present?.remove();
    if (!isShown || present) return;
    root.querySelector(before)?.before(element);
    // The new part may have missed the run's opening.
    if (root.app.lab) root.app.changed("open");
  };
  // A challenge is solved with the buttons under Controls.
  if (isChallenge) more.setOpen(true);
  root.app.presenter.hidesStory = !story;
  show(story, region("netsplit-story", "region", t("Story")), "main");
  show(story, part("netsplit-predict"), "main");
  show(!story && !isPlayground, part("netsplit-question"), "netsplit-titles");
  // A playground has its buttons in view, and any other run has them under Controls.
  root.querySelector(isPlayground ? ".embed-tools > netsplit-actions" : "main > netsplit-actions")?.remove();
  show(actions, region("netsplit-actions", "toolbar", t("Actions")), isPlayground ? ".embed-tray" : "netsplit-found-steps");
  show(story && (actions || isChallenge), part("netsplit-switches"), "netsplit-found-steps");
}
