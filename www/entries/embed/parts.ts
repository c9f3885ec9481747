/** Creates the lab's elements for an embed or a figure. */

export const part = (name: string) => document.createElement(name);

export function region(name: string, role: string, label: string) {
  const element = part(name);
  for (const [key, value] of Object.entries({ role, "aria-label": label })) element.setAttribute(key, value);
  return element;
}

/** Hides an element whose code loads on demand. */
export function hidden(element: HTMLElement) {
  element.hidden = true;
  return element;
}
