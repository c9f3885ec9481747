/** Which events have a reason that the algorithm or its card can show. */

import type { EventRow } from "../../netsplit.js";

/** Whether to offer *Why?* for an event. */
export const hasReason = (event: EventRow) =>
  event.rule !== null || event.cause_n !== null || event.notes.some((note) => note.text !== event.text);
