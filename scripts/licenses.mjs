// The license notices that copies of the wasm must carry.

import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * The license files of the crates that the wasm depends on, as one text. A file that several crates share stands once.
 * @param {string} root the folder of Cargo.toml
 * @returns {string}
 */
export function crateLicenses(root) {
  const target = "wasm32-unknown-unknown";
  const cargo = (/** @type {string} */ line) =>
    execFileSync("cargo", [...line.split(" "), "--locked"], { cwd: root, encoding: "utf8", maxBuffer: 1 << 26 });
  const used = cargo(`tree --target ${target} --edges normal,no-proc-macro --prefix none`).split("\n");
  const { packages } = JSON.parse(cargo(`metadata --format-version 1 --filter-platform ${target}`));
  /** @type {Map<string, string[]>} */
  const crates = new Map();
  for (const { name, version, manifest_path } of packages.filter(({ name, version }) => used.includes(`${name} v${version}`))) {
    const folder = dirname(manifest_path);
    for (const file of readdirSync(folder).filter((file) => /^LICENSE/i.test(file))) {
      const text = readFileSync(join(folder, file), "utf8").trim();
      crates.set(text, [...(crates.get(text) ?? []), `${name} ${version}`]);
    }
  }
  return [...crates].map(([text, names]) => `== ${names.join(", ")}\n\n${text}\n`).join("\n");
}
