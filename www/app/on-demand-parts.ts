/** The bundle that `on-demand.ts` loads. Nothing else may import these modules, or the page would wait for them. */

import "../details/inspect.ts";
import "../details/events.ts";
import "../details/messages.ts";
import "../details/properties.ts";
import "../details/faults.ts";
import "../details/rules.ts";
import "../tabs/lessons.ts";
import "../traces/trace.ts";
import "../settings/settings.ts";
import "../stage/diagrams.ts";
import "../time/branch-tree.ts";

export { Content as CatalogueContent } from "../catalogue/content.ts";
export { resumeComparison } from "../compare/compare.ts";
export { openDropped } from "../share/open-file.ts";
export { openShare } from "../share/share.ts";
export { openPatternEditor } from "../stage/pattern-editor.ts";
export { openDisplay } from "../ui/display.ts";
export { openHelp } from "../ui/help.ts";
export { restoreBranches } from "./restore-branches.ts";
