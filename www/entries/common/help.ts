/** The Help dialog: legend, glossary, links to the manual, and keyboard shortcuts. */

import { systemOfLessons } from "../../app/address/address.ts";
import type { Parts } from "../../app/app.ts";
import { manualLink, openDialog } from "../../app/elements/dialog.ts";
import { h } from "../../base/dom.ts";
import { language, t } from "../../base/language.ts";
import { type Entry, Glossary } from "../../course/glossary/glossary.ts";
import { listedSystem, shownSystem, systemPageLink } from "../../course/system-tabs/place.ts";
import { quickButtons } from "../../views/actions/quick.ts";
import { legend } from "./legend.ts";

type App = Parts<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "walk" | "look" | "runs" | "navigation" | "searchLesson"
>;

/** What a learner looks for first: the system on screen, and how to use the lab. */
function guides(app: App) {
  const system = shownSystem(app);
  const general = [manualLink("course", t("Taking the course")), manualLink("playground", t("Using a playground"))];
  return system ? [systemPageLink(system.system, system.name), ...general] : general;
}

function linkList(links: Node[]) {
  const items = links.map((link) => h("li", null, link));
  return h("ul", { class: "manual" }, items);
}

const manual = () => [
  manualLink("index", t("Overview")),
  manualLink("embedding", t("Embedding")),
  manualLink("publishing", t("Publishing")),
  manualLink("reference/command-line", t("Command line")),
  manualLink("maelstrom", t("Testing a Maelstrom program")),
  manualLink("explorer", t("The explorer")),
  manualLink("reference/javascript", t("JavaScript API")),
  manualLink("development/performance", t("Performance")),
  manualLink("reference/trace-format", t("Trace format")),
  manualLink("scenario-format", t("Scenario format")),
  manualLink("reference/histories", t("History formats and models")),
  manualLink("development/translating", t("Translating")),
  manualLink("development/adding-a-system", t("Adding a system")),
];

/** Alternative keys, and what they do. */
type Shortcut = [string[], string];

function actionKeys(app: App): Shortcut[] {
  const shortcuts = quickButtons(app).map(({ shortcut, label }): Shortcut => [[shortcut.toUpperCase()], label]);
  if (app.run.limits.offers("request"))
    shortcuts.push([[app.run.traits.hasQuickButtons ? t("Shift + C") : "C"], t("Send a request")]);
  return shortcuts;
}

const keys = (app: App): Shortcut[] => [
  [[t("Space"), "K"], t("Play or pause")],
  [[t("Left"), t("Right")], app.walk.place ? t("Previous or next stop") : t("One event back or forward")],
  [[t("Shift + Left"), t("Shift + Right")], t("Previous or next key event")],
  [[t("Page up"), t("Page down")], t("Previous or next step in presentation mode; otherwise key event, on the time bar")],
  [[t("Home"), t("End")], t("Go to the start or to the furthest point played")],
  [["+", "-"], t("Faster, slower")],
  [["F"], t("Fork: start a new branch here")],
  [["B", t("Shift + B")], t("Next or previous fork")],
  [[t("Ctrl + Z")], t("Undo your last action")],
  ...actionKeys(app),
  [["D"], t("Details")],
  [["W"], t("Show evidence of a violation")],
  [[t("Up"), t("Down")], t("In the cluster: move through nodes, then messages")],
  [[t("Enter"), t("Shift + F10")], t("In the cluster: open the action menu")],
  [["M", t("Shift + M")], t("In the cluster: next or previous message")],
  [[t("Shift + Space"), t("Shift + Up"), t("Shift + Down")], t("In the cluster: select several nodes")],
  [[t("Alt + arrows")], t("In the cluster: move the node")],
  [["Z", t("Shift + Z"), "0"], t("In the cluster: zoom in, zoom out, show all")],
  [[t("Ctrl + arrows")], t("In the cluster or logs: pan the view")],
  [[t("Left"), t("Right"), t("Up"), t("Down")], t("In the space-time diagram: move along or between lanes")],
  [[t("Shift + Left"), t("Shift + Right")], t("In the space-time diagram: follow a message to its cause or effect")],
  [[t("Enter"), t("Shift + Enter")], t("In the space-time diagram: select an event, ask whether it happened before another")],
  [[t("Home"), t("End")], t("In the space-time diagram: scroll back or forward")],
  [["+", "-", "0"], t("On the time bar or in the space-time diagram: zoom in, zoom out, show all")],
  [["/"], t("In the space-time diagram: find events")],
  [["N", t("Shift + N")], t("In the space-time diagram: next or previous match or difference")],
  [[t("Left"), t("Right"), t("Page up"), t("Page down")], t("On an action's flag: move it in time, or to the next outcome")],
  [[t("Enter"), t("Esc")], t("On an action's flag: keep or cancel the move")],
  [["F2"], t("On a branch: rename it")],
  [[t("Esc")], t("Close the menu, mode, comparison, panel or selection, in that order")],
  [["?"], t("Show this help")],
];

/** A list of lessons hides the run, and has its own system. */
function ownTerms({ run, wasm }: App) {
  const system = systemOfLessons(location.hash);
  if (system === undefined || system === run.system?.id) return run.need().help().glossary;
  const opened = wasm.instanceFor(null)?.open({ system });
  if (!opened?.ok) return [];
  const { glossary } = opened.value.help();
  opened.value.free();
  return glossary;
}

function glossary(app: App) {
  if (!app.lab || app.runs.trace) return [];
  const own = ownTerms(app);
  const { general } = new Glossary(language(), own);
  return [
    h("h3", null, t("Glossary")),
    definitions(own),
    h("details", null, h("summary", null, t("General terms")), definitions(general)),
  ];
}

function definitions(entries: Entry[]) {
  const items = entries.flatMap(({ term, text }) => [h("dt", null, term), h("dd", null, text)]);
  return h("dl", { class: "glossary" }, items);
}

export function openHelp(app: App) {
  const seen = listedSystem(app) ? [] : legend(app);
  openDialog(t("Help"), () => [
    linkList(guides(app)),
    ...(seen.length > 0 ? [h("h3", null, t("What you see")), ...seen] : []),
    ...glossary(app),
    h("h3", null, t("Manual")),
    linkList(manual()),
    h("h3", null, t("Keyboard shortcuts")),
    h(
      "dl",
      { class: "keys" },
      keys(app).flatMap(([names, does]) => [
        h(
          "dt",
          null,
          names.flatMap((key, n) => [n > 0 ? " " : null, h("kbd", null, key)]),
        ),
        h("dd", null, does),
      ]),
    ),
    h(
      "p",
      null,
      t(
        "Drag a line through the picture to split the network, and click the rift to heal it. Hold Shift and drag around nodes to select them. You can turn off global single-key shortcuts under Display.",
      ),
    ),
  ]);
}
