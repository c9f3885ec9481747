/** A diagram's accessible twin: a list of the visible events for screen readers, positioned over the canvas. */

import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { time } from "../../base/words.ts";
import type { SpaceTimeLook as Look, SpaceTimeSource as Source } from "../../netsplit.js";

/** Maximum number of listed events. */
const TWIN_MAX = 300;
/**
 * Delay before the accessible twin follows a settled picture, and its refresh interval while the picture moves, in
 * milliseconds.
 */
const STILL_MS = 160;
const MOVING_MS = 1000;

export class Twin {
  element;
  #timer = 0;
  #drawnAt = 0;

  constructor(listeners: { onkeydown: (event: KeyboardEvent) => void; onfocus: () => void }) {
    this.element = h("ul", {
      role: "listbox",
      tabindex: 0,
      class: "twin",
      "aria-label": t(
        "Space-time diagram. Left and Right move along a lane, or along messages with Shift. Up and Down change lanes. Enter goes to the event.",
      ),
      ...listeners,
    });
  }

  /** Redraws once the picture settles, and periodically during playback. */
  soon(draw: () => void, moves: boolean) {
    if (this.#timer !== 0 && moves && performance.now() - this.#drawnAt > MOVING_MS) return;
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => {
      this.#timer = 0;
      draw();
    }, STILL_MS);
  }

  /** @param timeOf when an event happened, microseconds */
  draw(source: Source, look: Look, zoom: number, timeOf: (event: number) => number | undefined) {
    this.#drawnAt = performance.now();
    const all = source.spaceTimeTargets(look).filter(({ id }) => id.startsWith("event:"));
    const focus = look.hover ?? look.selected ?? null;
    const active = focus === null ? null : `event:${focus}`;
    const row = focus === null || all.some(({ id }) => id === active) ? null : source.spaceTimeEvent(focus, look);
    const targets = [
      ...(row ? [{ id: `event:${row.n}`, label: row.text, x: 0, y: 0, width: 24, height: 24 }] : []),
      ...all.slice(0, TWIN_MAX),
    ];
    redraw(this.element, [targets.map(({ id, label }) => [id, label]), look.selected, active], () =>
      targets.map(({ id, label }) =>
        h(
          "li",
          { role: "option", id: twinId(id), "aria-selected": String(id === `event:${look.selected}`) },
          label,
          id === active ? around(source, look, Number(id.slice(6)), timeOf) : "",
        ),
      ),
    );
    for (const [n, { x, y, width, height }] of targets.entries()) {
      const item = this.element.children[n] as HTMLElement;
      item.style.translate = `${Math.round(x * zoom)}px ${Math.round(y * zoom)}px`;
      item.style.width = `${Math.round(width * zoom)}px`;
      item.style.height = `${Math.round(height * zoom)}px`;
    }
    if (active && targets.some(({ id }) => id === active)) this.element.setAttribute("aria-activedescendant", twinId(active));
    else this.element.removeAttribute("aria-activedescendant");
  }
}

/** Extra screen reader text for an event: its time and where its messages go. */
function around(source: Source, look: Look, event: number, timeOf: (event: number) => number | undefined) {
  const row = source.spaceTimeEvent(event, look);
  if (!row) return "";
  const at = timeOf(event);
  return [
    ` ${at === undefined ? "" : time(at)}`,
    row.heard.length > 0 ? t("Receives a message.") : "",
    row.sent.length > 0 ? t("Sends {n} {n|message|messages}.", { n: row.sent.length }) : "",
  ]
    .filter((part) => part !== "")
    .join(" ");
}

const twinId = (id: string) => `st-${id.replace(/[^\w-]/g, "_")}`;
