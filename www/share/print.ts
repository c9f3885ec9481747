/** The printout: the picture as SVG, and the events leading up to it. */

import type { Parts } from "../app/app.ts";
import type { OpenTrace } from "../app/run/runs.ts";
import { h } from "../base/dom.ts";
import { t } from "../base/language.ts";
import { time } from "../base/words.ts";
import type { Lab, Result } from "../netsplit.js";

type App = Parts<"run" | "look" | "runs">;

/** An embed prints within its frame. */
const FRAMED = "embed" in document.documentElement.dataset;
const SIZE = { width: 720, height: FRAMED ? 380 : 480, dpr: 1 };
const ROWS = FRAMED ? 5 : 40;

/** The picture that is printed in place of a run at one moment. */
let substitute: { lab: Lab; at_us: number; svg: Result<string> } | null = null;

/** Prints the picture of `other` for as long as the open run stays at its present moment. */
export function printWhileUnmoved(app: App, other: Lab) {
  const lab = app.run.need();
  substitute = { lab, at_us: lab.cursor().at_us, svg: printedSvg(app, other) };
}

export const printsSubstitute = (lab: Lab) => substitute?.lab === lab && substitute.at_us === lab.cursor().at_us;

export function printedSvg({ look }: App, lab: Lab) {
  if (substitute && printsSubstitute(lab)) return substitute.svg;
  return lab.svg(look.view, { ...look.paintOptions(SIZE), theme: "light", verdicts_elsewhere: false, both: true });
}

export function preparePrint(app: App) {
  let sheet: HTMLElement | null = null;
  addEventListener("beforeprint", () => {
    const { lab } = app;
    const { scenario } = app.run;
    if (app.runs.trace) {
      sheet = traceSheet(app, app.runs.trace);
      document.body.append(sheet);
      return;
    }
    if (!lab || !scenario) return;
    const svg = diagramSvg(app) ?? printedSvg(app, lab);
    const picture = svg.ok && drawn(svg.value);
    const events = app.look.hidesAnswers ? [] : lab.recentEvents("story", ROWS);
    sheet = h(
      "section",
      { class: "sheet" },
      h("h2", null, scenario.question),
      picture,
      h(
        "p",
        null,
        t("Seed {seed}, {time}, fingerprint {fingerprint}", {
          seed: lab.seed(),
          time: time(lab.cursor().at_us),
          fingerprint: lab.fingerprint(),
        }),
      ),
      h(
        "table",
        null,
        events.map((row) => h("tr", null, h("td", null, time(row.at_us)), h("td", null, row.text))),
      ),
    );
    document.body.append(sheet);
  });
  addEventListener("afterprint", () => sheet?.remove());
}

/** The printout of an imported trace: its visible part and its summary. */
function traceSheet(app: App, trace: OpenTrace) {
  const svg = diagramSvg(app);
  const about = document.querySelector("netsplit-foreign .foreign-body")?.cloneNode(true);
  return h(
    "section",
    { class: "sheet" },
    h("h2", null, trace.name),
    svg?.ok && drawn(svg.value),
    about instanceof HTMLElement && about,
  );
}

function diagramSvg(app: App) {
  const diagram = app.look.diagram?.();
  return diagram?.source?.spaceTimeSvg({ ...diagram.look, ...SIZE });
}

const drawn = (svg: string) => document.importNode(new DOMParser().parseFromString(svg, "image/svg+xml").documentElement, true);
