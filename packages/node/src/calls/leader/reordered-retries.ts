// Recognizes a retry whose objects list their properties in a different order, which happens when a
// client serializes its request again.
//
// A result's `requestHash` covers the request's exact bytes, which is enough to recognize most
// retries without decoding them. For the rest, we store a second hash, of the request with its
// properties sorted.

import { bytesOf, type Data, Decoder, isPlainObject, maxDataBytes } from "@quorate/state/internal";
import type { CallRequest } from "@quorate/state/protocol";
import type { CachedResult } from "../format/cache-changes.ts";
import { appendSortedHash, readSortedHash } from "../format/sorted-hash.ts";
import { hashOfRequest } from "./request-hash.ts";

/** Returns the result to cache under the request's idempotency key. */
export function withSortedHash(result: CachedResult, request: CallRequest): CachedResult {
  const { completion, requestHash } = result;
  if (completion === undefined) return result;
  const sortedHash = sortedHashOf(request);
  if (sortedHash === undefined || sortedHash === requestHash) return result;
  return { ...result, completion: appendSortedHash(completion, sortedHash) };
}

/** Returns true if `result` belongs to a request that only differs in the order of properties. */
export function isReordered(result: CachedResult, request: CallRequest): boolean {
  const sortedHash = sortedHashOf(request);
  if (sortedHash === undefined) return false;
  // A request that was already sorted only has the one hash.
  return sortedHash === (readSortedHash(result) ?? result.requestHash);
}

/** Returns undefined unless the body is a sequence of values, as it is for tables and SQL. */
function sortedHashOf(request: CallRequest): number | undefined {
  if (request.isBundle) return undefined;
  const reader = new Decoder(request.body, maxDataBytes);
  let body: Uint8Array;
  try {
    body = bytesOf((writer) => {
      while (!reader.isAtEnd) {
        const value = reader.value();
        writer.value(value === undefined ? undefined : sorted(value));
      }
    });
  } catch {
    // It's up to the engine to reject a malformed body.
    return undefined;
  }
  return hashOfRequest({ ...request, body });
}

function sorted(value: Data): Data {
  if (Array.isArray(value)) return value.map(sorted);
  if (!isPlainObject(value)) return value;
  const properties = Object.entries(value).toSorted(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(properties.map(([name, each]) => [name, sorted(each)]));
}
