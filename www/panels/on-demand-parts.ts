/** The bundle that `on-demand.ts` loads. Nothing else may import these modules, or the page would wait for them. */

import "./details/inspect.ts";
import "./details/events.ts";
import "./details/messages.ts";
import "./details/properties.ts";
import "./details/faults.ts";
import "./settings/settings.ts";
