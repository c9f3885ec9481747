/** The source of a diagram: a run (`run.ts`) or an imported trace (`trace.ts`). */

import type { SpaceTimeLook as Look, SpaceTimeSource } from "../../netsplit.js";

export type Subject = {
  readonly source: SpaceTimeSource | null;
  /** A new key clears the selection. With `isAnother`, it also resets the window. */
  readonly key: string;
  readonly name: string;
  isAnother: (before: string) => boolean;
  look: () => Partial<Look>;
  /** The lanes that are hidden at first. */
  readonly unused?: number[];
  /** The last event of the initial window. Null shows all events. */
  begins: () => number | null;
  /** The starting event for keyboard navigation. */
  latest: () => number;
  /** Null if the source has no playback. */
  cursor: () => { event: number; at: number } | null;
  /** Undefined if the diagram manages its own selection. */
  selection: () => number | null | undefined;
  select: (event: number, lane: number | null) => void;
  unselect: () => void;
  chooseLane: (lane: number) => void;
  /** `event` is the number of events before it. */
  choosePlace: (axis: "time" | "order", place: number, event: number) => void;
  hover: (lane: number | null) => void;
  /** Shows a sentence below the diagram. An empty text withdraws it. */
  tell: (text: string) => void;
  timeOf: (event: number) => number | undefined;
  /** The candidates for comparison. */
  others: () => { id: number; name: string }[];
  free: () => void;
};
