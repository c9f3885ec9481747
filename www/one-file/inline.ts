/** The classic script of `netsplit.html`. An old browser may not even parse the module. */

import { sayTooOld } from "../app/explain.ts";
import { isTooOld } from "../app/too-old.ts";

if (isTooOld()) sayTooOld();
