/** Returns a result's value, or throws its error as an `Error` with the same `message`, `code`, `place` and `hint`. */
export function unwrap<T>(result: Result<T>): T;
