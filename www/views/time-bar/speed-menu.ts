/** The time bar's choice of speed. In a playground, the chosen option also says when playback departs from it. */

import type { Parts } from "../../app/app.ts";
import { h, redraw, setText } from "../../base/dom.ts";
import { t } from "../../base/language.ts";
import { briefSpeed, offeredSpeeds, speed } from "../../base/words.ts";
import { type Item, openMenu } from "../../ui/menu.ts";

type App = Parts<"run" | "time">;

/** The option for stepping event by event. */
const BY_EVENT = "event";
/** The multiples of the chosen speed beyond which the menu says that playback departs from it. */
const SLOWED_BELOW = 0.8;
const HURRIED_ABOVE = 1.25;

export function chooseSpeed({ time }: App, { value }: { value: string }) {
  if (value === BY_EVENT) time.playByEvent();
  else time.setSpeed(Number(value));
}

/** The same choice as an item of a menu. */
export function speedItem(app: App, menu: HTMLSelectElement): Item {
  const items = [...menu.options].map((option) => ({ label: option.text, run: () => chooseSpeed(app, option) }));
  return { label: `${t("Speed")}…`, note: menu.selectedOptions[0]?.text ?? "", run: (at) => openMenu(t("Speed"), items, at) };
}

export function drawSpeeds(app: App, menu: HTMLSelectElement) {
  const lab = app.run.need();
  const cursor = lab.cursor();
  const { isPaced } = app.time;
  const pace = app.run.scenario?.pace ?? cursor.speed;
  const chosen = cursor.by_event ? BY_EVENT : String(cursor.speed);
  const option = (value: string, label: string) => h("option", { value, selected: value === chosen }, label);
  menu.classList.toggle("paced", app.run.traits.isLive);
  redraw(menu, [chosen, pace, isPaced], () => [
    option(BY_EVENT, t("event by event")),
    offeredSpeeds(cursor.speed, pace).map((each) => option(String(each), speed(each))),
  ]);
  const shown = isPaced && [...menu.options].find(({ value }) => value === chosen);
  if (shown) setText(shown, pacedLabel(cursor.speed, cursor.playing ? (lab.pacing()?.factor ?? 1) : 1));
}

function pacedLabel(usPerMs: number, factor: number) {
  if (factor < SLOWED_BELOW) return t("{speed}, slowed", { speed: briefSpeed(usPerMs) });
  if (factor > HURRIED_ABOVE) return t("{speed}, sped up", { speed: briefSpeed(usPerMs) });
  return speed(usPerMs);
}
