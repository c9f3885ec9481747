/** The catalog's section in which a lecturer puts a track together and copies its link. */

import { html, render } from "lit-html";
import { live } from "lit-html/directives/live.js";
import { PACKED_MAX } from "../../app/address/link.ts";
import type { Parts } from "../../app/app.ts";
import { canOpen, ITEMS_MAX, type Item, idOf, type OwnTrack, TITLE_MAX, titleOf } from "../../app/progress/own-track.ts";
import { linkOfTrack } from "../../app/progress/own-track-link.ts";
import { setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { sharedUrl } from "../../base/shared-url.ts";
import { refusal } from "../../base/words.ts";
import type { ScenarioCard } from "../../netsplit.js";
import { readScenarioFile, verifyLesson } from "../../share/open-file/scenario-file.ts";
import { copy, lineToCopy, linkHint } from "../../ui/fields.ts";
import { icon } from "../../ui/icons.ts";
import { button } from "../../ui/templates.ts";
import { cardsOf, kinds } from "./cards.ts";
import { canUndo, changeDraft, draft, EMPTY, renameDraft, undoDraft } from "./own-track-draft.ts";

type App = Parts<"frames" | "wasm" | "run" | "caption" | "time" | "actions" | "look" | "address" | "runs" | "code">;

/** The editor that was built last. The catalog keeps it while it is open. */
let editor: Editor | null = null;

export function ownTrackSection(app: App): HTMLElement {
  editor = new Editor(app);
  return editor.element;
}

/** Makes a track the draft. Undo brings the previous draft back. */
export function editTrack(track: OwnTrack) {
  changeDraft(track);
  editor?.changed();
}

class Editor {
  readonly element = Object.assign(document.createElement("section"), { className: "own-track-editor" });
  /** Says what the last command did. */
  #said = Object.assign(document.createElement("p"), { role: "status" });
  #link = lineToCopy("");
  #hint = linkHint();
  #copied = Object.assign(document.createElement("span"), { role: "status" });
  /** The draft's link. Null if the draft is too large, and empty while it has no items. */
  #hash: string | null = "";
  #picker = document.createElement("select");

  constructor(private readonly app: App) {
    render(scenarioOptions(app), this.#picker);
    this.changed();
  }

  changed(said = "") {
    setText(this.#said, said);
    setText(this.#copied, "");
    this.#draw();
    void this.#writeLink();
  }

  async #writeLink() {
    const track = draft();
    const hash = track.items.length > 0 ? await linkOfTrack(track) : "";
    if (JSON.stringify(track) !== JSON.stringify(draft())) return;
    this.#hash = hash;
    this.#link.value = hash ? sharedUrl(location.pathname + hash) : "";
    this.#draw();
  }

  #draw() {
    const { title, items } = draft();
    const rename = ({ target }: Event) => {
      renameDraft((target as HTMLInputElement).value);
      this.changed();
    };
    render(
      html`
        <h3>${t("Your own track")}</h3>
        <p>${t("Put scenarios and your own lesson files in order, and give your students one link. Nothing is uploaded.")}</p>
        <label class="field">${t("Title of the track")}<input maxlength=${TITLE_MAX} .value=${live(title)} @input=${rename} /></label>
        ${items.length > 0 ? html`<ol>${items.map((item, n) => this.#row(item, n, items.length))}</ol>` : null}
        <div class="row adding">
          <label class="field">${t("Built-in scenario")}${this.#picker}</label>
          ${button(t("Add"), () => this.#add(this.#picker.value))}
          ${button(t("Add a lesson file…"), () => this.element.querySelector<HTMLElement>("[type=file]")?.click())}
          <input type="file" multiple accept=".toml" hidden @change=${({ target }: Event) => this.#addFiles(target as HTMLInputElement)} />
        </div>
        <div class="row">
          ${canUndo() ? button(t("Undo"), () => this.#undo(), { class: "quiet", key: "undo" }) : null}
          ${items.length > 0 ? button(t("Start a new track"), () => this.#startAnew(), { class: "quiet" }) : null}
          ${this.#said}
        </div>
        ${this.#sharing()}`,
      this.element,
    );
  }

  #row(item: Item, n: number, all: number) {
    const title = titleOf(this.app.wasm, item);
    const control = (name: "up" | "down" | "close", label: string, run: () => void, isOff = false) =>
      html`<button type="button" class="quiet" data-key="${name} ${n}" aria-label=${label} aria-disabled=${isOff}
        @click=${() => isOff || run()}>${icon(name)}</button>`;
    return html`
      <li>
        <span><b>${title}</b> <small>${kindOf(this.app, item)}</small></span>
        ${control("up", t("Move up: {title}", { title }), () => this.#move(n, -1), n === 0)}
        ${control("down", t("Move down: {title}", { title }), () => this.#move(n, 1), n === all - 1)}
        ${control("close", t("Remove: {title}", { title }), () => this.#remove(n))}
      </li>`;
  }

  #sharing() {
    if (this.#hash === "") return null;
    if (this.#hash === null) {
      const text = t("This track is too large for a link. The limit is {n} kB. Remove a lesson file.", { n: PACKED_MAX >> 10 });
      return html`<p role="alert">${text}</p>`;
    }
    return html`
      <div class="row sharing">
        <label class="field">${t("Link")}${this.#link}</label>
        ${button(t("Copy link"), () => copy(this.#link.value, this.#copied, this.#link), { class: "primary" })}
        <a href=${location.pathname + this.#hash} target="_blank" rel="noopener">${t("Try it in a new tab")}</a>
        ${this.#copied}
      </div>
      ${this.#hint}`;
  }

  #add(item: Item) {
    const { items } = draft();
    const title = titleOf(this.app.wasm, item);
    if (items.some((each) => idOf(each) === idOf(item))) return this.changed(t('"{title}" is already in the track.', { title }));
    if (items.length >= ITEMS_MAX) return this.changed(t("A track can have at most {n} items.", { n: ITEMS_MAX }));
    changeDraft({ items: [...items, item] });
    this.changed(t('"{title}" is number {n} of {all}.', { title, n: items.length + 1, all: items.length + 1 }));
  }

  async #addFiles(input: HTMLInputElement) {
    const files = [...(input.files ?? [])];
    input.value = "";
    for (const file of files) {
      const read = await readScenarioFile(this.app, file);
      if (!read) return;
      const { plan, text } = read;
      const opened = this.app.wasm.instance?.open({ plan });
      if (!opened) return;
      if (!opened.ok) return this.changed(`${file.name}: ${refusal(opened.error)}`);
      const texts = opened.value.scenario();
      opened.value.free();
      this.#add({ title: texts?.title || file.name, lesson: (plan as { lesson: string }).lesson });
      verifyLesson(this.app, file.name, text);
    }
  }

  #move(from: number, way: 1 | -1) {
    const items = [...draft().items];
    const [item = ""] = items.splice(from, 1);
    items.splice(from + way, 0, item);
    changeDraft({ items });
    this.changed(
      t('"{title}" is number {n} of {all}.', { title: titleOf(this.app.wasm, item), n: from + way + 1, all: items.length }),
    );
    this.#focus(`${way < 0 ? "up" : "down"} ${from + way}`);
  }

  #remove(n: number) {
    const items = [...draft().items];
    const [item = ""] = items.splice(n, 1);
    changeDraft({ items });
    this.changed(t('"{title}" was removed.', { title: titleOf(this.app.wasm, item) }));
    this.#focus(`close ${Math.min(n, items.length - 1)}`);
  }

  #startAnew() {
    changeDraft(EMPTY);
    this.changed();
    this.element.querySelector("input")?.focus();
  }

  #undo() {
    undoDraft();
    this.changed();
    this.#focus("undo");
  }

  /** Focuses the control with this key or, if it is gone, the list of scenarios. */
  #focus(key: string) {
    (this.element.querySelector<HTMLElement>(`[data-key="${key}"]`) ?? this.#picker).focus();
  }
}

/** All built-in scenarios: each track's lessons and challenge, then the incidents, then each track's variants. */
function scenarioOptions(app: App) {
  const { listed, course } = app.wasm;
  const option = ({ id, title }: ScenarioCard) => html`<option value=${id}>${title}</option>`;
  const group = (label: string, cards: ScenarioCard[]) =>
    cards.length > 0 ? html`<optgroup label=${label}>${cards.map(option)}</optgroup>` : null;
  const variantsOf = (ids: string[]) =>
    ids.flatMap((id) => listed.filter((card) => card.kind === "variant" && card.parent === id));
  const incidents = listed.filter(({ kind }) => kind === "incident");
  return [
    course.tracks.map(({ name, lessons, challenge }) => group(name, cardsOf(app, [...lessons, challenge]))),
    group(t("Real incidents"), incidents),
    course.tracks.map(({ name, lessons }) => group(t("{track}: variants", { track: name }), variantsOf(lessons))),
  ];
}

function kindOf({ wasm }: App, item: Item) {
  if (!canOpen(wasm, item)) return t("This version of the lab cannot open it");
  const card = wasm.catalogue.find(({ id }) => id === item);
  if (!card) return t("Lesson file");
  return `${kinds()[card.kind]}, ${card.system_name}`;
}
