/** Says why a file could not be read as text. */

import { t } from "./language.ts";
import type { BadBytes } from "./text.ts";

export const whyUnreadable = (file: string, bad: BadBytes) =>
  t("{file} is not {encoding} at line {line}, column {column}. It is probably {likely} there. Save the whole file as UTF-8.", {
    file,
    ...bad,
  });
