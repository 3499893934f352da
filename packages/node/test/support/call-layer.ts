// The call layer and its entries, for programs of other packages that drive it without Raft.

import { type EffectBatch, decodeEffectBatch } from "../../src/calls/format/effect-batch.ts";
import { type BatchName, decodeEntry } from "../../src/calls/format/entries.ts";

export { CallLayer } from "../../src/calls/call-layer.ts";

export type LoggedBatch = EffectBatch;

/** Decodes a barrier, or a batch that fits one entry. */
export function decodeProposal(bytes: Uint8Array): { name: BatchName; batch?: LoggedBatch } {
  const entry = decodeEntry(bytes);
  if (entry?.type === "barrier") return { name: entry.name };
  if (entry?.type !== "fragment" || entry.position > 0 || !entry.isLast) {
    throw new Error("the entry is neither a barrier nor a whole batch");
  }
  return { name: entry.name, batch: decodeEffectBatch(entry.name, entry.bytes) };
}
