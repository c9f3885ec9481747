/**
 * Compares two branches side by side, with a second stage and a second cursor that follows the first. The bar is in `bar.ts`.
 * Back and Forward leave and resume the comparison; see `app/address/compared-branches.ts`.
 */

import { alone, BETWEEN } from "../../app/address/address.ts";
import { differenceOf, likenessOf, linksIn, linksOf, pairOf, same } from "../../app/address/compared-branches.ts";
import { packedOf } from "../../app/address/link.ts";
import type { Parts } from "../../app/app.ts";
import { branchesOf } from "../../app/run/branches.ts";
import type { Comparison } from "../../app/run/comparison.ts";
import { t } from "../../base/language.ts";
import { refusal } from "../../base/words.ts";
import type { Lab } from "../../netsplit.js";
import { addStage } from "../stage/split.ts";
import type { Stage } from "../stage/stage.ts";
import type { CompareBar } from "./bar.ts";
import "./bar.ts";

type App = Parts<"run" | "caption" | "time" | "actions" | "address">;

/** How long a comparison's caption stays after it ends. */
const SAID_MS = 4000;

class SplitStage implements Comparison {
  readonly app: App;
  readonly bar: CompareBar;
  readonly stage: Stage;
  constructor(app: App, stage: Stage) {
    this.app = app;
    this.bar = document.createElement("netsplit-compare") as CompareBar;
    stage.dataset.split = "here";
    stage.before(this.bar);
    this.stage = addStage(stage, "there", t("The other branch in the comparison"));
  }

  get waits() {
    return this.bar.waits;
  }

  show(side: "here" | "there") {
    const { parentElement: stage } = this.stage;
    if (stage) stage.dataset.split = side;
    this.app.changed("look");
  }

  postpones({ code }: { code: string }, again: () => void): boolean {
    if (code !== "other-behind") return false;
    this.app.time.pause();
    this.bar.wait(again);
    return true;
  }

  get #lab() {
    const { lab } = this.app;
    if (!lab) throw new Error("nothing is open that could be compared");
    return lab;
  }

  end() {
    const { waits } = this.bar;
    const focused = this.bar.contains(document.activeElement);
    leave(this.app);
    this.app.caption.say(
      waits ? t("The comparison has ended, so your pending action was canceled.") : t("The comparison has ended."),
    );
    giveWay(this.app);
    this.app.address.enterLink(alone(location.hash), { state: null, push: true });
    // The focused button is gone, so move the focus to the time bar. Only a tall window shows Compare there.
    const heirs = ["[data-key=compare]", ".play"].map((each) => document.querySelector<HTMLElement>(`netsplit-time ${each}`));
    if (focused) heirs.find((each) => each?.checkVisibility())?.focus();
  }

  leavePage(): () => void {
    const there = this.#lab.compared()?.branch;
    this.remove();
    this.app.run.comparing = null;
    return () => void (there !== undefined && enter(this.app, there));
  }

  remove() {
    const { parentElement: stage } = this.stage;
    if (stage) for (const name of ["data-split", "data-there-first"]) stage.removeAttribute(name);
    this.bar.remove();
    this.stage.remove();
  }
}

/** Ends the comparison. The caller updates the URL. */
function leave(app: App) {
  if (app.run.comparing?.waits) app.caption.say(t("Action canceled."));
  app.run.comparing?.remove();
  app.run.comparing = null;
  app.lab?.compare(null);
  app.changed("look", "branches", "moment");
}

/** Replaces the comparison's caption with the run's. */
function giveWay(app: App) {
  const said = app.caption.current;
  setTimeout(
    () => void (app.lab && app.caption.current === said && !said.event && !said.verdict && app.caption.tell("story")),
    SAID_MS,
  );
}

/** Compares the current branch with this one. */
export async function compareWith(app: App, branch: number) {
  if (!enter(app, branch)) return;
  tellDifference(app);
  const pair = pairOf(app);
  const text = await linksOf(app);
  if (text && app.run.comparing && pair && same(pair, pairOf(app))) app.address.enterLink(text, { state: pair, push: true });
}

function enter(app: App, branch: number) {
  const compared = app.lab?.compare(branch);
  if (!compared?.ok) {
    if (compared) app.caption.say(refusal(compared.error));
    return false;
  }
  const stage = document.getElementById("stage") as Stage | null;
  if (!app.run.comparing && stage) app.run.comparing = new SplitStage(app, stage);
  app.changed("look", "branches", "moment");
  follow(app);
  return true;
}

/** Shows the first difference in the caption. */
function tellDifference(app: App) {
  const pair = pairOf(app);
  if (pair) app.caption.say(differenceOf(app)?.text ?? likenessOf(app.run.need(), pair.there));
}

// ---- URL

/** Handles Back and Forward. */
function follow(app: App) {
  if (app.address.followsComparison) return;
  app.address.followsComparison = true;
  addEventListener("popstate", () => {
    if (linksIn()) return void comeBack(app);
    if (!app.run.comparing) return;
    leave(app);
    giveWay(app);
  });
  // Opening another run ends the comparison, unless its history entry has one.
  app.on(["open"], () => {
    const over = app.run.comparing && !app.lab?.compared();
    if (over) leave(app);
    if (linksIn() && !app.run.comparing && !comeBack(app) && over) app.address.enterLink(alone(location.hash));
  });
}

/**
 * Resumes this history entry's comparison.
 * @returns false if it has none for the open run
 */
function comeBack(app: App): boolean {
  const { state } = history;
  if (state?.run !== app.run.n || state.since !== performance.timeOrigin || typeof state.there !== "number") return false;
  app.actions.switchBranch(state.here);
  return enter(app, state.there);
}

/**
 * Restores the compared branch from the URL.
 * @param link that branch's link
 * @param from whether to make it the current branch
 */
export async function resumeComparison(app: App, link: string, from: boolean) {
  const { lab } = app;
  const there = await packedOf(link);
  if (lab !== app.lab) return;
  if (!there.ok) return refuse(app, refusal(there.error));
  const grafted = await lab?.graft(there.value);
  if (lab !== app.lab) return;
  if (!grafted?.ok) return refuse(app, grafted ? refusal(grafted.error) : null);
  app.changed("branches");
  const { branch, event } = grafted.value;
  const name = branchesOf(lab as Lab).find(({ id }) => id === branch)?.name ?? "";
  app.run.kept?.branches.set(branch, { name, link: there.value });
  if (!enter(app, branch)) return;
  if (from) {
    app.actions.switchBranch(branch);
    await app.time.seekEvent(event);
  }
  // How they differ is known once both have been played to the cursor.
  const stop = app.on(["moment", "branches"], () => {
    if (app.run.comparing && !app.lab?.compared()?.there) return;
    stop();
    if (app.run.comparing) tellDifference(app);
  });
}

/** Keeps the open run and drops the comparison from the URL. */
function refuse(app: App, why: string | null) {
  if (why) app.caption.say(why);
  if (linksIn()) app.address.enterLink(location.hash.split(BETWEEN, 1)[0] ?? "");
}
