// Recognises the entries without a write, such as those in which an idle leader logs its time: see
// leader/idle-time.ts. They wait for the next write, so that an idle cluster uploads nothing.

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
