// Generates unguessable random strings for use as idempotency keys and stream IDs.

/**
 * Returns a string containing 128 random bits. We can't use `randomUUID`, because browsers only
 * provide it on HTTPS pages.
 */
export function randomKey(): string {
  const parts = crypto.getRandomValues(new Uint32Array(4));
  return Array.from(parts, (part) => part.toString(36)).join("-");
}
