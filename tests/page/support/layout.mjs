/**
 * Finds layout problems in the window.
 * @param [window] with `touch`, targets must be finger-sized
 * @returns one line per problem
 */
export const misplaced = (page, { touch = false } = {}) =>
  page.evaluate((touch) => {
    const name = (each) =>
      `${each.localName} "${(each.getAttribute("aria-label") ?? each.textContent ?? "").trim().slice(0, 30)}"`;
    const layer = (each) =>
      each?.closest("dialog, [popover], .cut-sheet, .branch-sheet, netsplit-panel, netsplit-failure") ?? null;
    const above = document.querySelector("dialog[open], :popover-open, netsplit-failure:not([hidden])") !== null;
    /** Whether a point is clipped by the element's scroll container. */
    const scrolledOut = (each, x, y) => {
      if (x < 0 || y < 0 || x >= innerWidth || y >= innerHeight) return true;
      for (let outer = each.parentElement; outer; outer = outer.parentElement) {
        const { left, right, top, bottom } = outer.getBoundingClientRect();
        if (getComputedStyle(outer).overflow !== "visible" && (x < left || x > right || y < top || y > bottom)) return true;
      }
      return false;
    };
    /** The topmost element at the center of `each`. */
    const seenAt = (each) => {
      const { left, top, width, height } = each.getBoundingClientRect();
      const [x, y] = [left + width / 2, top + height / 2];
      return scrolledOut(each, x, y) ? null : document.elementFromPoint(x, y);
    };
    /** Whether `seen` covers `each` within the same layer. */
    const covered = (each, seen) => seen !== null && !each.contains(seen) && !seen.contains(each) && layer(seen) === layer(each);
    /** A playground in a short window has its scrubber at the end of the page, to leave the picture more room. */
    const isReachable = (each) => {
      const before = scrollY;
      const isAtEnd = each.matches("input") && Number.parseFloat(getComputedStyle(each.closest("netsplit-time")).bottom) < 0;
      if (isAtEnd) scrollTo(0, document.documentElement.scrollHeight);
      const seen = seenAt(each);
      scrollTo(0, before);
      return each.contains(seen);
    };
    const found = [];
    if (document.documentElement.scrollWidth > innerWidth) found.push("it scrolls sideways");
    const controls = [
      ...document.querySelectorAll("button, select, summary, a[href], input:not([type=radio], [type=checkbox], [type=file])"),
    ];
    for (const each of controls.filter((each) => each.checkVisibility({ visibilityProperty: true, opacityProperty: true }))) {
      const { width, height } = each.getBoundingClientRect();
      if (width === 0) continue;
      // Links within sentences are as high as their line.
      const inText = each.matches("a") && each.closest("p, li, dd");
      // On a phone, the diagram's buttons share one row.
      const wide = each.closest(".st-bar, .st-find") ? height : width;
      if (!inText && (touch ? Math.min(wide, height) < 43.5 : height < 24 && !each.closest("label")))
        found.push(`${name(each)} is small: ${Math.round(width)} x ${Math.round(height)}`);
      if (each.matches("netsplit-actions button, [role=tab]") && each.scrollWidth > each.clientWidth)
        found.push(`${name(each)} is cut off`);
      const seen = seenAt(each);
      // Playback controls must stay reachable while a sheet is open.
      if (each.matches("netsplit-time .play, netsplit-time .scrubber input") && !above && !isReachable(each))
        found.push(`${name(each)} cannot be reached`);
      if (!covered(each, seen)) continue;
      // Content under the time bar must be reachable by scrolling.
      const before = scrollY;
      each.scrollIntoView({ block: "center" });
      const still = seenAt(each);
      if (still && covered(each, still)) found.push(`${name(each)} lies under ${name(still)}`);
      scrollTo(0, before);
    }
    return found;
  }, touch);
