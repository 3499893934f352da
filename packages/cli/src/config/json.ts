// Helpers for reading and updating JSON that hasn't been validated yet.

/** A raw configuration, before any type checking. */
export type Unchecked = { [key: string]: unknown };

/** Returns true if the value is a JSON object. Arrays and null don't count. */
export function isObject(value: unknown): value is Readonly<Unchecked> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/**
 * Returns the value at a path such as `["raft", "heartbeatMs"]`, or undefined if there isn't one.
 */
export function valueAt(root: unknown, path: readonly string[]): unknown {
  let value = root;
  for (const key of path) {
    value = isObject(value) ? value[key] : undefined;
  }
  return value;
}

/** Returns a copy of `root` with `value` set at `path`, creating intermediate objects as needed. */
export function withValue(root: unknown, path: readonly string[], value: unknown): Unchecked {
  const [key = "", ...rest] = path;
  const object = isObject(root) ? root : {};
  return { ...object, [key]: rest.length === 0 ? value : withValue(object[key], rest, value) };
}
