/** Two branches side by side. `views/two-branches/` shows them. */
export interface Comparison {
  /** The second stage. */
  readonly stage: HTMLElement;
  /** Whether an action waits for the other branch to catch up. */
  readonly waits: boolean;
  /** Chooses the visible branch on small screens. */
  show(side: "here" | "there"): void;
  /** Postpones an action until the other branch has caught up, and then calls `again`. Returns false for any other error. */
  postpones(error: { code: string }, again: () => void): boolean;
  /** Ends the comparison and updates the URL. */
  end(): void;
  /** Detaches the elements before a page rebuild, and returns the function that reattaches them. */
  leavePage(): () => void;
  /** Removes the comparison's elements. */
  remove(): void;
}
