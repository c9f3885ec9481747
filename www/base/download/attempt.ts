/** An attempt to download a file, and the ways in which it fails. An embed's poster needs these without `download.ts`. */

/**
 * `network`: no connection, or a broken one. `damaged`: the host sent something else, or only a part. `left-out`: this copy of the lab
 * lacks the file. A number is an HTTP status.
 */
export type Fault = "network" | "damaged" | "left-out" | number;

/** A fault of the network or the host. Any other error of a load is the browser's. */
export class DownloadError extends Error {
  constructor(readonly fault: Fault) {
    super(`the download failed: ${fault}`);
  }
}

/** One attempt to download. */
export type Attempt = {
  /** Aborts when the attempt has failed or was replaced. */
  signal: AbortSignal;
  /** Whether an earlier attempt has failed or stalled. */
  isRetry: boolean;
  /** Reports the part that has arrived: 0 at the start, more with each chunk, and 1 when nothing is missing. */
  report(part: number): void;
};

/** The time without a byte after which a download counts as stalled. */
export const STALL_MS = 10_000;
