/** Share > Save as slides: shows the slides of the open run, and saves or prints the chosen ones. */

import { html, nothing, render, type TemplateResult } from "lit-html";
import { live } from "lit-html/directives/live.js";
import type { Parts } from "../../app/app.ts";
import { openDialog } from "../../app/elements/dialog.ts";
import type { Look } from "../../app/run/look.ts";
import { loadStyles } from "../../base/download/files.ts";
import { t } from "../../base/language.ts";
import { isSandboxed } from "../../base/sandboxed.ts";
import { tracked } from "../../base/settled.ts";
import { isOnDisk } from "../../base/shared-url.ts";
import { count, refusal } from "../../base/words.ts";
import type { Cursor, Deck, Lab } from "../../netsplit.js";
import { button } from "../../ui/templates.ts";
import { siteField } from "../embed-snippet/embed-site.ts";
import { type Page, slidePage, titlePage } from "./layout.ts";
import { hasLongLink, linkTo, urlOf } from "./links.ts";
import { pageTemplate } from "./page.ts";
import { printInstead } from "./print.ts";
import { type Range, rangeForm, rangeThatFits, SLIDES_MAX } from "./range.ts";
import { savePptx } from "./save.ts";

type App = Parts<"wasm" | "run" | "look">;

/** A slide in the dialog. Its `url` leads to this copy of the lab, and its page's link to the published one. */
type Entry = { title: string; page: Page; url: string | null; isChosen: boolean };

/** `part` goes from 0 to 1, and is null while it is unknown. */
type Job = { controller: AbortController; part: number | null };

export async function openSlides(app: App, hasAlgorithm: boolean) {
  const open = app.run.need();
  const cursor = open.cursor();
  const [full] = await Promise.all([app.wasm.withTools(open), loadStyles("styles/slides.css")]);
  if (!full) return;
  if (full.lab !== open) await catchUp(full.lab, cursor);
  if (app.lab !== open) return full.release();
  full.lab.hideAnswers(app.look.hidesAnswers);
  const slides = new SlidesDialog(full.lab, app.look, hasAlgorithm);
  slides.dialog.addEventListener("close", () => {
    full.release();
    // The button that opened this dialog is gone.
    document.querySelector<HTMLElement>("[data-key=share]")?.focus();
  });
}

/** A copy has played only up to the cursor, but a deck tells all that was played. */
async function catchUp(copy: Lab, { speed, at_end, end_us, event }: Cursor) {
  copy.setSpeed(speed);
  if (at_end) return;
  await copy.seekTime(end_us);
  await copy.seekEvent(event);
}

class SlidesDialog {
  readonly #content = Object.assign(document.createElement("div"), { className: "slides-content" });
  readonly dialog = openDialog(t("Save as slides"), () => [this.#content]);
  readonly #site = isOnDisk()
    ? siteField(t("This lab is a file on your computer. Without a published address, the slides have no links."), true)
    : siteField(t("This lab runs on your computer. Without a published address, the links work only for you."));
  /** The first is the title slide. */
  #entries: Entry[] = [];
  /** Null unless the whole run has too many slides. */
  #range: Range | null = null;
  #end_us = Infinity;
  #job: Job | null = null;
  #status = "";

  /** @param lab the open run, or its copy in the full module */
  constructor(
    private readonly lab: Lab,
    private readonly look: Look,
    private readonly hasAlgorithm: boolean,
  ) {
    const printing = new AbortController();
    printInstead(() => this.#chosenPages(), printing.signal);
    this.dialog.classList.add("slides");
    this.dialog.addEventListener("close", () => {
      printing.abort();
      this.#job?.controller.abort();
    });
    this.#site.part.addEventListener("input", () => this.#draw());
    this.#startMaking();
  }

  #startMaking() {
    this.#entries = [];
    void tracked(this.#run(t("Making the slides…"), (job) => this.#make(job)));
  }

  #startSaving() {
    if (this.#canExport()) void tracked(this.#run(t("Saving the slides…"), (job) => this.#save(job)));
  }

  #print() {
    if (this.#canExport()) print();
  }

  #canExport(): boolean {
    return this.#job === null && this.#chosenPages().length > 0;
  }

  #chosenPages(): Page[] {
    return this.#entries.filter(({ isChosen }) => isChosen).map(({ page }) => page);
  }

  /** @param work resolves to the sentence about its outcome */
  async #run(status: string, work: (job: Job) => Promise<string>) {
    this.#job?.controller.abort();
    const job: Job = { controller: new AbortController(), part: null };
    this.#job = job;
    this.#say(status);
    const outcome = await work(job);
    if (!job.controller.signal.aborted) this.#endJob(outcome);
  }

  #advance(job: Job, part: number) {
    job.part = part;
    this.#draw();
  }

  #endJob(outcome: string) {
    const losesFocus = document.activeElement?.matches("[data-key=cancel]");
    this.#job = null;
    this.#say(outcome);
    if (losesFocus) this.#content.querySelector<HTMLElement>("button")?.focus();
  }

  #cancel() {
    this.#job?.controller.abort();
    if (this.#entries.length === 0 && !this.#range) this.dialog.close();
    else this.#endJob("");
  }

  async #make(job: Job): Promise<string> {
    const { signal } = job.controller;
    const { view, viewport, layout } = this.look;
    const { moved, choices } = viewport.options();
    const history = { model: this.look.model ?? undefined };
    // Later times would tell a future that nobody has played.
    if (this.#range) this.#range.to_us = Math.min(this.#range.to_us, this.#end_us);
    const made = await this.lab.slides({
      ...this.#range,
      view,
      algorithm: this.hasAlgorithm,
      paint: { layout, moved, choices, history },
      signal,
      onProgress: ({ done, total }) => this.#advance(job, done / total),
    });
    if (!made.ok) return refusal(made.error);
    const deck = made.value;
    const entries = await entriesOf(deck, this.look);
    if (signal.aborted) return "";
    this.#entries = entries;
    if (entries.length > 0) return t("Uncheck the slides that you do not need.");
    if (!this.#range) this.#end_us = deck.to_us;
    this.#range = rangeThatFits(deck);
    const figures = { n: count(deck.count), max: SLIDES_MAX };
    return t("That would be {n} slides, and the limit is {max}. Use this shorter range, or enter another.", figures);
  }

  async #save(job: Job): Promise<string> {
    const onProgress = (part: number) => this.#advance(job, part);
    try {
      const options = { hidesAnswers: this.look.hidesAnswers, signal: job.controller.signal, onProgress };
      await savePptx(this.#entries[0]?.title ?? "", this.#chosenPages(), options);
      return t("The slides are saved.");
    } catch {
      return t("The slides could not be saved. Check the connection and try again, or print them.");
    }
  }

  #choose(entries: Entry[], event: Event) {
    for (const entry of entries) entry.isChosen = (event.target as HTMLInputElement).checked;
    this.#say(this.#job ? this.#status : "");
  }

  #say(status: string) {
    this.#status = status;
    this.#draw();
  }

  #draw() {
    const published = this.#site.read(this.#entries.some(({ url }) => url !== null));
    for (const { page, url } of this.#entries) page.link = url === null ? null : linkTo(published(url));
    const template = html`
      <div class="row slides-bar">
        ${this.#entries.length > 0 ? this.#buttons() : null}
        <span role="status">${this.#status}</span>
        ${this.#job && this.#progress(this.#job)}
      </div>
      ${this.#range && rangeForm(this.#range, () => this.#startMaking())}
      ${this.#site.part}
      ${this.#notices().map((notice) => html`<p>${notice}</p>`)}
      ${this.#entries.length > 0 ? this.#list() : null}`;
    render(template, this.#content);
  }

  #buttons(): TemplateResult {
    const isOff = !this.#canExport();
    return html`
      <button type="button" class="primary" aria-disabled=${isOff} @click=${() => this.#startSaving()}>${t("Save (PPTX)")}</button>
      <button type="button" aria-disabled=${isOff} @click=${() => this.#print()}>${t("Print (PDF)")}</button>`;
  }

  #progress({ part }: Job): TemplateResult {
    return html`
      <progress aria-label=${this.#status} value=${part ?? nothing}></progress>
      ${button(t("Cancel"), () => this.#cancel(), { key: "cancel" })}`;
  }

  #notices(): string[] {
    const notices: string[] = [];
    if (this.#entries.some(({ page, url }) => page.picture && url === null))
      notices.push(t("Some slides have no link, because the run is too large for one."));
    if (this.#chosenPages().some(hasLongLink)) notices.push(t("Some links are too long for PowerPoint. Only the PDF has them."));
    if (isSandboxed()) notices.push(t("This frame may block downloads. If nothing is saved, open the link in a tab of its own."));
    return notices;
  }

  #list(): TemplateResult {
    const chosen = this.#chosenPages();
    const total = this.#entries.length;
    const isAll = chosen.length === total;
    return html`
      <label class="toggle">
        <input type="checkbox" .checked=${live(isAll)} .indeterminate=${live(!isAll && chosen.length > 0)}
          @change=${(event: Event) => this.#choose(this.#entries, event)} />
        ${t("All slides ({n} of {total} selected)", { n: chosen.length, total })}
      </label>
      <ol class="slides-list">${this.#entries.map((entry, index) => this.#item(entry, `slide-text-${index}`, chosen))}</ol>`;
  }

  #item(entry: Entry, textId: string, chosen: Page[]): TemplateResult {
    const { title, page, isChosen } = entry;
    return html`
      <li>
        <label>
          <div class=${isChosen ? "slide-preview" : "slide-preview left-out"} aria-hidden="true" inert>
            ${pageTemplate(page, isChosen ? chosen.indexOf(page) + 1 : null)}
          </div>
          <span class="toggle">
            <input type="checkbox" aria-describedby=${textId} .checked=${live(isChosen)}
              @change=${(event: Event) => this.#choose([entry], event)} />
            ${page.picture ? title : t("Title slide")}
          </span>
        </label>
        <span id=${textId} hidden>${page.body.paragraphs.map(({ text }) => text).join(" ")}</span>
      </li>`;
  }
}

async function entriesOf(deck: Deck, look: Look): Promise<Entry[]> {
  if (deck.slides.length === 0) return [];
  const urls = await Promise.all(deck.slides.map((slide) => urlOf(slide, look)));
  const entries: Entry[] = [{ title: deck.title, page: titlePage(deck), url: null, isChosen: true }];
  for (const [index, slide] of deck.slides.entries())
    entries.push({ title: slide.title, page: slidePage(slide), url: urls[index] ?? null, isChosen: true });
  return entries;
}
