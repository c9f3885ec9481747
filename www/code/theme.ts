/** The editor's styles. They use the page's tokens, which follow the theme and reach into the shadow root. */

import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const tint = (token: string) => `color-mix(in srgb, var(${token}) 11%, var(--paper))`;
/** Keeps a hue's contrast on a tinted line. */
const strong = (token: string) => `color-mix(in srgb, var(${token}) 75%, var(--ink))`;

const layout = EditorView.theme({
  "&": { height: "100%", fontSize: "calc(var(--size-small) + 0.5px)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { overflow: "auto", fontFamily: "var(--mono)", lineHeight: "1.5" },
  ".cm-content": { padding: "var(--s2) 0", caretColor: "var(--ink)", textWrap: "wrap" },
  // A wrapped line continues further right than the code is usually indented.
  ".cm-line": { paddingLeft: "calc(8ch + 4px)", textIndent: "-8ch" },
  ".cm-gutters": { border: "none", background: "none", color: "var(--muted)" },
  ".cm-lineNumbers .cm-gutterElement": { padding: "0 var(--s1) 0 var(--s2)" },
  ".cm-specialChar": { color: "var(--violated)" },
  "&.cm-focused .cm-matchingBracket": { background: "none", outline: "1px solid var(--line)" },
  ".sent": { "--mark": "var(--epoch-1)", background: tint("--epoch-1") },
  ".error": { "--mark": "var(--violated)", background: tint("--violated") },
  ".note": {
    padding: "2px var(--s3) var(--s1)",
    color: "var(--mark)",
    font: "600 var(--size-small) / 1.35 var(--font)",
  },
});

const colors = HighlightStyle.define([
  { tag: tags.keyword, color: strong("--epoch-4"), fontWeight: "600" },
  { tag: [tags.string, tags.regexp], color: strong("--epoch-3") },
  { tag: [tags.number, tags.bool, tags.null], color: strong("--epoch-2") },
  { tag: tags.comment, color: "var(--muted)" },
]);

export const theme = [layout, syntaxHighlighting(colors)];
