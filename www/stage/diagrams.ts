/** The bundle of the views that draw themselves. `app/on-demand.ts` loads it. */

import "../diagram/diagram.ts";
import "../history/run.ts";
