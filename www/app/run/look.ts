/** View state: view, selection, panel, and the partition being edited. */

import type { Settings } from "../../base/preferences.ts";
import type { EventRow, Followed, Level, PaintOptions, SpaceTimeLook, SpaceTimeSource, ViewName, Which } from "../../netsplit.js";
import { followSheet } from "../address/back-button.ts";
import type { Frames } from "../frames.ts";
import { type Captions, isPhone } from "./caption.ts";
import type { OpenRun, Verdict } from "./run.ts";
import type { Time } from "./time.ts";
import { Viewport } from "./viewport.ts";

export type CodeTab = "code" | "task" | "api" | "console";
export type Tab = "messages" | "algorithm" | "inspect" | "events" | "properties" | "faults" | "settings";

/** What the algorithm's card shows instead of the caption's event: a line, the line of a broken rule, or the answer to *Why?*. */
export type Pin = { line: string } | { rule: string } | { why: Followed; since_ms: number };

/** Whether a tab of the panel shows states, events or verdicts. */
export const tellsAnswers = (tab: Tab | null) => tab === "inspect" || tab === "events" || tab === "properties";

/** Whether a URL can select the item with this id. */
export const isLinkable = (id: string) => /^(node|message|link|entry|cell|event|edge|pick|item):./.test(id);

export type CutKind = "islands" | "isolate" | "bridge" | "ring" | "one-way";

export type CutMode = {
  kind: CutKind;
  /** Side of each node; 2 is the bridge. */
  sides: Map<number, number>;
};

/** Whether the item is one of those that a view compares in pairs. */
export const isPickable = (id: string | null): id is `pick:${string}` => id?.startsWith("pick:") ?? false;

/** In a narrow window or an embed, a panel that opened by itself would hide the task before it is read. */
const hasRoomForPanel = () => innerWidth >= 768 && !document.documentElement.hasAttribute("data-embed");

/** The window's width from which a playground opens with its algorithm. */
const ALGORITHM_WIDTH_MIN = 1600;

export class Look {
  view: ViewName = "cluster";
  /** Set in an embed without tabs, where the reader could not return from another view. */
  viewFixed = false;
  /** How a figure is painted, unlike the lab. */
  figure: Partial<PaintOptions> | null = null;
  /** Whether each run of a pair has its own stage. */
  showsBoth = false;
  /** Whether the results of titled runs are behind a button, to leave their room to the stage. */
  foldsResults = false;
  /** The selected item's id: `node:0`, `message:...`. */
  selected: string | null = null;
  hovered: string | null = null;
  /** The stage's view state. */
  viewport = new Viewport();
  tab: Tab | null = null;
  lastTab: Tab = "algorithm";
  /** Whether a playground has opened the panel, and the reader has not chosen a tab since. */
  isPanelUnasked = false;
  /** Whether the reader has closed the panel. A playground then leaves it closed. */
  #hasClosedPanel = false;
  pin: Pin | null = null;
  /** The node whose line of the algorithm is lit. */
  deciding: number | null = null;
  /** Whether the lit line takes the place of a phone's caption. */
  showsLitLine = false;
  /** Whether the panel takes the focus when it opens. */
  tabFocus = true;
  /** How much detail the list of events shows. */
  level: Level = "story";
  /** The event list's filter and search text; see app/run/event-filter.ts. */
  filter = "";
  /** What a picture of the space-time diagram is drawn from. Null while another view is shown. */
  diagram: (() => { source: SpaceTimeSource | null; look: SpaceTimeLook }) | null = null;
  cut: CutMode | null = null;
  /** Whether the run opened as a challenge with delivery by hand. */
  #needsMessages = false;
  /** False while an embed has put the workbench away. */
  showsCode = true;
  /** The scenario of the open run, if that has a program. */
  #programOf: string | null = null;
  /** The workbench's tab in each scenario with a program. */
  #codeTabs = new Map<string | null, CodeTab | undefined>();

  constructor(
    private readonly settings: Settings,
    private readonly frames: Frames,
    private readonly run: OpenRun,
    private readonly caption: Captions,
    private readonly time: Time,
  ) {}

  get theme() {
    return this.settings.theme;
  }

  /** How nodes are arranged. */
  get layout() {
    return this.settings.values.layout;
  }

  get selectedNode() {
    const [kind, id] = this.selected?.split(":") ?? [];
    return kind === "node" ? Number(id) : null;
  }

  /** Clears the event list's node filter when the scenario changes. */
  forgetNodes(scenario: string) {
    if (this.run.scenario && this.run.scenario.id !== scenario) this.filter = this.filter.replace(/^node:[\d,]+ ?/, "");
  }

  get selectedMessage() {
    return this.selected?.startsWith("message:") ? this.selected.slice("message:".length) : null;
  }

  paintOptions({ width, height, dpr }: { width: number; height: number; dpr: number }) {
    const islands = this.viewport.aimed ?? (this.cut && islandsOf(this.cut));
    return {
      width,
      height,
      dpr,
      theme: this.theme,
      ...(isPickable(this.selected) ? { selected: this.selection, focus: this.selected } : { selected: this.selected }),
      hover: this.hovered,
      reduced_motion: this.settings.reducedMotion,
      verdicts_elsewhere: true,
      beside_algorithm: this.tab === "algorithm" && !isPhone(),
      layout: this.layout,
      ...this.viewport.options(),
      ...this.figure,
      ...(islands ? { islands } : {}),
    };
  }

  select(id: string | null) {
    if (this.selected === id) return;
    this.selected = id;
    if (!isPickable(id)) this.viewport.picked = [];
    this.frames.changed("look");
  }

  /** In a run with a program, selects the message that an event delivers or loses. Returns whether there is one. */
  selectMessageOf(event: number) {
    const message = this.run.lab?.programMessage(`event:${event}`);
    if (message) this.select(`message:${message.id}`);
    return Boolean(message);
  }

  /** Adds an item to the comparison or takes it out. A third item starts a new comparison. */
  pick(id: string) {
    const picked = isPickable(this.selected) ? this.viewport.picked : [];
    this.viewport.picked = picked.includes(id)
      ? picked.filter((each) => each !== id)
      : picked.length < 2
        ? [...picked, id]
        : [id];
    this.selected = id;
    this.frames.changed("look");
  }

  /** Turns to one run of a pair. Both have the same nodes, but each has its own messages. */
  focusOn(run: Which) {
    if (run !== this.run.focus && this.selectedMessage) this.select(null);
    this.run.setFocus(run);
  }

  /** Clears the multiple selection. */
  chooseNone() {
    this.viewport.chosen = new Set();
    this.viewport.choosing = false;
    this.frames.changed("look");
  }

  /** The selection in URL form. Several nodes are `node:0,3`, the inspected one first. Picked items are `pick:a,pick:b`. */
  get selection() {
    const { selected, selectedNode } = this;
    if (isPickable(selected)) return this.viewport.picked.join() || null;
    return selected && [selected, ...[...this.viewport.chosen].filter((node) => node !== selectedNode)].join();
  }

  hover(id: string | null) {
    if (this.hovered === id) return;
    this.hovered = id;
    this.frames.changed("look");
  }

  setView(view: ViewName) {
    if (this.run.withholds(view)) return;
    this.view = view;
    this.frames.changed("look");
  }

  /** The consistency model that the open view asks about, unless it is the default. */
  get model() {
    const { model = null } = this.viewport.history;
    return this.view === "history" && model !== "linearizable" ? model : null;
  }

  get hidesAnswers() {
    return this.run.hidesAnswers;
  }

  /** Leaves only the question: the views that can hide their answers, without verdicts, endings or sentences about events. */
  hideAnswers(on: boolean) {
    if (on === this.hidesAnswers || !this.run.lab) return;
    this.applyHiding(on);
    if (on && tellsAnswers(this.tab)) this.openPanel(null);
    this.caption.tell("story");
    if (!this.run.playing) this.caption.tell("picture");
    this.frames.changed("look", "moment", "branches", "panel");
  }

  /** Passes the choice to the open run, unless that has no view for it. */
  applyHiding(on: boolean) {
    const [first] = this.run.questionViews;
    this.run.hidesAnswers = on && first !== undefined;
    this.run.need().hideAnswers(this.hidesAnswers);
    if (first && this.run.withholds(this.view)) this.view = first;
    document.documentElement.toggleAttribute("data-hides-answers", this.hidesAnswers);
  }

  /** @param focus whether to focus the panel */
  openPanel(tab: Tab | null, focus = true) {
    this.#hasClosedPanel ||= this.tab === "algorithm" && tab === null && focus;
    this.isPanelUnasked = false;
    this.tab = tab;
    this.tabFocus = focus;
    if (tab) this.lastTab = tab;
    // A panel that opens by itself is no step of the reader's.
    if (!tab || (focus && !hasRoomForPanel())) followSheet("panel", tab && (() => this.openPanel(null)));
    this.frames.changed("panel", "look");
  }

  /** Shows the algorithm, unless it is on screen already. */
  openAlgorithm(focus = true) {
    const isShown = Boolean(document.querySelector("netsplit-algorithm")?.clientHeight);
    if (!isShown || this.isPanelUnasked) this.openPanel("algorithm", focus);
  }

  /** Answers *Why?* with the line that has decided. */
  explain(why: Followed) {
    this.#askWhy(why);
    const hasNoRoom = isPhone() && this.tab === null && this.run.lab?.hasAlgorithm();
    if (hasNoRoom && !this.showsLitLine) this.showLitLine(true);
    else this.openAlgorithm();
  }

  /** The same for an event, which may belong to the other run of a pair. */
  explainEvent({ id, n }: EventRow) {
    if (this.run.isPair) this.focusOn(id.startsWith("second:") ? "second" : "first");
    this.explain({ event: n });
  }

  /** Goes to the event with this index, and shows its line. */
  async lookUpDecision(n: number) {
    await this.time.lookUp(n + 1);
    this.#askWhy({ event: n });
  }

  #askWhy(why: Followed) {
    this.setPin({ why, since_ms: performance.now() });
  }

  /** Leads to the line that the focused run's first broken rule replaces. */
  showBrokenLine() {
    const [rule] = this.run.system?.broken ?? [];
    if (rule) this.setPin({ rule: rule.id });
    this.openAlgorithm();
  }

  setPin(pin: Pin | null) {
    this.pin = pin;
    this.frames.changed("look");
  }

  setDeciding(node: number | null) {
    if (this.deciding === node) return;
    this.deciding = node;
    this.frames.changed("look");
  }

  showLitLine(on: boolean) {
    this.showsLitLine = on;
    this.frames.changed("panel");
  }

  /** Opens the algorithm beside a playground in a wide window, and closes it for the next run of another kind. */
  followPlayground() {
    const hasRoom = innerWidth >= ALGORITHM_WIDTH_MIN && hasRoomForPanel() && !this.settings.values.present;
    const isWanted = hasRoom && this.run.playground !== null && this.run.need().hasAlgorithm();
    if (!isWanted && this.isPanelUnasked) this.openPanel(null, false);
    if (!isWanted || this.tab !== null || this.#hasClosedPanel) return;
    this.openPanel("algorithm", false);
    this.isPanelUnasked = true;
  }

  /** Opens the list of messages for a challenge that is solved there, and closes it for the next run. */
  followChallenge() {
    const needs = this.run.limits.challenge?.status === "open" && this.run.need().byHand() === true;
    if (needs && this.tab === null && hasRoomForPanel()) this.openPanel("messages", false);
    else if (!needs && this.#needsMessages && this.tab === "messages") this.openPanel(null);
    this.#needsMessages = needs;
  }

  /** Leaves the panel's room to the code when the reader comes to a program. */
  followProgram() {
    const scenario = this.run.program && (this.run.scenario?.id || this.run.scenario?.title || "");
    if (this.run.recording) this.lastTab = "inspect";
    if (scenario !== null && scenario !== this.#programOf) this.openPanel(null, false);
    this.#programOf = scenario;
  }

  /** Undefined until the workbench has chosen its first tab. */
  get codeTab() {
    return this.#codeTabs.get(this.#programOf);
  }

  set codeTab(tab) {
    this.#codeTabs.set(this.#programOf, tab);
  }

  /** Shows a tab of the workbench. Only a wide page has room for the panel too. */
  openCode(tab: CodeTab | undefined = this.codeTab) {
    [this.showsCode, this.codeTab] = [true, tab];
    if (innerWidth < 1280 || !hasRoomForPanel()) this.openPanel(null);
    this.frames.changed("panel");
  }

  closeCode() {
    this.showsCode = false;
    this.frames.changed("panel");
  }

  setLevel(level: Level) {
    this.level = level;
    this.frames.changed("look");
  }

  togglePanel() {
    const lacksLastTab = this.lastTab === "algorithm" && this.run.lab?.hasAlgorithm() === false;
    if (this.tab) this.openPanel(null);
    else this.openPanel(lacksLastTab ? "events" : this.lastTab);
  }

  /** Starts or updates the partition being edited. */
  setCut(cut: CutMode) {
    this.cut = cut;
    followSheet("cut", () => this.endCut());
    this.frames.changed("mode", "look");
  }

  endCut() {
    this.cut = null;
    followSheet("cut", null);
    this.frames.changed("mode", "look");
  }

  /** A recording's servers show no state, so only History shows an anomaly among the clients' operations. */
  chooseViewFor({ witness }: Verdict) {
    const lab = this.run.need();
    if (!this.run.recording || this.viewFixed || !witness) return;
    const hasClient = lab.nodes().some(({ id, client }) => client && witness.nodes.includes(id));
    if (hasClient || lab.standings()[0]?.status === "violated") this.setView("history");
  }

  async showEvidence(verdict: Verdict) {
    const { witness } = verdict;
    if (!witness) return;
    if (verdict.run) this.focusOn(verdict.run);
    const [first] = witness.nodes;
    if (first !== undefined) this.selected = `node:${first}`;
    this.viewport.chosen = new Set(witness.nodes[1] === undefined ? [] : witness.nodes);
    const standing =
      !this.viewFixed &&
      this.run
        .need()
        .standings()
        .find(({ model }) => model === verdict.property);
    if (standing) {
      this.view = "history";
      this.viewport.history = { model: standing.model };
    }
    this.chooseViewFor(verdict);
    this.frames.changed("look");
    if (witness.event_n !== null) await this.time.lookUp(witness.event_n + 1);
    else await this.time.seekTime(witness.at_us);
    this.caption.show({ text: verdict.text, verdict });
    // That tab lists the events. It takes the focus only if it replaces a tab that may have had it.
    if (!standing && this.tab !== "properties") this.openPanel("properties", this.tab !== null);
  }

  /** The lab's description of a view. */
  viewText(view: ViewName = this.view) {
    return this.run.system?.view_texts.find(({ id }) => id === view);
  }
}

/** The nodes of both sides. A ring has no sides, and a bridge is on neither. The picture would call a lone side A, so it gets none. */
function islandsOf({ kind, sides }: CutMode) {
  if (kind === "ring") return undefined;
  const islands: number[][] = [[], []];
  for (const [node, side] of sides) islands[side]?.push(node);
  return islands.every((island) => island.length > 0) ? islands : [];
}
