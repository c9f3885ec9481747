/** What each kind of run allows and shows. A control asks for one of these traits, and not for the kind. */

import type { Lab, RunKind } from "../../netsplit.js";

export type Traits = {
  /** The part that stands beside the picture. */
  panel: "story" | "playground" | "walkthrough";
  /** Whether the reader may change the run at all. Without that, only the controls and tabs that read it appear. */
  allowsActions: boolean;
  /** Whether the reader may change settings and rules, or let a search act. */
  allowsOtherPlans: boolean;
  /** Whether Play may perform the steps for the reader. */
  allowsShowingSteps: boolean;
  /** Whether presentation mode and embeds tell the steps and the ending in a line of their own. */
  hasStepLine: boolean;
  /** Whether the reader has something to solve. */
  isTask: boolean;
  /** Whether the run plays on after an action, even before an ending. */
  playsAfterActions: boolean;
  /** Whether the run has no planned end, so that the time axis, the caption and the verdict chip follow the present. */
  isLive: boolean;
  /** Whether the toolbar and the single keys are those of `views/actions/quick.ts`. */
  hasQuickButtons: boolean;
  /** Whether a changed setting replays the reader's actions. */
  replaysActions: boolean;
};

const LESSON: Traits = {
  panel: "story",
  allowsActions: true,
  allowsOtherPlans: true,
  allowsShowingSteps: true,
  hasStepLine: true,
  isTask: false,
  playsAfterActions: false,
  isLive: false,
  hasQuickButtons: false,
  replaysActions: true,
};

export const TRAITS: Record<RunKind["name"], Traits> = {
  lesson: LESSON,
  walkthrough: { ...LESSON, panel: "walkthrough", hasStepLine: false, playsAfterActions: true },
  challenge: { ...LESSON, isTask: true, allowsOtherPlans: false, allowsShowingSteps: false, hasStepLine: false },
  exercise: { ...LESSON, isTask: true },
  playground: {
    ...LESSON,
    panel: "playground",
    playsAfterActions: true,
    isLive: true,
    hasQuickButtons: true,
    replaysActions: false,
  },
  custom: { ...LESSON, playsAfterActions: true },
  recording: { ...LESSON, allowsActions: false },
};

/** The texts of a built-in plan without a lesson. Such a run starts by itself, and then waits for the reader's actions. */
export const introductionOf = (kind: RunKind) => ("introduction" in kind ? kind.introduction : null);

/** The run's introduction, unless the run has other settings than those it describes. */
export function unchangedIntroduction(lab: Lab, kind: RunKind) {
  const texts = introductionOf(kind);
  return texts && lab.changes().every(({ rule }) => rule) ? texts : null;
}
