/** The embedded lab: stage, caption, playback controls and verdict chip. Story, actions and views are optional. */

import { asksToHideAnswers } from "../../app/address/address-bar.ts";
import { type EmbedOptions, NAMES, openingOf, partsOf } from "../../app/address/embed-options.ts";
import type { App } from "../../app/app.ts";
import { LabRoot } from "../../app/elements/root.ts";
import { Limits } from "../../app/run/limits.ts";
import { playClean, playFilm } from "../../app/run/run-again.ts";
import { silenceStopped } from "../../app/wasm/core.ts";
import { onNewWorker } from "../../app/wasm/offline.ts";
import { offerNewVersion } from "../../app/wasm/version.ts";
import { h } from "../../base/dom.ts";
import type { Download } from "../../base/download/download.ts";
import { loadStyles } from "../../base/download/files.ts";
import { moduleOf } from "../../base/download/modules.ts";
import { t } from "../../base/language.ts";
import { list } from "../../base/words.ts";
import { glossaryLinks } from "../../course/on-demand.ts";
import type { Intent, Pressed, Result } from "../../netsplit.js";
import { connectRegions } from "../common/regions.ts";
import { More } from "./more.ts";
import "./link.ts";
import "./prediction.ts";
import "./takeaway.ts";

/**
 * Opens the URL's run, paused. Resolves once the run or an error screen is shown.
 * @param openFirst opens another run in its place, with the help of the full module
 * @param follow gets the wasm's download before it starts
 */
export async function openLab(
  options: EmbedOptions,
  openFirst: ((app: App) => Promise<unknown>) | null,
  follow: (download: Download) => void,
): Promise<App> {
  silenceStopped();
  await loadStyles("styles/embed-lab.css");
  const root = new LabRoot();
  const { app } = root;
  app.runs.opensPlaying = false;
  app.runs.opensWithoutAnswers = asksToHideAnswers();
  app.navigation.addsScriptedRequests = false;
  app.presenter.mayPerform = options.performs;
  app.walk.mayBreak = options.actions !== false;
  app.run.embedLimits = new Limits(options.from_us ?? 0, options.to_us, options.allowed);
  app.run.allowsLinks = options.links;
  app.address.readElsewhere = [...NAMES, "embed"];
  const more = new More(root);
  root.append(...regions(more, options));
  document.body.append(root);
  more.collect(options.views);
  arrange(root, options, more);
  app.on(["open"], () => arrange(root, options, more));
  connectRegions(root);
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
  void glossaryLinks.load();
  const wrong = [...options.wrong, ...(hasUnknownAction(app) ? ["actions"] : [])];
  if (wrong.length > 0)
    void app.address.report([{ name: "", value: t("The embed's URL has an invalid value for {name}.", { name: list(wrong) }) }]);
  return app;
}

/** Loads an address's module for the host, without a dialog that would take its focus. Returns false after reporting a failure. */
async function loadForHost({ wasm, caption }: App, address: string) {
  const module = await moduleOf(address);
  if (wasm.coreFor(module)) return true;
  const progress = document.createElement("netsplit-download");
  document.querySelector(".caption-line")?.append(progress);
  const untilFailure = async <T>(job: Promise<T>) => {
    const loaded = await Promise.race([job, wasm.download.failure()]);
    // A later request of the host also ends the wait.
    if (!loaded && wasm.download.hasFailed) caption.say(t("The lab could not be loaded. Check your connection."));
    return loaded;
  };
  const isLoaded = await wasm.loadFor(module, untilFailure);
  progress.remove();
  return isLoaded;
}

/** Replaces the run in the loaded lab. Returns false if the address is refused. */
export async function openForHost(app: App, address: string, options: EmbedOptions) {
  const isOpen = (await loadForHost(app, address)) && (await app.navigation.replace(address));
  if (isOpen) await toOpening(app, options);
  return isOpen;
}

/** Does what the host page asks for. */
export async function pressForHost(app: App, intent: Intent): Promise<Result<Pressed>> {
  let result = app.actions.pressForHost(intent);
  if (!result.ok && result.error.code === "bad-data" && app.run.module !== null) {
    const actions = await resolved(app, intent);
    if (actions) result = app.actions.pressForHost({ actions });
  }
  if (!result.ok || !result.value.opens) return result;
  if (result.value.film) await playFilm(app, result.value);
  else playClean(app, result.value.opens, result.value.caption);
  return result;
}

/** Only the full module reads all forms of scenario files. It finds their actions in a copy of the run. */
async function resolved({ run, wasm }: App, intent: Intent) {
  const link = (await wasm.loadTools()) && run.need().link();
  const copy = link?.ok ? wasm.coreFor(null)?.open({ link: link.value }) : null;
  if (!copy?.ok) return null;
  await copy.value.arrive();
  const pressed = copy.value.press(intent, { is_by_host: true });
  copy.value.free();
  return pressed.ok ? pressed.value.actions : null;
}

/** Moves a newly opened run to where the embed opens. */
export async function toOpening({ lab, run, time }: App, options: EmbedOptions) {
  const at_us = lab && !run.failure ? openingOf(lab, options) : null;
  if (at_us !== null) await time.seekTime(at_us);
}

/** Whether an allowed name is neither an action of all systems nor one of this system's own. */
function hasUnknownAction({ run }: App) {
  const known = [...run.actionNames(), ...(run.system?.verbs ?? [])];
  return run.system !== null && Boolean(run.limits.actions?.some((name) => !known.includes(name)));
}

const part = (name: string) => document.createElement(name);

function region(name: string, role: string, label: string) {
  const element = part(name);
  for (const [key, value] of Object.entries({ role, "aria-label": label })) element.setAttribute(key, value);
  return element;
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
  if (more.code.hidden) root.app.look.showsCode = options.story ?? (isExercise || innerWidth >= 960);
  more.code.hidden = !root.app.run.program;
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

/** Hides an element whose code loads on demand. */
function hidden(element: HTMLElement) {
  element.hidden = true;
  return element;
}
