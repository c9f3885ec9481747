/** `<html data-pointing>`, with which presentation mode shows its controls. */

import type { Settings } from "../../base/preferences.ts";

/** The time for which controls stay after the pointer's last move or a touch. */
const LINGER_MS = 3000;
const CONTROLS = ":is(header, netsplit-views, .action-row, netsplit-time)";

export function followPointer(settings: Settings) {
  let timer = 0;
  const mark = (isPointing: boolean) => {
    clearTimeout(timer);
    document.documentElement.toggleAttribute("data-pointing", isPointing);
    if (isPointing) timer = setTimeout(() => mark(isInUse()), LINGER_MS);
  };
  let isWaking = false;
  addEventListener("pointermove", () => settings.values.present && mark(true));
  addEventListener("pointerdown", () => {
    if (!settings.values.present) return;
    isWaking = document.querySelector("netsplit-header nav")?.checkVisibility({ opacityProperty: true }) === false;
    mark(true);
  });
  // The tap that shows the controls must not press one of them.
  const ignoreWaking = (event: MouseEvent) => {
    if (isWaking && event.detail > 0 && (event.target as Element).closest(CONTROLS)) {
      event.stopPropagation();
      event.preventDefault();
    }
    isWaking = false;
  };
  addEventListener("click", ignoreWaking, { capture: true });
  addEventListener("keydown", ({ key }) => {
    if (!settings.values.present || !/^Page(Up|Down)$/.test(key) || isInUse()) return;
    mark(false);
    // A control that keeps the focus would stay in view for the whole lesson.
    document.querySelector<HTMLElement>(`${CONTROLS} :focus`)?.blur();
  });
}

/** Whether a menu is open or a control is held. */
const isInUse = () => document.querySelector(":popover-open, :is(button, input):active") !== null;
