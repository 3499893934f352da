// Builds batches and their parts, for tests of their bytes and of the committed state.

import type { Data } from "@quorate/state";
import { Encoder, type OpenedSession } from "@quorate/state/internal";
import type { EffectBatch } from "../../src/calls/format/effect-batch.ts";
import { CacheChanges, type CachedResult } from "../../src/calls/format/cache-changes.ts";
import type { Fragment } from "../../src/calls/format/entries.ts";

/** Returns the first batch of term 1. It changes nothing unless `fields` say so. */
export function batchOf(fields: Partial<EffectBatch> = {}): EffectBatch {
  return {
    name: { term: 1, counter: 1 },
    predecessor: { term: 0, counter: 0 },
    elapsedMs: 0,
    revision: 0,
    endsRestore: false,
    results: new CacheChanges(100),
    sections: [],
    ...fields,
  };
}

export function fragmentOf(position: number, fields: Partial<Fragment> = {}): Fragment {
  const name = { term: 1, counter: 1 };
  const bytes = Uint8Array.of(position);
  return { type: "fragment", name, position, isLast: false, bytes, ...fields };
}

/** Returns a pending result whose completion has this many bytes. */
export function cachedResult(
  completionBytes: number,
  fields: Partial<CachedResult> = {},
): CachedResult {
  return {
    requestHash: 7,
    completion: new Uint8Array(completionBytes),
    index: 0,
    term: 0,
    ...fields,
  };
}

export function sessionOf(session: number, secret = "s"): OpenedSession {
  return { session, secret, maxInFlight: 4, timeoutMs: 90 };
}

export function encoded(...values: readonly (Data | undefined)[]): Uint8Array {
  const writer = new Encoder();
  writer.values(...values);
  return writer.take();
}

export async function* streamOf(chunks: Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* chunks;
}
