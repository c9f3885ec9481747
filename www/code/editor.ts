/** The text editor: CodeMirror in a shadow root, the only place where the security policy allows its styles. */

import { defaultKeymap, history, historyKeymap, indentLess, indentMore, isolateHistory } from "@codemirror/commands";
import { javascriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { Compartment, EditorState } from "@codemirror/state";
import { Decoration, EditorView, highlightSpecialChars, keymap, lineNumbers, WidgetType } from "@codemirror/view";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import type { Mark } from "./marks.ts";
import { theme } from "./theme.ts";

/** The room that stays around a line that is scrolled into view, for its note. */
const MARGIN_PX = 64;

/** The sentence below a marked line. */
class Note extends WidgetType {
  constructor(readonly mark: Mark) {
    super();
  }

  eq({ mark }: Note) {
    return mark.text === this.mark.text;
  }

  toDOM() {
    return h("div", { class: `note ${this.mark.kind}` }, this.mark.text);
  }
}

const marking = new Compartment();

function marked(marks: Mark[]) {
  return EditorView.decorations.compute(["doc"], ({ doc }) => {
    const ranges = marks
      .filter(({ line }) => line <= doc.lines)
      .flatMap((mark) => [
        Decoration.line({ class: mark.kind }).range(doc.line(mark.line).from),
        Decoration.widget({ widget: new Note(mark), block: true, side: 1 }).range(doc.line(mark.line).to),
      ]);
    return Decoration.set(ranges, true);
  });
}

/** Types over a selection. Chromium would keep the selection's color in a `style` attribute, which the security policy forbids. */
function replaceSelection({ inputType, data }: InputEvent, view: EditorView) {
  if (inputType !== "insertText" || data === null || view.state.selection.main.empty) return false;
  view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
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
  #scroll = this.#view.scrollSnapshot();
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
    this.#view.scrollDOM.addEventListener("scroll", () => (this.#scroll = this.#view.scrollSnapshot()));
  }

  /** Shows a document. If its text has changed elsewhere, Undo brings the previous text back. */
  show(name: string, text: string) {
    const view = this.#view;
    const insert = view.state.toText(text);
    if (this.#name === null || (name !== this.#name && !insert.eq(view.state.doc))) {
      this.#closed.set(this.#name, view.state);
      view.setState(this.#closed.get(name) ?? EditorState.create({ doc: text, extensions: this.#extensions() }));
      this.#marks = "";
      view.scrollDOM.scrollTop = 0;
    }
    this.#name = name;
    if (insert.eq(view.state.doc)) return;
    const changes = { from: 0, to: view.state.doc.length, insert };
    view.dispatch({ changes, selection: { anchor: 0 }, scrollIntoView: true, annotations: isolateHistory.of("full") });
  }

  /** Restores the scroll position, which an element loses when it leaves the page. */
  resume() {
    this.#view.dispatch({ effects: this.#scroll });
  }

  mark(marks: Mark[]) {
    if (this.#marks === JSON.stringify(marks)) return;
    this.#marks = JSON.stringify(marks);
    this.#view.dispatch({ effects: marking.reconfigure(marked(marks)) });
  }

  scrollTo(line: number) {
    this.#view.dispatch({ effects: EditorView.scrollIntoView(this.#endOf(line), { yMargin: MARGIN_PX }) });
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
        { key: "Tab", run: (view) => this.#takesTab && indentMore(view), shift: (view) => this.#takesTab && indentLess(view) },
        ...defaultKeymap,
        ...historyKeymap,
      ]),
      history(),
      lineNumbers(),
      highlightSpecialChars(),
      javascriptLanguage,
      indentOnInput(),
      bracketMatching(),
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
