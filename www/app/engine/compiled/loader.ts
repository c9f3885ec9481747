/** Turns a program file's bytes into a module with limits, through the wasm of `src/browser/fuel/`. None of the file's code runs here. */

import { t } from "../../../base/language.ts";
import { CompiledFile, type LoadedFile } from "./file.ts";
import { LIMITS } from "./limits.ts";

/** The exports of `src/browser/fuel/exports.rs`. */
type Fuel = {
  memory: WebAssembly.Memory;
  fuel_reserve(length: number): void;
  fuel_meter(): number;
  fuel_address(): number;
  fuel_length(): number;
};

/** Gives the host of Go programs, which only such a file needs. */
export type LoadGo = () => Promise<typeof import("../go/file.ts")>;

export const GO_BUILD = "GOOS=wasip1 GOARCH=wasm go build -o node.wasm .";
/** The first bytes of a program for Linux, macOS or Windows. */
const NATIVE = /^(.ELF|\xcf\xfa\xed\xfe|MZ)/;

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
export async function compileFile(
  fuel: WebAssembly.Module,
  name: string,
  bytes: Uint8Array,
  loadGo: LoadGo,
): Promise<LoadedFile> {
  checkSize(name, bytes.length);
  // A browser may lack a feature, or the memory for this file.
  const refuse = (error: unknown): never => {
    throw error instanceof Refused ? error : new Refused(sentence(name, "invalid", [String(error)]));
  };
  const module = await meter(fuel, name, bytes).then(WebAssembly.compile).catch(refuse);
  const go = WebAssembly.Module.imports(module).length > 0 ? await loadGo() : null;
  try {
    return go ? new go.GoFile(name, module, go.factsOf(bytes)) : new CompiledFile(name, module);
  } catch (error) {
    return refuse(error);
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
  throw new Refused(sentenceAboutOrigin(name, bytes, kind, details) ?? sentence(name, kind, details));
}

/** The sentence for a file that was built for another target, or by Go. */
function sentenceAboutOrigin(file: string, bytes: Uint8Array, kind: string, [first = ""]: string[]) {
  const head = String.fromCharCode(...bytes.subarray(0, 32));
  const command = GO_BUILD;
  if (NATIVE.test(head))
    return t("{file} is a native program, not WebAssembly. For Go, build it with: {command}", { file, command });
  if (kind === "imports" && /^go(js)?\./.test(first))
    return t("{file} was built with GOOS=js. Build it with Go 1.21 or later and this command: {command}", { file, command });
  if (kind === "imports" && first.startsWith("wasi_"))
    return t(
      "{file} imports {name}. The lab answers WASI only for the standard Go compiler, not for TinyGo or other languages. Build Rust for wasm32-unknown-unknown.",
      { file, name: first },
    );
  if (kind === "go")
    return t("The lab does not recognize the Go runtime in {file}. Build it with Go 1.21 to 1.26 and this command: {command}", {
      file,
      command,
    });
  if (kind === "size" && head.includes("go:buildid"))
    return t("{file} has too much code. Remove large packages such as net/http, or run it with netsplit test.", { file });
  return null;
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
