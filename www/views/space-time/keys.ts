/** Diagram keys. Left and Right move along a lane, or along messages with Shift. Up and Down change lanes. Enter selects. */

import type { SpaceTimeWay as Way } from "../../netsplit.js";

type Handlers = {
  walk: (way: Way, alongMessages: boolean) => void;
  choose: (second: boolean) => void;
  pan: (part: number) => void;
  zoom: (factor: number) => void;
  all: () => void;
  next: (back: boolean) => void;
  find: () => void;
  /** false if there was nothing to leave. */
  leave: () => boolean;
};

const PLAIN: Record<string, Way> = { ArrowRight: "later", ArrowLeft: "earlier", ArrowUp: "above", ArrowDown: "below" };
const WITH_SHIFT: Record<string, Way> = { ...PLAIN, ArrowRight: "effect", ArrowLeft: "cause" };

/** Returns whether the key was handled. */
export function pressed(event: KeyboardEvent, handlers: Handlers): boolean {
  const { key, shiftKey } = event;
  if (event.ctrlKey || event.metaKey || event.altKey) return false;
  const way = (shiftKey ? WITH_SHIFT : PLAIN)[key];
  if (way) handlers.walk(way, shiftKey);
  else if (key === "Enter") handlers.choose(shiftKey);
  else if (key === "Home") handlers.pan(-1);
  else if (key === "End") handlers.pan(1);
  else if (key === "+" || key === "=") handlers.zoom(0.5);
  else if (key === "-") handlers.zoom(2);
  else if (key === "0") handlers.all();
  else if (key === "n" || key === "N") handlers.next(key === "N");
  else if (key === "/") handlers.find();
  else if (key === "Escape") return handlers.leave();
  else return false;
  return true;
}
