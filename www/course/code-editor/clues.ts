/**
 * The steps that led to a failure, as links to their moments and lines. They lie over the picture's callout where that tells the
 * steps. Otherwise they stand below the picture, and stay there while the reader goes back in time.
 */

import { html, render } from "lit-html";
import type { Parts } from "../../app/app.ts";
import { t } from "../../base/language.ts";
import { isEmbed } from "../../base/storage.ts";
import { time } from "../../base/words.ts";
import type { EventRow, Lab, ProgramStep, VerdictRow } from "../../netsplit.js";
import { button } from "../../ui/templates.ts";
import type { Stage } from "../../views/stage/stage.ts";

type App = Parts<"settings" | "run" | "time" | "look">;

/** A line of the run's code at a moment, with a few words for the editor's margin. */
export type Clue = Pick<ProgramStep, "label" | "at_us" | "event_n" | "line">;

const STEPS_MAX = 3;
/** The picture in which a lost message is looked for, whatever the stage shows. */
const PICTURE = { width: 800, height: 600 };
const TARGETS_MAX = 300;

export class Clues {
  readonly element = Object.assign(document.createElement("div"), {
    className: "code-clues",
    role: "group",
    ariaLabel: t("Steps to the failure"),
    hidden: true,
  });
  /** The step to show in the editor: the followed one while the cursor is there, and at the failure the likeliest cause. */
  #step: ProgramStep | null = null;
  #steps: ProgramStep[] = [];
  /** The run and the branch that the steps belong to. */
  #of = "";
  /** The link that the reader has followed, with the cursor and the selection that it led to. */
  #followed: { step: ProgramStep; clue: Clue; place: string } | null = null;

  constructor(private readonly app: App) {
    this.#stage?.after(this.element);
  }

  get #stage() {
    return document.querySelector<Stage>("#stage");
  }

  get #place() {
    return `${this.app.lab?.cursor().event} ${this.app.look.selected}`;
  }

  /** Returns the clue to mark in the editor. */
  draw(): Clue | null {
    const { run, look } = this.app;
    const lab = run.need();
    const of = `${run.n} ${lab.cursor().branch}`;
    if (this.#of !== of) [this.#of, this.#steps, this.#followed] = [of, [], null];
    const verdicts = run.verdicts();
    const hasFailed = verdicts.some(({ witness }) => witness);
    // The callout may move on to a later failure.
    const failure = hasFailed ? lab.programFailure() : null;
    const told = failure?.steps.length ? failure.steps : undefined;
    if (told && JSON.stringify(told) !== JSON.stringify(this.#steps)) this.#steps = told;
    if (hasFailed && this.#steps.length === 0) this.#steps = stepsInEvidence(lab, verdicts);
    const followed = this.#followed?.place === this.#place ? this.#followed : null;
    // A callout ends with the mistake, whereas evidence ends with its symptom.
    const withLine = this.#steps.filter(({ line }) => line);
    this.#step = followed?.step ?? (hasFailed && !look.selectedMessage ? (told ? withLine.at(-1) : withLine[0]) : null) ?? null;
    const row = (step: ProgramStep, n: number) => html`
      <li><span id="clue-${n}">${step.text}</span><button type="button" class="quiet" aria-current=${step === followed?.step}
        aria-describedby="clue-${n}" @click=${() => this.#follow(step, step)}><span>${step.link}</span></button></li>`;
    this.element.hidden = this.#steps.length === 0 || Boolean(run.comparing);
    render(html`<ol>${this.#steps.map(row)}</ol>`, this.element);
    this.#coverCallout(told !== undefined);
    return followed?.clue ?? this.#step;
  }

  /** The link to the line that sent the message which the marked step handled. */
  toSender() {
    const step = this.#step;
    if (!step?.sent) return null;
    const { text, link, ...place } = step.sent;
    return html`${button(link, () => this.#follow(step, { ...place, label: text }), { class: "quiet" })}<p>${text}</p>`;
  }

  /** Lays each link over its row of the callout, if the picture has them all. */
  #coverCallout(mayBeDrawn: boolean) {
    const stage = this.#stage;
    const targets = mayBeDrawn && stage && !stage.isDiagram ? stage.targets() : [];
    const rows = this.#steps.flatMap((_, n) => targets.find(({ id }) => id === `step:${n}`) ?? []);
    const isDrawn = rows.length > 0 && rows.length === this.#steps.length;
    this.element.classList.toggle("drawn", isDrawn);
    if (!isDrawn || !stage) return;
    const { zoom } = this.app.settings;
    for (const [n, { x, y, width, height }] of rows.entries()) {
      const box = {
        left: stage.offsetLeft + x * zoom,
        top: stage.offsetTop + y * zoom,
        width: width * zoom,
        height: height * zoom,
      };
      for (const [side, size] of Object.entries(box))
        this.element.querySelectorAll("li")[n]?.style.setProperty(`--${side}`, `${size}px`);
    }
  }

  async #follow(step: ProgramStep, clue: Clue) {
    const { app } = this;
    const { lab, look } = app;
    const { event_n, at_us, line } = clue;
    await (event_n === null ? app.time.seekTime(at_us) : app.time.lookUp(event_n + 1));
    if (lab !== app.lab) return;
    if (event_n === null || !look.selectMessageOf(event_n)) look.select(null);
    this.#followed = { step, clue, place: this.#place };
    if (line !== null) showLine(app);
    app.changed("code");
  }
}

/** Turns to the code, also where it is not beside the picture. */
function showLine({ look }: App) {
  look.openCode("code");
  if (!isEmbed()) document.getElementById("workbench")?.scrollIntoView();
}

/** The messages in the first violation's evidence that the code sent, and the lost one that the picture blames. */
function stepsInEvidence(lab: Lab, verdicts: VerdictRow[]): ProgramStep[] {
  const [witness] = verdicts.flatMap(({ witness }) => witness ?? []).sort((a, b) => a.at_us - b.at_us);
  if (!witness) return [];
  const names = witness.nodes.map((node) => lab.node(node)?.name);
  const loss = lab
    .twin("cluster", PICTURE, null, TARGETS_MAX)
    ?.targets.flatMap(({ id }) => lab.programMessage(id) ?? [])
    .find(({ lost_us, to }) => lost_us !== null && names.includes(to));
  const events = [...witness.events.flatMap((n) => lab.events(n, n + 1)), loss && lab.fate(loss.id)?.event];
  const stepOf = ({ n, at_us, text }: EventRow) => {
    const message = lab.programMessage(`event:${n}`);
    if (!message?.line || !names.some((name) => name === message.from || name === message.to)) return [];
    const { from, type, line } = message;
    const link = t("Go to line {n}, at {time}", { n: line, time: time(at_us) });
    return { text, label: t("{node} sent {type}", { node: from, type }), link, at_us, event_n: n, line, sent: null };
  };
  return events
    .flatMap((event) => (event ? stepOf(event) : []))
    .sort((a, b) => a.at_us - b.at_us)
    .slice(-STEPS_MAX);
}
