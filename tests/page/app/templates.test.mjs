// A module builds its elements in one way, so that its reader needs to know only one set of rules.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

const WWW = new URL("../../../www/", import.meta.url);
const HELPERS = /^import \{[^}]*\b[hs]\b[^}]*\} from "[^"]*\/dom\.ts"/m;
const TEMPLATES = /^import \{[^}]*\bhtml\b[^}]*\} from "lit-html"/m;

/** @param {RegExp} pattern */
const modulesWith = (pattern) =>
  readdirSync(WWW, { recursive: true }).filter(
    (path) => path.endsWith(".ts") && pattern.test(readFileSync(new URL(path, WWW), "utf8")),
  );

test("no module imports both the element helpers and lit-html's templates", () => {
  const [withHelpers, withTemplates] = [HELPERS, TEMPLATES].map(modulesWith);
  assert.ok(withHelpers.length > 0 && withTemplates.length > 0, "both patterns find imports");
  const mixed = withHelpers.filter((path) => withTemplates.includes(path));
  assert.deepEqual(mixed, []);
});
