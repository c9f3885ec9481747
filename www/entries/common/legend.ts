/**
 * The stage's legend. It lists only the open run's current roles and classes of messages. The lab supplies the entries for all views
 * except a cluster view that is a ring.
 */

import type { Parts } from "../../app/app.ts";
import { h, s } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import type { Lab, Mark, NodeRow, SystemText, ViewText } from "../../netsplit.js";
import { symbol } from "../../ui/symbols.ts";
import { shape, timeMarks } from "../../views/time-bar/track.ts";

type App = Parts<"run" | "look" | "runs">;

type MessageKind = SystemText["messages"][number];

/** A symbol and its meaning. */
type Entry = [Element, string];

/** The legends of all views, the open one first. An imported trace has only the space-time diagram. */
export function legend({ lab, look, run, runs: { trace } }: App): HTMLElement[] {
  const { system } = run;
  if (!lab || !system) return [];
  const rows = lab.help().legend;
  const partsOf = ({ id, name }: ViewText) => {
    const entries = rows.filter(({ view }) => view === id).map((row): Entry => [mark(...symbol(row.symbol)), row.text]);
    if (id !== "cluster") return [part(name, entries)];
    const nodes = entries.length > 0 ? [part(name, entries)] : ringParts(lab, system);
    return [...nodes, part(t("Messages"), messageMarks(system.messages)), part(t("Faults"), faultMarks())];
  };
  const views = system.view_texts;
  if (trace) return views.filter(({ id }) => id === "space-time").flatMap(partsOf);
  return [
    ...views.filter(({ id }) => id === look.view).flatMap(partsOf),
    ...views.filter(({ id }) => id !== look.view && run.offersView(id)).flatMap(partsOf),
    part(
      t("Marks on the timeline"),
      timeMarks(run).map(([name, label]) => [timeMark(name), label]),
    ),
  ];
}

function ringParts(lab: Lab, system: SystemText) {
  const nodes = lab.nodes();
  const servers = nodes.filter(({ client }) => !client);
  return [
    part(t("Nodes"), [...rolesOf(servers), ...nodeMarks(lab, nodes, servers, system.epoch_name)]),
    part(t("Stored values"), [
      [mark(...symbol("hollow-bar")), lab.term("stored.solid") ?? t("Solid: committed")],
      [mark(...symbol("dashed-bar")), t("Pale and dashed: pending")],
      [mark(...symbol("split-bar")), t("Side by side: conflicting")],
      [mark(...symbol("struck-bar")), t("Struck through: deleted")],
    ]),
  ];
}

function part(title: string, entries: Entry[]) {
  return h(
    "section",
    null,
    h("h4", null, title),
    h(
      "ul",
      { class: "legend" },
      entries.map(([mark, text]) => h("li", null, mark, h("span", null, text))),
    ),
  );
}

/** Small nodes show their role as a letter. */
function rolesOf(servers: NodeRow[]): Entry[] {
  const roles = new Map(servers.filter(({ status }) => status !== "not-started").map(({ role }) => [role.key, role]));
  return [...roles.values()].map(({ letter, name }) => [mark(circle(8), text(letter)), `${letter}: ${name}`]);
}

/** @param epoch the system's word for an epoch, such as "term" */
function nodeMarks(lab: Lab, nodes: NodeRow[], servers: NodeRow[], epoch: string): Entry[] {
  const marks: (Entry | false)[] = [
    nodes.some(({ client }) => client) && [mark(...symbol("person")), lab.term("client") ?? t("A client")],
    servers.some(({ role }) => /\.(leader|primary|writer)$/.test(role.key)) && [mark(...symbol("crown")), t("The leader")],
    nodes.length - servers.length > 1 && [
      mark(...symbol("stack")),
      lab.term("client-group") ?? t("A group of clients; select it to open it"),
    ],
    servers.some((node) => node.epoch !== null) && [
      mark(circle(8, "full"), text("2", "on-full")),
      t("Number and color: its {epoch}", { epoch }),
    ],
    servers.some(({ timers }) => timers.some(({ main }) => main)) && [
      mark(circle(5), s("path", { class: "ring", d: "M0-9A9 9 0 1 1-9 0" })),
      t("Ring: time left on its timer"),
    ],
  ];
  return marks.filter((each) => each !== false);
}

function messageMarks(kinds: MessageKind[]): Entry[] {
  const marks: (Entry | false)[] = [
    kinds.some((kind) => kind.class !== "reply") && [mark(circle(6.5, "full")), t("Filled: a request or one-way message")],
    kinds.some((kind) => kind.class === "reply") && [
      mark(circle(6.5), s("path", { d: "M-3 0H3M0-3V3" })),
      t("Hollow: a reply; + is yes, - is no"),
    ],
    [mark(...symbol("burst")), t("Lost here")],
    [
      mark(
        s("g", { transform: "translate(-4 0) scale(0.85)" }, circle(6.5, "full")),
        s("path", { class: "strong", d: "M6-5V5M10-5V5" }),
      ),
      t("Held or queued"),
    ],
  ];
  return marks.filter((each) => each !== false);
}

const faultMarks = (): Entry[] => [
  [mark(circle(8, "faint"), s("path", { class: "strong", d: "M-7-7-3-3M7-7 3-3M7 7 3 3M-7 7-3 3" })), t("Crashed")],
  [mark(circle(8, "full"), s("path", { class: "on-full", d: "M-2.5-4V4M2.5-4V4" })), t("Paused")],
  [mark(s("path", { class: "violated", d: "M-3.5-8.5h7l5 5v7l-5 5h-7l-5-5v-7Z" })), t("Halted: it broke a rule")],
  [
    mark(s("rect", { x: -3, y: -9, width: 6, height: 18 }), s("rect", { class: "full", x: -3, y: 0, width: 6, height: 9 })),
    t("Slow, with its queue"),
  ],
  [mark(circle(8), s("path", { class: "strong", d: "M0 0 4-4" }), s("path", { d: "M0 0V-6" })), t("Clock skew or drift")],
  [mark(...symbol("sides")), t("Tinted areas: the sides of a partition")],
  [mark(s("path", { class: "dashed", d: "M-11 0H11" })), t("A faulty link")],
];

/** An enlarged time bar mark. */
const timeMark = (name: Mark["shape"]) => s("svg", { class: "marks", viewBox: "-8 0 16 16", "aria-hidden": "true" }, shape(name));

/** @param shapes around the origin */
const mark = (...shapes: Element[]) => s("svg", { viewBox: "-12 -12 24 24", "aria-hidden": "true" }, ...shapes);

const circle = (r: number, look?: string) => s("circle", { r, class: look });

const text = (content: string, look?: string) => s("text", { class: look, y: 4 }, content);
