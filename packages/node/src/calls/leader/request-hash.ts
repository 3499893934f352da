// The hash that is kept with an answer. It tells a repetition from another request of that name.

import { type CallRequest, recordChecksum } from "@quorate/state/internal";

type Crypto = { hash?(algorithm: string, bytes: Uint8Array, encoding: "hex"): string };
type Runtime = { readonly process?: { getBuiltinModule?(name: string): unknown } };

/** 13 hexadecimal digits are a safe integer. */
const DIGITS = 13;

// An import would break the bundles for browsers, whose members have no foreign callers.
const crypto = (globalThis as Runtime).process?.getBuiltinModule?.("node:crypto") as
  | Crypto
  | undefined;

/**
 * Returns a safe integer.
 *
 * A number in a session is protected by a secret, so a fast hash suffices. A key can be guessed.
 * With the fast hash, a caller could forge a request that an administrator's later call appears to
 * repeat. That call would then be answered, but never run.
 */
export function hashOfRequest({ engine, body, key }: CallRequest): number {
  if (key !== undefined && crypto?.hash !== undefined) {
    const digest = crypto.hash("sha256", body, "hex");
    return Number.parseInt(digest.slice(0, DIGITS), 16) + engine;
  }
  const [low, high] = recordChecksum("", String(engine), body, undefined);
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}
