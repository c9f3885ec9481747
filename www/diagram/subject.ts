/** Whose diagram it is: a run (`run.ts`), or a trace of another program (`trace.ts`). */

import type { SpaceTimeLook as Look, SpaceTimeSource } from "../netsplit.js";

export type Subject = {
  readonly source: SpaceTimeSource | null;
  /** With another one, what was selected is not here, and with `isAnother` nor is the window. */
  readonly key: string;
  readonly name: string;
  isAnother: (before: string) => boolean;
  look: () => Partial<Look>;
  /** An event that the first window ends with. */
  begins: () => number;
  /** Where the keyboard begins. */
  latest: () => number;
  /** null if nothing is played. */
  cursor: () => { event: number; at: number } | null;
  /** Undefined if it is the diagram's own. */
  selection: () => number | null | undefined;
  select: (event: number, lane: number | null) => void;
  unselect: () => void;
  chooseLane: (lane: number) => void;
  /** `event` is the number of events before it. */
  choosePlace: (axis: "time" | "order", place: number, event: number) => void;
  hover: (lane: number | null) => void;
  /** false if it has nowhere to. */
  tell: (text: string) => boolean;
  timeOf: (event: number) => number | undefined;
  /** What it can be compared with. */
  others: () => { id: number; name: string }[];
  free: () => void;
};
