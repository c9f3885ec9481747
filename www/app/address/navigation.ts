/** Opens the run that the URL names, and follows links and the browser's history. */

import { type Module, moduleOf } from "../../base/download/modules.ts";
import { t } from "../../base/language.ts";
import type { Settings } from "../../base/preferences.ts";
import { pushEntry, replaceEntry, visitHash } from "../../base/session-history.ts";
import { tracked } from "../../base/settled.ts";
import { refusal } from "../../base/words.ts";
import type { Frames } from "../frames.ts";
import { adoptTrack, OWN_TRACK, planOfOwnLesson } from "../progress/own-track.ts";
import { trackOfLink } from "../progress/own-track-link.ts";
import { followTrack } from "../progress/path.ts";
import { isFinished } from "../progress/progress.ts";
import { currentBranchOf } from "../run/branches.ts";
import type { Captions } from "../run/caption.ts";
import type { Look } from "../run/look.ts";
import type { OpenRun } from "../run/run.ts";
import type { Runs } from "../run/runs.ts";
import type { Time } from "../run/time.ts";
import type { Wasm } from "../wasm/wasm.ts";
import {
  BETWEEN,
  CATALOGUE,
  FIRST_LESSON,
  formatAddress,
  HOME,
  isCatalogue,
  isLink,
  isOverlay,
  isTrackLink,
  type LookQuery,
  OWN_LESSON,
  type Problem,
  parseAddress,
} from "./address.ts";
import type { AddressBar } from "./address-bar.ts";
import { closeMenus, followBackButton } from "./back-button.ts";
import { packedOf } from "./link.ts";
import { type Left, leftAt, leftAtEntry } from "./reload.ts";

/** Restores what a URL needs besides its run. */
type Restore = {
  /** Restarts the wasm after a trap, then opens the URL. */
  lab(): Promise<unknown>;
  /** The recording from before a reload. Returns whether it is open. */
  recording(left: Left): Promise<boolean>;
  /** The branches from before a reload. */
  branches(left: Left): Promise<unknown>;
  /** The stop of a walkthrough at which the reader left it. */
  stop(stop: number): void;
  /** The famous failure that the URL names, in the playground that has just opened. */
  famousFailure(id: string): Promise<Problem[]>;
};

/** What `AddressBar` notes in a history entry. */
type EntryState = { since?: number; run?: number; stop?: number };

export class Navigation {
  /** Shows the second branch of an address beside the first. The entry point provides it. */
  openComparison: ((link: string, fromSecond: boolean) => Promise<unknown>) | null = null;
  /** Whether a bare system id opens with a few requests. An embed opens the empty cluster, to which its page may send requests. */
  addsScriptedRequests = true;

  constructor(
    private readonly settings: Settings,
    private readonly frames: Frames,
    private readonly run: OpenRun,
    private readonly caption: Captions,
    private readonly time: Time,
    private readonly look: Look,
    private readonly address: AddressBar,
    private readonly wasm: Wasm,
    private readonly runs: Runs,
    private readonly restore: Restore,
  ) {
    followBackButton();
    this.#closeMenusWithRun();
    // `hashchange` would miss entries whose queries differ.
    addEventListener("popstate", ({ state }) => void tracked(this.#follow(state)));
    // A link to another run must not reload the page, even if the query has changed.
    document.addEventListener("click", (event) => this.#followLink(event));
  }

  /** A menu's items belong to the run in which it was opened. */
  #closeMenusWithRun() {
    let shown: number | null = null;
    this.frames.on(["open"], () => {
      if (shown !== null && shown !== this.run.n) closeMenus();
      if (this.run.lab) shown = this.run.n;
    });
  }

  /** Opens the URL's run, unless `openFirst` opens another, and applies the URL's view settings. */
  async begin(openFirst?: () => Promise<unknown>) {
    const { look, problems } = this.address.readLook();
    if (look.theme) this.settings.override("theme", look.theme);
    if (look.present) this.settings.override("present", true);
    if (look.level) this.look.level = look.level;
    if (look.filter) this.look.filter = look.filter;
    const opened = this.runs.nextOpen();
    if (openFirst) await openFirst();
    if (!openFirst || !this.run.lab) await this.openAddress();
    // The user may have navigated meanwhile. The view settings then apply to the run that opens there.
    await opened;
    // Do not move the focus on page load.
    if (look.tab === "code") this.look.openCode("code");
    else if (look.tab) this.look.openPanel(look.tab, false);
    await this.#lookAt(look, problems);
    this.address.lookRead = true;
    this.frames.changed("look");
  }

  /**
   * Follows a new history entry or hash. The view settings in the query apply only if this page wrote them for this run,
   * because editing just the hash leaves those of the previous run in place.
   */
  async #follow(state: EntryState | null) {
    const { look } = this.address.readLook();
    const { hash } = location;
    const address = this.address.opened;
    if (isOverlay(hash) || hash === address) return;
    this.wasm.stopWaiting();
    // If the entry belongs to the open run or a saved one, reuse that run to keep later actions.
    const n = this.run.lab && state?.since === performance.timeOrigin ? state.run : null;
    const kept = this.runs.saved.find((run) => run.n === n);
    if (kept || n === this.run.n) this.address.opened = hash;
    if (n === this.run.n) return void (this.address.hash = hash);
    // After a reload, the runs of earlier entries are only in the tab's storage.
    const stored = kept ? null : leftAtEntry(state);
    if (stored) replaceEntry(state, stored.address);
    await (kept ? this.runs.backTo(kept, hash) : this.openAddress(stored));
    if (!this.address.addressed || (!stored && hash !== location.hash)) return;
    if (state?.stop !== undefined) this.restore.stop(state.stop);
    if (state?.since) await this.#lookAt(look);
  }

  /** Applies the view settings that depend on the run. */
  async #lookAt(look: LookQuery, problems: Problem[] = []) {
    this.look.hideAnswers(look.answers ? look.answers === "0" : Boolean(this.run.scenario?.hides_answers));
    const known = this.run.views.find((each) => each === look.view);
    await Promise.all([this.address.report(problems, look), known && this.look.setView(known)]);
  }

  #followLink(event: MouseEvent) {
    const anchor = event.target instanceof Element ? event.target.closest("a") : null;
    if (
      !anchor ||
      event.defaultPrevented ||
      event.button !== 0 ||
      event.ctrlKey ||
      event.metaKey ||
      event.shiftKey ||
      event.altKey
    )
      return;
    if (anchor.target || anchor.hasAttribute("download") || anchor.origin !== location.origin) return;
    if (anchor.pathname !== location.pathname || anchor.hash.length < 2 || isCatalogue(anchor.hash)) return;
    event.preventDefault();
    this.#go(anchor.hash);
  }

  #go(hash: string) {
    if (hash !== location.hash) visitHash(hash);
    else if (!isOverlay(hash)) void tracked(this.openAddress());
  }

  /** Opens a scenario and updates the URL. */
  visit(scenario: string, seed: string | null = null) {
    this.#go(formatAddress(scenario, seed));
  }

  /** An overlay has its own URL, which does not replace the run's. */
  readAddress() {
    if (!isOverlay(location.hash)) this.address.opened = location.hash;
  }

  /** @param ofEntry the state in which the run of this history entry was left */
  async openAddress(ofEntry: Left | null = null): Promise<void> {
    if (this.run.failure) return void (this.run.failure.loading || this.restore.lab());
    this.readAddress();
    // The URL is read again once the wasm has loaded.
    if (!this.wasm.instance) return;
    const hash = this.address.opened;
    const module = await moduleOf(hash);
    if (hash !== this.address.opened) return;
    if (!this.wasm.instanceFor(module) && !(await this.wasm.loadFor(module))) return this.#forget(hash);
    if (hash !== this.address.opened || this.run.failure) return;
    this.address.problems = [];
    const stored = leftAt(hash, ofEntry);
    if (stored?.recording && (await this.restore.recording(stored))) return;
    const left = stored?.recording ? null : stored;
    if (left?.overdue && replaceEntry(history.state, left.overdue)) return this.openAddress({ ...left, overdue: null });
    if (isLink(hash)) return this.#openLink(hash, module, left);
    if (isTrackLink(hash)) return this.#openTrack(hash);
    const address = parseAddress(hash);
    const scenario = address.scenario ?? (address.seed === null ? HOME : FIRST_LESSON);
    if (scenario.startsWith(OWN_LESSON)) return this.#openOwnLesson(hash, scenario);
    const isSystem = this.wasm.catalogue.some(({ system }) => system === scenario);
    const named = isSystem ? { system: scenario, free_play: this.addsScriptedRequests } : { scenario };
    const source = { ...named, ...(address.seed === null ? {} : { seed: address.seed }) };
    const cursor = left && address.show === null ? { event: left.event, at_us: left.at_us } : null;
    if (!(await this.runs.open(source, { ...cursor, instance: this.wasm.instanceFor(module) }))) await this.#openHome();
    else if (address.show !== null) address.problems.push(...(await this.restore.famousFailure(address.show)));
    else if (left?.playing && !this.run.awaitsRun) this.time.play();
    void this.address.report(address.problems);
  }

  /**
   * Opens a hash without adding a history entry.
   * @returns false on failure, which is shown in the caption and leaves the lab unchanged
   */
  async replace(hash: string): Promise<boolean> {
    const run = this.run.n;
    const address = this.address.opened;
    const before = location.hash;
    replaceEntry(history.state, hash);
    const asked = location.hash;
    await this.openAddress();
    // Do not override a newer navigation.
    if (location.hash !== asked) return false;
    if (this.run.n !== run) return true;
    replaceEntry(history.state, before || location.pathname + location.search);
    this.address.opened = address;
    return false;
  }

  /** If no run is open, opens the default scenario and reports the invalid URL. */
  async #openHome() {
    if (this.run.lab !== null || this.run.failure) return;
    const { text } = this.caption.current;
    const module = await moduleOf("");
    if (!(await this.wasm.loadFor(module)) || this.run.lab !== null) return;
    await this.runs.open({ scenario: HOME }, { instance: this.wasm.instanceFor(module) });
    void this.address.report([{ name: "", value: text }]);
  }

  /**
   * Opens a link's run at its cursor. An invalid link leaves the lab unchanged.
   * @param left state saved before a reload
   */
  async #openLink(hash: string, module: Module, left: Left | null) {
    const [first = "", second, fromSecond] = hash.split(BETWEEN);
    const wanted = () => hash === this.address.opened && !this.run.failure;
    const packed = await packedOf(first);
    if (!wanted()) return;
    if (!packed.ok) this.caption.say(refusal(packed.error));
    if (!packed.ok || !(await this.#openPacked(packed.value, module, wanted))) {
      if (!wanted()) return;
      await this.#openHome();
      this.#forget(hash);
      return void (packed.scenario && this.address.report([{ name: "scenario", value: packed.scenario }]));
    }
    await this.run.onceRunning(async () => {
      const run = this.run.n;
      if (left) this.run.hasSharedActions = left.hasSharedActions;
      this.run.awaitsBranches = left !== null && left.branches.length > 1;
      await this.arrive();
      if (second && wanted()) await this.openComparison?.(`#${second}`, fromSecond !== undefined);
      // The URL has been rewritten by now.
      if (left && run === this.run.n) await this.restore.branches(left);
    });
  }

  /** If a small module refuses a link, the full one opens it or gives the reason. */
  async #openPacked(link: Uint8Array, module: Module, wanted: () => boolean) {
    if (await this.runs.open({ link }, { play: false, instance: this.wasm.instanceFor(module) })) return true;
    if (this.wasm.tools || !(await this.wasm.loadTools()) || !wanted()) return false;
    return this.runs.open({ link }, { play: false });
  }

  /** Opens a lecturer's track at its first unfinished item, below the catalog that lists the track. */
  async #openTrack(hash: string) {
    const read = await trackOfLink(hash);
    if (hash !== this.address.opened || this.run.failure) return;
    if (!read.ok) return this.#refuse(hash, read.message);
    const ids = adoptTrack(this.wasm, read.track);
    followTrack(OWN_TRACK);
    const first = formatAddress(ids.find((id) => !isFinished(id)) ?? ids[0] ?? FIRST_LESSON, null);
    replaceEntry(null, first);
    await this.openAddress();
    // The header opens the catalog when it draws the run.
    pushEntry({ over: first }, CATALOGUE);
  }

  async #openOwnLesson(hash: string, id: string) {
    const plan = planOfOwnLesson(this.wasm, id);
    if (plan) await this.runs.openWithoutAddress({ plan });
    else await this.#refuse(hash, t("This lesson belongs to a track that is not open here. Open the track's link first."));
  }

  /** Says why a URL cannot be opened, and keeps the open run. */
  async #refuse(hash: string, message: string) {
    this.caption.say(message);
    await this.#openHome();
    this.#forget(hash);
  }

  /** Replaces an invalid URL with the open run's, so that a reload restores the run. */
  #forget(hash: string) {
    if (!this.run.lab || this.run.failure || hash !== this.address.opened || hash !== location.hash) return;
    this.address.enterLink(this.address.hash === hash ? formatAddress(HOME, null) : this.address.hash);
  }

  /** Waits for the run to reach the link's cursor, and warns if it differs from the shared run. */
  async arrive() {
    const { lab } = this.run;
    if (!lab) return;
    // Keep a message shown on opening, such as which run was saved.
    const said = this.caption.current.text !== "" && !this.caption.current.event;
    await lab.arrive();
    if (lab !== this.run.lab) return;
    this.run.provenance = lab.provenance();
    if (!said) this.caption.tell("linked-moment");
    this.run.moved();
    this.frames.changed("branches", "look");
    const told = this.run.provenance?.text ?? this.run.provenance?.keeps;
    if (told) this.caption.say(told);
    // The link of a failed test names its branch after the failure (src/app/lab/testing/report.rs).
    const name = currentBranchOf(lab)?.name ?? "";
    // The page tells of a failed check itself. The name decides, because a run that waits for its file has no verdicts yet.
    if (/^Test failed: (?!The check `\S+` failed|The invariant ".*" is false)/.test(name))
      this.address.report([{ name: "", value: name.replace(/`([^`]*)`/g, "“$1”") }]);
  }
}
