/** Stand-ins for the programs that a script calls. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

/**
 * A folder with these shell scripts.
 * @param {import("node:test").TestContext} t
 * @param {Record<string, string>} programs by path
 */
export function folderWith(t, programs) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-"));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const [path, script] of Object.entries(programs)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }
  return folder;
}
