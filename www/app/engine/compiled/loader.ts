/** Turns a program file's bytes into a module with limits, through the wasm of `src/browser/fuel/`. None of the file's code runs here. */

import { t } from "../../../base/language.ts";
import { CompiledFile } from "./file.ts";
import { LIMITS } from "./limits.ts";

/** The exports of `src/browser/fuel/exports.rs`. */
type Fuel = {
  memory: WebAssembly.Memory;
  fuel_reserve(length: number): void;
  fuel_meter(): number;
  fuel_address(): number;
  fuel_length(): number;
};

/** A file that cannot run. The message is for the reader. */
export class Refused extends Error {}

/** Throws if a file of this size need not be read. */
export function checkSize(name: string, bytes: number) {
  if (bytes <= LIMITS.fileBytes) return;
  throw new Refused(t("{file} is larger than {n} MB. Build it with --release.", { file: name, n: LIMITS.fileBytes / 1e6 }));
}

/**
 * Rejects with {@link Refused} if the file cannot run.
 * @param fuel the wasm of `src/browser/fuel/`
 */
export async function compileFile(fuel: WebAssembly.Module, name: string, bytes: Uint8Array): Promise<CompiledFile> {
  checkSize(name, bytes.length);
  try {
    return new CompiledFile(name, await WebAssembly.compile(await meter(fuel, name, bytes)));
  } catch (error) {
    // A browser may lack a feature, or the memory for this file.
    throw error instanceof Refused ? error : new Refused(sentence(name, "invalid", [String(error)]));
  }
}

/** Each file gets a new instance, because a memory cannot shrink. */
async function meter(module: WebAssembly.Module, name: string, bytes: Uint8Array) {
  const fuel = (await WebAssembly.instantiate(module)).exports as Fuel;
  const content = () => new Uint8Array(fuel.memory.buffer, fuel.fuel_address(), fuel.fuel_length());
  fuel.fuel_reserve(bytes.length);
  content().set(bytes);
  if (fuel.fuel_meter()) return content();
  const [kind = "", ...details] = new TextDecoder().decode(content()).split("\n");
  throw new Refused(sentence(name, kind, details));
}

function sentence(file: string, kind: string, details: string[]) {
  const names = details.join(", ");
  switch (kind) {
    case "imports":
      return t(
        "{file} imports {names}, but a program gets no imports. Remove what needs them, such as getrandom or wasm-bindgen.",
        {
          file,
          names,
        },
      );
    case "exports":
      return t("{file} does not export {names}. In Rust, add {macro} to the crate.", {
        file,
        names,
        macro: "netsplit_program::export!(…)",
      });
    case "memory":
      return t("{file} starts with more than 128 MiB of memory.", { file });
    case "size":
      return t("{file} has too much code or data. Build it with --release.", { file });
    default:
      return t("{file} is not WebAssembly that the lab can run: {why}", {
        file,
        why: details[0]?.replace(/ - expected=.*/, "") ?? "",
      });
  }
}
