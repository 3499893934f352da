// Identifies log entries that don't contain any writes, such as the ones an idle leader uses to
// record the cluster time (see leader/idle-time.ts). Archiving these is deferred until the next
// real write, so that an idle cluster doesn't upload anything.

import type { Entry } from "@quorate/contracts";
import { decodeEffectBatch } from "./effect-batch.ts";
import { decodeEntry } from "./entries.ts";

export function isIdleEntry({ kind, data }: Entry): boolean {
  const entry = kind === "command" ? decodeEntry(data) : undefined;
  if (entry?.type === "barrier") return true;
  if (entry?.type !== "fragment" || entry.position > 0 || !entry.isLast) return false;
  const { sections, results, endsRestore } = decodeEffectBatch(entry.name, entry.bytes);
  const hasEffects = endsRestore || sections.some((section) => section.length > 0);
  const hasResults = [...results.used.values()].some((use) => use.results.size > 0);
  return !hasEffects && !hasResults && results.keys.size === 0;
}
