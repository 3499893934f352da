// Computes the request hash that's cached with each result. The hash distinguishes a true duplicate
// from a different request that reuses the same sequence number or idempotency key.

import { Hash } from "@quorate/state/internal";
import type { CallRequest } from "@quorate/state/protocol";

type Crypto = { hash?(algorithm: string, bytes: Uint8Array, encoding: "hex"): string };
type Runtime = { readonly process?: { getBuiltinModule?(name: string): unknown } };

/** The maximum number of hex digits that fit in a safe integer. */
const DIGITS = 13;

/**
 * Hashes a request to a safe integer.
 *
 * A fast hash is good enough for sequence numbers, which are protected by the session secret.
 * Idempotency keys can be guessed, so those requests use SHA-256. Otherwise an attacker could craft
 * a request with the same key and hash as a future call from an administrator, which would then get
 * a response without ever running.
 */
export function hashOfRequest({ engine, body, key }: CallRequest): number {
  const crypto = key === undefined ? undefined : findCrypto();
  if (crypto?.hash !== undefined) {
    const digest = crypto.hash("sha256", body, "hex");
    return Number.parseInt(digest.slice(0, DIGITS), 16) + engine;
  }
  const hash = new Hash();
  hash.add(engine);
  hash.addBytes(body);
  const [low, high] = hash.finish();
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

/**
 * Looks up `node:crypto` at run time, because importing it would break browser bundles. A node
 * running in a browser doesn't have untrusted callers, so it can fall back to the fast hash.
 */
function findCrypto(): Crypto | undefined {
  return (globalThis as Runtime).process?.getBuiltinModule?.("node:crypto") as Crypto | undefined;
}
