/**
 * `<netsplit-rules>`: the rules that the papers name, with their source, and their broken versions: right and wrong lines
 * beside each other, and a switch.
 */

import { linkTo } from "../app/address.ts";
import { setMutant } from "../app/run-again.ts";
import type { MutantRow as Mutant, RuleSource as Rule } from "../netsplit.js";
import { h, redraw } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { TabPart } from "../ui/part.ts";
import { unchecked } from "../ui/words.ts";
import { rightAndWrong, rulesOf, ruleWords } from "./rule-code.ts";

class Rules extends TabPart {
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
    return [
      h("p", null, t("Each switch breaks one rule of the protocol. If a scenario shows the consequences, the switch opens it.")),
      ...topics(rulesOf(this.app, system)?.rules ?? []).map(([topic, rules]) =>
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
                mutants.filter((mutant) => mutant.rule === rule.name),
              ),
            ),
          ),
        ),
      ),
    ];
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
      onchange: () => this.#switch(mutant, input),
    });
    const card = this.#card(mutant);
    const wrong = rule.wrong.find((each) => each.mutant === mutant.id);
    return h(
      "div",
      { class: "variant" },
      h("label", { class: "toggle" }, input, h("span", null, mutant.name), " ", h("code", { class: "muted" }, mutant.id)),
      h("p", null, mutant.about),
      h(
        "p",
        { class: "muted" },
        this.#falls(mutant),
        " ",
        card && h("a", { key: `card ${mutant.id}`, href: linkTo(card.id) }, card.title),
      ),
      wrong && rightAndWrong(rule, wrong.lines),
    );
  }

  /** Its scenario shows best what a broken rule does; where there is none, this run is run again with it. */
  #switch(mutant: Mutant, input: HTMLInputElement) {
    const card = this.#card(mutant);
    if (input.checked && card && card.id !== this.app.run.scenario?.id) {
      // The switch turns on once that scenario has opened.
      input.checked = false;
      this.app.navigation.visit(card.id);
    } else void setMutant(this.app, mutant.id, input);
  }

  /** What comes of it, in words. */
  #falls(mutant: Mutant) {
    const property = this.app.lab?.rules().properties.find((property) => property.id === mutant.falls)?.name;
    return property ? t("{property} is violated.", { property }) : (unchecked()[mutant.falls] ?? "");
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
