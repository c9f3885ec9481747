/** `<netsplit-settings>`: cluster size, load and the system's own settings. A change restarts the run. */

import type { Parts } from "../../app/app.ts";
import { TabPart } from "../../app/elements/part.ts";
import { replayWith, restart, runAgain } from "../../app/run/run-again.ts";
import { variantOf, withSetting } from "../../app/run/second-run.ts";
import { h, redraw } from "../../base/dom.ts";
import { numbers, t } from "../../base/language.ts";
import type { Lab, NoticeRow, Plan, RulesText, SystemText, Which } from "../../netsplit.js";
import { pairingButton, unpairingButton } from "../../views/two-runs/pairing.ts";
import { explain } from "./refusal.ts";
import { span, type Unit, unitOf } from "./unit.ts";

type App = Parts<"settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "searchLesson">;

/** A numeric field and its change handler. */
interface Field {
  key: string;
  label: string;
  about?: string;
  value: number;
  min: number;
  max: number;
  /** The narrower range that the other settings allow. The lab explains why it refuses a value outside it. */
  offered?: number[];
  unit: Unit;
  set: (value: number) => Plan;
}

const COUNT: Unit = { name: "", size: 1 };
const NODES_MAX = 1000;
/** The most servers that can run the reader's code. Services count as further servers. */
const PROGRAMS_MAX = 9;

/** The node that the tab shows when it opens next. */
let firstNode: number | null = null;

export function openNodeSettings(app: App, node: number) {
  firstNode = node;
  app.look.openPanel("settings");
}

/** The settings that a node can have for itself, as pairs of a label and a value. */
export function settingsOf({ run }: App, node: number): string[][] {
  const lab = run.need();
  const names = lab.nodeSettings()[node] ?? [];
  if (names.length === 0) return [];
  const plan = lab.plan();
  const own = lab.rules().settings.filter(({ name }) => names.includes(name));
  return own.map((setting) => {
    const field = settingField(plan, run.focus, setting, node);
    return [field.label, "choices" in field ? (field.choices[field.value] ?? "") : amount(field.value, field.unit)];
  });
}

const amount = (value: number, unit: Unit) => `${numbers(value / unit.size)} ${unit.name}`.trim();

class Settings extends TabPart<keyof App> {
  /** The node whose own settings are shown; null for those of all nodes. */
  #node: number | null = null;
  /** The field whose last change was refused, and why. */
  #refused: { key: string; reason: string } | null = null;
  /** Counts changes, so that the form is drawn again even if the plan stays the same. */
  #edits = 0;

  setUp() {
    [this.#node, firstNode] = [firstNode, null];
    this.on(["open"], () => {
      this.#refused = null;
    });
    this.keep([], () => this.#draw());
  }

  #draw() {
    const { lab } = this.app;
    const { system } = this.app.run;
    if (!lab || !system) return;
    const plan = lab.plan();
    const isFixed = !this.app.run.traits.allowsOtherPlans;
    redraw(this, [plan, isFixed, this.#node, this.#edits], () => {
      const own = lab.nodeSettings();
      const nodes = system.nodes.filter(({ id }) => own[id]?.length);
      const node = nodes.find(({ id }) => id === this.#node);
      const settings = lab.rules().settings.filter(({ name }) => !node || own[node.id]?.includes(name));
      return [
        h("p", null, this.#effectOfChange),
        !isFixed &&
          !this.app.run.program &&
          h("p", { class: "pairing-row" }, this.app.run.isPair ? unpairingButton(this.app) : pairingButton(this.app)),
        noticeOf("behaviour", lab.notices()),
        nodes.length > 0 && this.#scope(nodes, plan),
        !node && this.#group(this.app.run.isPair ? t("Cluster of both runs") : t("Cluster"), clusterFields(plan, lab)),
        this.#group(
          node?.name ?? t("Settings"),
          settings.map((setting) => settingField(plan, this.app.run.focus, setting, node?.id)),
          lab.notices(),
        ),
      ];
    });
    if (isFixed)
      for (const control of this.querySelectorAll("section :is(input, select, button)")) control.setAttribute("disabled", "");
  }

  get #effectOfChange() {
    const { allowsOtherPlans, replaysActions } = this.app.run.traits;
    if (!allowsOtherPlans) return t("In a challenge, only its own switches change rules and settings.");
    if (!replaysActions) return t("Changing a setting starts a new run without your actions.");
    return t("Changing a setting restarts the scenario with the same seed and replays your actions.");
  }

  /** Chooses between the settings of all nodes and those of one. */
  #scope(nodes: SystemText["nodes"], plan: Plan) {
    const options = nodes.map(({ id, name }) =>
      h(
        "option",
        { value: String(id), selected: id === this.#node },
        ownSettings(plan, id).length > 0 ? t("{node} (own values)", { node: name }) : name,
      ),
    );
    const select = h("select", { key: "scope" }, h("option", { value: "" }, t("All nodes")), options);
    select.addEventListener("change", () => {
      this.#node = select.value === "" ? null : Number(select.value);
      this.#refused = null;
      this.#draw();
    });
    return h("div", { class: "settings" }, h("label", { class: "setting" }, t("Applies to"), select));
  }

  #group(title: string, fields: (Field | Choice)[], notices: NoticeRow[] = []) {
    return h(
      "section",
      { class: "settings" },
      h("h3", null, title),
      ...fields.map((field) => [
        "choices" in field ? this.#choice(field) : this.#number(field),
        this.#refused?.key === field.key && h("p", { class: "setting-refused", role: "alert" }, this.#refused.reason),
        noticeOf(field.key, notices),
      ]),
    );
  }

  #number(field: Field) {
    const { key, label, value, min, max, unit } = field;
    const [low = min / unit.size, high = max / unit.size] = field.offered ?? [];
    const isTime = unit.name !== "" && /_us($|_)/.test(key);
    const hint = isTime ? t("{min} to {max}", { min: span(min), max: span(max) }) : t("{min} to {max}", { min: low, max: high });
    const input = h("input", {
      type: "number",
      key,
      id: `setting-${key}`,
      value: String(value / unit.size),
      min: low,
      max: high,
      step: "any",
      "aria-describedby": `about-${key}`,
    });
    input.addEventListener("change", () => {
      const typed = Math.round(input.valueAsNumber * unit.size);
      if (Number.isNaN(typed) || typed < min || typed > max) {
        this.#show({ key, reason: t("{setting} must be {range}.", { setting: label, range: hint }) });
      } else this.#run(field.set(typed), field, amount(typed, unit));
    });
    return h(
      "div",
      { class: "setting" },
      h("label", { for: `setting-${key}` }, label),
      h("span", { class: "amount" }, input, unit.name),
      h("p", { class: "muted", id: `about-${key}` }, [field.about, hint].filter(Boolean).join(" ")),
    );
  }

  #choice(choice: Choice) {
    const { key, label, about, value, choices } = choice;
    const select = h(
      "select",
      { key, id: `setting-${key}`, "aria-describedby": `about-${key}` },
      ...choices.map((name, n) => h("option", { value: String(n), selected: n === value }, name)),
    );
    select.addEventListener("change", () =>
      this.#run(choice.set(Number(select.value)), choice, choices[Number(select.value)] ?? ""),
    );
    return h(
      "div",
      { class: "setting" },
      h("label", { for: `setting-${key}` }, label),
      select,
      h("p", { class: "muted", id: `about-${key}` }, about),
    );
  }

  #run(changed: Plan, { key, label }: Field | Choice, value: string) {
    if (!this.app.run.traits.replaysActions) return this.#startCleanRun(changed, key, { setting: label, value });
    const plan = this.#withoutRefusedRequests(changed);
    const otherNodes = this.#otherNodes(plan);
    const bare = otherNodes ?? this.#otherMode(plan);
    const tried = bare ? null : this.app.wasm.instance?.open({ plan });
    if (bare) {
      const change = { setting: label, value };
      const said = otherNodes
        ? t("{setting}: {value}. That takes other nodes, so a new run starts without the scenario.", change)
        : t("{setting}: {value}. This mode has other requests, so a new run starts without the scenario.", change);
      if (this.app.runs.openBeside({ plan: bare })) this.app.caption.say(said);
      this.#show(null);
    } else if (tried?.ok) {
      tried.value.free();
      if (this.app.run.isPair) void replayWith(this.app, plan, `${label}: ${value}`);
      else runAgain(this.app, plan, t("The scenario restarts. {setting}: {value}.", { setting: label, value }));
      this.#show(null);
    } else if (tried) this.#show({ key, reason: explain(tried.error, this.app.run.need().rules().settings) });
  }

  /** A playground does not replay the reader's faults, which would hit other nodes in a cluster of another size. */
  #startCleanRun(changed: Plan, key: string, change: { setting: string; value: string }) {
    const plan = this.#withoutRefusedRequests({ ...changed, interventions: [] });
    const tried = this.app.wasm.instance?.open({ plan });
    if (!tried) return;
    if (!tried.ok) return this.#show({ key, reason: explain(tried.error, this.app.run.need().rules().settings) });
    // A playground with scripted requests is recognized by them, and this change may have ruled them out.
    if (!tried.value.playground()) plan.settings = [...plan.settings, { name: "playground", value: 1 }];
    tried.value.free();
    restart(this.app, plan, t("A new run starts. {setting}: {value}.", change));
    this.#show(null);
  }

  /** A playground's own requests, and then its planned actions, give way to settings that rule them out. */
  #withoutRefusedRequests(plan: Plan): Plan {
    if (!this.app.run.invitesActions) return plan;
    const opens = (plan: Plan) => {
      const tried = this.app.wasm.instance?.open({ plan });
      if (tried?.ok) tried.value.free();
      return tried?.ok;
    };
    const idle: Plan = { ...plan, workload: { generator: null, operations: [] } };
    return [plan, idle].find(opens) ?? { ...idle, faults: [] };
  }

  /** The plan without its parts about single nodes, if the servers follow from the settings and have changed. Otherwise null. */
  #otherNodes(plan: Plan) {
    const lab = this.app.run.need();
    if (this.app.run.isPair || !hasDerivedServers(lab)) return null;
    const bare = (of: Plan): Plan => ({
      ...of,
      nodes: [],
      clocks: [],
      pairs: [],
      faults: [],
      interventions: [],
      lesson: undefined,
    });
    const [before, after] = [lab.plan(), plan].map((each) => {
      const tried = this.app.wasm.instance?.open({ plan: bare(each) });
      if (!tried?.ok) return null;
      const names = tried.value.nodes().flatMap(({ client, name }) => (client ? [] : name));
      tried.value.free();
      return names.join();
    });
    return after === null || after === before ? null : bare(plan);
  }

  /** The plan without requests, faults and actions, if its mode has another request form than the open run. Otherwise null. */
  #otherMode(plan: Plan) {
    const bare: Plan = {
      ...plan,
      workload: { ...plan.workload, operations: [] },
      faults: [],
      interventions: [],
      lesson: undefined,
    };
    const tried = this.app.run.isPair ? null : this.app.wasm.instance?.open({ plan: bare });
    if (!tried?.ok) return null;
    const differs = tried.value.term("request") !== this.app.run.need().term("request");
    tried.value.free();
    return differs ? bare : null;
  }

  /** Draws the form after a change. A refused field shows its previous value again. */
  #show(refused: { key: string; reason: string } | null) {
    this.#refused = refused;
    this.#edits += 1;
    this.#draw();
  }
}
customElements.define("netsplit-settings", Settings);

/** The notice about a setting that the plan names, if there is one. */
function noticeOf(setting: string, notices: NoticeRow[]) {
  const notice = notices.find(({ name, path }) => name === setting && !path.startsWith("plan.mutants"));
  return notice && h("p", { class: "setting-refused", role: "status" }, notice.text);
}

/** A setting whose values have names. */
interface Choice {
  key: string;
  label: string;
  about: string;
  value: number;
  choices: string[];
  set: (value: number) => Plan;
}

/** Whether the number of servers follows from the settings and the design. The lab then keeps it. */
function hasDerivedServers(lab: Lab) {
  const { servers, clients } = lab.plan().cluster;
  return lab.planFor(servers + 1, clients)?.cluster.servers === servers;
}

/** Fields for the node counts and the request rate. */
function clusterFields(plan: Plan, lab: Lab): Field[] {
  const { cluster } = plan;
  const { generator } = plan.workload;
  const sized = (part: "servers" | "clients", label: string, min: number): Field => ({
    key: part,
    label,
    value: cluster[part],
    min,
    max: NODES_MAX - cluster[part === "servers" ? "clients" : "servers"],
    unit: COUNT,
    set: (value) => {
      const { servers, clients } = part === "servers" ? { ...cluster, servers: value } : { ...cluster, clients: value };
      return lab.planFor(servers, clients) ?? plan;
    },
  });
  const servers = sized("servers", lab.term("servers") ?? t("Servers"), 1);
  if (lab.program()) servers.max = PROGRAMS_MAX + (JSON.parse(plan.design ?? "{}").services?.length ?? 0);
  else if (!hasDerivedServers(lab)) servers.offered = lab.serverRange();
  const clients = sized("clients", lab.term("clients") ?? t("Clients"), 0);
  const fields = hasDerivedServers(lab) ? [clients] : [servers, clients];
  if (!generator) return fields;
  const mean = (generator.every_us_min + generator.every_us_max) / 2;
  const slower = (value: number) => (us: number) => Math.max(1, Math.round((us * 1e9) / value / mean));
  const load: Field = {
    key: "load",
    label: lab.term("load") ?? t("Requests per client per second"),
    // In thousandths, because some rates are below one request per second.
    value: Math.round(1e9 / mean),
    min: 1,
    max: 10_000_000,
    unit: { name: "", size: 1_000 },
    set: (value) => {
      const [every_us_min = 1, every_us_max = 1] = [generator.every_us_min, generator.every_us_max].map(slower(value));
      return { ...plan, workload: { ...plan.workload, generator: { ...generator, every_us_min, every_us_max } } };
    },
  };
  return [...fields, load];
}

function ownSettings(plan: Plan, node?: number) {
  return plan.nodes.filter((each) => each.node === node).flatMap(({ settings }) => settings);
}

/** The field for a system setting: a choice for booleans and enums, an input for numbers. */
function settingField(plan: Plan, run: Which, setting: RulesText["settings"][number], node?: number): Field | Choice {
  const { name, label, about, min, max } = setting;
  const own = ownSettings(plan, node);
  const value = [...variantOf(plan, run).settings, ...own].findLast((each) => each.name === name)?.value ?? setting.default;
  const set = (value: number): Plan => {
    if (node === undefined) return withSetting(plan, run, { name, value });
    const entry = {
      node,
      name: plan.nodes.findLast((each) => each.node === node && each.name)?.name ?? null,
      settings: [...own.filter((each) => each.name !== name), { name, value }],
    };
    return { ...plan, nodes: [...plan.nodes.filter((each) => each.node !== node), entry] };
  };
  const choices = setting.choices.length > 0 ? setting.choices : min === 0 && max === 1 ? [t("off"), t("on")] : null;
  return choices
    ? { key: name, label, about, value, choices, set }
    : { key: name, label, about, value, min, max, unit: unitOf(name, setting.default || max), set };
}
