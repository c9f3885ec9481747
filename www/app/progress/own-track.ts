/** A lecturer's own track, and the one that the reader has opened from a link. */

import { t } from "../../base/language.ts";
import { Store } from "../../base/storage.ts";
import type { Lab } from "../../netsplit.js";
import { OWN_LESSON } from "../address/address.ts";
import type { Parts } from "../app.ts";
import type { Wasm } from "../wasm/wasm.ts";

type App = Parts<"run">;

/** The id of a built-in scenario, or a lesson file as TOML. */
export type Item = string | { title: string; lesson: string };
export type OwnTrack = { title: string; items: Item[] };

/** The id for `followTrack`. */
export const OWN_TRACK = "own";
export const ITEMS_MAX = 100;
export const TITLE_MAX = 80;

/** Each tab keeps its track. A new tab starts with the track that was opened last. */
const stores = [new Store("sessionStorage", "netsplit.track."), new Store("localStorage", "netsplit.track.")];
let opened: OwnTrack | null | undefined;

const lessonIds = new Map<string, string>();
/** The plans of lesson files, by their text. Null for a text that this lab cannot read. */
const plans = new Map<string, object | null>();
/** Whether a lesson file is a challenge, by its id. */
const challenges = new Map<string, boolean>();
const runIds = new WeakMap<Lab, string>();

/** Reads a track from JSON. Returns null unless it has the right shape. Repeated items are dropped. */
export function parseTrack(json: string | null): OwnTrack | null {
  try {
    const { title, items } = JSON.parse(json ?? "");
    if (typeof title !== "string" || !Array.isArray(items) || items.length > ITEMS_MAX || !items.every(isItem)) return null;
    return { title: title.slice(0, TITLE_MAX), items: distinct(items) };
  } catch {
    return null;
  }
}

function isItem(item: unknown): item is Item {
  const { title, lesson } = Object(item);
  return typeof item === "string" || (typeof title === "string" && typeof lesson === "string");
}

export const distinct = (items: Item[]) => [...new Map(items.map((item) => [idOf(item), item])).values()];

/** An item's key for progress and addresses. A lesson file is identified by a hash of its text (FNV-1a, 64 bits). */
export function idOf(item: Item): string {
  if (typeof item === "string") return item;
  const known = lessonIds.get(item.lesson);
  if (known) return known;
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(item.lesson)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  const id = OWN_LESSON + hash.toString(16);
  lessonIds.set(item.lesson, id);
  return id;
}

export function openedTrack(): OwnTrack | null {
  if (opened === undefined) opened = stores.map((store) => parseTrack(store.get("opened"))).find(Boolean) ?? null;
  return opened;
}

/** Makes a link's track the opened one, and returns the ids of the items that this lab can open. */
export function adoptTrack(wasm: Wasm, { title, items }: OwnTrack): string[] {
  const track = { title, items: distinct(items.map((item) => (typeof item === "string" ? currentId(wasm, item) : item))) };
  setOpened(track);
  return openableIds(wasm, track);
}

/** The progress in the track's items stays. */
export const closeTrack = () => setOpened(null);

function setOpened(track: OwnTrack | null) {
  opened = track;
  for (const store of stores) store.set("opened", track && JSON.stringify(track));
}

/** The id that a scenario has today, if it was renamed. */
function currentId({ catalogue, instance }: Wasm, id: string) {
  const lab = catalogue.some((card) => card.id === id) ? null : instance?.open({ scenario: id });
  if (!lab?.ok) return id;
  const renamed = lab.value.scenario()?.id;
  lab.value.free();
  return renamed || id;
}

/** False for an item from another version of the lab: an unknown id, or a lesson file with errors. */
export const canOpen = (wasm: Wasm, item: Item) =>
  typeof item === "string" ? wasm.catalogue.some(({ id }) => id === item) : planOf(wasm, item.lesson) !== null;

export const openableIds = (wasm: Wasm, { items }: OwnTrack) => items.filter((item) => canOpen(wasm, item)).map(idOf);

export const nameOf = ({ title }: OwnTrack) => title.trim() || t("Untitled track");

export const titleOf = ({ catalogue }: Wasm, item: Item) =>
  typeof item === "string" ? (catalogue.find(({ id }) => id === item)?.title ?? item) : item.title;

/** The opened track's item with this id, or else the id itself. */
export const itemOf = (id: string): Item => openedTrack()?.items.find((item) => idOf(item) === id) ?? id;

/** The plan of one of the opened track's lesson files. */
export function planOfOwnLesson(wasm: Wasm, id: string): object | null {
  const item = itemOf(id);
  return typeof item === "string" ? null : planOf(wasm, item.lesson);
}

/** Whether a built-in scenario, or one of the opened track's lesson files, is a challenge. */
export function isChallenge(wasm: Wasm, id: string): boolean {
  const plan = planOfOwnLesson(wasm, id);
  if (!plan) return wasm.catalogue.some((card) => card.id === id && card.kind === "challenge");
  if (!challenges.has(id)) {
    const lab = wasm.instance?.open({ plan });
    challenges.set(id, Boolean(lab?.ok && lab.value.challenge()));
    if (lab?.ok) lab.value.free();
  }
  return challenges.get(id) ?? false;
}

function planOf({ tools }: Wasm, lesson: string) {
  if (tools && !plans.has(lesson)) {
    const read = tools.readScenario("lesson", lesson);
    // The run carries the track's text and not a rewritten one, so that its hash stays the same in every version.
    plans.set(lesson, read.ok && read.value.plan ? { ...read.value.plan, lesson } : null);
  }
  return plans.get(lesson) ?? null;
}

/** The id of the open scenario. It is empty for a run without one, and for a lesson file outside the opened track. */
export function idOfRun({ lab, run }: App): string {
  if (!lab || run.scenario?.id || !openedTrack()) return run.scenario?.id ?? "";
  if (!runIds.has(lab)) {
    const { lesson } = lab.plan();
    runIds.set(lab, lesson ? idOf({ title: "", lesson }) : "");
  }
  const id = runIds.get(lab) ?? "";
  return typeof itemOf(id) === "string" ? "" : id;
}
