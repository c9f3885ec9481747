/**
 * Finds the code blocks of `netsplit` fences, and keeps one replacement for each. A block stays in the page, hidden, because a
 * framework such as React fails if a node that it has rendered is gone.
 */

/** What MkDocs, its SuperFences, reveal.js, Sphinx, Docusaurus and VitePress make of a code fence. */
const FENCES = "pre > code.language-netsplit, pre.netsplit, pre > code.netsplit, div.highlight-netsplit, div.language-netsplit";
const BLOCK = "data-netsplit-fence";
const REPLACEMENT = "data-netsplit-replacement";

/** A wrapper holds its replacement, and loses the look of code. A bare `pre` is followed by it. */
export const BLOCK_STYLE = `
div[${BLOCK}] { all: unset !important; display: block !important }
pre[${BLOCK}], div[${BLOCK}] > :not([${REPLACEMENT}]) { display: none !important }`;

/** Makes the element that stands for a fence. `signal` tells when that has gone. */
type Replace = (text: string, signal: AbortSignal) => HTMLElement;

const shown = new Map<Element, { text: string; replacement: HTMLElement; life: AbortController }>();

/** Brings the replacements in line with the page, whose blocks may have come, gone or changed their text. */
export function updateBlocks(replace: Replace) {
  const texts = findBlocks();
  for (const [block, { text, replacement, life }] of shown) {
    if (texts.get(block) === text && replacement.parentNode === holderOf(block)) continue;
    life.abort();
    replacement.remove();
    block.removeAttribute(BLOCK);
    shown.delete(block);
  }
  removeCopies();
  for (const [block, text] of texts) {
    if (shown.has(block)) continue;
    const life = new AbortController();
    const replacement = replace(text, life.signal);
    shown.set(block, { text, replacement, life });
    block.setAttribute(BLOCK, "");
    replacement.setAttribute(REPLACEMENT, "");
    if (holderOf(block) === block) block.append(replacement);
    else block.after(replacement);
  }
}

const holderOf = (block: Element) => (block.localName === "pre" ? block.parentNode : block);

/** The text of each block. */
function findBlocks() {
  const texts = new Map<Element, string>();
  for (const found of document.querySelectorAll(FENCES)) {
    if (found.parentElement?.closest(FENCES)) continue;
    const block = found.closest("pre") ?? found;
    const code = found.querySelector("pre code") ?? found.querySelector("pre") ?? found;
    if (!texts.has(block)) texts.set(block, textOf(code));
  }
  return texts;
}

/** The text with the line breaks that a reader sees. Highlighters end lines with `<br>`, or give each an element. */
function textOf(node: Node): string {
  if (node instanceof Text) return node.data;
  if (!(node instanceof Element) || node.hasAttribute(REPLACEMENT)) return "";
  if (node.localName === "br") return "\n";
  const text = Array.from(node.childNodes, textOf).join("");
  return node.matches("div, tr") && !text.endsWith("\n") ? `${text}\n` : text;
}

/** A host that restores a part of its page from HTML, as reveal.js does after its scroll view, makes dead copies. */
function removeCopies() {
  const own = new Set<Element>(Array.from(shown.values(), ({ replacement }) => replacement));
  for (const replacement of document.querySelectorAll(`[${REPLACEMENT}]`)) if (!own.has(replacement)) replacement.remove();
}
