/** Share > Make a lesson: turns the open run into a lesson, or revises the open one, to try and to hand out. */

import type { Parts } from "../../app/app.ts";
import { manualLink, openDialog } from "../../app/elements/dialog.ts";
import { viewOfAction } from "../../app/lesson/step-views.ts";
import type { Tools } from "../../app/wasm/instance.ts";
import { h } from "../../base/dom.ts";
import { loadStyles } from "../../base/download/files.ts";
import type { Texts } from "../../base/draft.ts";
import { t } from "../../base/language.ts";
import { fileName, nameFromTitle, save } from "../../base/run-file.ts";
import { tracked } from "../../base/settled.ts";
import { isOnDisk, sharedUrl } from "../../base/shared-url.ts";
import { refusal, time } from "../../base/words.ts";
import type { Lab, LessonForm, MadeLesson } from "../../netsplit.js";
import { copyable, lineToCopy, linkHint } from "../../ui/fields.ts";
import { RestoreText } from "../../ui/restore-text.ts";
import { savePackage, whyNoPackage } from "../dialog/scorm.ts";
import { linkToStart } from "../embed-snippet/embed-opening.ts";
import { LessonDraft } from "./lesson-draft.ts";
import { lessonFields, otherDraftList, predictionGap } from "./lesson-form.ts";
import { leaveTrial, resumeTrial, tryLesson } from "./lesson-trial.ts";
import { noteEdit } from "./run-drafts.ts";

type App = Parts<"wasm" | "run" | "caption" | "time" | "actions" | "walk" | "look" | "runs">;

/** A lesson with its file's name, and with the plan that opens it. */
type Lesson = MadeLesson & { name: string; plan: object };

export async function openLessonMaker(app: App) {
  await Promise.all([leaveTrial(app), loadStyles("styles/make-lesson.css")]);
  const open = app.run.need();
  const full = await app.wasm.withTools(open);
  if (!full) return;
  if (app.lab !== open) return full.release();
  if (full.lab !== open) full.lab.setSpeed(open.cursor().speed);
  full.lab.hideAnswers(app.look.hidesAnswers);
  const maker = new LessonMaker(app, full.lab, full.tools);
  const dialog = openDialog(t("Make a lesson"), () => [maker.draw()]);
  dialog.classList.add("make-lesson");
  dialog.addEventListener("close", () => {
    full.release();
    // The button that opened this dialog is gone.
    document.querySelector<HTMLElement>("[data-key=share]")?.focus();
  });
}

/** After a reload, offers the way back from a lesson that is being tried. */
export const offerWayBack = (app: App) => resumeTrial(app, () => tracked(openLessonMaker(app)));

class LessonMaker {
  #restorer = new RestoreText(() => this.#showTexts());
  #root = h("div", { class: "lesson-maker", onkeydown: this.#restorer.undoByKey });
  #draft: LessonDraft;
  /** The made lesson that is open, if any. */
  #open: MadeLesson | null = null;
  /** The lesson without the draft's texts. */
  #own: MadeLesson | null = null;
  /** Whether a made lesson is open with its own run, so that only its texts change. */
  #keepsRun = false;
  #fields = h("div", { class: "lesson-fields", oninput: () => this.#result.replaceChildren() });
  /** The outcome of the last button. Typing clears it, because a link would have the old texts. */
  #result = h("div", { role: "status", class: "lesson-result" });

  /** @param lab the open run, or its copy in the full module */
  constructor(
    private readonly app: App,
    private readonly lab: Lab,
    private readonly tools: Tools,
  ) {
    const open = app.run.isMadeLesson && !app.run.awaitsRun ? lab.reviseLesson() : null;
    this.#draft = open?.ok ? this.#startFrom(open.value) : LessonDraft.ofRun(app, lab.plan());
  }

  #startFrom(open: MadeLesson) {
    this.#open = open;
    this.#keepsRun = !open.differs;
    return LessonDraft.of(this.app, open, this.lab.scenario()?.prediction ?? null);
  }

  /** The author may have left the lesson's run by accident, for example by taking a step late. */
  #differenceNotice(): HTMLElement[] {
    const open = this.#open;
    if (!open?.differs) return [];
    const keepRun = () => {
      this.#draft = this.#startFrom({ ...open, differs: false });
      this.draw();
      this.#fields.querySelector("input")?.focus();
    };
    const notice = t("Your run differs from the open lesson. A lesson of your run keeps only the captions of unchanged moments.");
    return [h("p", null, notice, " ", h("button", { type: "button", onclick: keepRun }, t("Edit only the lesson's texts")))];
  }

  draw(): HTMLElement {
    this.#result.replaceChildren();
    this.#root.replaceChildren(...this.#differenceNotice(), ...this.#content());
    return this.#root;
  }

  #make(form?: LessonForm) {
    return this.#keepsRun ? this.lab.reviseLesson(form) : this.lab.makeLesson(form);
  }

  #content() {
    const plainFile = quietButton(t("Save without new steps (TOML)"), () => this.#savePlainFile());
    const manual = manualLink("first-lesson", t("Your first lesson"));
    const made = this.#make();
    if (!made.ok) {
      const why = this.app.run.awaitsRun
        ? t("Press Run first, so that there is a run to make a lesson of.")
        : refusal(made.error);
      return [h("p", null, why), this.#result, h("div", { class: "row" }, plainFile, manual)];
    }
    const own = made.value;
    this.#own = own;
    this.#draft.adoptReleased(own);
    this.#restorer.follow(this.#draft.typed);
    const clear = quietButton(this.#draft.isRevision ? t("Back to the saved texts") : t("Clear the texts"), () =>
      this.#replaceTexts({}),
    );
    const about = t("Students repeat your actions and get your run up to {time}. Type over any gray sentence.", {
      time: time(this.lab.cursor().at_us),
    });
    this.#fields.replaceChildren(...lessonFields(this.#draft, own));
    return [
      h("p", null, this.#keepsRun ? t("These are the texts of the open lesson. Its run stays the same.") : about),
      otherDraftList(this.#draft, (texts) => this.#useTexts(texts)),
      this.#fields,
      this.#buttons(own),
      this.#result,
      h("div", { class: "row" }, clear, this.#restorer.element, plainFile, manual),
    ];
  }

  #buttons(own: MadeLesson) {
    const button = (label: string, use: (lesson: Lesson) => unknown, kind?: string) =>
      h("button", { type: "button", class: kind, onclick: () => tracked(this.#withLesson(own, use)) }, label);
    return h(
      "div",
      { class: "row" },
      button(t("Try it"), (lesson) => this.#try(lesson), "primary"),
      button(t("Get the link"), (lesson) => this.#showLink(lesson)),
      button(t("Save the lesson (TOML)"), (lesson) => this.#save(lesson)),
      button(t("Save a SCORM package (ZIP)"), (lesson) => this.#pack(lesson)),
    );
  }

  /** Makes the lesson with the typed texts, or says what is wrong. */
  async #withLesson(own: MadeLesson, use: (lesson: Lesson) => unknown) {
    const gap = predictionGap(this.#draft);
    if (gap) {
      this.#fields.querySelector("details")?.setAttribute("open", "");
      this.#fields.querySelector<HTMLElement>(`[name="${gap.name}"]`)?.focus();
      return this.#say(gap.text);
    }
    const views = own.steps.map(({ at_us }) => viewOfAction(this.app, at_us));
    const made = this.#make({ ...this.#draft.form(own), view: this.app.look.view, views });
    if (!made.ok) return this.#say(refusal(made.error));
    const name = `${nameFromTitle(made.value.title)}.toml`;
    const read = this.tools.readScenario(name, made.value.file);
    if (!read.ok) return this.#say(refusal(read.error));
    if (read.value.plan) await use({ ...made.value, name, plan: read.value.plan });
  }

  async #try({ plan, name }: Lesson) {
    const wrong = await tryLesson(this.app, plan, name, () => tracked(openLessonMaker(this.app)));
    if (wrong !== null) this.#say(wrong);
  }

  async #showLink({ plan }: Lesson) {
    const hash = await this.#linkTo(plan);
    if (hash === "") return;
    const link = copyable(t("Link"), lineToCopy(sharedUrl(location.pathname + hash)));
    if (isOnDisk()) this.#say(t("The link holds the whole lesson."), link, linkHint());
    else this.#say(t("The link holds the whole lesson. The part from # onward works in every copy of the lab."), link);
  }

  #save({ name, file }: Lesson) {
    save(name, "application/toml", file);
    const fence = h("textarea", { readonly: true, rows: 3, value: ["```netsplit", name, "```"].join("\n") });
    this.#say(
      t("Put the file beside a page of your course, and this block into the page."),
      copyable(t("Block in Markdown"), fence),
    );
  }

  async #pack({ title, plan }: Lesson) {
    const obstacle = whyNoPackage();
    if (obstacle) return this.#say(obstacle);
    const address = await this.#linkTo(plan);
    if (address !== "") await savePackage({ title, address, scenario: "" }, this.#result);
  }

  async #linkTo(plan: object) {
    const hash = await linkToStart(this.app, plan);
    if (hash === "") this.#say(t("This lesson is too large for a link. Save it as a file instead."));
    return hash;
  }

  #savePlainFile() {
    const written = this.lab.scenarioFile();
    if (!written.ok) return this.#say(refusal(written.error));
    save(`${fileName(this.app.run.scenario?.id ?? "")}.toml`, "application/toml", written.value);
    if (this.app.run.scenario?.steps.length && this.lab.changes().length > 0)
      this.#say(t("The lesson was written for other settings. Check that its texts in the file are still true."));
  }

  #replaceTexts(texts: Texts) {
    this.#restorer.replace(texts);
    this.#drawFields();
  }

  #useTexts(texts: Texts) {
    this.#replaceTexts(texts);
    this.#fields.querySelector("input")?.focus();
  }

  #showTexts() {
    this.#drawFields();
    this.#fields.querySelector("input")?.focus();
  }

  #drawFields() {
    noteEdit(this.app, this.#draft.typed);
    if (this.#own) this.#fields.replaceChildren(...lessonFields(this.#draft, this.#own));
    this.#result.replaceChildren();
  }

  #say(sentence: string, ...more: Node[]) {
    this.#result.replaceChildren(h("p", null, sentence), ...more);
    this.#result.scrollIntoView({ block: "nearest" });
  }
}

const quietButton = (label: string, onclick: () => void) => h("button", { type: "button", class: "quiet", onclick }, label);
