// Limits the rows of one response before they are encoded. `JSON.stringify` can end the process,
// instead of throwing, if its result exceeds the longest string of 512 MiB.

import { type Outcome, QuorateError } from "@quorate/contracts";
import type { Result, Value } from "../sql/statement.ts";

/** The estimate ignores escapes. They make a string at most six times as long, which still fits. */
const LIMIT_BYTES = 64 * 1024 * 1024;
/** The JSON around a value, and the digits of a usual number. */
const VALUE_BYTES = 32;

export class RoomForRows {
  #usedBytes = 0;

  /** Throws `QUORATE_TOO_LARGE` with this outcome if the rows do not fit. They then use no room. */
  take(results: readonly Result[], outcome: Outcome): void {
    let sizeBytes = this.#usedBytes;
    for (const row of results.flatMap(({ rows }) => rows)) {
      for (const value of row) sizeBytes += VALUE_BYTES + lengthOf(value);
    }
    if (sizeBytes > LIMIT_BYTES) throw tooLarge(sizeBytes, outcome);
    this.#usedBytes = sizeBytes;
  }
}

/** A blob is sent as Base64. */
function lengthOf(value: Value): number {
  if (value instanceof Uint8Array) return Math.ceil((value.length * 4) / 3);
  return typeof value === "string" ? value.length : 0;
}

function tooLarge(sizeBytes: number, outcome: Outcome): QuorateError {
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: `the rows of the response have about ${sizeBytes} bytes, the limit is ${LIMIT_BYTES}`,
    hint: "read the rows in several requests, with LIMIT or substr",
    outcome,
  });
}
