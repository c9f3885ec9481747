// unwrap.d.ts documents the function.
export function unwrap(result) {
  if (typeof result?.then === "function") throw new TypeError("unwrap needs a result, but got a promise. Is an await missing?");
  if (typeof result?.ok !== "boolean") throw new TypeError("unwrap needs a result, such as that of Lab.open.");
  if (result.ok) return result.value;
  throw Object.assign(new Error(result.error.message), result.error);
}
