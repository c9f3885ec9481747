// @ts-check
/**
 * Two branches beside each other: the stage has a second one beside it, and the lab a second cursor that follows the first. Loaded
 * when asked for. What stands above the stage is `compare-bar.js`.
 *
 * Within the page, back and forward leave the comparison and come back to it; see `compare-address.js`.
 *
 * @typedef {import("./app.js").App} App
 * @typedef {import("../netsplit.js").Acted} Acted
 */
import "./compare-bar.js";
import { BETWEEN, alone } from "./address.js";
import { branchesOf, currentBranchOf } from "./branches.js";
import { linksIn, linksOf } from "./compare-address.js";
import { differenceOf, pairOf, same } from "./compare-pair.js";
import { t } from "./language.js";
import { packedOf } from "./link.js";
import { addStage } from "./split-stage.js";
import { refusal, sentence } from "./words.js";

/** For how long it is read what was said of a comparison that has ended, milliseconds. */
const SAID_MS = 4000;

/** A comparison that is under way: what the rest of the page knows of it. */
export class Comparison {
  /** @param {App} app @param {import("./stage.js").Stage} stage */
  constructor(app, stage) {
    this.app = app;
    this.bar = /** @type {import("./compare-bar.js").CompareBar} */ (document.createElement("netsplit-compare"));
    stage.dataset.split = "here";
    stage.before(this.bar);
    this.stage = addStage(stage, "there", t("The other branch in the comparison"));
  }

  /** Shows one of them where there is no room for both. @param {"here" | "there"} side */
  show(side) {
    const { parentElement: stage } = this.stage;
    if (stage) stage.dataset.split = side;
    this.app.changed("look");
  }

  /** @param {Acted} acted says where something was not done @returns {string} */
  refusals({ refused, there }) {
    const [here, other] = [currentBranchOf(this.#lab)?.name ?? "", this.#lab.compared()?.name ?? ""];
    if (refused) return t("Applied in \"{there}\" but not in \"{here}\": {why}", { here, there: other, why: sentence(refused) });
    if (there?.refused) return t("Not applied in \"{branch}\": {why}", { branch: other, why: sentence(there.refused) });
    return "";
  }

  /**
   * What was to be done while the other branch is far behind is done in both when that has come to this moment.
   *
   * @param {{ code: string }} problem @param {() => void} again does it
   * @returns {boolean} false if that is not what the problem is
   */
  postpones({ code }, again) {
    if (code !== "other-behind") return false;
    this.app.pause();
    this.bar.wait(again);
    return true;
  }

  get #lab() {
    const { lab } = this.app;
    if (!lab) throw new Error("nothing is open that could be compared");
    return lab;
  }

  /** Ends it, and says so in the address. */
  end() {
    const { waits } = this.bar;
    const focused = this.bar.contains(document.activeElement);
    leave(this.app);
    this.app.say(waits ? t("The comparison has ended, so your pending action was canceled.") : t("The comparison has ended."));
    giveWay(this.app);
    this.app.enterLink(alone(location.hash), { state: null, push: true });
    // Its button is gone: the one that leads here again is below the time.
    if (focused) /** @type {HTMLElement | null} */ (document.querySelector("netsplit-branches [data-key=compare]"))?.focus();
  }

  /** Takes its parts out of a page that is made anew. @returns {() => void} puts them into the new one */
  leavePage() {
    const there = this.#lab.compared()?.branch;
    this.remove();
    this.app.comparing = null;
    return () => void (there !== undefined && enter(this.app, there));
  }

  /** Takes its parts out of the page. */
  remove() {
    const { parentElement: stage } = this.stage;
    if (stage) for (const name of ["data-split", "data-there-first"]) stage.removeAttribute(name);
    this.bar.remove();
    this.stage.remove();
  }
}

/** @param {App} app ends the comparison; the address is left to who calls */
function leave(app) {
  if (app.comparing?.bar.waits) app.say(t("Action canceled."));
  app.comparing?.remove();
  app.comparing = null;
  app.lab?.compare(null);
  app.changed("look", "branches", "moment");
}

/** What was said of it gives way to what the run tells. @param {App} app */
function giveWay(app) {
  const said = app.caption;
  setTimeout(() => void (app.lab && app.caption === said && !said.event && !said.verdict && app.tellLatest()), SAID_MS);
}

/** @param {App} app @param {number} branch compares the current branch with this one */
export async function compareWith(app, branch) {
  if (!enter(app, branch)) return;
  tellDifference(app);
  const pair = pairOf(app);
  const text = await linksOf(app);
  if (text && app.comparing && pair && same(pair, pairOf(app))) app.enterLink(text, { state: pair, push: true });
}

/** @param {App} app @param {number} branch */
function enter(app, branch) {
  const compared = app.lab?.compare(branch);
  if (!compared?.ok) {
    if (compared) app.say(refusal(compared.error));
    return false;
  }
  const stage = /** @type {import("./stage.js").Stage | null} */ (document.getElementById("stage"));
  if (!app.comparing && stage) app.comparing = new Comparison(app, stage);
  app.changed("look", "branches", "moment");
  follow(app);
  return true;
}

/** @param {App} app says what the first difference is */
function tellDifference(app) {
  const found = differenceOf(app);
  app.say(found?.text ?? t("Both branches have the same events so far."));
}

// ---- the address

/** @param {App} app goes back and forward with the address */
function follow(app) {
  if (app.followsComparison) return;
  app.followsComparison = true;
  addEventListener("popstate", () => {
    if (linksIn()) return void comeBack(app);
    if (!app.comparing) return;
    leave(app);
    giveWay(app);
  });
  // Another run is opened: it is compared with nothing, unless back or forward led to its comparison.
  app.on(["open"], () => {
    const over = app.comparing && !app.lab?.compared();
    if (over) leave(app);
    if (linksIn() && !app.comparing && !comeBack(app) && over) app.enterLink(alone(location.hash));
  });
}

/** Goes on with the comparison that this entry of the history is of. @param {App} app @returns {boolean} false if it is none of the open run */
function comeBack(app) {
  const { state } = history;
  if (state?.run !== app.run || state.since !== performance.timeOrigin || typeof state.there !== "number") return false;
  app.switchBranch(state.here);
  return enter(app, state.there);
}

/**
 * Puts the other branch that the address names beside the open run.
 *
 * @param {App} app @param {string} link of that branch @param {boolean} from whether one looks from there
 */
export async function resumeComparison(app, link, from) {
  const { lab } = app;
  const there = await packedOf(link);
  if (lab !== app.lab) return;
  if (!there.ok) return refuse(app, refusal(there.error));
  const grafted = await lab?.graft(there.value);
  if (lab !== app.lab) return;
  if (!grafted?.ok) return refuse(app, grafted ? refusal(grafted.error) : null);
  app.changed("branches");
  const { branch, event } = grafted.value;
  const name = branchesOf(/** @type {import("./app.js").Lab} */ (lab)).find(({ id }) => id === branch)?.name ?? "";
  app.kept?.branches.set(branch, { name, link: there.value });
  if (!enter(app, branch)) return;
  if (from) {
    app.switchBranch(branch);
    await app.seekEvent(event);
  }
  // How they differ is known once both have been played to the cursor.
  const stop = app.on(["moment", "branches"], () => {
    if (app.comparing && !app.lab?.compared()?.there) return;
    stop();
    if (app.comparing) tellDifference(app);
  });
}

/** The run that is open stays, and the address names it alone. @param {App} app @param {string | null} why */
function refuse(app, why) {
  if (why) app.say(why);
  if (linksIn()) app.enterLink(location.hash.split(BETWEEN, 1)[0] ?? "");
}
