/** Below the course: the entrances to the other sections, the reader's own files, and the reader's progress. */

import { html } from "lit-html";
import { linkTo, linkToSection } from "../../app/address/address.ts";
import { clearProgress, finish, finishedIds } from "../../app/progress/progress.ts";
import type { OpenTrace } from "../../app/run/runs.ts";
import { t } from "../../base/language.ts";
import { openFile } from "../../share/open-file/open-file.ts";
import { exportProgress, progressChooser } from "../../share/open-file/progress-transfer.ts";
import { button } from "../../ui/templates.ts";
import { showTrace } from "../../views/imported-traces/open.ts";
import { cardGrid, type Host } from "./cards.ts";
import { inTeachingOrder } from "./filters.ts";
import { interviewSection } from "./interview.ts";
import { lineIcon } from "./line-icon.ts";
import { ownTrackSection } from "./own-track-editor.ts";

type Section = {
  name: string;
  hint: string;
  /** An SVG path in a square of 24. */
  icon: string;
  /** Returns a template, or an element that the catalog keeps. *All scenarios* has none, because the search shares its list. */
  draw?: (host: Host) => unknown;
  /** Whether it stays empty until the full module has loaded. */
  needsTools?: boolean;
};

/** The sections by their value of the URL's `section` parameter. */
export const sections = (): Record<string, Section> => ({
  interview: {
    name: t("Interview questions"),
    hint: t("Answer, then test it in the lab"),
    icon: "M2 3h20v15H10l-5 4v-4H2ZM9.5 8.5a2.5 2.5 0 1 1 3.7 2.2c-.8.4-1.2.8-1.2 1.6M12 14.7v.3",
    draw: interviewSection,
    needsTools: true,
  },
  incidents: {
    name: t("Real incidents"),
    hint: t("Replay a published outage"),
    icon: "M12 3 22.5 21h-21ZM12 10v5M12 17.5v.5",
    draw: incidents,
  },
  all: {
    name: t("All scenarios"),
    hint: t("With variants and filters"),
    icon: "M3 3h7v7H3ZM14 3h7v7h-7ZM3 14h7v7H3ZM14 14h7v7h-7Z",
  },
  own: {
    name: t("Your own track"),
    hint: t("One link for your class"),
    icon: "M3 5h2M9 5h12M3 12h2M9 12h12M3 19h2M9 19h5M19 16v6M16 19h6",
    draw: (host) => ownTrackSection(host.app),
    needsTools: true,
  },
});

function incidents(host: Host) {
  const cards = inTeachingOrder(host.app).filter(({ kind }) => kind === "incident");
  return html`
    <section class="incidents">
      <h3>${t("Real incidents")}</h3>
      <p>${t("Each scenario replays the mechanism of a published outage or test on a small model, and lets you try the fix. The figures in the pictures are the model's.")}</p>
      ${cardGrid(host, cards)}
    </section>`;
}

export class Entrances {
  #openFile;
  #chooseProgress;
  /** The scenarios that were finished before *Clear progress*. */
  #cleared: string[] = [];

  constructor(private readonly host: Host) {
    this.#openFile = openFile(host.app, () => host.close());
    this.#chooseProgress = progressChooser(host.app);
  }

  template() {
    const { traces } = this.host.app.runs;
    const entrance = ([id, { name, hint, icon }]: [string, Section]) => html`
      <li>
        <a class="entrance" href=${linkToSection(id)} data-section=${id} @click=${(event: MouseEvent) => this.host.enter(event, id)}>
          ${lineIcon(icon)}<strong>${name}</strong> <span>${hint}</span>
        </a>
      </li>`;
    return html`
      <ul class="entrances">${Object.entries(sections()).map(entrance)}</ul>
      <div class="course-foot">${this.#openFile}${this.#programLink()}${this.#progress()}</div>
      ${traces.length > 0 ? html`<section><h3>${t("Your files")}</h3><ul class="traces">${traces.map((trace) => this.#trace(trace))}</ul></section>` : null}`;
  }

  /** The way to the playground for the reader's own program. */
  #programLink() {
    const id = document.documentElement.dataset.programs ?? "";
    return html`<a class="program-link" href=${linkTo(id)} @click=${(event: MouseEvent) => this.host.choose(event, id)}>${t("Run your Rust or Go node")}</a>`;
  }

  /** An imported trace, held in memory until the page closes. */
  #trace(trace: OpenTrace) {
    const { app } = this.host;
    const { executions, partial } = trace.file.about();
    const show = () => {
      this.host.close();
      void showTrace(app, trace);
    };
    const events = executions.reduce((sum, { events }) => sum + events, 0);
    const about = [t("Imported"), partial && t("Partial"), t("{n} {n|event|events}", { n: events })].filter(Boolean);
    return html`
      <li>
        <button type="button" aria-current=${trace === app.runs.trace ? "page" : "false"} @click=${show}>
          <strong>${trace.name}</strong> <small>${about.join(", ")}</small>
        </button>
      </li>`;
  }

  /** One button clears and undoes, so that it keeps the focus. */
  #progress() {
    const finished = finishedIds();
    const canUndo = this.#cleared.length > 0;
    const toggle = () => {
      const restored = this.#cleared;
      this.#cleared = canUndo ? [] : finished;
      if (!canUndo) clearProgress();
      finish(...restored);
      this.host.draw();
    };
    return html`
      <p class="own-progress">
        <small>${canUndo ? t("Your progress is cleared.") : t("Your progress and code are stored only in this browser.")}</small>
        ${button(t("Export"), exportProgress, { class: "quiet" })}
        ${button(t("Import…"), this.#chooseProgress, { class: "quiet" })}
        ${finished.length > 0 || canUndo ? button(canUndo ? t("Undo") : t("Clear progress"), toggle, { class: "quiet" }) : null}
      </p>`;
  }
}
