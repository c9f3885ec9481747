// Reads a wasm module's functions, and replaces their names. The binary format is chapter 5 of the WebAssembly specification.

const HEADER_BYTES = 8;
const CUSTOM_SECTION = 0;
const CODE_SECTION = 10;
/** The part of the custom section `name` that names functions. */
const FUNCTION_NAMES = 1;

/** @typedef {{ index: number, name: string, code: Buffer }} WasmFunction */

/**
 * The functions that a module defines, with empty names.
 * @param {Buffer} wasm
 * @returns {Promise<WasmFunction[]>}
 */
export async function functionsOf(wasm) {
  const module = await WebAssembly.compile(wasm);
  // Imported functions have the first indexes.
  const imported = WebAssembly.Module.imports(module).filter(({ kind }) => kind === "function").length;
  const section = sectionsOf(wasm.subarray(HEADER_BYTES)).find(({ id }) => id === CODE_SECTION);
  const reader = new Reader(section.content);
  const end = imported + reader.number();
  const functions = [];
  for (let index = imported; index < end; index++) functions.push({ index, name: "", code: reader.block() });
  return functions;
}

/**
 * The same module with only these names.
 * @param {Buffer} wasm
 * @param {WasmFunction[]} functions in the order of their indexes
 */
export function withNames(wasm, functions) {
  const entries = functions.flatMap(({ index, name }) => [number(index), block(Buffer.from(name))]);
  const list = Buffer.concat([number(functions.length), ...entries]);
  const names = Buffer.concat([block(Buffer.from("name")), number(FUNCTION_NAMES), block(list)]);
  const parts = [wasm.subarray(0, HEADER_BYTES)];
  for (const { id, content } of sectionsOf(wasm.subarray(HEADER_BYTES))) {
    const hasNames = id === CUSTOM_SECTION && String(new Reader(content).block()) === "name";
    parts.push(number(id), block(hasNames ? names : content));
  }
  return Buffer.concat(parts);
}

/** @param {Buffer} bytes */
function sectionsOf(bytes) {
  const reader = new Reader(bytes);
  const sections = [];
  while (reader.at < bytes.length) sections.push({ id: reader.number(), content: reader.block() });
  return sections;
}

/** Reads numbers in LEB128, and blocks of bytes that follow their length. */
class Reader {
  at = 0;

  /** @param {Buffer} bytes */
  constructor(bytes) {
    this.bytes = bytes;
  }

  /** @returns {number} */
  number() {
    const byte = this.bytes.readUint8(this.at++);
    return byte < 128 ? byte : byte - 128 + 128 * this.number();
  }

  block() {
    const length = this.number();
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }
}

/**
 * @param {number} value
 * @returns {Buffer}
 */
function number(value) {
  return value < 128 ? Buffer.of(value) : Buffer.of(128 + (value % 128), ...number(value >> 7));
}

/** @param {Buffer} bytes */
function block(bytes) {
  return Buffer.concat([number(bytes.length), bytes]);
}
