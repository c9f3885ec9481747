/** What a search has covered, and why it has stopped. It claims no more than was searched. */

import { html } from "lit-html";
import type { Progress, Search } from "../../app/explorer/search.ts";
import { t } from "../../base/language.ts";
import { count } from "../../base/words.ts";

/** The greatest number of bars. A deeper search shows its last ones. */
const BARS_MAX = 40;
/** The number of digits that fit across the narrowest chart. */
const DIGITS_ACROSS = 44;

export function coverage({ options, progress, state }: Search) {
  const isSystematic = options.method === "systematic";
  const { states, runs, events, faults } = progress;
  const n = Math.round(progress.rate);
  const rate = isSystematic ? t("{n} {n|state|states} per second", { n }) : t("{n} {n|event|events} per second", { n });
  if (!isSystematic)
    return html`
      <div class="search-total">
        <h3>${t("{runs} random {runs|run|runs}", { runs })}</h3>
        <p>${state === "running" ? rate : null}</p>
      </div>
      <p class="muted">${t("{events} {events|event|events}, {faults} {faults|fault|faults}", { events, faults })}</p>`;
  return html`
    <div class="search-total">
      <h3>${heading(progress)}</h3>
      <p>${t("{n} {n|state|states}", { n: states })}</p>
    </div>
    <div class="search-chart" ?data-grows=${grows(progress.levels)}>
      <p class="muted" id="search-chart">${t("New states at each depth")}<br>${state === "running" ? rate : t("(depth 1 is the start)")}</p>
      <ol aria-labelledby="search-chart">${bars(progress)}</ol>
    </div>`;
}

function heading({ gaps, end, complete_depth: n }: Progress) {
  if (gaps.length > 0) return t("Searched to depth {n}, with gaps", { n });
  return end === "exhausted" ? t("Complete at every depth") : t("Complete up to depth {n}", { n });
}

/** What the plan can do and its search does not try. */
export function gapList({ progress: { gaps } }: Search) {
  if (gaps.length === 0) return null;
  const sentences: Record<Progress["gaps"][number], string> = {
    drafts: t("A traitor writes by hand, and the search sends none of its drafts."),
    duplicates: t("The plan's network duplicates messages, and the search does not."),
    "partial-writes": t("The plan's crashes can keep or tear unsynced writes. In the search, a crash loses them all."),
    clocks: t("The nodes read their clocks, and the search tries only some of the times at which a message can arrive."),
    "later-actions": t("The search leaves out the recorded actions that come after its start."),
    timing: t("The search could not retrace the plan's own run. It tries only some times for messages, writes and timers."),
    "own-run": t("The plan's own run reaches the goal, but the search could not retrace it to that point."),
  };
  return html`
    <div class="search-setup">
      <ul aria-label=${t("Gaps of this search")}>${gaps.map((gap) => html`<li>${sentences[gap]}</li>`)}</ul>
    </div>`;
}

/** Whether the bars of the left half are low enough to leave room for the chart's title. */
function grows(levels: number[]) {
  const shown = levels.slice(-BARS_MAX);
  return shown.length > 5 && Math.max(...shown.slice(0, shown.length * 0.6)) * 4 < Math.max(...shown);
}

function bars({ levels, complete_depth, end }: Progress) {
  const shown = levels.map((n, index) => ({ n, depth: index + 1 })).slice(-BARS_MAX);
  const most = Math.max(1, ...shown.map(({ n }) => n));
  const tallest = shown.findLast(({ n }) => n === most);
  const every = shown.length > 16 ? 5 : 1;
  return shown.map((bar) => {
    const { n, depth } = bar;
    const isPartial = depth > complete_depth;
    const isFound = end === "found" && depth === levels.length;
    const hasRoom = count(n).length * shown.length <= DIGITS_ACROSS;
    const text = isPartial ? t("Depth {depth}: at least {n}", { depth, n }) : t("Depth {depth}: {n}", { depth, n });
    return html`
      <li title=${text} ?data-partial=${isPartial} ?data-found=${isFound}>
        <span class="hidden">${text}</span>
        <i aria-hidden="true" .style=${`--share: ${n / most}`}><b>${hasRoom || bar === tallest ? count(n) : null}</b></i>
        <small aria-hidden="true">${depth % every === 0 ? depth : null}</small>
      </li>`;
  });
}

/** Why a search without a finding has stopped. While it tries runs, only a search without workers has a remark. */
export function conclusion({ options, progress, state, failure }: Search) {
  if (failure) return failure;
  if (progress.is_shrinking)
    return state === "running" ? t("A run was found. Its steps come next.") : t("A run was found. Search further to see it.");
  if (state === "running") return progress.workers > 0 ? "" : t("Workers cannot start here, so the search uses only one CPU.");
  if (options.method !== "systematic") return t("Nothing found in these runs. This is not a proof.");
  if (progress.gaps.length > 0 && (progress.end === "exhausted" || progress.end === "depth"))
    return t("Nothing found, but the search has gaps. This is not a proof.");
  if (progress.end === "exhausted") return t("Nothing found. The search has seen every state within these bounds.");
  const n = progress.complete_depth;
  if (progress.end === "depth") return t("Nothing found within these bounds. Deeper runs were not tried.");
  if (progress.end === "memory") return t("The search reached its memory limit. Nothing found up to depth {n}.", { n });
  return t("Stopped. Nothing found up to depth {n}.", { n });
}
