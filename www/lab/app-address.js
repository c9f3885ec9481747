// @ts-check
/** Reads and writes the part of the URL that names the open run and its view. */
import { formatLook, parseLook } from "./address.js";
import { Looking } from "./app-looking.js";
import { showNotice } from "./notice.js";

export class Addressed extends Looking {
  /** Which of the runs that were opened is open: tells one from another with the same names. */
  run = 0;
  /** The address that was opened last: what lies over the page has one of its own. @type {string} */
  address = "";
  /** The address of the open run, which goes with it when it is left. */
  hash = "";
  /** What could not be used of it. @type {import("./address.js").Problem[]} */
  problems = [];
  /** Query parameters that other modules read: `second-view.js`, an embed. */
  readElsewhere = ["beside"];
  /** Whether what the query says of the look has been read: it is written from then on. */
  lookRead = false;

  /** Whether the address is that of the open run. */
  get addressed() {
    return this.hash === this.address && this.address === location.hash;
  }

  /**
   * Applies the URL's selection, and reports its invalid parts until the user acts.
   *
   * @param {import("./address.js").Problem[]} problems @param {import("./address.js").Look} [look] may ask for what the run does not have
   */
  report(problems, look) {
    this.problems.push(...problems);
    if (this.problems.length === 0 && !look?.view && !look?.select) return;
    showNotice(/** @type {import("./app.js").App} */ (/** @type {unknown} */ (this)), look);
  }

  /** How the address wants a run to be looked at; what once stood in the query, and no server need see, goes where it belongs. */
  readLook() {
    const read = parseLook(location.search, this.readElsewhere);
    const { compare } = read.look;
    if (compare) history.replaceState(history.state, "", `${location.pathname}${formatLook(location.search, { compare: null })}#${compare}`);
    return read;
  }

  /** Enters in the address how the run is looked at, as far as that is not what it would be by itself. */
  writeLook() {
    if (!this.lookRead) return;
    const { theme, present } = this.settings.values;
    const search = formatLook(location.search, {
      view: this.view === this.scenario?.view ? null : this.view,
      tab: this.tab,
      level: this.level === "story" ? null : this.level,
      theme: theme === "system" ? null : theme,
      filter: this.filter || null,
      select: this.selection,
      present: present ? "1" : null,
    });
    // Records which run these view settings belong to.
    const mark = this.addressed ? { run: this.run, since: performance.timeOrigin } : {};
    const state = { ...history.state, ...mark };
    if (search === location.search && state.run === history.state?.run && state.since === history.state?.since) return;
    history.replaceState(state, "", `${location.pathname}${search}${location.hash}`);
  }

  /**
   * The link of the open run takes the place of its address.
   *
   * @param {string} hash
   * @param {{ state?: unknown, push?: boolean }} [entry] push: in an entry of its own
   */
  enterLink(hash, { state = history.state, push = false } = {}) {
    const address = location.pathname + location.search + hash;
    try {
      if (push) history.pushState(state, "", address);
      else history.replaceState(state, "", address);
      this.hash = this.address = hash;
    } catch {
      // A browser that takes no more of them for now: the next one will do.
    }
  }
}
