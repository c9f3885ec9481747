// @ts-check
/** The open run, and earlier runs that were saved because the user acted in them. */
import { alone } from "./address.js";
import { Loading } from "./app-loading.js";
import { language, t } from "./language.js";
import { regrow } from "./regrow.js";
import { toldOf } from "./untold.js";
import { refusal } from "./words.js";

/**
 * @typedef {import("./app.js").Kept} Kept
 * @typedef {import("./app.js").Lab} Lab
 * @typedef {import("./app.js").OpenTrace} OpenTrace
 * @typedef {import("./app.js").Provenance} Provenance
 * @typedef {import("./app.js").Run} Run
 * @typedef {import("./app.js").ScenarioText} ScenarioText
 * @typedef {import("./app.js").SystemText} SystemText
 */

/** Runs that are kept beside the open one; and so many of them as labs, whose memory they hold: the others are made again when they are wanted. */
const RUNS_MAX = 12;
const LABS_MAX = 2;

export class Runs extends Loading {
  /** Whether a scenario that is opened plays at once; a link never does. */
  opensPlaying = true;
  /** How many were opened. */
  #runs = 0;
  /** Saved runs with user actions, newest last. @type {Run[]} */
  runs = [];
  /** What the system tells of itself, with the rules that are broken. @type {SystemText | null} */
  system = null;
  /** Whether the open run comes from no address: from a file, or with other rules. */
  hasNoAddress = false;
  /** Whether this is the run that its link promised; null if it was not opened from one. @type {Provenance | null} */
  provenance = null;
  /** The trace of another program that lies over the run, which keeps its place. @type {OpenTrace | null} */
  trace = null;
  /** All that were opened. @type {OpenTrace[]} */
  traces = [];
  /** Called when a run is open. @type {(value?: unknown) => void} */
  isOpen = () => {};
  /** Whether the open run has yet to come to the moment at which it opens. */
  #opening = false;
  /** Whether it plays then, if its story begins with something to do. */
  #plays = false;

  /** What the lab says of a view: what it shows a part of. @param {import("./app.js").ViewName} view */
  viewText(view = this.view) {
    return this.system?.view_texts.find(({ id }) => id === view);
  }

  /**
   * @param {import("./core.js").Source} source
   * @param {{ event?: number, play?: boolean }} [at]
   * @returns {Promise<boolean>} whether it is open; if not, it is said why
   */
  async openRun(source, { event, play = this.opensPlaying && !this.settings.reducedMotion } = {}) {
    if (!this.core) return false;
    const opened = this.core.open(source);
    if (!opened.ok) {
      this.say(refusal(opened.error));
      return false;
    }
    const scenario = toldOf(opened.value);
    const kept = this.#leave();
    this.hash = this.address;
    this.#adopt(opened.value, scenario);
    if (kept) this.say(t("Your previous run is saved."));
    if (event !== undefined) void this.seekEvent(event);
    else this.#plays = play;
    this.title();
    return true;
  }

  /** Opens a run that no address names, at its start. @param {import("./core.js").Source} source */
  async openWithoutAddress(source) {
    this.hasNoAddress = await this.openRun(source, { event: 0 });
  }

  /** The window is called after what is open. */
  title() {
    const title = this.trace?.name ?? this.scenario?.title;
    document.title = title ? `${title} - Netsplit` : "Netsplit";
  }

  /**
   * Opens a run from a file: a plan, as Share saves it.
   *
   * @param {object} plan @param {string} name of the file
   * @returns {Promise<string | null>} why not
   */
  async openPlan(plan, name) {
    if (!this.core) return null;
    const opened = this.core.open({ plan });
    if (!opened.ok) return refusal(opened.error);
    const scenario = toldOf(opened.value);
    const kept = this.#leave();
    this.hash = this.address;
    this.#adopt(opened.value, scenario);
    this.hasNoAddress = true;
    this.say([t("Opened {file} at the start of the run.", { file: name }), ...(kept ? [t("Your previous run is saved.")] : [])].join(" "));
    document.title = `${name} - Netsplit`;
    return null;
  }

  /**
   * Opens a run of the same scenario, beside the open one, which is kept; it is looked at, and plays, as that did.
   *
   * @param {import("./core.js").Source} source
   * @returns {boolean} whether it is open; if not, it is said why
   */
  openBeside(source) {
    const { scenario, view } = this;
    const { playing, speed, by_event } = this.need().cursor();
    const opened = this.accept(/** @type {import("./core.js").Core} */ (this.core).open(source));
    if (!opened || !scenario) return false;
    this.#leave(true);
    // With other rules the scenario tells something else.
    this.#adopt(opened.value, opened.value.scenario() ?? scenario);
    this.hasNoAddress = true;
    void this.setView(view);
    opened.value.setSpeed(speed);
    if (by_event) opened.value.playByEvent();
    if (playing) this.play();
    return true;
  }

  /** Makes a lab the open one. @param {Lab} lab @param {ScenarioText} scenario @param {number} [n] of the run, if it was open before */
  #adopt(lab, scenario, n = ++this.#runs) {
    this.trace = null;
    this.lab = lab;
    this.isOpen();
    this.run = n;
    this.forgetNodes(scenario.id);
    this.scenario = scenario;
    this.system = lab.system();
    lab.pauseOn("violation", this.settings.values.stopAtViolation);
    this.hasNoAddress = false;
    this.kept = { scenario: scenario.id, seed: lab.seed(), link: null, plan: null, event: 0, branch: 0, branches: new Map() };
    this.provenance = lab.provenance();
    this.selected = this.hovered = this.cut = null;
    this.sight.reset();
    this.view = scenario.view;
    this.startAnew();
    this.countViolations();
    this.caption = { text: "", event: null, verdict: null };
    if (!this.busy) this.tellLatest();
    this.moved();
    this.keepPlan();
    this.changed("open", "branches", "look", "mode");
    this.#opening = true;
    this.#plays = false;
  }

  /** The run has come to the moment at which it opens: on a slow machine some frames after it was opened. */
  opened() {
    if (!this.#opening) return;
    this.#opening = false;
    if (this.caption.text === "") this.tellLatest();
    // A scenario whose first step is to watch waits for the user to press Play.
    if (this.#plays && this.lab?.steps()[0]?.action) this.play();
    document.documentElement.dataset.lab = "ready";
  }

  /** Leaves the open run, and saves it if it has user actions. @param {boolean} [keep] in any case @returns whether it is kept */
  #leave(keep = false) {
    const { lab, kept, scenario, system } = this;
    if (lab) this.keepPlan();
    this.lab = null;
    if (!lab || !kept || !scenario || !system) return false;
    lab.pause();
    lab.compare(null);
    const branches = lab.branches();
    if (!keep && branches.length < 2 && !branches[0]?.interventions.length) {
      lab.free();
      return false;
    }
    const title = this.#nameOf(scenario, system);
    // Several of a scenario are told apart by their numbers.
    const name = this.runs.some((run) => run.name === title) ? `${title} (${this.run})` : title;
    // A saved run reopens without its comparison.
    const hash = alone(this.hash);
    this.runs.push({ n: this.run, lab, kept, scenario, hash, name, input: inputOf(lab.plan()) });
    if (this.runs.length > RUNS_MAX) this.runs.shift()?.lab?.free();
    for (const run of this.runs.filter((run) => run.lab && run.kept.link).slice(0, -LABS_MAX)) {
      run.lab?.free();
      run.lab = null;
    }
    return true;
  }

  /** Names a saved run after its scenario, or after its rules if the user changed them. @param {ScenarioText} scenario @param {SystemText} system */
  #nameOf(scenario, { broken }) {
    const original = this.catalogue.find(({ id }) => id === scenario.id)?.mutants ?? [];
    if (broken.length === original.length && broken.every(({ id }) => original.includes(id))) return scenario.title;
    if (broken.length > 1) return t("the run with {n} broken rules", { n: broken.length });
    return broken[0] ? t("the run with \"{rule}\"", { rule: broken[0].name }) : t("the run with correct rules");
  }

  /**
   * Goes back to a run that was left; the one that is open is kept in its place.
   *
   * @param {Run} run @param {string | null} [hash] of its entry, where back and forward have led there: then the other has one, too
   */
  backTo(run, hash = null) {
    if (!this.runs.includes(run)) return;
    const { kept } = run;
    const lab = run.lab ?? this.#made(kept);
    if (!lab) return;
    this.runs = this.runs.filter((each) => each !== run);
    this.#leave(hash === null);
    lab.setLanguage(language());
    // Made again its branches have other numbers, and so it is another run.
    this.#adopt(lab, lab.scenario() ?? run.scenario, run.lab ? run.n : undefined);
    if (run.lab && this.kept) this.kept.branches = kept.branches;
    else void this.regrow(kept);
    this.enterLink(hash ?? run.hash, hash === null && run.hash !== location.hash ? { state: null, push: true } : {});
    this.title();
  }

  /** @param {Kept} kept @returns {Lab | null} a lab of its own, where the run was left; if there is none, it is said why */
  #made({ scenario, link, plan }) {
    const sources = [link && { link }, plan && { plan, ...(scenario && { scenario }) }].filter((source) => source !== null);
    for (const [n, source] of sources.entries()) {
      const opened = this.core?.open(source);
      if (opened?.ok) return opened.value;
      if (opened && n === sources.length - 1) this.say(refusal(opened.error));
    }
    return null;
  }

  /** Makes the other branches of a run again that was opened from what was kept. @param {Kept} kept */
  async regrow(kept) {
    if (kept.branches.size < 2) return;
    await regrow(/** @type {import("./app.js").App} */ (/** @type {unknown} */ (this)), kept);
  }
}

/** @param {object} plan identifies a run regardless of user actions */
export const inputOf = (plan) => JSON.stringify({ ...plan, interventions: [] });
