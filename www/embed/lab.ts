/** The embedded lab: stage, caption, playback controls and verdict chip. Story, actions and views are optional. */

// First, as in `app/main.ts`: both share one bundle.
import "../app/root.ts";
import type { App } from "../app/app.ts";
import { silenceStopped } from "../app/core.ts";
import { loadStyles } from "../app/files.ts";
import { listenToKeys } from "../app/keys.ts";
import { LabRoot } from "../app/root.ts";
import { prepareLongRuns } from "../time/zoom.ts";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { preparePrint } from "../ui/print.ts";
import { list } from "../ui/words.ts";
import { type EmbedOptions, NAMES } from "./options.ts";
import "../story/story.ts";
import "../story/presented.ts";
import "../story/switches.ts";
import "../stage/action-bar.ts";
import "../stage/views.ts";
import "../pair/titles.ts";
import "../stage/stage.ts";
import "../pair/results.ts";
import "../stage/cut-bar.ts";
import "../story/caption.ts";
import "../stage/turn.ts";
import "../time/bar.ts";
import "../details/panel.ts";
import "../ui/failure.ts";
import "./link.ts";

/** Opens the URL's run, paused. Resolves once the run or an error is shown. */
export async function openLab(options: EmbedOptions): Promise<App> {
  silenceStopped();
  await loadStyles("styles/embed-lab.css");
  const root = new LabRoot();
  const { app } = root;
  app.runs.opensPlaying = false;
  app.presenter.hidesStory = !options.story;
  app.presenter.mayPerform = options.performs;
  app.address.readElsewhere = [...NAMES, "embed"];
  root.append(...regions(options));
  document.body.append(root);
  app.look.viewFixed = !options.views;
  listenToKeys(app);
  prepareLongRuns(app);
  preparePrint(app);
  const drawn = new Promise((done) => {
    const stop = app.on(["open", "moment", "look", "failed"], () => {
      if (app.run.busy || !(app.lab || app.run.failure)) return;
      stop();
      done();
    });
  }) as Promise<void>;
  await app.start();
  await drawn;
  const { wrong } = options;
  if (wrong.length > 0)
    void app.address.report([{ name: "", value: t("The embed's URL has an invalid value for {name}.", { name: list(wrong) }) }]);
  return app;
}

function regions({ story, actions, views }: EmbedOptions) {
  const region = (name: string, role: string, label: string, ...children: Node[]) => {
    const element = document.createElement(name);
    for (const [key, value] of Object.entries({ role, "aria-label": label })) element.setAttribute(key, value);
    element.append(...children);
    return element;
  };
  const part = (name: string) => document.createElement(name);
  return [
    ...(story ? [region("netsplit-story", "region", t("Story"))] : []),
    h(
      "main",
      { "aria-label": t("Stage") },
      h("h1", { class: "hidden" }, "Netsplit"),
      h(
        "div",
        { class: `embed-bar${views ? " with-views" : ""}` },
        !story && part("netsplit-question"),
        part("netsplit-views"),
        part("netsplit-full"),
      ),
      part("netsplit-titles"),
      part("netsplit-stage"),
      part("netsplit-results"),
      actions && region("netsplit-actions", "toolbar", t("Actions")),
      story && actions && part("netsplit-switches"),
      region("netsplit-cut-bar", "group", t("Partition the network")),
      part("netsplit-step"),
      part("netsplit-caption"),
      part("netsplit-turn"),
      part("netsplit-failure"),
    ),
    region("netsplit-panel", "region", t("Details")),
    region("netsplit-time", "region", t("Time")),
  ];
}
