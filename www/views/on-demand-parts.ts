/** The bundle that `on-demand.ts` loads. Nothing else may import these modules, or the page would wait for them. */

import "../panels/details/inspect.ts";
import "../panels/details/events.ts";
import "../panels/details/messages.ts";
import "../panels/details/properties.ts";
import "../panels/details/faults.ts";
import "../panels/details/rules.ts";
import "../course/system-tabs/lessons.ts";
import "./imported-traces/trace.ts";
import "../panels/settings/settings.ts";
import "./stage/diagrams.ts";
import "./time-bar/branch-tree.ts";

export { restoreBranches } from "../app/run/restore-branches.ts";
export { Content as CatalogueContent } from "../course/catalog/content.ts";
export { openDisplay } from "../entries/common/display.ts";
export { openHelp } from "../entries/common/help.ts";
export { openShare } from "../share/dialog/share.ts";
export { openDropped } from "../share/open-file/open-file.ts";
export { openPatternEditor } from "./actions/pattern-editor.ts";
export { resumeComparison } from "./two-branches/compare.ts";
