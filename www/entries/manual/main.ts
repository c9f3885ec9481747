/** Entry point of the manual's pages, published as `docs/manual.js`. */

import { loadTypeface } from "../../base/typeface.ts";
import { followMovedAddress } from "./moved.ts";
import { followOutline } from "./outline.ts";
import { offerSearch } from "./search.ts";

const script = document.currentScript as HTMLScriptElement;
const pageUrl = (path: string) => new URL(`../${path}`, script.src);
const fetchFile = (path: string) => fetch(pageUrl(path));

void loadTypeface(fetchFile);
followMovedAddress();
followOutline();
offerSearch({ pageUrl, fetchFile });
