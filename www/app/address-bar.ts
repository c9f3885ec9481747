/** Reads and writes the part of the URL that names the open run and its view. */

import { formatLook, type LookQuery, type Problem, parseLook } from "./address.ts";
import type { Look } from "./look.ts";
import type { Settings } from "./preferences.ts";
import type { OpenRun } from "./run.ts";

export class AddressBar {
  /** The address that was opened last: what lies over the page has one of its own. */
  opened: string = "";
  /** The address of the open run, which goes with it when it is left. */
  hash = "";
  /** What could not be used of it. */
  problems: Problem[] = [];
  /** Query parameters that other modules read: `stage/second-view.ts`, an embed. */
  readElsewhere = ["beside"];
  /** Whether what the query says of the look has been read: it is written from then on. */
  lookRead = false;
  /** Whether back and forward are minded by the comparison itself: from the first one on. */
  followsComparison = false;

  constructor(
    private readonly settings: Settings,
    private readonly run: OpenRun,
    private readonly look: Look,
    private readonly showNotice: (look?: LookQuery) => void,
  ) {}

  /** Whether the address is that of the open run. */
  get addressed() {
    return this.hash === this.opened && this.opened === location.hash;
  }

  /**
   * Applies the URL's selection, and reports its invalid parts until the user acts.
   * @param look may ask for what the run does not have
   */
  report(problems: Problem[], look?: LookQuery) {
    this.problems.push(...problems);
    if (this.problems.length === 0 && !look?.view && !look?.select) return;
    this.showNotice(look);
  }

  /** How the address wants a run to be looked at; what once stood in the query, and no server need see, goes where it belongs. */
  readLook() {
    const read = parseLook(location.search, this.readElsewhere);
    const { compare } = read.look;
    if (compare)
      history.replaceState(history.state, "", `${location.pathname}${formatLook(location.search, { compare: null })}#${compare}`);
    return read;
  }

  /** Enters in the address how the run is looked at, as far as that is not what it would be by itself. */
  writeLook() {
    if (!this.lookRead) return;
    const { theme, present } = this.settings.values;
    const search = formatLook(location.search, {
      view: this.look.view === this.run.scenario?.view ? null : this.look.view,
      tab: this.look.tab,
      level: this.look.level === "story" ? null : this.look.level,
      theme: theme === "system" ? null : theme,
      filter: this.look.filter || null,
      select: this.look.selection,
      present: present ? "1" : null,
    });
    // Records which run these view settings belong to.
    const mark = this.addressed ? { run: this.run.n, since: performance.timeOrigin } : {};
    const state = { ...history.state, ...mark };
    if (search === location.search && state.run === history.state?.run && state.since === history.state?.since) return;
    history.replaceState(state, "", `${location.pathname}${search}${location.hash}`);
  }

  /**
   * The link of the open run takes the place of its address.
   * @param entry push: in an entry of its own
   */
  enterLink(hash: string, { state = history.state, push = false }: { state?: unknown; push?: boolean } = {}) {
    const address = location.pathname + location.search + hash;
    try {
      if (push) history.pushState(state, "", address);
      else history.replaceState(state, "", address);
      this.hash = this.opened = hash;
    } catch {
      // A browser that takes no more of them for now: the next one will do.
    }
  }
}
