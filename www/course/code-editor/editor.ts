/** The text editor: CodeMirror in a shadow root, the only place where the security policy allows its styles. */

import { acceptCompletion, closeBrackets, closeBracketsKeymap, insertBracket } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentLess, indentMore, isolateHistory } from "@codemirror/commands";
import { javascriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { search, searchKeymap } from "@codemirror/search";
import { Compartment, EditorState, RangeSet } from "@codemirror/state";
import {
  Decoration,
  EditorView,
  GutterMarker,
  gutterLineClass,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  WidgetType,
} from "@codemirror/view";
import { h } from "../../base/dom.ts";
import { language, t } from "../../base/language.ts";
import { completion } from "./completion.ts";
import type { Mark } from "./marks.ts";
import { theme } from "./theme.ts";

/** The words at the end of a marked line, or an error's sentence below it. */
class Note extends WidgetType {
  constructor(readonly mark: Mark) {
    super();
  }

  eq({ mark }: Note) {
    return mark.text === this.mark.text && mark.kind === this.mark.kind;
  }

  toDOM() {
    return h(this.mark.kind === "error" ? "div" : "span", { class: `note ${this.mark.kind}` }, this.mark.text);
  }
}

class MarkedNumber extends GutterMarker {
  constructor(override readonly elementClass: string) {
    super();
  }
}

const marking = new Compartment();
const wording = new Compartment();

function marked(marks: Mark[]) {
  const linesIn = ({ doc }: EditorState) =>
    marks.filter(({ line }) => line <= doc.lines).map((mark) => ({ mark, line: doc.line(mark.line) }));
  const decorations = (state: EditorState) =>
    linesIn(state).flatMap(({ mark, line }) => [
      Decoration.line({ class: mark.kind }).range(line.from),
      Decoration.widget({ widget: new Note(mark), block: mark.kind === "error", side: 1 }).range(line.to),
    ]);
  const numbers = (state: EditorState) =>
    linesIn(state).map(({ mark, line }) => new MarkedNumber(`marked ${mark.kind}`).range(line.from));
  return [
    EditorView.decorations.compute(["doc"], (state) => Decoration.set(decorations(state), true)),
    gutterLineClass.compute(["doc"], (state) => RangeSet.of(numbers(state), true)),
  ];
}

/** The texts of CodeMirror's search and completion. It replaces `$` with a number. */
const phrases = () =>
  EditorState.phrases.of({
    Find: t("Find"),
    Replace: t("Replace with"),
    next: t("Next#match"),
    previous: t("Previous#match"),
    "match case": t("Match case"),
    replace: t("Replace"),
    "replace all": t("Replace all"),
    close: t("Close the search"),
    "current match": t("Current match"),
    "on line": t("on line"),
    "replaced match on line $": t("Replaced the match on line $"),
    "replaced $ matches": t("Matches replaced: $"),
    Completions: t("Completions"),
  });

/** Types over a selection. Chromium would keep the selection's color in a `style` attribute, which the security policy forbids. */
function replaceSelection({ inputType, data }: InputEvent, view: EditorView) {
  if (inputType !== "insertText" || data === null || view.state.selection.main.empty) return false;
  const brackets = data.length === 1 && insertBracket(view.state, data);
  if (brackets) view.dispatch(brackets);
  else view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
  return true;
}

export class Editor {
  readonly element = h("div", { class: "code-editor" });
  #view = new EditorView({ parent: this.element.attachShadow({ mode: "open" }) });
  /** The name of the open document, and the other documents with their undo histories. */
  #name: string | null = null;
  #closed = new Map<string | null, EditorState>();
  /** The shown marks, as JSON. */
  #marks = "";
  #language = "";
  #scroll = this.#view.scrollSnapshot();
  /** The line to scroll to once the editor is visible. */
  #wanted: number | null = null;
  /** Whether the reader has clicked or typed since the focus came. Until then, Tab passes through the editor. */
  #takesTab = false;

  constructor(private readonly onEdit: (text: string) => void) {
    // The lab's shortcuts listen on the window.
    this.element.addEventListener("keydown", (event) => {
      if (!/^(Tab|Shift)$/.test(event.key)) this.#takesTab = event.key !== "Escape";
      event.stopPropagation();
    });
    this.element.addEventListener("click", () => (this.#takesTab = true));
    this.element.addEventListener("focusout", () => (this.#takesTab &&= !document.hasFocus()));
    this.#view.scrollDOM.addEventListener("scroll", () => {
      if (this.element.clientHeight > 0) this.#scroll = this.#view.scrollSnapshot();
    });
  }

  /** Shows a document. If its text has changed elsewhere, Undo brings the previous text back. */
  show(name: string, text: string) {
    const view = this.#view;
    const insert = view.state.toText(text);
    // Shared code keeps its history when it becomes the reader's own. A stage does not inherit that of the previous one.
    const exerciseOf = (document: string | null) => document?.replace(/^\w+\./, "");
    if (exerciseOf(name) !== exerciseOf(this.#name) || (name !== this.#name && !insert.eq(view.state.doc))) {
      this.#closed.set(this.#name, view.state);
      view.setState(this.#closed.get(name) ?? EditorState.create({ doc: text, extensions: this.#extensions() }));
      this.#marks = this.#language = "";
      view.scrollDOM.scrollTop = 0;
    }
    this.#name = name;
    if (this.#language !== language()) view.dispatch({ effects: wording.reconfigure(phrases()) });
    this.#language = language();
    if (insert.eq(view.state.doc)) return;
    const changes = { from: 0, to: view.state.doc.length, insert };
    view.dispatch({ changes, selection: { anchor: 0 }, scrollIntoView: true, annotations: isolateHistory.of("full") });
  }

  /** Restores the scroll position, which an element loses when it is hidden or leaves the page. */
  resume() {
    if (this.#wanted !== null) this.scrollTo(this.#wanted);
    else if (this.#view.scrollDOM.scrollTop === 0) this.#view.dispatch({ effects: this.#scroll });
  }

  mark(marks: Mark[]) {
    if (this.#marks === JSON.stringify(marks)) return;
    this.#marks = JSON.stringify(marks);
    this.#view.dispatch({ effects: marking.reconfigure(marked(marks)) });
  }

  /** Centers a line that is not well within view. CodeMirror's own way would also scroll a phone's page away from the picture. */
  scrollTo(line: number) {
    const { scrollDOM } = this.#view;
    const { scrollTop, clientHeight } = scrollDOM;
    this.#wanted = clientHeight === 0 ? line : null;
    const { top } = this.#view.lineBlockAt(this.#endOf(line));
    if (Math.abs(top - scrollTop - clientHeight / 2) > clientHeight / 3) scrollDOM.scrollTop = top - clientHeight / 2;
  }

  /** Puts the caret at the end of a line. */
  goTo(line: number) {
    this.#view.dispatch({ selection: { anchor: this.#endOf(line) } });
    this.#view.focus();
    this.scrollTo(line);
  }

  #endOf(line: number) {
    const { doc } = this.#view.state;
    return doc.line(Math.min(line, doc.lines)).to;
  }

  #extensions() {
    return [
      keymap.of([
        { key: "Tab", run: acceptCompletion },
        { key: "Tab", run: (view) => this.#takesTab && indentMore(view), shift: (view) => this.#takesTab && indentLess(view) },
        ...closeBracketsKeymap,
        // The other keys of the search need several selections.
        ...searchKeymap.filter(({ scope }) => scope),
        ...defaultKeymap,
        ...historyKeymap,
      ]),
      history(),
      lineNumbers(),
      highlightSpecialChars(),
      javascriptLanguage,
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      completion,
      search({ top: true }),
      wording.of([]),
      theme,
      marking.of([]),
      EditorView.lineWrapping,
      EditorView.domEventHandlers({ beforeinput: replaceSelection }),
      EditorView.contentAttributes.of(() => ({
        "aria-label": t("The code of every server"),
        "aria-description": t("Esc, then Tab leaves the editor."),
        tabindex: "0",
      })),
      EditorView.updateListener.of(({ docChanged, state }) => docChanged && this.onEdit(state.doc.toString())),
    ];
  }
}
