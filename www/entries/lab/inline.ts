/** The inline script of `index.html`. It starts the lab's download without waiting for the page's modules. */

import "../common/blocked.ts";
import { preloadFirstModule } from "../../base/download/modules.ts";
import { isTooOld } from "../../base/too-old.ts";

if (location.protocol !== "file:" && !isTooOld()) void preloadFirstModule();
