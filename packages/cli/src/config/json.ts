// Reads and changes JSON whose types are not checked yet.

/** A configuration as it was written: its types are not checked yet. */
export type Unchecked = { [key: string]: unknown };

/** Returns true for a JSON object, and false for an array or null. */
export function isObject(value: unknown): value is Readonly<Unchecked> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Returns the value at a path such as `["raft", "heartbeatMs"]`, or undefined. */
export function valueAt(root: unknown, path: readonly string[]): unknown {
  let value = root;
  for (const key of path) {
    value = isObject(value) ? value[key] : undefined;
  }
  return value;
}

/** Returns a copy of `root` with `value` at the path. Creates missing objects on the way. */
export function withValue(root: unknown, path: readonly string[], value: unknown): Unchecked {
  const [key = "", ...rest] = path;
  const object = isObject(root) ? root : {};
  return { ...object, [key]: rest.length === 0 ? value : withValue(object[key], rest, value) };
}
