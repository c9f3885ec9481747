/** Where Next leads from the open scenario. It never leads to a finished scenario, or to the open one. */

import { FIRST_LESSON } from "../address/address.ts";
import type { Parts } from "../app.ts";
import { idOfRun, isChallenge, OWN_TRACK } from "./own-track.ts";
import { currentTrack, isExercise, lessonTracks, type Track } from "./path.ts";
import { isFinished } from "./progress.ts";

type App = Parts<"wasm" | "run">;

export type WayOn = {
  /** The scenario behind the main button. Null if nothing is left. */
  next: string | null;
  /** The track in which `next` is to be opened. */
  track: Track | null;
  /** The finished lessons of the track that the reader is in. */
  finished: string[];
  /** Whether `next` lies beyond the lessons, because no other lesson is left. */
  isPastLessons: boolean;
  isCourseFinished: boolean;
};

export function whereNext(app: App): WayOn {
  const { catalogue, course } = app.wasm;
  const here = idOfRun(app);
  const card = catalogue.find(({ id }) => id === here);
  const from = currentTrack(app);
  const successor = course.replaced.includes(here) ? card?.parent : null;
  const isOpen = (id: string) => id !== here && id !== successor && !isFinished(id);
  const challenges = course.tracks.flatMap((each) => each.challenge ?? []);
  const ofKind = (kind: string) =>
    rotated(
      catalogue.filter((each) => each.kind === kind).map(({ id }) => id),
      here,
    );

  const ahead = from
    ? restOf(app, from, here, card?.parent).find(isOpen)
    : card?.kind === "incident" && ofKind("incident").find(isOpen);
  const track = ahead ? from : tracksAfter(app, from).find(({ lessons }) => lessons.some(isOpen));
  const lesson = ahead || track?.lessons.find(isOpen);
  const challenge = !ahead && from?.challenge && isOpen(from.challenge) ? from.challenge : null;
  // The reader may skip challenges, so going back to an earlier one could make a loop.
  const later = challenges.slice(challenges.indexOf(here) + 1);
  const next = challenge ?? lesson ?? [...later, ...ofKind("incident")].find(isOpen) ?? null;
  return {
    next,
    // A challenge opens in its own track here. Going back into a lecturer's track could make a loop too.
    track: (next === lesson ? track : course.tracks.find((each) => next !== null && each.challenge === next)) ?? null,
    finished: from?.lessons.filter(isFinished) ?? [],
    isPastLessons: !lesson,
    isCourseFinished: lessonTracks(app).every(({ lessons }) => lessons.every(isFinished)),
  };
}

/** The lessons of a track that come after `here`. A variant continues at its lesson, and a challenge at the track's start. */
function restOf(app: App, { id, lessons }: Track, here: string, parent: string | null | undefined) {
  // A lecturer's track is left only when all but its challenges and exercises are finished.
  if (id === OWN_TRACK) {
    const at = Math.max(0, lessons.indexOf(lessons.includes(here) ? here : (parent ?? "")));
    return [
      ...lessons.slice(at),
      ...lessons.slice(0, at).filter((each) => !isChallenge(app.wasm, each) && !isExercise(app, each)),
    ];
  }
  // The first lesson comes ahead of its turn, so the walkthrough before it is still due.
  if (here === FIRST_LESSON) return lessons;
  return lessons.slice(Math.max(0, lessons.indexOf(parent ?? here)));
}

/** The course's tracks in the order in which they follow `from`. The last one is followed by the first. */
function tracksAfter(app: App, from: Track | undefined): Track[] {
  const tracks = lessonTracks(app);
  if (!from || from.id === OWN_TRACK) return tracks;
  const next = tracks.findIndex(({ id }) => id === from.id) + 1;
  return [...tracks.slice(next), ...tracks.slice(0, next)];
}

/** The ids from `first` on, followed by those before it. */
function rotated(ids: string[], first: string) {
  const at = Math.max(0, ids.indexOf(first));
  return [...ids.slice(at), ...ids.slice(0, at)];
}
