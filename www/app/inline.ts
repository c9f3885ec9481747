/** The inline script of `index.html`. It starts the lab's download without waiting for the page's modules. */

import "./blocked.ts";
import { preloadFirstModule } from "./modules.ts";
import { isTooOld } from "./too-old.ts";

if (location.protocol !== "file:" && !isTooOld()) void preloadFirstModule();
