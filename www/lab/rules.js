// @ts-check
/**
 * `<netsplit-rules>`: the rules that the papers name, with their source, and their broken versions: right and wrong lines
 * beside each other, and a switch.
 *
 * @typedef {import("../netsplit.js").MutantRow} Mutant
 * @typedef {import("./rule-code.js").Rule} Rule
 */
import { linkTo } from "./address.js";
import { setMutant } from "./broken-rules.js";
import { h, redraw } from "./dom.js";
import { t } from "./language.js";
import { rightAndWrong, rulesOf, ruleWords } from "./rule-code.js";
import { TabPart } from "./tab.js";
import { unchecked } from "./unchecked.js";

class Rules extends TabPart {
  setUp() {
    this.keep([], () => this.#draw());
  }

  #draw() {
    const { system } = this.app;
    if (!system) return;
    redraw(this, [this.app.scenario?.id, system], () => this.#topics(system.id));
  }

  /** @param {string} system */
  #topics(system) {
    const { mutants = [] } = this.app.lab?.rules() ?? {};
    return [
      h("p", null, t("Each switch breaks one rule of the protocol. If a scenario shows the consequences, the switch opens it.")),
      ...topics(rulesOf(this.app, system)?.rules ?? []).map(([topic, rules]) =>
        h(
          "section",
          null,
          topic && h("h3", null, topic),
          h("ul", { class: "rules" }, rules.map((rule) => this.#rule(rule, mutants.filter((mutant) => mutant.rule === rule.name)))),
        ),
      ),
    ];
  }

  /** @param {Rule} rule @param {Mutant[]} mutants */
  #rule(rule, mutants) {
    return h("li", null, h("h4", null, h("code", null, rule.name)), ...ruleWords(rule), ...mutants.map((mutant) => this.#mutant(rule, mutant)));
  }

  /** @param {Rule} rule @param {Mutant} mutant */
  #mutant(rule, mutant) {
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
      h("p", { class: "muted" }, this.#falls(mutant), " ", card && h("a", { key: `card ${mutant.id}`, href: linkTo(card.id) }, card.title)),
      wrong && rightAndWrong(rule, wrong.lines),
    );
  }

  /** Its scenario shows best what a broken rule does; where there is none, this run is run again with it. @param {Mutant} mutant @param {HTMLInputElement} input */
  #switch(mutant, input) {
    const card = this.#card(mutant);
    if (input.checked && card && card.id !== this.app.scenario?.id) {
      // The switch turns on once that scenario has opened.
      input.checked = false;
      this.app.visit(card.id);
    } else void setMutant(this.app, mutant.id, input);
  }

  /** What comes of it, in words. @param {Mutant} mutant */
  #falls(mutant) {
    const property = this.app.lab?.rules().properties.find((property) => property.id === mutant.falls)?.name;
    return property ? t("{property} is violated.", { property }) : (unchecked()[mutant.falls] ?? "");
  }

  /** @param {Mutant} mutant */
  #card(mutant) {
    return this.app.catalogue.find((each) => each.id === mutant.scenario);
  }
}
customElements.define("netsplit-rules", Rules);

/** @param {Rule[]} rules @returns {[string, Rule[]][]} */
function topics(rules) {
  /** @type {Map<string, Rule[]>} */
  const topics = new Map();
  for (const rule of rules) topics.set(rule.topic, [...(topics.get(rule.topic) ?? []), rule]);
  return [...topics];
}
