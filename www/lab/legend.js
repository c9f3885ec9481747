// @ts-check
/**
 * What the shapes on the stage mean, drawn as they are there. Only what the open run has is named: the roles that its nodes play now, the
 * kinds of messages that its system knows, a log if there is one.
 *
 * @typedef {import("../netsplit.js").NodeRow} NodeRow
 * @typedef {import("../netsplit.js").SystemText["messages"][number]} MessageKind
 * @typedef {[Element, string]} Entry   a mark, and what it says
 */
import { h, s } from "./dom.js";
import { t } from "./language.js";
import { shape } from "./time-bar.js";
import { timeMarks } from "./time-marks.js";
import { list } from "./words.js";

/** More kinds than this of one shape are not all named. */
const KINDS = 4;

/** @param {import("./app.js").App} app @returns {HTMLElement[]} nothing where no run is on the stage */
export function legend({ lab, system, trace }) {
  if (!lab || !system || trace) return [];
  const nodes = lab.nodes();
  const servers = nodes.filter(({ client }) => !client);
  return [
    part(t("Nodes"), [...rolesOf(servers), ...nodeMarks(nodes, servers, system.epoch_name)]),
    part(t("Messages"), messageMarks(system.messages)),
    part(t("Faults"), faultMarks()),
    part(t("Marks on the timeline"), timeMarks().map(([name, label]) => [timeMark(name, label), label])),
  ];
}

/** @param {string} title @param {Entry[]} entries */
function part(title, entries) {
  return h(
    "section",
    null,
    h("h4", null, title),
    h("ul", { class: "legend" }, entries.map(([mark, text]) => h("li", null, mark, h("span", null, text)))),
  );
}

/** @param {NodeRow[]} servers @returns {Entry[]} the letters at one o'clock */
function rolesOf(servers) {
  const roles = new Map(servers.filter(({ status }) => status !== "not-started").map(({ role }) => [role.key, role]));
  return [...roles.values()].map(({ letter, name }) => [mark(circle(8), text(letter)), `${letter}: ${name}`]);
}

/** @param {NodeRow[]} nodes @param {NodeRow[]} servers @param {string} epoch what their numbers are @returns {Entry[]} */
function nodeMarks(nodes, servers, epoch) {
  /** @type {(Entry | false)[]} */
  const marks = [
    nodes.some(({ client }) => client) && [mark(s("rect", { x: -8, y: -8, width: 16, height: 16, rx: 4 })), t("A client")],
    servers.some((node) => node.epoch !== null) && [mark(circle(8, "full"), text("2", "on-full")), t("Number and color: its {epoch}", { epoch })],
    servers.some(({ timers }) => timers.some(({ main }) => main)) && [mark(circle(5), s("path", { class: "ring", d: "M0-9A9 9 0 1 1-9 0" })), t("Ring: time left on its timer")],
    servers.some(({ log }) => log) && [mark(s("path", { d: "M-10 4H10" }), s("rect", { class: "full", x: -10, y: -4, width: 9, height: 8 }), s("rect", { x: -1, y: -4, width: 6, height: 8 })), t("Its log: committed entries are filled")],
  ];
  return marks.filter((each) => each !== false);
}

/** What each shape of a message is for. @type {() => Record<MessageKind["shape"], string>} */
const purposes = () => ({ data: t("Data"), control: t("Control"), election: t("Election") });

/** @param {MessageKind[]} kinds @returns {Entry[]} */
function messageMarks(kinds) {
  const shapes = [...new Set(kinds.map(({ shape }) => shape))];
  /** @param {MessageKind["shape"]} shape replies are named like what they answer */
  const named = (shape) => {
    const same = kinds.filter((kind) => kind.shape === shape);
    const asking = same.filter((kind) => kind.class !== "reply");
    const names = [...new Set((asking.length > 0 ? asking : same).map(({ name }) => name))];
    return names.length > KINDS ? `${names.slice(0, KINDS).join(", ")}..` : list(names);
  };
  const [first = "data"] = shapes;
  /** @type {(Entry | false)[]} */
  const marks = [
    ...shapes.map((shape) => /** @type {Entry} */ ([mark(glyph(shape, "full")), `${purposes()[shape]}: ${named(shape)}`])),
    kinds.some((kind) => kind.class !== "reply") && [mark(glyph(first, "full")), t("Filled: a request or one-way message")],
    kinds.some((kind) => kind.class === "reply") && [mark(glyph(first), s("path", { d: "M-3 0H3M0-3V3" })), t("Hollow: a reply; + is yes, - is no")],
    [mark(s("path", { class: "strong", d: "M-6-6 6 6M-6 6 6-6" })), t("Lost here")],
    [mark(s("g", { transform: "translate(-4 0) scale(0.85)" }, glyph(first, "full")), s("path", { class: "strong", d: "M6-5V5M10-5V5" })), t("Held or queued")],
  ];
  return marks.filter((each) => each !== false);
}

/** @returns {Entry[]} */
const faultMarks = () => [
  [mark(circle(8, "faint"), s("path", { class: "strong", d: "M-7-7-3-3M7-7 3-3M7 7 3 3M-7 7-3 3" })), t("Crashed")],
  [mark(circle(8, "full"), s("path", { class: "on-full", d: "M-2.5-4V4M2.5-4V4" })), t("Paused")],
  [mark(s("path", { class: "violated", d: "M-3.5-8.5h7l5 5v7l-5 5h-7l-5-5v-7Z" })), t("Halted: it broke a rule")],
  [mark(s("rect", { x: -3, y: -9, width: 6, height: 18 }), s("rect", { class: "full", x: -3, y: 0, width: 6, height: 9 })), t("Slow, with its queue")],
  [mark(circle(8), s("path", { class: "strong", d: "M0 0 4-4" }), s("path", { d: "M0 0V-6" })), t("Clock skew or drift")],
  [mark(s("path", { class: "cut", d: "M-11 7 11-7" })), t("A network partition")],
  [mark(s("path", { class: "faulty", d: "M-11 0H11" })), t("A faulty link")],
];

/** @param {import("../netsplit.js").Mark["shape"]} name @param {string} label as the time bar draws it, larger */
const timeMark = (name, label) => s("svg", { class: "marks", viewBox: "-8 0 16 16", "aria-hidden": "true" }, shape({ shape: name, label }, 0));

/** @param {...Element} shapes around the origin */
const mark = (...shapes) => s("svg", { viewBox: "-12 -12 24 24", "aria-hidden": "true" }, ...shapes);

/** @param {number} r @param {string} [look] */
const circle = (r, look) => s("circle", { r, class: look });

/** @param {string} content @param {string} [look] */
const text = (content, look) => s("text", { class: look, y: 4 }, content);

/** @param {MessageKind["shape"]} shape @param {string} [look] as the lab draws it */
function glyph(shape, look) {
  if (shape === "data") return s("rect", { class: look, x: -6, y: -6, width: 12, height: 12, rx: 1.5 });
  return shape === "control" ? circle(6.5, look) : s("path", { class: look, d: "M0-8.5 8.5 0 0 8.5-8.5 0Z" });
}
