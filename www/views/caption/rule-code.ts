/** Shows rules from the protocol's source: description, origin, and the correct and broken code. */

import type { Parts } from "../../app/app.ts";
import { h } from "../../base/dom.ts";
import { ruleTexts, t } from "../../base/language.ts";
import type { Excerpts, RuleSource as Rule } from "../../netsplit.js";

type App = Parts;

/** In the page's language. */
export function rulesOf(app: App, system: string): Excerpts | null {
  const excerpts = app.lab?.ruleSource(system);
  return excerpts ? translated(system, excerpts, ruleTexts()) : null;
}

function translated(system: string, { source, rules }: Excerpts, words: Record<string, string>): Excerpts {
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

/** A rule's description and origin. */
export function ruleWords(rule: Rule) {
  return [
    ...rule.about.map((paragraph) => h("p", null, inWords(paragraph))),
    h("p", { class: "muted" }, rule.sources.join("; ")),
  ];
}

/** @param text may contain `code` and *emphasis* */
const inWords = (text: string) =>
  text
    .split(/(`[^`]*`|\*[^*]*\*)/)
    .map((part) =>
      part.startsWith("`") ? h("code", null, part.slice(1, -1)) : part.startsWith("*") ? h("em", null, part.slice(1, -1)) : part,
    );

/**
 * A whole function, scrollable by keyboard. Highlights lines that only the broken version has.
 * @param wrong the body of the active broken version
 */
export function ruleCode(rule: Rule, wrong?: string[]) {
  return h(
    "pre",
    {
      class: "code",
      tabindex: 0,
      role: "region",
      "aria-label": wrong ? t("Code of {rule}, broken version", { rule: rule.name }) : t("Code of {rule}", { rule: rule.name }),
    },
    h("code", null, ...rule.head.map(line), ...(wrong ? marked(wrong, rule.right) : rule.right.map(line)), line("}")),
  );
}

/** The correct and broken code side by side. */
export function rightAndWrong(rule: Rule, wrong: string[]) {
  const side = (title: string, lines: HTMLElement[]) =>
    h("figure", null, h("figcaption", null, title), h("pre", { class: "code" }, h("code", null, ...lines)));
  return h(
    "div",
    { class: "sides" },
    side(
      t("Correct"),
      rule.right.map((text) => line(text.slice(4))),
    ),
    side(
      t("Broken"),
      marked(
        wrong.map((text) => text.slice(4)),
        rule.right.map((text) => text.slice(4)),
      ),
    ),
  );
}

/** @param others lines that are not among these are marked */
const marked = (lines: string[], others: string[]) =>
  lines.map((text) => (others.includes(text) ? line(text) : h("mark", null, ...breakable(`${text}\n`))));

const line = (text: string) => h("span", null, ...breakable(`${text}\n`));

/** Allows line breaks before a dot, after an opening bracket or bar, and at spaces. */
const breakable = (text: string) =>
  text.split(/(?<=[(|])(?=\w)|(?<!\.)(?=\.\w)/).flatMap((part, n) => (n > 0 ? [h("wbr"), part] : [part]));
