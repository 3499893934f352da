// Encryption keys for tests that run in virtual time.

import { createHash } from "node:crypto";
import { generateX25519Identity } from "age-encryption";
import { onTestFinished, vi } from "vitest";

export const oldKey: string = await generateX25519Identity();
export const newKey: string = await generateX25519Identity();
export const otherKey: string = await generateX25519Identity();

/**
 * Replaces WebCrypto with synchronous code for the current test. WebCrypto runs on the thread pool,
 * so virtual time would otherwise race ahead of it.
 */
export function useSynchronousCrypto(): void {
  // This error makes the library fall back to its own X25519 implementation.
  const unsupported = new DOMException("disabled in this test", "NotSupportedError");
  const importKey = vi.spyOn(crypto.subtle, "importKey").mockRejectedValue(unsupported);
  const digest = vi.spyOn(crypto.subtle, "digest").mockImplementation(async (_name, input) => {
    const hash = createHash("sha256").update(input as Uint8Array);
    return Uint8Array.from(hash.digest()).buffer;
  });
  onTestFinished(() => {
    importKey.mockRestore();
    digest.mockRestore();
  });
}
