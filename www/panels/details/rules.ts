/** `<netsplit-rules>`: the protocol's rules with their source code. Each broken version has a diff and a switch. */

import { linkTo } from "../../app/address/address.ts";
import { TabPart } from "../../app/elements/part.ts";
import { ANY } from "../../app/explorer/choices.ts";
import { runWithCorrectRules, toggleRule } from "../../app/run/run-again.ts";
import { h, redraw } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { unchecked } from "../../base/words.ts";
import type { MutantRow as Mutant, RuleSource as Rule } from "../../netsplit.js";
import { rightAndWrong, rulesOf, ruleWords } from "../../views/caption/rule-code.ts";

class Rules extends TabPart<
  "settings" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "runs" | "navigation" | "explorer" | "searchLesson"
> {
  setUp() {
    this.keep([], () => this.#draw());
  }

  #draw() {
    const { system } = this.app.run;
    if (!system) return;
    redraw(this, [this.app.run.scenario?.id, system], () => this.#topics(system.id));
  }

  #topics(system: string) {
    const { mutants = [] } = this.app.lab?.rules() ?? {};
    const all = rulesOf(this.app, system)?.rules ?? [];
    const broken = mutants.filter(({ on }) => on);
    return [
      broken.length > 0 && this.#broken(broken, all),
      h(
        "p",
        null,
        !this.app.run.traits.allowsOtherPlans
          ? t("In a challenge, only its own switches change rules and settings.")
          : t(
              "Each switch breaks one rule and restarts this run with your actions. Each link opens a scenario that shows the consequences.",
            ),
      ),
      ...topics(all).map(([topic, rules]) =>
        h(
          "section",
          null,
          topic && h("h3", null, topic),
          h(
            "ul",
            { class: "rules" },
            rules.map((rule) =>
              this.#rule(
                rule,
                mutants.filter((mutant) => mutant.rule === rule.name && !mutant.on),
              ),
            ),
          ),
        ),
      ),
    ];
  }

  #broken(broken: Mutant[], rules: Rule[]) {
    const [first, second] = broken;
    const notices = this.app.run
      .need()
      .notices()
      .filter(({ path }) => path.startsWith("plan.mutants"));
    const property = first?.checked && !second ? first.falls : ANY;
    return h(
      "section",
      { class: "broken-rules" },
      h("h3", null, t("Broken in this run")),
      notices.map(({ text }) => h("p", { class: "setting-refused" }, text)),
      this.app.run.traits.allowsOtherPlans &&
        h(
          "button",
          { type: "button", key: "correct", onclick: () => runWithCorrectRules(this.app) },
          t("Run again with the correct {n|rule|rules}", { n: broken.length }),
        ),
      broken.some(({ checked }) => checked) &&
        this.app.explorer.isOffered &&
        h("button", { type: "button", key: "search", onclick: () => this.#search(property) }, t("Search for a failure")),
      broken.flatMap((mutant) => rules.filter(({ name }) => name === mutant.rule).map((rule) => this.#mutant(rule, mutant))),
    );
  }

  /** @param goal the id of the property to violate, or `ANY` */
  #search(goal: string) {
    const { explorer } = this.app;
    explorer.choose({ method: "guided", from: "start", goal, varies: true });
    void explorer.start();
    explorer.reveal(true);
    document.getElementById("tab-properties")?.focus();
  }

  #rule(rule: Rule, mutants: Mutant[]) {
    return h(
      "li",
      null,
      h("h4", null, h("code", null, rule.name)),
      ...ruleWords(rule),
      ...mutants.map((mutant) => this.#mutant(rule, mutant)),
    );
  }

  #mutant(rule: Rule, mutant: Mutant) {
    const input = h("input", {
      type: "checkbox",
      role: "switch",
      key: mutant.id,
      checked: mutant.on,
      disabled: !this.app.run.traits.allowsOtherPlans,
      onchange: () => this.#switch(mutant, input),
    });
    const card = this.app.run.allowsLinks && this.#card(mutant);
    const wrong = rule.wrong.find((each) => each.mutant === mutant.id);
    return h(
      "div",
      { class: "variant" },
      h("label", { class: "toggle" }, input, h("span", null, mutant.name), " ", h("code", { class: "muted" }, mutant.id)),
      h("p", null, mutant.about),
      h(
        "p",
        { class: "muted" },
        this.#consequence(mutant),
        " ",
        card && h("a", { key: `card ${mutant.id}`, href: linkTo(card.id) }, card.title),
      ),
      wrong && rightAndWrong(rule, wrong.lines),
    );
  }

  #switch(mutant: Mutant, input: HTMLInputElement) {
    toggleRule(this.app, mutant);
    // The lab may have refused the changed plan.
    input.checked = this.app.run.system?.broken.some(({ id }) => id === mutant.id) ?? false;
  }

  /** Describes the consequences of a broken rule. */
  #consequence(mutant: Mutant) {
    const property = this.app.lab?.rules().properties.find((property) => property.id === mutant.falls)?.name;
    return property ? t("This can violate {property}.", { property }) : (unchecked()[mutant.falls] ?? "");
  }

  #card(mutant: Mutant) {
    return this.app.wasm.catalogue.find((each) => each.id === mutant.scenario);
  }
}
customElements.define("netsplit-rules", Rules);

function topics(rules: Rule[]): [string, Rule[]][] {
  const topics: Map<string, Rule[]> = new Map();
  for (const rule of rules) topics.set(rule.topic, [...(topics.get(rule.topic) ?? []), rule]);
  return [...topics];
}
