/**
 * `<netsplit-inspect>`: the state, latest changes and actions of the selected node or message. Compares the nodes if several are
 * selected, and describes the run if nothing is.
 */

import { html, render } from "lit-html";
import { guard } from "lit-html/directives/guard.js";
import { TabPart } from "../../app/elements/part.ts";
import { currentBranchOf } from "../../app/run/branches.ts";
import type { OpenRun } from "../../app/run/run.ts";
import { restart } from "../../app/run/run-again.ts";
import { redraw } from "../../base/dom.ts";
import { language, t } from "../../base/language.ts";
import { count, duration, time } from "../../base/words.ts";
import type { EventRow, Link, MessageRow, NodeRow } from "../../netsplit.js";
import { type Item, itemButton } from "../../ui/menu.ts";
import { button, fieldList, fragment, table } from "../../ui/templates.ts";
import { linkActions, linkOf, toldLink } from "../../views/actions/link-actions.ts";
import { groupActions, messageActions, messageName, nodeActions, severalOf } from "../../views/actions/node-actions.ts";
import { namesOf } from "../../views/actions/several.ts";
import { hasReason } from "../../views/caption/reason.ts";
import type { Stage } from "../../views/stage/stage.ts";
import { misbehaviorProof, secondFace } from "../../views/stage/traitor-facts.ts";
import { openNodeSettings, settingsOf } from "../settings/settings.ts";
import { programMessage, programNode } from "./inspect-program.ts";
import { compareNodes, drawCompared } from "./inspect-several.ts";

type Field = { label: string; value: string };

const ENTRIES = 12;
/** How far back to search for a node's latest event. */
const RECENT = 60;

const eventLine = ({ at_us, text }: EventRow) => html`<p><span class="muted">${time(at_us)}</span> ${text}</p>`;

class Inspect extends TabPart<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "code" | "searchLesson"
> {
  #head = document.createElement("div");
  #latest = Object.assign(document.createElement("div"), { className: "latest" });
  #actions = Object.assign(document.createElement("div"), { className: "row actions" });
  #state = document.createElement("div");
  /** Previous values of the fields that the node's latest event changed. */
  #was: Map<string, string> = new Map();
  /** The node's state before its latest event, or null until computed. */
  #before: { of: string; node: NodeRow | null } = { of: "", node: null };
  /** The fields of a message, kept after it has arrived. */
  #last: { id: string; fields: Field[] } | null = null;

  setUp() {
    this.append(this.#head, this.#latest, this.#actions, this.#state);
    this.keep(["look", "branches"], () => this.#draw());
  }

  #draw() {
    const { lab } = this.app;
    if (!lab) return;
    const node = this.app.look.selectedNode === null ? null : lab.node(this.app.look.selectedNode);
    const message = lab.messages().find((row) => row.id === this.app.look.selectedMessage);
    const several = severalOf(this.app);
    const shown = new Set(several.length > 0 ? this.app.look.viewport.chosen : node && [node.id]);
    // The events of a pair are those of both runs.
    const isOwn = ({ id }: EventRow) => id.startsWith("second:") === (this.app.run.focus === "second");
    const latest = node
      ? lab.recentEvents("protocol", RECENT).findLast((event) => event.node !== null && shown.has(event.node) && isOwn(event))
      : undefined;
    this.#drawLatest(latest);
    if (several.length > 0) this.#drawSeveral(several);
    else if (node) this.#drawNode(node, latest);
    else if (message) this.#drawMessage(message);
    else if (this.app.look.selectedMessage !== null) this.#drawGone(this.app.look.selectedMessage);
    else {
      const link = linkOf(this.app.look.selected);
      const entry = /^entry:(\d+):(\d+)$/.exec(this.app.look.selected ?? "");
      if (link) this.#drawLink(link);
      else if (entry) this.#drawEntry(Number(entry[1]), Number(entry[2]));
      else if (!this.#drawShape()) this.#drawRun();
    }
  }

  /**
   * Describes a selected shape of a system's own view, such as a table's cell, and the event that its id names after an `@`.
   * Returns false if there is no such shape.
   */
  #drawShape() {
    const { selected } = this.app.look;
    if (selected === null) return false;
    const stages = [...document.querySelectorAll<Stage>("netsplit-stage:not([data-diagram], [data-history])")];
    const showing = stages.flatMap((stage) =>
      stage.targets().flatMap(({ id, label }) => (id === selected ? [{ label, run: stage.run }] : [])),
    );
    if (!showing[0]) return false;
    const own = showing.find(({ run }) => run === this.app.run.focus);
    const [, id] = selected.split("@");
    const event = own && id ? this.app.run.need().eventById(id) : null;
    render(html`<p>${(own ?? showing[0]).label}</p>${event && eventLine(event)}`, this.#head);
    this.#drawWayTo(event);
    render(programMessage(this.app), this.#state);
    return true;
  }

  #drawWayTo(event: EventRow | null) {
    this.#drawActions(
      ["event", event?.n],
      event === null ? [] : [{ label: t("Go to that event"), run: () => void this.app.time.lookUp(event.n + 1) }],
    );
  }

  /** @param event the inspected item's latest event */
  #drawLatest(event?: EventRow) {
    redraw(this.#latest, event ?? null, () => {
      if (!event) return [];
      const why = hasReason(event)
        ? button(t("Why?"), () => this.app.look.explainEvent(event), { class: "quiet", key: "why" })
        : null;
      return [fragment([eventLine(event), why])];
    });
  }

  #drawNode(node: NodeRow, latest?: EventRow) {
    const { lab } = this.app;
    if (!lab) return;
    const now = lab.cursor().at_us;
    const traitor = lab.traitors().find((each) => each.node === node.id);
    const misbehavior = traitor && html`<p><b>${traitor.spoken}</b></p>${misbehaviorProof(this.app, traitor)}`;
    render(html`<h3>${node.name}</h3>${misbehavior}<p>${node.spoken}</p>`, this.#head);
    this.#drawActions(["node", node.id, node.status, node.timers.map((timer) => timer.item)], nodeActions(this.app, node, true));
    const name = (id: number) => this.app.run.system?.nodes.find((each) => each.id === id)?.name ?? String(id);
    const timers = node.timers.map((timer) => ({
      label: t("{timer} timer", { timer: timer.name }),
      value: t("in {time}", { time: duration(Math.max(0, timer.due_us - now)) }),
    }));
    const fields = [...node.fields, ...this.#votes(node, name)];
    const before = this.#lookBack(node, latest);
    const all = (row: NodeRow) => [...row.fields, ...this.#votes(row, name), ...compared(this.app.run, row)];
    this.#was = before ? changed(all(before), all(node)) : new Map();
    const due = new Map(before?.timers.map((timer) => [timer.name, timer.due_us]));
    for (const timer of before ? node.timers : []) {
      const before_us = due.get(timer.name);
      const value = before_us === undefined ? t("not set") : t("in {time}", { time: duration(Math.max(0, before_us - now)) });
      if (before_us !== timer.due_us) this.#was.set(t("{timer} timer", { timer: timer.name }), value);
    }
    render(
      [
        this.#table([...fields, ...timers]),
        programNode(this.app, `node:${node.id}`, () => this.#draw()),
        this.#log(node),
        this.#peers(node, name),
        traitor && secondFace(traitor),
        this.#ownSettings(node),
      ],
      this.#state,
    );
  }

  /** The settings that a node can have for itself. They last as long as the run, so they are read once. */
  #ownSettings({ id, name }: NodeRow) {
    const { run } = this.app;
    if (!run.traits.allowsActions) return null;
    const section = () => {
      const values = settingsOf(this.app, id);
      const change = button(t("Change the settings of {node}", { node: name }), () => openNodeSettings(this.app, id));
      return values.length > 0 ? html`<h4>${t("Settings")}</h4>${fieldList(values)}<p class="row">${change}</p>` : null;
    };
    return html`${guard([run.lab, run.focus, id, language()], section)}`;
  }

  #log({ id, log }: NodeRow) {
    if (!log) return null;
    const entries = this.app.run.need().log(id, Math.max(log.first, log.last - ENTRIES + 1), log.last);
    const { run } = this.app;
    const title = run.term("log.title", logCounts(log)) ?? t("Log: {summary}", { summary: logText(log) });
    const head = [
      run.term("position") ?? t("Position"),
      run.system?.epoch_name ?? "",
      run.term("entry") ?? t("Entry"),
      t("State"),
    ];
    const rows = entries.map(({ index, epoch, label, state, conflict }) => [
      index,
      epoch,
      label,
      conflict ? t("{state}, differs from another node's", { state: entryState(run, state) }) : entryState(run, state),
    ]);
    return html`<h4>${title}${this.#wasOf("its log")}</h4>${rows.length > 0 ? table(head, rows) : null}`;
  }

  #peers({ peers }: NodeRow, name: (id: number) => string) {
    if (peers.length === 0) return null;
    const rows = peers.map((peer) => [name(peer.node), ...KNOWN.map((of) => [peer[of], this.#wasOf(`${of} ${peer.node}`)])]);
    const head = [t("Node"), t("Next index"), t("Matched"), t("In flight")];
    return html`<h4>${t("Its view of the other nodes")}</h4>${table(head, rows)}`;
  }

  #drawSeveral(nodes: NodeRow[]) {
    const ids = nodes.map(({ id }) => id);
    const names = namesOf(this.app, ids);
    render(html`<h3>${t("{n} {n|node|nodes}", { n: nodes.length })}${names && `: ${names}`}</h3>`, this.#head);
    this.#drawActions(["several", nodes.map(({ id, status }) => [id, status])], groupActions(this.app, nodes));
    render(drawCompared(this.app, compareNodes(nodes)), this.#state);
  }

  /** A node's state before its latest event. Computed asynchronously, and only while the run is paused. */
  #lookBack(node: NodeRow, latest?: EventRow) {
    const { app } = this;
    const lab = app.run.need();
    if (app.run.playing || app.run.busy) return null;
    const of = latest ? JSON.stringify([app.run.branchKey, latest.id, node.id]) : "";
    if (this.#before.of !== of) {
      this.#before = { of, node: null };
      if (latest) void lab.nodeBefore(node.id, latest.n).then((found) => this.#found(of, found.ok ? found.value : null));
    }
    return this.#before.node;
  }

  #found(of: string, node: NodeRow | null) {
    if (this.#before.of !== of || !node || !this.isConnected) return;
    this.#before.node = node;
    this.#draw();
  }

  #votes(node: NodeRow, name: (id: number) => string): Field[] {
    const label = this.app.run.term("voters") ?? t("Votes");
    const isNew = node.votes.length > 0 && node.fields.every((field) => field.label !== label);
    return isNew ? [{ label, value: node.votes.map(name).join(", ") }] : [];
  }

  #drawMessage(message: MessageRow) {
    render(html`<h3>${messageName(this.app, message)}</h3><p>${message.spoken}</p>`, this.#head);
    this.#drawActions(["message", message.id, message.lost], messageActions(this.app, message));
    const fields = [
      { label: t("Sent"), value: time(message.sent_us) },
      ...(message.due_us === null ? [] : [{ label: message.lost ? t("Will be lost") : t("Due"), value: time(message.due_us) }]),
      ...message.fields,
    ];
    this.#last = { id: message.id, fields };
    this.#was = new Map();
    render([this.#table(fields), programMessage(this.app)], this.#state);
  }

  /** Shows the delivery or loss of a message that is no longer in flight. */
  #drawGone(id: string) {
    const { lab } = this.app;
    if (!lab) return;
    const fate = lab.fate(id);
    const { text, event } = fate ?? { text: t("This message is not in flight at this moment."), event: null };
    render(html`<p>${text}</p>${event?.kind === "delivered" ? html`<p>${event.text}</p>` : null}`, this.#head);
    this.#drawWayTo(event);
    const fields = this.#last?.id === id ? this.#last.fields : [];
    this.#was = new Map();
    render(
      programMessage(this.app) ?? [fields.length > 0 ? html`<h4>${t("Contents")}</h4>` : null, this.#table(fields)],
      this.#state,
    );
  }

  #drawLink(link: Link) {
    const { name, spoken } = toldLink(this.app, link);
    render(html`<h3>${name}</h3>${spoken.map((each) => html`<p>${each}</p>`)}`, this.#head);
    this.#drawActions(["link", ...link], linkActions(this.app, link));
    render(null, this.#state);
  }

  /** @param index the log index */
  #drawEntry(node: number, index: number) {
    const { lab, run } = this.app;
    const { system } = run;
    const row = lab?.node(node);
    if (!lab || !system || !row) return;
    this.#was = new Map();
    const at = (id: number) => lab.log(id, index, index)[0];
    const entry = at(node);
    const name = namesOf(this.app, [node]);
    const args = { index: count(index), node: name };
    const title = run.term("entry.title", args) ?? t("Entry {index} of {node}", args);
    const missing = run.term("entry.missing") ?? t("This entry is no longer in the log.");
    render(html`<h3>${title}</h3>${entry ? null : html`<p>${missing}</p>`}`, this.#head);
    this.#drawActions(
      ["entry", node],
      [{ label: t("Inspect {node}", { node: name }), run: () => this.app.look.select(`node:${node}`) }],
    );
    const servers = system.nodes.filter(({ client }) => !client).map(({ id }) => id);
    const same = servers.filter((id) => entry && at(id)?.epoch === entry.epoch && at(id)?.label === entry.label);
    const others = servers.filter((id) => at(id) && !same.includes(id));
    const fields = entry
      ? [
          { label: run.term("entry") ?? t("Entry"), value: entry.label },
          { label: system.epoch_name, value: String(entry.epoch) },
          { label: t("State"), value: entryState(run, entry.state) },
          { label: run.term("entry.same") ?? t("Same entry on"), value: namesOf(this.app, same) || count(same.length) },
          ...(others.length > 0
            ? [
                {
                  label: run.term("entry.other") ?? t("Different entry on"),
                  value: namesOf(this.app, others) || count(others.length),
                },
              ]
            : []),
        ]
      : [];
    render(this.#table(fields), this.#state);
  }

  #drawRun() {
    const { lab } = this.app;
    const { scenario, system } = this.app.run;
    if (!lab || !scenario || !system) return;
    const cursor = lab.cursor();
    render(html`<p class="muted">${t("Select a node or a message to see its state.")}</p><h3>${t("This run")}</h3>`, this.#head);
    this.#drawActions(
      ["run", scenario.id],
      scenario.id === "" ? [] : [{ label: t("New seed"), run: () => this.#reseed(scenario.id) }],
    );
    const fields = [
      { label: t("Scenario"), value: scenario.id || t("none") },
      { label: t("System"), value: t("{system}, behavior version {n}", { system: system.id, n: system.behaviour }) },
      { label: t("Seed"), value: lab.seed() },
      { label: t("Branch"), value: currentBranchOf(lab)?.name ?? "" },
      { label: t("Event"), value: t("{n} of {all}", { n: count(cursor.event), all: count(cursor.events) }) },
      { label: t("Time"), value: time(cursor.at_us) },
      { label: t("Fingerprint"), value: lab.fingerprint() },
    ];
    render(this.#table(fields), this.#state);
  }

  /** A scenario's address would bring back its starting code. */
  #reseed(scenario: string) {
    const { app } = this;
    const seed = app.wasm.instance?.freshSeed();
    if (!app.run.program) app.navigation.visit(scenario, seed);
    else if (seed) restart(app, { ...app.run.need().plan(), seed, interventions: [] }, t("The scenario starts over."));
  }

  /** @param of the state that the actions depend on */
  #drawActions(of: unknown[], items: Item[]) {
    redraw(this.#actions, [of, items], () => items.map(itemButton));
  }

  #table(fields: Field[]) {
    return fieldList(fields.map(({ label, value }) => [label, [value, this.#wasOf(label)]]));
  }

  #wasOf(label: string) {
    const was = this.#was.get(label);
    return was === undefined ? null : html`<small> (${t("was {value}", { value: was })})</small>`;
  }
}

/** Previous values of the changed fields. */
function changed(before: Field[], now: Field[]): Map<string, string> {
  const values = new Map(now.map(({ label, value }) => [label, value]));
  return new Map(
    before
      .filter(({ label, value }) => values.has(label) && values.get(label) !== value)
      .map(({ label, value }) => [label, value]),
  );
}

/** A node's per-peer fields. */
const KNOWN = ["next", "matched", "inflight"] as const;

/** The log and peer state as fields, for change detection. */
function compared(run: OpenRun, { log, peers }: NodeRow): Field[] {
  const known = peers.flatMap((peer) => KNOWN.map((of) => ({ label: `${of} ${peer.node}`, value: String(peer[of]) })));
  return [
    ...known,
    ...(log
      ? [
          {
            label: "its log",
            value: run.term("log.was", logCounts(log)) ?? logText(log),
          },
        ]
      : []),
  ];
}

const logCounts = ({ last, committed, applied }: { last: number; committed: number; applied: number }) => ({
  last,
  committed: count(committed),
  applied: count(applied),
});

const entryState = (run: OpenRun, state: string) =>
  run.term(`entry.${state}`) ?? { appended: t("appended"), committed: t("committed"), applied: t("applied") }[state] ?? state;

/** A log's length and progress. A log that has discarded its start counts only the entries that are left. */
function logText(log: { first: number; last: number; committed: number; applied: number }) {
  if (log.first <= 1) return t("{last} {last|entry|entries}, committed to {committed}, applied to {applied}", logCounts(log));
  const counts = { ...logCounts(log), n: log.last + 1 - log.first, start: log.first - 1 };
  return t("{n} {n|entry|entries} after index {start}, committed to {committed}, applied to {applied}", counts);
}

// Last, because an element that is already in the page uses the helpers at once.
customElements.define("netsplit-inspect", Inspect);
