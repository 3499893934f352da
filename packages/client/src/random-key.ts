// Random strings that other clients cannot guess, for idempotency keys and the ids of streams.

/** Returns 128 random bits. `randomUUID` does not exist in pages without HTTPS. */
export function randomKey(): string {
  const parts = crypto.getRandomValues(new Uint32Array(4));
  return Array.from(parts, (part) => part.toString(36)).join("-");
}
