/** The few figures that stand beside a run's name where the full results have no room. */

import { t } from "../../base/language.ts";
import type { RunSummary } from "../../netsplit.js";

type Figure = { text: string; isDecisive: boolean };

/** The wordings of the counts of what went wrong, by id, the gravest first. */
const HARMS: Record<string, (n: number) => string> = {
  lost: (n) => t("{n} lost {n|write|writes}", { n }),
  "stale-reads": (n) => t("{n} stale {n|read|reads}", { n }),
  refused: (n) => t("{n} refused", { n }),
  unknown: (n) => t("{n} unknown {n|outcome|outcomes}", { n }),
  conflicts: (n) => t("{n} {n|conflict|conflicts}", { n }),
};

const figureOf = (row: RunSummary | undefined, id: string) => row?.tally.find((figure) => figure.id === id);

/** A run's harms that are not zero, and its cost beside another system. Those that differ from the other run's come first. */
export function briefFigures(row: RunSummary, other?: RunSummary): Figure[] {
  const differs = (id: string) => figureOf(row, id)?.text !== figureOf(other, id)?.text;
  const figures = Object.entries(HARMS).flatMap(([id, wording]) => {
    const count = figureOf(row, id)?.value;
    return count ? [{ text: wording(count), isDecisive: differs(id) }] : [];
  });
  const [messages, time] = [figureOf(row, "messages"), figureOf(row, "decision-time")];
  if (messages && time?.value) {
    const text = t("{count} {n|message|messages}, {time} per decision", {
      n: Number(messages.text),
      count: messages.text,
      time: time.text,
    });
    figures.push({ text, isDecisive: differs(messages.id) || differs(time.id) });
  }
  return figures.sort((a, b) => Number(b.isDecisive) - Number(a.isDecisive));
}

export const runWith = (runs: RunSummary[], figure: string) =>
  runs.find(({ tally }) => tally.some(({ id, value }) => value && id === figure));

/** The run whose clients have lost a write, or else read a stale value. */
export const harmedRun = (runs: RunSummary[]) => runWith(runs, "lost") ?? runWith(runs, "stale-reads");
