/** The bundle of the views that draw themselves. `app/elements/on-demand.ts` loads it. */

import "../space-time/diagram.ts";
import "../history/run.ts";
