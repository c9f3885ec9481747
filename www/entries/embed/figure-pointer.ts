/** Rings what the words of a page point at, and tells what that is. */

import type { App } from "../../app/app.ts";
import type { Pin } from "../../app/run/look.ts";
import { t } from "../../base/language.ts";
import { list } from "../../base/words.ts";
import type { Pointed } from "../../netsplit.js";
import type { Stage } from "../../views/stage/stage.ts";
import { lineIn } from "./figure-names.ts";

/** The most nodes that a description names. */
const SPOKEN_MAX = 8;

/** What a pointing word stands for now. It has no field while that is unknown. */
export type Target = {
  /** The author's mistake. */
  mistake?: string;
  /** A sentence for screen readers. */
  description?: string;
  /** Its color in each theme. */
  colors?: { light: string; dark: string };
};

export class FigurePointer {
  /** The words that name nodes, with commas between them. */
  #nodes: string | null = null;
  /** The pin of a pointed line, and the reader's own that it has replaced. */
  #pins: { pointed: Pin; before: Pin | null } | null = null;

  constructor(private readonly app: App) {
    app.on(["open"], () => this.#ringNodes());
  }

  /** Rings all that these words name, and nothing else. */
  point(all: string[]) {
    this.#nodes = all.filter((words) => lineIn(words) === undefined).join() || null;
    this.#ringNodes();
    this.#ringLine(all.map(lineIn).find(Boolean));
  }

  targetsOf(all: string[]): Target[] {
    if (all.length === 0) return [];
    // A diagram draws itself, and has no rings.
    const stages = Array.from(document.querySelectorAll<Stage>("netsplit-stage")).filter(({ isDiagram }) => !isDiagram);
    const pictures = stages.map((stage) => this.app.run.need().pointed(stage.view, stage.options(), all));
    return all.map((words, index) => {
      const line = lineIn(words);
      return line === undefined ? targetOfNodes(pictures.flatMap((rows) => rows[index] ?? [])) : this.#targetOfLine(line);
    });
  }

  #ringNodes() {
    const { look } = this.app;
    if ((look.figure?.pointed ?? null) === this.#nodes) return;
    look.figure = { ...look.figure, pointed: this.#nodes };
    this.app.changed("look");
  }

  #ringLine(line: string | undefined) {
    const { look } = this.app;
    if (this.#pins && look.pin === this.#pins.pointed) look.setPin(this.#pins.before);
    this.#pins = line === undefined ? null : { pointed: { line }, before: look.pin };
    if (this.#pins) look.setPin(this.#pins.pointed);
    document.documentElement.toggleAttribute("data-points-at-line", this.#pins !== null);
  }

  #targetOfLine(id: string): Target {
    const { handlers = [], folded = [] } = this.app.run.need().algorithm() ?? {};
    const line = [...handlers, ...folded].flatMap(({ lines }) => lines).find((line) => line.id === id);
    if (!line) return targetOfNodes([]);
    const text = line.broken.find(({ is_on }) => is_on)?.text ?? line.text;
    return { description: t("Points at this line of the algorithm: {line}", { line: text }) };
  }
}

/** @param rows one for each picture that has the nodes */
function targetOfNodes(rows: Pointed[]): Target {
  const [first] = rows;
  if (!first) return { description: t("Points at nothing in the figure now.") };
  const names = [...new Set(rows.flatMap(({ nodes }) => nodes))];
  const nodes = names.length > SPOKEN_MAX ? t("{n} {n|node|nodes}", { n: names.length }) : list(names);
  return { description: t("Points at {nodes} in the figure.", { nodes }), colors: { light: first.light, dark: first.dark } };
}
