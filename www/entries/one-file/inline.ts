/** The classic script of `netsplit.html`. An old browser may not even parse the module. */

import { isTooOld } from "../../base/too-old.ts";
import { sayTooOld } from "../common/explain.ts";

if (isTooOld()) sayTooOld();
