/** The track that the lecturer is putting together. It is kept in the browser, with its latest changes to undo. */

import { type OwnTrack, parseTrack } from "../../app/progress/own-track.ts";
import { storeNewest } from "../../base/draft.ts";
import { Store } from "../../base/storage.ts";

export const EMPTY: OwnTrack = { title: "", items: [] };

const store = new Store("localStorage", "netsplit.track.");
/** The earlier drafts as JSON, with the newest first. */
const earlier = () => store.list("earlier");

export const draft = () => parseTrack(store.get("draft")) ?? EMPTY;

const save = (track: OwnTrack) => store.set("draft", JSON.stringify(track));

export function changeDraft(change: Partial<OwnTrack>) {
  const before = draft();
  const after = { ...before, ...change };
  if (JSON.stringify(after) !== JSON.stringify(before)) storeNewest(store, "earlier", [JSON.stringify(before), ...earlier()]);
  save(after);
}

/** Typing is not a change to undo, because the field has its own history. */
export const renameDraft = (title: string) => save({ ...draft(), title });

export const canUndo = () => earlier().length > 0;

export function undoDraft() {
  const [last = null, ...older] = earlier();
  save(parseTrack(last) ?? draft());
  storeNewest(store, "earlier", older);
}
