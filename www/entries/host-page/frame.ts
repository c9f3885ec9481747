/** The host page's side of an embed: its frame, and the messages to and from it. */

import { h } from "../../base/dom.ts";
import { SANDBOX } from "../../base/sandboxed.ts";
import type { Progress } from "../embed/assignment.ts";
import type { Target } from "../embed/figure-pointer.ts";
import type { Obstacle } from "../embed/figure-presses.ts";
import type { Readings } from "../embed/figure-readings.ts";

/** The address of the running script, which stands in the lab's folder. A module has no current script, but a stack names its file. */
export const SCRIPT =
  (document.currentScript as HTMLScriptElement | null)?.src ||
  (/https?:\/\/\S+?(?=:\d+:\d+\)?$)/m.exec(new Error().stack ?? "")?.[0] ?? location.href);

/** How often an embed is asked whether it has come into view. */
export const ASK_MS = 300;

/** The fields of the embed's messages that these scripts read. */
export type Message = {
  type: string;
  id?: string | null;
  state?: { loaded: boolean };
  height?: number;
  progress?: Progress | null;
  resumed?: boolean;
  kept?: string | null;
  code?: string;
  message?: string;
  obstacles?: Record<string, Obstacle | null>;
  targets?: Record<string, Target>;
  readings?: Readings;
  mistakes?: { line: number; column: number; message: string; hint: string }[];
};

/**
 * A frame for the embed at `url`, which may talk only to this page. A command is dropped unless the embed has said that it is ready.
 * @param signal ends the connection
 */
export function connect(url: URL, title: string, receive: (message: Message) => void, signal?: AbortSignal) {
  url.searchParams.set("parent", location.origin);
  const frame = h("iframe", { src: url.href, title, sandbox: SANDBOX, allow: "clipboard-write" });
  frame.style.cssText = "display: block; width: 100%; max-width: 100%; max-height: none; margin: 0; border: 0";
  let isReady = false;
  const listen = ({ source, origin, data }: MessageEvent) => {
    if (source !== frame.contentWindow || origin !== url.origin || data?.netsplit !== 1) return;
    isReady = true;
    receive(data);
  };
  addEventListener("message", listen, signal && { signal });
  const send = (command: object) => {
    if (isReady) frame.contentWindow?.postMessage({ netsplit: 1, ...command }, url.origin);
  };
  return { frame, send };
}
