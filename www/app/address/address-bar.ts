/** Reads and writes the part of the URL that names the open run and its view. */

import { language } from "../../base/language.ts";
import type { Settings } from "../../base/preferences.ts";
import { isEmbed, keepTrying, pushEntry, replaceEntry, updateQuery } from "../../base/session-history.ts";
import type { Lang } from "../../netsplit.js";
import { isLinkable, type Look } from "../run/look.ts";
import type { OpenRun } from "../run/run.ts";
import { formatLook, type LookQuery, type Problem, parseLook } from "./address.ts";
import { textNow } from "./link.ts";

export const asksToHideAnswers = () => parseLook(location.search).look.answers === "0";

/** Whether the prerendered opening fits the address. Its texts are in English. */
export const showsOpening = () => location.hash === "" && !asksToHideAnswers() && language() === "en";

export class AddressBar {
  /** The last address opened. Overlays such as the catalog have their own address. */
  opened: string = "";
  /** The open run's hash, saved with the run when the user leaves it. */
  hash = "";
  /** The open run's link, while the browser refuses it as the address. */
  overdue: string | null = null;
  /** The invalid parts of the URL. */
  problems: Problem[] = [];
  /** Query parameters that other modules read: `views/stage/second-view.ts`, an embed. */
  readElsewhere = ["beside"];
  /** Whether the query's view settings have been read. They are not written before that. */
  lookRead = false;
  /** Whether the comparison module handles Back and Forward. True after the first comparison. */
  followsComparison = false;

  constructor(
    private readonly settings: Settings,
    private readonly run: OpenRun,
    private readonly look: Look,
    private readonly showNotice: (look?: LookQuery) => void,
  ) {}

  /** Whether the URL points to the open run. */
  get addressed() {
    return this.hash === this.opened && this.opened === location.hash;
  }

  /**
   * Applies the URL's selection, and reports its invalid parts until the user acts.
   * @param look may ask for what the run does not have
   */
  report(problems: Problem[], look?: LookQuery) {
    this.problems.push(...problems);
    if (this.problems.length === 0 && !look?.view && !look?.select && !look?.answers && !look?.model) return;
    this.showNotice(look);
  }

  /** Reads the view settings from the URL, and moves a legacy `compare` parameter to the hash, which servers do not see. */
  readLook() {
    const read = parseLook(location.search, this.readElsewhere);
    const { compare } = read.look;
    if (compare) replaceEntry(history.state, `${location.pathname}${formatLook(location.search, { compare: null })}#${compare}`);
    return read;
  }

  /** The URL's query with the non-default view settings. The address itself may lag behind. */
  get query() {
    const { theme, present } = this.settings.values;
    const shown = this.run.scenario?.hides_answers ? "1" : null;
    return formatLook(location.search, {
      view: this.look.view === this.run.scenario?.view ? null : this.look.view,
      tab: this.look.isPanelUnasked ? null : this.look.tab,
      level: this.look.level === "story" ? null : this.look.level,
      theme: theme === "system" ? null : theme,
      filter: this.look.filter || null,
      select: isLinkable(this.look.selection ?? "") ? this.look.selection : null,
      answers: this.look.hidesAnswers ? "0" : shown,
      model: this.look.model,
      present: present ? "1" : null,
    });
  }

  writeLook() {
    if (this.lookRead) keepTrying("look", () => this.#enterLook());
  }

  #enterLook() {
    const search = this.query;
    // Records which run these view settings belong to.
    const mark = this.addressed ? { run: this.run.n, since: performance.timeOrigin } : {};
    const state = { ...history.state, ...mark };
    if (search === location.search && state.run === history.state?.run && state.since === history.state?.since) return true;
    return replaceEntry(state, `${location.pathname}${search}${location.hash}`);
  }

  /** Keeps the language in the URL: `?lang=de`. */
  writeLanguage(code: Lang) {
    updateQuery("lang", () => formatLook(location.search, { lang: code }));
  }

  /** Gives the run that has just opened a new history entry. If it came from a walkthrough, Back returns to that stop. */
  pushRun() {
    const link = this.run.kept?.link;
    if (!link || !this.addressed || isEmbed()) return;
    replaceEntry({ ...history.state, stop: this.run.playground?.from_stop ?? undefined }, location.href);
    this.enterLink(textNow(link), { state: null, push: true });
  }

  /** Sets the URL to the open run's link. `push` creates a new history entry. */
  enterLink(hash: string, { state, push = false }: { state?: object | null; push?: boolean } = {}) {
    const { n } = this.run;
    const before = location.hash;
    this.overdue = hash;
    keepTrying(push ? "new link" : "link", () => {
      const isWanted = n === this.run.n && (location.hash === before || this.addressed);
      if (isWanted) {
        const enter = push ? pushEntry : replaceEntry;
        if (!enter(state === undefined ? history.state : state, location.pathname + location.search + hash)) return false;
        this.hash = this.opened = hash;
      }
      if (this.overdue === hash) this.overdue = null;
      return true;
    });
  }
}
