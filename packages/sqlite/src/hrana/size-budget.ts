// Limits the total size of the rows in a response before they're encoded. If the output of
// `JSON.stringify` exceeds the maximum string length of 512 MiB, it can crash the process instead
// of throwing.

import { type Outcome, QuorateError } from "@quorate/contracts";
import type { Result, Value } from "../sql/statement.ts";

/**
 * The size estimate ignores JSON escaping. Escaping can make a string up to six times longer, which
 * still fits within the maximum string length.
 */
const LIMIT_BYTES = 64 * 1024 * 1024;
/**
 * The estimated overhead per value, covering the surrounding JSON and the digits of a typical
 * number.
 */
const VALUE_BYTES = 32;

export class ResponseSizeBudget {
  #usedBytes = 0;

  /**
   * Reserves space for the rows. If they don't fit, reserves nothing and throws `QUORATE_TOO_LARGE`
   * with the given outcome.
   */
  take(results: readonly Result[], outcome: Outcome): void {
    let sizeBytes = this.#usedBytes;
    for (const row of results.flatMap(({ rows }) => rows)) {
      for (const value of row) sizeBytes += VALUE_BYTES + lengthOf(value);
    }
    if (sizeBytes > LIMIT_BYTES) throw tooLarge(sizeBytes, outcome);
    this.#usedBytes = sizeBytes;
  }
}

/** Returns the encoded length of a string or blob. Blobs are sent as Base64. */
function lengthOf(value: Value): number {
  if (value instanceof Uint8Array) return Math.ceil((value.length * 4) / 3);
  return typeof value === "string" ? value.length : 0;
}

function tooLarge(sizeBytes: number, outcome: Outcome): QuorateError {
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message:
      `the response contains about ${sizeBytes} bytes of rows, ` +
      `but the limit is ${LIMIT_BYTES}`,
    hint: "use `LIMIT` or `substr` to fetch the data in several requests",
    outcome,
  });
}
