// A cache of the short ASCII names that readers have decoded recently. The same few names of
// tables, commands and properties occur in every request, and finding a name here is faster than
// building a new string. Each name has one possible slot, and replaces the name that was there.

import * as format from "./format.ts";

// V8 inlines the value of a local constant, but loads an imported constant at each use.
const { SHORT_STRING_LIMIT } = format;

const SLOTS = 256;

/** The name in each slot. An empty string marks an empty slot. */
const names: string[] = Array.from({ length: SLOTS }, () => "");
/** The bytes of the name in each slot. Comparing bytes is faster than calling `charCodeAt`. */
const nameBytes = new Uint8Array(SLOTS * SHORT_STRING_LIMIT);

/** Returns the cached name that consists of the `length` bytes from `start`, or undefined. */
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

/** Adds a name to the cache. It must be a short ASCII string that is not empty. */
export function cacheName(name: string): void {
  const { length } = name;
  const slot = slotOf(name.charCodeAt(0), name.charCodeAt(length - 1), length);
  // The time limit of a command can interrupt the loop. The slot is emptied first, because the old
  // name would otherwise be returned for the bytes of the new name.
  names[slot] = "";
  for (let at = 0; at < length; at += 1) {
    nameBytes[slot * SHORT_STRING_LIMIT + at] = name.charCodeAt(at);
  }
  names[slot] = interned(name);
}

/**
 * Returns the JavaScript engine's unique copy of a string. Maps and objects compare such keys by
 * identity, which is faster than comparing their characters.
 */
export function interned(name: string): string {
  return Object.keys({ [name]: true })[0] ?? name;
}

function slotOf(firstByte: number, lastByte: number, length: number): number {
  return (firstByte * 7 + lastByte + length * 31) % SLOTS;
}
