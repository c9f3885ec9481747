/** The steps that led to a failure, as links to their moments and lines. They stay while the reader goes back in time. */

import { html, render } from "lit-html";
import type { App } from "../app/app.ts";
import { isEmbed } from "../course/storage.ts";
import type { EventRow, Lab, VerdictRow } from "../netsplit.js";
import { h } from "../ui/dom.ts";
import { t } from "../ui/language.ts";
import { time } from "../ui/words.ts";

/** `label` is for the editor's margin. `line` counts in the code of the run. */
export type Clue = { text: string; label: string; link: string; at_us: number; event_n: number | null; line: number | null };

const CLUES_MAX = 3;
/** The picture in which a lost message is looked for, whatever the stage shows. */
const PICTURE = { width: 800, height: 600 };
const TARGETS_MAX = 300;

export class Clues {
  readonly element = h("div", { class: "code-clues", role: "group", "aria-label": t("Steps to the failure"), hidden: true });
  #clues: Clue[] = [];
  /** The run and the branch that the clues belong to. */
  #of = "";
  /** The index of the clue that the reader has followed, with the cursor and the selection that it led to. */
  #followed: { n: number; event: number; selected: string | null } | null = null;

  constructor(private readonly app: App) {
    document.getElementById("stage")?.after(this.element);
  }

  /** Returns the clue to mark: the followed one while the cursor is there, and at the failure the first one. */
  draw(): Clue | null {
    const { run, look } = this.app;
    const lab = run.need();
    const { branch, event } = lab.cursor();
    if (this.#of !== `${run.n} ${branch}`) [this.#of, this.#clues, this.#followed] = [`${run.n} ${branch}`, [], null];
    const verdicts = run.verdicts();
    if (this.#clues.length === 0) this.#clues = cluesOf(lab, verdicts);
    const current = this.#followed?.event === event && this.#followed.selected === look.selected ? this.#followed.n : -1;
    const row = ({ text, link }: Clue, n: number) => html`
      <li><span id="clue-${n}">${text}</span><button type="button" class="quiet" aria-current=${n === current}
        aria-describedby="clue-${n}" @click=${() => this.#follow(n)}>${link}</button></li>`;
    this.element.hidden = this.#clues.length === 0 || Boolean(run.comparing);
    render(html`<ol>${this.#clues.map(row)}</ol>`, this.element);
    const isAtFailure = verdicts.some(({ witness }) => witness);
    return this.#clues[current] ?? (isAtFailure && !look.selectedMessage ? this.#clues[0] : null) ?? null;
  }

  async #follow(n: number) {
    const { app } = this;
    const { lab } = app;
    const clue = this.#clues[n];
    if (!clue) return;
    await (clue.event_n === null ? app.time.seekTime(clue.at_us) : app.time.lookUp(clue.event_n + 1));
    if (!lab || lab !== app.lab) return;
    if (clue.event_n === null || !app.look.selectMessageOf(clue.event_n)) app.look.select(null);
    this.#followed = { n, event: lab.cursor().event, selected: app.look.selected };
    if (clue.line !== null) showLine(app);
    app.changed("code");
  }
}

/** Turns to the code, also where it is not beside the picture. */
function showLine({ look }: App) {
  look.openCode("code");
  if (!isEmbed()) document.getElementById("workbench")?.scrollIntoView();
}

/** The messages in the first violation's evidence that the code sent, and the lost one that the picture blames. */
function cluesOf(lab: Lab, verdicts: VerdictRow[]): Clue[] {
  const [witness] = verdicts.flatMap(({ witness }) => witness ?? []).sort((a, b) => a.at_us - b.at_us);
  if (!witness) return [];
  const names = witness.nodes.map((node) => lab.node(node)?.name);
  const loss = lab
    .twin("cluster", PICTURE, null, TARGETS_MAX)
    .flatMap(({ id }) => lab.programMessage(id) ?? [])
    .find(({ lost_us, to }) => lost_us !== null && names.includes(to));
  const events = [...witness.events.flatMap((n) => lab.events(n, n + 1)), loss && lab.fate(loss.id)?.event];
  const clueOf = ({ n, at_us, text }: EventRow) => {
    const message = lab.programMessage(`event:${n}`);
    if (!message?.line || !names.some((name) => name === message.from || name === message.to)) return [];
    const { from, type, line } = message;
    const link = t("Go to line {n}, at {time}", { n: line, time: time(at_us) });
    return { text, label: t("{node} sent {type}", { node: from, type }), link, at_us, event_n: n, line };
  };
  return events
    .flatMap((event) => (event ? clueOf(event) : []))
    .sort((a, b) => a.at_us - b.at_us)
    .slice(-CLUES_MAX);
}
