// @ts-check
/**
 * Shows rules from the protocol's source: description, origin, and the correct and broken code.
 *
 * @typedef {import("../netsplit.js").RuleSource} Rule
 * @typedef {import("../netsplit.js").Excerpts} Excerpts
 */
import { h } from "./dom.js";
import { ruleTexts, t } from "./language.js";

/** @param {import("./app.js").App} app @param {string} system @returns {Excerpts | null} in the page's language */
export function rulesOf(app, system) {
  const excerpts = app.lab?.ruleSource(system);
  return excerpts ? translated(system, excerpts, ruleTexts()) : null;
}

/** @param {string} system @param {Excerpts} excerpts @param {Record<string, string>} words @returns {Excerpts} */
function translated(system, { source, rules }, words) {
  return {
    source,
    rules: rules.map((rule) => ({
      ...rule,
      topic: words[`topic.${rule.topic}`] ?? rule.topic,
      about: words[`${system}.${rule.name}`]?.split("\n") ?? rule.about,
      sources: rule.sources.map((each) => words[`source.${each}`] ?? each),
    })),
  };
}

/** A rule in words, and where it is from. @param {Rule} rule */
export function ruleWords(rule) {
  return [...rule.about.map((paragraph) => h("p", null, inWords(paragraph))), h("p", { class: "muted" }, rule.sources.join("; "))];
}

/** @param {string} text with `names of the code` and *stress* */
const inWords = (text) =>
  text.split(/(`[^`]*`|\*[^*]*\*)/).map((part) => (part.startsWith("`") ? h("code", null, part.slice(1, -1)) : part.startsWith("*") ? h("em", null, part.slice(1, -1)) : part));

/**
 * A whole function, which the keyboard can scroll. Lines that only the broken version has are marked.
 *
 * @param {Rule} rule @param {string[]} [wrong] the body of the variant that is in force
 */
export function ruleCode(rule, wrong) {
  return h(
    "pre",
    { class: "code", tabindex: 0, role: "region", "aria-label": wrong ? t("Code of {rule}, broken version", { rule: rule.name }) : t("Code of {rule}", { rule: rule.name }) },
    h("code", null, ...rule.head.map(line), ...(wrong ? marked(wrong, rule.right) : rule.right.map(line)), line("}")),
  );
}

/** The right and the wrong lines beside each other. @param {Rule} rule @param {string[]} wrong */
export function rightAndWrong(rule, wrong) {
  const side = (/** @type {string} */ title, /** @type {HTMLElement[]} */ lines) =>
    h("figure", null, h("figcaption", null, title), h("pre", { class: "code" }, h("code", null, ...lines)));
  return h(
    "div",
    { class: "sides" },
    side(t("Correct"), rule.right.map((text) => line(text.slice(4)))),
    side(t("Broken"), marked(wrong.map((text) => text.slice(4)), rule.right.map((text) => text.slice(4)))),
  );
}

/** @param {string[]} lines @param {string[]} others lines that are not among these are marked */
const marked = (lines, others) => lines.map((text) => (others.includes(text) ? line(text) : h("mark", null, ...breakable(`${text}\n`))));

/** @param {string} text */
const line = (text) => h("span", null, ...breakable(`${text}\n`));

/** Where a line is longer than there is room, it goes on before a dot, after an opening bracket or bar, or at a space. @param {string} text */
const breakable = (text) => text.split(/(?<=[(|])(?=\w)|(?<!\.)(?=\.\w)/).flatMap((part, n) => (n > 0 ? [h("wbr"), part] : [part]));
