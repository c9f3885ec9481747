/** What a figure expects of the controls in the page's text, such as its buttons. */

import type { Message } from "./frame.ts";

export type Send = (command: object) => void;

/**
 * Why a figure has no frame. An `unloaded` one is far out of view, and its next frame continues the same run. After a `reset`, the
 * next frame begins a new run. A `failed` one cannot be shown.
 */
export type Absence = "unloaded" | "reset" | "failed";

/** All controls of one kind that act on one figure. */
export interface Controls {
  /** A new frame listens. `send` reaches only this frame, whereas the figure's `request` waits for a frame and for its answer. */
  connect(send: Send): void;
  /** The page may have added, changed or removed controls. The figure may have no frame. */
  update(): void;
  /** Takes every message of the frame. */
  receive(message: Message): void;
  disconnect(absence: Absence): void;
}
