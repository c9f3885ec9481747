/** The JSON of sets, maps and promises, each of which would silently become `{}`. */

export function extendJson() {
  defineJson(Set.prototype, (set) => [...set]);
  defineJson(Map.prototype, Object.fromEntries);
  defineJson(Promise.prototype, () => {
    throw new TypeError("A promise cannot be sent, saved or shown. Is an await missing?");
  });
}

function defineJson<T>(prototype: T, convert: (value: T) => unknown) {
  function toJSON(this: T) {
    return convert(this);
  }
  Object.defineProperty(prototype, "toJSON", { value: toJSON, writable: true, configurable: true });
}
