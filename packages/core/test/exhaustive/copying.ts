// Copies and serializes a server's entire state. Two servers that serialize to the same text will
// behave identically from then on, so the search can treat them as one state.

/**
 * Lets us read any object's fields with `for...in`, which avoids the arrays that `Object.entries`
 * allocates.
 */
type Fields = Record<string, unknown>;

/**
 * Fields that never change, so they can be shared between copies and left out of the serialization.
 */
const constants = new Set(["options"]);

/**
 * Fields that are copied but not serialized, because they don't affect the search: a cached slice,
 * the log read ID (log reads complete immediately), lease state (the search never performs reads)
 * and witness state (no configuration has a ticket).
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

/** Returns a deep copy that only shares constants with the original. */
export function copyOf<T>(original: T): T {
  // The cast is safe because `copy` preserves the value's type.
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
 * Serializes a state. Write sequence numbers grow without bound, which would make equivalent states
 * look different, so they're serialized relative to `durable`, the last write that reached the
 * disk.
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
  // Concatenate instead of using `join`, which would copy each field's text again at every level of
  // nesting.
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
  // Sort and deduplicate held messages. Their order and count don't matter, because the network can
  // reorder and duplicate them anyway.
  if (key === "hidden_held" && Array.isArray(value)) {
    return textOf([...new Set(value.map((held) => textOf(held, durable)))].toSorted());
  }
  return textOf(value, durable);
}

function isSequence(key: string, value: unknown): value is number {
  return typeof value === "number" && /sequence$/i.test(key);
}
