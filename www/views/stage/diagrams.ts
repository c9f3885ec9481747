/** The bundle of the views that draw themselves. `views/on-demand.ts` loads it. */

import "../space-time/diagram.ts";
import "../history/run.ts";
