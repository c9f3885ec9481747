/** The pages' inline script. It starts the lab's download without waiting for the page's modules, which keep priority. */

import "./blocked.ts";
import { h } from "../ui/dom.ts";
import { filesOf, firstModule } from "./modules.ts";
import { isTooOld } from "./too-old.ts";

if (!("embed" in document.documentElement.dataset) && location.protocol !== "file:" && !isTooOld()) void preload();

async function preload() {
  const { glue, wasm } = filesOf(await firstModule());
  document.head.append(
    h("link", { rel: "preload", href: wasm, as: "fetch", type: "application/wasm", crossorigin: "", fetchpriority: "low" }),
    h("link", { rel: "modulepreload", href: glue }),
  );
}
