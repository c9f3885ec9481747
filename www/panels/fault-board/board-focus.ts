/** Makes the board one Tab stop. Up and Down move between its rows, and the other keys within a row or along a slider. */

const controlsIn = (element: Element) => [...element.querySelectorAll<HTMLElement>("button, input")];

export class BoardFocus {
  #stop: HTMLElement | undefined;
  /** The column to return to after a shorter row. */
  #column = 0;

  constructor(private readonly board: HTMLElement) {
    board.addEventListener("focusin", ({ target }) => this.#stopAt(target as HTMLElement));
    board.addEventListener("keydown", (event) => this.#key(event));
  }

  /** A repair removes its own button. The focus then goes to the last control. */
  keepDuring(draw: () => void) {
    const hadFocus = this.board.contains(document.activeElement);
    draw();
    if (this.#stop?.isConnected) return this.#stopAt(this.#stop);
    const controls = controlsIn(this.board);
    if (hadFocus) controls.at(-1)?.focus({ preventScroll: true });
    else this.#stopAt(controls.find((control) => control.hasAttribute("aria-pressed")) ?? controls[0]);
  }

  #stopAt(stop: HTMLElement | undefined) {
    this.#stop = stop;
    for (const control of controlsIn(this.board)) control.tabIndex = control === stop ? 0 : -1;
  }

  #key(event: KeyboardEvent) {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const next = this.#next(event.target as HTMLElement, event.key);
    if (!next) return;
    event.preventDefault();
    next.focus();
  }

  #next(from: HTMLElement, key: string) {
    const rows = [...this.board.querySelectorAll("[data-row]")].map(controlsIn).filter((row) => row.length > 0);
    const row = rows.find((each) => each.includes(from)) ?? [];
    const column = row.indexOf(from);
    if (row.length > 1) this.#column = column;
    if (key === "ArrowUp" || key === "ArrowDown") {
      const other = rows[rows.indexOf(row) + (key === "ArrowUp" ? -1 : 1)] ?? row;
      return other[this.#column] ?? other.at(-1);
    }
    if (from instanceof HTMLInputElement) return undefined;
    const to = { ArrowRight: (column + 1) % row.length, ArrowLeft: column - 1, Home: 0, End: -1 }[key];
    return to === undefined ? undefined : row.at(to);
  }
}
