/** The bundle that `on-demand.ts` loads. Nothing else may import these modules, or the page would wait for them. */

import "./system-tabs/lessons.ts";

export { Content as CatalogueContent } from "./catalog/content.ts";
