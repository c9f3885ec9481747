/** A list of words that a frame keeps, such as those of the buttons about which it reports. */
export class SentWords {
  #sent = "[]";

  constructor(private readonly send: (words: string[]) => void) {}

  /** A new frame begins with no words. */
  reset() {
    this.#sent = "[]";
  }

  /** Sends each of the words once, unless the frame has this very list. */
  update(all: string[]) {
    const words = [...new Set(all)];
    if (JSON.stringify(words) === this.#sent) return;
    this.#sent = JSON.stringify(words);
    this.send(words);
  }
}
