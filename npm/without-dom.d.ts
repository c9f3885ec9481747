// The browser's types that the lab's declarations name. These also exist in a project without TypeScript's DOM library.

/** An instance of a global class, or `never` where that class does not exist. */
type GlobalInstance<Name extends string> = typeof globalThis extends Record<Name, { prototype: infer T }> ? T : never;

type HTMLCanvasElement = GlobalInstance<"HTMLCanvasElement">;
type RequestInfo = GlobalInstance<"Request"> | string;
type BufferSource = ArrayBufferView | ArrayBuffer;

declare namespace WebAssembly {
  type Instance<Name extends string> = typeof globalThis extends { WebAssembly: Record<Name, { prototype: infer T }> }
    ? T
    : object;
  type Memory = Instance<"Memory">;
  type Module = Instance<"Module">;
  type Table = Instance<"Table">;
}
