/** Loads the host of Go programs. It is a file of its own, which only a reader with such a program gets. */

import type { LoadGo } from "../../app/engine/compiled/loader.ts";
import { pageUrl } from "../../base/download/files.ts";

/** From `scripts/site/bundle.mjs`: the path of that file. It is empty in `netsplit.html`, which contains the host. */
declare const GO_HOST: string;

let failedImports = 0;

/** A browser remembers a failed import, so each retry has a new URL. */
export const loadGo: LoadGo = async () => {
  const query = failedImports > 0 ? `?again=${failedImports}` : "";
  try {
    return await (GO_HOST ? import(pageUrl(GO_HOST).href + query) : import("../../app/engine/go/file.ts"));
  } catch (error) {
    failedImports += 1;
    throw error;
  }
};
