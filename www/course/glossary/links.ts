/**
 * Links the terms in each element with `data-terms` to the glossary, and each `<netsplit-source>` to its work. The texts have no
 * markup, so they read the same before this module has loaded.
 */

import type { LabRoot } from "../../app/elements/root.ts";
import { h } from "../../base/dom.ts";
import { language } from "../../base/language.ts";
import { addressOf } from "./bibliography.ts";
import { followTerm, termFor } from "./definition.ts";
import { Glossary } from "./glossary.ts";

/** The glossaries by language and system. */
const glossaries = new Map<string, Glossary>();
const searched = new WeakSet<Text>();

function glossaryAt(element: Element) {
  const run = element.closest<LabRoot>("netsplit-lab")?.app.run;
  if (!run?.lab || !run.system || run.failure) return undefined;
  const key = `${language()} ${run.system.id}`;
  if (!glossaries.has(key)) glossaries.set(key, new Glossary(language(), run.lab.help().glossary));
  return glossaries.get(key);
}

/** The texts in an element, except those of controls and terms. */
function textsIn(node: Node): Text[] {
  if (node instanceof Text) return [node];
  if (node instanceof Element && node.matches("a, button, label, [data-term]")) return [];
  return [...node.childNodes].flatMap(textsIn);
}

/** Links the first use of each term. Neighboring paragraphs count as one text. */
function linkTerms(element: Element) {
  const texts = textsIn(element).filter((text) => !searched.has(text));
  const glossary = texts.length > 0 && glossaryAt(element);
  if (!glossary) return;
  const neighbors = element.parentElement?.querySelectorAll<HTMLElement>(":scope > [data-terms] [data-term]") ?? [];
  const linked = new Set([...neighbors].map(({ dataset }) => dataset.term));
  for (const text of texts) {
    const parts: (string | Node)[] = [];
    let done = 0;
    for (const { start, end, entry } of glossary.mentionsIn(text.data)) {
      if (linked.has(entry.term)) continue;
      linked.add(entry.term);
      parts.push(text.data.slice(done, start), termFor(entry, text.data.slice(start, end)));
      done = end;
    }
    if (done > 0) text.replaceWith(...parts, text.data.slice(done));
  }
  for (const text of textsIn(element)) searched.add(text);
}

function linkAll() {
  for (const element of document.querySelectorAll("[data-terms]")) linkTerms(element);
  followTerm();
}

new MutationObserver(linkAll).observe(document.body, { childList: true, subtree: true, attributeFilter: ["data-terms"] });
linkAll();

class Source extends HTMLElement {
  connectedCallback() {
    const citation = this.textContent ?? "";
    const href = addressOf(citation);
    if (href) this.replaceChildren(h("a", { href, target: "_blank", rel: "noopener noreferrer" }, citation));
  }
}
customElements.define("netsplit-source", Source);
