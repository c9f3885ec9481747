// @ts-check
/**
 * Owns the Lab: opens it, advances it once per animation frame, and makes every call that changes it. This file opens runs from
 * URLs and handles failures. The other concerns are layers, each built on the previous ones: `app-frames.js` (change
 * notifications), `app-telling.js` (caption), `app-time.js` (playing and seeking), `app-acting.js` (user actions),
 * `app-looking.js` (view and selection), `app-address.js` (URL), `app-loading.js` (wasm), `app-runs.js` (open and saved runs).
 *
 * Page elements read the Lab when notified of a change, and send their commands here. There is one cursor and one selection.
 * An idle page requests no frames.
 *
 * The run's scenario, seed, link and event are also kept here, outside the wasm, so that they survive a trap.
 *
 * @typedef {import("../netsplit.js").Lab} Lab
 * @typedef {import("../netsplit.js").EventRow} EventRow
 * @typedef {import("../netsplit.js").VerdictRow} VerdictRow
 * @typedef {import("../netsplit.js").ScenarioCard} ScenarioCard
 * @typedef {import("../netsplit.js").ScenarioText} ScenarioText
 * @typedef {import("../netsplit.js").SystemText} SystemText
 * @typedef {import("../netsplit.js").Action} Action
 * @typedef {import("../netsplit.js").ViewName} ViewName
 * @typedef {import("../netsplit.js").Provenance} Provenance
 *
 * @typedef {"open" | "moment" | "branches" | "caption" | "look" | "panel" | "mode" | "settings" | "failed"} Change
 *   open: another run; moment: the run or the cursor moved; look: view, selection or hover
 * @typedef {"inspect" | "events" | "properties" | "faults" | "rules" | "settings"} Tab
 * @typedef {"islands" | "isolate" | "bridge" | "ring" | "one-way"} CutKind
 * @typedef {{ kind: CutKind, sides: Map<number, number> }} CutMode   sides: side of each node; 2 is the bridge
 * @typedef {{ text: string, event: EventRow | null, verdict: VerdictRow | null }} Caption
 * @typedef {{ scenario: string, seed: string, link: Uint8Array | null, plan: object | null, event: number, branch: number, branches: Map<number, KeptBranch> }} Kept   scenario: empty if none tells it; plan: beside the link; branches: by number, each as it was left
 * @typedef {{ name: string, link: Uint8Array | null }} KeptBranch
 * @typedef {{ error: unknown, kept: Kept | null, loading: boolean, where?: Again, runs?: number, traces?: number }} Failure   where: what could not be loaded was to open; runs, traces: how many others there were
 * @typedef {"just-before" | "start" | "address"} Again   after a trap: just before the event at which the run stopped, or from the scenario's opening, or what the address names by now
 * @typedef {{ n: number, file: import("../netsplit.js").TraceFile, source: Blob, name: string, execution: number, event: number | null, beside?: { trace: OpenTrace, execution: number } | null, side?: number }} OpenTrace   a file of another program, as it is read and as it was; n: which one it was, as several may have one name; beside: what the execution is compared with; event: the selected one, of that if side is 1
 * @typedef {{ n: number, lab: Lab | null, kept: Kept, scenario: ScenarioText, hash: string, name: string, input: string }} Run   a run that was left and is kept, as a lab or as what makes one again; n: what it counted as; input: all of its plan but the interventions
 */
import { BETWEEN, formatAddress, HOME, isCatalogue, isLink, parseAddress } from "./address.js";
import { Runs } from "./app-runs.js";
import { changeLanguage } from "./change-language.js";
import { resumeComparison } from "./compare.js";
import { packedOf } from "./link.js";
import { leftAt, regrowLeft } from "./reload.js";
import { refusal } from "./words.js";

export class App extends Runs {
  /** Whether back and forward are minded by the comparison itself: from the first one on. */
  followsComparison = false;

  constructor() {
    super();
    this.settings.addEventListener("change", () => {
      this.lab?.pauseOn("violation", this.settings.values.stopAtViolation);
      this.changed("settings");
    });
    // Of every change of entries; `hashchange` comes only where the query is the same in both.
    addEventListener("popstate", ({ state }) => void this.#follow(state));
    // A link to another run is no reason to load the page again, whatever stands in the query by now.
    document.addEventListener("click", (event) => this.#followLink(event));
    document.addEventListener("visibilitychange", () => {
      if (document.hidden && this.playing) this.pause();
    });
  }

  /** Loads the wasm and opens what the address names. */
  async start() {
    this.#readAddress();
    try {
      await this.load();
    } catch (error) {
      this.fail(error);
      return;
    }
    await this.#begin();
  }

  /** Opens what the address names, as it says. */
  async #begin() {
    const { look, problems } = this.readLook();
    if (look.theme) this.settings.override("theme", look.theme);
    if (look.present) this.settings.override("present", true);
    if (look.level) this.level = look.level;
    if (look.filter) this.filter = look.filter;
    const opened = new Promise((opened) => (this.isOpen = opened));
    await this.#openAddress();
    // The user may have navigated meanwhile. The view settings then apply to the run that opens there.
    await opened;
    // Nobody has asked for the focus.
    if (look.tab) this.openPanel(look.tab, false);
    await this.#lookAt(look, problems);
    this.lookRead = true;
    this.changed("look");
  }

  /** Switches the language. Elements that show text must be rebuilt. @param {import("./language.js").Lang} code */
  async speak(code) {
    await changeLanguage(this, code);
  }

  /**
   * Follows a new history entry or hash. The view settings in the query apply only if this page wrote them for this run,
   * because editing just the hash leaves those of the previous run in place.
   *
   * @param {{ since?: number, run?: number } | null} state
   */
  async #follow(state) {
    const { look } = this.readLook();
    const { hash } = location;
    const { address } = this;
    if (isCatalogue(hash) || hash === address) return;
    // Another entry of the run that is open, or of one that is kept: what was done in it since stays.
    const n = this.lab && state?.since === performance.timeOrigin ? state.run : null;
    const kept = this.runs.find((run) => run.n === n);
    if (kept || n === this.run) this.address = hash;
    if (n === this.run) return void (this.hash = hash);
    await (kept ? this.backTo(kept, hash) : this.#openAddress());
    if (state?.since && this.addressed && hash === location.hash) await this.#lookAt(look);
  }

  /** What of a look belongs to the run. @param {import("./address.js").Look} look @param {import("./address.js").Problem[]} [problems] */
  async #lookAt(look, problems = []) {
    const known = this.system?.views.find((each) => each === look.view);
    await Promise.all([this.report(problems, look), known && this.setView(known)]);
  }

  /** @override @param {Set<Change>} changes */
  drawing(changes) {
    if (this.lab && !this.failure && !this.busy) this.opened();
    if (["open", "look", "panel", "settings"].some((change) => changes.has(/** @type {Change} */ (change)))) this.writeLook();
  }

  /** @param {MouseEvent} event */
  #followLink(event) {
    const anchor = event.target instanceof Element ? event.target.closest("a") : null;
    if (!anchor || event.defaultPrevented || event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    if (anchor.target || anchor.hasAttribute("download") || anchor.origin !== location.origin) return;
    if (anchor.pathname !== location.pathname || anchor.hash.length < 2 || isCatalogue(anchor.hash)) return;
    event.preventDefault();
    this.#go(anchor.hash);
  }

  /** @param {string} hash */
  #go(hash) {
    if (hash === location.hash) void this.#openAddress();
    else location.hash = hash;
  }

  /**
   * Opens a scenario and enters it in the address.
   *
   * @param {string} scenario @param {string | null} [seed]
   */
  visit(scenario, seed = null) {
    this.#go(formatAddress(scenario, seed));
  }

  /** What lies over the page has an address of its own, and leaves that of the run. */
  #readAddress() {
    if (!isCatalogue(location.hash)) this.address = location.hash;
  }

  async #openAddress() {
    if (this.failure) return void (this.failure.loading || this.again("address"));
    this.#readAddress();
    // Once the lab is there it opens what the address names then.
    if (!this.core) return;
    this.problems = [];
    const hash = this.address;
    const left = leftAt(hash);
    if (isLink(hash)) return this.#openLink(hash, left);
    const address = parseAddress(hash);
    const scenario = address.scenario ?? HOME;
    const source = { scenario, ...(address.seed === null ? {} : { seed: address.seed }) };
    if (!(await this.openRun(source, left ? { event: left.event } : {}))) await this.#openHome();
    else if (left?.playing) this.play();
    void this.report(address.problems);
  }

  /**
   * Opens what an address names without a new entry in the history.
   *
   * @param {string} hash
   * @returns {Promise<boolean>} whether it is open; if not, the caption says why, and the lab is as it was
   */
  async replace(hash) {
    const { run, address } = this;
    const before = location.hash;
    history.replaceState(history.state, "", hash);
    const asked = location.hash;
    await this.#openAddress();
    // Do not override a newer navigation.
    if (location.hash !== asked) return false;
    if (this.run !== run) return true;
    history.replaceState(history.state, "", before || location.pathname + location.search);
    this.address = address;
    return false;
  }

  /** What is wrong with the address is said; if nothing is open, something opens all the same. */
  async #openHome() {
    if (this.lab !== null || this.failure) return;
    const { text } = this.caption;
    await this.openRun({ scenario: HOME });
    void this.report([{ name: "", value: text }]);
  }

  /**
   * Opens the run that a link carries, where it points; a bad link leaves the lab as it is.
   *
   * @param {string} hash @param {import("./reload.js").Left | null} left what the page had beside it before it was reloaded
   */
  async #openLink(hash, left) {
    const [first = "", second, fromSecond] = hash.split(BETWEEN);
    const wanted = () => hash === this.address && !this.failure;
    const packed = await packedOf(first);
    if (!wanted()) return;
    if (!packed.ok) this.say(refusal(packed.error));
    if (!packed.ok || !(await this.openRun({ link: packed.value }, { play: false }))) {
      await this.#openHome();
      this.#forget(hash);
      return void (packed.scenario && this.report([{ name: "scenario", value: packed.scenario }]));
    }
    const { run } = this;
    await this.#arrive();
    if (second && wanted()) await resumeComparison(this, `#${second}`, fromSecond !== undefined);
    // The address has been written anew by now.
    if (left && run === this.run) await regrowLeft(this, left);
  }

  /** An address that opens nothing gives way to that of the open run: a reload finds the run again. @param {string} hash */
  #forget(hash) {
    if (!this.lab || this.failure || hash !== this.address || hash !== location.hash) return;
    this.enterLink(this.hash === hash ? formatAddress(HOME, null) : this.hash);
  }

  /** Waits until the run has got to its link's cursor, and says if it is not the one that was sent. */
  async #arrive() {
    const { lab } = this;
    if (!lab) return;
    // What was said on opening is no event: which run is kept. It stays.
    const said = this.caption.text !== "" && !this.caption.event;
    await lab.arrive();
    if (lab !== this.lab) return;
    this.provenance = lab.provenance();
    if (!said) this.tellLatest("everything");
    this.moved();
    this.changed("branches", "look");
    const told = this.provenance?.text ?? this.provenance?.keeps;
    if (told) this.say(told);
  }

  /** @param {unknown} error @param {import("../netsplit.js").PanicReport | null} [report] the lab's last words */
  fail(error, report = null) {
    const { failure } = this;
    if (failure) return;
    if (this.kept && report && report.seed === this.kept.seed) this.kept.event = report.event;
    const { runs, traces } = this;
    this.failure = { error, kept: this.kept, loading: this.core === null, runs: runs.length, traces: traces.length };
    this.lab = this.trace = null;
    // Their labs are lost with the instance, what makes them again is not.
    this.runs = runs.filter(({ kept }) => kept.link ?? kept.plan);
    for (const run of runs) run.lab = null;
    this.traces = [];
    this.hovered = this.cut = null;
    document.documentElement.dataset.lab = "failed";
    this.changed("failed");
  }

  /**
   * After a trap: a fresh instance of the wasm with the same run.
   *
   * @param {Again} where
   */
  async again(where) {
    const kept = this.failure?.kept ?? null;
    try {
      await this.load();
    } catch (error) {
      this.failure = { error, kept, loading: true, where };
      this.changed("failed");
      return;
    }
    this.failure = null;
    this.changed("failed");
    // The first load may have failed: then the address has not been read yet.
    if (!kept || where === "address") return this.lookRead ? this.#openAddress() : this.#begin();
    const { scenario, link, plan } = kept;
    const source = link ? { link } : plan && { plan, ...(scenario && { scenario }) };
    if (source && (where === "just-before" || !scenario)) {
      const at = { event: where === "start" ? 0 : Math.max(0, kept.event - 1) };
      // What a link does not open, its plan does.
      const opened = (await this.openRun(source, at)) || (link && plan && (await this.openRun({ plan }, at)));
      if (opened) await this.regrow(kept);
    } else if (this.hasNoAddress && plan) {
      // With its broken rules, which no address names.
      await this.openWithoutAddress({ plan: { ...plan, interventions: [] }, scenario });
    } else {
      await this.openRun({ scenario, seed: kept.seed });
    }
  }
}
