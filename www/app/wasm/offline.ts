/** The page's side of the service worker in `entries/service-worker/`. Without one, the page loads everything from the host. */

import { pageUrl } from "../../base/download/files.ts";
import { isPublished, ONLY } from "../../base/published.ts";
import { ownVersion } from "./version.ts";

/** Null in development builds, in the one-file copy, in a copy of some systems, and where the browser offers no service workers. */
function workers(): ServiceWorkerContainer | null {
  try {
    return (isPublished() && !ONLY && navigator.serviceWorker) || null;
  } catch {
    // A sandbox forbids even the question.
    return null;
  }
}

/** Tells each worker that takes over which version this page is, and which files it has loaded. */
export function followWorker() {
  const introduce = () => {
    const isFile = (entry: PerformanceEntry) =>
      entry instanceof PerformanceResourceTiming && !(entry instanceof PerformanceNavigationTiming);
    const loaded = performance
      .getEntries()
      .filter(isFile)
      .map(({ name }) => name);
    workers()?.controller?.postMessage({ version: ownVersion(), loaded });
  };
  workers()?.addEventListener("controllerchange", introduce);
  addEventListener("pageshow", ({ persisted }) => persisted && introduce());
  introduce();
}

/** Installs or updates the worker. Call it after the wasm has loaded, so that the worker finds it in the HTTP cache. */
export async function keepOffline() {
  try {
    const registration = await workers()?.register(pageUrl("service-worker.js"));
    if (registration?.active) await registration.update();
  } catch {
    // The browser is offline or refuses workers. The page works as it is.
  }
}

/** Calls `changed` when a new worker has taken over. */
export const onNewWorker = (changed: () => void) => workers()?.addEventListener("controllerchange", changed);
