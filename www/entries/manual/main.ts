/** Entry point of the manual's pages, published as `docs/manual.js`. */

import { offerLivePictures } from "./live.ts";
import { followMovedAddress } from "./moved.ts";
import { followOutline } from "./outline.ts";
import { offerSearch } from "./search.ts";

const script = document.currentScript as HTMLScriptElement;
const pageUrl = (path: string) => new URL(`../${path}`, script.src);

followMovedAddress();
followOutline();
offerLivePictures(pageUrl("embed.html"));
offerSearch({ pageUrl, fetchFile: (path) => fetch(pageUrl(path)) });
