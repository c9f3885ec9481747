/** Makes the links and buttons of a row one Tab stop, within which the arrow keys move. */

const controlsOf = (row: Element) => [...row.querySelectorAll<HTMLElement>("a, button")];

/** The row's `keydown` listener. One of its controls must start with `tabindex="0"`, and the others with -1. */
export function moveInRow(event: KeyboardEvent) {
  if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const controls = controlsOf(event.currentTarget as Element);
  const at = controls.indexOf(event.target as HTMLElement);
  const to = { ArrowRight: (at + 1) % controls.length, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
  if (to === undefined) return;
  controls.at(to)?.focus();
  event.preventDefault();
}

/** The row's `focusin` listener. */
export function moveTabStop({ currentTarget, target }: FocusEvent) {
  for (const control of controlsOf(currentTarget as Element)) control.tabIndex = control === target ? 0 : -1;
}
