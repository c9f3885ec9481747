/** `<netsplit-settings>`: the size of the cluster, its load, and everything that its system lets one set. A change runs it again. */

import { runAgain } from "../app/run-again.ts";
import type { Lab, RulesText } from "../netsplit.js";
import { h, redraw } from "../ui/dom.ts";
import { numbers, t } from "../ui/language.ts";
import { TabPart } from "../ui/part.ts";
import { span, type Unit, unitOf } from "./unit.js";

/** The part of a plan that is set here. */
interface Plan {
  cluster: { servers: number; clients: number };
  settings: { name: string; value: number }[];
  workload: { generator: { every_us_min: number; every_us_max: number } | null };
}

/** A number that can be typed, and what to do with it. */
interface Field {
  key: string;
  label: string;
  about?: string;
  value: number;
  min: number;
  max: number;
  unit: Unit;
  set: (value: number) => Plan;
}

const COUNT: Unit = { name: "", size: 1 };
const NODES_MAX = 999;

class Settings extends TabPart {
  setUp() {
    this.keep([], () => this.#draw());
  }

  #draw() {
    const { lab } = this.app;
    const { system } = this.app.run;
    if (!lab || !system) return;
    const plan = lab.plan() as Plan;
    redraw(this, [system.id, plan.cluster, plan.settings, plan.workload.generator], () => [
      h("p", null, t("Changing a setting restarts the scenario with the same seed and replays your actions.")),
      this.#group(t("Cluster"), clusterFields(plan, lab)),
      this.#group(
        t("Settings"),
        lab.rules().settings.map((setting) => settingField(plan, setting)),
      ),
    ]);
  }

  #group(title: string, fields: (Field | Choice)[]) {
    return h(
      "section",
      { class: "settings" },
      h("h3", null, title),
      ...fields.map((field) => ("choices" in field ? this.#choice(field) : this.#number(field))),
    );
  }

  #number(field: Field) {
    const { key, label, value, min, max, unit } = field;
    const [low, high] = [min / unit.size, max / unit.size];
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
        this.app.caption.say(t("{setting} must be {range}.", { setting: label, range: hint }));
        input.value = String(value / unit.size);
      } else this.#run(field.set(typed), label, `${numbers(typed / unit.size)} ${unit.name}`.trim());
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
      this.#run(choice.set(Number(select.value)), label, choices[Number(select.value)] ?? ""),
    );
    return h(
      "div",
      { class: "setting" },
      h("label", { for: `setting-${key}` }, label),
      select,
      h("p", { class: "muted", id: `about-${key}` }, about),
    );
  }

  #run(plan: Plan, setting: string, value: string) {
    runAgain(this.app, plan, t("The scenario restarts. {setting}: {value}.", { setting, value }));
    // What was refused shows its old value again.
    redraw(this, null, () => []);
    this.#draw();
  }
}
customElements.define("netsplit-settings", Settings);

/** A setting whose values have names. */
interface Choice {
  key: string;
  label: string;
  about: string;
  value: number;
  choices: string[];
  set: (value: number) => Plan;
}

/** Who takes part, and how much clients ask for. */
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
      return (lab.planFor(servers, clients) as Plan | null) ?? plan;
    },
  });
  const fields = [sized("servers", t("Servers"), 1), sized("clients", t("Clients"), 0)];
  if (!generator) return fields;
  const mean = (generator.every_us_min + generator.every_us_max) / 2;
  const slower = (value: number) => (us: number) => Math.max(1, Math.round((us * 1e9) / value / mean));
  const load: Field = {
    key: "load",
    label: t("Requests per client per second"),
    // In thousandths: some ask less than once a second.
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

/** A setting of the system as a field: a switch and a word are chosen, a number is typed. */
function settingField(plan: Plan, setting: RulesText["settings"][number]): Field | Choice {
  const { name, label, about, min, max } = setting;
  const value = plan.settings.findLast((each) => each.name === name)?.value ?? setting.default;
  const set = (value: number): Plan => ({
    ...plan,
    settings: [...plan.settings.filter((each) => each.name !== name), { name, value }],
  });
  const choices = setting.choices.length > 0 ? setting.choices : min === 0 && max === 1 ? [t("off"), t("on")] : null;
  return choices
    ? { key: name, label, about, value, choices, set }
    : { key: name, label, about, value, min, max, unit: unitOf(name, setting.default || max), set };
}
