/** The track that the lecturer is putting together. It is kept in the browser, and every change can be undone in this visit. */

import { type OwnTrack, parseTrack } from "../../app/progress/own-track.ts";
import { Store } from "../../base/storage.ts";

export const EMPTY: OwnTrack = { title: "", items: [] };

const store = new Store("localStorage", "netsplit.track.");
const earlier: OwnTrack[] = [];

export const draft = () => parseTrack(store.get("draft")) ?? EMPTY;

const save = (track: OwnTrack) => store.set("draft", JSON.stringify(track));

export function changeDraft(change: Partial<OwnTrack>) {
  const before = draft();
  const after = { ...before, ...change };
  if (JSON.stringify(after) !== JSON.stringify(before)) earlier.push(before);
  save(after);
}

/** Typing is not a change to undo, because the field has its own history. */
export const renameDraft = (title: string) => save({ ...draft(), title });

export const canUndo = () => earlier.length > 0;

export const undoDraft = () => save(earlier.pop() ?? draft());
