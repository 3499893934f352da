// Copies a server, and serializes its whole state. Two servers with the same serialization behave
// the same from then on.

/** Any object can be read like this. `for...in` does so without the arrays of `Object.entries`. */
type Fields = Record<string, unknown>;

/** Fields that never change. Copies share them, and the serialization omits them. */
const constants = new Set(["options"]);

/**
 * Fields that are copied but not serialized, because they do not affect the search: a cached slice,
 * the id of a log read (log reads complete at once), the state of leases (no server reads), and
 * that of the witness (no configuration has a ticket).
 */
const withoutInfluence = new Set([
  ...constants,
  "hidden_sharedSlice",
  "lastLogReadId",
  "lease",
  "leases",
  "lag",
  "witness",
]);

/** Returns a deep copy that shares only constants with the original. */
export function copyOf<T>(original: T): T {
  // A copy has the type of its original.
  return copy(original) as T;
}

function copy(value: unknown): unknown {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value;
  if (Array.isArray(value)) return value.map(copy);
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, copy(item)]));
  const twin: Fields = Object.create(Object.getPrototypeOf(value) as object | null);
  for (const key in value) {
    const item = (value as Fields)[key];
    twin[key] = typeof item !== "object" || constants.has(key) ? item : copy(item);
  }
  return twin;
}

/**
 * Serializes a state. The sequence numbers of writes grow without limit, so each is written as its
 * distance from `durable`, the last write on disk.
 */
export function textOf(value: unknown, durable = 0): string {
  switch (typeof value) {
    case "object":
      return value === null ? "null" : textOfObject(value, durable);
    case "string":
      return JSON.stringify(value);
    default:
      return String(value);
  }
}

function textOfObject(value: object, durable: number): string {
  if (value instanceof Uint8Array) return `"${String.fromCharCode(...value)}"`;
  if (Array.isArray(value)) return `[${value.map((item) => textOf(item, durable)).join()}]`;
  if (value instanceof Map) {
    return `[${[...value].map(([key, item]) => `${key}:${textOf(item, durable)}`).join()}]`;
  }
  // `join` would copy the text of a field once more for each object that surrounds it.
  let text = "";
  for (const key in value) {
    if (withoutInfluence.has(key)) continue;
    if (text !== "") text += ",";
    text += `${key}:${textOfField(key, (value as Fields)[key], durable)}`;
  }
  return `{${text}}`;
}

function textOfField(key: string, value: unknown, durable: number): string {
  if (isSequence(key, value)) return `${Math.max(0, value - durable)}`;
  // The order and number of held messages do not matter, because the network reorders and repeats
  // them.
  if (key === "hidden_held" && Array.isArray(value)) {
    return textOf([...new Set(value.map((held) => textOf(held, durable)))].toSorted());
  }
  return textOf(value, durable);
}

function isSequence(key: string, value: unknown): value is number {
  return typeof value === "number" && /sequence$/i.test(key);
}
