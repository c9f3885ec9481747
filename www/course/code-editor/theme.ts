/** The editor's styles. They use the page's tokens, which follow the theme and reach into the shadow root. */

import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const tint = (token: string) => `color-mix(in srgb, var(${token}) 11%, var(--paper))`;
/** Keeps a hue's contrast on a tinted line. */
const strong = (token: string) => `color-mix(in srgb, var(${token}) 75%, var(--ink))`;

const layout = EditorView.theme({
  "&": { height: "100%", fontSize: "0.8125rem" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { overflow: "auto", fontFamily: "var(--mono)", lineHeight: "calc(17 / 13)" },
  ".cm-content": { padding: "2px 0", caretColor: "var(--ink)", textWrap: "wrap" },
  // A wrapped line continues further right than the code is usually indented.
  ".cm-line": { display: "flow-root", paddingLeft: "calc(8ch + 8px)", textIndent: "-8ch" },
  ".cm-gutters": { border: "none", background: "var(--raised)", color: "var(--muted)" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "calc(3ch + 10px)", padding: "0 6px 0 4px" },
  ".cm-specialChar": { color: "var(--violated)" },
  "&.cm-focused .cm-matchingBracket": { background: "none", outline: "1px solid var(--line)" },
  ".sent": { "--mark": "var(--epoch-1)", background: tint("--epoch-1") },
  ".error, .clue": { "--mark": "var(--violated)", background: tint("--violated") },
  ".cm-gutterElement.marked": { background: "var(--mark)", color: "var(--on-epoch)", fontWeight: "600" },
  ".note": { padding: "0 var(--s3)", color: "var(--mark)", font: "600 var(--size-small) / 1.4 var(--font)", textIndent: "0" },
  "span.note": { float: "right", whiteSpace: "normal" },
});

const field = {
  minHeight: "calc(var(--target) - 4px)",
  margin: "0",
  padding: "0 var(--s2)",
  border: "1px solid var(--frame)",
  borderRadius: "var(--radius)",
  background: "var(--paper)",
  color: "inherit",
  font: "inherit",
};

const searchPanel = EditorView.theme({
  ".cm-panels.cm-panels-top": { borderBottom: "1px solid var(--hairline)", background: "var(--raised)", color: "inherit" },
  ".cm-panel.cm-search": {
    display: "flex",
    flexWrap: "wrap",
    gap: "var(--s1)",
    alignItems: "center",
    padding: "var(--s1) calc(var(--target) + var(--s1)) var(--s1) var(--s3)",
    font: "var(--size-small) var(--font)",
    "& input.cm-textfield, & button.cm-button, & button.cm-button:active": field,
    "& input.cm-textfield": { flex: "1 0 5rem", width: "5rem", borderColor: "var(--line)" },
    "& label": { display: "flex", alignItems: "center", margin: "0", fontSize: "inherit" },
    "& input[type=checkbox]": { margin: "0 var(--s1)", accentColor: "var(--ink)" },
    "& br, & [name=select], & label:has([name=re]), & label:has([name=word])": { display: "none" },
    "& [name=close]": {
      top: "2px",
      right: "0",
      width: "var(--target)",
      height: "var(--target)",
      color: "inherit",
      fontSize: "1.125rem",
    },
    "& :focus-visible": { outline: "2px solid var(--ink)" },
  },
  ".cm-searchMatch": { background: "color-mix(in srgb, var(--epoch-2) 22%, var(--paper))" },
  ".cm-searchMatch-selected": { outline: "2px solid var(--ink)" },
});

const completions = EditorView.theme({
  ".cm-tooltip": { border: "1px solid var(--line)", borderRadius: "3px", background: "var(--paper)", color: "var(--ink)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": {
    maxHeight: "18em",
    fontFamily: "var(--mono)",
    "& > li": { padding: "2px var(--s2)", lineHeight: "1.4" },
    "& > li[aria-selected]": { background: "var(--ink)", color: "var(--paper)" },
  },
  ".cm-completionDetail": { marginLeft: "0", fontStyle: "normal" },
  ".cm-tooltip.cm-completionInfo": { padding: "var(--s1) var(--s2)", whiteSpace: "normal", lineHeight: "1.4" },
  ".cm-completionInfo code": { fontFamily: "var(--mono)" },
});

const colors = HighlightStyle.define([
  { tag: tags.keyword, color: strong("--epoch-4"), fontWeight: "600" },
  { tag: [tags.string, tags.regexp], color: strong("--epoch-3") },
  { tag: [tags.number, tags.bool, tags.null], color: strong("--epoch-2") },
  { tag: tags.comment, color: "var(--muted)" },
]);

export const theme = [layout, searchPanel, completions, syntaxHighlighting(colors)];
