/** The track in which the reader is: one of the course's tracks, or a lecturer's own. */

import { t } from "../../base/language.ts";
import { Store } from "../../base/storage.ts";
import { OWN_LESSON } from "../address/address.ts";
import type { Parts } from "../app.ts";
import { idOfRun, nameOf, OWN_TRACK, openableIds, openedTrack } from "./own-track.ts";

type App = Parts<"wasm" | "run">;

/** `lessons` are ids in teaching order. A lecturer's track may have scenarios of any kind there. */
export type Track = { id: string; name: string; lessons: string[]; challenge: string | null };

/** The track through which the reader last came to a scenario, by scenario. It lets Back and Reload stay in that track. */
const entered = new Store("sessionStorage", "netsplit.path.");
let requested: string | null = null;

/** Keeps Next in a track, from the scenario that opens next. */
export function followTrack(trackId: string) {
  requested = trackId;
}

/** Notes the track of each scenario that opens. */
export function followCourse(app: App) {
  app.on(["open"], () => {
    const id = idOfRun(app);
    if (id && requested) entered.set(id, requested);
    requested = null;
  });
}

/** The track of the open scenario or, for a variant, of its lesson. Undefined for an incident, and for a run outside any track. */
export function currentTrack(app: App): Track | undefined {
  const id = idOfRun(app);
  const parent = app.wasm.catalogue.find((card) => card.id === id)?.parent;
  return enteredTrack(app, id) ?? (parent ? (enteredTrack(app, parent) ?? homeTrack(app, parent)) : homeTrack(app, id));
}

function enteredTrack(app: App, id: string) {
  const trackId = id.startsWith(OWN_LESSON) ? OWN_TRACK : entered.get(id);
  const track = trackId === OWN_TRACK ? ownTrackOf(app) : undefined;
  return track?.lessons.includes(id) ? track : undefined;
}

const homeTrack = (app: App, id: string) =>
  app.wasm.course.tracks.find(({ lessons, challenge }) => lessons.includes(id) || challenge === id);

export const isExercise = ({ wasm }: App, id: string) =>
  wasm.catalogue.some((card) => card.id === id && card.kind === "exercise");

/** The tracks that Next leads into. Exercises need programming, so the reader enters their track only by choice. */
export const lessonTracks = (app: App) => app.wasm.course.tracks.filter(({ lessons }) => !isExercise(app, lessons[0] ?? ""));

function ownTrackOf({ wasm }: App): Track | undefined {
  const own = openedTrack();
  return own ? { id: OWN_TRACK, name: nameOf(own), lessons: openableIds(wasm, own), challenge: null } : undefined;
}

/** The open scenario's position, as in "Locks and leases, lesson 2 of 6". Null unless a track lists the scenario. */
export function placeInWords(app: App): string | null {
  const track = currentTrack(app);
  if (!track) return null;
  const id = idOfRun(app);
  const place = { track: track.name, n: track.lessons.indexOf(id) + 1, all: track.lessons.length };
  if (id === track.challenge) return t("{track}, challenge", place);
  if (place.n === 0) return null;
  return track.id === OWN_TRACK || isExercise(app, id)
    ? t("{track}, {n} of {all}", place)
    : t("{track}, lesson {n} of {all}", place);
}
