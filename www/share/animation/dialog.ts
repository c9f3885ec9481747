/** Share > Save as animation: saves the open run as a GIF, and gives the Markdown that shows it. */

import { html, nothing, render, type TemplateResult } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { openDialog } from "../../app/elements/dialog.ts";
import { notLoaded, OnDemand } from "../../app/elements/on-demand.ts";
import { loadStyles, pageUrl } from "../../base/download/files.ts";
import { language, t } from "../../base/language.ts";
import { nameFromTitle, save } from "../../base/run-file.ts";
import { isSandboxed } from "../../base/sandboxed.ts";
import { tracked } from "../../base/settled.ts";
import { isOnDisk } from "../../base/shared-url.ts";
import { count, time } from "../../base/words.ts";
import type { Lab, LabSource } from "../../netsplit.js";
import { check, copyable, field, lineToCopy, select } from "../../ui/fields.ts";
import { button } from "../../ui/templates.ts";
import { algorithmChoice } from "../dialog/algorithm.ts";
import { siteField } from "../embed-snippet/embed-site.ts";
import { FrameCanvas, nextTask } from "./canvas.ts";
import type { Animation, Options, Studio, TooLong } from "./make.ts";
import { addressOf, markdownOf } from "./markdown.ts";
import { awaitsSearch, famousFailureIn, type Script, scriptOf, within } from "./script.ts";

type App = Parts<"wasm" | "run" | "look">;

/** `part` goes from 0 to 1, and is null while it is unknown. */
type Job = { controller: AbortController; part: number | null };

/** `address` is as from `addressOf`, and `url` that of the GIF in memory. */
type Saved = { name: string; description: string; address: string | null; url: string };

const maker = new OnDemand(() => import("./make.ts"));

export async function openAnimation(app: App) {
  const lab = app.run.need();
  const [full] = await Promise.all([app.wasm.withTools(lab), loadStyles("styles/animation.css")]);
  full?.release();
  if (!full || app.lab !== lab) return;
  const form = awaitsSearch(lab) ? null : new AnimationForm(app, lab);
  const content = form?.element ?? html`<p>${t("This lesson has no run to show until its search has found one.")}</p>`;
  const dialog = openDialog(t("Save as animation"), () => [content]);
  dialog.addEventListener("close", () => {
    form?.close();
    // The button that opened this dialog is gone.
    document.querySelector<HTMLElement>("[data-key=share]")?.focus();
  });
}

class AnimationForm {
  readonly element = Object.assign(document.createElement("div"), { className: "animation" });
  readonly #theme;
  readonly #algorithm;
  readonly #remedy;
  readonly #from = timeInput("from");
  readonly #to = timeInput("to");
  readonly #site = isOnDisk()
    ? siteField(t("This lab is a file on your computer. Without a published address, the animation has no link."), true)
    : siteField(t("This lab runs on your computer. Without a published address, the links work only for you."));
  readonly #markdown = lineToCopy("");
  readonly #markdownField = copyable(t("Markdown"), this.#markdown);
  readonly #fields: HTMLElement[];
  #script: Script;
  #job: Job | null = null;
  #saved: Saved | null = null;
  #status: string | Node = "";

  constructor(
    private readonly app: App,
    private readonly lab: Lab,
  ) {
    const themes: [string, string][] = [
      ["light", t("Light")],
      ["dark", t("Dark")],
    ];
    this.#theme = select("theme", themes, app.look.theme);
    this.#algorithm = algorithmChoice(app, t("Show the algorithm in the picture"));
    this.#remedy = remedyChoice(lab);
    this.#fields = [
      field(t("Earliest time (s)"), this.#from),
      field(t("Latest time (s)"), this.#to),
      field(t("Theme"), this.#theme),
    ];
    this.#script = this.#readScript();
    this.#remedy?.input.addEventListener("change", () => (this.#script = this.#readScript()));
    this.#site.part.addEventListener("input", () => this.#draw());
    this.#draw();
  }

  close() {
    this.#job?.controller.abort();
    this.#forgetSaved();
  }

  /** An empty field stands for the script's own time, which it shows as a hint. */
  #readScript(): Script {
    const script = scriptOf(this.lab, this.#remedy?.input.checked);
    this.#from.placeholder = time(script.from_us);
    this.#to.placeholder = script.to_us < Infinity ? time(script.to_us) : "";
    return script.view === null ? script : { ...script, view: this.app.look.view };
  }

  #submit(event: SubmitEvent) {
    event.preventDefault();
    if (this.#job) return;
    const script = within(this.#script, microsecondsIn(this.#from), microsecondsIn(this.#to));
    this.#forgetSaved();
    if (script.to_us <= script.from_us) return this.#end(t("The latest time must be after the earliest."));
    void tracked(this.#run(script));
  }

  async #run(script: Script) {
    const job: Job = { controller: new AbortController(), part: null };
    this.#job = job;
    this.#status = t("Making the animation…");
    this.#draw();
    const outcome = await this.#make(script, job).catch((error) =>
      `${t("The animation could not be made.")} ${error?.message ?? ""}`.trim(),
    );
    if (!job.controller.signal.aborted) this.#end(outcome);
  }

  /** Resolves to what the reader is told. */
  async #make(script: Script, job: Job): Promise<string | Node> {
    const loaded = await maker.load();
    if (!loaded) return notLoaded();
    const made = await loaded.makeAnimation(script, this.#options(), this.#studio(loaded.FONT_FAMILY, job));
    if ("fits_us" in made) return this.#shorten(made);
    const address = await addressOf(script, made, language());
    job.controller.signal.throwIfAborted();
    return this.#save(`${nameFromTitle(script.title)}.gif`, made, address);
  }

  #options(): Options {
    const { layout, model, viewport } = this.app.look;
    return {
      theme: this.#theme.value === "dark" ? "dark" : "light",
      algorithm: this.#algorithm.isChecked(),
      paint: { layout, moved: viewport.options().moved, history: { model } },
    };
  }

  #studio(fontFamily: string, job: Job): Studio {
    const canvas = new FrameCanvas(fontFamily);
    return {
      open: (source) => this.#open(source),
      timeText: time,
      ruler: (text, font) => canvas.widthOf(text, font),
      paint: (svg, size) => canvas.paint(svg, size),
      report: (part) => this.#report(job, part),
    };
  }

  #open(source: LabSource) {
    const { instance } = this.app.wasm;
    if (!instance) throw new Error("the lab has stopped");
    return instance.open(source);
  }

  async #report(job: Job, part: number | null) {
    await nextTask();
    job.controller.signal.throwIfAborted();
    if (part === job.part) return;
    job.part = part;
    this.#draw();
  }

  #shorten({ max_ms, fits_us }: TooLong): string {
    this.#to.valueAsNumber = fits_us / 1e6;
    const figures = { max: max_ms / 1e3 };
    return t(
      "An animation lasts at most {max} seconds, and this one would be longer. The range above is now short enough.",
      figures,
    );
  }

  #save(name: string, { gif, ms, description }: Animation, address: string | null): string {
    save(name, "image/gif", gif);
    this.#saved = { name, description, address, url: URL.createObjectURL(new Blob([gif], { type: "image/gif" })) };
    const figures = { name, seconds: Math.round(ms / 1e3), size: count(Math.ceil(gif.length / 1e3)) };
    return t("Saved as {name}: {seconds} s, {size} kB.", figures);
  }

  #forgetSaved() {
    if (this.#saved) URL.revokeObjectURL(this.#saved.url);
    this.#saved = null;
  }

  #cancel() {
    this.#job?.controller.abort();
    this.#end("");
  }

  #end(status: string | Node) {
    const losesFocus = document.activeElement?.matches("[data-key=cancel]");
    this.#job = null;
    this.#status = status;
    this.#draw();
    if (losesFocus) this.element.querySelector<HTMLElement>("[type=submit]")?.focus();
  }

  #draw() {
    const template = html`
      <form @submit=${(event: SubmitEvent) => this.#submit(event)}>
        <p>${aboutOf(this.#script)}</p>
        <div class="fields">${this.#fields}</div>
        ${this.#remedy?.label} ${this.#algorithm.label}
        <div class="row">
          <button type="submit" class="primary" aria-disabled=${this.#job !== null}>${t("Save (GIF)")}</button>
          ${this.#job && this.#progress(this.#job)}
        </div>
      </form>
      <div role="status">${this.#status}</div>
      ${this.#saved && this.#result(this.#saved)}`;
    render(template, this.element);
  }

  #progress({ part }: Job): TemplateResult {
    return html`
      <progress aria-label=${t("Making the animation…")} value=${part ?? nothing}></progress>
      ${button(t("Cancel"), () => this.#cancel(), { key: "cancel" })}`;
  }

  /** The preview is folded, because a GIF cannot be paused. */
  #result({ name, description, address, url }: Saved): TemplateResult {
    const published = this.#site.read(address !== null);
    const link = address && published(pageUrl("").href + address);
    // A file's URL would hand out the names of the author's folders, and open nothing for others.
    this.#markdown.value = markdownOf(description, name, link && /^https?:/.test(link) ? link : null);
    return html`
      ${isSandboxed() ? html`<p>${t("This frame may block downloads. If nothing is saved, open the link in a tab of its own.")}</p>` : null}
      ${this.#markdownField}
      ${address === null ? html`<p>${t("The animation has no link, because the run is too large for one.")}</p>` : null}
      ${this.#site.part}
      <details><summary>${t("Show the animation")}</summary><img src=${url} alt=${description} /></details>`;
  }
}

function aboutOf({ kind }: Script): string {
  if (kind === "famous-failure") return t("The animation shows this famous failure from its start to its result.");
  if (kind === "played") return t("The animation shows what you have played, in the open view and at the chosen speed.");
  return t("The animation shows all steps. You need not play them first.");
}

/** Null unless the run is a famous failure that has a remedy. */
function remedyChoice(lab: Lab) {
  const [id, hasRemedy = false] = famousFailureIn(lab) ?? [];
  const remedy = lab.playground()?.famous_failures.find((each) => each.id === id)?.remedy;
  if (!remedy) return null;
  const choice = check("remedy", t("With the remedy: {remedy}", { remedy }));
  choice.input.checked = hasRemedy;
  return choice;
}

const timeInput = (name: string) =>
  Object.assign(document.createElement("input"), { type: "number", name, min: "0", max: "1000000", step: "any" });

const microsecondsIn = ({ value, valueAsNumber }: HTMLInputElement) =>
  value === "" ? undefined : Math.round(valueAsNumber * 1e6);
