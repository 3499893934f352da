// The hash that is cached with a result. It distinguishes a duplicate from a different request
// that uses the same sequence number or idempotency key.

import { Hash } from "@quorate/state/internal";
import type { CallRequest } from "@quorate/state/protocol";

type Crypto = { hash?(algorithm: string, bytes: Uint8Array, encoding: "hex"): string };
type Runtime = { readonly process?: { getBuiltinModule?(name: string): unknown } };

/** The most hexadecimal digits that fit a safe integer. */
const DIGITS = 13;

/**
 * Returns the hash of a request as a safe integer.
 *
 * The secret of a session protects its sequence numbers, so a fast hash is enough for them. A key
 * can be guessed, so it needs SHA-256. Otherwise an attacker could send a request with the key and
 * the hash of an administrator's later call. That call would get a response, but never run.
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
 * An import would break the bundles for browsers. A node in a browser has no untrusted callers,
 * so the fast hash is enough there.
 */
function findCrypto(): Crypto | undefined {
  return (globalThis as Runtime).process?.getBuiltinModule?.("node:crypto") as Crypto | undefined;
}
