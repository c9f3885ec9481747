/** The versions of an exercise's code that an import has kept beside the editor's. The File menu swaps them with it. */

import { Store } from "../../base/storage.ts";
import { PREFIX } from "../code/drafts.ts";

/** A JSON list of texts for each exercise. */
export const imported = new Store("localStorage", `${PREFIX}imported-code.`, { inEmbeds: true });

export const importedCode = (key: string) => imported.list(key);

export const setImportedCode = (key: string, texts: string[], mayStore = true) =>
  imported.set(key, texts.length > 0 ? JSON.stringify(texts) : null, mayStore);
