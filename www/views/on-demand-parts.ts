/** The bundle that `on-demand.ts` loads. Nothing else may import these modules, or the page would wait for them. */

import "../ui/hint.ts";
import "./actions/cut-bar.ts";
import "./stage/turn.ts";
import "./time-bar/branch-tree.ts";

export { openJump } from "./actions/clock-jump.ts";
export { openPatternEditor } from "./actions/pattern-editor.ts";
export { openTraitor } from "./actions/traitor.ts";
export { resumeComparison } from "./two-branches/compare.ts";
