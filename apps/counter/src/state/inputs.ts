// The names and values that counters and registers accept. The state checks them itself, because a
// call from @quorate/client does not pass through the HTTP routes.

const encoder = new TextEncoder();

/** The bounds of a name. The rejection of a name has them as its facts. */
export const nameRule = { reason: "name", minBytes: 1, maxBytes: 256 };

/** Returns true for a string of 1 to 256 bytes of UTF-8. */
export function isName(name: unknown): boolean {
  if (typeof name !== "string" || name === "" || name.length > nameRule.maxBytes) return false;
  // A UTF-16 code unit takes at most three bytes.
  return 3 * name.length <= nameRule.maxBytes || encoder.encode(name).length <= nameRule.maxBytes;
}

/** The longest time to live: ten years. */
export const maxTtlMs = 10 * 365 * 24 * 60 * 60 * 1000;
export const ttlRule = `a whole number of milliseconds from 1 to ${maxTtlMs}`;

export function isTtl(ttlMs: unknown): boolean {
  return typeof ttlMs === "number" && Number.isInteger(ttlMs) && ttlMs >= 1 && ttlMs <= maxTtlMs;
}

/** Returns true if plain data is JSON: it contains no bytes, bigints or non-finite numbers. */
export function isJson(value: unknown): boolean {
  if (value === null || typeof value === "string" || typeof value === "boolean") return true;
  if (value instanceof Uint8Array) return false;
  if (typeof value === "object") return Object.values(value).every(isJson);
  return Number.isFinite(value);
}
