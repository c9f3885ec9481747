/** The time bar's choice of speed. A playground offers some speeds twice: slowing down at key events, and constant. */

import type { App } from "../../app/app.ts";
import { h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { briefSpeed, speed, speeds } from "../../base/words.ts";

/** The option for stepping event by event. */
const BY_EVENT = "event";
/** The start of the value of an option that slows down. */
const PACED = "paced ";
/** The multiples of the chosen speed beyond which the menu says that playback departs from it. */
const SLOWED_BELOW = 0.8;
const HURRIED_ABOVE = 1.25;

export function chooseSpeed({ time }: App, { value }: HTMLSelectElement) {
  if (value === BY_EVENT) return time.playByEvent();
  const usPerMs = Number(value.replace(PACED, ""));
  if (time.allowsPacingAt(usPerMs)) time.wantsPacing = value.startsWith(PACED);
  time.setSpeed(usPerMs);
}

export function drawSpeeds(app: App, menu: HTMLSelectElement) {
  const lab = app.run.need();
  const cursor = lab.cursor();
  const { isPaced } = app.time;
  const { isLive } = app.run.traits;
  const pace = app.run.scenario?.pace ?? cursor.speed;
  const chosen = cursor.by_event ? BY_EVENT : `${isPaced ? PACED : ""}${cursor.speed}`;
  redraw(menu, [chosen, pace, isLive], () => options(app, speeds(cursor.speed, pace), chosen));
  const shown = isPaced && [...menu.options].find(({ value }) => value === chosen);
  if (shown) setText(shown, pacedLabel(cursor.speed, cursor.playing ? (lab.pacing()?.factor ?? 1) : 1));
}

function options({ time }: App, all: number[], chosen: string) {
  const option = (value: string, label: string) => h("option", { value, selected: value === chosen }, label);
  const constant = [option(BY_EVENT, t("event by event")), ...all.map((each) => option(String(each), speed(each)))];
  const paced = all.filter((each) => time.allowsPacingAt(each)).map((each) => option(PACED + each, speed(each)));
  if (paced.length === 0) return constant;
  return [
    h("optgroup", { label: t("Slows down at key events") }, ...paced),
    h("optgroup", { label: t("Constant speed") }, ...constant),
  ];
}

function pacedLabel(usPerMs: number, factor: number) {
  if (factor < SLOWED_BELOW) return t("{speed}, slowed", { speed: briefSpeed(usPerMs) });
  if (factor > HURRIED_ABOVE) return t("{speed}, sped up", { speed: briefSpeed(usPerMs) });
  return speed(usPerMs);
}
