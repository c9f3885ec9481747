/** A slider of the board. It follows the run until the reader moves it, and acts once, when the pointer or the key is released. */

import { h, setText } from "../../base/dom.ts";
import type { FaultSlider, Press } from "../../netsplit.js";

export class BoardSlider {
  #name = h("span");
  #input = h("input", { type: "range", min: 0 });
  #value = h("span", { "aria-hidden": "true" });
  #row = h("label", { class: "board-slider", "data-row": true }, this.#name, this.#input, this.#value);
  #slider: FaultSlider | null = null;
  #isMoving = false;
  #isKeyDown = false;

  constructor(private readonly act: (press: Press) => void) {
    const input = this.#input;
    input.addEventListener("keydown", () => {
      this.#isKeyDown = true;
    });
    input.addEventListener("input", () => {
      this.#isMoving = true;
      this.#drawValue();
    });
    input.addEventListener("change", () => {
      if (!this.#isKeyDown) this.#release();
    });
    // A drag that ends where it began fires no change.
    for (const type of ["keyup", "pointerup", "blur"]) input.addEventListener(type, () => this.#release());
  }

  show(slider: FaultSlider): HTMLElement {
    if (this.#isMoving) return this.#row;
    this.#slider = slider;
    setText(this.#name, slider.label);
    this.#input.max = String(slider.stops.length - 1);
    this.#input.valueAsNumber = slider.chosen;
    this.#drawValue();
    return this.#row;
  }

  get #stop() {
    return this.#slider?.stops[this.#input.valueAsNumber];
  }

  #drawValue() {
    const text = this.#stop?.label ?? "";
    setText(this.#value, text);
    this.#input.setAttribute("aria-valuetext", text);
  }

  #release() {
    const hasMoved = this.#isMoving && this.#input.valueAsNumber !== this.#slider?.chosen;
    this.#isMoving = false;
    this.#isKeyDown = false;
    if (hasMoved && this.#stop) this.act(this.#stop.press);
  }
}
