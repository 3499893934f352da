// Caches recently decoded short ASCII names. The same few table, command and property names appear
// in every request, and looking one up is faster than building a new string. The cache is
// direct-mapped: each name has only one possible slot and evicts whatever was there.

import * as format from "./format.ts";

// Copy this into a local constant, which V8 can inline. Imported constants are loaded on every use.
const { SHORT_STRING_LIMIT } = format;

const SLOTS = 256;

/** The name cached in each slot, or an empty string if the slot is unused. */
const names: string[] = Array.from({ length: SLOTS }, () => "");
/**
 * The raw bytes of each cached name, because comparing bytes is faster than calling `charCodeAt`.
 */
const nameBytes = new Uint8Array(SLOTS * SHORT_STRING_LIMIT);

/**
 * Returns the cached name that matches the `length` bytes at `start`, or undefined on a cache miss.
 */
export function findName(bytes: Uint8Array, start: number, length: number): string | undefined {
  const slot = slotOf(bytes[start] ?? 0, bytes[start + length - 1] ?? 0, length);
  const name = names[slot];
  if (name?.length !== length) return undefined;
  const slotStart = slot * SHORT_STRING_LIMIT;
  for (let at = 0; at < length; at += 1) {
    if (nameBytes[slotStart + at] !== bytes[start + at]) return undefined;
  }
  return name;
}

/** Adds a name to the cache. The name must be a short, non-empty ASCII string. */
export function cacheName(name: string): void {
  const { length } = name;
  const slot = slotOf(name.charCodeAt(0), name.charCodeAt(length - 1), length);
  // Clear the slot first, because a command's time limit can interrupt the loop. Otherwise a lookup
  // of the new name's bytes could return the old name.
  names[slot] = "";
  for (let at = 0; at < length; at += 1) {
    nameBytes[slot * SHORT_STRING_LIMIT + at] = name.charCodeAt(at);
  }
  names[slot] = interned(name);
}

/**
 * Returns the JavaScript engine's interned copy of a string. Maps and objects can compare interned
 * keys by identity, which is faster than comparing their characters.
 */
export function interned(name: string): string {
  return Object.keys({ [name]: true })[0] ?? name;
}

function slotOf(firstByte: number, lastByte: number, length: number): number {
  return (firstByte * 7 + lastByte + length * 31) % SLOTS;
}
