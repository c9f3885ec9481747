/**
 * The editor for search patterns: a grid of lanes and time steps. Pressing a cell adds an event. Choosing two events in a row
 * toggles a message between them.
 */

import { openDialog } from "../../app/elements/dialog.ts";
import { h, redraw, s } from "../../base/dom.ts";
import { t } from "../../base/language.ts";

type Place = { lane: number; column: number };

const LANES = 4;
const COLUMNS = 6;
const CELL = 48;

const presets: () => [string, Place[], [number, number][]][] = () => [
  [
    t("Request and reply"),
    [at(0, 0), at(1, 1), at(1, 2), at(0, 3)],
    [
      [0, 1],
      [2, 3],
    ],
  ],
  [
    t("Broadcast"),
    [at(0, 0), at(1, 2), at(2, 2), at(3, 2)],
    [
      [0, 1],
      [0, 2],
      [0, 3],
    ],
  ],
  [
    t("Gather"),
    [at(1, 0), at(2, 0), at(3, 0), at(0, 2), at(0, 3), at(0, 4)],
    [
      [0, 3],
      [1, 4],
      [2, 5],
    ],
  ],
];

/** The most recent pattern. */
let drawing: { events: Place[]; messages: [Place, Place][] } = { events: [], messages: [] };

export function openPattern(search: (lanes: number[], messages: [number, number][]) => void) {
  let chosen: Place | null = null;
  const grid = h("div", {
    class: "st-pattern",
    role: "group",
    "aria-label": t("Pattern: lanes from top to bottom, time from left to right"),
    onkeydown: walk,
  });
  const said = h("p", { class: "muted", role: "status" });

  const draw = () => {
    redraw(grid, [drawing, chosen], () => [
      s(
        "svg",
        { "aria-hidden": "true", viewBox: `0 0 ${COLUMNS * CELL} ${LANES * CELL}` },
        ...Array.from({ length: LANES }, (_, lane) => s("path", { class: "lane", d: `M0 ${middle(lane)}H${COLUMNS * CELL}` })),
        ...drawing.messages.map(([a, b]) =>
          s("path", { class: "message", d: `M${middle(a.column)} ${middle(a.lane)}L${middle(b.column)} ${middle(b.lane)}` }),
        ),
      ),
      ...Array.from({ length: LANES * COLUMNS }, (_, n) => cell(at(Math.floor(n / COLUMNS), n % COLUMNS))),
    ]);
  };

  const cell = (place: Place) => {
    const is = has(place);
    const name = t("lane {lane}, moment {column}", { lane: place.lane + 1, column: place.column + 1 });
    return h(
      "button",
      {
        type: "button",
        key: `${place.lane} ${place.column}`,
        "aria-pressed": String(is),
        class: chosen && same(chosen, place) ? "chosen" : "",
        "aria-label": is ? t("Event: {place}", { place: name }) : name,
        onclick: () => press(place),
      },
      is ? "\u25cf" : "",
    );
  };

  const press = (place: Place) => {
    said.textContent = "";
    if (!has(place)) {
      drawing.events.push(place);
      if (chosen) connect(chosen, place);
      chosen = null;
    } else if (chosen === null) {
      chosen = place;
      said.textContent = t("Choose the event that receives the message, or choose this event again to remove it.");
    } else if (same(chosen, place)) {
      drawing.events = drawing.events.filter((each) => !same(each, place));
      drawing.messages = drawing.messages.filter((ends) => !ends.some((each) => same(each, place)));
      chosen = null;
    } else {
      connect(chosen, place);
      chosen = null;
    }
    draw();
  };

  const connect = (a: Place, b: Place) => {
    const [from, to] = a.column <= b.column ? [a, b] : [b, a];
    if (from.lane === to.lane || from.column === to.column)
      return void (said.textContent = t("A message must arrive later and on another lane."));
    const known = drawing.messages.findIndex(([x, y]) => same(x, from) && same(y, to));
    if (known >= 0) drawing.messages.splice(known, 1);
    else drawing.messages.push([from, to]);
  };

  const find = (close: () => void) => {
    // In the order of time, so that every message goes forward.
    const events = [...drawing.events].sort((a, b) => a.column - b.column || a.lane - b.lane);
    const index = (place: Place) => events.findIndex((each) => same(each, place));
    const messages = drawing.messages.map(([a, b]) => [index(a), index(b)] as [number, number]);
    if (events.length === 0) return void (said.textContent = t("Add an event first by choosing a spot on a lane."));
    if (!connected(events, messages))
      return void (said.textContent = t("All events must be connected by messages or by a shared lane."));
    close();
    search(
      events.map(({ lane }) => lane),
      messages,
    );
  };

  openDialog(t("Find a pattern"), (close) => [
    h("p", null, t("The pattern matches wherever any lanes exchange messages in this order, even with other events in between.")),
    h(
      "div",
      { class: "row" },
      presets().map(([name, events, messages]) =>
        h(
          "button",
          {
            type: "button",
            onclick: () => {
              chosen = null;
              drawing = { events: [...events], messages: messages.map(([a, b]) => [events[a] as Place, events[b] as Place]) };
              draw();
            },
          },
          name,
        ),
      ),
      h(
        "button",
        {
          type: "button",
          class: "quiet",
          onclick: () => {
            chosen = null;
            drawing = { events: [], messages: [] };
            draw();
          },
        },
        t("Clear#pattern"),
      ),
    ),
    grid,
    said,
    h("button", { type: "button", class: "primary", onclick: () => find(close) }, t("Find")),
  ]);
  draw();
}

function at(lane: number, column: number): Place {
  return { lane, column };
}

const middle = (n: number) => n * CELL + CELL / 2;

const same = (a: Place, b: Place) => a.lane === b.lane && a.column === b.column;

const has = (place: Place) => drawing.events.some((each) => same(each, place));

/** Whether every event can be reached from the first. */
function connected(events: Place[], messages: [number, number][]) {
  const reached = new Set([0]);
  for (let grown = true; grown; ) {
    grown = false;
    for (const [n, event] of events.entries()) {
      if (reached.has(n)) continue;
      const near = [...reached].some(
        (other) =>
          events[other]?.lane === event.lane || messages.some(([a, b]) => (a === n && b === other) || (b === n && a === other)),
      );
      if (near) reached.add(n);
      grown ||= near;
    }
  }
  return reached.size === events.length;
}

/** Arrow-key navigation in the grid. */
function walk(event: KeyboardEvent) {
  const by = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: COLUMNS, ArrowUp: -COLUMNS }[event.key];
  if (by === undefined) return;
  const buttons = [...(event.currentTarget as HTMLElement).querySelectorAll("button")];
  buttons[buttons.indexOf(document.activeElement as HTMLButtonElement) + by]?.focus();
  event.preventDefault();
  event.stopPropagation();
}
