/** Follows the download of the wasm: how much has arrived, whether it has stalled or failed, and further attempts. */

import { type Attempt, DownloadError, type Fault, STALL_MS } from "./attempt.ts";

export type Progress = { percent: number; problem: Fault | "stalled" | null };

/** A download that ends sooner is never shown. */
export const QUIET_MS = 400;

/** Sends `change` when its progress changes. */
export class Download extends EventTarget {
  /** Null while there is nothing to show. */
  progress: Progress | null = null;
  /** Ends the present attempt. */
  #interrupt = () => {};
  /** Resolves when the download that goes first has ended. */
  #first: Promise<void> | null = null;

  get hasFailed() {
    const problem = this.progress?.problem ?? null;
    return problem !== null && problem !== "stalled";
  }

  /** Resolves at the next failure. */
  failure(): Promise<null> {
    return new Promise((failed) => {
      const look = () => {
        if (!this.hasFailed) return;
        this.removeEventListener("change", look);
        failed(null);
      };
      this.addEventListener("change", look);
    });
  }

  /** Replaces a failed or stalled attempt with a new one. */
  retry() {
    if (this.progress?.problem) this.#interrupt();
  }

  /** Calls `load`, and again after each {@link retry}. A {@link DownloadError} is shown and does not reject. */
  async run<T>(load: (attempt: Attempt) => Promise<T>): Promise<T> {
    try {
      for (let isRetry = false; ; isRetry = true) {
        while (this.#first) await this.#first;
        const loaded = await this.#attempt(load, isRetry);
        if (loaded) return loaded.value;
        this.#show({ percent: 0, problem: null });
      }
    } finally {
      this.#show(null);
    }
  }

  /**
   * Like {@link run}, but has the connection to itself. The download that it interrupts starts again afterward.
   * @returns null once `signal` aborts
   */
  async runFirst<T>(load: (attempt: Attempt) => Promise<T>, signal: AbortSignal): Promise<T | null> {
    while (this.#first) await this.#first;
    let end = () => {};
    this.#first = new Promise((ended) => (end = ended));
    const interrupt = () => this.#interrupt();
    signal.addEventListener("abort", interrupt);
    interrupt();
    try {
      for (let isRetry = false; !signal.aborted; isRetry = true) {
        this.#show({ percent: 0, problem: null });
        const loaded = await this.#attempt(load, isRetry);
        if (loaded) return loaded.value;
      }
      return null;
    } finally {
      signal.removeEventListener("abort", interrupt);
      this.#show(null);
      this.#first = null;
      end();
    }
  }

  /** @returns null when it is interrupted */
  async #attempt<T>(load: (attempt: Attempt) => Promise<T>, isRetry: boolean) {
    const retried = new Promise<null>((done) => (this.#interrupt = () => done(null)));
    const controller = new AbortController();
    const { signal } = controller;
    let percent = 0;
    let quiet = 0;
    let stall = 0;
    const report = (part: number) => {
      if (signal.aborted) return;
      percent = Math.floor(part * 100);
      if (this.progress) this.#show({ percent, problem: null });
      else quiet ||= setTimeout(() => this.#show({ percent, problem: null }), QUIET_MS);
      clearTimeout(stall);
      if (part < 1) stall = setTimeout(() => this.#show({ percent, problem: "stalled" }), STALL_MS);
    };
    try {
      const loaded = await Promise.race([load({ signal, isRetry, report }).then((value) => ({ value })), retried]);
      if (loaded) return loaded;
    } catch (error) {
      if (!(error instanceof DownloadError)) throw error;
      this.#show({ percent, problem: error.fault });
    } finally {
      clearTimeout(quiet);
      clearTimeout(stall);
    }
    controller.abort();
    return retried;
  }

  #show(progress: Progress | null) {
    if (progress?.percent === this.progress?.percent && progress?.problem === this.progress?.problem) return;
    this.progress = progress;
    this.dispatchEvent(new Event("change"));
  }
}
