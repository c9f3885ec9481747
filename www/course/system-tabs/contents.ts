/** What the course has about one system. */

import type { Wasm } from "../../app/wasm/wasm.ts";
import type { ScenarioCard as Card } from "../../netsplit.js";

/** Its lessons in teaching order, by track. A lesson keeps the number that it has in its track. */
export function lessonsByTrack({ course, listed }: Wasm, system: string) {
  const numbered = (id: string, n: number) => {
    const card = listed.find((each) => each.id === id);
    return card?.system === system ? [{ card, number: n + 1 }] : [];
  };
  const tracks = course.tracks.map(({ name, lessons }) => ({ name, lessons: lessons.flatMap(numbered) }));
  return tracks.filter(({ lessons }) => lessons.length > 0);
}

/** Its challenge, incidents and exercises, in that order. */
export function practiceOf({ listed }: Wasm, system: string): Card[] {
  const ofKind = (kind: string) => listed.filter((card) => card.kind === kind && subjectOf(card) === system);
  const exercises = ofKind("exercise").sort((a, b) => (a.lesson ?? 0) - (b.lesson ?? 0));
  return [...ofKind("challenge"), ...ofKind("incident"), ...exercises];
}

/** All exercises run in the system for the reader's code. One that rebuilds another system begins its name with that system's id. */
const subjectOf = ({ id, kind, system }: Card) => (kind === "exercise" ? id.split(/[/-]/)[1] : system);
